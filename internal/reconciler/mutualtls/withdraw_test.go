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

package mutualtls_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// An obstacle keeps the spec of the API payments from the gateway.
type obstacle struct {
	add func(w *world, api *v1alpha1.RestApi)
	// reason is that of the API's condition Applied, if the obstacle has one.
	reason xpv2.ConditionReason
}

func refuseEdit(p *v1alpha1.RestApiParameters) { p.Context = "/no-trailing-slash/" }

func obstacles() map[string]obstacle {
	editing := func(change func(*v1alpha1.RestApiParameters)) func(*world, *v1alpha1.RestApi) {
		return func(w *world, api *v1alpha1.RestApi) { w.edit(api, func() { change(&api.Spec.ForProvider) }) }
	}
	renaming := func(handle string) func(*world, *v1alpha1.RestApi) {
		return func(w *world, api *v1alpha1.RestApi) { w.edit(api, func() { meta.SetExternalName(api, handle) }) }
	}
	return map[string]obstacle{
		"RefusedEdit":   {editing(refuseEdit), v1alpha1.ReasonRefused},
		"RouteConflict": {editing(func(p *v1alpha1.RestApiParameters) { p.Context = "/open" }), v1alpha1.ReasonRouteConflict},
		"NameTaken":     {editing(func(p *v1alpha1.RestApiParameters) { p.DisplayName = "Open" }), v1alpha1.ReasonConflict},
		"MissingSecret": {editing(func(p *v1alpha1.RestApiParameters) {
			p.Policies = append(p.Policies, headerFromSecret("none"))
		}), v1alpha1.ReasonValueSecretMissing},
		"MissingCertificate": {editing(func(p *v1alpha1.RestApiParameters) {
			p.Upstream.Main, p.UpstreamDefinitions = v1alpha1.Upstream{Ref: new("ledger")}, ledger()
		}), v1alpha1.ReasonCertificateMissing},
		"OtherHandle":   {renaming("other"), v1alpha1.ReasonImmutableField},
		"InvalidHandle": {renaming("a/b"), v1alpha1.ReasonRefused},
		"FailingDelete": {add: func(w *world, api *v1alpha1.RestApi) {
			w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodDelete, Kind: emulator.RestAPIs}, emulator.Status(http.StatusInternalServerError, "failed")))
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), api))
		}},
		"HeldDeletion": {add: func(w *world, api *v1alpha1.RestApi) {
			w.edit(api, func() { meta.AddFinalizer(api, "example.org/hold") })
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), api))
		}},
	}
}

func headerFromSecret(name string) v1alpha1.Policy {
	return v1alpha1.Policy{Name: "set-headers", Version: new("v1"), Params: &runtime.RawExtension{
		Raw: []byte(`{"request":{"headers":[{"name":"X-Key","value":{"valueFrom":{"secretKeyRef":{"name":"` + name + `","key":"key"}}}}]}}`),
	}}
}

// openAPI admits the callers of every client CA.
func openAPI() *v1alpha1.RestApi {
	mg := payments(accept())
	mg.Name, mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Context = "open", "Open", "/open"
	return mg
}

func (w *world) wantOpenCall(issuer string, status int) {
	w.t.Helper()
	if got := w.Gateway.CallWith(emulator.RestAPIs, "open", "", emulator.WithCertificate(certtest.Issued(issuer, "caller", in(2090)))); got.Status != status {
		w.t.Fatalf("a caller of the CA %q gets %+v from the API without accept, want %d", issuer, got, status)
	}
}

// wantNoAcceptedWrite checks that further reconciles leave the gateway's API alone.
func (w *world) wantNoAcceptedWrite() {
	w.t.Helper()
	before, _ := w.Gateway.API("payments")
	w.settle()
	if after, _ := w.Gateway.API("payments"); !after.UpdatedAt.Equal(before.UpdatedAt) {
		w.t.Fatal("the API is written again")
	}
}

func (w *world) wantPending(c *v1alpha1.Certificate, pending bool) {
	w.t.Helper()
	framework.Must(w.t, w.Kube.Get(w.t.Context(), keyOf(c), c))
	if got := withdrawal.Judge(c, w.Now()).Pending; (got != "") != pending {
		w.t.Fatalf("the pending withdrawal is %q, want one: %t", got, pending)
	}
}

// contract: M7
func TestCALeavesTheSourceOfAStuckAPI(t *testing.T) {
	for name, o := range obstacles() {
		t.Run(name, func(t *testing.T) {
			w, partners, api := startWithCallers(t, certtest.CA("stolen")+certtest.CA("good"))
			w.apply(openAPI())
			w.always = func() { w.wantCall("good", http.StatusOK) }
			o.add(w, api)
			w.wantNoAcceptedWrite()
			w.wantCall("stolen", http.StatusOK)

			w.setSource(partners, certtest.CA("good"))
			w.wantCall("stolen", http.StatusUnauthorized)
			w.wantOpenCall("stolen", http.StatusUnauthorized)
			w.wantOpenCall("good", http.StatusOK)
			w.wantReady(partners)
			w.wantPending(partners, false)
			w.wantNoAcceptedWrite()
			if o.reason != "" {
				w.wantProblem(api, o.reason, "")
			}
		})
	}
}

// contract: M7
func TestCertificateLeavesAcceptOfAStuckAPI(t *testing.T) {
	for name, o := range obstacles() {
		t.Run(name, func(t *testing.T) {
			w, api, stolen := start(t, emulator.Version2026100), payments(accept("stolen", "good")), ca("stolen", forCallers)
			w.apply(stolen, ca("good", forCallers), api, openAPI())
			w.always = func() { w.wantCall("good", http.StatusOK) }
			o.add(w, api)
			w.edit(api, func() { api.Spec.ForProvider.Policies[0] = accept("good") })
			w.wantCall("stolen", http.StatusUnauthorized)

			framework.Must(w.t, w.Kube.Delete(t.Context(), stolen))
			w.wantNoAcceptedWrite()
			w.wantOpenCall("stolen", http.StatusUnauthorized)
		})
	}
}

// contract: M7
func TestWithdrawalKeepsTheRestOfTheAPI(t *testing.T) {
	w, partners, api := start(t, emulator.Version2026100), ca("partners", forCallers), payments(headerFromSecret("backend"))
	secret := &corev1.Secret{ObjectMeta: named("backend"), Data: map[string][]byte{"key": []byte("a-backend-key")}}
	w.Add(secret)
	partners.Spec.ForProvider.Certificate = new(certtest.CA("stolen"))
	policy := accept("partners")
	policy.Params.Raw = []byte(`{"accept":[{"ca":"partners","match":{"dnsSANs":["caller"]}}],"onFailureStatusCode":403}`)
	api.Spec.ForProvider.Context, api.Spec.ForProvider.Operations[0].Policies = "/payments/$version", []v1alpha1.Policy{policy}
	w.apply(partners, api)
	w.wantCall("stolen", http.StatusOK)

	framework.Must(w.t, w.Kube.Delete(t.Context(), secret))
	w.setSource(partners, certtest.CA("one")+certtest.CA("two"))
	w.wantProblem(api, v1alpha1.ReasonValueSecretMissing, "")
	w.wantCall("stolen", http.StatusForbidden)
	for _, issuer := range []string{"one", "two"} {
		w.wantCall(issuer, http.StatusOK)
		if got := w.Gateway.CallWith(emulator.RestAPIs, "payments", "", emulator.WithCertificate(certtest.Issued(issuer, "other", in(2090)))); got.Status != http.StatusForbidden {
			t.Errorf("a caller outside the match gets %+v", got)
		}
	}

	w.Add(&corev1.Secret{ObjectMeta: named("backend"), Data: secret.Data})
	w.settle()
	w.wantReady(api, partners)
	w.wantEntries(2)
}

// contract: M7
func TestMissingSuccessor(t *testing.T) {
	for name, others := range map[string][]string{"Alone": nil, "BesideAnother": {"good"}} {
		t.Run(name, func(t *testing.T) {
			w, api := start(t, emulator.Version2026100), payments(accept(slices.Concat([]string{"stolen"}, others)...))
			stolen := ca("stolen", forCallers)
			w.apply(stolen, ca("good", forCallers), ca("strangers", forCallers), api, openAPI())
			w.always = func() {
				w.wantCall("strangers", http.StatusUnauthorized)
				for _, issuer := range others {
					w.wantCall(issuer, http.StatusOK)
				}
			}
			w.edit(api, func() { api.Spec.ForProvider.Policies[0] = accept(slices.Concat([]string{"successor"}, others)...) })
			w.wantProblem(api, v1alpha1.ReasonCertificateMissing, `"successor"`)
			w.settle()
			w.wantCall("stolen", http.StatusUnauthorized)
			w.wantNoAcceptedWrite()

			w.setSource(stolen, certtest.CA("stolen#2"))
			w.wantOpenCall("stolen", http.StatusUnauthorized)
			w.wantCall("stolen#2", http.StatusUnauthorized)

			w.apply(ca("successor", forCallers))
			w.wantReady(api)
			w.wantCall("successor", http.StatusOK)
		})
	}
}

// contract: M7
func TestSuccessorThatNeverArrives(t *testing.T) {
	w, _, api := startWithCallers(t, certtest.CA("stolen"))
	successor := ca("successor", forCallers)
	successor.Spec.ForProvider.Certificate = new("no PEM")
	w.applyWithEdit(api, accept("successor"), successor)
	w.settle()
	w.wantProblem(api, v1alpha1.ReasonCertificatePending, `"successor"`)
	w.wantCall("stolen", http.StatusUnauthorized)
}

// applyWithEdit adds a Certificate and changes the API's policy in one commit. The API is reconciled first.
func (w *world) applyWithEdit(api *v1alpha1.RestApi, policy v1alpha1.Policy, c *v1alpha1.Certificate) {
	w.t.Helper()
	w.add(c)
	framework.Must(w.t, w.Kube.Get(w.t.Context(), keyOf(api), api))
	api.Spec.ForProvider.Policies[0] = policy
	api.Generation++
	framework.Must(w.t, w.Kube.Update(w.t.Context(), api))
	w.Reconcile["RestApi"](keyOf(api))
	w.Advance(10 * time.Second)
	w.always()
	w.settle()
}

// contract: M7
func TestSuccessorWithTheSameCARefusesNoCall(t *testing.T) {
	for name, stuck := range map[string]bool{"Applied": false, "Stuck": true} {
		t.Run(name, func(t *testing.T) {
			w, _, api := startWithCallers(t, certtest.CA("stolen")+certtest.CA("good"))
			w.always = func() { w.wantCall("good", http.StatusOK) }
			if stuck {
				w.edit(api, func() { refuseEdit(&api.Spec.ForProvider) })
			}
			w.applyWithEdit(api, accept("good"), ca("good", forCallers))
			w.wantCall("stolen", http.StatusUnauthorized)
		})
	}
}

// contract: M7
func TestStuckAPIIsUndeployed(t *testing.T) {
	w, _, api := startWithCallers(t, certtest.CA("stolen"))
	w.edit(api, func() {
		refuseEdit(&api.Spec.ForProvider)
		api.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed)
	})
	w.wantCall("stolen", http.StatusNotFound)
	w.wantNoAcceptedWrite()
}

// contract: M7
func TestStuckAPIWhoseSpecNamesNoCA(t *testing.T) {
	for name, policies := range map[string][]v1alpha1.Policy{"WithoutAccept": {accept()}, "WithoutPolicy": nil} {
		t.Run(name, func(t *testing.T) {
			w, partners, api := startWithCallers(t, certtest.CA("stolen")+certtest.CA("good"))
			w.always = func() { w.wantCall("good", http.StatusOK) }
			w.edit(api, func() {
				refuseEdit(&api.Spec.ForProvider)
				api.Spec.ForProvider.Policies = policies
			})
			w.setSource(partners, certtest.CA("good"))
			w.wantCall("stolen", http.StatusUnauthorized)
		})
	}
}

// contract: M7, X11
func TestCertificateIsNotReadyWhileAnAPIKeepsARemovedCA(t *testing.T) {
	for name, hold := range map[string]func(w *world, api *v1alpha1.RestApi) (release func()){
		"Paused": func(w *world, api *v1alpha1.RestApi) func() {
			w.edit(api, func() { api.Annotations[meta.AnnotationKeyReconciliationPaused] = "true" })
			return func() { w.edit(api, func() { delete(api.Annotations, meta.AnnotationKeyReconciliationPaused) }) }
		},
		"WithoutUpdate": func(w *world, api *v1alpha1.RestApi) func() {
			w.edit(api, func() {
				api.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionDelete}
				api.Spec.ForProvider.Policies = append(api.Spec.ForProvider.Policies, headerFromSecret("none"))
			})
			return func() {
				w.edit(api, func() { api.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll} })
			}
		},
		"EveryUpdateRefused": func(w *world, api *v1alpha1.RestApi) func() {
			mend := w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusBadRequest, "refused")))
			return func() {
				w.wantProblem(api, v1alpha1.ReasonRefused, "")
				if synced := api.GetCondition(xpv2.TypeSynced); !strings.Contains(synced.Message, "removed client CA") {
					w.t.Errorf("Synced is %+v", synced)
				}
				mend()
				w.settle()
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, partners, api := startWithCallers(t, certtest.CA("stolen")+certtest.CA("good"))
			w.always = func() { w.wantCall("good", http.StatusOK) }
			release := hold(w, api)
			w.setSource(partners, certtest.CA("good"))
			w.settle()
			w.wantCall("stolen", http.StatusOK)
			w.wantProblem(partners, v1alpha1.ReasonCertificateInUse, "1 API (payments)")
			w.wantProblem(partners, v1alpha1.ReasonCertificateInUse, "calls can still pass")
			w.wantPending(partners, true)

			release()
			w.wantCall("stolen", http.StatusUnauthorized)
			w.wantReady(partners)
			w.wantPending(partners, false)
		})
	}
}

// A blocked API is retried when a Certificate that its spec names changes. This spec names none.
//
// contract: M7
func TestWithdrawalEndsTheBackOff(t *testing.T) {
	w, partners, api := startWithCallers(t, certtest.CA("stolen")+certtest.CA("good"))
	w.edit(api, func() {
		refuseEdit(&api.Spec.ForProvider)
		api.Spec.ForProvider.Policies = nil
	})
	m := w.schedule()
	m.WantLongBackoff(api)
	w.setSource(partners, certtest.CA("good"))
	m.Run(10 * time.Second)
	w.wantCall("stolen", http.StatusUnauthorized)
	w.wantCall("good", http.StatusOK)
}

// contract: M7
func TestWithdrawalFromAnAPIThatLostItsAnnotations(t *testing.T) {
	w, partners, api := startWithCallers(t, certtest.CA("stolen")+certtest.CA("good"))
	w.always = func() { w.wantCall("good", http.StatusOK) }
	w.edit(api, func() { refuseEdit(&api.Spec.ForProvider) })
	stored, _ := w.Gateway.API("payments")
	stored.Document["metadata"] = map[string]string{"name": "payments"}
	delete(stored.Document, "status")
	if status, body := w.Gateway.Do(http.MethodPut, "/rest-apis/payments", stored.Document); status != http.StatusOK {
		t.Fatal(body)
	}
	w.setSource(partners, certtest.CA("good"))
	w.wantCall("stolen", http.StatusUnauthorized)
	w.wantEntries(1)
}

// contract: M7
func TestWithdrawalErasesNoFieldOfAnImport(t *testing.T) {
	w, partners, api := start(t, emulator.Version2026100), ca("partners", forCallers), payments(accept("partners"))
	partners.Spec.ForProvider.Certificate = new(certtest.CA("stolen"))
	w.apply(partners)
	w.wantReady(partners)
	if status, body := w.Gateway.Do(http.MethodPost, "/rest-apis", json.RawMessage(`{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": {"name": "payments"},
		"spec": {"displayName": "Payments", "version": "v1.0", "context": "/payments", "operations": [{"method": "GET", "path": "/"}], "upstream": {"main": {"url": "http://plain.example.org"}},
		"policies": [{"name": "mtls-auth", "version": "v1", "params": {"accept": [{"ca": "`+partners.Status.AtProvider.Name+`"}]}}]}}`)); status != http.StatusCreated {
		t.Fatal(body)
	}
	w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet, Kind: emulator.RestAPIs, ID: "payments"}, emulator.Rewrite(func(api map[string]any) {
		framework.Must(w.t, unstructured.SetNestedField(api, "on", "spec", "firewall"))
	})))
	meta.SetExternalName(api, "payments")
	api.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate}
	w.apply(api)
	w.edit(api, func() {
		refuseEdit(&api.Spec.ForProvider)
		api.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	})
	w.setSource(partners, certtest.CA("good"))
	w.wantCall("stolen", http.StatusOK)
	w.wantProblem(api, v1alpha1.ReasonRefused, "spec.firewall")
	w.wantPending(partners, true)

	w.edit(api, func() { api.Spec.UnknownFields = v1alpha1.UnknownFieldsErase })
	w.wantCall("stolen", http.StatusUnauthorized)
	w.wantCall("good", http.StatusOK)
}
