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
	"crypto/rand"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

func (w *world) rotateOnRequest() {
	w.rotateWith(w.newPlain(w.addAPIByHand(life.Subscriptions)), w.rotate)
}
func (w *world) rotateOwnToken() {
	w.rotateWith(w.newOwn(w.addAPIByHand(life.Subscriptions)), w.rotate)
}

func (w *world) rotateOnSchedule() {
	w.rotateWith(w.newPlain(w.addAPIByHand(life.Subscriptions)), func(c *consumer) {
		w.editSubscription(c, func(cr *v1alpha1.Subscription) {
			cr.Spec.Rotation = &v1alpha1.Rotation{Every: &metav1.Duration{Duration: time.Minute}}
		})
		first := w.published(c)
		c.ended[first] = true
		w.awaitNewValue(c, first)
		// On a slow machine, the next rotation could otherwise come before the judgement.
		w.editSubscription(c, func(cr *v1alpha1.Subscription) { cr.Spec.Rotation = nil })
	})
}

// rotateWith expects that a request ends the first token, and publishes one that works.
func (w *world) rotateWith(c *consumer, request func(*consumer)) {
	first := w.admit(c)
	request(c)
	w.wantRotated(c, first)
}

func (w *world) wantRotated(c *consumer, first string) {
	w.t.Helper()
	w.awaitNewValue(c, first)
	w.await(func() error { return w.unsettled(c) })
	w.wantStatus("the new token", c.parent, w.published(c), http.StatusOK)
	w.wantStatus("the old token", c.parent, first, http.StatusForbidden)
}

func (w *world) awaitNewValue(c *consumer, former string) {
	w.t.Helper()
	w.await(func() error {
		if value := w.published(c); value == former || value == "" {
			return fmt.Errorf("%s has not published a new value: %s", c.name, conditionsOf(w.get(c)))
		}
		return nil
	})
}

func (w *world) rotateUnderNever() {
	c := w.newPlain(w.addAPIByHand(life.Subscriptions))
	c.spec.Replacement = v1alpha1.ReplaceNever
	first := w.admit(c)
	w.rotate(c)
	w.awaitRefusedEdit([]*consumer{c})
	w.wantStatus("the token", c.parent, first, http.StatusOK)
	if said := w.get(c).GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(said, "remove") {
		w.t.Errorf("Applied does not say what to remove: %q", said)
	}
	framework.Must(w.t, w.kube.Patch(w.ctx, c.manifest(), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replacementPolicy":null}}`))))
	w.wantRotated(c, first)
}

// replaceNothingUnasked has the changes that a legacy gateway makes only with a replacementPolicy.
func (w *world) replaceNothingUnasked() {
	p, plan := w.addAPIByHand(life.Subscriptions), w.addPlan(w.newName(w.prefix), "")
	lost, moved := w.newPlain(p), w.newPlain(p)
	imported, token := w.newImport(p)
	w.apply(imported.manifest())
	stops := []func(){
		w.keepStatus("the token of the lost Secret", p, w.admit(lost), http.StatusOK),
		w.keepStatus("the token with the new plan", p, w.admit(moved), http.StatusOK),
		w.keepStatus("the imported token", p, token, http.StatusOK),
	}
	framework.Delete(w.t, w.kube, w.secretOf(lost))
	w.editSubscription(moved, func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.SubscriptionPlanIDRef = &v1alpha1.Reference{Name: plan.Name}
	})
	w.editConsumer(imported, life.RequestRotation("request"))
	w.awaitRefusedEdit([]*consumer{lost, moved, imported})
	for _, stop := range stops {
		stop()
	}
}

// newOverlapping has a replacementPolicy, without which a legacy gateway keeps a token whose Secret was edited.
func (w *world) newOverlapping(k life.Kind, overlap time.Duration) *consumer {
	c := w.newPlain(w.addAPIByHand(k))
	c.spec.Overlap, c.spec.Replacement = &metav1.Duration{Duration: overlap}, v1alpha1.ReplaceZeroDowntime
	return c
}

// revertInOverlap goes back and forth between two values of the user's own. No call with either may fail.
func (w *world) revertInOverlap(k life.Kind) {
	c := w.newOverlapping(k, time.Hour)
	c.spec.OwnSecret = c.name + "-source"
	w.rotate(c)
	first := w.admit(c)
	w.rotate(c)
	w.awaitOverlap(c, first)
	second := w.published(c)
	stopFirst := w.keepStatus("the first value", c.parent, first, http.StatusOK)
	stopSecond := w.keepStatus("the second value", c.parent, second, http.StatusOK)
	for _, wanted := range []string{first, second, first} {
		former := w.published(c)
		c.own = wanted
		w.writeSecret(c.spec.OwnSecret, c.SecretKey(), wanted)
		if w.awaitOverlap(c, former); w.published(c) != wanted {
			w.t.Fatal("the revert has published another value")
		}
	}
	stopFirst()
	stopSecond()
	w.revoke(c)
	w.awaitStatus(c.parent, first, c.parent.refusal())
	w.awaitStatus(c.parent, second, c.parent.refusal())
}

// requestTwice asks for a rotation again after the provider has begun, and before it has published the new value.
func (w *world) requestTwice(k life.Kind) {
	// The provider publishes two of the config's polls after it has begun. A request within the first poll leaves
	// the second for the provider to see it. On a busy machine that takes a longer poll, or another try.
	poll := max(w.poll, 4*time.Second)
	config := &configs.ClusterProviderConfig{}
	framework.Must(w.t, w.kube.Get(w.ctx, client.ObjectKey{Name: "default"}, config))
	config = &configs.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: w.prefix}, Spec: config.Spec}
	config.Spec.Gateway.EventPollInterval.Duration = poll
	framework.Create(w.t, w.kube, config)
	for range 5 {
		c := w.newOverlapping(k, time.Hour)
		c.adjust = func(o resource.ModernManaged) {
			o.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: configs.ClusterProviderConfigKind, Name: config.Name})
		}
		first, began := w.admit(c), time.Now()
		w.rotate(c)
		w.await(func() error {
			if len(w.list(c.parent)) < 2 {
				return fmt.Errorf("the gateway has no second value of %s", c.name)
			}
			return nil
		})
		if w.rotate(c); time.Since(began) > poll {
			continue
		}
		stop := w.keepStatus("the callers' value", c.parent, first, http.StatusOK)
		w.awaitOverlap(c, first)
		stop()
		return
	}
	w.t.Fatal("the machine is too busy: each second request came too late")
}

func (w *world) editConnectionSecret(k life.Kind) {
	c := w.newOverlapping(k, 24*time.Hour)
	first := w.admit(c)
	stop := w.keepStatus("the callers' value", c.parent, first, http.StatusOK)
	framework.Edit(w.t, w.kube, w.secretOf(c), func(s *corev1.Secret) { s.Data[c.SecretKey()] = []byte(rand.Text() + rand.Text()) })
	w.awaitOverlap(c, first)
	stop()
}

// emptyConnectionSecret plays a controller that keeps emptying the Secret. The fourth time, the provider has to
// delete a key that it has created seconds ago.
func (w *world) emptyConnectionSecret(k life.Kind) {
	c := w.newOverlapping(k, 24*time.Hour)
	first := w.admit(c)
	stop := w.keepStatus("the callers' value", c.parent, first, http.StatusOK)
	values := []string{first}
	for range 4 {
		framework.Edit(w.t, w.kube, w.secretOf(c), func(s *corev1.Secret) { s.Data = nil })
		w.awaitOverlap(c, values[len(values)-1])
		values = append(values, w.published(c))
	}
	stop()
	w.revoke(c)
	for _, value := range values {
		w.awaitStatus(c.parent, value, c.parent.refusal())
	}
}

// awaitOverlap waits until the last request is handled, and a new published value passes during an overlap.
func (w *world) awaitOverlap(c *consumer, former string) {
	w.t.Helper()
	w.awaitNewValue(c, former)
	o := c.manifest()
	w.awaitResource(o, "in an overlap", func() bool { return overlapsAfter(o, c.request) })
	w.wantStatus("the new value", c.parent, w.published(c), http.StatusOK)
}

func overlapsAfter(o resource.ModernManaged, request string) bool {
	switch o := o.(type) {
	case *v1alpha1.Subscription:
		return o.Status.AtProvider.HandledRotation == request && o.Status.AtProvider.Retiring != nil
	case *v1alpha1.ApiKey:
		at := o.Status.AtProvider
		return at.HandledRotation == request && at.Retiring != nil && at.Pending == nil
	}
	return false
}
