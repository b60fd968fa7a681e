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

package subscriptionplan_test

import (
	"fmt"
	"maps"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

// In whatever order users, forgers, edits by hand, faults and restarts come, the gateway ends up with
// what the specs ask for, once. Objects that were made by hand stay untouched.
//
// contract: P1, P2, P4, S12, S13, S17, S18, S30, S31, S32, S33, A1, A5, A10, A11, A19
func TestChaos(t *testing.T) {
	for _, g := range []emulator.Generation{emulator.InPlace, emulator.Legacy} {
		t.Run(string(g), func(t *testing.T) {
			t.Parallel()
			rapid.Check(t, func(t *rapid.T) {
				c := newChaos(t, g)
				actions := c.Actions()
				maps.Copy(actions, map[string]func(*rapid.T){
					"declare":         c.declare,
					"apply again":     c.applyAgain,
					"edit by hand":    c.editByHand,
					"delete by hand":  c.deleteByHand,
					"replace by hand": c.replaceByHand,
				})
				t.Repeat(actions)
				c.Calm()
				c.check()
			})
		})
	}
}

// A chaos has a model of which resource owns which plan, whatever the resources say.
type chaos struct {
	*lifecycletest.Chaos[plan]

	generation emulator.Generation
	// chosen are the IDs that users asked to import.
	chosen map[types.UID]string
	// owner is the resource that has stored each plan in its baseline. Until then, a plan has only a
	// creator.
	owner, creator map[string]types.UID
	// handmade are the plans with neither, as they were left.
	handmade map[string]emulator.Plan
}

func newChaos(t *rapid.T, g emulator.Generation) *chaos {
	c := &chaos{
		Chaos:      fixture.StartChaos(t, emulator.Options{Generation: g}, "p1", "p2", "p3", "p4"),
		generation: g, chosen: map[types.UID]string{}, owner: map[string]types.UID{}, creator: map[string]types.UID{}, handmade: map[string]emulator.Plan{},
	}
	c.Redraw, c.Disguise, c.Forbids, c.Reconciled = redraw, c.disguise, c.forbids, c.reconciled
	// No resource asks for Lonely.
	for _, name := range []string{"Lonely", "Hand", "Bronze"} {
		p, _ := c.Gateway.AddPlan(name)
		c.handmade[p.ID] = p
	}
	return c
}

// redraw draws all mutable fields of a spec.
func redraw(t *rapid.T, mg plan) {
	mg.Spec.AdoptionPolicy = lifecycletest.Draw(t, "adoption", v1alpha1.SubscriptionPlanAdoptionNever, v1alpha1.SubscriptionPlanAdoptionIfUnique)
	p := &mg.Spec.ForProvider
	p.PlanName = lifecycletest.Draw(t, "planName", "Plan "+mg.Name, "Plan "+mg.Name, "Shared", "Hand", "Bronze")
	p.BillingPlan = lifecycletest.Draw(t, "billingPlan", nil, new("X"))
	p.StopOnQuotaReach = lifecycletest.Draw(t, "stopOnQuotaReach", nil, new(true), new(false))
	p.Status = lifecycletest.Draw(t, "status", nil, new(v1alpha1.SubscriptionPlanActive), new(v1alpha1.SubscriptionPlanInactive))
	// A limit and an expiry are never taken away: the API server refuses that.
	if p.ThrottleLimitCount != nil || rapid.Bool().Draw(t, "limited") {
		p.ThrottleLimitCount = new(lifecycletest.Draw(t, "count", int64(1), 1000))
		p.ThrottleLimitUnit = new(lifecycletest.Draw(t, "unit", v1alpha1.ThrottleLimitUnitHour, v1alpha1.ThrottleLimitUnitDay))
	}
	if p.ExpiryTime != nil || rapid.Bool().Draw(t, "expires") {
		p.ExpiryTime = &metav1.Time{Time: lifecycletest.Draw(t, "expiry", expiryTime, expiryTime.Add(time.Hour))}
	}
}

func (c *chaos) declare(t *rapid.T) {
	mg := fixture.Resource()
	mg.Name, mg.Spec.ForProvider = c.DrawFreeName(t), v1alpha1.SubscriptionPlanParameters{}
	redraw(t, mg)
	id := ""
	if rapid.IntRange(0, 2).Draw(t, "import") == 0 {
		// Any plan, whatever its name and owner.
		id = lifecycletest.Draw(t, "plan", c.Gateway.Plans()...).ID
		if p, ok := c.Gateway.Plan(mg.Spec.ForProvider.PlanName); ok && rapid.Bool().Draw(t, "fits") {
			id = p.ID
		}
		fixture.ExternalName(id)(mg)
	}
	c.Declare(mg)
	c.chosen[mg.UID] = id
}

// applyAgain is the sync of a GitOps tool, which puts back the ID that the manifest imports.
func (c *chaos) applyAgain(t *rapid.T) {
	mg := c.DrawWanted(t)
	if c.chosen[mg.UID] == "" {
		t.Skip("the manifest has no external-name")
	}
	c.Edit(mg, fixture.ExternalName(c.chosen[mg.UID]))
}

// disguise a forger, which asks for its victim's plan.
func (c *chaos) disguise(t *rapid.T, mg plan) {
	name := mg.Spec.ForProvider.PlanName
	redraw(t, mg)
	mg.Spec.ForProvider.PlanName = name
	c.chosen[mg.UID] = meta.GetExternalName(mg)
}

// older reports whether a resource is older than another.
func (c *chaos) older(mg plan, than types.UID) bool {
	for _, o := range c.All() {
		if o.UID == than {
			return mg.CreationTimestamp.Before(&o.CreationTimestamp)
		}
	}
	return true
}

// forbids judges a write by the model.
func (c *chaos) forbids(mg plan, r emulator.Request) string {
	p, ok := c.Gateway.Plan(r.ID)
	if r.ID == "" || !ok {
		return ""
	}
	return c.forbidsOwning(mg, p, r.Method == http.MethodDelete)
}

func (c *chaos) forbidsOwning(mg plan, p emulator.Plan, deletes bool) string {
	sameName := p.PlanName == mg.Spec.ForProvider.PlanName
	switch {
	case c.owner[p.ID] == mg.UID, c.creator[p.ID] == mg.UID:
		return ""
	case !deletes && c.chosen[mg.UID] == p.ID && c.Succeeds(mg, c.owner[p.ID]):
		return ""
	case c.HasUID(c.owner[p.ID]):
		return "it belongs to " + string(c.owner[p.ID])
	case c.HasUID(c.creator[p.ID]) && !c.older(mg, c.creator[p.ID]):
		return "it was created by " + string(c.creator[p.ID])
	case c.creator[p.ID] != "" && lifecycletest.PendingID(mg) == p.PlanName:
		// Of several resources with unanswered creates, the oldest gets the plan.
		return ""
	case !deletes && sameName && (mg.Spec.AdoptionPolicy == v1alpha1.SubscriptionPlanAdoptionIfUnique || c.chosen[mg.UID] == p.ID):
		return ""
	default:
		return fmt.Sprintf("it was made by hand: %s, made by %q, to %+v", p.PlanName, c.creator[p.ID], mg.Annotations)
	}
}

func (c *chaos) reconciled(mg plan, done []emulator.Record) {
	for _, r := range done {
		switch r.Method {
		case http.MethodDelete:
			delete(c.owner, r.ID)
		case http.MethodPut:
			// An adoption changes the plan even if its answer is lost.
			if p, ok := c.handmade[r.ID]; ok {
				c.handmade[r.ID], _ = c.Gateway.Plan(p.ID)
			}
		case http.MethodPost:
			for _, p := range c.Gateway.Plans() {
				if _, known := c.handmade[p.ID]; !known && c.owner[p.ID] == "" && c.creator[p.ID] == "" {
					c.creator[p.ID] = mg.UID
				}
			}
		}
	}
	now, ok := c.Lookup(mg.Name)
	if !ok {
		return
	}
	id := now.Status.AtProvider.ID
	recorded := lifecycletest.BaselineID(now)
	switch written := recorded != lifecycletest.BaselineID(mg) || len(now.Finalizers) > len(mg.Finalizers); {
	case written && recorded != "":
		id = recorded
	case !now.Status.Deployed:
		// A baseline that this reconcile did not write may be forged.
		return
	}
	p, ok := c.Gateway.Plan(id)
	if !ok {
		return
	}
	if wrong := c.forbidsOwning(mg, p, false); wrong != "" {
		c.T.Fatalf("%s owns %s: %s", mg.UID, id, wrong)
	}
	if len(now.Finalizers) == 0 {
		// Without a finalizer, the resource may still go and leave the plan behind.
		c.creator[id] = mg.UID
		return
	}
	c.owner[id] = mg.UID
	delete(c.handmade, id)
}

// drawOwned draws a plan that has an owner.
func (c *chaos) drawOwned(t *rapid.T) emulator.Plan {
	var all []emulator.Plan
	for _, p := range c.Gateway.Plans() {
		if c.HasUID(c.owner[p.ID]) {
			all = append(all, p)
		}
	}
	if len(all) == 0 {
		t.Skip("no resource owns an object")
	}
	return lifecycletest.Draw(t, "which", all...)
}

func (c *chaos) editByHand(t *rapid.T) {
	id := c.drawOwned(t).ID
	if status, _ := c.Gateway.Do(http.MethodPut, "/subscription-plans/"+id, lifecycletest.Draw(t, "what",
		map[string]any{"status": "INACTIVE"}, map[string]any{"status": "ACTIVE"}, map[string]any{"stopOnQuotaReach": false},
		map[string]any{"throttleLimitCount": 7, "throttleLimitUnit": "Min"}, map[string]any{"expiryTime": "2031-01-01T00:00:00Z"},
		map[string]any{"billingPlan": "Y"}, map[string]any{"planName": "By hand " + id},
	)); status != http.StatusOK {
		t.Fatal("cannot write by hand")
	}
}

func (c *chaos) deleteByHand(t *rapid.T) { c.Gateway.DeletePlan(c.drawOwned(t).ID) }

// replaceByHand puts a handmade plan in the place of an owned one. During a pending create of that
// name, the two could not be told apart.
func (c *chaos) replaceByHand(t *rapid.T) {
	p := c.drawOwned(t)
	for _, mg := range c.All() {
		if lifecycletest.PendingID(mg) == p.PlanName {
			t.Skip("its name is asked for")
		}
	}
	c.Gateway.DeletePlan(p.ID)
	p, ok := c.Gateway.AddPlan(p.PlanName)
	if !ok {
		t.Fatal("cannot create by hand")
	}
	c.handmade[p.ID] = p
}

// check compares the final state with the model.
func (c *chaos) check() {
	owners := map[string]string{}
	var settled []plan
	for _, mg := range c.Wanted() {
		applied, ready := mg.GetCondition(v1alpha1.TypeApplied), mg.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
		at := mg.Status.AtProvider.ID
		_, there := c.Gateway.Plan(at)
		isNamed := meta.GetExternalName(mg) == at || c.chosen[mg.UID] != "" && meta.GetExternalName(mg) == c.chosen[mg.UID]
		switch {
		case ready && !mg.Status.Deployed:
			c.T.Errorf("%s is ready and owns nothing", mg.Name)
		case mg.Status.Deployed && (!there || !isNamed || at != lifecycletest.BaselineID(mg)):
			c.T.Errorf("%s should own %s: %v, %t", mg.Name, at, mg.Annotations, there)
		case mg.Status.Deployed && owners[at] != "":
			c.T.Errorf("%s and %s both own %s", mg.Name, owners[at], at)
		case ready:
			settled = append(settled, mg)
		case !c.isBlocked(mg):
			c.T.Errorf("%s is not applied: %s %s", mg.Name, applied.Reason, applied.Message)
		}
		if mg.Status.Deployed {
			owners[at] = mg.Name
		}
	}
	for _, p := range c.Gateway.Plans() {
		if was, ok := c.handmade[p.ID]; ok {
			if diff := cmp.Diff(was, p); diff != "" {
				c.T.Errorf("a handmade plan changed: %s", diff)
			}
		} else if owners[p.ID] == "" {
			c.T.Errorf("no resource owns %+v", p)
		}
	}
	c.checkFresh(settled)
	c.WantIdle()
}

// isBlocked reports whether another plan has the resource's name, or the plan to import does not fit.
func (c *chaos) isBlocked(mg plan) bool {
	switch mg.GetCondition(v1alpha1.TypeApplied).Reason {
	case v1alpha1.ReasonAdoptionRefused:
		p, ok := c.Gateway.Plan(c.chosen[mg.UID])
		return c.chosen[mg.UID] != "" && (!ok || p.PlanName != mg.Spec.ForProvider.PlanName || c.owner[p.ID] != mg.UID && c.HasUID(c.owner[p.ID]))
	case v1alpha1.ReasonConflict:
		p, ok := c.Gateway.Plan(mg.Spec.ForProvider.PlanName)
		return ok && p.ID != mg.Status.AtProvider.ID && (mg.Status.Deployed || c.forbidsOwning(mg, p, false) != "")
	default:
		return false
	}
}

// checkFresh checks that the ready plans are as the same specs make them on an empty gateway.
func (c *chaos) checkFresh(settled []plan) {
	fresh := fixture.StartWith(c.T, scenario.Options{Gateway: emulator.Options{Generation: c.generation}})
	for _, mg := range settled {
		anew := fixture.Resource(func(anew plan) { anew.Name, anew.UID, anew.Spec = mg.Name, mg.UID, mg.Spec })
		fresh.Add(anew)
		want, _ := fresh.Gateway.Plan(fresh.Settle(anew).Status.AtProvider.ID)
		got, _ := c.Gateway.Plan(mg.Status.AtProvider.ID)
		imported := c.chosen[mg.UID] != ""
		if diff := cmp.Diff(stableFields(want, mg, imported), stableFields(got, mg, imported)); diff != "" {
			c.T.Errorf("%s is not as a fresh apply has it: -want, +got:\n%s", mg.Name, diff)
		}
	}
}

// stableFields leaves out IDs and times, and the fields that the spec omits and that the gateway
// cannot clear or an import keeps.
func stableFields(p emulator.Plan, mg plan, imported bool) emulator.Plan {
	p.ID, p.CreatedAt, p.UpdatedAt = "", time.Time{}, time.Time{}
	asked := mg.Spec.ForProvider
	if asked.BillingPlan == nil {
		p.BillingPlan = ""
	}
	if asked.ThrottleLimitCount == nil {
		p.ThrottleLimitCount, p.ThrottleLimitUnit = 0, ""
	}
	if asked.ExpiryTime == nil {
		p.ExpiryTime = nil
	}
	if imported && asked.Status == nil {
		p.Status = ""
	}
	if imported && asked.StopOnQuotaReach == nil {
		p.StopOnQuotaReach = false
	}
	return p
}
