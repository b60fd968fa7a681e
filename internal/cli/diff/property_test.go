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
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/nightly"
)

// TestPredictions has the provider apply random edits and deletions.
//
// contract: G1, G4
func TestPredictions(t *testing.T) {
	for seed := range nightly.Else[uint64](100, 3) {
		t.Run(fmt.Sprint("Seed", seed), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, []emulator.Generation{emulator.Legacy, emulator.InPlace}[seed%2])
			w.Gateway.SetVersion(emulator.Version2026100)
			for _, k := range controller.Kinds() {
				if w.Reconcile[k.GroupVersionKind.Kind] == nil {
					t.Fatalf("add the controller of %s to newWorld", k.GroupVersionKind.Kind)
				}
			}
			random, all := rand.New(rand.NewPCG(seed, 0)), newDrafts(t)
			for step := 0; step < 6 && !t.Failed(); step++ {
				if step > 0 {
					t.Logf("edit %d: %s", step, strings.Join(all.edit(random, w.has), "; "))
				}
				w.checkPrediction(all)
			}
		})
	}
}

// checkPrediction runs diff, and then has the provider make the change.
func (w *world) checkPrediction(all drafts) {
	// A resource whose deletion waits stays in the base.
	files, base := all.manifests(func(d *draft) bool { return d.inFiles }), all.manifests(w.has)
	t := trial{unapplied: w.unapplied(all), predicted: w.predictPruning(base, files)}
	plans := slices.DeleteFunc(slices.Clone(all), func(d *draft) bool {
		return d.kind != v1alpha1.SubscriptionPlanKind || !w.has(d) || w.get(d.kind, d.name).CommonStatus().ID == ""
	})
	t.writes = w.sync(base, files)
	t.planPassedOn = slices.ContainsFunc(plans, func(d *draft) bool { return !w.has(d) && t.writes[d.String()] != Delete })
	for _, d := range all {
		r, ok := t.predicted[d.String()]
		if d.kind == kindSecret || !ok && !d.inFiles && t.writes[d.String()] == "" {
			continue
		}
		got, want := claimOf(r), outcomeOf(w.get(d.kind, d.name), t.writes[d.String()])
		if got == want {
			continue
		}
		limit, spreads := t.knownLimit(d, xpv2.ConditionReason(want))
		if limit == "" {
			w.t.Errorf("%s: diff predicted %q, but the outcome is %q: %v %q", d, got, want, r.Changes, r.Notes)
			continue
		}
		if w.t.Logf("%s is %q and not %q, by a known limit: %s", d, want, got, limit); spreads {
			return
		}
	}
}

func (w *world) has(d *draft) bool { return w.get(d.kind, d.name) != nil }

// unapplied returns the resources that own an object but are refused, and their kinds.
func (w *world) unapplied(all drafts) map[string]bool {
	found := map[string]bool{}
	for _, d := range all {
		if mg := w.get(d.kind, d.name); mg != nil && mg.CommonStatus().ID != "" && mg.GetCondition(v1alpha1.TypeApplied).Status != corev1.ConditionTrue {
			found[d.kind], found[d.String()] = true, true
		}
	}
	return found
}

// A trial is one change: the state before it, diff's prediction and the provider's writes.
type trial struct {
	unapplied map[string]bool
	predicted map[string]Result
	writes    map[string]Action
	// planPassedOn is true if a deleted SubscriptionPlan has left its plan to another resource.
	planPassedOn bool
}

// knownLimit returns why diff cannot predict an outcome, or "". Spreads is true if the outcomes of
// other resources can then differ too.
func (t trial) knownLimit(d *draft, outcome xpv2.ConditionReason) (limit string, spreads bool) {
	r, write := t.predicted[d.String()], t.writes[d.String()]
	reason := xpv2.ConditionReason(r.Reason)
	either := func(is xpv2.ConditionReason) bool { return reason == is || outcome == is }
	another := func(is func(Result) bool) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(t.predicted)), func(o Result) bool { return o.String() != r.String() && is(o) })
	}
	losesRoute := func(o Result) bool { return o.Reason == string(v1alpha1.ReasonRouteConflict) }
	hasCredential := d.kind == v1alpha1.SubscriptionKind || d.kind == v1alpha1.ApiKeyKind
	lacksPlan := d.kind == v1alpha1.RestApiKind && (outcome == v1alpha1.ReasonPlanMissing || outcome == v1alpha1.ReasonPlanPending)
	switch {
	case r.Action == write && (lacksPlan || d.kind == v1alpha1.SubscriptionPlanKind && outcome == v1alpha1.ReasonLegacyGateway),
		r.Action == Create && write == Create && outcome == v1alpha1.ReasonImmutableField:
		return "the write happens as predicted, and the provider reports afterwards what it could not apply", false
	case reason != "" && write == "" && (outcome == v1alpha1.ReasonAPIMissing || outcome == v1alpha1.ReasonRouteConflict):
		return "of two reasons for a refusal, the provider meets the other first", false
	case hasCredential && t.unapplied[d.kind] && (r.Action == Unknown || outcome == v1alpha1.ReasonConflict),
		hasCredential && t.unapplied[d.String()] && either(v1alpha1.ReasonLegacyGateway):
		return "nobody can read the token or key that a refused resource has kept at the gateway", false
	case lacksPlan && another(func(o Result) bool { return o.Kind == v1alpha1.SubscriptionPlanKind && o.Action == Delete }):
		return "an API is compared before the last subscription has left a pruned plan", false
	case t.planPassedOn && (outcome == v1alpha1.ReasonPlanMissing || d.kind == v1alpha1.SubscriptionPlanKind && outcome == v1alpha1.ReasonLegacyGateway):
		return "diff does not see that a renamed plan keeps its limits, and that references to its former resource break", false
	case either(v1alpha1.ReasonRouteConflict) && another(losesRoute) && t.unapplied[d.kind]:
		return "the timing decides which of several waiting writes gets a route", true
	case another(func(o Result) bool {
		return losesRoute(o) && !strings.HasPrefix(o.Notes[len(o.Notes)-1], o.Kind+" ") && strings.Contains(d.manifest(), ": "+o.Name)
	}):
		return "it refers to an artifact that loses its route only when a later kind is compared", false
	case d.kind == v1alpha1.SubscriptionPlanKind && reason == v1alpha1.ReasonConflict && write == Create &&
		another(func(o Result) bool { return o.Kind == d.kind && o.Action == Update }):
		return "a new plan is compared before another plan has given up the name", true
	}
	return "", false
}

func claimOf(r Result) string {
	if r.Action == Replace {
		return string(Update)
	}
	return cmp.Or(r.Reason, string(r.Action))
}

// outcomeOf returns the reason of a refusal, or else what the gateway has seen. A resource that is gone is nil.
func outcomeOf(mg managedResource, write Action) string {
	if mg != nil {
		switch applied := mg.GetCondition(v1alpha1.TypeApplied); {
		case mg.GetDeletionTimestamp() != nil:
			return string(Refused)
		case applied.Status != corev1.ConditionTrue && applied.Reason != v1alpha1.ReasonSuspended:
			return string(applied.Reason)
		}
	}
	return string(cmp.Or(write, Unchanged))
}
