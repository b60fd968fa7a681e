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
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func (w *world) failsOnResume(files string) bool {
	w.t.Helper()
	got := clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube, Stdin: files}, "-f", "-", "--fail-on", "resume")
	if got.Code == 2 || (got.Code == 1) != strings.Contains(got.Stdout, "ACCESS RESUMES") {
		w.t.Fatalf("got %+v", got)
	}
	return got.Code == 1
}

// The gate fails for exactly the commits after which the router accepts the credential again.
//
// contract: G1
func TestResume(t *testing.T) {
	eachHolder(t, "Edits", func(w *world, h holder, value string) {
		undeploy := []string{"subscriptionPlans:", "deploymentState: undeployed, subscriptionPlans:"}
		later := []string{h.expire[0], strings.Replace(h.expire[1], "2020", "2100", 1)}
		resumed := 0
		for i, edit := range [][]string{
			h.suspend, annotating("crossplane.io/paused", "true"), nil,
			h.expire, slices.Concat(h.suspend, later), h.expire, later, nil,
			undeploy, nil,
			h.suspend, {"subscriptionPlanName: Gold", "subscriptionPlanName: Typo"}, nil,
			leaking(value), nil, {"-first", "-second"},
		} {
			before, predicted := w.passes(value), w.failsOnResume(h.files(edit))
			w.sync("", h.files(edit))
			if resumes := !before && w.passes(value); resumes != predicted {
				w.t.Errorf("commit %d %q: the credential resumes: %t, but diff predicted %t", i, edit, resumes, predicted)
			} else if resumes {
				resumed++
			}
		}
		if resumed != 4 {
			w.t.Errorf("the credential resumed %d times, want 4", resumed)
		}
	})
	for name, suspended := range map[string]bool{"APIReturns": false, "APIReturnsToASuspension": true} {
		eachHolder(t, name, func(w *world, h holder, value string) {
			files := h.files()
			if suspended {
				files = h.files(h.suspend)
				w.sync("", files)
			}
			api := compact(w.objects(files)["RestApi/books"].Object)
			w.sync(api, "")
			alone, together := w.failsOnResume(api), w.failsOnResume(files)
			if w.sync("", files); w.passes(value) == suspended || alone == suspended || together == suspended {
				w.t.Errorf("the credential passes: %t; diff predicted %t for the API alone, and %t for all files", w.passes(value), alone, together)
			}
		})
	}
	for name, h := range holders() {
		if newWorld(t, emulator.InPlace).failsOnResume(h.files()) {
			t.Errorf("%s: a new credential fails the gate", name)
		}
	}
}

// The gateway keeps a key that has expired by its own clock.
func TestResumeAKeyThatHasRunOut(t *testing.T) {
	w, h := newWorld(t, emulator.InPlace), holders()["GeneratedKey"]
	lasting := func(days string) []string {
		return []string{"parent:", "expiresIn: {duration: " + days + ", unit: days}, parent:"}
	}
	w.sync("", h.files(lasting("2")))
	w.SetTime(time.Now())
	w.settle()
	if w.failsOnResume(h.files(lasting("2"), annotating(v1alpha1.AnnotationRotateToken, "1"))) {
		t.Error("a new value fails the gate")
	}
	value, files := w.credentialOf(h.kind, "shop"), h.files(lasting("30000"))
	before, predicted := w.passes(value), w.failsOnResume(files)
	if w.sync("", files); before || !predicted || !w.passes(value) {
		t.Errorf("the key passes: %t before and %t after, and diff predicted %t", before, w.passes(value), predicted)
	}
}

// Each case ends some accesses, and then applies the former manifests again.
//
// contract: G5
func TestResumeAccesses(t *testing.T) {
	const ours, past = teamYAML + productYAML + homeYAML, "'2020-01-01T00:00:00Z'"
	deny := []string{"  apis:", "  denials: [{namespace: team, name: app, plan: free}]\n  apis:"}
	for name, tc := range map[string]struct {
		end    []string
		paused bool
	}{
		"Sunset":                {end: []string{"- name: v1\n", "- name: v1\n    deprecation: {sunset: " + past + "}\n"}},
		"Denial":                {end: deny},
		"DenialOfAPausedAccess": {end: deny, paused: true},
		"Manual":                {end: []string{"name: free,", "name: free, approval: Manual,"}},
		"ApprovalExpired":       {end: []string{"plan: gold}", "plan: gold, expiresAt: " + past + "}"}},
		"NamespaceLabel":        {end: []string{"labels: {tier: one}", "labels: {tier: two}"}},
		"Suspended":             {end: []string{"application: home", "application: home, suspended: true"}},
		"Expired":               {end: []string{"application: home", "application: home, expiresAt: " + past}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, ending := newWorld(t, emulator.InPlace), strings.NewReplacer(tc.end...).Replace(ours)
			lockedOut := func() []string {
				return w.lockedOut("rest-apis", "token", "apiId", "team/app", "default/home", "team/old")
			}
			if w.offer(ours + guestsYAML); tc.paused {
				w.offer(strings.Replace(guestsYAML, "name: app}", "name: app, annotations: {crossplane.io/paused: 'true'}}", 1))
			}
			if w.offer(ending); w.failsOnResume(ending) {
				t.Error("applied files fail the gate")
			}
			ended, results := lockedOut(), w.predict(ours)
			maps.DeleteFunc(results, func(_ string, r Result) bool { return !r.Resumes || r.Kind != kindAccess })
			if predicted := slices.Sorted(maps.Keys(results)); len(ended) == 0 || !slices.Equal(predicted, ended) {
				t.Errorf("the router refuses %v, and diff predicted that %v resume", ended, predicted)
			}
			if w.offer(ours); len(lockedOut()) > 0 {
				t.Errorf("the router still refuses %v", lockedOut())
			}
		})
	}
}
