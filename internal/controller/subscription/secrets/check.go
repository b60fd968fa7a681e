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

package secrets

import (
	"context"
	"crypto/hmac"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A tokenCheck is the state of the last check of a resource's token.
type tokenCheck struct {
	// mac identifies the token, unless the gateway has it.
	mac []byte
	// absent is true if the gateway lacks the token, and false if it refused to tell.
	absent bool
	// finished is false if a check may have left a subscription, or may yet create one. That check was
	// sent at the time sent, or by an earlier process.
	finished bool
	sent     time.Time
}

// ToCheck returns the token of a subscription that was taken over without proof of that token, or nil.
// Without the check, the resource could be Ready and publish a token that the gateway never got.
func (k *Keeper) ToCheck(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs, live *gateway.Subscription) (*token.Token, error) {
	state := cr.Status.Replacement
	// An in-place gateway keeps the ID at a rotation, so a Secret that names the ID may still be stale.
	reattached := k.InPlace() && spec.GeneratesToken(cr) && cr.Status.AtProvider.Origin == v1alpha1.OriginAdopted
	allowed := (k.Gateway.Exclusive() || reattached) && k.Policies.ShouldCreate() && k.Policies.ShouldUpdate() && k.Policies.ShouldDelete()
	known := k.memory.applied != nil || k.LastApplied(cr, in, live) != nil
	// The new subscription of a replacement would cause the 409 itself.
	replacing := records.PendingReplacement(in) != nil || state != nil && token.Unpublished(state.Phase)
	revocationFirst := in.Desired.Revokes() && (live.Status != in.Desired.Status || state != nil)
	if !allowed || known || replacing || revocationFirst {
		return nil, nil
	}
	t, err := k.Observe(ctx, cr, in, live, false)
	if err != nil || t.Value == "" || hmac.Equal(k.memory.checked.mac, k.key.MAC(t.Value)) {
		return nil, err
	}
	if !k.Gateway.Exclusive() && !k.mayBeWithdrawn(cr, t, live) {
		return nil, nil
	}
	if ignored := cr.Status.AtProvider.IgnoredUpdate; ignored != nil && token.SameVersion(ignored.Token, t.Version) {
		return nil, nil
	}
	return &t, nil
}

// Check asks the gateway whether it has the spec's token, and records the answer. started is when
// this process began to reconcile.
func (k *Keeper) Check(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline, live *gateway.Subscription, t token.Token, started time.Time) error {
	switch err := k.tryToken(ctx, b, live, t, started); {
	case gateway.IsConflict(err):
		k.MarkApplied(cr, t.Value, t.Version)
		k.memory.checked, cr.Status.AtProvider.IgnoredUpdate = tokenCheck{finished: true}, nil
		return nil
	case remote.Rejected(err):
		k.memory.checked = tokenCheck{mac: k.key.MAC(t.Value), finished: true}
		return nil
	case err != nil:
		return err
	}
	if k.mayBeWithdrawn(cr, t, live) {
		// The Secret is from before a rotation, and a withdrawn token must not be sent again. The
		// current token counts as lost.
		k.memory.checked = tokenCheck{finished: true}
		return k.unpublishStale(ctx, cr)
	}
	k.memory.checked = tokenCheck{mac: k.key.MAC(t.Value), absent: true, finished: true}
	return nil
}

// mayBeWithdrawn reports whether a subscription may have got another token since t was generated.
func (k *Keeper) mayBeWithdrawn(cr *v1alpha1.Subscription, t token.Token, s *gateway.Subscription) bool {
	lastSet := s.UpdatedAt
	if k.Legacy() {
		lastSet = s.CreatedAt
	}
	return spec.GeneratesToken(cr) && !t.IssuedAt.After(lastSet)
}

// tryToken sends a create, because a gateway reveals a token only by the 409 of a create, which changes
// nothing. A create that succeeds is deleted at once. It grants no access, and it has an application
// of its own, by which it is found after a crash.
func (k *Keeper) tryToken(ctx context.Context, b *record.Baseline, live *gateway.Subscription, t token.Token, started time.Time) error {
	d := spec.Desired{APIID: b.Fields[spec.FieldAPIID], ApplicationID: "token-check-" + live.ID}
	read := k.Read
	if last := k.memory.checked; !last.finished {
		// The late result of that check would cause a 409.
		if wait := k.Target.WriteDeadline(slices.MaxFunc([]time.Time{last.sent, started}, time.Time.Compare)).Sub(k.Now()); wait > 0 {
			return rules.WaitFor(wait, fmt.Sprintf("the check of the token of subscription %q waits until any earlier check has expired", live.ID))
		}
		read = read.Live()
	}
	left, ok := k.Gateway.SharedSubscriptions(ctx, read, d.APIID, d.ApplicationID)
	if !ok {
		var err error
		if left, err = k.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: d.APIID, ApplicationID: d.ApplicationID}); err != nil {
			return err
		}
	}
	k.memory.checked = tokenCheck{sent: k.Now()}
	for _, s := range left {
		// Only a check's own subscription is deleted, whatever application a tenant names.
		if s.Status != gateway.SubscriptionInactive || spec.ApplicationOf(&s) != d.ApplicationID {
			continue
		}
		if err := k.Gateway.DeleteSubscription(ctx, s.ID); resource.Ignore(gateway.IsNotFound, err) != nil {
			return err
		}
	}
	s, err := k.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		APIID: d.APIID, ApplicationID: d.ApplicationID, SubscriptionToken: t.Value, Status: gateway.SubscriptionInactive,
	})
	if err != nil {
		return err
	}
	return resource.Ignore(gateway.IsNotFound, k.Gateway.DeleteSubscription(ctx, s.ID))
}

// ResetCheck notes that no check of the token can be under way, because the resource has owned no such subscription.
func (k *Keeper) ResetCheck() { k.memory.checked = tokenCheck{finished: true} }

// CheckAgain has the token checked again once a second subscription is gone, if no create of this
// resource sent the token: the check may have found it in that second subscription.
func (k *Keeper) CheckAgain(cr *v1alpha1.Subscription) {
	if k.Gateway.Exclusive() && records.CreateToken(cr) == nil {
		k.MarkUnknown(cr)
	}
}
