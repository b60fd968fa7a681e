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

package subscription

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// An importStory has a subscription that was made by hand, with the token otherToken.
type importStory struct {
	*world

	m  *scenario.Manager
	id string
}

func newImportStory(t *testing.T, g emulator.Generation, found v1alpha1.SubscriptionStatusValue) importStory {
	t.Helper()
	w, m := scheduledWorld(t, g)
	fields := byHandLike(otherToken, "app", "")
	fields["status"] = string(found)
	return importStory{w, m, w.byHand(fields)}
}

func (c importStory) manifest(name string, changes ...change) *v1alpha1.Subscription {
	return subscription(name, append([]change{generated, application("app"), externalName(c.id)}, changes...)...)
}

func (c importStory) imports(changes ...change) {
	c.t.Helper()
	c.add(c.manifest("s", changes...))
	c.m.RunOnePoll()
}

func (c importStory) commit(name string, changes ...change) {
	c.t.Helper()
	c.edit(name, changes...)
	c.m.RunOnePoll()
}

// replaced is kubectl replace with the first manifest.
func (c importStory) replaced(cr *v1alpha1.Subscription) {
	first := c.manifest(cr.Name)
	cr.Annotations, cr.Spec.ForProvider = first.Annotations, first.Spec.ForProvider
}

func (c importStory) rename(from, to string, changes ...change) {
	c.t.Helper()
	c.add(c.manifest(to, changes...))
	c.m.Run(time.Second)
	c.remove(from)
	c.m.RunOnePoll()
	c.m.RunOnePoll()
	c.wantGone(from)
}

func (c importStory) wantActive(name string) {
	c.t.Helper()
	c.wantCalls(true, otherToken)
	cr := c.stored(name)
	if wantApplied(c.t, cr); cr.Status.KeptStatus != "" || cr.Annotations[v1alpha1.AnnotationKeptStatus] != "" {
		c.t.Errorf("%s keeps the status %q, and has the annotations %v", name, cr.Status.KeptStatus, cr.Annotations)
	}
}

func (c importStory) wantKept(name string, kept v1alpha1.SubscriptionStatusValue) {
	c.t.Helper()
	c.wantCalls(false, otherToken)
	wantApplied(c.t, c.stored(name))
	wantMessage(c.t, c.stored(name), "stays "+string(kept), "set spec.forProvider.status to ACTIVE")
}

// asEarlierRelease leaves only the records that v0.14.0 stores for an import, and restarts the provider.
func (c importStory) asEarlierRelease(suspendedForLeak bool, changes ...change) {
	c.t.Helper()
	cr := c.stored("s")
	b := baselineOf(c.t, cr)
	c.edit("s", append(changes, func(cr *v1alpha1.Subscription) {
		meta.RemoveAnnotations(cr, v1alpha1.AnnotationKeptStatus)
		record.WriteBaseline(cr, record.Baseline{
			ID: b.ID, Endpoint: b.Endpoint, GatewayID: b.GatewayID, APIInternalID: b.APIInternalID, Fields: b.Fields,
			LateInitialized: append(b.LateInitialized, "status"), SuspendedForLeak: suspendedForLeak,
		})
	})...)
	if err := json.Unmarshal([]byte(`{"keptStatus":"","managesStatus":false,"baseline":""}`), &cr.Status); err != nil {
		c.t.Fatal(err)
	}
	c.setStatus("s", cr.Status)
	c.m.Restart()
}

func endedStatuses() []v1alpha1.SubscriptionStatusValue {
	return []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionInactive, v1alpha1.SubscriptionRevoked}
}

func withoutLateInitialize(cr *v1alpha1.Subscription) {
	policies("Observe", "Create", "Update", "Delete")(cr)
}

// forEachEnd runs a test for both generations, and both statuses that end access.
func forEachEnd(t *testing.T, name string, run func(*testing.T, emulator.Generation, v1alpha1.SubscriptionStatusValue)) {
	t.Helper()
	for gname, g := range generations() {
		for _, ended := range endedStatuses() {
			t.Run(name+"/"+gname+"/"+string(ended), func(t *testing.T) { run(t, g, ended) })
		}
	}
}

// contract: S19
func TestAStatusOfAnImportEndsWithItsLine(t *testing.T) {
	for name, revert := range map[string]func(c importStory, ended change){
		"Reverted": func(c importStory, ended change) { c.imports(); c.commit("s", ended); c.commit("s", withoutStatus) },
		"WithoutLateInitialize": func(c importStory, ended change) {
			c.imports(withoutLateInitialize)
			c.commit("s", ended)
			c.commit("s", withoutStatus)
		},
		"SetAtTheImport": func(c importStory, ended change) { c.imports(ended); c.commit("s", withoutStatus) },
		"Replaced":       func(c importStory, ended change) { c.imports(); c.commit("s", ended); c.commit("s", c.replaced) },
		"Restored": func(c importStory, ended change) {
			c.imports(ended)
			c.loseStatus("s")
			c.m.Restart()
			c.m.RunOnePoll()
			c.commit("s", withoutStatus)
		},
		"AfterAnUpgrade": func(c importStory, ended change) {
			c.imports()
			c.asEarlierRelease(false, status(v1alpha1.SubscriptionActive))
			c.m.RunOnePoll()
			c.commit("s", ended)
			c.commit("s", c.replaced)
		},
		"RenamedWithItsLine": func(c importStory, ended change) {
			c.imports(ended)
			c.rename("s", "renamed", ended)
			c.rename("renamed", "s", ended)
			c.commit("s", withoutStatus)
		},
	} {
		forEachEnd(t, name, func(t *testing.T, g emulator.Generation, ended v1alpha1.SubscriptionStatusValue) {
			t.Helper()
			c := newImportStory(t, g, v1alpha1.SubscriptionActive)
			revert(c, status(ended))
			c.wantActive("s")
			if cr := c.stored("s"); cr.Spec.ForProvider.Status != nil {
				t.Errorf("the spec has the status %s", *cr.Spec.ForProvider.Status)
			}
		})
	}
}

// contract: S19, S30
func TestAnImportKeepsTheStatusThatItFinds(t *testing.T) {
	for name, story := range map[string]func(c importStory, ended change){
		"Imported":              func(c importStory, _ change) { c.imports() },
		"WithoutLateInitialize": func(c importStory, _ change) { c.imports(withoutLateInitialize) },
		"ObservedFirst":         func(c importStory, _ change) { c.imports(observeOnly); c.commit("s", managesAll) },
		"UpdateAllowedLater":    func(c importStory, _ change) { c.imports(policies("Observe", "Delete")); c.commit("s", managesAll) },
		"ExportedLineRemoved":   func(c importStory, ended change) { c.imports(ended); c.commit("s", withoutStatus) },
		"OtherStatusReverted": func(c importStory, _ change) {
			c.imports()
			c.commit("s", status(v1alpha1.SubscriptionRevoked))
			c.commit("s", withoutStatus)
		},
		"ExpiryReverted": func(c importStory, _ change) {
			c.imports()
			c.commit("s", expiresAt(c.h.Now()))
			c.commit("s", expiresAt(c.h.Now().Add(time.Hour)))
		},
		"RenameWithALineReverted": func(c importStory, ended change) {
			c.imports()
			c.rename("s", "renamed", ended)
			c.rename("renamed", "s", ended)
			c.commit("s", withoutStatus)
		},
		"StoredWithoutALine": func(c importStory, _ change) { c.imports(); c.asEarlierRelease(false, withoutStatus) },
		"CopiedThenReplaced": func(c importStory, ended change) {
			c.imports()
			c.asEarlierRelease(false, ended)
			c.m.RunOnePoll()
			c.edit("s", c.replaced)
		},
		"ReplacedBeforeTheFirstReconcile": func(c importStory, _ change) { c.imports(); c.asEarlierRelease(false); c.edit("s", c.replaced) },
		"CopiedAndReactivatedByHand": func(c importStory, ended change) {
			c.imports()
			c.changeByHand(c.id, map[string]any{"status": "ACTIVE"})
			c.asEarlierRelease(false, ended)
			c.m.RunOnePoll()
			c.edit("s", c.replaced)
		},
	} {
		forEachEnd(t, name, func(t *testing.T, g emulator.Generation, ended v1alpha1.SubscriptionStatusValue) {
			t.Helper()
			c := newImportStory(t, g, ended)
			story(c, status(ended))
			c.m.RunOnePoll()
			c.wantKept("s", ended)
			c.commit("s", c.replaced)
			c.wantKept("s", ended)
			c.loseStatus("s")
			c.m.Restart()
			c.m.RunOnePoll()
			c.wantKept("s", ended)

			c.commit("s", status(v1alpha1.SubscriptionActive))
			c.wantActive("s")
		})
	}
}

// contract: S42, S50
func TestASuspensionOfAnImportEndsWithItsCause(t *testing.T) {
	for gname, g := range generations() {
		for name, upgrade := range map[string]bool{"Imported": false, "Upgraded": true} {
			t.Run("Expiry/"+name+"/"+gname, func(t *testing.T) {
				c := newImportStory(t, g, v1alpha1.SubscriptionActive)
				if c.imports(withoutLateInitialize, expiresAt(c.h.Now())); upgrade {
					c.asEarlierRelease(false)
					c.m.RunOnePoll()
				}
				c.wantCalls(false, otherToken)
				c.commit("s", expiresAt(c.h.Now().Add(time.Hour)))
				c.wantActive("s")
			})
		}
		t.Run("Leak/"+gname, func(t *testing.T) {
			c := newImportStory(t, g, v1alpha1.SubscriptionActive)
			c.setToken("tok", otherToken)
			c.imports(withoutLateInitialize, tokenIn("tok"))
			c.commit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(otherToken)))
			c.asEarlierRelease(true)
			c.m.RunOnePoll()
			c.wantCalls(false, otherToken)
			c.setToken("tok", secretToken)
			c.m.RunOnePoll()
			c.wantCalls(true, secretToken)
			c.wantCalls(false, otherToken)
		})
	}
}

// contract: S30, A14
func TestARenameRenewsOnlyAnExpiry(t *testing.T) {
	unchanged := func(*v1alpha1.Subscription) {}
	for gname, g := range generations() {
		for way, deletion := range map[string]change{"HandedOver": unchanged, "Orphaned": orphans} {
			for name, tc := range map[string]struct {
				// suspends is an edit that Git lacks. later is true if the commit after the rename extends the access.
				suspends, later bool
			}{"Renewed": {}, "RenewedLater": {later: true}, "Suspended": {suspends: true}, "SuspendedAndRenewedLater": {suspends: true, later: true}} {
				t.Run(gname+"/"+way+"/"+name, func(t *testing.T) {
					w, m := scheduledWorld(t, g)
					w.setToken("tok", otherToken)
					expired, renewed := expiresAt(w.h.Now()), expiresAt(w.h.Now().AddDate(1, 0, 0))
					w.add(subscription("s", application("app"), deletion, expired))
					m.RunOnePoll()
					c := importStory{w, m, w.only().ID}
					if tc.suspends {
						c.commit("s", status(v1alpha1.SubscriptionInactive))
					}
					if tc.later {
						c.rename("s", "renamed", tokenIn("tok"), expired)
						c.wantCalls(false, otherToken)
						c.commit("renamed", renewed)
					} else {
						c.rename("s", "renamed", tokenIn("tok"), renewed)
					}
					if tc.suspends {
						c.wantKept("renamed", v1alpha1.SubscriptionInactive)
					} else {
						c.wantActive("renamed")
					}
				})
			}
		}
		t.Run(gname+"/Adopted", func(t *testing.T) {
			w, m := scheduledWorld(t, g)
			w.add(subscription("s", application("app"), orphans, expiresAt(w.h.Now())))
			m.RunOnePoll()
			w.renameUnder(m, "s", "renamed", time.Minute, expiresAt(w.h.Now().AddDate(1, 0, 0)))
			m.Run(5 * time.Minute)
			w.wantCalls(true, secretToken)
		})
	}
}
