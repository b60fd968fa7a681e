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

package scheduling_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// contract: A17
func TestWaitingDeletionNamesItsFinalizer(t *testing.T) {
	t.Parallel()
	for _, g := range []grantor{tokenGrantor(), keyGrantor(), apiGrantor(), caGrantor()} {
		t.Run(g.kind, func(t *testing.T) {
			w := newWorld(t, g)
			writes := w.GatewayWrites()
			w.holdDeletion()
			for _, condition := range []xpv2.ConditionType{xpv2.TypeReady, v1alpha1.TypeApplied, v1alpha1.TypeReconciling} {
				w.wantCondition(condition, xpv2.ReasonDeleting, heldBy)
			}
			version, events := w.resource().GetResourceVersion(), len(w.Events.All())
			if w.runPolls(); w.GatewayWrites() != writes || w.resource().GetResourceVersion() != version || len(w.Events.All()) != events {
				t.Errorf("the wait causes %d writes, the version %s after %s, and the events %v", w.GatewayWrites()-writes, w.resource().GetResourceVersion(), version, w.Events.All()[events:])
			}

			w.releaseDeletion()
			if w.Run(5 * time.Second); w.resource() != nil {
				t.Errorf("the deletion does not follow the finalizer: %s", w.conditions())
			}
			w.wantPasses(false)
		})
	}
}

// contract: A17
func TestWaitingDeletionFollowsItsInputs(t *testing.T) {
	t.Parallel()
	for _, g := range []grantor{tokenGrantor().inPlace(), keyGrantor()} {
		t.Run(g.kind, func(t *testing.T) {
			w := newWorld(t, g)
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
			w.Run(62 * time.Second)
			w.wantPasses(false)
			if n := w.PendingWithdrawals(); n != 0 {
				t.Errorf("%d withdrawals are pending: %s", n, w.conditions())
			}
		})
	}
}

// contract: A17
func TestWaitingDeletionCreatesAndOpensNothing(t *testing.T) {
	t.Parallel()
	changing := func(patches ...string) func(*world) {
		return func(w *world) {
			for _, p := range patches {
				w.change(p)
			}
		}
	}
	leaking := func(w *world) {
		w.change(fmt.Sprintf(`{metadata: {annotations: {%s: %q}}}`, v1alpha1.AnnotationLeaked, leak.Fingerprint(w.credential)))
		w.wantPasses(false)
		w.credential = w.published()
	}
	addingCA := func(w *world) {
		w.change(fmt.Sprintf(`{spec: {forProvider: {certificate: %q}}}`, certtest.CA(w.issuer)+certtest.CA("next")))
		w.wantPasses(true)
		w.issuer = "next"
	}
	for name, tc := range map[string]struct {
		of     grantor
		change func(*world)
	}{
		"ResumedToken":  {tokenGrantor(), changing(`{spec: {forProvider: {status: INACTIVE}}}`, `{spec: {forProvider: {status: ACTIVE}}}`)},
		"ResumedKey":    {keyGrantor(), changing(`{spec: {suspended: true}}`, `{spec: {suspended: false}}`)},
		"LeakedToken":   {tokenGrantor(), leaking},
		"LeakedInPlace": {tokenGrantor().inPlace(), leaking},
		"LeakedKey":     {keyGrantor(), leaking},
		"LostToken":     {tokenGrantor(), func(w *world) { w.Gateway.DeleteSubscription(w.resource().CommonStatus().ID) }},
		"LostAPI":       {apiGrantor(), func(w *world) { w.Gateway.DeleteAPI("books") }},
		"AddedCA":       {caGrantor(), addingCA},
		"Redeployed":    {apiGrantor(), changing(`{spec: {forProvider: {deploymentState: undeployed}}}`, `{spec: {forProvider: {deploymentState: deployed}}}`)},
		"Unprotected":   {apiGrantor(), changing(`{spec: {forProvider: {`+checksTokens[1:]+`}}}`, `{spec: {forProvider: {policies: null}}}`)},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.of)
			w.holdDeletion()
			tc.change(w)
			w.runPolls()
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
	w := newWorld(t, caGrantor())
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
	w := newWorld(t, tokenGrantor())
	w.change(`{spec: {managementPolicies: [Observe, Create, Update]}}`)
	w.holdDeletion()
	w.change(`{spec: {forProvider: {status: REVOKED}}}`)
	w.wantPasses(true)
	if mg := w.resource(); mg.CommonStatus().Withdrawal.PendingWithdrawal == "" || w.PendingWithdrawals() != 1 || w.KStatus(mg).Status == kstatus.CurrentStatus {
		t.Errorf("status, the metric or kstatus hides the pending withdrawal: %s", w.conditions())
	}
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
		edit      func(w *world)
		isApplied func(w *world) bool
	}{{
		grantor: grantor{kind: v1alpha1.SubscriptionPlanKind, name: "gold", manifests: []string{booksAPI(""),
			`{kind: SubscriptionPlan, metadata: {name: gold}, spec: {forProvider: {planName: Gold}}}`,
			`{kind: Subscription, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {apiId: books, subscriptionPlanIdRef: {name: gold}}}}`}},
		edit:      func(w *world) { w.change(`{spec: {forProvider: {status: INACTIVE}}}`) },
		isApplied: func(w *world) bool { return w.Gateway.Plans()[0].Status == "INACTIVE" },
	}, {
		grantor: grantor{kind: v1alpha1.ManagedSecretKind, name: "shared", manifests: []string{booksAPI(sendsSecret),
			`{kind: Secret, apiVersion: v1, metadata: {name: values}, data: {value: b2xk}}`,
			`{kind: ManagedSecret, metadata: {name: shared}, spec: {forProvider: {valueSecretRef: {name: values, key: value}}}}`}},
		edit: func(w *world) {
			w.patch(w.secret("values"), `{data: {value: bmV3}}`)
			w.runPolls()
		},
		isApplied: func(w *world) bool { return w.Gateway.Secrets()[0].Value == "new" },
	}} {
		t.Run(tc.kind, func(t *testing.T) {
			w := newWorld(t, tc.grantor)
			framework.Must(t, w.Kube.Delete(t.Context(), w.resource()))
			w.runPolls()
			restore := w.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.Status(http.StatusBadGateway, "restarting")))
			w.runPolls()
			w.wantCondition(v1alpha1.TypeApplied, v1alpha1.ReasonGatewayUnavailable, "")
			restore()
			w.runPolls()
			w.wantCondition(v1alpha1.TypeReconciling, xpv2.ReasonDeleting, "in use")
			if tc.edit(w); !tc.isApplied(w) {
				t.Errorf("the edit is not applied: %s", w.conditions())
			}
		})
	}
}
