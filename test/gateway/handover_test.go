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

package gateway

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// The stories of this file are renames in which the successor is not healthy, or is no successor.

// withExternalName returns a renamed consumer with the old one's external name, and a new connection Secret.
func (w *world) withExternalName(old *consumer) *consumer {
	next, name := w.renamed(old), meta.GetExternalName(w.get(old))
	next.secret, next.adjust = "", func(o resource.ModernManaged) { meta.SetExternalName(o, name) }
	return next
}

// sync applies and prunes as Flux does, without waiting in between. It returns once the pruned resources are gone.
func (w *world) sync(applied, pruned []resource.ModernManaged) {
	w.t.Helper()
	for _, o := range applied {
		framework.Create(w.t, w.kube, o)
	}
	for _, o := range pruned {
		framework.Delete(w.t, w.kube, o)
	}
	for _, o := range pruned {
		w.awaitGone(o)
	}
}

func all(resources ...resource.ModernManaged) []resource.ModernManaged { return resources }

func (w *world) replace(old, next *consumer) {
	w.t.Helper()
	w.sync(all(next.manifest()), all(old.manifest()))
}

// awaitPublished waits until a consumer is Applied, and its connection Secret has a value.
func (w *world) awaitPublished(c *consumer, value string) {
	w.t.Helper()
	w.awaitDone(c.manifest())
	w.await(func() error {
		if w.published(c) != value {
			return fmt.Errorf("the connection Secret of %s lacks the former value: %s", c.name, conditionsOf(w.get(c)))
		}
		return nil
	})
}

// pruneAtOnce has the prune race with the successor's first reconcile. The last rename is a revert to the first
// manifest, which has no external name.
func (w *world) pruneAtOnce(k life.Kind) {
	first := w.newPlain(w.addAPIByHand(k))
	value, c := w.admit(first), first
	stop := w.keepStatus("the customer", c.parent, value, http.StatusOK)
	for range 3 {
		old := c
		c = w.withExternalName(old)
		w.replace(old, c)
		w.awaitPublished(c, value)
	}
	first.secret = c.secretName()
	w.replace(c, first)
	w.awaitPublished(first, value)
	stop()
}

// revertBrokenRename renames an API and its consumer. The gateway refuses the new API.
func (w *world) revertBrokenRename(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	old := w.newPlain(p)
	old.adjust = byReference
	value := w.admit(old)
	stop := w.keepStatus("the customer", p, value, http.StatusOK)

	broken, _ := p.manifest().(*v1alpha1.RestApi)
	broken.Name = w.newName(w.prefix)
	meta.SetExternalName(broken, p.Handle)
	broken.Spec.ForProvider.Policies[1].Version = new("v9")
	next := w.withExternalName(old)
	named := next.adjust
	next.secret, next.spec.Parent, next.adjust = old.secretName(), broken.Name, func(o resource.ModernManaged) { named(o); byReference(o) }
	w.sync(all(broken, next.manifest()), all(p.manifest(), old.manifest()))
	w.awaitResource(broken, "refused", func() bool { return strings.Contains(conditionsOf(broken), "not found in loaded policy definitions") })

	w.sync(all(p.manifest(), old.manifest()), all(broken, next.manifest()))
	w.awaitDone(p.manifest())
	w.awaitPublished(old, value)
	stop()
}

// renameWithAPI renames a consumer together with its API, which gets another handle at the same URL.
func (w *world) renameWithAPI(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	old := w.newPlain(p)
	old.adjust = byReference
	value := w.admit(old)

	next := w.renamed(old)
	next.parent = w.newParent(gateway.KindRestAPI, k, 1)
	next.parent.former, next.spec.Parent, w.created = p.Handle, next.parent.Handle, append(w.created, next.parent.APIKeyParent)
	w.sync(all(next.parent.manifest(), next.manifest()), all(p.manifest(), old.manifest()))
	w.awaitPublished(next, value)
	w.awaitStatus(next.parent, value, http.StatusOK)
}

// revertMerge prunes an API, and points its consumer to an API that outlives the revert.
func (w *world) revertMerge(k life.Kind) {
	p, other := w.addAPI(gateway.KindRestAPI, k), w.addAPI(gateway.KindRestAPI, k)
	c := w.newPlain(p)
	c.adjust = byReference
	value := w.admit(c)
	pointTo := func(to *parent) {
		before := c.manifest()
		c.parent, c.spec.Parent = to, to.Handle
		framework.Must(w.t, w.kube.Patch(w.ctx, c.manifest(), client.MergeFrom(before)))
	}
	pointTo(other)
	w.sync(nil, all(p.manifest()))
	w.awaitPublished(c, value)
	w.awaitStatus(other, value, http.StatusOK)

	pointTo(p)
	w.apply(p.manifest())
	w.awaitPublished(c, value)
	w.awaitStatus(p, value, http.StatusOK)
	w.wantStatus("the credential that has gone back", other, value, other.refusal())
}

// correctMistypedAPI renames one of five consumers, so that an API's quota of keys has little room.
func (w *world) correctMistypedAPI(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	for i := range 4 {
		w.addByHand(p, fmt.Sprint("by-hand-", i), "")
	}
	old := w.newPlain(p)
	old.adjust = byReference
	value := w.admit(old)
	stop := w.keepStatus("the customer", p, value, http.StatusOK)

	next := w.renamed(old)
	next.spec.Parent = "mistyped"
	w.replace(old, next)
	before := next.manifest()
	next.spec.Parent = p.Handle
	framework.Must(w.t, w.kube.Patch(w.ctx, next.manifest(), client.MergeFrom(before)))
	w.awaitPublished(next, value)
	stop()
}

// awaitWithdrawn waits until a successor has its object, which lets no call pass. Such an ApiKey is not Applied.
func (w *world) awaitWithdrawn(c *consumer) {
	w.t.Helper()
	o := c.manifest()
	w.awaitResource(o, "Ready", func() bool { return o.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue })
}

// renameSuspended renames a consumer whose suspension is not in Git.
func (w *world) renameSuspended(k life.Kind) {
	old := w.newPlain(w.addAPIByHand(k))
	value := w.admit(old)
	w.revoke(old)
	stop := w.keepStatus("the suspended credential", old.parent, value, old.parent.refusal())
	next := w.renamed(old)
	w.replace(old, next)
	w.awaitWithdrawn(next)
	stop()
	w.wantStatus("the published credential", next.parent, w.published(next), next.parent.refusal())
}

// withdrawBesideRefusedSecret withdraws a successor while an admission policy keeps the hand-over from finishing.
func (w *world) withdrawBesideRefusedSecret(k life.Kind) {
	old := w.newPlain(w.addAPIByHand(k))
	value := w.admit(old)
	allow := w.refuseUpdates(w.secretOf(old))
	next := w.renamed(old)
	framework.Create(w.t, w.kube, next.manifest())
	w.delete(old)
	w.revoke(next)
	stop := w.keepStatus("the withdrawn credential", old.parent, value, old.parent.refusal())
	allow()
	w.awaitGone(old.manifest())
	w.awaitWithdrawn(next)
	stop()
}

func (w *world) refuseUpdates(s *corev1.Secret) (allow func()) {
	name := metav1.ObjectMeta{Name: s.Name}
	rule := admissionv1.NamedRuleWithOperations{ResourceNames: []string{s.Name}}
	rule.Operations, rule.APIGroups, rule.APIVersions, rule.Resources = []admissionv1.OperationType{admissionv1.Update}, []string{""}, []string{"v1"}, []string{"secrets"}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: name}
	binding.Spec.PolicyName, binding.Spec.ValidationActions = s.Name, []admissionv1.ValidationAction{admissionv1.Deny}
	framework.Create(w.t, w.kube, binding, &admissionv1.ValidatingAdmissionPolicy{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{rule}},
		Validations:      []admissionv1.Validation{{Expression: "false"}},
	}})
	w.await(func() error {
		if w.kube.Patch(w.ctx, s.DeepCopy(), client.MergeFrom(s), client.DryRunAll) == nil {
			return fmt.Errorf("the API server still accepts an update of Secret %s", s.Name)
		}
		return nil
	})
	return func() { framework.Delete(w.t, w.kube, binding) }
}

func (w *world) replaceImportWithOtherToken() {
	old, value := w.newImport(w.addAPIByHand(life.Subscriptions))
	old.spec.OwnSecret = old.name + "-source"
	w.writeSecret(old.spec.OwnSecret, old.SecretKey(), value)
	w.apply(old.manifest())
	next := w.withExternalName(old)
	next.spec.OwnSecret = next.name + "-source"
	w.rotate(next)
	w.replace(old, next)
	w.awaitStatus(next.parent, next.own, http.StatusOK)
	w.wantStatus("the old token", next.parent, value, http.StatusForbidden)
}

func (w *world) deleteCredentialsBesideCopy(k life.Kind) {
	p := w.newParent(gateway.KindRestAPI, k, 1)
	consenting := p.manifest()
	meta.AddAnnotations(consenting, map[string]string{v1alpha1.AnnotationDeleteCredentials: "true"})
	w.created = append(w.created, p.APIKeyParent)
	w.apply(consenting)
	value, _ := w.addByHand(p, "by-hand", "")
	w.awaitStatus(p, value, http.StatusOK)

	other := *p
	other.suffix = "-copy"
	copied := other.manifest()
	copied.SetName(w.newName(w.prefix))
	meta.SetExternalName(copied, p.Handle)
	w.applyThenPrune(consenting, copied)
	w.awaitStatus(&other, value, p.refusal())
}

func (w *world) replaceRevokedByOtherAPI() {
	old := w.newOwn(w.addAPIByHand(life.Subscriptions))
	stop := w.admitAndRevoke(old)
	next := w.newPlain(w.addAPIByHand(life.Subscriptions))
	next.spec.Application, next.spec.OwnSecret = old.spec.Application, next.name+"-source"
	w.replace(old, next)
	w.rotate(next)
	w.awaitStatus(next.parent, next.own, http.StatusOK)
	stop()
}

func orphans(o resource.ModernManaged) {
	o.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate})
}

func (w *world) renameWithoutDelete(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	old := w.newPlain(p)
	old.adjust = orphans
	value := w.admit(old)
	stop := w.keepStatus("the customer", p, value, http.StatusOK)
	api := p.manifest()
	framework.Edit[resource.ModernManaged](w.t, w.kube, api, orphans)

	nextAPI, next := p.manifest(), w.withExternalName(old)
	nextAPI.SetName(w.newName(w.prefix))
	meta.SetExternalName(nextAPI, p.Handle)
	w.applyThenPrune(api, nextAPI)
	w.applyThenPrune(old.manifest(), next.manifest())
	w.awaitPublished(next, value)
	stop()
	w.suspend(next)
	w.awaitStatus(p, value, p.refusal())
}

func (w *world) moveToOtherNamespace(k life.Kind) {
	old := w.newOwn(w.addAPIByHand(k))
	old.adjust = orphans
	value := w.admit(old)
	stop := w.keepStatus("the customer", old.parent, value, http.StatusOK)
	moved := w.withExternalName(old).manifest()
	w.sync(nil, all(old.manifest()))

	moved.SetNamespace(moved.GetName())
	framework.Create(w.t, w.kube, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: moved.GetNamespace()}},
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: moved.GetNamespace(), Name: old.spec.OwnSecret}, StringData: map[string]string{old.SecretKey(): value}})
	w.apply(moved)
	stop()
	framework.Edit(w.t, w.kube, moved, func(o resource.ModernManaged) { old.Suspend(o, true) })
	w.awaitStatus(old.parent, value, old.parent.refusal())
}
