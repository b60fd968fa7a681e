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

	"github.com/prometheus/client_golang/prometheus"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// certificates reads the Certificates at scrape time, so that a deleted one leaves no series behind.
type certificates struct {
	all atomic.Pointer[iter.Seq[*v1alpha1.Certificate]]

	expiry *prometheus.Desc
}

func newCertificates() *certificates {
	return &certificates{expiry: prometheus.V2.NewDesc(namespace+"_certificate_expiry_timestamp_seconds",
		"Unix time of the next expiry in a Certificate that makes calls fail, or at which the Certificate expired.",
		prometheus.UnconstrainedLabels{"certificate_namespace", "certificate_name"}, nil, prometheus.WithUnit("seconds"))}
}

// Describe implements prometheus.Collector.
func (c *certificates) Describe(ch chan<- *prometheus.Desc) { ch <- c.expiry }

// Collect implements prometheus.Collector.
func (c *certificates) Collect(ch chan<- prometheus.Metric) {
	all := c.all.Load()
	if all == nil {
		return
	}
	for mg := range *all {
		if t := mg.Status.AtProvider.NotAfter; t != nil {
			ch <- prometheus.MustNewConstMetric(c.expiry, prometheus.GaugeValue, float64(t.Unix()), mg.GetNamespace(), mg.GetName())
		}
	}
}

// ExportCertificates starts to report the expiry of Certificates, which it reads at each scrape.
func (m *Metrics) ExportCertificates(all iter.Seq[*v1alpha1.Certificate]) {
	if m != nil {
		m.certificates.all.Store(&all)
	}
}
