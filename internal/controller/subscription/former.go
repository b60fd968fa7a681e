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

package subscription

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/leakguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A restore of the gateway's database can bring back a subscription that this resource has replaced, with its old
// token. A withdrawal has to reach that subscription too. Other unowned subscriptions may be customers', and stay.

// formerWithdrawal is the status to send to former subscriptions.
type formerWithdrawal struct {
	ids    []string
	status string
	// leaked is true if the cause is a leak, and not the spec's status.
	leaked bool
}

// observeFormer is the phase that finds the active former subscriptions of a resource whose access has ended. It
// returns nil if there are none. live is the owned subscription, or nil if the gateway lacks that.
func (e *external) observeFormer(ctx context.Context, in spec.Inputs, live *gateway.Subscription) *observation {
	mayBeBack := len(in.Baseline.FormerIDs) > 0 && (live == nil || len(e.CR.Status.UnownedIDs) > 0)
	if !mayBeBack || !in.Desired.Revokes() || !e.Policies.ShouldUpdate() {
		return nil
	}
	if live != nil && live.Status == gateway.SubscriptionActive {
		// The owned subscription's revocation waits for no list.
		scheduling.ReconcileAt(ctx, e.Now().Add(leakguard.Pause))
		return nil
	}
	former, err := e.owners.ListFormer(ctx, in)
	if err != nil {
		scheduling.KeepPolling(ctx)
	}
	w := formerWithdrawal{status: in.Desired.Status}
	for _, s := range former {
		if s.Status == gateway.SubscriptionActive {
			w.ids = append(w.ids, s.ID)
		}
	}
	if len(w.ids) == 0 {
		return nil
	}
	return &observation{exists: true, strays: &strays{former: w}}
}

func (e *external) withdrawFormer(ctx context.Context, w formerWithdrawal) error {
	why := "stays closed after a resumption"
	if w.leaked {
		why = "may have a leaked token"
	}
	for _, id := range w.ids {
		_, err := e.Gateway.UpdateSubscription(connection.ForRevocation(ctx), id, gateway.SubscriptionUpdate{Status: w.status})
		if e.records.NoteWrite(ctx, err); err != nil {
			return err
		}
		e.Recorder.Event(e.CR, event.Warning("Replaced", fmt.Errorf("set the replaced subscription %q to %s: it was back at the gateway, as after a restore, and %s; delete it there, unless it has the only copy of an imported customer's token", id, w.status, why)))
	}
	return nil
}

// endRestoredOverlap deletes the second subscription of an ended in-place overlap, which a restore has brought back. That
// subscription may have the token that the update is about to send, while the owned one has the withdrawn token again.
func (e *external) endRestoredOverlap(ctx context.Context, c update.Change) {
	// A withdrawal waits for no list, and observeFormer follows it.
	if len(c.Baseline.FormerIDs) == 0 || !c.SendsToken() || e.updater.NeedsRevoking(c.Desired, &c.Live) || !e.Policies.ShouldDelete() {
		return
	}
	// After a failure the update gets a 409, and both are tried again.
	former, _ := e.owners.ListFormer(ctx, c.Inputs)
	for _, s := range former {
		// An earlier subscription was replaced, and may have the only copy of an imported token.
		if s.CreatedAt.After(c.Live.CreatedAt) && e.records.DeleteSubscription(ctx, s.ID) == nil {
			e.Recorder.Event(e.CR, event.Warning("Replaced", fmt.Errorf("deleted the second subscription %q of an ended overlap again: it was back at the gateway, as after a restore", s.ID)))
		}
	}
}
