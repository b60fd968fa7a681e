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
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// drawCommits returns the edits of a few commits. Each commit changes one or two of the choices, which are lists
// of alternative edits for strings.NewReplacer.
func drawCommits(seed uint64, choices [][][]string) (commits [][]string) {
	random, chosen := rand.New(rand.NewPCG(seed, 0)), make([]int, len(choices))
	for range 6 {
		for range 1 + random.IntN(2) {
			i := random.IntN(len(choices))
			chosen[i] = (chosen[i] + 1 + random.IntN(len(choices[i]))) % (len(choices[i]) + 1)
		}
		var edits []string
		for i, alternatives := range choices {
			edits = append(edits, append([][]string{nil}, alternatives...)[chosen[i]]...)
		}
		commits = append(commits, edits)
	}
	return commits
}

func eachSeed(t *testing.T, test func(t *testing.T, seed uint64)) {
	t.Helper()
	seeds := uint64(6)
	if nightly.On() {
		seeds = 60
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { t.Parallel(); test(t, seed) })
	}
}

// checkResumes compares diff's prediction for a commit with the accesses whose tokens the router accepts again.
func (w *world) checkResumes(files string) (resumed bool) {
	w.t.Helper()
	lockedOut := func() []string { return w.lockedOut("rest-apis", "token", "apiId", "default/home") }
	before, predicted := lockedOut(), w.failsOnResume(files)
	w.offer(files)
	if resumed = len(lockedOut()) < len(before); resumed != predicted {
		w.t.Errorf("the token resumes: %t, but diff predicted %t for\n%s", resumed, predicted, files)
	}
	return resumed
}

const (
	deniesFree = "  denials: [{namespace: default, name: home, plan: free}]\n  apis:"
	onFree     = "plan: free, application"
	onSpare    = "plan: spare, application"
)

// contract: G5
func TestResumeByAnotherPlan(t *testing.T) {
	for name, end := range map[string][]string{"Denial": {"  apis:", deniesFree}, "Manual": {"name: free,", "name: free, approval: Manual,"}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.InPlace)
			w.offer(productYAML + homeYAML)
			w.offer(strings.Replace(productYAML, end[0], end[1], 1))
			if !w.checkResumes(strings.Replace(homeYAML, onFree, onSpare, 1)) {
				t.Error("the token does not resume")
			}
		})
	}
}

// The gate resume fails for exactly the commits after which an access's ended token works.
//
// contract: G5
func TestResumeAgreesWithTheRouter(t *testing.T) {
	const past = "'2020-01-01T00:00:00Z'"
	choices := [][][]string{
		{{onFree, onSpare}, {onFree, "plan: gold, application"}},
		{{"  apis:", deniesFree}, {"  apis:", strings.Replace(deniesFree, "free", "spare", 1)}},
		{{"name: free,", "name: free, approval: Manual,"}},
		{{"namespace: team, name: old", "namespace: default, name: home"}},
		{{"- name: v1\n", "- name: v1\n    deprecation: {sunset: " + past + "}\n"}, {": home}}", ": home, suspended: true}}"}},
	}
	eachSeed(t, func(t *testing.T, seed uint64) {
		w := newWorld(t, []emulator.Generation{emulator.InPlace, emulator.InPlace, emulator.Legacy}[seed%3])
		w.offer(productYAML + homeYAML)
		for _, edits := range drawCommits(seed, choices) {
			w.checkResumes(strings.NewReplacer(edits...).Replace(productYAML + homeYAML))
		}
	})
}

// diff shows each commit that changes the published token or key, and a commit that passes the gate applies. The
// overlap outlasts all commits, so a revert meets the former value at the gateway.
//
// contract: G1, S40
func TestNewValuesAgreeWithTheRouter(t *testing.T) {
	all := holders()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		h, overlap := all[name], []string{"spec: {writeConn", "spec: {rotation: {overlap: 720h}, writeConn"}
		values := [][]string{{"-first", "-second"}, {"-first", "-third"}}
		if strings.HasPrefix(name, "Generated") {
			values = [][]string{annotating(v1alpha1.AnnotationRotateToken, "1")}
		}
		t.Run(name, func(t *testing.T) {
			eachSeed(t, func(t *testing.T, seed uint64) {
				w := newWorld(t, []emulator.Generation{emulator.Legacy, emulator.InPlace}[seed%2])
				published := func() string {
					return credentialIn(t.Context(), w.Kube, "default", "shop", "token") + credentialIn(t.Context(), w.Kube, "default", "shop", "apiKey")
				}
				// A Subscription waits for the router in real time, and diff goes by that time too.
				w.SetTime(time.Now())
				deploy := func(files string) {
					w.apply(files)
					w.settle()
					w.reconcileUntil(h.kind, "shop", func() bool {
						s, ok := w.get(h.kind, "shop").(*v1alpha1.Subscription)
						return !ok || s.Status.Replacement == nil || s.Status.AtProvider.Retiring != nil
					})
				}
				deploy(h.files(overlap))
				for i, edits := range drawCommits(seed, [][][]string{values}) {
					files, before := h.files(overlap, edits), published()
					r := w.predict(files)[h.kind+"/shop"]
					if deploy(files); seed%3 == 0 {
						w.Restart()
					}
					now := published()
					if shown := r.Action == Update || r.Action == Replace; shown != (now != before) || now != w.credentialOf(h.kind, "shop") {
						t.Fatalf("commit %d %q: the published value changes: %t, and diff predicted %+v", i, edits, now != before, r)
					}
					if !w.passes(now) || !w.passes(before) {
						t.Fatalf("commit %d %q: the router accepts the new value: %t, and the former one: %t", i, edits, w.passes(now), w.passes(before))
					}
				}
			})
		})
	}
}
