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
	"strconv"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// unrecorded returns a world with the Secret tok, whose writes are compared with no recording.
func unrecorded(t *testing.T, g emulator.Generation) *world {
	t.Helper()
	return newWorldWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Generation: g}}, tokenSecret("tok", secretToken))
}

// A legacy gateway ignores the ID that the manifest asks for.
//
// contract: S4, S39
func TestAManifestKeepsAnIDThatNeverExisted(t *testing.T) {
	w := unrecorded(t, emulator.Legacy)
	w.add(subscription("s", externalName("wanted")))
	wantApplied(t, w.settle("s"))

	w.edit("s", externalName("wanted"))
	w.wantUnchanged(func() { w.settle("s") })
	w.deleteByHand(w.only().ID)
	w.wait(routerWait)
	if name := meta.GetExternalName(w.settle("s")); name != "wanted" {
		t.Errorf("the provider has overwritten the manifest's ID with %q", name)
	}
	w.wantCalls(true, secretToken)
	w.wantRevocable(secretToken)
}

// Git got an ID, and the manifest was not applied again until that ID had left status.formerIds.
//
// contract: S39
func TestAManifestKeepsAnIDThatIsNoLongerRecorded(t *testing.T) {
	w := unrecorded(t, emulator.Legacy)
	w.add(subscription("s", generated, application("app"), zeroDowntime))
	w.finish()
	var ids []string
	for i := range maxFormerIDs + 2 {
		w.edit("s", annotated(v1alpha1.AnnotationRotateToken, strconv.Itoa(i)))
		ids = append(ids, w.finish().Status.AtProvider.ID)
	}
	inGit, token := ids[0], w.published()

	strangers := w.byHand(byHandLike(otherToken, "app", ""))
	w.edit("s", externalName(strangers))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)

	w.edit("s", externalName(inGit))
	w.wantUnchanged(func() { cr = w.settle("s") })
	if b, _ := record.ReadBaseline(cr); appliedReason(cr) != v1alpha1.ReasonApplied || !b.HasID(inGit) || b.HasID(strangers) {
		t.Errorf("the baseline is %+v, and the conditions are %+v", b, cr.Status.Conditions)
	}
	w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(token)))
	if name := meta.GetExternalName(w.finish()); name != inGit {
		t.Errorf("the provider has overwritten the manifest's ID with %q", name)
	}
	w.wantCalls(false, token)
	w.wantCalls(true, w.published(), otherToken)
}

// An old copy of the manifest has the ID and the token from before a rotation.
//
// contract: A14
func TestAReplacedIDBringsNoTokenBack(t *testing.T) {
	w := unrecorded(t, emulator.Legacy)
	w.add(subscription("s", application("app")))
	former := w.settle("s").Status.AtProvider.ID
	w.setToken("tok", otherToken)
	w.finish()

	w.add(tokenSecret("old", secretToken), subscription("copy", application("app"), tokenIn("old"), externalName(former)))
	if cr := w.reconcileThrice("copy"); appliedReason(cr) != v1alpha1.ReasonConflict {
		t.Errorf("the conditions are %+v", cr.Status.Conditions)
	}
	w.wantCalls(false, secretToken)
	w.wantCalls(true, otherToken)
}

// An earlier release has recreated the subscription, and kept no former ID.
//
// contract: S1
func TestAdviceForAnUnrecordedFormerID(t *testing.T) {
	w := unrecorded(t, emulator.Legacy)
	w.add(subscription("s"))
	id := w.settle("s").Status.AtProvider.ID
	w.edit("s", externalName("former"))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	wantMessage(t, cr, `set it to "`+id+`", also in the manifest`)
	w.edit("s", externalName(id))
	wantApplied(t, w.settle("s"))
}

// contract: S27, S39
func TestARestoredSecretMayNameAFormerID(t *testing.T) {
	w := unrecorded(t, emulator.Legacy)
	w.add(subscription("s", generated))
	w.settle("s")
	backup, token := w.secret("conn"), w.published()
	w.deleteByHand(w.only().ID)
	w.wait(routerWait)
	w.settle("s")

	w.deleteSecret("conn")
	backup.UID, backup.ResourceVersion, backup.OwnerReferences = "", "", nil
	w.add(backup)
	wantApplied(t, w.settle("s"))
	if got := keys(w.secret("conn")); got[keyToken] != token || got["subscriptionId"] != w.only().ID {
		t.Error("want the Secret to keep its token, and to name the new subscription")
	}
	w.wantCalls(true, token)
}

// contract: A14
func TestALeakPassesToTheImportOfARecreatedSubscription(t *testing.T) {
	w := unrecorded(t, emulator.Legacy)
	w.add(subscription("s", externalName("wanted"), orphans))
	id := w.settle("s").Status.AtProvider.ID
	w.edit("s", externalName("wanted"), annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(secretToken)))
	w.add(subscription("renamed", generated, externalName(id)))
	w.remove("s")
	w.awaitGone("s")
	w.reconcileThrice("renamed")
	w.wantCalls(false, secretToken)
}

// Any tenant can write a baseline, and so claim that a plan has replaced another.
//
// contract: S25
func TestAPlanOfAnotherNamespaceReplacesNoID(t *testing.T) {
	w := unrecorded(t, emulator.InPlace)
	gold, theirs := w.addPlan("Gold"), w.addPlan("Theirs")
	forged := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "team-b", Name: "theirs"}}
	record.WriteBaseline(forged, record.Baseline{ID: theirs.ID, Endpoint: w.Endpoint(), FormerIDs: []string{gold.ID}})
	w.add(forged, subscription("s", planID(gold.ID)))
	w.deployPlan("team-b/theirs", theirs.ID)
	if w.settle("s"); w.only().SubscriptionPlanID != gold.ID {
		t.Error("another namespace has chosen the subscription's plan")
	}
}
