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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func newUnrecordedWorldOf(t *testing.T, objects ...client.Object) *world {
	t.Helper()
	return newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true}, objects...)
}

// wantNote checks that the message of Applied has a text, or that it is empty if the text is.
func wantNote(t *testing.T, cr *v1alpha1.Subscription, want string) {
	t.Helper()
	if got := cr.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(got, want) || want == "" && got != "" {
		t.Errorf("the message of Applied is %q, want %q", got, want)
	}
}

func TestEndedAccessToAnUnprotectedAPI(t *testing.T) {
	for name, end := range map[string]change{
		"Revoked":  status(v1alpha1.SubscriptionRevoked),
		"Inactive": status(v1alpha1.SubscriptionInactive),
		"Expired":  func(cr *v1alpha1.Subscription) { cr.Spec.ExpiresAt = &metav1.Time{Time: time.Unix(1, 0)} },
	} {
		t.Run(name, func(t *testing.T) {
			restAPI := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "other-tenant", Name: "their-name"}}
			w := newUnrecordedWorldOf(t, tokenSecret("tok", secretToken), subscription("s"), restAPI)
			report := func(endpoint string, v v1alpha1.SubscriptionValidation, public ...string) *v1alpha1.Subscription {
				restAPI.Status.AtProvider = v1alpha1.RestApiObservation{ID: "books", Endpoint: endpoint, SubscriptionValidation: v, PublicOperations: public}
				if err := w.kube.Status().Update(t.Context(), restAPI); err != nil {
					t.Fatal(err)
				}
				return w.settle("s")
			}
			wantNote(t, report(w.Endpoint(), v1alpha1.SubscriptionValidationMissing), "")

			w.edit("s", end)
			cr := w.settle("s")
			wantApplied(t, cr)
			wantNote(t, cr, `calls to API "books" still pass, because`)
			if !cr.Status.AtProvider.UnprotectedAPI {
				t.Error("status does not tell doctor that calls still pass")
			}
			if m := cr.GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(m, restAPI.Namespace) || strings.Contains(m, restAPI.Name) {
				t.Errorf("another tenant is named: %s", m)
			}
			wantNote(t, report(w.Endpoint(), v1alpha1.SubscriptionValidationConditional), "executionCondition")
			cr = report(w.Endpoint(), v1alpha1.SubscriptionValidationMissing, "GET /health")
			if wantNote(t, cr, "need no subscription: GET /health"); withdrawal.IsIgnored(cr) {
				t.Error("a public operation tells doctor that access has not ended")
			}

			for _, cr := range []*v1alpha1.Subscription{
				report(w.Endpoint(), v1alpha1.SubscriptionValidationEnforced),
				report("https://elsewhere.example.org", v1alpha1.SubscriptionValidationMissing),
			} {
				if m := cr.GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(m, "still pass") || cr.Status.AtProvider.UnprotectedAPI {
					t.Errorf("the warning stays: %s", m)
				}
			}
		})
	}
}

// After a restore, a RestApi and its Subscriptions get their status at the same time.
//
// contract: A19
func TestAPIChangesDuringAReconcile(t *testing.T) {
	type observation = v1alpha1.RestApiObservation
	open, closed := observation{PublicOperations: []string{"GET /health"}}, observation{SubscriptionPlans: []string{"bronze"}}
	for name, c := range map[string]struct {
		status        v1alpha1.SubscriptionStatusValue
		before, after observation
		// The result is the condition's message, and the connection Secret's apiUrl.
		has, lacks string
	}{
		"Opened":     {status: v1alpha1.SubscriptionRevoked, after: open, has: "GET /health"},
		"Protected":  {status: v1alpha1.SubscriptionRevoked, before: open, lacks: "GET /health"},
		"PlanClosed": {status: v1alpha1.SubscriptionActive, after: closed, has: "move to another plan"},
		"PlanOpened": {status: v1alpha1.SubscriptionActive, before: closed, lacks: "move to another plan"},
		"Moved":      {status: v1alpha1.SubscriptionActive, before: observation{Context: "/old"}, after: observation{Context: "/new"}, has: "/new", lacks: "/old"},
	} {
		t.Run(name, func(t *testing.T) {
			for moment := 1; ; moment++ {
				api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "other-tenant", Name: "their-name"}}
				api.Spec.ForProvider.Context = "/asked"
				w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true}, tokenSecret("tok", secretToken), api)
				w.h.EditConfig(func(c *configs.ClusterProviderConfig) {
					c.Spec.Gateway = &configs.GatewaySettings{InvocationURL: "https://api.example.org"}
				})
				report := func(o observation) {
					o.ID, o.Endpoint = "books", w.Endpoint()
					api.Status.AtProvider, api.Status.Deployed = o, true
					framework.Must(t, w.kube.Status().Update(t.Context(), api))
				}
				report(c.before)
				s := subscription("s", status(c.status), planName(w.addPlan("gold").PlanName))
				s.Spec.Invocation, s.Spec.WriteConnectionSecretToReference = &v1alpha1.Invocation{Path: "/asked"}, &xpv2.LocalSecretReference{Name: "published"}
				w.add(s)
				w.settle("s")
				w.loseStatus("s")

				m := w.h.Schedule(scenario.Scheduled(Kind))
				cancel := m.During(moment, func() { report(c.after) })
				if m.Run(time.Second); !cancel() {
					if moment == 1 {
						t.Fatal("no reconcile was interrupted")
					}
					return
				}
				published := &corev1.Secret{}
				framework.Must(t, w.kube.Get(t.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "published"}, published))
				got := w.stored("s").GetCondition(v1alpha1.TypeApplied).Message + " " + string(published.Data["apiUrl"])
				if !strings.Contains(got, c.has) || c.lacks != "" && strings.Contains(got, c.lacks) {
					t.Errorf("after a change at moment %d, the Subscription shows %q", moment, got)
				}
			}
		})
	}
}

func TestEditedReferenceIsNamed(t *testing.T) {
	w := newUnrecordedWorldOf(t, tokenSecret("tok", secretToken), subscription("s", apiNamed("first")))
	w.addAPI("films")
	w.addRestAPI("first", "books")
	w.addRestAPI("second", "films")
	w.settle("s")

	w.edit("s", apiNamed("second"))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	wantNote(t, cr, `spec.forProvider.apiIdRef now leads to the API "films", but the subscription exists on the API "books"`)

	w.edit("s", apiNamed("first"))
	wantApplied(t, w.settle("s"))

	w.remove("s")
	w.awaitGone("s")
	w.add(subscription("another", apiNamed("second")))
	wantApplied(t, w.settle("another"))
}

func TestEmptyConnectionSecretName(t *testing.T) {
	const want = "spec.writeConnectionSecretToRef.name is empty"
	for name, source := range map[string]change{"Generated": generated, "Own": tokenIn("tok")} {
		t.Run(name, func(t *testing.T) {
			w := newUnrecordedWorldOf(t, tokenSecret("tok", secretToken), subscription("s", source, writesTo("")))
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonRefused)
			wantNote(t, cr, want)

			w.edit("s", writesTo("conn"))
			wantApplied(t, w.settle("s"))

			w.edit("s", writesTo(""), status(v1alpha1.SubscriptionRevoked))
			_, _ = w.reconcile("s")
			if got := w.only().Status; got != string(v1alpha1.SubscriptionRevoked) {
				t.Errorf("the empty name holds up a revocation: the subscription is %s", got)
			}
			cr, _ = w.reconcile("s")
			wantNote(t, cr, want)
		})
	}
}

// The API server refuses most empty values. These it accepts, although they cannot work.
func TestEmptyNamesAreReported(t *testing.T) {
	for want, empty := range map[string]change{
		`ClusterProviderConfig ""`: func(cr *v1alpha1.Subscription) { cr.Spec.ProviderConfigReference.Name = "" },
		"subscriptionPlanIdSelector matches no SubscriptionPlan": func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.SubscriptionPlanIDSelector = &v1alpha1.Selector{MatchLabels: map[string]string{"tier": ""}}
		},
	} {
		w := newUnrecordedWorldOf(t, tokenSecret("tok", secretToken), subscription("s", empty))
		w.addManagedPlan("gold", w.addPlan("Gold").ID)
		cr, _ := w.reconcile("s")
		wantNote(t, cr, want)
	}
}

func TestIgnoredAnnotations(t *testing.T) {
	const poll, paused = "crossplane.io/poll-interval", "crossplane.io/paused"
	for name, tc := range map[string]struct{ key, wrong, right string }{
		"NoUnit":   {poll, "30", "30s"},
		"Days":     {poll, "1d", "24h"},
		"Unset":    {poll, "", "5m"},
		"Negative": {poll, "-5m", "5m"},
		"Paused":   {paused, "True", "false"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newUnrecordedWorldOf(t, tokenSecret("tok", secretToken), subscription("s", annotated(tc.key, tc.wrong)))
			first := w.settle("s")
			wantApplied(t, first)
			wantNote(t, first, "the annotation "+tc.key)
			if again := w.settle("s").GetCondition(v1alpha1.TypeApplied); !again.Equal(first.GetCondition(v1alpha1.TypeApplied)) {
				t.Errorf("the message changes to %q", again.Message)
			}
			w.edit("s", annotated(tc.key, tc.right))
			wantNote(t, w.settle("s"), "")
		})
	}
}
