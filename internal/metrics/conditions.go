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
	"slices"
	"sync"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// configConditions has the conditions of each provider config, as its last reconcile has found them. Unlike
// connections, it also has the provider configs that are unusable.
type configConditions struct {
	mu       sync.Mutex
	byConfig map[connection.Ref][]xpv2.Condition

	condition *prometheus.Desc
}

func newConfigConditions() *configConditions {
	return &configConditions{byConfig: map[connection.Ref][]xpv2.Condition{}, condition: prometheus.NewDesc(namespace+"_gateway_condition",
		"1 for each condition that a provider config has now.",
		[]string{labelConfigKind, labelConfigNamespace, labelConfigName, "type", "status", labelReason}, nil)}
}

// Describe implements prometheus.Collector.
func (c *configConditions) Describe(ch chan<- *prometheus.Desc) { ch <- c.condition }

// Collect implements prometheus.Collector.
func (c *configConditions) Collect(ch chan<- prometheus.Metric) {
	c.mu.Lock()
	byConfig := maps.Clone(c.byConfig)
	c.mu.Unlock()
	for ref, all := range byConfig {
		for _, one := range all {
			ch <- prometheus.MustNewConstMetric(c.condition, prometheus.GaugeValue, 1,
				ref.Kind, ref.Namespace, ref.Name, string(one.Type), string(one.Status), string(one.Reason))
		}
	}
}

// SetConditions replaces the conditions of a provider config, whose types must differ.
func (m *Metrics) SetConditions(ref connection.Ref, all ...xpv2.Condition) {
	if m == nil {
		return
	}
	m.conditions.mu.Lock()
	defer m.conditions.mu.Unlock()
	m.conditions.byConfig[ref] = slices.Clone(all)
}

// Forget removes the series of a provider config that is gone.
func (m *Metrics) Forget(ref connection.Ref) {
	if m == nil {
		return
	}
	m.refusals.DeletePartialMatch(prometheus.Labels{labelConfigKind: ref.Kind, labelConfigNamespace: ref.Namespace, labelConfigName: ref.Name})
	m.conditions.mu.Lock()
	defer m.conditions.mu.Unlock()
	delete(m.conditions.byConfig, ref)
}
