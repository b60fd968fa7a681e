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

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// contract: A17
func TestWaitingDeletionNamesItsFinalizer(t *testing.T) {
	t.Parallel()
	for _, g := range []grantor{tokenGrantor(false), keyGrantor(false), apiGrantor(), caGrantor()} {
		t.Run(g.kind, func(t *testing.T) {
			w := newAccessWorld(t, g, false)
			writes := w.GatewayWrites()
			w.holdDeletion()
			for _, condition := range []xpv2.ConditionType{xpv2.TypeReady, v1alpha1.TypeApplied, v1alpha1.TypeReconciling} {
				w.wantCondition(condition, xpv2.ReasonDeleting, heldBy)
			}
			if finding := w.diagnose(); !strings.Contains(finding, heldBy) || strings.Contains(finding, "provider runs") {
				t.Errorf("doctor says %q", finding)
			}
			version, events := w.resource().GetResourceVersion(), len(w.Events.All())
			if w.apply(); w.GatewayWrites() != writes || w.resource().GetResourceVersion() != version || len(w.Events.All()) != events {
				t.Errorf("the wait causes %d writes, the version %s after %s, and the events %v", w.GatewayWrites()-writes, w.resource().GetResourceVersion(), version, w.Events.All()[events:])
			}

			w.releaseDeletion()
			if w.applyAndRun(5 * time.Second); w.resource() != nil {
				t.Errorf("the deletion does not follow the finalizer: %s", w.conditions())
			}
			w.wantPasses(false)
		})
	}
}

// contract: A17
func TestWaitingDeletionFollowsItsInputs(t *testing.T) {
	t.Parallel()
	for _, g := range []grantor{tokenGrantor(false).inPlace(), keyGrantor(false)} {
		t.Run(g.kind, func(t *testing.T) {
			w := newAccessWorld(t, g, false)
			w.holdDeletion()
			w.change(fmt.Sprintf(`{metadata: {annotations: {%s: now}}}`, v1alpha1.AnnotationRotateToken))
			w.wantPasses(false)
			w.credential = w.published()
			w.wantPasses(true)

			expiry := fmt.Sprintf(`{expiresAt: %q}`, w.Now().Add(4*time.Minute).Format(time.RFC3339))
			if g.kind == v1alpha1.ApiKeyKind {
				expiry = "{forProvider: " + expiry + "}"
			}
			w.change("{spec: " + expiry + "}")
			w.wantPasses(true)
			w.applyAndRun(62 * time.Second)
			w.wantPasses(false)
			if n := w.manager.PendingWithdrawals(); n != 0 {
				t.Errorf("%d withdrawals are pending: %s", n, w.conditions())
			}
		})
	}
}

// contract: A17
func TestWaitingDeletionCreatesAndOpensNothing(t *testing.T) {
	t.Parallel()
	changing := func(patches ...string) func(*accessWorld) {
		return func(w *accessWorld) {
			for _, p := range patches {
				w.change(p)
			}
		}
	}
	leaking := func(w *accessWorld) {
		w.change(fmt.Sprintf(`{metadata: {annotations: {%s: %q}}}`, v1alpha1.AnnotationLeaked, leak.Fingerprint(w.credential)))
		w.wantPasses(false)
		w.credential = w.published()
	}
	addingCA := func(w *accessWorld) {
		w.change(fmt.Sprintf(`{spec: {forProvider: {certificate: %q}}}`, certtest.CA(w.issuer)+certtest.CA("next")))
		w.wantPasses(true)
		w.issuer = "next"
	}
	for name, tc := range map[string]struct {
		of     grantor
		change func(*accessWorld)
	}{
		"ResumedToken":  {tokenGrantor(false), changing(`{spec: {forProvider: {status: INACTIVE}}}`, `{spec: {forProvider: {status: ACTIVE}}}`)},
		"ResumedKey":    {keyGrantor(false), changing(`{spec: {suspended: true}}`, `{spec: {suspended: false}}`)},
		"LeakedToken":   {tokenGrantor(false), leaking},
		"LeakedInPlace": {tokenGrantor(false).inPlace(), leaking},
		"LeakedKey":     {keyGrantor(false), leaking},
		"LostToken":     {tokenGrantor(false), func(w *accessWorld) { w.Gateway.DeleteSubscription(w.resource().CommonStatus().ID) }},
		"LostAPI":       {apiGrantor(), func(w *accessWorld) { w.Gateway.DeleteAPI("books") }},
		"AddedCA":       {caGrantor(), addingCA},
		"Redeployed":    {apiGrantor(), changing(`{spec: {forProvider: {deploymentState: undeployed}}}`, `{spec: {forProvider: {deploymentState: deployed}}}`)},
		"Unprotected":   {apiGrantor(), changing(`{spec: {forProvider: {`+checksTokens[1:]+`}}}`, `{spec: {forProvider: {policies: null}}}`)},
	} {
		t.Run(name, func(t *testing.T) {
			w := newAccessWorld(t, tc.of, false)
			w.holdDeletion()
			tc.change(w)
			w.apply()
			w.wantPasses(false)
			w.wantCondition(v1alpha1.TypeReconciling, xpv2.ReasonDeleting, heldBy)
			if strings.Contains(w.conditions(), "managementPolicies") {
				t.Errorf("the conditions blame the management policies: %s", w.conditions())
			}
		})
	}
}

// contract: A17
func TestHeldCAHoldsUpNoRemoval(t *testing.T) {
	t.Parallel()
	w := newAccessWorld(t, caGrantor(), false)
	w.holdDeletion()
	w.change(fmt.Sprintf(`{spec: {forProvider: {certificate: %q}}}`, certtest.CA(w.issuer)+certtest.CA("next")))
	w.wantCondition(v1alpha1.TypeApplied, xpv2.ReasonDeleting, "would let more calls pass")
	w.change(fmt.Sprintf(`{spec: {forProvider: {certificate: %q}}}`, certtest.CA("next")))
	w.wantPasses(false)
}

// The runtime removes its finalizer at once if it may not delete, and the resource may have a successor by now.
//
// contract: A17
func TestOrphanThatWaitsSaysThatItAppliesNothing(t *testing.T) {
	t.Parallel()
	w := newAccessWorld(t, tokenGrantor(false), false)
	w.change(`{spec: {managementPolicies: [Observe, Create, Update]}}`)
	w.holdDeletion()
	w.change(`{spec: {forProvider: {status: REVOKED}}}`)
	w.wantPasses(true)
	w.wantNotEnded()
	w.wantCondition(v1alpha1.TypeApplied, xpv2.ReasonDeleting, "add Delete")
	w.change(`{spec: {managementPolicies: ["*"]}}`)
	w.wantPasses(false)
}

// contract: A17
func TestDeletionThatWaitsForUsers(t *testing.T) {
	t.Parallel()
	const sendsSecret = `, policies: [{name: set-headers, version: v1, params: {request: {headers: [{name: A, value: '{{ secret "shared" }}'}]}}}]`
	for _, tc := range []struct {
		grantor
		edit      func(w *accessWorld)
		isApplied func(w *accessWorld) bool
	}{{
		grantor: grantor{kind: v1alpha1.SubscriptionPlanKind, name: "gold", api: "books", manifests: documents([]string{booksLine(""),
			`{kind: SubscriptionPlan, metadata: {name: gold}, spec: {forProvider: {planName: Gold}}}`,
			`{kind: Subscription, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {apiId: books, subscriptionPlanIdRef: {name: gold}}}}`})},
		edit:      func(w *accessWorld) { w.change(`{spec: {forProvider: {status: INACTIVE}}}`) },
		isApplied: func(w *accessWorld) bool { return w.Gateway.Plans()[0].Status == "INACTIVE" },
	}, {
		grantor: grantor{kind: v1alpha1.ManagedSecretKind, name: "shared", api: "books", manifests: documents([]string{booksLine(sendsSecret),
			`{kind: Secret, apiVersion: v1, metadata: {name: values}, data: {value: b2xk}}`,
			`{kind: ManagedSecret, metadata: {name: shared}, spec: {forProvider: {valueSecretRef: {name: values, key: value}}}}`})},
		edit: func(w *accessWorld) {
			w.edit("Secret/values", `{data: {value: bmV3}}`)
			w.apply()
		},
		isApplied: func(w *accessWorld) bool { return w.Gateway.Secrets()[0].Value == "new" },
	}} {
		t.Run(tc.kind, func(t *testing.T) {
			w := newAccessWorld(t, tc.grantor, false)
			framework.Must(t, w.Kube.Delete(t.Context(), w.resource()))
			w.apply()
			restore := w.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.Status(http.StatusBadGateway, "restarting")))
			w.apply()
			w.wantCondition(v1alpha1.TypeApplied, v1alpha1.ReasonGatewayUnavailable, "")
			restore()
			w.apply()
			w.wantCondition(v1alpha1.TypeReconciling, xpv2.ReasonDeleting, "in use")
			if finding := w.diagnose(); !strings.Contains(finding, "in use") {
				t.Errorf("doctor says %q", finding)
			}
			if tc.edit(w); !tc.isApplied(w) {
				t.Errorf("the edit is not applied: %s", w.conditions())
			}
		})
	}
}
