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
	"slices"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
)

// chosenValue returns the value that the user has put into a Secret, or "" if the provider has generated the value.
func (w *world) chosenValue(c *consumer) string {
	if value := w.published(c); !w.Own && slices.Contains(w.overwrites, value) {
		return value
	}
	return w.own()
}

func mayCheck(o object) bool {
	return may(o, xpv2.ManagementActionCreate) && may(o, xpv2.ManagementActionUpdate)
}

// noteUnprovable follows a reconcile, and notes the two sorts of token that S28 leaves unknown: the token with which
// a resource has found its subscription, and a stranger's token, whose 409 looks like that of an unchanged token.
func (w *world) noteUnprovable(c *consumer, before object, values ...string) {
	if w.Keys || !w.Legacy {
		return
	}
	was, is := asSubscription(before), asSubscription(w.get(c))
	isNew := !was.Status.Deployed || !was.Status.AtProvider.CreationStamp.Equal(is.Status.AtProvider.CreationStamp)
	found := isNew && is.Status.Deployed && is.Annotations[v1alpha1.AnnotationTokenMemory] == ""
	for _, value := range values {
		if found || w.isTaken(c, value) {
			c.unprovable = append(c.unprovable, value)
		}
	}
}

// wantEditAppliedOrReported checks that the router takes the value that the user has chosen, or that Applied is False.
func (w *world) wantEditAppliedOrReported(c *consumer) {
	o, value := w.get(c), w.chosenValue(c)
	v := w.kind.view(o)
	if value == "" || !v.active || v.closed || !mayCheck(o) || w.hasForeignSecret(c) || slices.Contains(c.unprovable, value) {
		return
	}
	if !w.passes(c, value) && o.GetCondition(v1alpha1.TypeApplied).Status != corev1.ConditionFalse {
		w.fail(c, "the router refuses the user's value, and Applied is not False", value)
	}
}

// TestPlainLife has the lives of users who set no optional field, and only edit their Secrets. TestLife meets those
// too rarely.
//
// contract: S28
func TestPlainLife(t *testing.T) {
	spectest.Runs(t, 30)
	rapid.Check(t, func(t *rapid.T) {
		keys, imported := rapid.IntRange(0, 3).Draw(t, "kind") == 3, rapid.Bool().Draw(t, "imported")
		// Earlier releases have stored Never in a Subscription whose manifest has no replacementPolicy.
		stored := rapid.SampledFrom([]v1alpha1.ReplacementPolicy{"", v1alpha1.ReplaceNever}).Draw(t, "replacement")
		w := newWorld(t, setup{Keys: keys, Legacy: true, Own: true, Unpublished: true, Imported: imported, Replacement: stored})
		c := w.consumers[0]
		w.switchPolicies(manageAll)
		all := map[string]func(*rapid.T){"": func(*rapid.T) {
			w.judge()
			if !w.down && w.passes(c, w.own()) && !isReady(w.get(c)) {
				w.fail(c, "the router takes the user's value, and the resource is not Ready")
			}
		}}
		for _, name := range []string{rotate, nameAnother, labelSecrets, "revert the Secret", "restore the Secrets", "restart", "stop or start", "reconcile once", "suspend or resume", "fail a write"} {
			all[name] = func(*rapid.T) { steps[name](w) }
		}
		t.Repeat(all)
	})
}
