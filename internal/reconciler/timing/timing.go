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

// Package timing has the waits and the pace that the rotations of Subscriptions and ApiKeys share.
package timing

import (
	"time"

	"golang.org/x/time/rate"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AtRouter returns when the router has a write, given the gateway's event poll interval and the
// backlog ahead of the write. A poll that began just before the write may have missed it.
func AtRouter(sent time.Time, poll, backlog time.Duration) time.Time {
	return sent.Add(2*poll + backlog)
}

// OverlapEnd returns when the old credential goes, given when the new one was published. Without an
// overlap it stays for one poll, since calls that began with it may still be on their way.
func OverlapEnd(published time.Time, overlap *metav1.Duration, poll time.Duration) time.Time {
	if overlap != nil {
		return published.Add(overlap.Duration)
	}
	return published.Add(poll)
}

// Scheduled rotations start at this rate at most, so that resources that were created together do
// not flood the gateway together. Each next rotation counts from the last, so they stay apart.
const (
	PerSecond = 5
	Burst     = 20
)

// A Pacer spreads the scheduled rotations of a kind over time.
type Pacer struct{ limiter *rate.Limiter }

// NewPacer returns a pacer that allows a full burst.
func NewPacer() *Pacer { return &Pacer{limiter: rate.NewLimiter(PerSecond, Burst)} }

// A Turn is one resource's place among the due rotations.
type Turn struct{ at time.Time }

// Take returns the time at which the due rotation may start. The resource keeps that time until Drop.
func (t *Turn) Take(p *Pacer, now time.Time) time.Time {
	if t.at.IsZero() {
		t.at = now.Add(p.limiter.ReserveN(now, 1).DelayFrom(now))
	}
	return t.at
}

// Drop the turn of a rotation that is no longer due.
func (t *Turn) Drop() { t.at = time.Time{} }
