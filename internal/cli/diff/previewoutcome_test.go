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
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// wantOutput runs diff. Without texts, it wants no output and exit code 0.
func (w *world) wantOutput(manifests string, texts ...string) {
	w.t.Helper()
	got := clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube, Stdin: manifests}, "-f", "-")
	ok := got.Code == min(len(texts), 1) && (len(texts) > 0 || got.Stdout == "")
	for _, text := range texts {
		ok = ok && strings.Contains(got.Stdout, text)
	}
	if !ok {
		w.t.Errorf("want %q, got %+v", texts, got)
	}
}

// contract: G1
func TestEndOfAnOverlap(t *testing.T) {
	const subscription = "replacementPolicy: ZeroDowntime, forProvider: {apiId: books, applicationId: shop}"
	for name, tc := range map[string]struct {
		generation                    emulator.Generation
		kind, spec, policy, secretKey string
	}{
		"ApiKey":              {emulator.Legacy, "ApiKey", "forProvider: {parent: {kind: RestApi, id: books}}", "api-key-auth, params: {key: X-API-Key, in: header}", "apiKey"},
		"SubscriptionLegacy":  {emulator.Legacy, "Subscription", subscription, "subscription-validation", "token"},
		"SubscriptionInPlace": {emulator.InPlace, "Subscription", subscription, "subscription-validation", "token"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := func(rotation, overlap string) string {
				return resourceYAML("RestApi", "books", "", apiSpec("books", ", policies: [{version: v1, name: "+tc.policy+"}]")) + withAPIVersion(fmt.Sprintf(`---
kind: %s
metadata: {name: shop, annotations: {gateway.apiplatform.crossplane.io/rotate-token: %s}}
spec: {rotation: {overlap: %s}, writeConnectionSecretToRef: {name: shop}, %s}
`, tc.kind, rotation, overlap, tc.spec))
			}
			w := newWorld(t, tc.generation)
			// diff and the controller of Subscription go by the real clock.
			w.SetTime(time.Now().Add(-24 * time.Hour))
			published := func() string { return credentialIn(t.Context(), w.Kube, "default", "shop", tc.secretKey) }
			w.apply(files("first", "72h"))
			w.settle()
			old := published()
			oldWorks := func() bool { return w.Gateway.CallWith("rest-apis", "books", old).Status == http.StatusOK }

			w.apply(files("second", "72h"))
			w.reconcileUntil(tc.kind, "shop", func() bool { return published() != old && oldWorks() })
			w.wantOutput(files("second", "72h"))
			w.wantOutput(files("second", "0s"), tc.kind+" default/shop: update\n", "the overlap ends")

			w.apply(files("second", "0s"))
			w.reconcileUntil(tc.kind, "shop", func() bool { return !oldWorks() })
			w.wantOutput(files("second", "0s"))
		})
	}
}

// contract: G1
func TestTakeover(t *testing.T) {
	const subscription = "forProvider: {apiId: books, applicationId: shop, subscriptionTokenSecretRef: {name: values}"
	for name, tc := range map[string]struct {
		generation         emulator.Generation
		kind, spec, change string
	}{
		"Plan":                {emulator.Legacy, "SubscriptionPlan", "forProvider: {planName: Gold}", ""},
		"SubscriptionLegacy":  {emulator.Legacy, "Subscription", subscription + "}", ""},
		"SubscriptionInPlace": {emulator.InPlace, "Subscription", subscription + "}", ""},
		"SubscriptionRevoked": {emulator.Legacy, "Subscription", subscription + ", status: REVOKED}", `status: "ACTIVE" -> "REVOKED"`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, tc.generation), liveSecret+resourceYAML(tc.kind, "shop", "", tc.spec)
			w.EditConfig(func(c *v1alpha1.ClusterProviderConfig) { c.Spec.Ownership = v1alpha1.OwnershipExclusive })
			w.Gateway.AddAPI("books")
			s, _ := w.Gateway.AddSubscription(emulator.Subscription{APIID: "books", ApplicationID: "shop"}, "SECRET-1")
			gold, _ := w.Gateway.AddPlan("Gold")
			id := map[string]string{"Subscription": s.ID, "SubscriptionPlan": gold.ID}[tc.kind]

			w.wantOutput(files, tc.kind+" default/shop: update\n", "takes over", id, tc.change)
			w.apply(files)
			w.settle()
			if got := w.get(tc.kind, "shop").CommonStatus().ID; got != id {
				t.Errorf("the resource owns %q, want %q", got, id)
			}
			w.wantOutput(files)
		})
	}
}
