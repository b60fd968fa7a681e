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

package shims

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/crossplane/crossplane-runtime/v2/pkg/statemetrics"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// A StateRecorder counts the existing, ready and synced managed resources of a kind. The
// runtime's recorder keeps a copy of all resources between counts, which takes as much memory as
// the cache, and it ends the process if one list fails.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/statemetrics/mr_state_metrics.go
type StateRecorder struct {
	// Store returns the informer's store of the kind, once it has synced.
	Store    func(ctx context.Context) (toolscache.Indexer, error)
	Kind     schema.GroupVersionKind
	Metrics  *statemetrics.MRStateMetrics
	Interval time.Duration
	Log      logging.Logger
}

var _ manager.Runnable = &StateRecorder{}

// Start updates the metrics until the context is done.
func (r *StateRecorder) Start(ctx context.Context) error {
	wait.NonSlidingUntilWithContext(ctx, func(ctx context.Context) {
		if err := r.record(ctx); err != nil && ctx.Err() == nil {
			r.Log.Info("Cannot count managed resources for metrics", "error", err)
		}
	}, r.Interval)
	return nil
}

func (r *StateRecorder) record(ctx context.Context) error {
	s, err := r.Store(ctx)
	if err != nil {
		return err
	}
	all, ready, synced := s.List(), 0, 0
	for _, o := range all {
		mg, ok := o.(resource.Conditioned)
		if !ok {
			continue
		}
		if mg.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
			ready++
		}
		if mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue {
			synced++
		}
	}
	labels := prometheus.Labels{"gvk": r.Kind.String()}
	r.Metrics.Exists.With(labels).Set(float64(len(all)))
	r.Metrics.Ready.With(labels).Set(float64(ready))
	r.Metrics.Synced.With(labels).Set(float64(synced))
	return nil
}
