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

package metrics

import (
	"iter"
	"maps"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// failing counts at scrape time, so that a problem that has ended leaves no series behind.
type failing struct {
	mu     sync.Mutex
	byKind map[gateway.Kind]iter.Seq[resource.Managed]

	count *prometheus.Desc
}

func newFailing() *failing {
	return &failing{byKind: map[gateway.Kind]iter.Seq[resource.Managed]{}, count: prometheus.NewDesc(namespace+"_resources_failing",
		"Managed resources whose Applied is False. Absent instead of 0.", []string{labelKind, "resource_namespace", labelReason}, nil)}
}

// Describe implements prometheus.Collector.
func (f *failing) Describe(ch chan<- *prometheus.Desc) { ch <- f.count }

// Collect implements prometheus.Collector.
func (f *failing) Collect(ch chan<- prometheus.Metric) {
	f.mu.Lock()
	byKind := maps.Clone(f.byKind)
	f.mu.Unlock()
	type group struct{ namespace, reason string }
	for kind, all := range byKind {
		counts := map[group]int{}
		for mg := range all {
			if c := mg.GetCondition(v1alpha1.TypeApplied); c.Status == corev1.ConditionFalse {
				counts[group{mg.GetNamespace(), string(c.Reason)}]++
			}
		}
		for g, n := range counts {
			ch <- prometheus.MustNewConstMetric(f.count, prometheus.GaugeValue, float64(n), string(kind), g.namespace, g.reason)
		}
	}
}

// ExportFailing starts to count those of a kind's resources that are not applied. It reads them at each scrape.
func (m *Metrics) ExportFailing(kind gateway.Kind, all iter.Seq[resource.Managed]) {
	if m == nil {
		return
	}
	m.failing.mu.Lock()
	defer m.failing.mu.Unlock()
	m.failing.byKind[kind] = all
}
