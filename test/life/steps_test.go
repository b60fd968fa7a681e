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
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// steps are what users and outages do. A step that does not apply returns false, and changes nothing.
var steps = map[string]func(*world) bool{
	"rotate":                    (*world).rotateAndExpect,
	"revert the Secret":         (*world).revertSecret,
	"label the Secrets":         (*world).labelSecrets,
	"change plan":               (*world).changePlan,
	"suspend or resume":         (*world).suspend,
	"expire or extend":          (*world).expire,
	"report the latest value":   func(w *world) bool { return w.report(w.values[len(w.values)-1]) },
	"report any value":          func(w *world) bool { return w.report(w.drawValue()) },
	"report an unrelated value": func(w *world) bool { return w.report(w.newName("unrelated")) },
	"switch policies":           func(w *world) bool { return w.switchPolicies(w.drawPolicies()) },
	"only observe":              func(w *world) bool { return w.switchPolicies(onlyObserve) },
	"forbid Delete":             func(w *world) bool { return w.switchPolicies(noDelete) },
	"manage all":                func(w *world) bool { return w.switchPolicies(manageAll) },
	"apply the manifest again":  (*world).applyAgain,
	"revert the last edit":      (*world).revertEdit,
	"name another Secret":       (*world).nameAnotherSecret,
	"act during a reconcile":    (*world).actDuringReconcile,
	"import":                    (*world).importAgain,
	"rename":                    (*world).rename,
	"wait":                      (*world).wait,
	"idle":                      (*world).idle,
	"restart":                   (*world).restart,
	"stop or start":             (*world).stopOrStart,
	"reconcile once":            (*world).reconcileOnce,
	"upgrade":                   (*world).upgrade,
	"delete at the gateway":     (*world).deleteAtGateway,
	"restore the Secrets":       (*world).restoreSecrets,
	"back up":                   (*world).backUp,
	"restore":                   (*world).restore,
	"rebuild from Git":          (*world).rebuild,
	"restore the gateway":       (*world).restoreDatabase,
	"restore the gateway while the provider is down": (*world).restoreDatabaseUnseen,
	"wipe the gateway":            (*world).wipe,
	"upgrade the gateway":         (*world).upgradeGateway,
	"fail a write":                (*world).failWrite,
	"lose a create in a burst":    (*world).loseCreateInBurst,
	"add a rival":                 (*world).addRival,
	"add an unowned subscription": (*world).addUnowned,
	"hurry":                       (*world).hurry,
	"choose a taken value":        (*world).chooseTakenValue,

	"withdraw while Crossplane is stalled": (*world).withdrawByTeam,
	"let Crossplane catch up":              (*world).catchUpWithTeam,
	"delete and create again in an outage": (*world).recreateInOutage,

	pruneAPI:          (*world).deleteAPIAndApplyAgain,
	removeOneOfTwo:    (*world).removeOneOfTwoAPIs,
	renameExportedAPI: (*world).renameAPIWithExternalName,
	renameImport:      (*world).renameWithExternalName,
	renameSecret:      (*world).renameConnectionSecret,
	emergency:         (*world).revokeInEmergency,

	"edit the API in vain":  (*world).editAPI,
	"apply the API's edit":  (*world).deployAPIs,
	"lose the API's status": (*world).loseAPIStatus,
}

func (w *world) flip(name string) bool {
	if w.answer != nil {
		return *w.answer
	}
	return rapid.Bool().Draw(w.t, name)
}

func (w *world) drawConsumer() *consumer {
	if w.chosen != nil {
		return w.chosen
	}
	return w.consumers[rapid.IntRange(0, len(w.consumers)-1).Draw(w.t, "consumer")]
}

// drawValue favours the recent values.
func (w *world) drawValue() string {
	return w.values[max(len(w.values)-1-rapid.IntRange(0, 4).Draw(w.t, "age of the value"), 0)]
}

func (w *world) rotate() bool {
	w.giveCause()
	if w.Own {
		w.setOwn(w.newValue())
	} else {
		w.edit(RequestRotation(w.newName("request")), w.consumers[0])
	}
	return true
}

// rotateAndExpect expects a settled resource to rotate. A legacy gateway has to replace the subscription for that,
// which the default allows only if the provider has created it.
func (w *world) rotateAndExpect() bool {
	c := w.consumers[0]
	o, old := w.get(c), c.held
	if w.rotate(); w.down || old == "" || !mayDelete(o) {
		return true
	}
	if cr := asSubscription(o); cr != nil && w.Legacy {
		switch policy, origin := cr.Spec.ReplacementPolicy, cr.Status.AtProvider.Origin; {
		case policy == v1alpha1.ReplaceNever, policy == "" && origin == v1alpha1.OriginImported && !c.renamedCreated:
			w.expectToPass(c, old, "a subscription was replaced without permission")
			return true
		case policy == "" && origin != v1alpha1.OriginCreated:
			return true // After a restore, only the annotations show who has created the subscription.
		}
	}
	w.expect = append(w.expect, func() {
		if current := w.currentValue(c); current == old || !w.passes(c, current) || w.passes(c, old) != w.Overlap {
			w.fail(c, "the rotation has not happened, or not with the overlap of the spec", old, current)
		}
	})
	return true
}

func (w *world) revertSecret() bool {
	if w.Own {
		w.giveCause()
		w.setOwn(w.drawValue())
	}
	return w.Own
}

func (w *world) setOwn(value string) {
	w.editSecret(w.ownName(), value)
	for _, c := range w.consumers {
		delete(c.ended, value)
	}
}

// nameAnotherSecret rotates a user's value by a new Secret, and keeps the former Secret.
func (w *world) nameAnotherSecret() bool {
	if !w.Own {
		return false
	}
	w.giveCause()
	s := w.newOwnSecret(w.newValue())
	s.Name = w.newName(ownSecret)
	w.Add(s)
	w.edit(func(o object) { *w.kind.nameOfOwn(o) = s.Name }, w.consumers...)
	return true
}

func (w *world) labelSecrets() bool {
	for _, s := range w.secrets() {
		s.Labels = map[string]string{"label": w.newName("label")}
		framework.Must(w.t, w.Kube.Update(w.t.Context(), &s))
	}
	return true
}

func (w *world) changePlan() bool {
	if w.Keys {
		return false
	}
	c := w.drawConsumer()
	other := plans[1-slices.Index(plans, planOf(c.git))]
	w.edit(func(o object) { w.namePlan(o, other) }, c)
	return true
}

func (w *world) suspend() bool {
	c := w.drawConsumer()
	c.giveCause()
	suspended := !w.kind.view(w.get(c)).closed
	if !suspended {
		clear(c.ended)
	}
	w.edit(func(o object) { w.kind.Suspend(o, suspended) }, c)
	return true
}

func (w *world) expire() bool {
	c := w.drawConsumer()
	c.giveCause()
	var at *metav1.Time
	if w.kind.view(w.get(c)).closed {
		clear(c.ended)
	} else {
		at = new(metav1.NewTime(w.Now()))
	}
	// The message of an expired import asks for a status, which also ends an emergency revocation.
	activates := at == nil && w.kind.view(c.git).omitsStatus
	w.edit(func(o object) {
		if w.kind.expire(o, at); activates {
			w.kind.Suspend(o, false)
		}
	}, c)
	return true
}

// report annotates every resource, as the plugin does. Unless the user commits the annotation, a GitOps tool
// removes it once the provider has seen it.
func (w *world) report(value string) bool {
	committed := w.down || w.flip("committed")
	add := Report(value)
	for _, c := range w.consumers {
		if c.giveCause(); !w.down {
			w.expectOthersSpared(c, value)
		}
		if w.patch(c, add); committed {
			add(c.git)
		}
		c.reported[value] = true
	}
	if !committed {
		w.catchUp()
		for _, c := range w.consumers {
			w.patch(c, annotate(v1alpha1.AnnotationLeaked, c.git.GetAnnotations()[v1alpha1.AnnotationLeaked]))
		}
	}
	return true
}

func (w *world) switchPolicies(policies xpv2.ManagementPolicies) bool {
	c := w.drawConsumer()
	c.giveCause() // The old policies may have held back a change.
	w.commit(c, func(o object) { o.SetManagementPolicies(policies) })
	return true
}

// importAgain orphans a resource, and imports its subscription or key, as after kubectl apiplatform export.
func (w *world) importAgain() bool { return w.importWith(w.drawConsumer(), w.drawPolicies) }

func (w *world) importWith(c *consumer, policies func() xpv2.ManagementPolicies) bool {
	was := w.get(c)
	if w.down || !w.kind.view(was).active {
		return false
	}
	w.lose(c)
	w.collectGarbage(was)
	meta.SetExternalName(c.git, meta.GetExternalName(was))
	c.git.SetManagementPolicies(policies())
	w.Add(clone(c.git))
	w.restart()
	c.giveCause() // The connection Secret is gone.
	w.forgetTraceless(c)
	w.noteLostReports(c)
	return true
}

// rename applies a manifest under another name, and then prunes the old resource.
func (w *world) rename() bool {
	c := w.drawConsumer()
	old := w.get(c)
	if w.down || !mayDelete(old) {
		return false
	}
	c.git.SetName(w.newName(c.api))
	meta.RemoveAnnotations(c.git, meta.AnnotationKeyExternalName)
	if c.good = nil; !w.Own && (w.Keys || w.published(c) == "" || w.isOfAccess(old)) {
		// The new manifest asks for another key, or no longer names the imported subscription. And deleting the
		// Subscription of an APIAccess is how a team ends its token.
		c.held = ""
	}
	w.Add(clone(c.git))
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), old))
	w.awaitGone(old)
	w.afterRename(c, old)
	return true
}

func (w *world) afterRename(c *consumer, old object) {
	w.expectLeaksToStayEnded(c)
	w.noteLostReports(c)
	w.notePredecessor(c, old)
	w.notePassedReports()
}

// notePredecessor notes that a successor may keep the withdrawal of the resource that it replaces.
func (w *world) notePredecessor(c *consumer, old object) {
	v := w.kind.view(old)
	c.foundInactive = c.foundInactive || v.closed || v.showsInactive && v.keepsStatus
}

// recreateInOutage deletes a resource and applies its manifest again, while the gateway refuses the provider's
// login. A leak was reported just before, which the provider has recorded but not ended, and which Git lacks.
func (w *world) recreateInOutage() bool {
	c := w.drawConsumer()
	if w.down || !mayDelete(w.get(c)) {
		return false
	}
	var mended atomic.Bool
	w.Gateway.Inject(emulator.While(func() bool { return !mended.Load() }, emulator.Match{}, emulator.Status(http.StatusUnauthorized, "unauthorized")))
	w.giveCause()
	leaked := w.values[len(w.values)-1]
	for _, c := range w.consumers {
		w.patch(c, Report(leaked))
		c.reported[leaked] = true
	}
	w.Run(round)

	// Crossplane gives the Subscription of a new APIAccess another name, so that one need not wait for the old one.
	old, waits := w.get(c), w.flip("same name")
	c.git.SetName(w.newName(c.api))
	meta.RemoveAnnotations(c.git, meta.AnnotationKeyExternalName)
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), old))
	if !waits {
		w.Add(clone(c.git))
	}
	w.Run(round)
	mended.Store(true)
	w.awaitGone(old)
	if waits {
		c.git.SetName(old.GetName())
		w.Add(clone(c.git))
		w.forgetTraceless(c)
	}
	if !waits || !w.Own {
		// The report of a user's own value is lost with its resource, if there is no successor yet.
		w.expectLeaksToStayEnded(c)
	}
	if w.noteLostReports(c); !waits {
		w.notePredecessor(c, old)
	}
	w.notePassedReports()
	return true
}

// notePassedReports follows a deletion, which also reports its leaks to another resource that reads the same Secret.
func (w *world) notePassedReports() {
	for _, c := range w.consumers {
		known, _ := leak.Parse(w.get(c).GetAnnotations()[v1alpha1.AnnotationLeaked])
		for _, value := range w.values {
			if !c.reported[value] && slices.Contains(known, leak.Fingerprint(value)) {
				c.reported[value] = true
				c.giveCause()
			}
		}
	}
}

// expectLeaksToStayEnded expects a consumer's new resource to bring back no value that was reported to the old one.
func (w *world) expectLeaksToStayEnded(c *consumer) {
	reported := maps.Clone(c.reported)
	w.expect = append(w.expect, func() {
		for _, value := range w.values {
			if reported[value] && w.passes(c, value) && !w.isTaken(c, value) {
				w.fail(c, "a leaked value has passed to a successor", value)
			}
		}
	})
}

// awaitGone runs the provider until a deleted resource is gone, and then the garbage collector.
func (w *world) awaitGone(old object) {
	for i := 0; w.exists(old); i++ {
		if w.Run(round); i == 12 {
			w.t.Fatalf("%s is not deleted: %s", old.GetName(), w.describe(old))
		}
	}
	w.collectGarbage(old)
}

// wait ends any overlap.
func (w *world) wait() bool {
	w.dropOldValues()
	w.Advance(overlap + time.Hour)
	return true
}

// idle lets a resource with a problem reach its longest back-off.
func (w *world) idle() bool {
	if !w.down {
		w.wantFewReconciles(rapid.IntRange(1, 10).Draw(w.t, "polls"))
	}
	return !w.down
}

func (w *world) restart() bool {
	w.Restart()
	w.showAccess()
	return true
}

// stopOrStart lets several steps happen before the provider sees any of them.
func (w *world) stopOrStart() bool {
	w.down = !w.down
	return w.restart()
}

// reconcileOnce lets the next step meet work that has only begun.
func (w *world) reconcileOnce() bool {
	if w.down {
		w.step()
		w.Advance(round)
	}
	return w.down
}

// upgrade leaves status as the release 072bba6 may have: with every leak Removed, on no proof.
func (w *world) upgrade() bool {
	for _, c := range w.consumers {
		o := w.get(c)
		for leaks, i := w.kind.view(o).leaks, 0; i < len(leaks); i++ {
			leaks[i].State, leaks[i].Confirmed = v1alpha1.LeakRemoved, false
		}
		framework.Must(w.t, w.Kube.Status().Update(w.t.Context(), o))
	}
	return w.restart()
}

// restoreSecrets puts back the Secrets of the backup, and leaves the resources as they are.
func (w *world) restoreSecrets() bool {
	w.giveCause()
	w.askForReturn()
	for _, s := range w.clusterBackup.secrets {
		framework.Must(w.t, client.IgnoreNotFound(w.Kube.Delete(w.t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: s.Name}})))
		w.recreate(s.DeepCopy())
	}
	for _, c := range w.consumers {
		w.noteSecretsRestored(c)
	}
	return true
}

// A clusterBackup has the manifests too, so that Git and the restored cluster agree.
type clusterBackup struct {
	resources, git []object
	secrets        []corev1.Secret
	// caughtUp is true if the provider had no work left, and beforeWipe if the gateway has lost its APIs since.
	caughtUp, beforeWipe bool
}

func (w *world) backUp() bool {
	b := &clusterBackup{secrets: w.secrets(), caughtUp: !w.down}
	for _, c := range w.consumers {
		b.resources, b.git = append(b.resources, w.get(c)), append(b.git, clone(c.git))
	}
	w.clusterBackup, w.restoreGateway = b, w.Gateway.BackUpCredentials()
	return true
}

// loseCluster leaves the gateway as it is.
func (w *world) loseCluster() {
	for _, c := range w.consumers {
		w.lose(c)
	}
	for _, s := range w.secrets() {
		framework.Must(w.t, w.Kube.Delete(w.t.Context(), &s))
	}
	w.restart()
}

// recreate adds an object as a backup tool does.
func (w *world) recreate(o client.Object) {
	o.SetUID("")
	o.SetResourceVersion("")
	o.SetCreationTimestamp(metav1.Time{})
	if _, isSecret := o.(*corev1.Secret); isSecret {
		o.SetOwnerReferences(nil) // A resource keeps its composite, which stays in the cluster.
	}
	w.Add(o)
}

func (w *world) restore() bool {
	b := w.clusterBackup
	withStatus, annotationsFirst := w.flip("with status"), w.flip("committed annotations first")
	w.giveCause()
	w.askForReturn()
	w.loseCluster()
	for _, s := range b.secrets {
		w.recreate(s.DeepCopy())
	}
	for i, c := range w.consumers {
		o, committed := clone(b.resources[i]), c.git.GetAnnotations()[v1alpha1.AnnotationLeaked]
		if c.git = clone(b.git[i]); annotationsFirst {
			annotate(v1alpha1.AnnotationLeaked, committed)(c.git)
			annotate(v1alpha1.AnnotationLeaked, committed)(o)
		}
		// The RestApi is not restored, and the manifests go on agreeing with it.
		for _, manifest := range []object{c.git, o} {
			w.kind.Invoke(manifest, c.invocation)
			w.nameAPI(manifest, c)
		}
		if ref := o.GetWriteConnectionSecretToReference(); ref != nil {
			c.secret = ref.Name
		}
		if !withStatus {
			w.kind.clearStatus(o)
		}
		stored := clone(o)
		w.recreate(o)
		stored.SetUID(o.GetUID())
		stored.SetResourceVersion(o.GetResourceVersion())
		framework.Must(w.t, w.Kube.Status().Update(w.t.Context(), stored))
		w.noteLostReports(c)
		w.noteSecretsRestored(c)
		if b.caughtUp && !w.down {
			w.expectValueKept(c, b.resources[i])
		}
	}
	w.deleteKeysOfOtherNames()
	return true
}

// rebuild applies Git to a new cluster. The user's own Secret comes from a vault.
func (w *world) rebuild() bool { return w.rebuildWith(w.flip("with connection Secrets")) }

func (w *world) rebuildWith(withSecrets bool) bool {
	secrets := w.secrets()
	w.loseCluster()
	for _, s := range secrets {
		if withSecrets || s.Name == w.ownName() {
			w.recreate(&s)
		}
	}
	w.applyGit()
	for _, c := range w.consumers {
		if !withSecrets && !w.Own && c.wasPublished {
			c.giveCause() // The only copy of the generated value is lost.
		}
		w.forgetTraceless(c)
		w.noteLostReports(c)
	}
	return true
}

// deleteKeysOfOtherNames does what the manual asks after a restore: it deletes the keys of resources that the
// cluster does not have, which here are those under an earlier or a later name.
func (w *world) deleteKeysOfOtherNames() {
	for _, k := range w.Gateway.APIKeys() {
		owned := slices.ContainsFunc(w.consumers, func(c *consumer) bool {
			// A successor inherits its key's name, which Git may lack.
			names := []string{cmp.Or(meta.GetExternalName(c.git), c.git.GetName()), meta.GetExternalName(w.get(c))}
			return k.Parent == "/rest-apis/"+c.api && slices.Contains(names, gateway.APIKeyFamily(k.Name))
		})
		if !owned && !strings.HasPrefix(k.Name, rival) {
			w.Gateway.Do(http.MethodDelete, k.Parent+"/api-keys/"+k.Name, nil)
		}
	}
}

func (w *world) hasInactive(c *consumer) bool {
	return slices.ContainsFunc(w.Gateway.Subscriptions(), func(s emulator.Subscription) bool {
		return s.APIHandle == c.api && s.Status != string(v1alpha1.SubscriptionActive)
	})
}

// noteLostReports follows a step that gave a consumer a new resource. It has the exception to "refused from
// then on": nothing tells a user's own value whose report is lost from a good value.
func (w *world) noteLostReports(c *consumer) {
	o := w.get(c)
	c.good = nil
	// A restored status counts too, because a recreate keeps the status that was last seen.
	c.foundInactive = w.hasInactive(c) || w.kind.view(o).keepsStatus && !w.kind.view(o).active
	known, _ := leak.Parse(o.GetAnnotations()[v1alpha1.AnnotationLeaked] + "," + leak.Record(w.kind.view(o).leaks).Annotation())
	for _, value := range w.values {
		if c.reported[value] = slices.Contains(known, leak.Fingerprint(value)); !c.reported[value] && (w.Own || c.predatesWipe[value] || w.passes(c, value)) {
			delete(c.removed, value)
		}
	}
}

// noteSecretsRestored has the other exception: if the gateway has lost the API since a backup, nothing tells a
// generated value of that backup from a good value, once its report is lost too.
func (w *world) noteSecretsRestored(c *consumer) {
	if !w.clusterBackup.beforeWipe {
		return
	}
	for _, value := range w.inSecrets(c) {
		if c.predatesWipe[value] = true; !c.reported[value] {
			delete(c.removed, value)
		}
	}
}

// giveCause notes that a user has asked for another value.
func (w *world) giveCause() {
	for _, c := range w.consumers {
		c.giveCause()
		for _, value := range w.values {
			c.dismissed[value] = true
		}
	}
}

// giveCause notes that a user has asked for something that may end the current value.
func (c *consumer) giveCause() { c.good, c.held = nil, "" }

// dropOldValues notes that the old value of an overlap may end.
func (w *world) dropOldValues() {
	for _, c := range w.consumers {
		c.good = c.good[:min(len(c.good), 1)]
	}
}
