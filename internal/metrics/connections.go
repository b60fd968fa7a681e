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
	"github.com/prometheus/client_golang/prometheus"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// connections collects the metrics of the provider configs that exist at scrape time, so that a
// deleted provider config leaves no series behind.
type connections struct {
	states func() []connection.State

	reachable, authenticated, age, unowned *prometheus.Desc
}

func newConnections() *connections {
	config := []string{labelConfigKind, labelConfigNamespace, labelConfigName}
	return &connections{
		states: func() []connection.State { return nil },
		reachable: prometheus.NewDesc(namespace+"_gateway_reachable",
			"1 if a provider config's gateway responds, else 0. Absent while that is unknown or the provider config is unusable.", config, nil),
		authenticated: prometheus.NewDesc(namespace+"_gateway_authenticated",
			"1 if a provider config's gateway accepts the credentials, else 0. Absent while that is unknown or the provider config is unusable.", config, nil),
		unowned: prometheus.NewDesc(namespace+"_subscriptions_unowned",
			"ACTIVE subscriptions at a provider config's gateway that no resource owns. Absent until a Subscription uses the provider config.", config, nil),
		age: prometheus.V2.NewDesc(namespace+"_observation_age_seconds",
			"Age of the oldest cached gateway object of a kind, normally below --poll. Absent while no managed resource reads from the cache.",
			prometheus.UnconstrainedLabels(append(config, labelKind)), nil, prometheus.WithUnit("seconds")),
	}
}

// Describe implements prometheus.Collector.
func (c *connections) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.reachable
	ch <- c.authenticated
	ch <- c.age
	ch <- c.unowned
}

// Collect implements prometheus.Collector.
func (c *connections) Collect(ch chan<- prometheus.Metric) {
	for _, s := range c.states() {
		config := []string{s.Ref.Kind, s.Ref.Namespace, s.Ref.Name}
		for d, status := range map[*prometheus.Desc]connection.Status{c.reachable: s.Reachable, c.authenticated: s.Authenticated} {
			switch status {
			case connection.StatusTrue:
				ch <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, 1, config...)
			case connection.StatusFalse:
				ch <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, 0, config...)
			case connection.StatusUnknown:
			}
		}
		if s.Unowned != nil {
			ch <- prometheus.MustNewConstMetric(c.unowned, prometheus.GaugeValue, float64(*s.Unowned), config...)
		}
		for kind, age := range s.Ages {
			ch <- prometheus.MustNewConstMetric(c.age, prometheus.GaugeValue, age.Seconds(), append(config, string(kind))...)
		}
	}
}
