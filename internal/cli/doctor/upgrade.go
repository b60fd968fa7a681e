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

package doctor

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkUpgrade notes what an upgrade of the gateway would cost. The management API does not show the type of the database.
func checkUpgrade(out findings, f *facts) {
	// Agents came with 2026.09.24, whose SQLite database the later versions migrate.
	needsEmptyDatabase := slices.Contains(f.Lacks, gateway.KindAgent) && f.generation != gateway.GenerationInPlace
	isLegacy := f.generation == gateway.GenerationLegacy
	const subject = "what an upgrade of the gateway would lose"
	switch {
	case !needsEmptyDatabase && !isLegacy:
		return
	case f.cluster == nil:
		out.skip(subject, f.clusterErr.Error(), nil)
		return
	}
	if isLegacy {
		noteReplacedTokens(out, f)
	}
	if needsEmptyDatabase {
		if out.needs(f, "some of "+subject, gateway.ManagedKinds()...) && f.secretsErr != nil {
			out.refused("some of "+subject, f.secretsErr)
		}
		out.group(Note, "if the gateway uses SQLite, its upgrade needs an empty database, where the provider would not create these objects again as they are",
			"Before that upgrade, give each object a resource that may create it, and put each imported token into a Secret: see \"With SQLite\" in docs/upgrade-gateway.md. "+
				"A certificate from the gateway's own folder comes back by itself. With another database, pass --skip upgrade.", lostWithDatabase(f))
	}
}

// noteReplacedTokens lists the Subscriptions whose token a legacy gateway has kept, and an in-place gateway would not.
func noteReplacedTokens(out findings, f *facts) {
	var replaced, unconfirmed []Object
	for _, s := range f.Subscriptions {
		owner := f.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt)
		if owner == nil || owner.ID != s.ID || s.Status == gateway.SubscriptionRevoked || !allows(owner, xpv2.ManagementActionUpdate) {
			continue
		}
		mg, ok := owner.Managed.(*v1alpha1.Subscription)
		if !ok {
			continue
		}
		o := Object{Kind: gateway.KindSubscription, Namespace: mg.Namespace, Name: mg.Name, Parent: s.API}
		switch c := mg.GetCondition(v1alpha1.TypeTokenInForce); {
		case c.Status == corev1.ConditionTrue, mg.Status.Replacement != nil:
		case c.Reason == v1alpha1.ReasonLegacyGateway, c.Reason == v1alpha1.ReasonNotApplied:
			replaced = append(replaced, o)
		case c.Status == corev1.ConditionUnknown && hasToken(mg):
			unconfirmed = append(unconfirmed, o)
		}
	}
	out.group(Note, "Subscriptions whose callers' token is not the one in their Secret, so that an upgrade of the gateway to 2026.10.0 replaces it",
		"Before the upgrade, put the callers' token back into the Secret, or finish the rotation as the condition Applied says, with spec.rotation.overlap.", replaced)
	out.group(Note, "Subscriptions whose token the gateway has not confirmed; after an upgrade to 2026.10.0, the token in their Secret is the only one that works",
		"Before the upgrade, check that each Secret has exactly the token that the callers use.", unconfirmed)
}

// hasToken is false for an import whose token only the gateway has.
func hasToken(mg *v1alpha1.Subscription) bool {
	return mg.Spec.ForProvider.SubscriptionTokenSecretRef != nil || mg.Status.AtProvider.Token != nil
}

func allows(r *inventory.Resource, action xpv2.ManagementAction) bool {
	policies := r.GetManagementPolicies()
	// The API server fills in the default, so only an empty list pauses a resource.
	return policies == nil || slices.Contains(policies, xpv2.ManagementActionAll) || slices.Contains(policies, action)
}

// losses collects the objects that an empty database would lose.
type losses struct {
	*facts

	objects []Object
	// parents and plans are the lost ones, on which subscriptions and keys depend.
	parents map[gateway.APIKeyParent]bool
	plans   map[string]bool
}

func lostWithDatabase(f *facts) []Object {
	l := &losses{facts: f, parents: map[gateway.APIKeyParent]bool{}, plans: map[string]bool{}}
	for _, a := range f.Artifacts {
		l.parents[gateway.APIKeyParent{Kind: a.Kind(), Handle: a.Metadata.Name}] = l.judge(a.Kind(), a.Metadata.Name, a.Metadata.Name, cmp.Or(a.Status, &gateway.ResourceStatus{}).CreatedAt)
	}
	for _, t := range f.Templates {
		if !translate.IsBuiltInTemplate(t.Metadata.Name, &t) {
			l.judge(gateway.KindLLMProviderTemplate, t.Metadata.Name, t.Metadata.Name, cmp.Or(t.Status, &gateway.ResourceStatus{}).CreatedAt)
		}
	}
	for _, d := range f.documents {
		if !slices.Contains(gateway.ManagedKinds(), d.Kind) {
			l.add(Object{Kind: d.Kind, Name: d.Metadata.Name}, "the provider has no such kind")
		}
	}
	for _, s := range f.secrets {
		// The provider's own secrets come back with the resources that use them.
		if !strings.HasPrefix(s.Name, translate.OwnSecretPrefix) {
			l.judge(gateway.KindManagedSecret, s.Name, s.Name, s.Status.CreatedAt)
		}
	}
	for _, c := range f.Certificates {
		l.judge(gateway.KindCertificate, c.ID, c.Name, time.Time{})
	}
	for _, p := range f.Plans {
		l.plans[p.ID] = l.judge(gateway.KindSubscriptionPlan, p.ID, p.PlanName, p.CreatedAt)
	}
	l.judgeSubscriptions()
	l.judgeKeys()
	return l.objects
}

// add records a loss, unless there is no reason for one.
func (l *losses) add(o Object, why string) (lost bool) {
	if o.Detail = why; why != "" {
		l.objects = append(l.objects, o)
	}
	return why != ""
}

func (l *losses) judge(kind gateway.Kind, id, name string, created time.Time) (lost bool) {
	return l.add(Object{Kind: kind, Name: name}, whyNotCreated(l.cluster.Owner(kind, id, created)))
}

// whyNotCreated says why a resource would not create its object again, or returns "". owner may be nil.
func whyNotCreated(owner *inventory.Resource) string {
	switch {
	case owner == nil:
		return "no resource manages it"
	case meta.WasDeleted(owner):
		return owner.String() + " is being deleted"
	case meta.IsPaused(owner):
		return owner.String() + " is paused"
	case !allows(owner, xpv2.ManagementActionCreate):
		return owner.String() + " lacks the management policy Create"
	}
	return ""
}

const oldValue = "it has the old value of an overlap"

func (l *losses) judgeSubscriptions() {
	offers := planOffers(l.facts)
	for _, s := range l.Subscriptions {
		if s.Status == gateway.SubscriptionRevoked {
			continue
		}
		o, owner := Object{Kind: gateway.KindSubscription, Name: s.ID, Parent: s.Parent().Path()}, l.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt)
		why := whyNotCreated(owner)
		if owner != nil {
			o.Namespace, o.Name = owner.GetNamespace(), owner.GetName()
			if mg, ok := owner.Managed.(*v1alpha1.Subscription); ok && why == "" {
				why = l.whyTokenEnds(mg, s, offers(s))
			}
		}
		l.add(o, why)
	}
}

func (l *losses) whyTokenEnds(mg *v1alpha1.Subscription, s inventory.Subscription, offer translate.PlanOffer) string {
	switch at, token := mg.Status.AtProvider, mg.GetCondition(v1alpha1.TypeTokenInForce); {
	case at.ID != s.ID && at.Retiring != nil:
		return oldValue
	case at.ID != s.ID:
		return "" // No caller has the new token of a replacement yet.
	case !hasToken(mg), token.Status == corev1.ConditionFalse && mg.Status.Replacement == nil:
		return "no Secret has its token"
	case l.parents[s.Parent()]:
		return "its API would be lost"
	case l.plans[s.SubscriptionPlanID]:
		return "its plan would be lost"
	case l.namesForeignPlanID(mg):
		return "its subscriptionPlanId names a plan of another namespace, which gets a new ID"
	}
	return offer.WhyClosed()
}

// namesForeignPlanID reports whether a Subscription would not find its plan again. The provider follows a plan's new ID
// only within a namespace, and Crossplane updates the Subscription of an access.
func (l *losses) namesForeignPlanID(mg *v1alpha1.Subscription) bool {
	if _, _, composed := grant.AccessOf(mg); composed || mg.Spec.ForProvider.SubscriptionPlanID == nil {
		return false
	}
	plans := l.cluster.WithID(gateway.KindSubscriptionPlan, mg.Status.AtProvider.SubscriptionPlanID)
	return len(plans) > 0 && !slices.ContainsFunc(plans, func(p *inventory.Resource) bool { return p.Owns && p.GetNamespace() == mg.Namespace })
}

func (l *losses) judgeKeys() {
	for _, k := range l.Keys {
		if k.ExpiresAt != nil && !k.ExpiresAt.IsZero() && !k.ExpiresAt.After(l.now) {
			continue
		}
		owner := l.cluster.Owner(gateway.KindAPIKey, inventory.KeyID(k.Parent, k.Name), k.CreatedAt)
		why := whyNotCreated(owner)
		if why == "" {
			switch mg, ok := owner.Managed.(*v1alpha1.ApiKey); {
			case ok && mg.Status.AtProvider.Retiring != nil && mg.Status.AtProvider.Retiring.ID == k.Name:
				why = oldValue
			case l.parents[k.Parent]:
				why = "its parent would be lost"
			}
		}
		l.add(Object{Kind: gateway.KindAPIKey, Name: k.Name, Parent: k.Parent.Path()}, why)
	}
}
