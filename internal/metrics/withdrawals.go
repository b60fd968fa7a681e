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
	"maps"
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// withdrawals counts at scrape time, from the resources alone. The series therefore stay when a gateway or
// its login is lost.
type withdrawals struct {
	mu     sync.Mutex
	counts map[gateway.Kind]func() int

	pending *prometheus.Desc
}

func newWithdrawals() *withdrawals {
	return &withdrawals{counts: map[gateway.Kind]func() int{}, pending: prometheus.NewDesc(namespace+"_withdrawals_pending",
		"Resources with a revocation, suspension, denial, expiry, leak, deletion, undeploy or removed CA that the gateway does not have yet.", []string{labelKind}, nil)}
}

// Describe implements prometheus.Collector.
func (w *withdrawals) Describe(ch chan<- *prometheus.Desc) { ch <- w.pending }

// Collect implements prometheus.Collector.
func (w *withdrawals) Collect(ch chan<- prometheus.Metric) {
	w.mu.Lock()
	counts := maps.Clone(w.counts)
	w.mu.Unlock()
	for kind, count := range counts {
		ch <- prometheus.MustNewConstMetric(w.pending, prometheus.GaugeValue, float64(count()), string(kind))
	}
}

// ExportWithdrawals starts to report a kind's pending withdrawals, which it counts at each scrape. Until
// then, as on a standby replica, the kind has no series.
func (m *Metrics) ExportWithdrawals(kind gateway.Kind, count func() int) {
	if m == nil {
		return
	}
	m.withdrawals.mu.Lock()
	defer m.withdrawals.mu.Unlock()
	m.withdrawals.counts[kind] = count
}
