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

// Package metrics defines the provider's own Prometheus metrics, which docs/operations.md lists.
// crossplane-runtime and controller-runtime add theirs.
//
// Users choose no label values except the names of namespaces, provider configs, Certificates and
// APIProducts, which are few and whose series are removed with them. No label names a gateway object.
package metrics

import (
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const namespace = "apiplatform"

// Names of labels.
const (
	labelKind    = "kind"
	labelVerb    = "verb"
	labelOutcome = "outcome"
	labelCause   = "cause"
	labelVersion = "version"
	labelTask    = "task"
	labelReason  = "reason"
	labelWithin  = "within"

	labelConfigKind      = "config_kind"
	labelConfigNamespace = "config_namespace"
	labelConfigName      = "config_name"
)

// Metrics are the provider's metrics. They are safe for concurrent use. A nil *Metrics counts
// nothing.
type Metrics struct {
	build *prometheus.GaugeVec

	calls     *prometheus.CounterVec
	refusals  *prometheus.CounterVec
	durations *prometheus.HistogramVec

	wakeUps      *prometheus.CounterVec
	holdOffs     *prometheus.CounterVec
	adoptions    *prometheus.CounterVec
	conflicts    *prometheus.CounterVec
	statusOnly   prometheus.Counter
	rotations    prometheus.Counter
	connections  *connections
	deadlines    *deadlines
	keyDeadlines *deadlines

	certificates *certificates
	requests     *requests
	withdrawals  *withdrawals
	conditions   *configConditions
	failing      *failing
}

// New returns the metrics of a version of the provider.
func New(version string) *Metrics {
	counter := func(name, help string) prometheus.CounterOpts {
		return prometheus.CounterOpts{Namespace: namespace, Name: name, Help: help}
	}
	m := &Metrics{
		build: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Namespace: namespace, Name: "build_info", Help: "Always 1; the label has the provider's version.",
		}, []string{labelVersion}),
		calls: prometheus.NewCounterVec(counter("gateway_calls_total",
			"Calls to gateways, by kind, verb (list, get, create, update, delete or probe) and outcome. Calls skipped during a back-off have the outcome held_off."),
			[]string{labelKind, labelVerb, labelOutcome}),
		refusals: prometheus.NewCounterVec(counter("gateway_refusals_total",
			"A provider config's calls with the outcome forbidden, no_credentials or read_only. Absent instead of 0."),
			[]string{labelConfigKind, labelConfigNamespace, labelConfigName, labelKind, labelOutcome}),
		durations: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Namespace: namespace, Name: "gateway_call_duration_seconds", Unit: "seconds",
			Help:    "Duration of calls to gateways, including the time to get credentials. Excludes calls that were not sent.",
			Buckets: []float64{0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60},
		}, []string{labelKind, labelVerb}),
		wakeUps: prometheus.NewCounterVec(counter("wakeups_total",
			"Reconciles triggered by a change at a gateway, by cause."), []string{labelKind, labelCause}),
		holdOffs: prometheus.NewCounterVec(counter("holdoffs_total",
			"Back-offs after errors that retrying cannot fix."), []string{labelKind}),
		adoptions: prometheus.NewCounterVec(counter("adoptions_total",
			"Existing gateway objects that were adopted instead of created."), []string{labelKind}),
		conflicts: prometheus.NewCounterVec(counter("conflicts_total",
			"Times a managed resource began to report Conflict or AdoptionRefused."), []string{labelKind}),
		statusOnly: prometheus.NewCounter(counter("status_only_updates_total",
			"Updates that sent a subscription's status alone, since the rest could not be applied.")),
		rotations: prometheus.NewCounter(counter("token_rotations_total",
			"Completed rotations of tokens and API keys.")),
		connections:  newConnections(),
		deadlines:    newDeadlines(),
		keyDeadlines: newKeyDeadlines(),

		certificates: newCertificates(),
		requests:     newRequests(),
		withdrawals:  newWithdrawals(),
		conditions:   newConfigConditions(),
		failing:      newFailing(),
	}
	m.build.WithLabelValues(version).Set(1)
	for _, kind := range gateway.ManagedKinds() {
		for _, c := range []*prometheus.CounterVec{m.holdOffs, m.adoptions, m.conflicts} {
			c.WithLabelValues(string(kind))
		}
		for _, cause := range []gatewaycache.Cause{gatewaycache.ExistenceChanged, gatewaycache.Changed, gatewaycache.Unreadable, gatewaycache.Readable, connection.Reconnected} {
			m.wakeUps.WithLabelValues(string(kind), string(cause))
		}
	}
	return m
}

func (m *Metrics) collectors() []prometheus.Collector {
	return []prometheus.Collector{
		m.build, m.calls, m.durations, m.wakeUps, m.holdOffs, m.adoptions, m.conflicts, m.statusOnly, m.rotations, m.connections, m.deadlines, m.keyDeadlines, m.certificates, m.requests, m.withdrawals,
		m.conditions, m.failing, m.refusals,
	}
}

// Register registers all metrics. The states function is called at each scrape.
func (m *Metrics) Register(r prometheus.Registerer, states func() []connection.State) error {
	m.connections.states = states
	return errors.Wrap(r.Register(m), "cannot register metrics")
}

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(ch chan<- *prometheus.Desc) {
	for _, c := range m.collectors() {
		c.Describe(ch)
	}
}

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(ch chan<- prometheus.Metric) {
	for _, c := range m.collectors() {
		c.Collect(ch)
	}
}

// Called counts a call to a gateway, including a call skipped during a back-off.
func (m *Metrics) Called(config connection.Ref, c gateway.Call, err error, took time.Duration) {
	if m == nil {
		return
	}
	o := outcomeOf(err)
	m.calls.WithLabelValues(string(c.Kind), string(c.Verb), string(o)).Inc()
	if o == forbidden || o == noCredentials || o == readOnly {
		m.refusals.WithLabelValues(config.Kind, config.Namespace, config.Name, string(c.Kind), string(o)).Inc()
	}
	if o != skipped && o != noCredentials {
		m.durations.WithLabelValues(string(c.Kind), string(c.Verb)).Observe(took.Seconds())
	}
}

// Enqueued counts managed resources that were enqueued because of a change at a gateway.
func (m *Metrics) Enqueued(kind gateway.Kind, cause gatewaycache.Cause, count int) {
	if m != nil {
		m.wakeUps.WithLabelValues(string(kind), string(cause)).Add(float64(count))
	}
}

// Blocked counts a back-off after an error that retrying cannot fix.
func (m *Metrics) Blocked(kind gateway.Kind) {
	if m != nil {
		m.holdOffs.WithLabelValues(string(kind)).Inc()
	}
}

// Adopted counts an existing gateway object that was adopted.
func (m *Metrics) Adopted(kind gateway.Kind) {
	if m != nil {
		m.adoptions.WithLabelValues(string(kind)).Inc()
	}
}

// Conflicted counts a managed resource that began to report Conflict or AdoptionRefused.
func (m *Metrics) Conflicted(kind gateway.Kind) {
	if m != nil {
		m.conflicts.WithLabelValues(string(kind)).Inc()
	}
}

// SentStatusOnly counts a subscription update that sent only the status.
func (m *Metrics) SentStatusOnly() {
	if m != nil {
		m.statusOnly.Inc()
	}
}

// Rotated counts a completed token rotation.
func (m *Metrics) Rotated() {
	if m != nil {
		m.rotations.Inc()
	}
}
