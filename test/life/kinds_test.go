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
	"net/http"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/scenario"
)

type object = resource.ModernManaged

// A kind has all that differs between Subscription and ApiKey.
type kind interface {
	// start returns an environment with the kind's controller.
	start(w *world, o scenario.Options) (*scenario.Env, provider)
	empty() object
	manifest(s setup, api string) object
	// secretKey is the key of the current value in both Secrets.
	secretKey() string
	// policy makes an API ask for the credential.
	policy() policy
	// byHand gives the gateway a value without the provider, and returns its external-name.
	byHand(g *emulator.Server, api, value string) string

	suspend(o object, suspended bool)
	expire(o object, at *metav1.Time)
	// view returns what a user sees of a resource.
	view(o object) view
	clearStatus(o object)
}

// A provider runs one kind's controller.
type provider struct {
	reconcile func(client.ObjectKey) error
	restart   func()
}

func providerOf[T object](h *scenario.Harness[T]) (*scenario.Env, provider) {
	return h.Env, provider{restart: h.Restart, reconcile: func(key client.ObjectKey) error { return h.Run(key).ExternalErr }}
}

type policy struct {
	Name    string            `json:"name"`
	Version string            `json:"version"`
	Params  map[string]string `json:"params,omitempty"`
}

type view struct {
	leaks []v1alpha1.Leak
	// closed is true if the spec ends access, and active if status shows that the gateway grants it.
	closed, active bool
	// keepsStatus is true for an import whose spec has no status.
	keepsStatus bool
	// ids are the subscriptions that the resource has, and formerIDs those that it has replaced.
	ids, formerIDs []string
}

type subscriptions struct{}

func (subscriptions) start(w *world, o scenario.Options) (*scenario.Env, provider) {
	return providerOf(scenario.New(w.t, subscription.Kind, o))
}

func (subscriptions) empty() object     { return &v1alpha1.Subscription{} }
func (subscriptions) secretKey() string { return v1alpha1.DefaultTokenKey }
func (subscriptions) policy() policy    { return policy{Name: "subscription-validation", Version: "v1"} }

func (subscriptions) manifest(s setup, api string) object {
	cr := &v1alpha1.Subscription{}
	cr.Spec.AdoptionPolicy, cr.Spec.ReplacementPolicy = v1alpha1.SubscriptionAdoptIfUnique, s.Replacement
	cr.Spec.ForProvider = v1alpha1.SubscriptionParameters{APIID: &api, ApplicationID: new(application), SubscriptionPlanName: new(plans[0])}
	if s.Own {
		cr.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: ownSecret}
	}
	if s.Overlap {
		cr.Spec.Rotation = &v1alpha1.Rotation{Overlap: &metav1.Duration{Duration: overlap}}
	}
	return cr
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

func asSubscription(o object) *v1alpha1.Subscription {
	cr, _ := o.(*v1alpha1.Subscription)
	return cr
}

func (subscriptions) suspend(o object, suspended bool) {
	status := v1alpha1.SubscriptionActive
	if suspended {
		status = v1alpha1.SubscriptionInactive
	}
	asSubscription(o).Spec.ForProvider.Status = &status
}

func (k subscriptions) expire(o object, at *metav1.Time) {
	cr := asSubscription(o)
	if cr.Spec.ExpiresAt = at; at == nil && cr.Spec.ForProvider.Status == nil {
		k.suspend(o, false) // The message of an expired import asks for this.
	}
}

func (subscriptions) view(o object) view {
	cr := asSubscription(o)
	status := cr.Spec.ForProvider.Status
	v := view{
		leaks: cr.Status.Leaks, ids: []string{cr.Status.AtProvider.ID}, formerIDs: cr.Status.FormerIDs,
		closed: status != nil && *status != v1alpha1.SubscriptionActive || cr.Spec.ExpiresAt != nil,
		active: cr.Status.AtProvider.Status == string(v1alpha1.SubscriptionActive),
	}
	v.keepsStatus = status == nil && cr.Status.AtProvider.Origin == v1alpha1.OriginImported
	if r := cr.Status.Replacement; r != nil {
		v.ids = append(v.ids, r.SecondID)
	}
	return v
}

func (subscriptions) clearStatus(o object) { asSubscription(o).Status = v1alpha1.SubscriptionStatus{} }

type keys struct{}

func (keys) start(w *world, o scenario.Options) (*scenario.Env, provider) {
	return providerOf(scenario.New(w.t, apikey.Kind, o))
}

func (keys) empty() object     { return &v1alpha1.ApiKey{} }
func (keys) secretKey() string { return v1alpha1.DefaultAPIKeyKey }

func (keys) policy() policy {
	return policy{Name: "api-key-auth", Version: "v1", Params: map[string]string{"key": "X-API-Key", "in": "header"}}
}

func (keys) manifest(s setup, api string) object {
	cr := &v1alpha1.ApiKey{}
	cr.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, ID: &api}
	if s.Own {
		cr.Spec.ForProvider.APIKeySecretRef = &v1alpha1.APIKeySecretReference{Name: ownSecret}
	}
	if s.Overlap {
		cr.Spec.Rotation = &v1alpha1.APIKeyRotation{Overlap: &metav1.Duration{Duration: overlap}}
	}
	return cr
}

func (keys) byHand(g *emulator.Server, api, value string) string {
	const name = "by-hand"
	g.AddAPIKey("/rest-apis/"+api, name, value)
	return name
}

func asKey(o object) *v1alpha1.ApiKey {
	cr, _ := o.(*v1alpha1.ApiKey)
	return cr
}

func (keys) suspend(o object, suspended bool) { asKey(o).Spec.Suspended = suspended }
func (keys) expire(o object, at *metav1.Time) { asKey(o).Spec.ForProvider.ExpiresAt = at }
func (keys) clearStatus(o object)             { asKey(o).Status = v1alpha1.ApiKeyStatus{} }

func (keys) view(o object) view {
	cr := asKey(o)
	return view{leaks: cr.Status.Leaks, closed: cr.Spec.Suspended || cr.Spec.ForProvider.ExpiresAt != nil, active: cr.Status.AtProvider.CreationStamp != nil}
}

// addAPI adds an API that refuses calls without the kind's credential.
func (w *world) addAPI(handle string) {
	type operation struct {
		Method string `json:"method"`
		Path   string `json:"path"`
	}
	var api struct {
		APIVersion string            `json:"apiVersion"`
		Kind       string            `json:"kind"`
		Metadata   map[string]string `json:"metadata"`
		Spec       struct {
			DisplayName string                       `json:"displayName"`
			Version     string                       `json:"version"`
			Context     string                       `json:"context"`
			Upstream    map[string]map[string]string `json:"upstream"`
			Operations  []operation                  `json:"operations"`
			Policies    []policy                     `json:"policies"`
		} `json:"spec"`
	}
	api.APIVersion, api.Kind, api.Metadata = "gateway.api-platform.wso2.com/v1", "RestApi", map[string]string{"name": handle}
	api.Spec.DisplayName, api.Spec.Version, api.Spec.Context = handle, "v1.0", "/"+handle
	api.Spec.Upstream = map[string]map[string]string{"main": {"url": "http://backend.example.com"}}
	api.Spec.Operations, api.Spec.Policies = []operation{{http.MethodGet, "/"}}, []policy{w.kind.policy()}
	if status, answer := w.Gateway.Do(http.MethodPost, "/rest-apis", api); status != http.StatusCreated {
		w.t.Fatalf("cannot add API %s: %d %v", handle, status, answer)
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
	onlyObserve = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}

	policySets = map[string]xpv2.ManagementPolicies{"All": manageAll, "NoLateInitialize": noLateInit, "NoDelete": noDelete, "Observe": onlyObserve}
)
