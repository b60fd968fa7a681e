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

package life

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A kind has all that differs between Subscription and ApiKey.
type kind interface {
	Kind

	// scheduled returns the kind's name and its controller.
	scheduled() (string, scenario.ScheduledKind)
	// byHand gives the gateway a value without the provider, and returns its external-name.
	byHand(g *emulator.Server, api, value string) string

	expire(o object, at *metav1.Time)
	// view returns what a user sees of a resource.
	view(o object) view
	clearStatus(o object)
	// nameOfOwn points to the name of the user's Secret in a spec that has one.
	nameOfOwn(o object) *string
	// labelSecret asks for a label on the connection Secret.
	labelSecret(o object, value string)
}

type view struct {
	leaks []v1alpha1.Leak
	// closed is true if the spec or a veto ends access, and active if status shows that the gateway grants it.
	closed, active bool
	// deployed is true once the resource has had a subscription or key.
	deployed bool
	// omitsStatus is true for a Subscription whose spec has no status, and showsInactive if status shows a
	// subscription that is not active.
	omitsStatus, showsInactive bool
	// keepsStatus is true if the spec has no status, and the resource has imported its subscription or found it withdrawn.
	keepsStatus bool
	// ids are the subscriptions that the resource has, and formerIDs those that it has replaced.
	ids, formerIDs []string
	// lostImport is true if the first of formerIDs is an import that the gateway had lost.
	lostImport bool
}

func isVetoed(g *v1alpha1.ProductGrant) bool { return g != nil && g.Withdrawn != "" }

func (subscriptions) scheduled() (string, scenario.ScheduledKind) {
	return v1alpha1.SubscriptionKind, scenario.Scheduled(subscription.Kind)
}

func (subscriptions) byHand(g *emulator.Server, api, value string) string {
	s := emulator.Subscription{APIHandle: api, ApplicationID: application}
	for _, p := range g.Plans() {
		if p.PlanName == plans[0] {
			s.SubscriptionPlanID = p.ID
		}
	}
	s, _ = g.AddSubscription(s, value)
	return s.ID
}

func (subscriptions) expire(o object, at *metav1.Time) { asSubscription(o).Spec.ExpiresAt = at }

func (subscriptions) view(o object) view {
	cr := asSubscription(o)
	status := cr.Spec.ForProvider.Status
	v := view{
		deployed: cr.Status.Deployed, leaks: cr.Status.Leaks, ids: []string{cr.Status.AtProvider.ID}, formerIDs: cr.Status.FormerIDs,
		lostImport: cr.Status.TokenLostAt != nil && len(cr.Status.FormerIDs) > 0,
		closed:     status != nil && *status != v1alpha1.SubscriptionActive || cr.Spec.ExpiresAt != nil || isVetoed(cr.Status.Grant),
		active:     cr.Status.AtProvider.Status == string(v1alpha1.SubscriptionActive),
	}
	v.omitsStatus, v.showsInactive = status == nil, cr.Status.AtProvider.Status != "" && !v.active
	v.keepsStatus = status == nil && (cr.Status.AtProvider.Origin == v1alpha1.OriginImported || cr.Status.KeptStatus != "")
	if r := cr.Status.Replacement; r != nil {
		v.ids = append(v.ids, r.SecondID)
	}
	return v
}

func (subscriptions) clearStatus(o object) { asSubscription(o).Status = v1alpha1.SubscriptionStatus{} }

func (subscriptions) nameOfOwn(o object) *string {
	return &asSubscription(o).Spec.ForProvider.SubscriptionTokenSecretRef.Name
}

func (keys) nameOfOwn(o object) *string { return &asKey(o).Spec.ForProvider.APIKeySecretRef.Name }

func (subscriptions) labelSecret(o object, value string) {
	asSubscription(o).Spec.ConnectionSecretMetadata = secretLabel(value)
}

func (keys) labelSecret(o object, value string) {
	asKey(o).Spec.ConnectionSecretMetadata = secretLabel(value)
}

func secretLabel(value string) *v1alpha1.ConnectionSecretMetadata {
	return &v1alpha1.ConnectionSecretMetadata{Labels: map[string]string{"asked": value}}
}

func (keys) scheduled() (string, scenario.ScheduledKind) {
	return v1alpha1.ApiKeyKind, scenario.Scheduled(apikey.Kind)
}

func (keys) byHand(g *emulator.Server, api, value string) string {
	const name = "by-hand"
	g.AddAPIKey("/rest-apis/"+api, name, value)
	return name
}

func (keys) expire(o object, at *metav1.Time) { asKey(o).Spec.ForProvider.ExpiresAt = at }
func (keys) clearStatus(o object)             { asKey(o).Status = v1alpha1.ApiKeyStatus{} }

func (keys) view(o object) view {
	cr := asKey(o)
	return view{
		deployed: cr.Status.Deployed, leaks: cr.Status.Leaks, active: cr.Status.AtProvider.CreationStamp != nil,
		closed: cr.Spec.Suspended || cr.Spec.ForProvider.ExpiresAt != nil || isVetoed(cr.Status.Grant),
	}
}

const (
	team, application, ownSecret = "shop", "web-shop", "own"

	// overlap is far longer than the provider takes to catch up, so that only the step "wait" ends it.
	overlap = 30 * 24 * time.Hour
)

var plans = []string{"Bronze", "Silver"}

// The management policies that a life switches between.
var (
	manageAll   = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	noLateInit  = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete}
	noDelete    = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate}
	noCreate    = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete}
	onlyObserve = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}

	policySets = map[string]xpv2.ManagementPolicies{"All": manageAll, "NoLateInitialize": noLateInit, "NoDelete": noDelete, "Observe": onlyObserve}
)
