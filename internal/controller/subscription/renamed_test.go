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
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// rename replaces Subscription s by Subscription renamed, as a GitOps tool does that applies and then
// prunes. The garbage collector is as fast as it can be.
func (w *world) rename(changes ...change) {
	w.t.Helper()
	old := w.stored("s")
	w.add(subscription("renamed", append([]change{func(cr *v1alpha1.Subscription) { cr.Spec = *old.Spec.DeepCopy() }}, changes...)...))
	w.remove("s")
	w.awaitGone("s")
	if metav1.IsControlledBy(w.secret("conn"), old) {
		w.deleteSecret("conn")
	}
}

// contract: A14
func TestARenamedSubscriptionKeepsItsGeneratedToken(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, c := range sorted(map[string]change{
			"Deleted":  adopt(v1alpha1.SubscriptionAdoptNever),
			"Orphaned": orphans,
		}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, token := settled(t, g, generated, c)
				w.rename()
				wantApplied(t, w.settle("renamed"))
				if w.only(); w.published() != token {
					t.Error("the Secret has another token")
				}
				w.wantCalls(true, token)

				w.edit("renamed", status(v1alpha1.SubscriptionRevoked))
				w.settle("renamed")
				w.wantCalls(false, token)
			})
		}
	}
}

// Another Secret would mean another token, so that advice must not come first.
func TestAdviceDuringARename(t *testing.T) {
	w, _ := settled(t, emulator.Legacy, generated)
	w.add(subscription("renamed", generated, application("app")))
	cr, _ := w.reconcile("renamed")
	if _, advice := remedy.Split(cr.GetCondition(v1alpha1.TypeApplied).Message); !strings.HasPrefix(advice, "delete it if you have renamed it") {
		t.Errorf("got %q", advice)
	}
}

// raceWithHandOver writes Subscription renamed just before the provider first patches it, which then conflicts.
func (w *world) raceWithHandOver() {
	raced := false
	w.h.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		if o.GetName() == "renamed" && !raced {
			raced = true
			w.edit("renamed", func(cr *v1alpha1.Subscription) { cr.Labels = map[string]string{"written": "true"} })
		}
		return c.Patch(ctx, o, p, opts...)
	}})
}

// contract: A14
func TestAHandOverOutlastsAnEditOfTheSuccessor(t *testing.T) {
	w, token := settled(t, emulator.InPlace, generated, func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.ExternalRefID = new("fixed") })
	w.raceWithHandOver()
	w.rename()
	wantApplied(t, w.settle("renamed"))
	if w.wantCalls(true, token); w.count(http.MethodDelete) > 0 {
		t.Error("the subscription was deleted")
	}
}

// The first commit renames the Subscription and mistypes its plan. The second commit reverts the first.
//
// contract: A14
func TestARevertedRenameKeepsTheGeneratedToken(t *testing.T) {
	w, token := settled(t, emulator.Legacy, generated)
	first := w.stored("s")
	w.raceWithHandOver()
	w.rename(planName("Mistyped"))
	mistyped, err := w.reconcile("renamed")
	if err == nil {
		t.Fatal("the mistyped plan is no problem")
	}

	w.add(subscription("s", func(cr *v1alpha1.Subscription) { cr.UID, cr.Spec = "again", first.Spec }))
	w.remove("renamed")
	if w.awaitGone("renamed"); metav1.IsControlledBy(w.secret("conn"), mistyped) {
		w.deleteSecret("conn")
	}
	wantApplied(t, w.settle("s"))
	w.wantCalls(true, token)
}

// contract: A14
func TestAnotherSubscriptionDoesNotInheritAToken(t *testing.T) {
	for name, tc := range sorted(map[string]struct{ old, renamed change }{
		"Application": {generated, application("other")},
		"API":         {generated, api("films")},
		"Revoked":     {status(v1alpha1.SubscriptionRevoked), status(v1alpha1.SubscriptionActive)},
	}) {
		t.Run(name, func(t *testing.T) {
			w, token := settled(t, emulator.Legacy, generated, tc.old)
			w.addAPI("films")
			w.rename(tc.renamed)
			if w.settle("renamed"); w.published() == token {
				t.Error("the Secret has the old token")
			}
			w.wantCalls(false, token)
		})
	}
}

// beginOutage has the gateway refuse the provider's login, and returns the function that mends the login.
func (w *world) beginOutage() (mend func()) {
	w.Inject(emulator.While(func() bool { return true }, emulator.Match{}, emulator.Status(http.StatusUnauthorized, "unauthorized")))
	return w.ClearFaults
}

func orphans(cr *v1alpha1.Subscription) {
	policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate)(cr)
}

func managesAll(cr *v1alpha1.Subscription) { policies(xpv2.ManagementActionAll)(cr) }

// ofAccess makes a Subscription that of the APIAccess with a UID.
func ofAccess(uid types.UID) change {
	return func(cr *v1alpha1.Subscription) {
		scenario.ComposeFor(cr, "v1", "gold")
		cr.OwnerReferences = []metav1.OwnerReference{{APIVersion: grant.Group + "/" + grant.Version, Kind: grant.KindAccess, Name: "app", UID: uid, Controller: new(true)}}
	}
}

// contract: A14
func TestASuccessorKeepsATokenThatAnEditWouldKeep(t *testing.T) {
	unchanged := func(*v1alpha1.Subscription) {}
	for name, tc := range sorted(map[string]struct{ old, renamed change }{
		"Suspended":       {status(v1alpha1.SubscriptionInactive), status(v1alpha1.SubscriptionActive)},
		"LeakOfAnother":   {annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(otherToken)), unchanged},
		"WithinOneAccess": {ofAccess("first"), ofAccess("first")},
		"OrphanToAccess":  {orphans, func(cr *v1alpha1.Subscription) { managesAll(cr); ofAccess("first")(cr) }},
	}) {
		for gname, g := range sorted(generations()) {
			t.Run(name+"/"+gname, func(t *testing.T) {
				w := leakWorld(t, g, tokenKind{spec: generated}, tc.old)
				w.exclusive()
				token := w.published()
				w.rename(tc.renamed)
				wantApplied(t, w.settle("renamed"))
				w.only()
				w.wantCalls(true, token)
			})
		}
	}
}

// contract: A14
func TestALeakedTokenNeverPassesToASuccessor(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, changes := range sorted(map[string][]change{
			"Deleted":          {generated},
			"Orphaned":         {generated, orphans},
			"OwnToken":         {writesTo("conn")},
			"OwnTokenOfAccess": {writesTo("conn"), ofAccess("first")},
		}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := leakWorld(t, g, tokenKind{spec: changes[0]}, changes[1:]...)
				w.exclusive()
				leaked, mend := w.published(), w.beginOutage()
				w.report(leaked)
				mend()
				w.rename(managesAll)
				for range 8 {
					_, _ = w.reconcile("renamed")
				}
				w.wantCalls(false, leaked)

				if !generatesToken(w.stored("renamed")) {
					w.setToken("tok", otherToken)
				}
				wantApplied(t, w.settle("renamed"))
				w.only()
				w.wantCalls(true, w.published())
			})
		}
	}
}

// A successor with another Secret gets the token too, if it takes over or imports the orphaned subscription.
//
// contract: A14
func TestALeakFollowsAnOrphanedSubscription(t *testing.T) {
	for name, imports := range sorted(map[string]bool{"Takeover": false, "Import": true}) {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, tokenKind{spec: generated}, orphans)
			leaked, successor := w.published(), []change{managesAll, writesTo("other")}
			if imports {
				successor = append(successor, externalName(w.only().ID))
			} else {
				w.exclusive()
			}
			w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(leaked)))
			w.rename(successor...)
			w.settle("renamed")
			w.wantCalls(false, leaked)
			wantApplied(t, w.settle("renamed"))
			w.wantCalls(true, string(w.secret("other").Data[keyToken]))
		})
	}
}

// The successor cannot tell which token an import has, and so would take it for the leaked one.
//
// contract: A14
func TestAnEndedLeakSparesARenameByImport(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKind{spec: generated})
	leaked := w.published()
	w.report(leaked)
	w.endLeak(leaked)
	token := w.published()
	w.edit("s", orphans)
	w.rename(managesAll, writesTo("other"), externalName(w.only().ID))
	w.settle("renamed")
	w.wantCalls(true, token)
}

// A report would suspend an import, whose token nobody knows.
//
// contract: A14
func TestALeakSparesTheApplicationsOtherSubscription(t *testing.T) {
	w := leakWorld(t, emulator.Legacy, tokenKind{spec: generated})
	w.add(subscription("twin", generated, writesTo("other"), application("app"), externalName(w.twin(otherToken))))
	w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(w.published())))
	w.remove("s")
	w.awaitGone("s")
	w.settle("twin")
	w.wantCalls(true, otherToken)
}

// The garbage collector may be slow, and kubectl delete --cascade=orphan keeps the Secret for good.
//
// contract: A14
func TestALeakedTokenLeavesTheSecretOfADeletedSubscription(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKind{spec: generated}, orphans)
	leaked := w.published()
	w.editSecret("conn", func(s *corev1.Secret) { s.OwnerReferences = nil })
	w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(leaked)))
	w.remove("s")
	w.awaitGone("s")
	if owners := w.secret("conn").OwnerReferences; len(owners) > 0 {
		t.Errorf("the Secret has the owners %+v", owners)
	}

	w.add(subscription("s", generated, application("app"), func(cr *v1alpha1.Subscription) { cr.UID = "again" }))
	wantApplied(t, w.settle("s"))
	w.wantCalls(false, leaked)
	w.wantCalls(true, w.published())
}

// contract: A14
func TestAnAccessHasNoSuccessor(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, successor := range sorted(map[string]change{"Access": ofAccess("second"), "Subscription": func(*v1alpha1.Subscription) {}}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := leakWorld(t, g, tokenKind{spec: generated}, ofAccess("first"))
				w.exclusive()
				old, token := w.stored("s"), w.published()
				w.remove("s")
				w.add(subscription("again", generated, application("app"), successor))
				// The successor may come before the old Subscription's deletion, and before the garbage collector.
				_, _ = w.reconcile("again")
				w.awaitGone("s")
				_, _ = w.reconcile("again")
				if metav1.IsControlledBy(w.secret("conn"), old) {
					w.deleteSecret("conn")
				}
				wantApplied(t, w.settle("again"))
				w.wantCalls(false, token)
				w.wantCalls(true, w.published())
			})
		}
	}
}

// contract: A14
func TestARenameBringsBackNoReplacedToken(t *testing.T) {
	request := annotated(v1alpha1.AnnotationRotateToken, "1")
	for name, replace := range sorted(map[string]func(*world){
		"RotationIsDue": func(*world) {},
		"SecretIsFromABackup": func(w *world) {
			backup := w.secret("conn")
			w.wait(time.Minute)
			w.settle("s")
			w.editSecret("conn", func(s *corev1.Secret) { s.Data, s.Annotations = backup.Data, backup.Annotations })
			// A revert in Git requests no further rotation.
			w.edit("s", func(cr *v1alpha1.Subscription) { meta.RemoveAnnotations(cr, v1alpha1.AnnotationRotateToken) })
		},
	}) {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.InPlace, tokenKind{spec: generated})
			token := w.published()
			w.edit("s", request)
			replace(w)
			w.rename(annotated(v1alpha1.AnnotationRotateToken, w.stored("s").Annotations[v1alpha1.AnnotationRotateToken]))
			wantApplied(t, w.settle("renamed"))
			w.wantCalls(false, token)
		})
	}
}

// The steps are those of retire.md for a rename that keeps the subscription.
//
// contract: A14
func TestAnEndedLeakStaysEnded(t *testing.T) {
	for name, source := range sorted(map[string]change{"Generated": generated, "Own": writesTo("conn")}) {
		t.Run(name, func(t *testing.T) {
			w := unrecorded(t, emulator.Legacy)
			w.byHand(map[string]any{"apiId": "books", "subscriptionToken": "of-a-neighbour", "applicationId": "neighbour"})
			w.add(subscription("s", application("app"), source))
			w.settle("s")
			leaked := w.published()
			w.report(leaked)
			w.endLeak(leaked)
			w.wantRecovered(leaked)
			good, id := w.published(), w.ownedID()

			w.edit("s", policies(xpv2.ManagementActionObserve))
			w.rename(managesAll, externalName(id))
			for range 4 {
				_, _ = w.reconcile("renamed")
				w.wantCalls(true, good)
			}
			if cr := w.settle("renamed"); len(leak.Record(cr.Status.Leaks).Unconfirmed()) > 0 || cr.Status.AtProvider.ID != id {
				t.Errorf("want the subscription %s and only ended leaks, got %+v", id, cr.Status)
			}
			w.wantCalls(false, leaked)
		})
	}
}

// contract: A14
func TestASuccessorAppliesAnotherPlanLikeAnEdit(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w, token := settled(t, g, generated, never)
			was, gold := w.only(), w.addPlan("Gold")
			w.rename(planID(gold.ID))
			cr := w.reconcileThrice("renamed")
			if w.wantCalls(true, token); w.only().ID != was.ID || w.count(http.MethodDelete) > 0 {
				t.Error("the subscription was deleted")
			}
			applied, refused := w.only().SubscriptionPlanID == gold.ID, cr.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonLegacyGateway
			if applied != (g == emulator.InPlace) || refused == applied {
				t.Errorf("the plan is applied: %t, and refused: %t", applied, refused)
			}
		})
	}
}

// contract: A14
func TestANearMissIsReported(t *testing.T) {
	for why, c := range sorted(map[string]change{"another applicationId": application("other"), "another API": api("films"), "another token": tokenIn("other")}) {
		t.Run(why, func(t *testing.T) {
			w, _ := settled(t, emulator.InPlace)
			w.addAPI("films")
			w.add(tokenSecret("other", otherToken))
			w.rename(c)
			if got := w.h.Events.Messages("NoSuccessor"); len(got) != 1 || !strings.Contains(got[0], why) {
				t.Errorf("got %q", got)
			}
		})
	}
}
