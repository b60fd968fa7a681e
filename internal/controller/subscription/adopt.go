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
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// adopt handles the 409 of a create. It adopts the conflicting subscription if that is provably
// this resource's, and reports a conflict otherwise.
func (e *external) adopt(ctx context.Context, cr *v1alpha1.Subscription, o observation, t token) error {
	if o.create.earlierPending {
		// The create may have conflicted with the late result of this resource's earlier create.
		switch found, ambiguous, err := e.findResult(ctx, cr, o.inputs); {
		case err != nil:
			return err
		case ambiguous != nil:
			return ambiguous
		case found != nil:
			return e.recordRecovered(cr, o, found)
		}
	}

	// Reading the conflicting subscription also reveals the gateway's generation.
	there, err := e.findObstacles(ctx, cr, o.inputs)
	if err != nil {
		return err
	}
	if b := o.baseline; b != nil && !o.create.earlierInFlight && slices.ContainsFunc(there.listed, func(s gateway.Subscription) bool { return s.ID == b.ID && e.asRecorded(b, &s) }) {
		e.closeAttempt(cr, o)
		e.memory.refusals.fingerprint = ""
		return scheduling.RetryAfter(errors.Errorf("a read missed subscription %q, but the gateway still has it; reading it again", b.ID), lockPause)
	}
	e.memory.refusals.obstacles = there.key()
	candidates, needsProof := decideAdoption(adoptionFacts{
		Policy: e.adoptionPolicy(cr), Exclusive: e.Gateway.Exclusive(), Desired: o.desired, RequestedID: o.attempt.RequestedID,
		Generation: e.Gateway.Generation(), RequestedExists: there.exists, Listed: there.listed, Taken: there.taken.Has,
	})
	for _, s := range candidates {
		// The proof is an update, which the management policies may forbid.
		if needsProof && !e.Policies.ShouldUpdate() || !e.reservations.Reserve(cr.GetUID(), e.identify(&s), e.now()) {
			continue
		}
		var applied *token
		if needsProof {
			if proven, err := e.prove(ctx, cr, o, t, &s); err != nil {
				return err
			} else if !proven {
				continue
			}
			applied = &t
		}
		e.Options.Metrics.Adopted(gateway.KindSubscription)
		e.Recorder.Event(cr, events.Adopted(fmt.Sprintf("subscription %q", s.ID)))
		e.recordCreated(cr, o, &s, o.desired.fields(), v1alpha1.OriginAdopted, applied)
		return nil
	}

	e.memory.refusals.fingerprint = e.conflictFingerprint(cr, t, there)
	if !o.create.earlierInFlight {
		// Recorded, so that a restart does not repeat the create.
		a := *o.attempt
		a.Conflict = e.memory.refusals.fingerprint
		record.WriteAttempt(cr, a)
	}
	e.closeAttempt(cr, o)
	return e.conflictWith(cr, o, there)
}

// adoptionPolicy resolves IfExclusive. Under ownership Exclusive every policy but Never acts as IfProven,
// because IfUnique accepts a 409 that another application's token may have caused.
func (e *external) adoptionPolicy(cr *v1alpha1.Subscription) v1alpha1.SubscriptionAdoptionPolicy {
	switch p := cr.Spec.AdoptionPolicy; {
	case p != v1alpha1.SubscriptionAdoptNever && e.Gateway.Exclusive():
		return v1alpha1.SubscriptionAdoptIfProven
	case p == v1alpha1.SubscriptionAdoptIfExclusive:
		return v1alpha1.SubscriptionAdoptNever
	default:
		return p
	}
}

// adoptionFacts are known after a create got a 409.
type adoptionFacts struct {
	Policy      v1alpha1.SubscriptionAdoptionPolicy
	Exclusive   bool
	Desired     desiredState
	RequestedID string
	Generation  connection.Generation

	// RequestedExists is true if the requested ID exists, on any API.
	RequestedExists bool

	// Listed are the subscriptions on the API, and Taken tells which belong to other resources.
	Listed []gateway.Subscription
	Taken  func(id string) bool
}

// maxProofs limits the updates that look for the token among an application's subscriptions.
const maxProofs = 5

// decideAdoption returns the subscriptions that may be adopted, and whether the token has yet to prove
// which is this resource's. There are several only in that case.
func decideAdoption(f adoptionFacts) (candidates []gateway.Subscription, needsProof bool) {
	if f.Policy == v1alpha1.SubscriptionAdoptNever {
		return nil, false
	}
	own := ofApplication(f.Listed, f.Desired.ApplicationID)
	candidates = unownedCandidates(f.Desired, own, f.Taken)

	if i := slices.IndexFunc(candidates, hasID(f.RequestedID)); i >= 0 {
		return candidates[i : i+1], false
	}
	only := len(own) == 1
	mayTryToken := only || f.Exclusive && len(candidates) <= maxProofs
	switch {
	case len(candidates) == 0:
	case f.Generation == connection.GenerationLegacy && only && (f.Policy != v1alpha1.SubscriptionAdoptIfProven || len(f.Listed) == 1):
		return candidates, false
	case f.Generation == connection.GenerationInPlace && mayTryToken && f.Desired.ExternalRefID == "" && !f.RequestedExists:
		// The token proves ownership only if the token, and not the ID, collided.
		return candidates, true
	}
	return nil, false
}

func unownedCandidates(d desiredState, listed []gateway.Subscription, taken func(id string) bool) []gateway.Subscription {
	return slices.DeleteFunc(candidatesFor(d, listed), func(s gateway.Subscription) bool { return taken(s.ID) })
}

// prove sends an update with the token, which the gateway accepts only for the subscription that
// has this token already. A refused update changes nothing.
func (e *external) prove(ctx context.Context, cr *v1alpha1.Subscription, o observation, t token, candidate *gateway.Subscription) (bool, error) {
	_, err := e.Gateway.UpdateSubscription(ctx, candidate.ID, fullUpdate(o.desired, t))
	if rejected(err) || gateway.IsNotFound(err) {
		e.reservations.Release(cr.GetUID(), e.identify(candidate))
		return false, nil
	}
	return err == nil, err
}

// conflictWith reports a 409 that led to no adoption. It names candidates only under ownership
// Exclusive, which trusts every user of the provider config.
func (e *external) conflictWith(cr *v1alpha1.Subscription, o observation, there obstacles) *rules.Problem {
	candidates := unownedCandidates(o.desired, there.listed, there.taken.Has)
	if !e.Gateway.Exclusive() || len(candidates) == 0 || o.baseline != nil {
		return e.conflict(cr, o.attempt)
	}
	why := &doubt{
		"the gateway refuses the ID or the token as taken, and does not show that one of these has it",
		"If none is this Subscription's, choose another token or spec.forProvider.externalRefId",
	}
	if cr.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever {
		why = doubtOfPolicy()
	}
	return e.refuseCandidates(cr, o.desired, candidates, why)
}

// conflict says that the ID or the token is taken. It does not say which, nor by whom: the
// gateway's response is unreliable there, and the owner may be another tenant.
func (e *external) conflict(cr *v1alpha1.Subscription, a *record.Attempt) *rules.Problem {
	var afterRebuild string
	if !e.Gateway.Exclusive() && cr.Spec.AdoptionPolicy != v1alpha1.SubscriptionAdoptNever {
		afterRebuild = ". After a rebuild of the gateway's only cluster, set the provider config's spec.ownership to Exclusive instead"
	}
	if e.adoptionPolicy(cr) == v1alpha1.SubscriptionAdoptNever {
		return rules.Problemf(v1alpha1.ReasonAdoptionRefused,
			"the ID %q or the token is taken at the gateway, and spec.adoptionPolicy is %s; choose another spec.forProvider.externalRefId or another token, or allow adoption%s", a.RequestedID, cr.Spec.AdoptionPolicy, afterRebuild)
	}
	return rules.Problemf(v1alpha1.ReasonConflict,
		"the ID %q or the token is taken at the gateway by a subscription that this Subscription cannot adopt; choose another spec.forProvider.externalRefId or another token, or import your own subscription by setting the annotation crossplane.io/external-name to its ID%s", a.RequestedID, afterRebuild)
}

// obstacles are the subscriptions that a create could conflict with.
type obstacles struct {
	// listed are the subscriptions on the API. taken are the IDs of the application's
	// subscriptions that belong to other resources.
	listed []gateway.Subscription
	taken  sets.Set[string]

	// exists is true if the requested ID exists, on any API.
	exists bool
}

// key changes when an obstacle goes away or becomes adoptable.
func (o obstacles) key() string {
	ids := make([]string, 0, len(o.listed))
	for _, s := range o.listed {
		id := fmt.Sprint(s.ID, " ", o.taken.Has(s.ID))
		if s.ExternalRefID != "" && !sameMillisecond(s.CreatedAt, s.UpdatedAt) {
			// On an in-place gateway, any update may have freed a token.
			id += fmt.Sprint(" ", s.UpdatedAt.UnixMilli())
		}
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return fmt.Sprint(o.exists, ids)
}

func (e *external) findObstacles(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (obstacles, error) {
	listed, err := e.listAPI(ctx, in.desired.APIID)
	if err != nil {
		return obstacles{}, err
	}
	o := obstacles{listed: listed, taken: sets.New[string]()}
	if o.exists, err = e.exists(ctx, in.attempt.RequestedID); err != nil {
		return obstacles{}, err
	}
	// Another application's subscription is never adopted, so its owner does not matter.
	for _, s := range ofApplication(listed, in.desired.ApplicationID) {
		if taken, err := e.takenByOther(ctx, cr, in, &s); err != nil {
			return obstacles{}, err
		} else if taken {
			o.taken.Insert(s.ID)
		}
	}
	return o, nil
}

// checkKnownConflict returns the fingerprint of a create. It refuses to repeat a create with an
// externalRefId that got a 409 under the same fingerprint.
func (e *external) checkKnownConflict(ctx context.Context, cr *v1alpha1.Subscription, o observation, t token) (string, error) {
	e.memory.refusals.fingerprint = cmp.Or(e.memory.refusals.fingerprint, o.attempt.Conflict)
	if o.desired.ExternalRefID == "" || e.memory.refusals.fingerprint == "" {
		return e.conflictFingerprint(cr, t, obstacles{}), nil
	}
	there, err := e.findObstacles(ctx, cr, o.inputs)
	if err != nil {
		return "", err
	}
	e.memory.refusals.obstacles = there.key()
	if fingerprint := e.conflictFingerprint(cr, t, there); fingerprint != e.memory.refusals.fingerprint {
		return fingerprint, nil
	}
	return "", e.conflictWith(cr, o, there)
}

// conflictFingerprint covers everything that could cure a 409. It is a hash, since it is recorded
// and may cover any number of IDs. It includes the version of a Secret, never its content.
func (e *external) conflictFingerprint(cr *v1alpha1.Subscription, t token, o obstacles) string {
	sum := sha256.Sum256(fmt.Append(nil, cr.GetGeneration(), t.version, e.Gateway.ConfigVersion(), o.key()))
	return hex.EncodeToString(sum[:8])
}
