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
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

// In whatever order users, forgers, edits by hand, faults and restarts come, the gateway ends up with
// what the specs ask for, once. Objects that were made by hand stay untouched.
//
// contract: R1, R2, R4, S12, S13, S17, S30, S31, S32, S33, A1, A5, A10, A11, A19
func TestChaos(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := newChaos(t)
		actions := c.Actions()
		maps.Copy(actions, map[string]func(*rapid.T){
			"declare":           c.declare,
			"edit by hand":      c.editByHand,
			"set owner by hand": c.setOwnerByHand,
			"delete by hand":    c.deleteByHand,
			"replace by hand":   c.replaceByHand,
		})
		t.Repeat(actions)
		c.Calm()
		for c.deleteBlockedSuccessors() {
			c.Calm()
		}
		c.check()
	})
}

// A chaos has a model of which resource owns which API, whatever the resources say.
type chaos struct {
	*lifecycletest.Chaos[restAPI]

	// chosen are the handles that users set as external names.
	chosen map[types.UID]string
	// inherited are the handles that resources without an external name have found by their display name.
	inherited map[types.UID]string
	// creator is the resource that created or took over each API, and made is each resource's
	// latest API.
	creator map[string]types.UID
	made    map[types.UID]string
	// handmade are the APIs without a creator, as they were left.
	handmade map[string]emulator.API
}

func newChaos(t *rapid.T) *chaos {
	c := &chaos{
		Chaos:  fixture.StartChaos(t, emulator.Options{}, "r1", "r2", "r3", "r4"),
		chosen: map[types.UID]string{}, inherited: map[types.UID]string{},
		creator: map[string]types.UID{}, made: map[types.UID]string{}, handmade: map[string]emulator.API{},
	}
	c.Redraw, c.Disguise, c.Forbids, c.Reconciled = redraw, c.disguise, c.forbids, c.reconciled
	// No resource asks for lonely. The resource r4 asks for r4 by its name.
	for _, handle := range []string{"lonely", "r4", "hand", "marked"} {
		c.Gateway.AddAPI(handle)
	}
	c.SetOwner("marked", "cluster-2/x/y")
	for _, a := range c.Gateway.APIs() {
		c.handmade[a.Handle] = a
	}
	return c
}

// redraw draws all mutable fields of a spec.
func redraw(t *rapid.T, mg restAPI) {
	mg.Spec.AdoptionPolicy = lifecycletest.Draw(t, "adoption", v1alpha1.RestApiAdoptionNever, v1alpha1.RestApiAdoptionNever, v1alpha1.RestApiAdoptionTakeover)
	p := &mg.Spec.ForProvider
	p.DisplayName = lifecycletest.Draw(t, "displayName", "API of "+mg.Name, "API of "+mg.Name, "Common")
	p.Context = lifecycletest.Draw(t, "context", "/a", "/b/$version")
	p.Labels = lifecycletest.Draw(t, "labels", nil, map[string]string{"team": "a"})
	p.Annotations = lifecycletest.Draw(t, "annotations", nil, map[string]string{"note": "x"})
	p.SubscriptionPlans = lifecycletest.Draw(t, "plans", nil, []v1alpha1.PlanName{"Silver", "Gold"})
	p.DeploymentState = lifecycletest.Draw(t, "state", nil, new(v1alpha1.DeploymentStateDeployed), new(v1alpha1.DeploymentStateUndeployed))
	p.Vhosts = lifecycletest.Draw(t, "vhosts", nil, &v1alpha1.VirtualHosts{Main: "api.example.org"})
}

func (c *chaos) declare(t *rapid.T) {
	mg := fixture.Resource()
	mg.Name = c.DrawFreeName(t)
	redraw(t, mg)
	handle := lifecycletest.Draw(t, "handle", "", "", "own-"+mg.Name, "shared", "hand", "marked")
	if handle != "" {
		fixture.ExternalName(handle)(mg)
	}
	c.Declare(mg)
	c.chosen[mg.UID] = handle
}

// disguise a forger, which chooses its victim's handle.
func (c *chaos) disguise(t *rapid.T, mg restAPI) {
	redraw(t, mg)
	c.chosen[mg.UID] = meta.GetExternalName(mg)
}

// handle returns the handle that a resource asks for.
func (c *chaos) handle(mg restAPI) string {
	if h := c.chosen[mg.UID]; h != "" {
		return h
	}
	if h := c.inherited[mg.UID]; h != "" {
		return h
	}
	return mg.Name
}

// forbids judges a write by the model.
func (c *chaos) forbids(mg restAPI, r emulator.Request) string {
	a, ok := c.Gateway.API(r.ID)
	if !ok {
		return ""
	}
	owner := a.Annotations[v1alpha1.AnnotationOwner]
	takeover := mg.Spec.AdoptionPolicy == v1alpha1.RestApiAdoptionTakeover
	asked := takeover || c.chosen[mg.UID] != ""
	// A resource that may take the API over may as well bring a baseline that says it did.
	creator, owned := c.creator[r.ID], c.made[mg.UID] == r.ID || asked && owner == "" && lifecycletest.BaselineID(mg) == r.ID
	seen := mg.Status.AtProvider.CreatedAt
	switch {
	case creator == mg.UID, owner == "cluster-1/"+mg.Namespace+"/"+mg.Name:
		return ""
	case c.HasUID(creator):
		return "it belongs to " + string(creator)
	case owned && strings.HasPrefix(owner, "cluster-1/"+mg.Namespace+"/") && seen != nil && seen.Unix() == a.CreatedAt.Unix():
		// A rename leaves the same annotation behind.
		return ""
	case r.Method == http.MethodDelete && owner == "" && owned && (seen == nil || seen.Unix() == a.CreatedAt.Unix()):
		return ""
	case r.Method == http.MethodPut && owner == "" && (owned || asked):
		return ""
	case r.Method == http.MethodPut && owner != "" && takeover && !owned:
		return ""
	default:
		return "it was made by hand"
	}
}

func (c *chaos) reconciled(mg restAPI, done []emulator.Record) {
	// As after a rebuild, a resource takes the API that has its display name, and whose annotation names it as the owner.
	if a, ok := c.Gateway.API(lifecycletest.BaselineID(mg)); ok && c.made[mg.UID] == "" && c.inherited[mg.UID] == "" &&
		a.Annotations[v1alpha1.AnnotationOwner] == "cluster-1/"+mg.Namespace+"/"+mg.Name {
		c.inherited[mg.UID] = a.Handle
	}
	for _, r := range done {
		h := r.ID
		if h == "" {
			h = c.handle(mg)
		}
		delete(c.creator, h)
		delete(c.handmade, h)
		if r.Method != http.MethodDelete {
			c.creator[h], c.made[mg.UID] = mg.UID, h
		}
	}
	// A deleted resource hands its API to a resource of its namespace that asks for the handle.
	for _, next := range c.All() {
		h := c.handle(mg)
		if meta.WasDeleted(mg) && next.UID != mg.UID && next.Namespace == mg.Namespace && c.handle(next) == h && next.Status.Deployed {
			c.creator[h], c.made[next.UID] = next.UID, h
		}
	}
}

// drawOwned draws an API that is in its creator's baseline.
func (c *chaos) drawOwned(t *rapid.T) string {
	var all []string
	for _, mg := range c.All() {
		if h := lifecycletest.BaselineID(mg); h != "" && c.creator[h] == mg.UID {
			all = append(all, h)
		}
	}
	if len(all) == 0 {
		t.Skip("no resource owns an object")
	}
	return lifecycletest.Draw(t, "which", all...)
}

func (c *chaos) editByHand(t *rapid.T) {
	h := c.drawOwned(t)
	_, doc := c.Gateway.Do(http.MethodGet, "/rest-apis/"+h, nil)
	s, _ := doc["spec"].(map[string]any)
	s["context"] = lifecycletest.Draw(t, "context", "/evil", "/evil/$version")
	if status, _ := c.Gateway.Do(http.MethodPut, "/rest-apis/"+h, doc); status != http.StatusOK {
		t.Fatal("cannot write by hand")
	}
}

// setOwnerByHand removes or replaces an owner annotation. If that is removed before the creator has
// observed the API, the API cannot be told from a handmade one.
func (c *chaos) setOwnerByHand(t *rapid.T) {
	h := c.drawOwned(t)
	owner := lifecycletest.Draw(t, "owner", "", "", "cluster-2/x/y", "cluster-1/team-a/r1", "cluster-1/team-a/gone", "nonsense")
	if owner == "" && !c.seen(h) {
		t.Skip("its creator has not observed it yet")
	}
	c.SetOwner(h, owner)
	if owner != "" {
		c.leave(h)
	}
}

// seen reports whether the creator's status has this API's creation time, or none.
func (c *chaos) seen(h string) bool {
	a, _ := c.Gateway.API(h)
	return slices.ContainsFunc(c.All(), func(mg restAPI) bool {
		s := mg.Status.AtProvider.CreationStamp
		return mg.UID == c.creator[h] && (s == nil || s.Time.Equal(a.CreatedAt.Truncate(time.Microsecond)))
	})
}

func (c *chaos) deleteByHand(t *rapid.T) {
	h := c.drawOwned(t)
	c.Gateway.DeleteAPI(h)
	delete(c.creator, h)
}

// replaceByHand puts a handmade API in the place of an owned one.
func (c *chaos) replaceByHand(t *rapid.T) {
	h := c.drawOwned(t)
	c.Gateway.DeleteAPI(h)
	c.Advance(2 * time.Second)
	if _, ok := c.Gateway.AddAPI(h); !ok {
		t.Fatal("cannot create by hand")
	}
	c.leave(h)
}

// leave counts an API as handmade from now on.
func (c *chaos) leave(h string) {
	delete(c.creator, h)
	c.handmade[h], _ = c.Gateway.API(h)
}

// deleteBlockedSuccessors follows the advice of each deletion that waits for a successor with a conflict of its own.
func (c *chaos) deleteBlockedSuccessors() (deleted bool) {
	for _, old := range c.All() {
		for _, next := range c.Wanted() {
			waits := meta.WasDeleted(old) && c.handle(next) == lifecycletest.BaselineID(old)
			if reason := next.GetCondition(v1alpha1.TypeApplied).Reason; waits && (reason == v1alpha1.ReasonConflict || reason == v1alpha1.ReasonRouteConflict) {
				c.Delete(next)
				deleted = true
			}
		}
	}
	return deleted
}

// check compares the final state with the model.
func (c *chaos) check() {
	owners := map[string]string{}
	var settled []restAPI
	for _, mg := range c.Wanted() {
		applied, ready := mg.GetCondition(v1alpha1.TypeApplied), mg.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
		h := c.handle(mg)
		a, there := c.Gateway.API(h)
		annotated := meta.GetExternalName(mg) == h && lifecycletest.BaselineID(mg) == h
		// The provider restores removed annotations only when it creates a missing API again. Until then, status has the handle.
		awaitsAPI := !there && len(mg.Annotations) == 0
		switch at := mg.Status.AtProvider.ID; {
		case ready && !mg.Status.Deployed:
			c.T.Errorf("%s is ready and owns nothing", mg.Name)
		case mg.Status.Deployed && (at != h || !annotated && !awaitsAPI):
			c.T.Errorf("%s should own %s and owns %s: %v", mg.Name, h, at, mg.Annotations)
		case mg.Status.Deployed && owners[h] != "":
			c.T.Errorf("%s and %s both own %s", mg.Name, owners[h], h)
		case ready && (!there || a.Annotations[v1alpha1.AnnotationOwner] != "cluster-1/team-a/"+mg.Name):
			c.T.Errorf("%s is ready, and %s is not there or not its own: %s", mg.Name, h, applied.Message)
		case ready:
			settled = append(settled, mg)
		case applied.Reason != v1alpha1.ReasonConflict && applied.Reason != v1alpha1.ReasonRouteConflict || !c.isBlocked(mg, h):
			c.T.Errorf("%s is not applied: %s %s", mg.Name, applied.Reason, applied.Message)
		}
		if mg.Status.Deployed {
			owners[h] = mg.Name
		}
	}
	for _, a := range c.Gateway.APIs() {
		if was, ok := c.handmade[a.Handle]; ok {
			if diff := cmp.Diff(was, a); diff != "" {
				c.T.Errorf("a handmade API changed: %s", diff)
			}
		} else if owners[a.Handle] == "" {
			c.T.Errorf("no resource owns %s: %v", a.Handle, a.Annotations)
		}
	}
	c.checkFresh(settled)
	c.WantIdle()
}

// isBlocked reports whether another API has the resource's handle, displayName or routes, or whether
// the handle's owner cannot re-create its API because its displayName or a route is taken.
func (c *chaos) isBlocked(mg restAPI, h string) bool {
	for _, o := range c.Wanted() {
		if o.UID != mg.UID && lifecycletest.BaselineID(o) == h &&
			(strings.Contains(o.GetCondition(v1alpha1.TypeApplied).Message, "displayName") || o.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonRouteConflict) {
			return true
		}
	}
	for _, a := range c.Gateway.APIs() {
		if a.Handle != h && a.DisplayName == mg.Spec.ForProvider.DisplayName {
			return true
		}
		if spec, _ := a.Document["spec"].(map[string]any); a.Handle != h && a.Deployed && spec["context"] == mg.Spec.ForProvider.Context &&
			mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonRouteConflict {
			return true
		}
		if a.Handle == h && c.creator[h] != mg.UID {
			return true
		}
	}
	return false
}

// checkFresh checks that the ready APIs are as the same specs make them on an empty gateway.
func (c *chaos) checkFresh(settled []restAPI) {
	fresh := fixture.Start(c.T)
	for _, mg := range settled {
		anew := fixture.Resource(fixture.ExternalName(c.handle(mg)), func(anew restAPI) { anew.Name, anew.UID, anew.Spec = mg.Name, mg.UID, mg.Spec })
		fresh.Add(anew)
		fresh.Settle(anew)
	}
	for _, want := range fresh.Gateway.APIs() {
		got, _ := c.Gateway.API(want.Handle)
		if diff := cmp.Diff(stableFields(want), stableFields(got)); diff != "" {
			c.T.Errorf("%s is not as a fresh apply has it: -want, +got:\n%s", want.Handle, diff)
		}
	}
}

// stableFields leaves out IDs and times, defaults, an undeployed API's random host, and the virtual hosts
// that a gateway fills in on a create but not on an update.
func stableFields(a emulator.API) map[string]any {
	out := maps.Clone(a.Document)
	delete(out, "status")
	s, _ := out["spec"].(map[string]any)
	s = maps.Clone(s)
	if v, _ := s["vhosts"].(map[string]any); v["main"] == "*" || !a.Deployed {
		delete(s, "vhosts")
	}
	if s["deploymentState"] == "deployed" {
		delete(s, "deploymentState")
	}
	out["spec"], out["deployed"] = s, a.Deployed
	return out
}
