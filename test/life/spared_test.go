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
	"slices"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// After a rotation, Git still names the subscription that was first imported.
//
// contract: A14
func TestRenameByAFormerID(t *testing.T) {
	for name, between := range map[string][]string{
		"Gone":          {"apply the manifest again"},
		"GoneNewSecret": {"apply the manifest again", renameSecret},
		"BackAtGateway": {"apply the manifest again", "restore the gateway"},
	} {
		for _, own := range []bool{false, true} {
			s := setup{Legacy: true, Own: own, Imported: true, Policies: "All", Replacement: v1alpha1.ReplaceZeroDowntime}
			liveOnce(t, fmt.Sprintf("%s/%t", name, own), s, func(w *world, c *consumer) {
				w.answer = new(true)
				w.take(c, "back up", rotate)
				w.take(c, between...)
				w.take(c, renameImport)
			})
		}
	}
}

// take takes each step, and judges its result.
func (w *world) take(c *consumer, names ...string) {
	for _, name := range names {
		if !steps[name](w) {
			w.fail(c, "a step does not apply: "+name)
		}
		w.judge()
	}
}

// A user scrubs the Secret of a leaked token, and then reports what that Secret has, as the plugin does for a name.
//
// contract: S50
func TestLeakOfAScrubbedSecret(t *testing.T) {
	for name, s := range map[string]setup{
		"OverlapWithoutDelete": {Overlap: true},
		"Legacy":               {Legacy: true},
		"Never":                {Legacy: true, Replacement: v1alpha1.ReplaceNever},
	} {
		liveOnce(t, name, s, func(w *world, c *consumer) {
			if s.Overlap {
				w.take(c, "forbid Delete")
			}
			token := w.published(c)
			w.overwritePublished()
			w.judge()
			if w.take(c, "report the latest value"); w.passes(c, token) {
				w.fail(c, "the token outlives the report of its Secret's value", token)
			}
		})
	}
}

// A legacy gateway never changes a subscription's token, so the 409 of another token is not that subscription's.
//
// contract: S45
func TestExclusiveKeepsThePublishedToken(t *testing.T) {
	s := setup{Legacy: true, Exclusive: true, Own: true, Imported: true, Customers: true, Policies: "All", Replacement: v1alpha1.ReplaceNever}
	liveOnce(t, "Imported", s, func(w *world, c *consumer) {
		good := w.published(c)
		const unowned = "add an unowned subscription"
		w.take(c, rotate, "report the latest value", unowned, "wait", "choose a taken value")
		if w.published(c) != good {
			w.fail(c, "a stranger's token has replaced the published token", good)
		}
	})
}

func TestFormerSecretIsForgottenOnceDeleted(t *testing.T) {
	for name, keys := range map[string]bool{"Token": false, "Key": true} {
		liveOnce(t, name, setup{Keys: keys, Policies: "All"}, func(w *world, c *consumer) {
			former := w.secret(c.secret)
			w.take(c, renameSecret)
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), former))
			w.judge()
		})
	}
}

// In a rebuild, one resource is about to adopt a revoked subscription while the other has adopted nothing yet.
//
// contract: S30
func TestRevocationStaysWithItsAPI(t *testing.T) {
	s := setup{Legacy: true, Own: true, Shared: true, Unpublished: true, Imported: true, Policies: "All", ExternalRefID: true, API: byReference, Replacement: v1alpha1.ReplaceZeroDowntime}
	liveOnce(t, "SharedToken", s, func(w *world, c *consumer) {
		w.chosen = c
		w.take(c, emergency, "wipe the gateway", "rebuild from Git")
	})
}

// contract: I1
func TestWhoseDoubtsAWrongImport(t *testing.T) {
	for name, withdraw := range map[string]func(*adoption){
		"Leak":       func(a *adoption) { a.askLeaked(a.own()) },
		"Suspension": func(a *adoption) { a.suspend() },
	} {
		t.Run(name, func(t *testing.T) {
			spectest.Runs(t, 1)
			rapid.Check(t, func(t *rapid.T) {
				a := newAdoption(t, setup{Own: true, Exclusive: true}, byHand)
				other := a.kind.byHand(a.Gateway, a.c.api, a.newValue())
				a.commit(a.c, func(o object) { meta.SetExternalName(o, other) })
				a.catchUp()
				withdraw(a)
				a.catchUp()
				a.wantEndedToBeRefused(a.own())
			})
		})
	}
}

// The check of the subscriptions that a manifest names says nothing of the application's other subscriptions.
//
// contract: A17
func TestUnownedBesideAFormerID(t *testing.T) {
	liveOnce(t, "Observer", setup{Legacy: true, Imported: true, Policies: "All"}, func(w *world, c *consumer) {
		const deleted = "delete at the gateway"
		w.take(c, deleted, "apply the manifest again", "expire or extend", "only observe", deleted, "add an unowned subscription")
	})
}

// The connection Secret of a rename is no backup, so no unowned subscription can have replaced its token.
//
// contract: A14, S45
func TestExclusiveRenameBesideUnowned(t *testing.T) {
	for unowned := 1; unowned <= 2; unowned++ {
		for generation, legacy := range map[string]bool{"Legacy": true, "InPlace": false} {
			liveOnce(t, fmt.Sprint(generation, unowned), setup{Legacy: legacy, Exclusive: true}, func(w *world, c *consumer) {
				token := w.published(c)
				w.take(c, slices.Repeat([]string{"add an unowned subscription"}, unowned)...)
				// The Secret is then younger than the unowned subscriptions, like one from a lost cluster's backup.
				if w.take(c, "restore the Secrets", "rename"); !w.passes(c, token) {
					w.fail(c, "the rename has ended the token", token)
				}
			})
		}
	}
}

// The backup has a suspension, and is older than the subscription that the gateway has.
//
// contract: A17
func TestSuspensionBesideARefusedSuccessor(t *testing.T) {
	liveOnce(t, "Restore", setup{Imported: true, Policies: "All", Replacement: v1alpha1.ReplaceAllowDowntime}, func(w *world, c *consumer) {
		const suspend = "suspend or resume"
		w.answer = new(true)
		w.take(c, suspend, "back up", suspend, "delete at the gateway", "rename", "restore")
	})
}

// contract: S25
func TestObservedKeyKnowsItsEditedAPI(t *testing.T) {
	spectest.Runs(t, 8) // The obstacle of the edit is drawn.
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(t, setup{Keys: true, API: byLabels, Customers: true})
		w.importWith(w.consumers[0], func() xpv2.ManagementPolicies { return onlyObserve })
		w.judge()
		w.take(w.consumers[0], "edit the API in vain", "wipe the gateway", "manage all")
	})
}
