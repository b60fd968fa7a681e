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

package contract

import (
	"fmt"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A Subscription that waits for its schedule, its expiry or the end of an overlap writes nothing
// and sends no request of its own, and neither does an expired Subscription. The shared poll still
// corrects the status of both subscriptions of an overlap.
//
// contract: S40, S41, S42, A10
func TestIdleWithTimers(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		w.setEventPoll(shortestEventPoll)
		all := changes(withGeneratedToken, withPolicy(gatewayv1alpha1.ReplaceAllowDowntime), withOverlap(time.Hour), withEvery(24*time.Hour), withExpiry(time.Now().Add(48*time.Hour)))
		idle, s := w.subscribed("idle", all...), w.subscribed("overlapping", all...)
		w.subscribed("expired", append(all, withExpiry(time.Now().Add(-time.Hour)))...)
		old := w.connection(s)["token"]
		w.rotate(s)
		w.overlapping(s, old)

		writes := w.writes()
		// The first round may still see the last events and reads of the rotation.
		framework.Eventually(w.t, patience, "the provider only lists, and writes nothing", func() error {
			versions, before := w.versions(), w.gw.Count(emulator.Match{})
			w.polled(externalName(idle), 5)
			for _, r := range w.gw.Requests(emulator.Match{})[before:] {
				if r.Kind == emulator.Subscriptions && (!r.IsList() || len(r.Query) > 0) {
					return fmt.Errorf("%s of subscription %q is not the shared list", r.Method, r.ID)
				}
			}
			if diff := cmp.Diff(versions, w.versions()); diff != "" {
				return fmt.Errorf("objects were written: -before, +after:\n%s", diff)
			}
			return nil
		})
		if n := w.writes() - writes; n > 0 {
			t.Errorf("%d gateway writes", n)
		}

		token := w.connection(s)["token"]
		bothRefused := func() error {
			if w.gw.LetThrough("api", old) || w.gw.LetThrough("api", token) {
				return errors.New("a token works")
			}
			return nil
		}
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionInactive)
		})
		framework.Eventually(w.t, patience, "the suspension has reached both subscriptions", bothRefused)
		w.ready(s)
		w.polled(externalName(idle), 2)
		if !w.gw.SetSubscriptionStatus(s.Status.AtProvider.Retiring.ID, "ACTIVE") {
			t.Fatal("the gateway lacks the second subscription")
		}
		framework.Eventually(w.t, patience, "the second subscription is suspended again", bothRefused)
	})
}

// A restore without status and UIDs keeps both tokens of an overlap, and the overlap ends at the
// same time as it would have.
//
// contract: S40, S17
func TestRestoredDuringOverlap(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		clock := &steppedClock{}
		w.reconfigure(func(o *manager.Options) { o.Clock = clock })
		w.setEventPoll(shortestEventPoll)
		s := w.subscribed("one", withGeneratedToken, withPolicy(gatewayv1alpha1.ReplaceZeroDowntime), withOverlap(time.Hour))
		old := w.connection(s)["token"]
		w.rotate(s)
		w.overlapping(s, old)
		published, retiring := w.connection(s), s.Status.AtProvider.Retiring.DeepCopy()

		w.stop()
		secret := w.secret(s.GetWriteConnectionSecretToReference().Name, nil)
		if err := errors.Join(w.get(s), w.get(secret)); err != nil {
			t.Fatal(err)
		}
		backup := func(o client.Object) metav1.ObjectMeta {
			return metav1.ObjectMeta{Namespace: w.ns, Name: o.GetName(), Labels: o.GetLabels(), Annotations: o.GetAnnotations()}
		}
		restored := &gatewayv1alpha1.Subscription{ObjectMeta: backup(s), Spec: s.Spec}
		restoredSecret := &corev1.Secret{ObjectMeta: backup(secret), Type: secret.Type, Data: secret.Data}
		framework.Delete(w.t, w.kube, secret, s)
		w.vanish(s)
		framework.Create(w.t, w.kube, restoredSecret, restored)
		clock.step(30 * time.Minute)
		w.start(w.ns)

		w.overlapping(restored, old)
		w.polled(externalName(restored), 3)
		w.overlapping(restored, old)
		if diff := cmp.Diff(retiring, restored.Status.AtProvider.Retiring); diff != "" {
			t.Errorf("status.atProvider.retiring: -before, +after:\n%s", diff)
		}
		if !cmp.Equal(published, w.connection(restored)) {
			t.Error("the connection Secret has changed")
		}

		clock.step(31 * time.Minute)
		w.poked(restored)
		w.overlapEnded(restored, old)
		if at := w.only(); at.ID != published["subscriptionId"] || !w.gw.LetThrough("api", published["token"]) {
			t.Errorf("want subscription %q with the published token, got %+v", published["subscriptionId"], at)
		}
	})
}
