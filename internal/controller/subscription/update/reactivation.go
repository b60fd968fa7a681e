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
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A withdrawalMemory tells a withdrawal that the spec asked for from a withdrawal that only the gateway knows of.
// After a restore, the spec is older than the gateway, and applying the spec lets a withdrawn token pass again.
type withdrawalMemory struct {
	// id and status are from the last read of the owned subscription.
	id, status string
	// explained is true if the spec or a leak asked for the withdrawal, or if a Warning has reported the reactivation.
	explained bool
}

// NoteStatus remembers the owned subscription's status.
func (u *Updater) NoteStatus(d spec.Desired, live *gateway.Subscription) {
	m := &u.memory.withdrawal
	m.id, m.status = live.ID, live.Status
	// The edit may have come while the provider was down.
	editedSinceWithdrawal := !u.Previous.ReadSinceEdit && u.Previous.Status == live.Status
	switch {
	case d.Revokes(), len(leak.Record(u.CR.Status.Leaks).Unconfirmed()) > 0:
		m.explained = true
	case live.Status == gateway.SubscriptionActive:
		m.explained = false
	case editedSinceWithdrawal:
		m.explained = true
	}
}

// beforeStatus precedes an update of a subscription's status. It warns before the update, because the response
// may get lost.
func (u *Updater) beforeStatus(id, status string) {
	m := &u.memory.withdrawal
	if m.id != id || status == "" || m.explained {
		return
	}
	if status != gateway.SubscriptionActive {
		// The provider itself withdraws the token, so a later reactivation is no surprise.
		m.explained = true
		return
	}
	m.explained = u.WarnOfReactivation(m.status, status)
}

// WarnOfReactivation sends a Warning if a change of status lets a withdrawn token pass, and reports whether it did.
func (u *Updater) WarnOfReactivation(from, to string) bool {
	withdrawn := from == gateway.SubscriptionRevoked || from == gateway.SubscriptionInactive
	if !withdrawn || to != gateway.SubscriptionActive {
		return false
	}
	u.Recorder.Event(u.CR, event.Warning("Reactivated", fmt.Errorf(
		"the gateway had the subscription as %s, and the provider sets it to ACTIVE although it saw no change of the spec, as after a restore; "+
			"if the token must stay withdrawn, set spec.forProvider.status to %[1]s, or deny the APIAccess that composes this Subscription", from)))
	return true
}
