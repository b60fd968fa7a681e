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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// The stories in this file compare what the plugin and status call ended with what the router refuses.

// awaitLeaked runs the command leaked until it has an exit code, and a text in its output.
func (w *world) awaitLeaked(value string, want int, text string, args ...string) {
	w.t.Helper()
	w.await(func() error {
		code, output := life.RunPlugin(w.ctx, w.kube, value, append([]string{"leaked", "-n", namespace, "--timeout=2s"}, args...)...)
		if code != want || !strings.Contains(output, text) {
			return fmt.Errorf("leaked exits with %d, want %d with %q: %s", code, want, text, output)
		}
		return nil
	})
}

// leakAfterWrongImport has two Subscriptions without an application import each other's subscription.
func (w *world) leakAfterWrongImport() {
	p := w.addAPIByHand(life.Subscriptions)
	w.addByHand(p, "customer", "")
	importAs := func(token, id string) *consumer {
		c := w.newPlain(p)
		c.spec.OwnSecret = c.name + "-source"
		c.adjust = func(o resource.ModernManaged) {
			meta.SetExternalName(o, id)
			if s, ok := o.(*v1alpha1.Subscription); ok {
				s.Spec.ForProvider.ApplicationID = nil
			}
		}
		w.writeSecret(c.spec.OwnSecret, c.SecretKey(), token)
		w.apply(c.manifest())
		return c
	}
	leaked, leakedID := w.addByHand(p, "", "")
	good, goodID := w.addByHand(p, "", "")
	first, second := importAs(leaked, goodID), importAs(good, leakedID)

	w.awaitLeaked(leaked, 2, "once Secret")
	w.rotate(first)
	w.awaitStatus(p, first.own, http.StatusOK)
	w.awaitLeaked(leaked, 2, "report the leak on the Subscription that manages it")
	w.wantStatus("the leaked token", p, leaked, http.StatusOK)

	w.editConsumer(second, life.Report(leaked))
	w.awaitLeaked(leaked, 0, "is ended")
	w.wantStatus("the leaked token", p, leaked, http.StatusForbidden)
	w.awaitStatus(p, good, http.StatusOK)
}

func (w *world) revokeBesideUnowned() {
	c := w.newPlain(w.addAPIByHand(life.Subscriptions))
	token := w.admit(c)
	unowned, id := w.addByHand(c.parent, c.name, "")
	w.revoke(c)
	w.awaitSubscription(c, "a pending withdrawal", func(cr *v1alpha1.Subscription) bool {
		return strings.Contains(cr.Status.PendingWithdrawal, "no resource owns")
	})
	w.awaitStatus(c.parent, token, http.StatusForbidden)
	w.wantStatus("the token that was made by hand", c.parent, unowned, http.StatusOK)

	framework.Must(w.t, w.client.DeleteSubscription(w.ctx, id))
	w.awaitSubscription(c, "no pending withdrawal", func(cr *v1alpha1.Subscription) bool { return cr.Status.PendingWithdrawal == "" })
	w.wantStatus("the token that was made by hand", c.parent, unowned, http.StatusForbidden)
}

func (w *world) leakAtOpenAPI(k life.Kind) {
	p := w.newParent(gateway.KindRestAPI, k, 1)
	w.created = append(w.created, p.APIKeyParent)
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: p.Handle}, Spec: v1alpha1.RestApiSpec{ForProvider: p.restAPI()}}
	api.Spec.ForProvider.Policies = nil
	w.apply(api)
	c := w.newPlain(p)
	w.apply(c.manifest())
	value := w.published(c)
	w.awaitLeaked(value, 2, "its API is open")
	w.awaitStatus(p, value, http.StatusOK)

	framework.Edit(w.t, w.kube, api, func(api *v1alpha1.RestApi) { api.Spec.ForProvider = p.restAPI() })
	w.awaitLeaked(value, 0, "is ended")
	w.wantStatus("the leaked value", p, value, p.refusal())
}

func (w *world) leakBehindOverwrittenSecret(text string) {
	c := w.newPlain(w.addAPIByHand(life.Subscriptions))
	token := w.admit(c)
	stop := w.keepStatus("the text in the Secret", c.parent, text, http.StatusForbidden)
	framework.Edit(w.t, w.kube, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: c.secretName()}}, func(s *corev1.Secret) {
		s.Data[c.SecretKey()] = []byte(text)
	})
	w.awaitAdvice(c, "legacy gateway")
	w.editConsumer(c, life.Report(token))
	w.awaitNewValue(c, text)
	w.wantRotated(c, token)
	stop()
}

// withdrawBesidePendingPlan commits a plan that never reaches the gateway, together with a withdrawal.
func (w *world) withdrawBesidePendingPlan(leaks bool) {
	c := w.newPlain(w.addAPIByHand(life.Subscriptions))
	token := w.admit(c)
	plan := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{
		Namespace: namespace, Name: w.newName(w.prefix), Annotations: map[string]string{meta.AnnotationKeyReconciliationPaused: "true"},
	}}
	plan.Spec.ForProvider.PlanName = rand.Text()
	framework.Create(w.t, w.kube, plan)
	w.editSubscription(c, func(cr *v1alpha1.Subscription) {
		if cr.Spec.ForProvider.SubscriptionPlanIDRef = (&v1alpha1.Reference{Name: plan.Name}); leaks {
			life.Report(token)(cr)
		} else {
			cr.Spec.ForProvider.Status = new(v1alpha1.SubscriptionRevoked)
		}
	})
	w.awaitStatus(c.parent, token, http.StatusForbidden)
}
