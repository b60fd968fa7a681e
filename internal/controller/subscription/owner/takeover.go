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

package owner

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// FindPredecessor looks for a predecessor's subscription among those of the application. It also returns
// the subscriptions that no resource owns.
func (j *Judge) FindPredecessor(ctx context.Context, in spec.Inputs, listed []gateway.Subscription, secret kubestore.RestoredSecret) (_ Verdict, unowned []gateway.Subscription, err error) {
	p := predecessor{
		Exclusive: j.Gateway.Exclusive(), Never: j.AdoptionPolicy() == v1alpha1.SubscriptionAdoptNever,
		Secret: secret, OnlyTakesOver: spec.OnlyTakesOver(j.CR, j.Policies),
	}
	activates := in.Baseline == nil && !in.Desired.Revokes() && spec.Value(j.CR.Spec.ForProvider.Status) == gateway.SubscriptionActive
	p.EndangersLeftover = activates || j.endangersLeftover(in) && !p.OnlyTakesOver
	if in.Baseline != nil {
		p.Chosen = meta.GetExternalName(j.CR)
	}
	for _, s := range listed {
		if in.Baseline != nil && !MaySucceed(j.CR, in.Baseline, s, secret) {
			continue
		}
		if taken, err := j.Loses(ctx, in, Candidate, &s); err != nil {
			return Verdict{}, nil, err
		} else if !taken {
			unowned = append(unowned, s)
		}
	}
	if candidates := unownedCandidates(in.Desired, unowned, nil); p.Exclusive && len(candidates) == 1 {
		if p.HasRival, err = j.hasRival(ctx, in.Desired, candidates[0], listed); err != nil {
			return Verdict{}, nil, err
		}
	}
	return Decide(in.Desired, unowned, nil, p), unowned, nil
}

// MaySucceed reports whether a subscription may have replaced the recorded subscription. It rules out older
// subscriptions, which a restore of the gateway's database can bring back with a withdrawn token.
func MaySucceed(cr *v1alpha1.Subscription, b *record.Baseline, s gateway.Subscription, secret kubestore.RestoredSecret) bool {
	if b.HasID(s.ID) {
		return false
	}
	if named := s.ID == secret.ID || s.ID == meta.GetExternalName(cr); !named && slices.Contains(cr.Status.UnownedIDs, s.ID) {
		// The provider has seen both subscriptions side by side, so another client made this one.
		return false
	}
	created := meta.GetExternalCreatePending(cr)
	if stamp := cr.Status.AtProvider.CreationStamp; stamp != nil {
		created = stamp.Time
	}
	return s.ID == secret.ID || s.CreatedAt.After(created)
}

// hasRival reports whether another Subscription may fit a subscription. A resource that owns a
// subscription counts too, because the candidate may be left from its overlap.
func (j *Judge) hasRival(ctx context.Context, d spec.Desired, s gateway.Subscription, listed []gateway.Subscription) (bool, error) {
	others, err := j.others(ctx, indexApplication, d.ApplicationID)
	if err != nil {
		return false, err
	}
	for i := range others {
		o, p := &others[i], others[i].Spec.ForProvider
		// A deleted Subscription takes nothing over. But it counts as a rival while its subscription exists, because
		// that subscription may cause the 409 of a token check.
		if meta.WasDeleted(o) && !slices.ContainsFunc(listed, spec.HasID(o.Status.AtProvider.ID)) {
			continue
		}
		theirs := spec.Desired{
			ApplicationID: d.ApplicationID, ExternalRefID: spec.Value(p.ExternalRefID),
			BillingCustomerID: spec.Value(p.BillingCustomerID), BillingSubscriptionID: spec.Value(p.BillingSubscriptionID),
		}
		if spec.MayBeAssigned(s.ID) && !slices.ContainsFunc(listed, spec.HasID(theirs.ExternalRefID)) {
			// The other Subscription may have got this ID from a legacy gateway, in place of the ID that it asks for.
			theirs.ExternalRefID = ""
		}
		if !describes(theirs, s) {
			continue
		}
		api, _, err := j.references.ResolveAPI(ctx, o, spec.Inputs{})
		if err != nil {
			return false, err
		}
		// A rival whose RestApi is not deployed yet may mean this API, unless this resource has a RestApi for that handle.
		api = cmp.Or(translate.APINameInStatus(o), api)
		if api != d.APIID && (api != "" || j.CR.Spec.ForProvider.APIID == nil) && meta.GetExternalName(o) != s.ID {
			continue
		}
		if out, err := j.ruledOutByPlan(ctx, o, s); err != nil {
			return false, err
		} else if out && meta.GetExternalName(o) != s.ID {
			continue
		}
		if g, err := j.Options.Gateways.For(ctx, scheduling.ConfigOf(o), o.GetNamespace()); err != nil || g.Endpoint() == j.Gateway.Endpoint() {
			return true, nil //nolint:nilerr // A provider config that does not work yet may lead to this gateway.
		}
	}
	return false, nil
}

// ruledOutByPlan reports whether another Subscription cannot take s over, because it only takes over and names
// another plan. A plan that is not deployed yet, or that only the gateway can resolve, rules nothing out.
func (j *Judge) ruledOutByPlan(ctx context.Context, other *v1alpha1.Subscription, s gateway.Subscription) (bool, error) {
	if !spec.OnlyTakesOver(other, managed.NewManagementPoliciesResolver(true, other.GetManagementPolicies())) || other.Spec.ForProvider.SubscriptionPlanName != nil {
		return false, nil
	}
	plan, err := j.references.ResolvePlan(ctx, other, nil, j.Read, false)
	return !plan.Pending && !plan.Has(s), err
}

// MayReattach reports whether the adoption policy accepts a connection Secret as evidence. Any tenant can write a
// Secret, so IfProven accepts it only under Exclusive, or on an in-place gateway, where the ID alone allows adoption.
func (j *Judge) MayReattach() bool {
	p := j.AdoptionPolicy()
	return p != v1alpha1.SubscriptionAdoptNever && (p != v1alpha1.SubscriptionAdoptIfProven || j.Gateway.AcceptsIDs() || j.Gateway.Exclusive())
}

// ReattachRefused says that the adoption policy does not accept a connection Secret.
func ReattachRefused(cr *v1alpha1.Subscription, id string) *rules.Problem {
	allow := "the provider config's spec.ownership to Exclusive"
	if cr.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever {
		allow = "spec.adoptionPolicy to IfUnique"
	}
	return rules.Problemf(v1alpha1.ReasonAdoptionRefused, "connection Secret %q has the token of subscription %q, which no resource owns, but spec.adoptionPolicy is %s; "+
		"to keep that token, leave the Secret as it is, and set the annotation crossplane.io/external-name to that ID, or %s", connectionsecret.Name(cr), id, cr.Spec.AdoptionPolicy, allow)
}
