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
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// TestPredictions has the provider apply random edits and deletions. Then some credentials leak, and the cluster
// is restored to the time before. In a second estate, the edits change the checks that callers must pass. In a
// third, each commit is reverted.
//
// contract: G1, G4, G7
func TestPredictions(t *testing.T) {
	for seed := range nightly.Else[uint64](40, 4) {
		t.Run(fmt.Sprint("Checks", seed), func(t *testing.T) {
			t.Parallel()
			w, random, all := newWorld(t, emulator.Legacy), rand.New(rand.NewPCG(seed, 0)), draftsOf(t, withChecks(checkedEstate))
			w.checkPrediction(all)
			for step := 1; step < 8 && !t.Failed(); step++ {
				t.Logf("edit %d: %s", step, strings.Join(all.editChoices(random), "; "))
				before := w.callEverything(all)
				predicted := w.checkPrediction(all)
				w.checkCallers(predicted, before, w.callEverything(all))
			}
		})
	}
	// In the first of these, a Secret changes while its Subscription, which once had a token ignored, lacks its plan.
	const firstRevert = 41
	for i := range nightly.Else[uint64](60, 3) {
		t.Run(fmt.Sprint("Reverts", firstRevert+i), func(t *testing.T) {
			t.Parallel()
			checkReverts(t, firstRevert+i)
		})
	}
	// In 6, a plan changes under a token that only the provider remembers. In 39, a template changes while the
	// deletion of its LLM provider waits for a proxy.
	seeds := []uint64{0, 1, 2, 6, 39}
	for seed := range nightly.Else[uint64](100, 0) {
		if !slices.Contains(seeds, seed) {
			seeds = append(seeds, seed)
		}
	}
	for _, seed := range seeds {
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
			restore := w.backUp()
			for _, d := range all {
				if value := w.credentialOf(d.kind, d.name); value != "" && d.inFiles && random.IntN(2) == 0 {
					t.Logf("%s leaks", d)
					d.leaked = leak.Fingerprint(value)
				}
			}
			w.checkPrediction(all)
			t.Log("restore")
			restore(true)
			w.checkPrediction(all)
		})
	}
}

// checkPrediction runs diff, and then has the provider make the change. It returns the prediction.
func (w *world) checkPrediction(all drafts) map[string]Result {
	if len(w.Gateway.Subscriptions()) == 0 {
		w.recordGeneration()
	}
	// A resource whose deletion waits stays in the base.
	files, base := all.manifests(func(d *draft) bool { return d.inFiles }), all.manifests(w.has)
	hiddenTokens, predicted := w.hiddenTokens(all), w.predictPruning(base, files)
	writes := w.sync(base, files)
	w.checkSoftDeletes(predicted)
	for _, d := range all {
		r, ok := predicted[d.String()]
		write := writes[d.String()]
		outcome := outcomeOf(w.get(d.kind, d.name), write)
		switch {
		case d.kind == kindSecret, !ok && !d.inFiles && write == "":
		case claimOf(r) == outcome && (r.Action != Create && r.Action != Update || r.Action == write):
		case w.needsTokenCheck(r):
		case dependsOnHiddenToken(hiddenTokens, r, outcome):
			w.t.Logf("%s is %q and not %q, because the gateway has a token that no Secret shows", d, outcome, claimOf(r))
		default:
			w.t.Errorf("%s: diff predicted %s %s, but the outcome is %q after the write %q: %v %q", d, r.Action, r.Reason, outcome, write, r.Changes, r.Notes)
		}
	}
	// A resource that has passed the gate must not fail the next pull request.
	for name, again := range w.predictPruning(all.manifests(w.has), files) {
		if r := predicted[name]; isRefusal(again) && !isRefusal(r) && r.Action != Conflict && r.Action != Unknown && !dependsOnHiddenToken(hiddenTokens, r, again.Reason) {
			w.t.Errorf("%s: diff predicted %s, and refuses the same files afterwards: %q", name, r.Action, again.Notes)
		}
	}
	return predicted
}

// isRefusal reports whether a result fails --fail-on refused.
func isRefusal(r Result) bool {
	return r.Action == Refused || r.Reason != "" && r.Action != Conflict
}

func (w *world) has(d *draft) bool { return w.get(d.kind, d.name) != nil }

// recordGeneration stands in for the controller of provider configs. Without a subscription at the gateway,
// only the config's status shows the generation that the provider has detected.
func (w *world) recordGeneration() {
	c := &configs.ClusterProviderConfig{}
	framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKey{Name: scenario.ConfigName}, c))
	c.Status.Gateway = &configs.GatewayStatus{ID: w.Gateway.GatewayID(), Generation: configs.GatewayGenerationInPlace}
	if w.generation == emulator.Legacy {
		c.Status.Gateway.Generation = configs.GatewayGenerationLegacy
	}
	c.Status.SetConditions(xpv2.Condition{Type: configs.TypeReachable, Status: corev1.ConditionTrue, ObservedGeneration: c.Generation})
	framework.Must(w.t, w.Kube.Update(w.t.Context(), c))
}

// hiddenTokens returns the Subscriptions whose Secret has changed since the gateway got their token. Only the
// running provider remembers which token that was.
func (w *world) hiddenTokens(all drafts) (names []string) {
	for _, d := range all.ofKind(v1alpha1.SubscriptionKind) {
		s, _ := w.get(d.kind, d.name).(*v1alpha1.Subscription)
		if s == nil || s.Spec.ForProvider.SubscriptionTokenSecretRef == nil ||
			!slices.ContainsFunc(w.Gateway.Subscriptions(), func(at emulator.Subscription) bool { return at.ID == s.Status.AtProvider.ID }) {
			continue
		}
		ref, secret := s.Spec.ForProvider.SubscriptionTokenSecretRef, &corev1.Secret{}
		framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: s.Namespace, Name: ref.Name}, secret))
		if sent := s.Status.AtProvider.Token; sent == nil || sent.Key != ref.Key || sent.ResourceVersion != secret.ResourceVersion {
			names = append(names, d.String())
		}
	}
	return names
}

// dependsOnHiddenToken recognises the only outcomes that diff cannot know in this test. A Subscription's token
// may or may not be new, if its former token is hidden. It may or may not be taken, if another's is.
func dependsOnHiddenToken(hiddenTokens []string, r Result, outcome string) bool {
	own, changes := r.Kind+"/"+r.Name, slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Path == "subscriptionToken" })
	mayBeNew := slices.Contains(hiddenTokens, own) && (changes || r.Action == Unknown || r.Action == Conflict || outcome == string(v1alpha1.ReasonLegacyGateway))
	mayBeTaken := slices.ContainsFunc(hiddenTokens, func(name string) bool { return name != own }) && r.Kind == v1alpha1.SubscriptionKind &&
		(r.Action == Unknown || outcome == string(v1alpha1.ReasonConflict) && (changes || r.Action == Create))
	return mayBeNew || mayBeTaken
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
