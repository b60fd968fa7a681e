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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

const (
	// overdueAfter leaves the provider time to act on a deadline before it counts as missed.
	overdueAfter = time.Minute

	day = 24 * time.Hour
)

// deadlineCounts are numbers of Subscriptions, or of ApiKeys.
type deadlineCounts struct {
	overdueRotation, overdueOverlap, overdueExpiry int
	expiringInDay, expiringInWeek                  int
}

// add counts one resource. Each time is nil if the resource has no such deadline.
func (n *deadlineCounts) add(rotation, overlapEnd, expiry *metav1.Time, now time.Time) {
	if rotation != nil && now.Sub(rotation.Time) > overdueAfter {
		n.overdueRotation++
	}
	if overlapEnd != nil && now.Sub(overlapEnd.Time) > overdueAfter {
		n.overdueOverlap++
	}
	if expiry == nil {
		return
	}
	switch left := expiry.Sub(now); {
	case left < -overdueAfter:
		n.overdueExpiry++
	case left <= day:
		n.expiringInDay++
		n.expiringInWeek++
	case left <= 7*day:
		n.expiringInWeek++
	}
}

// countDeadlines counts the Subscriptions that missed a deadline or expire soon.
func countDeadlines(all iter.Seq[*v1alpha1.Subscription], now time.Time) deadlineCounts {
	var n deadlineCounts
	for s := range all {
		at := &s.Status.AtProvider
		var overlapEnd, expiry *metav1.Time
		if at.Retiring != nil {
			overlapEnd = &at.Retiring.Until
		}
		// An expiry changes nothing for a subscription that denies access already.
		if withdrawal.Judge(s, now).State == grant.Active {
			expiry = s.Spec.ExpiresAt
		}
		n.add(at.NextRotationAt, overlapEnd, expiry, now)
	}
	return n
}

// countKeyDeadlines counts the ApiKeys that missed a deadline or expire soon.
func countKeyDeadlines(all iter.Seq[*v1alpha1.ApiKey], now time.Time) deadlineCounts {
	var n deadlineCounts
	for k := range all {
		at := &k.Status.AtProvider
		var overlapEnd *metav1.Time
		if at.Retiring != nil {
			overlapEnd = &at.Retiring.Until
		}
		n.add(at.NextRotationAt, overlapEnd, keyExpiry(k, now), now)
	}
	return n
}

// keyExpiry returns the expiry of a key that works. The gateway enforces its own time, so an expiry
// is overdue only if the spec's time did not reach the gateway.
func keyExpiry(k *v1alpha1.ApiKey, now time.Time) *metav1.Time {
	at, p := &k.Status.AtProvider, k.Spec.ForProvider
	if at.IssuedAt == nil || withdrawal.Judge(k, now).State != grant.Active {
		return nil
	}
	desired := translate.APIKeyExpiry(p, at.IssuedAt.Time)
	switch {
	case translate.APIKeyIsRenewed(k) && at.NextRotationAt.After(now):
		// The rotation comes first, and starts the lifetime again.
		return nil
	case k.Status.Deployed && desired != nil && (at.ExpiresAt == nil || at.ExpiresAt.After(*desired)):
		return &metav1.Time{Time: *desired}
	}
	return at.ExpiresAt
}

// deadlines counts at scrape time, because a deadline passes without any event.
type deadlines struct {
	count atomic.Pointer[func() deadlineCounts]

	overdue, expiring *prometheus.Desc
}

func newDeadlines() *deadlines {
	return &deadlines{
		overdue: prometheus.NewDesc(namespace+"_subscriptions_overdue",
			"Subscriptions whose scheduled rotation, end of overlap or expiry is more than a minute late, by task (rotation, overlap or expiry).", []string{labelTask}, nil),
		expiring: prometheus.NewDesc(namespace+"_subscriptions_expiring",
			"ACTIVE Subscriptions that reach spec.expiresAt within 24h or 7d.", []string{labelWithin}, nil),
	}
}

func newKeyDeadlines() *deadlines {
	return &deadlines{
		overdue: prometheus.NewDesc(namespace+"_apikeys_overdue",
			"ApiKeys whose scheduled rotation, end of overlap or expiry is more than a minute late, by task (rotation, overlap or expiry).", []string{labelTask}, nil),
		expiring: prometheus.NewDesc(namespace+"_apikeys_expiring",
			"ApiKeys that expire within 24h or 7d, unless a scheduled rotation renews them first.", []string{labelWithin}, nil),
	}
}

// Describe implements prometheus.Collector.
func (d *deadlines) Describe(ch chan<- *prometheus.Desc) {
	ch <- d.overdue
	ch <- d.expiring
}

// Collect implements prometheus.Collector.
func (d *deadlines) Collect(ch chan<- prometheus.Metric) {
	count := d.count.Load()
	if count == nil {
		return
	}
	gauge := func(desc *prometheus.Desc, label string, value int) {
		ch <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, float64(value), label)
	}
	n := (*count)()
	gauge(d.overdue, "rotation", n.overdueRotation)
	gauge(d.overdue, "overlap", n.overdueOverlap)
	gauge(d.overdue, "expiry", n.overdueExpiry)
	gauge(d.expiring, "24h", n.expiringInDay)
	gauge(d.expiring, "7d", n.expiringInWeek)
}

// ExportDeadlines starts to report the deadlines of Subscriptions, which it reads at each scrape.
// Until then, as on a standby replica, the metrics have no series.
func (m *Metrics) ExportDeadlines(all iter.Seq[*v1alpha1.Subscription], now func() time.Time) {
	if m == nil {
		return
	}
	count := func() deadlineCounts { return countDeadlines(all, now()) }
	m.deadlines.count.Store(&count)
}

// ExportKeyDeadlines is ExportDeadlines for ApiKeys.
func (m *Metrics) ExportKeyDeadlines(all iter.Seq[*v1alpha1.ApiKey], now func() time.Time) {
	if m == nil {
		return
	}
	count := func() deadlineCounts { return countKeyDeadlines(all, now()) }
	m.keyDeadlines.count.Store(&count)
}
