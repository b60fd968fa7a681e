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

package diff

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// credentialOf returns the token or key in a resource's Secret, or "".
func (w *world) credentialOf(kind, name string) string {
	mg := w.get(kind, name)
	if mg == nil {
		return ""
	}
	secret, key := ownCredential(mg)
	if secret == "" {
		secret, key = connectionsecret.Name(mg), map[string]string{v1alpha1.SubscriptionKind: "token", v1alpha1.ApiKeyKind: "apiKey"}[kind]
	}
	return credentialIn(w.t.Context(), w.Kube, "default", secret, key)
}

// passes calls the API books.
func (w *world) passes(credential string) bool {
	return w.Gateway.CallWith("rest-apis", "books", credential).Status == http.StatusOK
}

// backUp saves the Secrets, Subscriptions and ApiKeys. Its result puts them back, and restarts the provider.
func (w *world) backUp() (restore func(withStatus bool)) {
	ours := v1alpha1.SchemeGroupVersion.String()
	saved := slices.Concat(w.list("v1", kindSecret), w.list(ours, v1alpha1.SubscriptionKind), w.list(ours, v1alpha1.ApiKeyKind))
	// After a restore, the provider compares a token's age with the gateway's times. So the backup needs the
	// gateway's clock in place of the real clock of subscriptionKind.
	for _, o := range saved {
		for _, path := range [][]string{{"metadata", "annotations", v1alpha1.AnnotationTokenIssuedAt}, {"status", "atProvider", "tokenIssuedAt"}} {
			if issued, _ := time.Parse(time.RFC3339, textAt(o.Object, path...)); issued.After(w.Now()) {
				framework.Must(w.t, unstructured.SetNestedField(o.Object, w.Now().Add(-time.Hour).Format(time.RFC3339), path...))
			}
		}
	}
	return func(withStatus bool) {
		for _, o := range saved {
			now := o.DeepCopy()
			framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(now), now))
			if withStatus && now.GetResourceVersion() == o.GetResourceVersion() {
				continue
			}
			status := o.Object["status"]
			o.SetResourceVersion(now.GetResourceVersion())
			if framework.Must(w.t, w.Kube.Update(w.t.Context(), &o)); o.GetKind() == kindSecret {
				continue
			}
			if o.Object["status"] = status; !withStatus {
				o.Object["status"] = fields{}
			}
			typed, _ := w.Kube.Scheme().New(o.GroupVersionKind())
			framework.Must(w.t, json.Unmarshal([]byte(compact(o.Object)), typed))
			framework.Must(w.t, w.Kube.Status().Update(w.t.Context(), typed.(client.Object)))
		}
		w.Restart()
		w.restored = true
	}
}

// A holder is the resource "shop", which has a credential for the API books.
type holder struct {
	kind, policy, forProvider string
	// suspend and expire are edits for files.
	suspend, expire []string
}

func holders() map[string]holder {
	const past = "expiresAt: '2020-01-01T00:00:00Z', "
	token := holder{
		kind: v1alpha1.SubscriptionKind, policy: "subscription-validation, version: v1", forProvider: "apiId: books, subscriptionPlanName: Gold, applicationId: shop",
		suspend: []string{"apiId:", "status: REVOKED, apiId:"}, expire: []string{"writeConn", past + "writeConn"},
	}
	key := holder{
		kind: v1alpha1.ApiKeyKind, policy: "api-key-auth, version: v1, params: {key: X-API-Key, in: header}", forProvider: "parent: {kind: RestApi, id: books}",
		suspend: []string{"writeConn", "suspended: true, writeConn"}, expire: []string{"parent:", past + "parent:"},
	}
	ownToken, ownKey := token, key
	ownToken.forProvider += ", subscriptionTokenSecretRef: {name: values, key: shop}"
	ownKey.forProvider += ", apiKeySecretRef: {name: values, key: shop}"
	return map[string]holder{"GeneratedToken": token, "OwnToken": ownToken, "GeneratedKey": key, "OwnKey": ownKey}
}

// files returns the holder with its Secret, plans and API. Each edit has pairs of an old and a new text.
func (h holder) files(edits ...[]string) string {
	return strings.NewReplacer(slices.Concat(edits...)...).Replace(documents([]string{
		"{kind: Secret, apiVersion: v1, metadata: {name: values}, stringData: {shop: SECRET-4567890123456789012345678901234567890-first}}",
		planLine("gold", "Gold"), planLine("silver", "Silver"),
		"{kind: RestApi, metadata: {name: books}, spec: {" + apiSpec("books", ", subscriptionPlans: [Gold, Silver], policies: [{name: "+h.policy+"}]") + "}}",
		fmt.Sprintf("{kind: %s, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {%s}}}", h.kind, h.forProvider),
	}))
}

func annotating(key, value string) []string {
	return []string{"metadata: {name: shop}", fmt.Sprintf("metadata: {name: shop, annotations: {%s: %q}}", key, value)}
}

func leaking(value string) []string {
	return annotating(v1alpha1.AnnotationLeaked, leak.Fingerprint(value))
}

// eachHolder runs a test for each holder, whose files are applied, and whose credential is value.
func eachHolder(t *testing.T, name string, test func(w *world, h holder, value string)) {
	t.Helper()
	for holderName, h := range holders() {
		for gatewayName, generation := range map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace} {
			if h.kind == v1alpha1.ApiKeyKind && generation == emulator.Legacy {
				continue // The generations treat keys alike.
			}
			t.Run(name+"/"+holderName+"/"+gatewayName, func(t *testing.T) {
				t.Parallel()
				w := newWorld(t, generation)
				w.sync("", h.files())
				value := w.credentialOf(h.kind, "shop")
				if !w.passes(value) || w.passes("wrong") {
					t.Fatal("the router does not tell the credential from a wrong one")
				}
				test(w, h, value)
			})
		}
	}
}

// needsTokenCheck reports whether diff may leave a result open: after a leak or a restore, the provider learns
// only by a write which token the gateway has.
func (w *world) needsTokenCheck(r Result) bool {
	s, ok := w.get(r.Kind, r.Name).(*v1alpha1.Subscription)
	return ok && r.Action == Unknown && (w.restored || len(s.Status.Leaks) > 0)
}

// play returns the prediction for a holder, after it has compared that with what the provider does.
func (w *world) play(h holder, files string) Result {
	w.t.Helper()
	name := h.kind + "/shop"
	r := w.predict(files)[name]
	write := w.sync("", files)[name]
	if outcome := outcomeOf(w.get(h.kind, "shop"), write); outcome != claimOf(r) && !w.needsTokenCheck(r) {
		w.t.Errorf("the outcome is %q, but diff predicted %+v", outcome, r)
	}
	return r
}

// comesBack reports whether the manual's list after a restore shows a result as an undone withdrawal.
func comesBack(r Result) bool {
	activates := slices.ContainsFunc(r.Changes, func(c Change) bool { return c.To == "ACTIVE" })
	return r.Action == Create || activates && r.Action != Unknown
}

// contract: G1, S46
func TestARebuildWithItsSecretsIsUnchanged(t *testing.T) {
	for _, holderName := range []string{"GeneratedToken", "OwnToken"} {
		for name, policy := range map[string]string{"NoPolicy": "", "Never": "replacementPolicy: Never, ", "ZeroDowntime": "replacementPolicy: ZeroDowntime, "} {
			t.Run(holderName+"/"+name, func(t *testing.T) {
				t.Parallel()
				w, h := newWorld(t, emulator.Legacy), holders()[holderName]
				files := h.files([]string{"writeConn", policy + "writeConn"})
				w.sync("", files)
				value := w.credentialOf(h.kind, "shop")
				w.loseSubscription("shop")

				if r := w.predict(files)["Subscription/shop"]; r.Action != Unchanged {
					t.Errorf("diff predicts %+v, want %s", r, Unchanged)
				}
				if w.sync("", files); w.credentialOf(h.kind, "shop") != value || !w.passes(value) {
					t.Error("the rebuild has changed the token")
				}
			})
		}
	}
}

// loseSubscription removes a Subscription unseen by the provider, and leaves its connection Secret without an owner.
func (w *world) loseSubscription(name string) {
	w.t.Helper()
	cr, secret := w.get(v1alpha1.SubscriptionKind, name), &corev1.Secret{}
	cr.SetFinalizers(nil)
	framework.Must(w.t, w.Kube.Update(w.t.Context(), cr))
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), cr))
	framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(cr), secret))
	secret.OwnerReferences = nil
	framework.Must(w.t, w.Kube.Update(w.t.Context(), secret))
	w.Restart()
}

// contract: G1
func TestLeaksAndRestores(t *testing.T) {
	eachHolder(t, "Leak", func(w *world, h holder, value string) {
		files := h.files(leaking(value))
		if r := w.play(h, files); !strings.Contains(fmt.Sprint(r.Notes), "has leaked, so it stops working") || w.passes(value) {
			w.t.Errorf("the leaked value passes: %t, and diff predicted %+v", w.passes(value), r)
		}
		w.play(h, files)
		w.play(h, h.files(leaking(value), []string{"-first", "-second"}))
	})
	for name, withStatus := range map[string]bool{"WithStatus": true, "WithoutStatus": false} {
		eachHolder(t, "LeakIsReportedAgain"+name, func(w *world, h holder, value string) {
			restore, files := w.backUp(), h.files(leaking(value))
			w.sync("", files)
			restore(withStatus)
			// The manual asks for this if a replacement has given a subscription a new ID.
			w.EditConfig(func(c *configs.ClusterProviderConfig) { c.Spec.Ownership = configs.OwnershipExclusive })
			if r := w.play(h, files); comesBack(r) || r.Resumes || w.passes(value) {
				w.t.Errorf("the leaked value passes: %t, and diff predicted %+v", w.passes(value), r)
			}
		})
		eachHolder(t, "LeakIsForgotten"+name, func(w *world, h holder, value string) {
			restore := w.backUp()
			w.sync("", h.files(leaking(value)))
			restore(withStatus)
			// A replaced subscription is created again, but with a new token.
			if r := w.play(h, h.files()); w.passes(value) && !(comesBack(r) && r.Resumes) {
				w.t.Errorf("the leaked value passes, but diff predicted %+v", r)
			}
		})
		eachHolder(t, "OldLeakHidesNoSuspension"+name, func(w *world, h holder, value string) {
			replaced := append(leaking(value), "-first", "-second")
			w.sync("", h.files(replaced))
			restore, value := w.backUp(), w.credentialOf(h.kind, "shop")
			w.sync("", h.files(replaced, h.suspend))
			restore(withStatus)
			if r := w.play(h, h.files(replaced)); !comesBack(r) || !r.Resumes || !w.passes(value) {
				w.t.Errorf("the suspended value passes: %t, and diff predicted %+v", w.passes(value), r)
			}
		})
	}
}

// contract: G5
func TestLeakOfAnAccess(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.offer(teamYAML + productYAML + homeYAML)
	sum := leak.Fingerprint(w.credentialOf(v1alpha1.SubscriptionKind, "home-subscription"))
	files := strings.Replace(homeYAML, "{name: home}", fmt.Sprintf("{name: home, annotations: {%s: %q}}", v1alpha1.AnnotationLeaked, sum), 1)
	if got := w.predict(files); got["APIAccess/home"].Action != Suspend {
		t.Errorf("got %+v", got)
	}
}

// contract: G5
func TestVetoOnAPausedAccess(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.offer(teamYAML + productYAML + homeYAML)
	w.offer(strings.Replace(homeYAML, "{name: home}", "{name: home, annotations: {crossplane.io/paused: 'true'}}", 1))
	denied := productYAML + "  denials: [{namespace: default, name: home, plan: free}]\n"
	predicted := suspendedIn(w.predict(denied))
	w.offer(denied)
	if got := w.lockedOut("rest-apis", "token", "apiId", "default/home"); len(got) != 1 || !slices.Equal(got, predicted) {
		t.Errorf("the router refuses %v, and diff predicted %v", got, predicted)
	}
	// After a restore, users compare the cluster's own managed resources. This one's spec is still active.
	stored := w.list(v1alpha1.SchemeGroupVersion.String(), v1alpha1.SubscriptionKind)[0]
	if got := outcomes(w.predict(compact(stored.Object))); len(got) > 0 {
		t.Errorf("a Subscription under a veto gives %v", got)
	}
}
