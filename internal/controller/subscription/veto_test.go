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
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A productWorld has the Subscription s of an access to a product. No function runs, so its spec stays as
// it was composed.
type productWorld struct {
	*world

	// plans has the IDs by name, and entry is how the product's lists name the access.
	plans map[string]string
	entry string
	token string
}

func newProductWorld(t *testing.T, g emulator.Generation, plan string, changes ...change) *productWorld {
	t.Helper()
	namespace := clientKey("s").Namespace
	w := &productWorld{entry: "namespace: " + namespace + ", name: app", world: newWorldWith(t,
		scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true},
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace, Labels: map[string]string{"team": "true"}}})}
	w.plans = map[string]string{"bronze": w.addPlan("bronze").ID, "gold": w.addPlan("gold").ID}
	w.product()
	w.add(subscription("s", append([]change{generated, application("app"), status(v1alpha1.SubscriptionActive), w.onPlan(plan)}, changes...)...))
	w.settle("s")
	w.token = w.published()
	w.wantWorking(true, w.token)
	return w
}

func (w *productWorld) onPlan(name string) change {
	return func(cr *v1alpha1.Subscription) {
		planID(w.plans[name])(cr)
		scenario.ComposeFor(cr, "v1", name)
	}
}

// product sets a product that grants both plans, apart from the changes. ACCESS stands for the entry.
func (w *productWorld) product(changes ...string) {
	w.t.Helper()
	fields := append([]string{
		`{allowedNamespaces: {matchLabels: {team: "true"}}, apis: [{name: v1}], plans: [{name: bronze}, {name: gold, approval: Manual}], approvals: [{ACCESS, plan: gold}]}`,
		fmt.Sprintf(`status: {plans: [{name: bronze, id: %q}, {name: gold, id: %q}]}`, w.plans["bronze"], w.plans["gold"]),
	}, changes...)
	for i := range fields {
		fields[i] = strings.ReplaceAll(fields[i], "ACCESS", w.entry)
	}
	w.h.SetProduct(fields...)
}

// wantAfterReconcile checks the first token after a single reconcile.
func (w *productWorld) wantAfterReconcile(works bool) *v1alpha1.Subscription {
	w.t.Helper()
	cr, _ := w.reconcile("s")
	w.wantWorking(works, w.token)
	return cr
}

const (
	deniesGold = `{approvals: [], denials: [{ACCESS, plan: gold}]}`
	pastSunset = `apis: [{name: v1, deprecation: {sunset: "2020-01-01T00:00:00Z"}}]`
	onlyBronze = `plans: [{name: bronze}]`
	onlyV2     = `apis: [{name: v2}]`
)

// contract: R10
func TestProductWithdraws(t *testing.T) {
	cases := map[string]struct{ change, cause string }{
		"NamespaceClosed":   {`allowedNamespaces: {matchLabels: {team: other}}`, "no longer allows namespace"},
		"NoNamespace":       {`allowedNamespaces: null`, "no longer allows namespace"},
		"ApprovalGone":      {`approvals: []`, `no approval for plan "gold"`},
		"ApprovalExpired":   {`approvals: [{ACCESS, plan: gold, expiresAt: "2020-01-01T00:00:00Z"}]`, "expired at 2020"},
		"Denied":            {deniesGold, `has denied plan "gold"`},
		"DeniedAndApproved": {`denials: [{ACCESS, plan: gold}]`, `has denied plan "gold"`},
		"Sunset":            {pastSunset, "reached its sunset"},
		"PlanRemoved":       {`{removalPolicy: Suspend, ` + onlyBronze + `}`, `no longer has plan "gold"`},
		"APIRemoved":        {`{removalPolicy: Suspend, ` + onlyV2 + `}`, `no longer has API "v1"`},
	}
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			// One resource goes through all cases, which must not count as another client's writes.
			w := newProductWorld(t, g, "gold")
			generation := w.stored("s").Generation
			for name, tc := range sorted(cases) {
				w.product(tc.change)
				cr := w.wantAfterReconcile(false)
				if c := cr.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonWithdrawn || !strings.Contains(c.Message, tc.cause) || cr.Generation != generation {
					t.Errorf("%s: generation %d says %s: %s", name, cr.Generation, c.Reason, c.Message)
				}
				w.product()
				wantApplied(t, w.wantAfterReconcile(true))
			}
		})
	}
}

// contract: R10
func TestProductOnlyCloses(t *testing.T) {
	t.Run("RemovedPartsAreKept", func(t *testing.T) {
		w := newProductWorld(t, emulator.Legacy, "gold")
		w.product(onlyBronze, onlyV2)
		w.wantAfterReconcile(true)
	})
	t.Run("SpecSuspends", func(t *testing.T) {
		w := newProductWorld(t, emulator.Legacy, "gold")
		w.product(deniesGold)
		w.edit("s", status(v1alpha1.SubscriptionInactive))
		w.wantAfterReconcile(false)
		w.product()
		w.wantAfterReconcile(false)
	})
	t.Run("ProductUnknown", func(t *testing.T) {
		w := newProductWorld(t, emulator.Legacy, "gold")
		w.restart()
		w.wantAfterReconcile(true)
		w.product(deniesGold)
		w.wantAfterReconcile(false)
		w.restart()
		w.wantAfterReconcile(false)
		w.deleteByHand(w.only().ID)
		w.finish()
		w.wantWorking(false, w.token)
		w.product()
		w.wantAfterReconcile(true)
	})
	t.Run("Cleanup", func(t *testing.T) {
		// The function has recorded neither the sunset nor that the plan needs approval.
		for withdrawal, removal := range map[string]string{pastSunset: onlyV2, `approvals: []`: onlyBronze} {
			w := newProductWorld(t, emulator.Legacy, "gold")
			w.product(withdrawal)
			w.wantAfterReconcile(false)
			w.product(withdrawal, removal)
			w.wantAfterReconcile(false)
		}
	})
	t.Run("SharedPlanRenamed", func(t *testing.T) {
		w := newProductWorld(t, emulator.Legacy, "gold")
		renamed := fmt.Sprintf(`status: {plans: [{name: premium, id: %q}]}`, w.plans["gold"])
		w.product(renamed, `plans: [{name: premium, approval: Manual}]`)
		w.wantAfterReconcile(true)
		w.product(renamed, `plans: [{name: premium}]`, deniesGold)
		w.wantAfterReconcile(false)
	})
	t.Run("LabelsUnknown", func(t *testing.T) {
		const closed = `allowedNamespaces: {matchLabels: {team: other}}`
		for change, stays := range map[string]bool{closed: true, deniesGold: false} {
			w := newProductWorld(t, emulator.Legacy, "gold")
			w.product(change)
			w.wantAfterReconcile(false)
			if err := w.kube.Delete(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: clientKey("s").Namespace}}); err != nil {
				t.Fatal(err)
			}
			w.product(closed)
			w.wantAfterReconcile(!stays)
		}
	})
	t.Run("SecretDeleted", func(t *testing.T) {
		w := newProductWorld(t, emulator.Legacy, "gold", zeroDowntime)
		w.deleteSecret("conn")
		w.product(deniesGold)
		w.wantAfterReconcile(false)
		w.finish()
		w.wantWorking(false, w.token, w.published())
	})
}

// contract: R10
func TestRefusedMove(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w := newProductWorld(t, g, "bronze", allowDowntime)
			w.edit("s", w.onPlan("gold"))
			w.product(deniesGold)
			cr := w.finish()
			w.wantWorking(true, w.token)
			if c := cr.GetCondition(v1alpha1.TypeApplied); w.only().SubscriptionPlanID != w.plans["bronze"] || c.Reason != v1alpha1.ReasonPlanRefused {
				t.Errorf("the gateway has plan %s, and Applied says %+v", w.only().SubscriptionPlanID, c)
			}

			// Naming another plan frees no token before the gateway has that plan.
			w.product()
			w.finish()
			w.product(deniesGold)
			w.edit("s", w.onPlan("bronze"), replacing(v1alpha1.ReplaceNever))
			w.wantAfterReconcile(false)
			w.finish()
			w.wantWorking(g == emulator.InPlace, w.token)
		})
	}
}

// contract: R10
func TestOldTokenOfRefusedPlan(t *testing.T) {
	for name, deniedFirst := range map[string]bool{"DeniedBeforeMove": true, "DeniedDuringOverlap": false} {
		t.Run(name, func(t *testing.T) {
			w := newProductWorld(t, emulator.Legacy, "gold", zeroDowntime, overlap(time.Hour))
			if deniedFirst {
				w.product(deniesGold)
				w.wantAfterReconcile(false)
			}
			w.wait(time.Second)
			w.edit("s", w.onPlan("bronze"), annotated(v1alpha1.AnnotationRotateToken, "once"))
			w.propagate()
			w.wantWorking(!deniedFirst, w.token)
			w.product(deniesGold)
			w.wantAfterReconcile(false)
			w.wantWorking(true, w.published())

			w.restart()
			w.wantAfterReconcile(false)
			w.product()
			w.wantAfterReconcile(true)
		})
	}
}

// contract: R10
func TestLeavingPlanWithTwoNames(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w := newProductWorld(t, g, "bronze")
			twoNames := fmt.Sprintf(`{plans: [{name: vip, approval: Manual}, {name: bronze}, {name: gold}], status: {plans: [{name: vip, id: %[1]q}, {name: bronze, id: %[1]q}, {name: gold, id: %q}]}}`,
				w.plans["bronze"], w.plans["gold"])
			w.product(twoNames)
			w.edit("s", w.onPlan("gold"))
			w.wantAfterReconcile(true)

			// A legacy gateway keeps the plan, which the product now grants under neither name.
			w.product(twoNames, `denials: [{ACCESS, plan: bronze}]`)
			w.wantAfterReconcile(g == emulator.InPlace)
		})
	}
}

// doctor advises to remove the label from a Subscription that is to stay without its access.
func TestVetoEndsWithTheProductLabel(t *testing.T) {
	w := newProductWorld(t, emulator.InPlace, "gold")
	w.product(deniesGold)
	w.wantAfterReconcile(false)
	w.edit("s", func(cr *v1alpha1.Subscription) { cr.Labels = nil })
	if cr := w.wantAfterReconcile(true); cr.Status.Grant != nil {
		t.Errorf("status keeps the veto, which raises the alert: %+v", cr.Status.Grant)
	}
}

// contract: R14
func TestGrantShowsEachDecision(t *testing.T) {
	w := newProductWorld(t, emulator.InPlace, "gold")
	after := func(changes ...string) v1alpha1.ProductGrant {
		w.product(changes...)
		return *w.wantAfterReconcile(true).Status.Grant
	}
	first := after()
	if g := after(`denials: [{namespace: other, name: app, plan: gold}]`); g.DecisionsDigest != first.DecisionsDigest {
		t.Error("a decision about another access changes the digest")
	}
	const end = "2099-01-01T00:00:00Z"
	if g := after(`approvals: [{ACCESS, plan: gold, expiresAt: "` + end + `"}]`); g.DecisionsDigest == first.DecisionsDigest || g.ApprovedUntil != end {
		t.Errorf("the approval's end does not show: %+v", g)
	}
	w.h.SelfService.Remove(scenario.Product())
	if g := w.wantAfterReconcile(true).Status.Grant; g.DecisionsDigest != "" || g.ApprovedUntil != end {
		t.Errorf("without the product, want the last answer without a digest, got %+v", g)
	}
}
