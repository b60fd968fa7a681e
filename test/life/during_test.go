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
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// An action is a step that neither runs the provider nor draws, and so can be taken during a reconcile.
type action struct {
	take func(*world) bool
	// asksForValue is true if the action is a cause for one new value.
	asksForValue bool
}

const (
	rotate, nameAnother, overwrite = "rotate", "name another Secret", "put a value into the connection Secret"
	revert, label, labelSecrets    = "revert the last edit", "label the resource", "label the Secrets"
	relabel                        = "ask for a label on the connection Secret"
)

var actions = map[string]action{
	rotate:                     {(*world).rotate, true},
	nameAnother:                {(*world).nameAnotherSecret, true},
	overwrite:                  {(*world).overwritePublished, true},
	revert:                     {take: (*world).revertEdit},
	label:                      {take: func(w *world) bool { w.wake(w.chosen); return true }},
	labelSecrets:               {take: (*world).labelSecrets},
	relabel:                    {take: (*world).relabelPublished},
	"change plan":              {take: (*world).changePlan},
	"suspend or resume":        {take: (*world).suspend},
	"expire or extend":         {take: (*world).expire},
	"apply the manifest again": {take: (*world).sync},
	"commit a report":          {(*world).commitReport, true},
}

// overwritePublished is how a user chooses a value in place of a generated value.
func (w *world) overwritePublished() bool {
	c := w.consumers[0]
	if w.Own || w.published(c) == "" || w.hasForeignSecret(c) {
		return false
	}
	w.giveCause()
	value := w.newValue()
	w.editSecret(c.secret, value)
	w.overwrites = append(w.overwrites, value)
	w.undo = nil // Only the provider writes the Secret back.
	return true
}

// relabelPublished has the provider patch the connection Secret, without a new value.
func (w *world) relabelPublished() bool {
	metadata := w.newName("label")
	if !w.Unpublished {
		w.edit(func(o object) { w.kind.labelSecret(o, metadata) }, w.chosen)
	}
	return !w.Unpublished
}

// commitReport reports the latest value that the model knows.
func (w *world) commitReport() bool {
	w.giveCause()
	latest := w.values[len(w.values)-1]
	for _, c := range w.consumers {
		w.commit(c, Report(latest))
		c.reported[latest] = true
	}
	return true
}

// actDuringReconcile takes one action, and another while the provider works on the first.
func (w *world) actDuringReconcile() bool {
	names := rapid.SampledFrom(slices.Sorted(maps.Keys(actions)))
	first, second, moment := names.Draw(w.t, "first"), names.Draw(w.t, "second"), rapid.IntRange(1, 12).Draw(w.t, "moment")
	applies, _ := w.interleave(w.drawConsumer(), first, second, moment)
	return applies
}

// interleave reports whether the first action applies, and whether the second was taken.
func (w *world) interleave(c *consumer, first, second string, moment int) (applies, interrupted bool) {
	w.chosen = c
	defer func() { w.chosen = nil }()
	settled, known, failed := len(c.good) > 0, len(w.values), w.failedWrites()
	take := func(name string) bool {
		taken := actions[name].take(w)
		if taken && actions[name].asksForValue {
			known++
		}
		return taken
	}
	if w.down || !take(first) {
		return false, false
	}
	cancel := w.During(moment, func() {
		w.t.Logf("  at moment %d: %s", moment, second)
		interrupted, w.interrupted = take(second), true
	})
	w.Run(round)
	cancel()
	w.expect = append(w.expect, func() {
		if !settled || failed != w.failedWrites() || !w.isValid(c) {
			return
		}
		if len(w.values) > known {
			w.fail(c, "the provider has generated a value that nobody has asked for", w.values[known:]...)
		}
		o := w.get(c)
		for _, value := range w.inSecrets(c) {
			if v := w.kind.view(o); v.active && !v.closed && !slices.Contains(c.unprovable, value) && !c.reported[value] && !w.passes(c, value) {
				w.fail(c, "a value in a Secret is refused", value)
			}
		}
	})
	return true, interrupted
}

// A race is a pair of actions in a life, after some steps.
type race struct {
	setup         setup
	before        []string
	first, second string
	// noEventWith is a text that no event may have, or empty.
	noEventWith string
}

// runAtEachMoment returns how many moments the race has.
func (r race) runAtEachMoment(t *testing.T) (moments int) {
	t.Helper()
	spectest.Runs(t, 1)
	for interrupted := true; interrupted && !t.Failed(); moments++ {
		rapid.Check(t, func(t *rapid.T) {
			w := newWorld(t, r.setup)
			for _, step := range r.before {
				steps[step](w)
				w.judge()
			}
			if _, interrupted = w.interleave(w.consumers[0], r.first, r.second, moments+1); interrupted {
				w.judge()
			}
			if events := fmt.Sprint(w.Events.All()); r.noEventWith != "" && strings.Contains(events, r.noEventWith) {
				t.Errorf("the events are %s", events)
			}
		})
	}
	return moments - 1
}

// contract: A19
func TestEditDuringReconcile(t *testing.T) {
	for name, r := range map[string]race{
		"SecretNamedAndReverted":     {setup: setup{Own: true}, first: nameAnother, second: revert},
		"LabelDuringRotation":        {first: rotate, second: label},
		"SecretLabelDuringRotation":  {first: rotate, second: labelSecrets},
		"ValueBetweenReadAndPatch":   {first: relabel, second: overwrite},
		"ValueDuringLeakInOverlap":   {setup: setup{Overlap: true}, before: []string{rotate}, first: "commit a report", second: overwrite},
		"ValueDuringUpdate":          {first: overwrite, second: overwrite},
		"SecretEditedDuringOverlap":  {setup: setup{Overlap: true}, first: rotate, second: overwrite},
		"LabelDuringLeakOfAnImport":  {setup: setup{Imported: true}, before: []string{"forbid Delete"}, first: "commit a report", second: label},
		"SecondOverlapReverted":      {setup: setup{Overlap: true}, before: []string{rotate}, first: rotate, second: revert},
		"SecondOverlapOfOwnReverted": {setup: setup{Overlap: true, Own: true}, before: []string{rotate}, first: rotate, second: revert},
	} {
		for kind, keys := range map[string]bool{v1alpha1.SubscriptionKind: false, v1alpha1.ApiKeyKind: true} {
			t.Run(kind+name, func(t *testing.T) {
				if r.setup.Keys = keys; r.runAtEachMoment(t) == 0 {
					t.Error("no reconcile was interrupted")
				}
			})
		}
	}
}

// One reconcile writes the connection Secret twice, and the second write is conditional on the first.
//
// contract: A19
func TestRotationWithANewLabel(t *testing.T) {
	for name, s := range map[string]setup{"Token": {}, "Key": {Keys: true}} {
		liveOnce(t, name, s, func(w *world, c *consumer) {
			w.chosen = c
			w.relabelPublished()
			w.rotate()
			if w.judge(); strings.Contains(fmt.Sprint(w.Events.All()), "Warning") {
				w.t.Errorf("there is a warning: %v", w.Events.All())
			}
		})
	}
}

// contract: S47
func TestObserverWithAnOverwrittenToken(t *testing.T) {
	for name, s := range map[string]setup{"InPlace": {}, "Legacy": {Legacy: true}} {
		liveOnce(t, name, s, func(w *world, c *consumer) {
			w.switchPolicies(onlyObserve)
			w.overwritePublished()
			if w.catchUp(); isReady(w.get(c)) {
				w.fail(c, "the resource is Ready, and the gateway lacks its published token")
			}
		})
	}
}

// TestEachPairOfEdits has the pairs that random lives meet too rarely.
//
// contract: A19
func TestEachPairOfEdits(t *testing.T) {
	nightly.Only(t, "the pairs take minutes")
	for name, s := range map[string]setup{
		"Token": {}, "Legacy": {Legacy: true, Replacement: v1alpha1.ReplaceAllowDowntime}, "Key": {Keys: true},
	} {
		for _, s.Own = range []bool{false, true} {
			for _, s.Overlap = range []bool{false, true} {
				for _, first := range []string{rotate, nameAnother, overwrite, relabel, "change plan", "suspend or resume", "commit a report"} {
					for _, second := range []string{rotate, overwrite, revert, label, labelSecrets, "suspend or resume", "commit a report"} {
						t.Run(fmt.Sprintf("%s/Own=%t/Overlap=%t/%s/%s", name, s.Own, s.Overlap, first, second), func(t *testing.T) {
							race{setup: s, first: first, second: second}.runAtEachMoment(t)
						})
					}
				}
			}
		}
	}
}

// An edit must not make a replacement wait for a create that was never sent. A label must not delay it at all.
//
// contract: A19
func TestEditDoesNotDelayARotation(t *testing.T) {
	for name, s := range map[string]setup{"InPlace": {Own: true, Overlap: true}, "Legacy": {Own: true, Legacy: true, Replacement: v1alpha1.ReplaceZeroDowntime}} {
		for second, harm := range map[string]string{label: "Warning", revert: "did not answer"} {
			t.Run(name+"/"+second, func(t *testing.T) {
				race{setup: s, first: nameAnother, second: second, noEventWith: harm}.runAtEachMoment(t)
			})
		}
	}
}
