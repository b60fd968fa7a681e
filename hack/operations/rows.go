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

package main

import (
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider"
)

func flagRows() [][]string {
	var rows [][]string
	for _, f := range provider.Flags() {
		if f.Hidden {
			continue
		}
		name := "--" + f.Name
		if f.Tag.Negatable != "" {
			name = "--[no-]" + f.Name
		}
		names := []string{name}
		for _, alias := range f.Aliases {
			names = append(names, "--"+alias)
		}
		if f.Short != 0 {
			names = append(names, "-"+string(f.Short))
		}
		rows = append(rows, []string{code(names...), code(f.Envs...), code(f.Default), f.Help})
	}
	return rows
}

func metricRows() ([][]string, error) {
	m, registry := metrics.New("any"), prometheus.NewRegistry()
	if err := registerSamples(m, registry); err != nil {
		return nil, err
	}
	families, err := registry.Gather()
	if err != nil {
		return nil, errors.Wrap(err, "cannot gather the metrics")
	}
	if all := countMetrics(m); len(families) != all {
		return nil, errors.Errorf("only %d of %d metrics have a sample; add one to registerSamples in hack/operations", len(families), all)
	}
	var rows [][]string
	for _, f := range families {
		var labels []string
		for _, l := range f.GetMetric()[0].GetLabel() {
			labels = append(labels, l.GetName())
		}
		rows = append(rows, []string{code(f.GetName()), strings.ToLower(f.GetType().String()), code(labels...), f.GetHelp()})
	}
	return rows, nil
}

// registerSamples gives each metric a sample, because Prometheus reveals a metric's type only then.
func registerSamples(m *metrics.Metrics, registry prometheus.Registerer) error {
	certificate := &v1alpha1.Certificate{}
	certificate.Status.AtProvider.NotAfter = new(metav1.Now())
	m.ExportCertificates(slices.Values([]*v1alpha1.Certificate{certificate}))
	m.ExportDeadlines(slices.Values([]*v1alpha1.Subscription{}), time.Now)
	m.ExportKeyDeadlines(slices.Values([]*v1alpha1.ApiKey{}), time.Now)
	m.ExportWithdrawals(gateway.KindSubscription, func() int { return 0 })
	refused := &v1alpha1.RestApi{}
	refused.SetConditions(xpv2.Condition{Type: v1alpha1.TypeApplied, Status: corev1.ConditionFalse})
	m.ExportFailing(gateway.KindRestAPI, slices.Values([]resource.Managed{refused}))
	m.SetConditions(connection.Ref{}, xpv2.Available())
	m.ExportWaitingRequests(slices.Values([]metrics.WaitingRequests{{Count: 1, Oldest: time.Now()}}))
	m.Called(connection.Ref{}, gateway.Call{Kind: gateway.KindSubscription, Verb: gateway.VerbGet}, &gateway.Error{Reason: gateway.ReasonForbidden}, time.Second)
	return m.Register(registry, func() []connection.State {
		return []connection.State{{
			Reachable: connection.StatusTrue, Authenticated: connection.StatusTrue, Unowned: new(int64(1)),
			Ages: map[gateway.Kind]time.Duration{gateway.KindSubscription: time.Second},
		}}
	})
}

func countMetrics(c prometheus.Collector) int {
	descriptions := make(chan *prometheus.Desc)
	go func() {
		c.Describe(descriptions)
		close(descriptions)
	}()
	count := 0
	for range descriptions {
		count++
	}
	return count
}
