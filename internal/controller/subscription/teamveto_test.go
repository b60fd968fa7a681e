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
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The states of an APIAccess.
const (
	accessUntouched = `spec: {}`
	accessSuspended = `spec: {suspended: true}`
	accessExpired   = `spec: {expiresAt: "2020-01-01T00:00:00Z"}`
	accessDeleted   = `metadata: {deletionTimestamp: "2020-01-01T00:00:00Z"}`
	accessOrphaning = `metadata: {deletionTimestamp: "2020-01-01T00:00:00Z", finalizers: [orphan]}`
	accessPaused    = `metadata: {annotations: {crossplane.io/paused: "true"}}`
)

// newTeamWorld is a productWorld in which an APIAccess controls the Subscription.
func newTeamWorld(t *testing.T, g emulator.Generation, changes ...change) *productWorld {
	t.Helper()
	w := newProductWorld(t, g, "gold", append(changes, func(cr *v1alpha1.Subscription) { scenario.ControlByAccess(cr) })...)
	w.team(accessUntouched)
	return w
}

func (w *productWorld) access(fields ...string) *unstructured.Unstructured {
	return w.h.Access(clientKey("s").Namespace, strings.Join(fields, "\n"))
}

// team shows the provider the APIAccess with these fields.
func (w *productWorld) team(fields ...string) { w.h.SelfService.SetAccess(w.access(fields...)) }

// contract: R17
func TestTeamWithdraws(t *testing.T) {
	cases := map[string]struct {
		access string
		// catchUp is the function's edit, and applied the reason that follows it.
		catchUp change
		applied xpv2.ConditionReason
	}{
		grant.ReasonSuspended: {accessSuspended, status(v1alpha1.SubscriptionInactive), v1alpha1.ReasonApplied},
		grant.ReasonExpired:   {accessExpired, func(cr *v1alpha1.Subscription) { cr.Spec.ExpiresAt = new(metav1.Unix(1, 0)) }, v1alpha1.ReasonExpired},
		grant.ReasonDeleting:  {access: accessDeleted},
	}
	for gname, g := range sorted(generations()) {
		for reason, tc := range sorted(cases) {
			t.Run(gname+"/"+reason, func(t *testing.T) {
				w := newTeamWorld(t, g)
				w.team(tc.access)
				if cr := w.wantAfterReconcile(false); cr.Status.Grant.Reason != reason || cr.Status.PendingWithdrawal != "" {
					t.Errorf("status has the grant %+v, and the pending withdrawal %q", cr.Status.Grant, cr.Status.PendingWithdrawal)
				}
				writes := w.h.GatewayWrites()

				// The last answer stands until the access is known again, whether or not the product is.
				w.restart()
				w.wantAfterReconcile(false)
				w.product()
				w.wantAfterReconcile(false)

				if w.team(tc.access); tc.catchUp != nil {
					w.edit("s", tc.catchUp)
					if cr := w.wantAfterReconcile(false); cr.Status.Grant.Withdrawn != "" || cr.GetCondition(v1alpha1.TypeApplied).Reason != tc.applied {
						t.Errorf("once the spec has the withdrawal, status has %+v and %+v", cr.Status.Grant, cr.GetCondition(v1alpha1.TypeApplied))
					}
				}
				if more := w.h.GatewayWrites() - writes; more > 0 {
					t.Errorf("the withdrawal takes %d more writes", more)
				}
			})
		}
	}
}

// contract: R17
func TestTeamOnlyCloses(t *testing.T) {
	t.Run("Resumed", func(t *testing.T) {
		w := newTeamWorld(t, emulator.Legacy)
		w.team(accessSuspended)
		w.wantAfterReconcile(false)
		w.team(accessUntouched)
		wantApplied(t, w.wantAfterReconcile(true))
	})
	t.Run("ProductDenies", func(t *testing.T) {
		w := newTeamWorld(t, emulator.Legacy)
		w.team(accessSuspended)
		w.product(deniesGold)
		w.wantAfterReconcile(false)
		w.product()
		w.wantAfterReconcile(false)
		w.product(deniesGold)
		w.team(accessUntouched)
		w.wantAfterReconcile(false)
	})
	t.Run("Orphaned", func(t *testing.T) {
		w := newTeamWorld(t, emulator.Legacy)
		w.team(accessOrphaning)
		w.wantAfterReconcile(true)
		// The provider may see the garbage collector's last write before its first.
		w.team(accessDeleted)
		w.wantAfterReconcile(true)
	})
	t.Run("PoliciesKeepTheSubscription", func(t *testing.T) {
		w := newTeamWorld(t, emulator.Legacy, policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate))
		w.team(accessDeleted)
		w.wantAfterReconcile(true)
	})
	t.Run("AnotherAccessOfTheName", func(t *testing.T) {
		w := newTeamWorld(t, emulator.Legacy)
		w.team(accessDeleted)
		w.wantAfterReconcile(false)
		again := w.access(accessUntouched)
		again.SetUID("another")
		w.h.SelfService.SetAccess(again)
		w.wantAfterReconcile(false)
	})
	t.Run("Paused", func(t *testing.T) {
		w := newTeamWorld(t, emulator.Legacy)
		w.team(accessPaused, accessSuspended)
		if cr := w.wantAfterReconcile(true); !strings.Contains(cr.Status.PendingWithdrawal, meta.AnnotationKeyReconciliationPaused) {
			t.Errorf("the pending withdrawal is %q", cr.Status.PendingWithdrawal)
		}
		w.team(accessSuspended)
		w.wantAfterReconcile(false)
		w.team(accessPaused)
		w.wantAfterReconcile(false)
	})
}

// contract: R17
func TestClaimWithdraws(t *testing.T) {
	const bound = `resourceRef: {name: app-x1}`
	w := newProductWorld(t, emulator.Legacy, "gold", func(cr *v1alpha1.Subscription) {
		cr.OwnerReferences = []metav1.OwnerReference{{APIVersion: grant.LegacyGroup + "/v1alpha1", Kind: grant.KindLegacyAccess, Name: "app-x1", UID: "x1", Controller: new(true)}}
	})
	claim := func(fields string) *unstructured.Unstructured {
		o := w.access(fields)
		o.SetAPIVersion(grant.LegacyGroup + "/v1alpha1")
		return o
	}

	// An APIAccess of the claim's name, and another claim that names the composite resource, end nothing.
	w.team(accessSuspended)
	other := claim(`spec: {suspended: true, ` + bound + `}`)
	other.SetName("other")
	w.h.SelfService.SetAccess(other)
	w.wantAfterReconcile(true)

	w.h.SelfService.SetAccess(claim(`spec: {suspended: true, ` + bound + `}`))
	w.wantAfterReconcile(false)
	w.h.SelfService.SetAccess(claim(`spec: {` + bound + `}`))
	w.wantAfterReconcile(true)

	// Crossplane deletes the composite resource of an orphaning claim all the same.
	deleted := `{spec: {` + bound + `}, metadata: {deletionTimestamp: "2020-01-01T00:00:00Z", finalizers: [%s]}}`
	w.h.SelfService.SetAccess(claim(fmt.Sprintf(deleted, "orphan")))
	w.h.SelfService.SetAccess(claim(fmt.Sprintf(deleted, "")))
	w.wantAfterReconcile(false)
	w.h.SelfService.SetAccess(claim(`spec: {` + bound + `}`))
	w.wantAfterReconcile(true)

	// The claim is gone before the provider has seen its deletion, and Crossplane has not got to the composite resource.
	w.h.SelfService.Remove(claim(accessUntouched))
	w.wantAfterReconcile(true)
	composite := claim(accessDeleted)
	composite.SetKind(grant.KindLegacyAccess)
	composite.SetNamespace("")
	composite.SetName("app-x1")
	composite.SetUID("x1")
	w.h.SelfService.SetAccess(composite)
	w.wantAfterReconcile(false)
}

// contract: R17
func TestTeamReportsLeak(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w := newTeamWorld(t, g)
			w.team(`metadata: {annotations: {` + v1alpha1.AnnotationLeaked + `: "` + leak.Fingerprint(w.token) + `"}}`)
			w.wantAfterReconcile(false)
			// A GitOps tool removes the annotation.
			w.team(accessUntouched)
			if leaks := w.finish().Status.Leaks; len(leaks) != 1 || leaks[0].State != v1alpha1.LeakRemoved {
				t.Errorf("status has the leaks %+v", leaks)
			}
			w.wantWorking(false, w.token)
			w.wantWorking(true, w.published())
		})
	}
}
