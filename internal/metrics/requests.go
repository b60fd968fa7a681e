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
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// WaitingRequests are the requests for one APIProduct that wait for its owner's approval.
type WaitingRequests struct {
	Namespace, Product string
	Count              int
	// Oldest is when the oldest request was made. It is zero if the product's status does not say.
	Oldest time.Time
}

// requests reads the products at scrape time, so that a deleted one leaves no series behind.
type requests struct {
	products atomic.Pointer[iter.Seq[WaitingRequests]]

	waiting, oldest *prometheus.Desc
}

func newRequests() *requests {
	labels := prometheus.UnconstrainedLabels{"product_namespace", "product_name"}
	return &requests{
		waiting: prometheus.NewDesc(namespace+"_access_requests_waiting",
			"Requests for an APIProduct that wait for approval.", labels, nil),
		oldest: prometheus.V2.NewDesc(namespace+"_access_request_oldest_timestamp_seconds",
			"Unix time at which the oldest waiting request for an APIProduct was made.", labels, nil, prometheus.WithUnit("seconds")),
	}
}

// Describe implements prometheus.Collector.
func (r *requests) Describe(ch chan<- *prometheus.Desc) {
	ch <- r.waiting
	ch <- r.oldest
}

// Collect implements prometheus.Collector.
func (r *requests) Collect(ch chan<- prometheus.Metric) {
	products := r.products.Load()
	if products == nil {
		return
	}
	for p := range *products {
		ch <- prometheus.MustNewConstMetric(r.waiting, prometheus.GaugeValue, float64(p.Count), p.Namespace, p.Product)
		// An unknown time would look like a very old request, and raise the alert.
		if p.Count > 0 && !p.Oldest.IsZero() {
			ch <- prometheus.MustNewConstMetric(r.oldest, prometheus.GaugeValue, float64(p.Oldest.Unix()), p.Namespace, p.Product)
		}
	}
}

// ExportWaitingRequests starts to report the requests that wait for approval, which it reads at each
// scrape. Until then, as on a standby replica, the metrics have no series.
func (m *Metrics) ExportWaitingRequests(products iter.Seq[WaitingRequests]) {
	if m != nil {
		m.requests.products.Store(&products)
	}
}
