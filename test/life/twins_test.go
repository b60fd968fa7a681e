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
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// A twin is a story that differs from its original in one thing that should not matter.
type twin struct {
	// setup changes the original's setup. It may be nil.
	setup func(*setup)
	// event happens after so many of the story's steps. It may be nil.
	event func(*world) bool
	after int
}

// twinsOf returns the twins of a story by name.
func twinsOf(s setup, steps int) map[string]twin {
	all := map[string]twin{"ExternalRefID": {setup: func(s *setup) { s.ExternalRefID = true }}}
	// No setting has a say in how a reference resolves.
	if isDefault := !s.ExternalRefID && !s.Exclusive && !s.Unpublished && s.Replacement == ""; isDefault {
		for _, by := range []spelling{byReference, byLabels, byController} {
			all[fmt.Sprint("APIBy", by)] = twin{setup: func(s *setup) { s.API = by }}
		}
		for _, by := range []spelling{byReference, byLabels} {
			all[fmt.Sprint("PlanBy", by)] = twin{setup: func(s *setup) { s.Plan = by }}
		}
	}
	maps.DeleteFunc(all, func(_ string, t twin) bool { return t.setupFor(s) == s })
	for i := range steps + 1 {
		all[fmt.Sprint("Restart", i)] = twin{event: (*world).restart, after: i}
		all[fmt.Sprint("Label", i)] = twin{event: func(w *world) bool { return w.labelSecrets() && w.restart() }, after: i}
		all[fmt.Sprint("Replace", i)] = twin{event: (*world).replaceManifests, after: i}
		if !s.Legacy {
			all[fmt.Sprint("Upgrade", i)] = twin{setup: func(s *setup) { s.Legacy = true }, event: (*world).upgradeGateway, after: i}
		}
	}
	return all
}

func (t twin) setupFor(s setup) setup {
	if t.setup != nil {
		t.setup(&s)
	}
	return s
}

// originals returns the setups by name: each sort of token, with the settings that matter on each generation.
func originals() map[string]setup {
	const downtime = v1alpha1.ReplaceAllowDowntime
	all := map[string]setup{}
	for name, s := range map[string]setup{
		"Legacy-Default":             {Legacy: true},
		"Legacy-Never":               {Legacy: true, Replacement: v1alpha1.ReplaceNever},
		"Legacy-NeverUnpublished":    {Legacy: true, Replacement: v1alpha1.ReplaceNever, Unpublished: true},
		"Legacy-ID":                  {Legacy: true, ExternalRefID: true},
		"Legacy-Unpublished":         {Legacy: true, Unpublished: true},
		"Legacy-Downtime":            {Legacy: true, Replacement: downtime},
		"Legacy-DowntimeUnpublished": {Legacy: true, Replacement: downtime, Unpublished: true},
		"Legacy-DowntimeExclusive":   {Legacy: true, Replacement: downtime, Exclusive: true},
		"InPlace-Default":            {},
		"InPlace-ID":                 {ExternalRefID: true},
		"InPlace-Exclusive":          {Exclusive: true},
		"InPlace-ExclusiveID":        {Exclusive: true, ExternalRefID: true},
	} {
		if s.Policies = "All"; !s.Unpublished {
			all[name+"-Generated"] = s
		}
		s.Own = true
		all[name+"-Own"] = s
		s.Imported = true
		all[name+"-Imported"] = s
	}
	return all
}

// An outcome is what callers and users get at the end of a story.
type outcome struct {
	// First and Current are the plans on which the router admits the first token, and the token that the user has
	// now. Others counts the further tokens that the router admits.
	First, Current string
	Others         int
	Applied        bool
}

func (p played) outcome() outcome {
	w, first := p.world, p.first
	c := w.consumers[0]
	current := w.published(c)
	if w.Own {
		current = w.own()
	}
	admits := func(token string) string {
		if !w.passes(c, token) {
			return "refused"
		}
		s, _ := w.holder(c, token)
		plan, _ := w.Gateway.Plan(s.SubscriptionPlanID)
		return "plan " + plan.PlanName
	}
	o := outcome{First: admits(first), Current: admits(current), Applied: w.get(c).GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue}
	for _, token := range w.values {
		if token != first && token != current && w.passes(c, token) {
			o.Others++
		}
	}
	return o
}

func (s story) play(t *rapid.T, original setup, differs twin) played {
	// Nearly every API has other subscribers, and each of them can cause a 409.
	original.Customers = true
	w := newWorld(t, differs.setupFor(original))
	c, first := w.consumers[0], w.own()
	if !w.Own {
		first = w.published(c)
	}
	steps := s.steps
	if differs.event != nil {
		steps = slices.Insert(slices.Clone(steps), differs.after, differs.event)
	}
	for _, step := range steps {
		step(w)
		w.catchUp()
		w.judgeCredentials()
	}
	w.countUnowned()
	return played{w, first}
}

// sample has the twins of make test, as story/setup/twin. The examples of forced differences run too.
var sample = []string{
	"BareRebuildAndRevoke/InPlace-ExclusiveID-Own/Upgrade0",
	"RebuildAndRevoke/InPlace-ID-Generated/Upgrade0",
	"RebuildInOverlap/InPlace-Default-Generated/ExternalRefID",
	"ReplaceAndRotate/InPlace-ID-Generated/Upgrade0",
	"ChangePlan/Legacy-Downtime-Own/Label0",
	"ChangePlan/Legacy-Downtime-Own/Replace0",
	"ChangePlan/Legacy-DowntimeExclusive-Imported/Label0",
	"RevertAndAllow/Legacy-Never-Own/Restart1",
	"RevertAndAllow/Legacy-NeverUnpublished-Own/Restart1",
	"RotateAndRevoke/Legacy-Default-Own/Restart0",
	"RotateAndRevoke/Legacy-Never-Own/Restart0",
	"RenameAPI/Legacy-Default-Generated/APIByController",
	"RenameAPI/Legacy-Default-Generated/APIByLabels",
	"ReplacePlan/Legacy-Default-Own/PlanByLabels",
	"EndOfOverlap/InPlace-Default-Generated/Replace1",
	"EndOfOverlap/InPlace-Default-Own/Upgrade2",
	"RevertToken/InPlace-Default-Generated/Upgrade2",
	"PruneAPI/Legacy-Default-Imported/Restart0",
	"RemoveOneOfTwoAPIs/Legacy-Default-Generated/APIByLabels",
	"RenameExportedAPI/Legacy-Default-Own/APIByController",
	"RenameExported/Legacy-Default-Imported/Restart0",
	"RenameSecret/InPlace-Default-Generated/Upgrade1",
	"EmergencyAndRename/Legacy-Default-Own/Restart1",
	"EmergencyAndRebuild/InPlace-Default-Own/Upgrade1",
}

// TestTwins runs a short story twice, and expects the same outcome. An invariant of one life accepts any result that
// the resource reports, also a needless one.
//
// contract: S17, S25, S28, S38, S45, S46, S52
func TestTwins(t *testing.T) {
	spectest.Runs(t, 1)
	var examples []string
	for _, d := range forcedDifferences {
		examples = append(examples, d.example)
	}
	unseen, setups := sets.New(slices.Concat(sample, examples)...), originals()
	for _, storyName := range slices.Sorted(maps.Keys(stories)) {
		for _, setupName := range slices.Sorted(maps.Keys(setups)) {
			pair := comparison{story: stories[storyName], original: setups[setupName]}
			if pair.needs != nil {
				pair.needs(&pair.original)
			}
			twins := twinsOf(pair.original, len(pair.steps))
			if pair.patched {
				delete(twins, "Replace1") // That kubectl replace changes the spec, and so matters.
			}
			for _, twinName := range slices.Sorted(maps.Keys(twins)) {
				if name := storyName + "/" + setupName + "/" + twinName; unseen.Has(name) || nightly.On() {
					unseen.Delete(name)
					t.Run(name, rapid.MakeCheck(func(t *rapid.T) {
						if differs := pair.compare(t, name, twins[twinName]); !differs && slices.Contains(examples, name) {
							t.Fatal("the difference is not forced after all, so take it off the list")
						}
					}))
				}
			}
		}
	}
	if unseen.Len() > 0 {
		t.Errorf("there are no such twins: %v", sets.List(unseen))
	}
}

// A comparison plays the original of a story once for all its twins.
type comparison struct {
	story
	original setup
	want     *outcome
}

func (c *comparison) compare(t *rapid.T, name string, other twin) (differs bool) {
	if c.want == nil {
		original := c.play(t, c.original, twin{})
		c.want = new(original.outcome())
		original.judge() // Twins can be equal, and both wrong.
	}
	played := c.play(t, c.original, other)
	differs = played.outcome() != *c.want
	// A judgement also acts on the world, so the advice gets both stories afresh.
	if played.judge(); differs {
		wantAdviceToClose(name, c.play(t, c.original, twin{}), c.play(t, c.original, other))
	}
	return differs
}
