/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package scheduling

import (
	"context"
	"iter"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// exporter starts the metrics that are computed at scrape time, and calls Survey, once the cache has synced.
// The manager runs it only on the leader, so a standby replica does not report the same resources again.
func (k *Kind[T]) exporter(all store, o Options) manager.RunnableFunc {
	return func(ctx context.Context) error {
		s, err := all(ctx)
		if err != nil {
			return nil //nolint:nilerr // The wait for the cache fails only when the manager stops.
		}
		in := func(namespaces func(string) bool) iter.Seq[T] {
			return func(yield func(T) bool) {
				for _, item := range s.List() {
					if mg, ok := item.(T); ok && namespaces(mg.GetNamespace()) && !yield(mg) {
						return
					}
				}
			}
		}
		// The cache also has the namespaces of other providers.
		ours := in(o.Reconciles)
		o.Metrics.ExportWithdrawals(gateway.Kind(k.GroupVersionKind.Kind), func() int { return k.CountWithdrawals(ctx, o, ours) })
		o.Metrics.ExportFailing(gateway.Kind(k.GroupVersionKind.Kind), func(yield func(resource.Managed) bool) {
			ours(func(mg T) bool { return yield(mg) })
		})
		if k.Export != nil {
			k.Export(ours, o.Clock.Now)
		}
		if k.Survey != nil {
			k.Survey(in(func(string) bool { return true }))
		}
		return nil
	}
}

// Reconciles reports whether this provider is responsible for a namespace.
func (o Options) Reconciles(namespace string) bool {
	return len(o.Namespaces) == 0 || slices.Contains(o.Namespaces, namespace)
}
