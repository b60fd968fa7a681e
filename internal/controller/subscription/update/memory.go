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

package update

import (
	"cmp"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/flapping"
)

// A Memory describes a resource's last updates.
type Memory struct {
	updates    updateMemory
	statuses   statusMemory
	plans      planMemory
	withdrawal withdrawalMemory
}

// NewMemory returns the memory of a resource that this process has not seen before. If the resource's spec is
// not applied, an earlier process may have sent a part of that spec.
func NewMemory(unapplied bool) Memory {
	return Memory{updates: updateMemory{mayHaveWritten: unapplied}}
}

// An updateMemory tells the provider's own updates from another client's, by updatedAt.
type updateMemory struct {
	// accepted is the accepted updatedAt, or zero if it is unknown.
	accepted time.Time
	// stale is the updatedAt that status had before the last update. If status still has it, the write of status failed.
	stale time.Time
	// timesDiffer is true if the gateway stores another updatedAt than it returns in the response to an update.
	timesDiffer bool
	// mayHaveWritten is true if a status-only or unanswered update may explain a new updatedAt.
	mayHaveWritten bool
	// resent is when a full update last followed an external write.
	resent time.Time
}

// acceptedGiven prefers the updatedAt in status, unless the last write of status was lost.
func (m *updateMemory) acceptedGiven(inStatus time.Time) time.Time {
	if inStatus.IsZero() || inStatus.Equal(m.stale) {
		return m.accepted
	}
	return inStatus
}

// noteFull records a full update, and reports whether it undid another client's write.
func (m *updateMemory) noteFull(afterUnknownWrite bool, now time.Time) bool {
	external := afterUnknownWrite && !m.mayHaveWritten
	if external {
		m.resent = now
	}
	m.mayHaveWritten = false
	return external
}

func (m *updateMemory) resentRecently(now time.Time) bool {
	return !m.mayHaveWritten && !m.resent.IsZero() && now.Sub(m.resent) < flapping.Pause
}

// A statusMemory records the statuses that were sent to the gateway, and that no read may have shown yet.
type statusMemory struct {
	// sent is the status of the last update, which the resource's status may not show.
	sent string
	// lostGrantUntil is until when a failed update that grants access may still take effect.
	lostGrantUntil time.Time
}

func (m *statusMemory) noteSent(status string) { m.sent = cmp.Or(status, m.sent) }

func (m *statusMemory) agreesWith(status string) bool { return m.sent == "" || m.sent == status }

func (m *statusMemory) noteLostGrant(deadline time.Time) { m.lostGrantUntil = deadline }

// mayBeUndone reports whether an unanswered update to ACTIVE may still arrive, and undo a revocation.
func (m *statusMemory) mayBeUndone() bool { return !m.lostGrantUntil.IsZero() }

// noteRevoked records a read that shows the revocation. The revocation is final only if the read began after
// every unanswered update to ACTIVE had expired.
func (m *statusMemory) noteRevoked(readBegan time.Time) {
	if readBegan.After(m.lostGrantUntil) {
		m.lostGrantUntil = time.Time{}
	}
}

// A planMemory knows since when the spec has been waiting for a plan.
type planMemory struct{ pendingSince time.Time }

// pendingFor returns how long the spec has been waiting for its plan.
func (m *planMemory) pendingFor(previous spec.Previous, plan spec.Plan, now time.Time) time.Duration {
	if !plan.Pending {
		m.pendingSince = time.Time{}
	} else if m.pendingSince.IsZero() {
		m.pendingSince = now
		if previous.Reason == v1alpha1.ReasonPlanPending && previous.Since.Before(now) {
			// An earlier process waited as well.
			m.pendingSince = previous.Since
		}
	}
	return now.Sub(m.pendingSince)
}
