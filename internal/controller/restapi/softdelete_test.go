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

package restapi_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const (
	customersToken = "the-token-that-a-customer-has"
	customersKey   = "the-key-that-a-customer-has-had-for-years"
	// atOnce is too short for a poll.
	atOnce = 2 * time.Second
)

// A library is an API under the provider's scheduler, with the controllers of its credentials.
type library struct {
	*scenario.Manager

	t   *testing.T
	api restAPI
}

func startLibrary(t *testing.T, generation emulator.Generation) library {
	t.Helper()
	m := scenario.NewManager(t, scenario.Options{Gateway: emulator.Options{Generation: generation}},
		scenario.Scheduled(restapi.Kind), scenario.Scheduled(subscription.Kind), scenario.Scheduled(apikey.Kind), scenario.Scheduled(subscriptionplan.Kind))
	l := library{m, t, libraryManifest()}
	l.apply(l.api)
	return l
}

func libraryManifest() restAPI {
	api := libraryAt("shop", "library", "/library")
	api.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: "subscription-validation", Version: new("v1")}}
	return api
}

func (l library) apply(objects ...client.Object) {
	l.t.Helper()
	l.Add(objects...)
	l.RunOnePoll()
	for _, o := range objects {
		framework.Must(l.t, l.Kube.Get(l.t.Context(), client.ObjectKeyFromObject(o), o))
		if mg, ok := o.(resource.Managed); ok && mg.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
			l.t.Fatalf("%s is not Ready: %+v", o.GetName(), mg.GetCondition(xpv2.TypeSynced))
		}
	}
}

func (l library) edit(o client.Object, change func()) {
	l.t.Helper()
	framework.Must(l.t, l.Kube.Get(l.t.Context(), client.ObjectKeyFromObject(o), o))
	change()
	o.SetGeneration(o.GetGeneration() + 1)
	framework.Must(l.t, l.Kube.Update(l.t.Context(), o))
	l.Run(atOnce)
}

func (l library) delete(objects ...client.Object) {
	l.t.Helper()
	for _, o := range objects {
		framework.Must(l.t, l.Kube.Delete(l.t.Context(), o))
	}
}

func secretOf(name, key, value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}, Data: map[string][]byte{key: []byte(value)}}
}

func newSubscription() *v1alpha1.Subscription {
	s := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "reader"}}
	s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "token"}
	s.Spec.ForProvider = v1alpha1.SubscriptionParameters{APIIDRef: &v1alpha1.Reference{Name: "library"}, ApplicationID: new("reader")}
	return s
}

func newKey() *v1alpha1.ApiKey {
	k := &v1alpha1.ApiKey{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "reader"}}
	k.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	k.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "key"}
	k.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, IDRef: &v1alpha1.Reference{Name: "library"}}
	return k
}

// subscribeByHand returns the manifest that imports the new subscription.
func (l library) subscribeByHand() *v1alpha1.Subscription {
	added, _ := l.Gateway.AddSubscription(emulator.Subscription{APIHandle: "library", ApplicationID: "reader"}, customersToken)
	s := newSubscription()
	meta.SetExternalName(s, added.ID)
	return s
}

// addKeyByHand returns the manifest that imports the new key.
func (l library) addKeyByHand() *v1alpha1.ApiKey {
	l.Gateway.AddAPIKey("/rest-apis/library", "reader", customersKey)
	l.Add(secretOf("own-key", "apiKey", customersKey))
	k := newKey()
	meta.SetExternalName(k, "reader")
	k.Spec.WriteConnectionSecretToReference, k.Spec.ForProvider.APIKeySecretRef = nil, &v1alpha1.APIKeySecretReference{Name: "own-key"}
	return k
}

// wantSoftDeleted checks that the resource is gone, that calls have ended, and that the API stays for the given reason.
func (l library) wantSoftDeleted(reason string) {
	l.t.Helper()
	l.Run(atOnce)
	if _, exists := l.Gateway.API("library"); !exists {
		l.t.Fatal("the API is deleted with its credentials")
	}
	if l.Kube.Get(l.t.Context(), client.ObjectKeyFromObject(l.api), l.api) == nil {
		l.t.Fatalf("the RestApi stays: %s", l.api.GetCondition(xpv2.TypeSynced).Message)
	}
	if warnings := l.Events.Messages("SoftDeleted"); len(warnings) == 0 || !strings.Contains(warnings[len(warnings)-1], reason) {
		l.t.Errorf("want a warning with %q, got %q", reason, warnings)
	}
	if got := l.Gateway.CallWith(emulator.RestAPIs, "library", customersToken).Status; got != http.StatusNotFound {
		l.t.Errorf("a call gets %d, want 404", got)
	}
}

// wantApplied checks the reason and the message of a resource's condition Applied.
func (l library) wantApplied(mg resource.Managed, reason xpv2.ConditionReason, text string) {
	l.t.Helper()
	framework.Must(l.t, l.Kube.Get(l.t.Context(), client.ObjectKeyFromObject(mg), mg))
	got, isReady := mg.GetCondition(v1alpha1.TypeApplied), mg.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
	if got.Reason != reason || !strings.Contains(got.Message, text) || isReady != (reason == v1alpha1.ReasonApplied) {
		l.t.Errorf("%T %s: want %s with %q, got %s (Ready: %t): %s", mg, mg.GetName(), reason, text, got.Reason, isReady, got.Message)
	}
}

func (l library) wantGone() {
	l.t.Helper()
	l.Run(atOnce)
	err := l.Kube.Get(l.t.Context(), client.ObjectKeyFromObject(l.api), l.api)
	if _, exists := l.Gateway.API("library"); exists || err == nil {
		l.t.Errorf("the API or its RestApi stays: %s", l.api.GetCondition(xpv2.TypeSynced).Message)
	}
}

// contract: R18
func TestOnlyIrreplaceableCredentialsKeepAnAPI(t *testing.T) {
	ownToken := func(s *v1alpha1.Subscription) *v1alpha1.Subscription {
		s.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: "own"}
		return s
	}
	for name, tc := range map[string]struct {
		prepare func(library)
		keptFor string
	}{
		"Unowned": {func(l library) { l.subscribeByHand(); l.addKeyByHand() }, "1 subscription and 1 key"},
		"Revoked": {func(l library) {
			l.Gateway.SetSubscriptionStatus(meta.GetExternalName(l.subscribeByHand()), gateway.SubscriptionRevoked)
		}, "1 subscription"},
		"Imported": {func(l library) {
			l.apply(l.subscribeByHand(), l.addKeyByHand())
			l.delete(secretOf("own-key", "", ""))
		}, "1 subscription and 1 key"},
		"Observed": {func(l library) {
			s := ownToken(l.subscribeByHand())
			s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
			l.apply(secretOf("own", "token", customersToken), s)
		}, "1 subscription"},
		"SecretIsLost": {func(l library) {
			l.apply(secretOf("own", "token", customersToken), ownToken(newSubscription()), newKey())
			l.delete(secretOf("own", "", ""))
		}, "1 subscription"},
		"Generated": {prepare: func(l library) { l.apply(newSubscription(), newKey()) }},
		"ImportedWithValues": {prepare: func(l library) {
			l.apply(secretOf("own", "token", customersToken), ownToken(l.subscribeByHand()), l.addKeyByHand())
		}},
		"Overlap": {prepare: func(l library) {
			s, k, hour := newSubscription(), newKey(), &metav1.Duration{Duration: time.Hour}
			s.Spec.ReplacementPolicy, s.Spec.Rotation, k.Spec.Rotation = v1alpha1.ReplaceZeroDowntime, &v1alpha1.Rotation{Overlap: hour}, &v1alpha1.APIKeyRotation{Overlap: hour}
			l.apply(s, k)
			for _, o := range []client.Object{s, k} {
				l.edit(o, func() { meta.AddAnnotations(o, map[string]string{v1alpha1.AnnotationRotateToken: "1"}) })
			}
			if l.RunOnePoll(); len(l.Gateway.Subscriptions()) != 2 || len(l.Gateway.APIKeys()) != 2 {
				l.t.Fatal("no overlap has begun")
			}
		}},
		"ExpiredKey": {prepare: func(l library) {
			key := gateway.APIKeyWrite{Name: "expired", Value: customersKey, ExpiresAt: new(l.Now().Add(time.Minute))}
			framework.Must(l.t, l.Connection().PostAPIKey(l.t.Context(), gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: "library"}, key))
			l.Run(2 * time.Minute)
		}},
		"Leftovers": {prepare: func(l library) {
			l.Gateway.AddSubscription(emulator.Subscription{APIHandle: "library", ApplicationID: "token-check-1", Status: gateway.SubscriptionInactive}, customersToken)
			parent := gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: "library"}
			framework.Must(l.t, l.Connection().PostAPIKey(l.t.Context(), parent, translate.APIKeyPlaceholder("placeholder", "owner", time.Time{})))
			framework.Must(l.t, l.Connection().PostAPIKey(l.t.Context(), parent, gateway.APIKey{Name: "held", ExternalRefID: "record"}.NewHolder(customersKey)))
		}},
	} {
		for _, generation := range []emulator.Generation{emulator.Legacy, emulator.InPlace} {
			t.Run(name+"/"+string(generation), func(t *testing.T) {
				l := startLibrary(t, generation)
				tc.prepare(l)
				l.Gateway.ResetJournal()
				if l.delete(l.api); tc.keptFor != "" {
					if strings.Contains(name, "SecretIsLost") {
						l.Run(30 * time.Second) // The resource's deletion may follow that of its Secret.
					}
					l.wantSoftDeleted("destroy " + tc.keptFor + " that")
					return
				}
				l.Step(v1alpha1.RestApiKind)
				// One read of the API, a list of each kind of credential, the DELETE, and the minute's request for /health.
				if requests := l.Gateway.Requests(emulator.Match{}); len(requests) > 5 || l.Gateway.Writes() != 1 {
					t.Errorf("the deletion takes the requests %v", requests)
				}
				l.wantGone()
			})
		}
	}
}

// contract: R18
func TestADeletedAPIComesBackWithItsTokens(t *testing.T) {
	l := startLibrary(t, emulator.Legacy)
	imported, key, byHandle, keyByHandle := l.subscribeByHand(), newKey(), newSubscription(), newKey()
	byHandle.Name, byHandle.Spec.WriteConnectionSecretToReference.Name = "by-handle", "other-token"
	byHandle.Spec.ForProvider = v1alpha1.SubscriptionParameters{APIID: new("library")}
	keyByHandle.Name, keyByHandle.Spec.WriteConnectionSecretToReference.Name = "by-handle", "other-key"
	keyByHandle.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, ID: new("library")}
	l.apply(imported, key, byHandle, keyByHandle)
	wantCustomers := func(ofTokens, ofKeys xpv2.ConditionReason, text string) {
		t.Helper()
		l.wantApplied(imported, ofTokens, text)
		l.wantApplied(byHandle, ofTokens, text)
		l.wantApplied(key, ofKeys, text)
		l.wantApplied(keyByHandle, ofKeys, text)
	}

	l.delete(l.api)
	l.wantSoftDeleted("1 subscription")
	wantCustomers(v1alpha1.ReasonAPIMissing, v1alpha1.ReasonParentMissing, `the RestApi of API "library" was deleted`)
	l.Restart()
	l.RunOnePoll()
	wantCustomers(v1alpha1.ReasonAPIMissing, v1alpha1.ReasonParentMissing, `the RestApi of API "library" was deleted`)

	l.Add(libraryManifest())
	l.Run(atOnce)
	wantCustomers(v1alpha1.ReasonApplied, v1alpha1.ReasonApplied, "")
	if !l.Gateway.LetThrough("library", customersToken) || len(l.Gateway.Subscriptions()) != 2 {
		t.Errorf("the customer's token is refused, or the gateway has other subscriptions: %v", l.Gateway.Subscriptions())
	}
}

// contract: R18
func TestAPlanThatOnlyLeftoversUseIsLeftToo(t *testing.T) {
	newPlan := func() *v1alpha1.SubscriptionPlan {
		plan := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gold"}}
		plan.Spec.ManagementPolicies, plan.Spec.ForProvider.PlanName = xpv2.ManagementPolicies{xpv2.ManagementActionAll}, "Gold"
		return plan
	}
	l, plan := startLibrary(t, emulator.Legacy), newPlan()
	l.apply(plan)
	l.Gateway.AddSubscription(emulator.Subscription{APIHandle: "library", SubscriptionPlanID: plan.Status.AtProvider.ID}, customersToken)
	l.delete(plan)
	l.RunOnePoll()
	framework.Must(t, l.Kube.Get(t.Context(), client.ObjectKeyFromObject(plan), plan)) // The customer's calls pass, so the plan waits.

	l.delete(l.api)
	l.RunOnePoll()
	if err := l.Kube.Get(t.Context(), client.ObjectKeyFromObject(plan), plan); err == nil || l.Events.Count("SoftDeleted") != 2 {
		t.Fatalf("the plan says %q", plan.GetCondition(xpv2.TypeSynced).Message)
	}

	plan = newPlan()
	l.Add(libraryManifest(), plan)
	l.RunOnePoll()
	l.wantApplied(plan, v1alpha1.ReasonConflict, "spec.adoptionPolicy to IfUnique")
	l.edit(plan, func() { plan.Spec.AdoptionPolicy = v1alpha1.SubscriptionPlanAdoptionIfUnique })
	l.wantApplied(plan, v1alpha1.ReasonApplied, "")
	if !l.Gateway.LetThrough("library", customersToken) {
		t.Error("the customer's token is refused")
	}
}

// contract: R5, R18
func TestATakenDisplayNameNamesTheSoftDeletedAPI(t *testing.T) {
	l := startLibrary(t, emulator.Legacy)
	l.Gateway.AddSubscription(emulator.Subscription{APIHandle: "library"}, customersToken)
	l.delete(l.api)
	l.wantSoftDeleted("1 subscription")
	next := renamedLibrary(libraryManifest().Spec.ForProvider.DisplayName)
	next.Annotations = map[string]string{"crossplane.io/external-name": "books"}
	l.Add(next)
	l.Run(10 * time.Second)
	l.wantApplied(next, v1alpha1.ReasonConflict, `"library", which is soft-deleted`)
}

// A busy namespace controller deletes one kind seconds after another.
//
// contract: R18
func TestAnAPIWaitsForASubscriptionWhoseSecretIsDeleted(t *testing.T) {
	l, s := startLibrary(t, emulator.Legacy), newSubscription()
	l.apply(s)
	l.delete(secretOf("token", "", ""), l.api)
	l.Run(10 * time.Second)
	l.delete(s)
	l.Run(10 * time.Second)
	if apis := l.Gateway.APIs(); len(apis) > 0 {
		t.Errorf("the gateway has %+v", apis)
	}
}

// A namespace or a composite resource deletes its resources and their Secrets in any order.
//
// contract: R18
func TestAnAPIGoesWithItsCredentialsInAnyOrder(t *testing.T) {
	for _, order := range []string{"asx", "axs", "sax", "sxa", "xas", "xsa"} {
		for _, origin := range []v1alpha1.Origin{v1alpha1.OriginCreated, v1alpha1.OriginImported} {
			t.Run(order+"/"+string(origin), func(t *testing.T) {
				l, s, k := startLibrary(t, emulator.Legacy), newSubscription(), newKey()
				if origin == v1alpha1.OriginImported {
					s, k = l.subscribeByHand(), l.addKeyByHand()
				}
				l.apply(s, k)
				for _, next := range order {
					for _, o := range map[rune][]client.Object{'a': {l.api}, 's': {s, k}, 'x': {secretOf("token", "", ""), secretOf("key", "", ""), secretOf("own-key", "", "")}}[next] {
						framework.Must(t, client.IgnoreNotFound(l.Kube.Delete(t.Context(), o)))
					}
					l.Step(v1alpha1.RestApiKind)
				}
				if origin == v1alpha1.OriginCreated {
					l.wantGone()
					return
				}
				// The provider has never had the imported token.
				l.Run(atOnce)
				apis, left := l.Gateway.APIs(), l.Gateway.Subscriptions()
				if len(apis) != 1 || apis[0].Deployed || len(left) != 1 || left[0].Status != gateway.SubscriptionInactive || l.Events.Count("SoftDeleted") != 2 {
					t.Errorf("the gateway has %+v and %+v", apis, left)
				}
			})
		}
	}
}
