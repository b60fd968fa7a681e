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
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A provider that has restarted cannot compare tokens. That must cost no Subscription its token or its new plan.
//
// contract: S28, S38
func TestTokenKeptAroundRestart(t *testing.T) {
	nightly.Only(t, "TestTwins, which needs no process")
	w, o := legacyWorld(t)
	p := w.newParent(gateway.KindRestAPI, life.Subscriptions, 1)
	w.createByHand(p)
	bronze, silver := w.addPlan("bronze", "bronze"), w.addPlan("silver", "silver")
	add := func(publishes bool, policy v1alpha1.ReplacementPolicy) *consumer {
		return w.addSubscription(p, func(cr *v1alpha1.Subscription) {
			cr.Spec.ReplacementPolicy, cr.Spec.ForProvider.SubscriptionPlanIDRef = policy, &v1alpha1.Reference{Name: bronze.Name}
			if publishes {
				cr.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: cr.Name})
			}
		})
	}
	published, unpublished := add(true, v1alpha1.ReplaceAllowDowntime), add(false, v1alpha1.ReplaceAllowDowntime)
	reverted := []*consumer{add(true, v1alpha1.ReplaceNever), add(false, v1alpha1.ReplaceNever)}
	for _, c := range reverted {
		w.writeSecret(c.spec.OwnSecret, "token", editedToken(c))
	}
	w.awaitRefusedEdit(reverted)

	framework.Must(t, w.RestartProvider(w.ctx, o, func() {
		for _, c := range []*consumer{published, unpublished} {
			source := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: c.spec.OwnSecret}}
			framework.Edit(t, w.kube, source, func(s *corev1.Secret) { s.Labels = map[string]string{"new": "label"} })
		}
		for _, c := range reverted {
			w.writeSecret(c.spec.OwnSecret, "token", c.own)
			w.editSubscription(c, func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = v1alpha1.ReplaceZeroDowntime })
		}
	}))
	w.awaitSettledCheck(p.consumers)

	for _, c := range []*consumer{published, unpublished} {
		w.editSubscription(c, func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanIDRef.Name = silver.Name })
	}
	w.wantPlan(published, silver)
	w.awaitAdvice(unpublished, v1alpha1.AnnotationTokenBelongsTo)
	w.editSubscription(unpublished, func(cr *v1alpha1.Subscription) {
		meta.AddAnnotations(cr, map[string]string{v1alpha1.AnnotationTokenBelongsTo: cr.Status.AtProvider.ID + "/" + leak.Fingerprint(unpublished.own)[:4]})
	})
	w.wantPlan(unpublished, silver)
	for _, c := range reverted {
		w.wantPlan(c, bronze)
	}
	w.wantTokens(p, http.StatusOK)
	if got := len(w.list(p)); got != len(p.consumers) {
		t.Errorf("the gateway has %d subscriptions, want %d", got, len(p.consumers))
	}
}

// contract: S25
func TestSelectorsFindSuccessors(t *testing.T) {
	nightly.Only(t, "TestTwins, which needs no process")
	w := emptyWorld(t, optionsFromEnvironment(t))
	w.configure(w.Gateway.URL)
	composite := []metav1.OwnerReference{w.addComposite()}
	labels := map[string]string{"role": "books"}
	addAPI := func(former string) *parent {
		p := w.newParent(gateway.KindRestAPI, life.Subscriptions, 1)
		p.former = former
		api := p.manifest()
		api.SetLabels(labels)
		api.SetOwnerReferences(composite)
		w.created = append(w.created, p.APIKeyParent)
		framework.Create(t, w.kube, api)
		return p
	}
	add := func(p *parent, selector v1alpha1.Selector) *consumer {
		return w.addSubscription(p, func(cr *v1alpha1.Subscription) {
			cr.OwnerReferences = composite
			cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDSelector = nil, &selector
			cr.Spec.ForProvider.SubscriptionPlanIDSelector = &v1alpha1.Selector{MatchLabels: map[string]string{"tier": "basic"}}
		})
	}
	old, oldPlan := addAPI(""), w.addPlan("bronze", "basic")
	composed, labelled := add(old, v1alpha1.Selector{MatchControllerRef: new(true)}), add(old, v1alpha1.Selector{MatchLabels: labels})

	framework.Must(t, w.kube.Delete(w.ctx, old.manifest()))
	renamed := addAPI(old.Handle)
	renamed.consumers, composed.parent, labelled.parent = old.consumers, renamed, renamed
	w.wantPlan(composed, oldPlan)
	w.wantPlan(labelled, oldPlan)

	framework.Must(t, w.kube.Delete(w.ctx, oldPlan))
	newPlan := w.addPlan("copper", "basic")
	w.wantPlan(add(renamed, v1alpha1.Selector{MatchControllerRef: new(true)}), newPlan)
	w.wantPlan(composed, oldPlan)
	w.wantTokens(renamed, http.StatusOK)
}

// addComposite returns a reference to an object that stands for a composite resource.
func (w *world) addComposite() metav1.OwnerReference {
	o := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: w.newName(w.prefix)}}
	framework.Create(w.t, w.kube, o)
	return *metav1.NewControllerRef(o, corev1.SchemeGroupVersion.WithKind("ConfigMap"))
}

// addPlan adds a plan with a limit of its own.
func (w *world) addPlan(name, tier string) *v1alpha1.SubscriptionPlan {
	plan := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: map[string]string{"tier": tier}}}
	p := &plan.Spec.ForProvider
	p.PlanName = w.newName(w.prefix)
	p.ThrottleLimitCount, p.ThrottleLimitUnit = new(int64(1000*w.names)), new(v1alpha1.ThrottleLimitUnitMonth)
	framework.Create(w.t, w.kube, plan)
	w.await(func() error {
		if w.read(name, plan); !plan.Status.Deployed {
			return fmt.Errorf("the plan is not deployed: %+v", plan.Status)
		}
		return nil
	})
	return plan
}

func (w *world) editSubscription(c *consumer, change func(*v1alpha1.Subscription)) {
	framework.Edit(w.t, w.kube, &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: c.name}}, change)
}

func (w *world) awaitAdvice(c *consumer, advice string) {
	w.t.Helper()
	w.awaitSubscription(c, advice, func(cr *v1alpha1.Subscription) bool {
		return !isApplied(cr) && strings.Contains(cr.GetCondition(v1alpha1.TypeApplied).Message, advice)
	})
}

// wantPlan waits until a Subscription is Applied on its API and a plan. A real controller's snapshots must then give
// its token that plan's limit. The emulator's router has no limits.
func (w *world) wantPlan(c *consumer, plan *v1alpha1.SubscriptionPlan) {
	w.t.Helper()
	w.awaitSubscription(c, "the plan "+plan.Name, func(cr *v1alpha1.Subscription) bool {
		at := cr.Status.AtProvider
		return isApplied(cr) && at.APIID == c.parent.Handle && at.SubscriptionPlanID == plan.Status.AtProvider.ID
	})
	for _, r := range w.settledRouters() {
		snapshots, isReal := r.config.(*xds.Snapshots)
		if want := *plan.Spec.ForProvider.ThrottleLimitCount; isReal && snapshots.LimitOf(c.own) != want {
			w.t.Errorf("the router gives %s the limit %d, want %d", c.name, snapshots.LimitOf(c.own), want)
		}
	}
}
