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

package life

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// This file has the life of a repository, and the invariants of its commits and reverts. They accept no condition or
// event as an excuse, and nobody runs kubectl.

// maxCommitSize is how many resources a random commit changes at most.
const maxCommitSize = 5

// A fate is what becomes of a commit.
type fate string

const (
	stays           fate = "it stays"
	revertedAtOnce  fate = "it is reverted at once"
	revertedSettled fate = "it is reverted after it has settled"
)

// A pace says how far the provider gets in the moments in which Flux does not wait for it, in turns of one kind.
type pace struct {
	BeforePrune, BeforeRevert int
	// PruneAt is the moment of a reconcile at which the prune arrives, and Fails the request that fails. Both may be zero.
	PruneAt, Fails int
	// Restarts is true if the provider loses its memory before the revert.
	Restarts bool
}

func liveByCommits(t *rapid.T) { newRepository(t, drawCast(t)).commitAtRandom() }

func (r *repository) commitAtRandom() {
	t := r.t
	for range rapid.IntRange(1, 6).Draw(t, "commits") {
		d := r.drawCommit()
		fates := []fate{revertedSettled, revertedAtOnce, stays}
		f := rapid.SampledFrom(fates[:either(d.mistaken, 2, 3)]).Draw(t, "fate")
		d.play(f, pace{
			BeforePrune: rapid.IntRange(0, 4).Draw(t, "turns before a prune"), BeforeRevert: rapid.IntRange(0, 12).Draw(t, "turns before a revert"),
			Restarts: oneIn(t, 4, "restarts"),
			PruneAt:  max(rapid.IntRange(-8, 8).Draw(t, "moment of the prune"), 0), Fails: max(rapid.IntRange(-20, 20).Draw(t, "failing request"), 0),
		})
	}
}

func (r *repository) drawCommit() *draft {
	d := r.newDraft()
	roles := slices.Sorted(maps.Keys(r.head.files))
	for _, c := range r.callers {
		if r.head.resource(c) == nil {
			roles = append(roles, c.role)
		}
	}
	want := rapid.IntRange(1, 4).Draw(r.t, "changes")
	// Only the changes of an API touch more than two manifests, and apply can take those back.
	for tries := 0; want > 0 && d.size() <= maxCommitSize-2 && tries < 20; tries++ {
		names := either(oneIn(r.t, 3, "deletes an API"), apiDeletions, slices.Sorted(maps.Keys(changes)))
		names = either(oneIn(r.t, 4, "renames a caller"), callerRenames, names)
		name := uniform(names).Draw(r.t, "change")
		if slices.ContainsFunc(rapid.Permutation(roles).Draw(r.t, "roles"), func(role string) bool { return d.apply(name, role) }) {
			want--
		}
	}
	return d
}

// uniform is SampledFrom without its bias for the first names.
func uniform(names []string) *rapid.Generator[string] {
	return rapid.Map(rapid.Permutation(names), func(order []string) string { return order[0] })
}

// apply adds a change to a commit, unless it does not apply or the commit would get too large.
func (d *draft) apply(name, role string) bool {
	next, disturbed, before := d.next.clone(), maps.Clone(d.disturbed), d.before
	if !changes[name](d, role) || d.size() > maxCommitSize {
		d.next, d.disturbed, d.before = next, disturbed, before
		return false
	}
	d.t.Logf("change of %s: %s", role, name)
	return true
}

// play pushes a commit, and any revert of it, and judges the results.
func (d *draft) play(f fate, p pace) {
	d.t.Logf("commit: %s, %+v", f, p)
	// An hour ends the pause that follows repeated deletions at the gateway.
	d.Advance(time.Hour)
	was, before := d.head, d.passingCalls()
	d.noteMovedAPIs()
	d.noteKeptWithdrawals()
	ended := d.noteEnded(was, d.next)
	unlinked := slices.DeleteFunc(slices.Clone(d.callers), func(c *caller) bool { return !d.hasNoSuccessor(c) })
	for _, c := range unlinked {
		ended[c], c.held = true, ""
	}
	defer d.noteLeftovers(was, unlinked)

	d.steady = slices.DeleteFunc(slices.Clone(before), func(c call) bool {
		return c.by == nil || ended[c.by] || d.disturbed[c.by.role] || d.disturbed[c.by.api]
	})
	var predictions []prediction
	if f != revertedAtOnce {
		predictions = d.predict(before)
	}
	stop := d.failRequest(p.Fails)
	if d.before != nil {
		d.push(*d.before, p)
	}
	if d.push(d.next, p); f == revertedAtOnce {
		d.giveTurns(p.BeforeRevert)
		d.awaitHandOvers(was, d.next)
	} else if d.settle(); !d.mistaken {
		d.wantGrantedAccess()
	}
	d.wantPredictions(predictions)
	stop()
	if d.steady = nil; f == stays {
		return
	}

	if d.t.Log("revert"); p.Restarts {
		d.Restart()
	}
	lost := d.Events.Count("TokenLost")
	maps.Copy(ended, d.noteEnded(d.next, was))
	for _, c := range unlinked {
		c.held = "" // The revert is no rename either, so it ends the value that the commit has made.
	}
	d.push(was, p)
	d.settle()
	if adopting, stopped := d.adoptLeftPlans(); stopped {
		d.wantNoNewCalls(before, d.passingCalls(), ended)
		d.t.Log("the plans get the field that their message names")
		d.push(adopting, pace{})
		d.settle()
	}
	after := d.passingCalls()
	d.wantCallsBack(before, after, ended)
	d.wantNoNewCalls(before, after, ended)
	d.wantImportsToStopSafely(was, before, after, lost)
	d.wantGrantedAccess()
}

// noteLeftovers notes that a prune suspends an imported subscription, and that a later manifest finds it so.
func (d *draft) noteLeftovers(was revision, unlinked []*caller) {
	for _, c := range d.callers {
		pruned := was.resource(c) != nil && d.next.resource(c) == nil || slices.Contains(unlinked, c)
		if pruned && c.Source == exported && !c.isKey() {
			c.Standing = foundSuspended
		}
	}
}

// adoptLeftPlans returns the head with the one edit that a revert may ask for: a pruned plan that has stayed at the
// gateway for its leftovers has no owner there, so its manifest needs an adoptionPolicy.
func (d *draft) adoptLeftPlans() (adopting revision, stopped bool) {
	adopting = d.head.clone()
	for role, o := range adopting.files {
		plan, isPlan := o.(*v1alpha1.SubscriptionPlan)
		if !isPlan || d.next.files[role] != nil {
			continue
		}
		if live, _ := d.live(plan).(*v1alpha1.SubscriptionPlan); strings.Contains(live.GetCondition(v1alpha1.TypeApplied).Message, "adoptionPolicy to IfUnique") {
			plan.Spec.AdoptionPolicy, stopped = v1alpha1.SubscriptionPlanAdoptionIfUnique, true
		}
	}
	return adopting, stopped
}

// noteMovedAPIs notes that a selector takes no credential to a new API at another URL (S25).
func (d *draft) noteMovedAPIs() {
	for _, c := range d.callers {
		was, is := d.head.api(c.api), d.next.api(c.api)
		if is != nil && c.API == byLabels && was.Name != is.Name && was.Spec.ForProvider.Context != is.Spec.ForProvider.Context {
			d.next.adrift[c.role] = true
		}
	}
}

// noteEnded returns the callers whose credential may end for good on the way from one revision to another. These are
// all exceptions to "a revert undoes a commit".
func (d *draft) noteEnded(from, to revision) map[*caller]bool {
	ended := map[*caller]bool{}
	for _, c := range d.callers {
		removed := from.resource(c) != nil && to.resource(c) == nil
		was, is := from.api(c.api), to.api(c.api)
		destroyed := deletesCredentials(was) && (is == nil || is.Name != was.Name) && !c.isCreated()
		if removed || destroyed || d.rotated[c.role] || d.leaked[c.role] {
			ended[c], c.held = true, ""
		}
	}
	return ended
}

// A call is a request to the router.
type call struct {
	// by is nil for a call without a credential.
	by             *caller
	value, context string
}

func (c call) String() string {
	if c.by == nil {
		return "a call to " + c.context + " without a credential"
	}
	return fmt.Sprintf("a call to %s with value %d of %s (%s)", c.context, slices.Index(c.by.values, c.value), c.by.role, c.by.Source)
}

func (r *repository) answer(c call) int {
	header := http.Header{}
	if c.by != nil {
		header.Set(c.by.kind.Header(), c.value)
	}
	return r.Gateway.Call(emulator.Call{Path: c.context + "/", Header: header}).Status
}

// passingCalls tries each value that anybody has had, at each URL that Git has had.
func (r *repository) passingCalls() (all []call) {
	for _, context := range r.contexts {
		all = append(all, call{context: context})
		for _, c := range r.callers {
			for _, value := range c.values {
				all = append(all, call{by: c, value: value, context: context})
			}
		}
	}
	return slices.DeleteFunc(all, func(c call) bool { return r.answer(c) != http.StatusOK })
}

// works reports whether a caller's value passes at the URL of its API.
func (r *repository) works(c *caller) bool {
	api := r.head.api(c.api)
	return api != nil && c.held != "" && r.answer(call{by: c, value: c.held, context: api.Spec.ForProvider.Context}) == http.StatusOK
}

// wantCallsBack checks that each credential that worked before a commit works after its revert.
func (r *repository) wantCallsBack(before, after []call, ended map[*caller]bool) {
	for _, c := range before {
		if !ended[c.by] && !slices.Contains(after, c) {
			r.fail("%s passed before the commit, and gets %d after its revert", c, r.answer(c))
		}
	}
}

// wantNoNewCalls checks that a revert makes nothing work that did not work before the commit. A caller whose value has
// ended may get another, for the URL that it could call before.
func (d *draft) wantNoNewCalls(before, after []call, ended map[*caller]bool) {
	for _, c := range after {
		couldCall := slices.ContainsFunc(before, func(b call) bool { return b.by == c.by && b.context == c.context })
		replacement := ended[c.by] && couldCall && c.value == d.published(c.by)
		if !slices.Contains(before, c) && !replacement && !d.endsWithdrawalOutsideGit(c) && !d.replacesAdrift(c) {
			d.fail("%s passes after the revert, and did not before the commit", c)
		}
	}
}

// endsWithdrawalOutsideGit reports whether a reverted commit has ended a withdrawal that only the caller's resource
// knew of: a status that the provider had found, or a leak whose report Git no longer has. A revert cannot bring
// back what Git never had, and the manifest asks for access (A14, S30).
func (d *draft) endsWithdrawalOutsideGit(c call) bool {
	if c.by == nil || d.head.resource(c.by) == nil {
		return false
	}
	inGit, committed := d.head.resource(c.by), d.next.resource(c.by)
	if slices.Contains(c.by.reported, c.value) {
		return committed == nil && !strings.Contains(inGit.GetAnnotations()[v1alpha1.AnnotationLeaked], leak.Fingerprint(c.value))
	}
	if c.by.isKey() || !c.by.wasFoundSuspended() || asSubscription(inGit).Spec.ForProvider.Status != nil {
		return false
	}
	return committed == nil || ptr.Deref(asSubscription(committed).Spec.ForProvider.Status, "") == v1alpha1.SubscriptionActive
}

// replacesAdrift reports whether a reverted commit has replaced a resource that could not follow to its API. Only that
// resource knew the former API, and its manifest asks for the new one (S25, R18).
func (d *draft) replacesAdrift(c call) bool {
	if c.by == nil || !d.head.adrift[c.by.role] || d.head.api(c.by.api) == nil {
		return false
	}
	replaced := d.next.resource(c.by) == nil || isRenamed(d.head, d.next, c.by)
	return replaced && c.context == d.head.api(c.by.api).Spec.ForProvider.Context && c.value == d.published(c.by)
}

// wantImportsToStopSafely checks the revert of a prune for a customer whose token only the gateway has. That token stays at
// the gateway, and the resource says how it passes again. Only delete-credentials and a leak may end it, and the revert
// must then not look like a success. earlier counts the events from before the revert.
func (d *draft) wantImportsToStopSafely(reverted revision, before, after []call, earlier int) {
	for _, c := range before {
		if c.by == nil || c.by.Source != exported || c.value != c.by.values[0] || slices.Contains(after, c) {
			continue
		}
		o := reverted.resource(c.by)
		if pruned := d.next.resource(c.by) == nil; !pruned || o == nil || d.rotated[c.by.role] || d.leaked[c.by.role] {
			continue
		}
		isKept := slices.ContainsFunc(d.Gateway.Subscriptions(), func(s emulator.Subscription) bool { return d.Gateway.HoldsToken(s.ID, c.value) })
		live, _ := d.live(o).(*v1alpha1.Subscription)
		switch {
		case !isKept && !deletesCredentials(reverted.api(c.by.api)) && !deletesCredentials(d.next.api(c.by.api)):
			d.fail("%s is refused for good, and nobody has asked for that", c)
		case meta.GetExternalName(o) == "":
			// A manifest that has dropped its external name in a rename is that of a new customer, for all that the provider knows.
		case !isKept && d.Events.Count("TokenLost") == earlier:
			d.fail("%s is refused for good, and the revert reports no TokenLost", c)
		case isKept && !strings.Contains(live.GetCondition(v1alpha1.TypeApplied).Message, "status to ACTIVE"):
			d.fail("%s is refused after the revert, and its resource does not say how it passes again", c)
		}
	}
}

// wantSteadyCalls checks that a commit interrupts no call that it has nothing to do with. That includes the calls to
// an API that keeps its handle in a rename.
func (r *repository) wantSteadyCalls() {
	for _, c := range r.steady {
		if status := r.answer(c); status != http.StatusOK {
			r.fail("%s gets %d during a commit that should not interrupt it", c, status)
		}
	}
}

// wantGrantedAccess checks that the router admits each caller to whom the head grants access, with the value that it
// holds. So it also finds a credential that was lost while it was suspended.
func (r *repository) wantGrantedAccess() {
	for _, c := range r.callers {
		if !r.grants(c) {
			continue
		}
		// Only the provider's own values come back by themselves after a leak, and an import can be lost.
		if c.held == "" && c.Source != generated {
			if c.held = r.published(c); !r.works(c) {
				c.held = ""
			}
			continue
		}
		if c.held = cmp.Or(c.held, r.published(c)); !r.works(c) {
			granted := call{by: c, value: c.held, context: r.head.api(c.api).Spec.ForProvider.Context}
			r.fail("Git grants %s, which gets %d", granted, r.answer(granted))
		}
	}
}

func (r *repository) grants(c *caller) bool {
	api, o := r.head.api(c.api), r.head.resource(c)
	if api == nil || api.Spec.ForProvider.DeploymentState != nil || r.head.adrift[c.role] {
		return false
	}
	if o == nil {
		return c.Source == handMade
	}
	if cr := asKey(o); cr != nil {
		return !cr.Spec.Suspended && !r.isPast(cr.Spec.ForProvider.ExpiresAt)
	}
	s := asSubscription(o).Spec
	if s.ForProvider.Status == nil {
		return !c.wasFoundSuspended() && !r.isPast(s.ExpiresAt)
	}
	return *s.ForProvider.Status == v1alpha1.SubscriptionActive && !r.isPast(s.ExpiresAt)
}

func (r *repository) isPast(t *metav1.Time) bool {
	return t != nil && t.Time.Before(r.Now())
}
