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
	"errors"
	"fmt"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// locksOut returns an error unless the router refuses the token of a Subscription made by
// subscribed. The subscription must still have that token, or any refusal would do.
func (w *world) locksOut(s *gatewayv1alpha1.Subscription) error {
	at, _ := w.gw.Subscription(s.Status.AtProvider.ID)
	switch token := "token-of-" + s.GetName(); {
	case !w.gw.HoldsToken(at.ID, token):
		return fmt.Errorf("subscription %q does not have the token of %s", s.Status.AtProvider.ID, s.GetName())
	case w.gw.LetThrough(at.APIHandle, token):
		return fmt.Errorf("calls of %s pass; its subscription is %s", s.GetName(), at.Status)
	}
	return nil
}

// revoked waits until locksOut holds.
func (w *world) revoked(s *gatewayv1alpha1.Subscription) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "calls of "+s.GetName()+" are refused", func() error { return w.locksOut(s) })
}

// refusesAsReported returns an error if a Subscription reports that it is not active, and the
// router accepts a token in one of its Secrets.
func (w *world) refusesAsReported(s *gatewayv1alpha1.Subscription) error {
	if status := s.Status.AtProvider.Status; status == "" || status == "ACTIVE" {
		return nil
	}
	var names []string
	if ref := s.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
		names = append(names, ref.Name)
	}
	if ref := s.GetWriteConnectionSecretToReference(); ref != nil {
		names = append(names, ref.Name)
	}
	at, _ := w.gw.Subscription(s.Status.AtProvider.ID)
	for _, name := range names {
		secret := &corev1.Secret{}
		secret.Namespace, secret.Name = s.Namespace, name
		if err := w.get(secret); client.IgnoreNotFound(err) != nil {
			return err
		}
		if w.gw.LetThrough(at.APIHandle, string(secret.Data[gatewayv1alpha1.DefaultTokenKey])) {
			return errors.New("it is not active, and calls with the token in Secret " + name + " pass")
		}
	}
	return nil
}

// A revocation passes a write that the gateway does not answer, and warns of the risk.
//
// contract: A4
func TestRevocationPassesUnansweredWrite(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		s, api := w.subscribed("one"), w.api("books")
		w.createReady(api)
		if w.locksOut(s) == nil {
			t.Fatal("calls are refused before the revocation")
		}
		put, answer := emulator.Match{Method: http.MethodPut, Kind: emulator.RestAPIs}, make(chan struct{})
		defer close(answer)
		w.gw.Inject(emulator.Always(put, emulator.Delay(answer)))
		framework.Edit(w.t, w.kube, api, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.DisplayName = "Novels" })
		framework.Eventually(w.t, patience, "the update is under way", func() error {
			if w.gw.Count(put) == 0 {
				return errNotYet
			}
			return nil
		})
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
		})
		w.revoked(s)
		w.tells(s, "UnorderedWrite")
	})
}
