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

	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// AddIndexes adds the field indexes that all kinds have, and the kind's own.
func (k *Kind[T]) AddIndexes(ctx context.Context, indexer client.FieldIndexer) error {
	if err := k.index(ctx, indexer, k.New()); err != nil || k.Index == nil {
		return err
	}
	return k.Index(ctx, indexer)
}

// newRuntime returns crossplane-runtime's reconciler for this kind, which does no scheduling.
func (k *Kind[T]) newRuntime(mgr ctrl.Manager, connect *Connector[T], log logging.Logger) reconcile.Reconciler {
	o := connect.options
	ro := []managed.ReconcilerOption{
		managed.WithTypedExternalConnector(connect),
		managed.WithPollInterval(o.PollInterval),
		managed.WithMinPollInterval(o.MinPollInterval),
		managed.WithPollIntervalHook(pollIntervalUpTo(o.ResyncInterval, o.Jitter)),
		managed.WithTimeout(reconcileTimeout),
		managed.WithLogger(log),
		managed.WithRecorder(runtimeRecorder{connect.recorder}),
	}
	if o.Features.Enabled(feature.EnableBetaManagementPolicies) {
		ro = append(ro, managed.WithManagementPolicies())
	}
	if changes := o.changeLogger(); changes != nil {
		ro = append(ro, managed.WithChangeLogger(changes))
	}
	if o.MetricOptions != nil && o.MetricOptions.MRMetrics != nil {
		ro = append(ro, managed.WithMetricRecorder(o.MetricOptions.MRMetrics))
	}
	hooks := shims.Hooks[T]{Confirm: connect.confirm, Conclude: connect.conclude, BeforeRemoval: k.BeforeRemoval}
	return shims.NewReconciler(mgr, k.GroupVersionKind, hooks, ro...)
}
