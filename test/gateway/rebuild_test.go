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
	"net/http"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A restored connection Secret does not prove its token, because a user may have overwritten the token.
//
// contract: S46
func TestRebuildChecksGeneratedTokens(t *testing.T) {
	nightly.Only(t, "TestARestoredTokenThatWasOverwrittenIsNotReady, which needs no process")
	w, o := legacyWorld(t)
	p := w.newParent(gateway.KindRestAPI, life.Subscriptions, 1)
	w.createByHand(p)
	add := func(policy v1alpha1.ReplacementPolicy) *consumer {
		c := w.addSubscription(p, func(cr *v1alpha1.Subscription) {
			cr.Spec.ReplacementPolicy, cr.Spec.ForProvider.SubscriptionTokenSecretRef = policy, nil
			cr.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: cr.Name})
		})
		secret := &corev1.Secret{}
		w.read(c.name, secret)
		c.own = string(secret.Data["token"])
		return c
	}
	intact := []*consumer{add(v1alpha1.ReplaceNever), add(v1alpha1.ReplaceZeroDowntime)}
	overwritten, replaced := add(v1alpha1.ReplaceNever), add(v1alpha1.ReplaceZeroDowntime)

	framework.Must(t, w.RestartProvider(w.ctx, o, func() {
		for _, c := range intact {
			w.rebuild(c, c.own)
		}
		w.rebuild(overwritten, editedToken(overwritten))
		w.rebuild(replaced, editedToken(replaced))
	}))
	for _, c := range append(intact, replaced) {
		w.awaitSubscription(c, "TokenInForce", func(cr *v1alpha1.Subscription) bool {
			return isApplied(cr) && cr.GetCondition(v1alpha1.TypeTokenInForce).Status == corev1.ConditionTrue && cr.Status.Replacement == nil
		})
	}
	w.awaitRefusedEdit([]*consumer{overwritten})
	w.awaitSubscription(overwritten, "Ready=False", func(cr *v1alpha1.Subscription) bool {
		return cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionFalse
	})
	former := replaced.own
	replaced.own = editedToken(replaced)
	w.wantTokens(p, http.StatusOK)
	for _, r := range w.settledRouters() {
		if got := w.call(r, p.call(0, former)).Status; !isRefusal(got) {
			t.Errorf("the token that was replaced gets %d, want a refusal", got)
		}
	}
	if got := len(w.list(p)); got != len(p.consumers) {
		t.Errorf("the gateway has %d subscriptions, want %d", got, len(p.consumers))
	}
}

// rebuild replaces a Subscription by its manifest, and leaves its connection Secret with a token and without an owner.
func (w *world) rebuild(c *consumer, token string) {
	name := metav1.ObjectMeta{Namespace: namespace, Name: c.name}
	framework.Edit(w.t, w.kube, &corev1.Secret{ObjectMeta: name}, func(s *corev1.Secret) {
		s.OwnerReferences, s.Data["token"] = nil, []byte(token)
	})
	w.editSubscription(c, func(cr *v1alpha1.Subscription) { cr.Finalizers = nil })
	lost := &v1alpha1.Subscription{}
	w.read(c.name, lost)
	framework.Must(w.t, w.kube.Delete(w.ctx, lost))
	framework.Create(w.t, w.kube, &v1alpha1.Subscription{ObjectMeta: name, Spec: lost.Spec})
}
