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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/replacement"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// observeTakeover is the phase that finds the subscription that this Subscription had before its cluster was
// rebuilt. It looks for the ID in a restored connection Secret or, under ownership Exclusive, for the
// application. It returns no observation if an import or a create is next.
func (e *external) observeTakeover(ctx context.Context, in spec.Inputs) (spec.Inputs, *observation, error) {
	if !e.mayHavePredecessor(in) {
		return in, nil, nil
	}
	secret, err := e.records.ReadRestoredSecret(ctx, in)
	recorded := in.Baseline != nil && secret.ID == in.Baseline.ID && !secret.Abandoned()
	if err != nil || (secret.ID == "" || recorded) && !e.Gateway.Exclusive() {
		return in, nil, err
	}
	if err := e.CheckAPI(ctx, in.Desired); err != nil {
		// The create waits for a missing API, which has no subscriptions.
		return in, nil, resource.Ignore(remote.IsProblem, err)
	}
	listed, err := e.ListApplication(ctx, e.Read, in.Desired)
	if err != nil {
		return in, nil, err
	}
	v, unowned, namesExisting, err := e.chooseTakeover(ctx, in, e.withoutStrangers(in, listed, secret), secret)
	if err != nil {
		return in, nil, err
	}
	if v.Ours == nil {
		e.noteCandidates(in, unowned)
	}
	named, only := meta.GetExternalName(e.CR), spec.OnlyTakesOver(e.CR, e.Policies)
	bySecret := v.Ours != nil && v.Ours.ID == secret.ID
	switch {
	case namesExisting && (!bySecret || !v.Has(named)):
		// The external-name overrules the Secret, which may be from an older backup. observeImport runs next.
		if i := slices.IndexFunc(unowned, spec.HasID(named)); i >= 0 && e.Gateway.Exclusive() {
			in, err = e.claimWith(ctx, in, &unowned[i], secret)
		}
		return in, nil, err
	case bySecret && named != secret.ID && !e.owners.MayReattach():
		return in, nil, owner.ReattachRefused(e.CR, secret.ID)
	case v.Ours != nil:
		o, err := e.takeOver(ctx, in, v, secret)
		if err != nil {
			return in, nil, err
		}
		o.adopted = decideAdoption(v.Ours.ID, named, secret.ID)
		return in, o, nil
	case v.NeedsPlan:
		return in, nil, in.Desired.Plan.Problem
	case v.Doubt != nil && (in.Baseline != nil || spec.GeneratesToken(e.CR) || only):
		// A create would add a second token, or bring back a token that a replacement withdrew. Only a first create
		// with a user's token goes ahead: if a candidate has that token, the 409 leads to an adoption.
		return in, nil, e.owners.RefuseCandidates(ctx, in.Desired, v.Candidates, v.Doubt)
	case only:
		return in, nil, nil
	}
	in, err = e.claimForCreate(ctx, in, secret, unowned)
	return in, nil, err
}

// chooseTakeover finds the subscription to take over among those that no resource owns. namesExisting is true if the
// external-name names a subscription to import.
func (e *external) chooseTakeover(ctx context.Context, in spec.Inputs, listed []gateway.Subscription, secret kubestore.RestoredSecret) (v owner.Verdict, unowned []gateway.Subscription, namesExisting bool, err error) {
	if v, unowned, err = e.owners.FindPredecessor(ctx, in, listed, secret); err != nil || in.Baseline != nil {
		return v, unowned, false, err
	}
	if later, err := e.findLaterThanNamed(ctx, in, listed, unowned, secret); later.Ours != nil || err != nil {
		return later, unowned, false, err
	}
	return v, unowned, slices.ContainsFunc(listed, spec.HasID(meta.GetExternalName(e.CR))), nil
}

// findLaterThanNamed looks for a replacement of the subscription that Git names. A restore of the gateway can bring the
// named one back, and importing that would leave the callers' token where no revocation reaches it.
func (e *external) findLaterThanNamed(ctx context.Context, in spec.Inputs, listed, unowned []gateway.Subscription, secret kubestore.RestoredSecret) (owner.Verdict, error) {
	i := slices.IndexFunc(unowned, spec.HasID(meta.GetExternalName(e.CR)))
	if i < 0 || len(unowned) < 2 || !spec.GeneratesToken(e.CR) || !e.owners.MayReattach() {
		return owner.Verdict{}, nil
	}
	named := unowned[i]
	bySecret := secret.ID != "" && secret.ID != named.ID && secret.SecondID != named.ID && secret.Token() != ""
	// Without the Secret, the only sign is the suspension that a leak gives a restored import. A withdrawal in the spec
	// explains a suspension too, and would then end a later subscription that may be another resource's.
	byLeak := secret.ID == "" && len(e.CR.Status.Leaks) > 0 && named.Status == gateway.SubscriptionInactive && !in.Desired.Revokes()
	if !bySecret && !byLeak {
		return owner.Verdict{}, nil
	}
	v, _, err := e.owners.FindPredecessor(ctx, in, slices.Delete(slices.Clone(unowned), i, i+1), secret)
	if v.Ours == nil || !v.Ours.CreatedAt.After(named.CreatedAt) {
		return owner.Verdict{}, err
	}
	var replaces bool
	switch later := *v.Ours; {
	case later.ID == secret.ID:
		replaces = true
	case !e.Gateway.UpdatesOnlyStatus():
		// An in-place gateway gives a recreated subscription its former ID, so a restore leaves only one.
	case bySecret:
		// The restore has removed the Secret's subscription, and the provider has then created its token again.
		// A named subscription that is later than the token is no restored import, but the user's choice.
		replaces = secret.Predates(later) && !secret.Predates(named) && !slices.ContainsFunc(listed, spec.HasID(secret.ID))
	default:
		// A leak also leaves a subscription suspended if its plan is closed, and its customer then gets one on another plan.
		replaces = later.SubscriptionPlanID == named.SubscriptionPlanID || in.Desired.Plan.Has(later)
	}
	if !replaces {
		return owner.Verdict{}, nil
	}
	// The named subscription may have the only copy of an imported token, so a leak must not delete it.
	e.CR.Status.TokenLostAt = conditions.Seconds(v.Ours.CreatedAt)
	return v, nil
}

// noteCandidates records that a leaked or withdrawn token may work in an unowned subscription, also if the takeover is refused.
func (e *external) noteCandidates(in spec.Inputs, unowned []gateway.Subscription) {
	e.leaks.NoteUnowned(unowned)
	isActive := func(s gateway.Subscription) bool { return s.Status == gateway.SubscriptionActive }
	e.Found.ActiveCandidate = in.Baseline != nil && in.Desired.ApplicationID != "" && slices.ContainsFunc(unowned, isActive)
}

// withoutStrangers drops the subscriptions that cannot have replaced the recorded subscription. If this process has
// seen that subscription and has not replaced it, only a user can name a replacement.
func (e *external) withoutStrangers(in spec.Inputs, listed []gateway.Subscription, secret kubestore.RestoredSecret) []gateway.Subscription {
	if in.Baseline == nil && spec.GeneratesToken(e.CR) && e.Policies.ShouldCreate() && !e.namesImport() && secret.IsOfRename(e.CR) {
		// A renamed Subscription creates its subscription again. Taking over another would end the callers' token.
		return slices.DeleteFunc(slices.Clone(listed), func(s gateway.Subscription) bool { return s.ID != secret.ID && s.ID != secret.SecondID })
	}
	if in.Baseline == nil && secret.IsOfDeletedImport() && secret.ID != meta.GetExternalName(e.CR) {
		// The import has left its subscription suspended. A takeover would replace the only copy of its token, or revive it.
		return slices.DeleteFunc(slices.Clone(listed), func(s gateway.Subscription) bool { return s.ID == secret.ID && s.Status != gateway.SubscriptionActive })
	}
	if in.Baseline == nil || !e.memory.hadSubscription || secret.Abandoned() {
		return listed
	}
	return slices.DeleteFunc(slices.Clone(listed), func(s gateway.Subscription) bool { return s.ID != secret.ID && s.ID != meta.GetExternalName(e.CR) })
}

// decideAdoption returns Named if the external-name or the Secret names the subscription, and
// Takeover otherwise.
func decideAdoption(id, externalName, idInSecret string) writeplan.Reason {
	if id == externalName || id == idInSecret {
		return writeplan.Named
	}
	return writeplan.Takeover
}

// mayHavePredecessor reports whether to search for a subscription to take over. It leaves an unresolved API and
// a pending create to the later phases.
func (e *external) mayHavePredecessor(in spec.Inputs) bool {
	switch only := spec.OnlyTakesOver(e.CR, e.Policies); {
	case only && e.stillNothingToTakeOver(in.Desired), !only && !e.Policies.ShouldCreate():
		return false
	case in.Desired.APIProblem != nil, e.records.PendingHere(in), e.records.PendingElsewhere():
		return false
	}
	return in.Baseline == nil || e.mayHaveReplacement()
}

// mayHaveReplacement reports whether another subscription may have replaced the recorded subscription. A leak causes
// a replacement under every spec.replacementPolicy, and a baseline from an older backup does not show that replacement.
func (e *external) mayHaveReplacement() bool {
	return replaceable.OnRequest(e.CR) || e.Gateway.Exclusive() && !e.memory.hadSubscription
}

// takeOver records a predecessor's subscription, and compares it with the spec. It claims the Secret before it
// stores the baseline, so that the reconcile after a crash finds the Secret again.
func (e *external) takeOver(ctx context.Context, in spec.Inputs, v owner.Verdict, secret kubestore.RestoredSecret) (o *observation, err error) {
	for _, s := range []*gateway.Subscription{v.Ours, v.Second} {
		if s != nil && !e.owners.Reserve(s) {
			return nil, scheduling.RetryAfter(errors.New("waiting for another Subscription, which is taking over a subscription of the same application"), owner.LockPause)
		}
	}
	if in, err = e.claimWith(ctx, in, v.Ours, secret); err != nil {
		return nil, err
	}
	was, named := in.Baseline, meta.GetExternalName(e.CR)
	e.replacer.Inherit(v, secret)
	// A rename may have dropped the external-name from Git. A new token would then destroy the imported customer's.
	wasImported := secret.ID == v.Ours.ID && secret.NeverHadToken() && spec.GeneratesToken(e.CR) && !spec.OnlyTakesOver(e.CR, e.Policies)
	if was == nil && (named != "" || wasImported) {
		// A manifest with an external-name is an import, and may lack the fields that were late-initialised.
		// Its callers read the restored Secret if that has a generated token, so rotations go on.
		o, err = e.importSubscription(ctx, in, v.Ours.ID, secret.ID == v.Ours.ID && spec.GeneratesToken(e.CR) && secret.Token() != "")
		if !e.CR.Status.Deployed {
			replacement.Drop(e.CR)
		}
		return o, err
	}

	if in.Desired.Status, err = e.keepStatus(ctx, in.Desired, v.Ours); err != nil {
		return nil, err
	}
	e.tokens.Ledger.NotSent()
	e.forgetSubscription()
	if secret.ID == v.Ours.ID {
		if err := e.tokens.Inherit(ctx, secret, v.Ours); err != nil {
			return nil, err
		}
	}
	var b record.Baseline
	if was != nil {
		b = was.PassTo(v.Ours.ID, named)
		e.SetMove(e.CR, was, e.Target.WithID(v.Ours.GatewayID))
	}
	b.Fields, b.PlanChoice = in.Desired.Fields(), in.Desired.Plan.Choice
	in.Baseline, in.Attempt = e.records.WithLocation(b, v.Ours), nil
	if err := e.records.StoreTakeover(ctx, in.Baseline); err != nil {
		replacement.Drop(e.CR)
		return nil, err
	}
	e.owners.NoteOwner(in.Baseline)
	e.reportAdopted(v.Ours)
	e.leaks.Reopen()
	return e.observeExisting(ctx, in, v.Ours)
}

// claimWith claims the connection Secret for a subscription that is taken over. A restored Secret that names
// another subscription is claimed only if that subscription is gone.
func (e *external) claimWith(ctx context.Context, in spec.Inputs, owned *gateway.Subscription, secret kubestore.RestoredSecret) (spec.Inputs, error) {
	if secret.ID != owned.ID {
		if !secret.Abandoned() {
			return in, nil
		}
		if exists, err := e.ExistsShared(ctx, e.Read, secret.ID); exists || err != nil {
			return in, err
		}
	}
	return e.claim(ctx, in, secret)
}

// claimForCreate claims a restored Secret whose subscription the gateway has lost, so that the create can
// publish its token. It refuses a generated token that a rotation may have withdrawn.
func (e *external) claimForCreate(ctx context.Context, in spec.Inputs, secret kubestore.RestoredSecret, unowned []gateway.Subscription) (spec.Inputs, error) {
	if !secret.Abandoned() {
		return in, nil
	}
	if exists, err := e.ExistsShared(ctx, e.Read, secret.ID); exists || err != nil {
		return in, err
	}
	if i := slices.IndexFunc(unowned, secret.Predates); i >= 0 && spec.GeneratesToken(e.CR) {
		scheduling.KeepPolling(ctx)
		return in, rules.Problemf(v1alpha1.ReasonAdoptionRefused, "connection Secret %q names subscription %q, which the unowned subscription %q seems to have replaced; "+
			"set the provider config's spec.ownership to Exclusive, restore a later copy of the Secret, or name another Secret in spec.writeConnectionSecretToRef, which gets a new token", connectionsecret.Name(e.CR), secret.ID, unowned[i].ID)
	}
	if err := kubestore.LeaveToItsWriter(ctx, e.Kube, e.CR, connectionsecret.Name(e.CR)); err != nil {
		return in, err
	}
	if dropped, err := e.dropIfWithdrawn(ctx, in, secret); dropped || err != nil {
		return in, err
	}
	return e.claim(ctx, in, secret)
}

// claim takes over a predecessor's Secret, and reads from it which rotate-token request was handled last.
func (e *external) claim(ctx context.Context, in spec.Inputs, r kubestore.RestoredSecret) (spec.Inputs, error) {
	claimed, err := e.records.ClaimSecret(ctx, r)
	if claimed && err == nil {
		in.RotationOpen, err = e.tokens.RestoreHandledRotation(ctx)
	}
	return in, err
}

// A search identifies a search for a subscription to take over. If a value changes, the search is repeated.
type search struct {
	api       string
	exclusive bool
}

// reportNothingToTakeOver is the result for a Subscription that only takes over, and has no candidate.
func (e *external) reportNothingToTakeOver(d spec.Desired) *observation {
	e.memory.refusals.nothingToTakeOver = search{d.APIID, e.Gateway.Exclusive()}
	why := "the provider config's spec.ownership is not Exclusive"
	if e.Gateway.Exclusive() {
		why = fmt.Sprintf("API %q has no unowned subscription for %s on the spec's plan", d.APIID, owner.DescribeApplication(d.ApplicationID))
	}
	return e.reportAbsent(v1alpha1.ReasonNothingToTakeOver, "there is nothing to take over, because "+why+"; to create a subscription, add Create to spec.managementPolicies")
}

// stillNothingToTakeOver reports whether the last search found nothing, and the gateway's count shows no unowned
// subscription since. Otherwise each waiting APIAccess would cost a list request per poll.
func (e *external) stillNothingToTakeOver(d spec.Desired) bool {
	searched := e.Previous.SawSpec && e.Previous.Reason == v1alpha1.ReasonNothingToTakeOver && e.memory.refusals.nothingToTakeOver == search{d.APIID, e.Gateway.Exclusive()}
	return searched && !e.namesImport() && !e.Gateway.MayHaveUnowned(d.ApplicationID)
}

// keepsInheritedToken reports whether a subscription that was taken over keeps its token for now. Checking a
// token and overlapping two tokens both need a create, which the management policies forbid.
func (e *external) keepsInheritedToken(in spec.Inputs, live *gateway.Subscription) bool {
	source, _ := spec.TokenSource(e.CR)
	return spec.OnlyTakesOver(e.CR, e.Policies) && source != "" && !kubestore.Imported(in.Baseline) && e.tokens.LastApplied(in, live) == nil
}

func inheritedTokenKept(id string) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonRefused, "subscription %q was taken over and gets the spec's status, but keeps its former token; to have that token checked or replaced, add Create to spec.managementPolicies", id)
}
