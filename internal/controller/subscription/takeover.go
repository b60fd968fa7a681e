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
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// observeTakeover is the phase that finds the subscription of a predecessor, after a cluster was
// rebuilt. It goes by a restored connection Secret or, under ownership Exclusive, by the application.
// It returns no observation if an import or a create is next.
func (e *external) observeTakeover(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (inputs, *observation, error) {
	if !e.mayHavePredecessor(cr, in) {
		return in, nil, nil
	}
	secret, err := e.readRestoredSecret(ctx, cr, in)
	recorded := in.baseline != nil && secret.ID == in.baseline.ID && !secret.abandoned()
	if err != nil || (secret.ID == "" || recorded) && !e.Gateway.Exclusive() {
		return in, nil, err
	}
	if err := e.checkAPI(ctx, in.desired); err != nil {
		// The create waits for a missing API, which has no subscriptions.
		return in, nil, resource.Ignore(isProblem, err)
	}
	listed, err := e.listApplication(ctx, e.Read, in.desired)
	if err != nil {
		return in, nil, err
	}
	f, err := e.gatherTakeoverFacts(ctx, cr, in, listed, secret)
	if err != nil {
		return in, nil, err
	}
	t, named, only := decideTakeover(f), meta.GetExternalName(cr), f.OnlyTakesOver
	bySecret := t.owned != nil && t.owned.ID == secret.ID
	namesExisting := in.baseline == nil && slices.ContainsFunc(listed, hasID(named))
	switch {
	case namesExisting && (!bySecret || !t.has(named)):
		// The user has chosen an import. The Secret adds nothing, but may be from an older backup.
		if i := slices.IndexFunc(f.Unowned, hasID(named)); i >= 0 && f.Exclusive {
			in, err = e.claimWith(ctx, cr, in, &f.Unowned[i], secret)
		}
		return in, nil, err
	case bySecret && named != secret.ID && !e.mayReattach(cr):
		return in, nil, reattachRefused(cr, secret.ID)
	case t.owned != nil:
		o, err := e.takeOver(ctx, cr, in, t, secret)
		return in, o, err
	case t.needsPlan:
		return in, nil, in.desired.Plan.Problem
	case t.doubt != nil && (in.baseline != nil || generatesToken(cr) || only):
		// A create would add a token, or bring back one that a replacement withdrew. Only a first create
		// with a user's token goes ahead, because its 409 says more.
		return in, nil, e.refuseCandidates(cr, in.desired, candidatesFor(in.desired, f.Unowned), t.doubt)
	case only:
		return in, nil, nil
	}
	in, err = e.claimForCreate(ctx, cr, in, f)
	return in, nil, err
}

// mayHavePredecessor reports whether a takeover is worth a look. The next phases report an API that does not
// resolve, and recover a pending create.
func (e *external) mayHavePredecessor(cr *v1alpha1.Subscription, in inputs) bool {
	switch only := onlyTakesOver(cr, e.Policies); {
	case only && e.stillNothingToTakeOver(cr, in.desired), !only && !e.Policies.ShouldCreate():
		return false
	case in.desired.APIProblem != nil, e.pendingHere(in), e.pendingElsewhere(cr):
		return false
	}
	// Only a replacement gives a recorded subscription a successor.
	return in.baseline == nil || replaceable(cr)
}

func (e *external) gatherTakeoverFacts(ctx context.Context, cr *v1alpha1.Subscription, in inputs, listed []gateway.Subscription, secret restoredSecret) (takeoverFacts, error) {
	f := takeoverFacts{Desired: in.desired, Exclusive: e.Gateway.Exclusive(), Never: e.adoptionPolicy(cr) == v1alpha1.SubscriptionAdoptNever, Secret: secret}
	f.OnlyTakesOver = onlyTakesOver(cr, e.Policies)
	if in.baseline != nil {
		f.Chosen = meta.GetExternalName(cr)
	}
	for _, s := range listed {
		if in.baseline != nil && !maySucceed(cr, in.baseline, s, secret) {
			continue
		}
		if taken, err := e.takenByOther(ctx, cr, in, &s); err != nil {
			return f, err
		} else if !taken {
			f.Unowned = append(f.Unowned, s)
		}
	}
	var err error
	if candidates := candidatesFor(in.desired, f.Unowned); f.Exclusive && len(candidates) == 1 {
		f.HasRival, err = e.hasRival(ctx, cr, in.desired, candidates[0])
	}
	return f, err
}

// maySucceed reports whether a subscription may have replaced the recorded one. An earlier subscription
// has a withdrawn token, and came back with the gateway's database.
func maySucceed(cr *v1alpha1.Subscription, b *record.Baseline, s gateway.Subscription, secret restoredSecret) bool {
	if s.ID == b.ID || slices.Contains(b.FormerIDs, s.ID) {
		return false
	}
	created := meta.GetExternalCreatePending(cr)
	if stamp := cr.Status.AtProvider.CreationStamp; stamp != nil {
		created = stamp.Time
	}
	return s.ID == secret.ID || s.CreatedAt.After(created)
}

// hasRival reports whether another Subscription may fit a subscription. One that owns a
// subscription counts too, because the candidate may be left from its overlap.
func (e *external) hasRival(ctx context.Context, cr *v1alpha1.Subscription, d desiredState, s gateway.Subscription) (bool, error) {
	others, err := e.others(ctx, cr, indexApplication, d.ApplicationID)
	if err != nil {
		return false, err
	}
	for i := range others {
		o, p := &others[i], others[i].Spec.ForProvider
		theirs := desiredState{
			ApplicationID: d.ApplicationID, ExternalRefID: value(p.ExternalRefID),
			BillingCustomerID: value(p.BillingCustomerID), BillingSubscriptionID: value(p.BillingSubscriptionID),
		}
		if !describes(theirs, s) {
			continue
		}
		api, _, err := e.resolveAPI(ctx, o, inputs{})
		if err != nil {
			return false, err
		}
		// A RestApi that is not deployed yet may have any handle but that of this resource's own RestApi.
		api = cmp.Or(o.Status.AtProvider.APIID, api)
		if api != d.APIID && (api != "" || cr.Spec.ForProvider.APIID == nil) && meta.GetExternalName(o) != s.ID {
			continue
		}
		if out, err := e.ruledOutByPlan(ctx, o, s); err != nil {
			return false, err
		} else if out && meta.GetExternalName(o) != s.ID {
			continue
		}
		if g, err := e.Options.Gateways.For(ctx, scheduling.ConfigOf(o), o.GetNamespace()); err != nil || g.Endpoint() == e.Gateway.Endpoint() {
			return true, nil //nolint:nilerr // A provider config that does not work yet may lead to this gateway.
		}
	}
	return false, nil
}

// mayReattach reports whether the adoption policy accepts a connection Secret. Any tenant can write a
// Secret, so that is no proof. But an in-place gateway lets IfProven adopt by ID anyway.
func (e *external) mayReattach(cr *v1alpha1.Subscription) bool {
	p := e.adoptionPolicy(cr)
	return p != v1alpha1.SubscriptionAdoptNever && (p != v1alpha1.SubscriptionAdoptIfProven || e.inPlace() || e.Gateway.Exclusive())
}

func reattachRefused(cr *v1alpha1.Subscription, id string) *rules.Problem {
	allow := "the provider config's spec.ownership to Exclusive"
	if cr.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever {
		allow = "spec.adoptionPolicy to IfUnique"
	}
	return rules.Problemf(v1alpha1.ReasonAdoptionRefused, "connection Secret %q has the token of subscription %q, which no resource owns, but spec.adoptionPolicy is %s; "+
		"to keep that token, leave the Secret as it is, and set the annotation crossplane.io/external-name to that ID, or %s", connectionSecretName(cr), id, cr.Spec.AdoptionPolicy, allow)
}

// refuseCandidates names the unowned subscriptions that may be this resource's, and says how to choose.
func (e *external) refuseCandidates(cr *v1alpha1.Subscription, d desiredState, candidates []gateway.Subscription, why *doubt) *rules.Problem {
	slices.SortFunc(candidates, func(a, b gateway.Subscription) int {
		return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), strings.Compare(a.ID, b.ID))
	})
	var named []string
	for _, s := range candidates[:min(len(candidates), maxNamedIDs)] {
		named = append(named, fmt.Sprintf("%s (%s, created %s)", s.ID, s.Status, s.CreatedAt.UTC().Format(time.RFC3339)))
	}
	if more := len(candidates) - len(named); more > 0 {
		named = append(named, fmt.Sprintf("and %d more", more))
	}
	reason := v1alpha1.ReasonConflict
	if cr.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever {
		reason = v1alpha1.ReasonAdoptionRefused
	}
	return retryWithin(e.Options.PollInterval, rules.Problemf(reason,
		"API %q has unowned subscriptions for %s: %s. This Subscription takes none over and creates none, because %s. To choose one, set the annotation crossplane.io/external-name to its ID. %s",
		d.APIID, describeApplication(d.ApplicationID), strings.Join(named, ", "), why.cause, why.remedy))
}

// claimForCreate claims a restored Secret whose subscription the gateway has lost, so that the create sends
// the token that consumers have. It refuses a generated token that a rotation may have withdrawn.
func (e *external) claimForCreate(ctx context.Context, cr *v1alpha1.Subscription, in inputs, f takeoverFacts) (inputs, error) {
	if !f.Secret.abandoned() {
		return in, nil
	}
	if exists, err := e.existsShared(ctx, e.Read, f.Secret.ID); exists || err != nil {
		return in, err
	}
	if i := slices.IndexFunc(f.Unowned, func(s gateway.Subscription) bool { return s.CreatedAt.After(issuedAtOf(f.Secret.secret)) }); i >= 0 && generatesToken(cr) {
		return in, retryWithin(e.Options.PollInterval, rules.Problemf(v1alpha1.ReasonAdoptionRefused, "connection Secret %q names subscription %q, which the unowned subscription %q seems to have replaced; "+
			"restore a later copy of the Secret, or name another Secret in spec.writeConnectionSecretToRef, which gets a new token", connectionSecretName(cr), f.Secret.ID, f.Unowned[i].ID))
	}
	if err := leaveToItsWriter(ctx, e.Kube, cr, connectionSecretName(cr)); err != nil {
		return in, err
	}
	return e.claim(ctx, cr, in, f.Secret)
}

// takeOver records a subscription, and compares it with the spec. The Secret is claimed first, so that
// a takeover that is interrupted finds it again.
func (e *external) takeOver(ctx context.Context, cr *v1alpha1.Subscription, in inputs, t takeover, secret restoredSecret) (_ *observation, err error) {
	for _, s := range []*gateway.Subscription{t.owned, t.second} {
		if s != nil && !e.reservations.Reserve(cr.GetUID(), e.identify(s), e.now()) {
			return nil, scheduling.RetryAfter(errors.New("waiting for another Subscription, which is taking over a subscription of the same application"), lockPause)
		}
	}
	if in, err = e.claimWith(ctx, cr, in, t.owned, secret); err != nil {
		return nil, err
	}
	was, named := in.baseline, meta.GetExternalName(cr)
	cr.Status.Replacement = e.inheritedOverlap(t, secret)
	if was == nil && named != "" {
		// The manifest is that of an import, and may lack the fields that were filled in.
		o, err := e.importSubscription(ctx, cr, in, t.owned.ID)
		if !cr.Status.Deployed {
			cr.Status.Replacement = nil
		}
		return o, err
	}

	meta.RemoveAnnotations(cr, v1alpha1.AnnotationTokenMemory)
	e.memory.forgetSubscription()
	e.memory.tokens.checked = tokenCheck{finished: true}
	if secret.ID == t.owned.ID {
		if err := e.inheritToken(ctx, cr, secret); err != nil {
			return nil, err
		}
	}
	b, origin := record.Baseline{Fields: in.desired.fields(), PlanChoice: in.desired.Plan.Choice}, v1alpha1.OriginAdopted
	if was != nil {
		b.LateInitialized, b.FormerIDs = was.LateInitialized, withFormerID(was.FormerIDs, was.ID, named)
	}
	if imported(&b) {
		origin = v1alpha1.OriginImported
	}
	in.baseline, in.attempt = e.withLocation(b, t.owned), nil
	setBaseline(cr, in.baseline, append(operatorAnnotations(), v1alpha1.AnnotationCreateAttempt)...)
	if err := persist.StoreAnnotations(ctx, e.Kube, cr); err != nil {
		cr.Status.Replacement = nil
		return nil, errors.Wrapf(err, "cannot record the baseline of subscription %q", t.owned.ID)
	}
	cr.Status.AtProvider = v1alpha1.SubscriptionObservation{Origin: origin, HandledRotation: cr.Status.AtProvider.HandledRotation}
	e.lastOwners.Set(cr.GetUID(), identifyBaseline(in.baseline))
	e.Options.Metrics.Adopted(gateway.KindSubscription)
	e.Recorder.Event(cr, events.Adopted(fmt.Sprintf("subscription %q", t.owned.ID)))
	return e.observeExisting(ctx, cr, in, t.owned)
}

// claimWith claims the Secret of a subscription that is taken over. A restored Secret may be older than
// that subscription, and name another that is gone.
func (e *external) claimWith(ctx context.Context, cr *v1alpha1.Subscription, in inputs, owned *gateway.Subscription, secret restoredSecret) (inputs, error) {
	if secret.ID != owned.ID {
		if !secret.abandoned() {
			return in, nil
		}
		if exists, err := e.existsShared(ctx, e.Read, secret.ID); exists || err != nil {
			return in, err
		}
	}
	return e.claim(ctx, cr, in, secret)
}

// inheritedOverlap returns the state of the overlap that a restored Secret shows, or nil.
func (e *external) inheritedOverlap(t takeover, secret restoredSecret) *v1alpha1.Replacement {
	if t.second == nil {
		return nil
	}
	sent := slices.MaxFunc([]time.Time{t.owned.CreatedAt, t.second.CreatedAt, issuedAtOf(secret.secret)}, time.Time.Compare)
	since := timing.AtRouter(sent, e.target.EventPoll(), 0)
	if since.After(e.now()) {
		since = e.now()
	}
	state := &v1alpha1.Replacement{
		SecondID: t.second.ID, SecondCreationStamp: conditions.Microseconds(t.second.CreatedAt),
		Phase: v1alpha1.ReplacementRetiring, Since: *conditions.Microseconds(since),
	}
	if e.inPlace() {
		// Whichever subscription has the published token, this phase ends with it in the owned one.
		state.Phase = v1alpha1.ReplacementBridging
	}
	return state
}
