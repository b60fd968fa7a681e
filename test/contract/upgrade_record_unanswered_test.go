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
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// unansweredSuffix ends the names of the folders that recordUnanswered writes.
const unansweredSuffix = "-unanswered"

// recordUnanswered records three withdrawals that the gateway has stored and not answered: a revocation,
// an undeploy, and the deletion of a leaked key that was generated after a move. It also records the
// access checks, whose resources are never Ready either.
func recordUnanswered(t *testing.T, g emulator.Generation, dir string) {
	w, version := newWorldToRecord(t, g, dir)
	defer w.empty()
	api := w.api("retired")
	w.createReady(api, w.api("taken-over"))
	former := w.gateway(emulator.Options{Generation: g, Version: version, GatewayID: "former-gateway"}, emulator.Listen{})
	s, k := w.movesToRecord(former)
	value := w.rotateAfterMove(k)
	w.recordAccessChecks()

	w.loseResponse(s, http.MethodPut, emulator.Subscriptions, func() {
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = new(gatewayv1alpha1.SubscriptionRevoked)
		})
	})
	w.loseResponse(api, http.MethodPut, emulator.RestAPIs, func() {
		framework.Edit(w.t, w.kube, api, func(a *gatewayv1alpha1.RestApi) {
			a.Spec.ForProvider.DeploymentState = new(gatewayv1alpha1.DeploymentStateUndeployed)
		})
	})
	w.loseResponse(k, http.MethodDelete, emulator.APIKeys, func() {
		framework.Edit(w.t, w.kube, k, func(k *gatewayv1alpha1.ApiKey) {
			meta.AddAnnotations(k, map[string]string{gatewayv1alpha1.AnnotationLeaked: leak.Fingerprint(value)})
		})
	})
	w.stop()
	if !s.Status.UnansweredWrite || len(k.Status.AtProvider.UnansweredDeletes) != 1 || len(k.Status.Leaks) != 1 || k.Status.Leaks[0].IssuedAt == nil {
		t.Fatalf("status lacks an unanswered write, or the leaked key's time of issue:\n%+v\n%+v", s.Status, k.Status)
	}

	r := recordingOf(w.gw, map[string]string{externalName(s): w.token(s.Name)})
	r.Version, r.At, r.Namespace, r.KeyValues = version, time.Now(), w.ns, w.keyValues()
	w.write(dir, r, former.URL())
}

// recordAccessChecks withdraws a subscription, a key and an API that the gateway lacks. Only status.accessCheck
// then proves that access has ended.
func (w *world) recordAccessChecks() {
	w.t.Helper()
	s := w.subscription("names-no-subscription", "taken-over")
	s.Spec.ForProvider.Status, s.Spec.ForProvider.SubscriptionTokenSecretRef = new(gatewayv1alpha1.SubscriptionRevoked), nil
	k := w.apiKey("names-no-key", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: new("taken-over")})
	k.Spec.Suspended = true
	api := w.api("names-no-api")
	api.Spec.ForProvider.DeploymentState = new(gatewayv1alpha1.DeploymentStateUndeployed)
	for _, mg := range []gatewayv1alpha1.Managed{s, k, api} {
		meta.SetExternalName(mg, "missing")
		mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
		framework.Create(w.t, w.kube, mg)
		framework.Eventually(w.t, patience, mg.GetName()+" has an access check", func() error {
			err := w.get(mg)
			if check := mg.CommonStatus().Withdrawal.AccessCheck; err == nil && (check == nil || !check.Ended) {
				return fmt.Errorf("the check is %+v, and the conditions are %s", check, conditionsOf(mg))
			}
			return err
		})
	}
}

// rotateAfterMove gives a moved ApiKey a value that its former gateway cannot have, and returns that value.
func (w *world) rotateAfterMove(k *gatewayv1alpha1.ApiKey) string {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the second of the move has passed", func() error {
		if err := w.get(k); err != nil {
			return err
		}
		movedAt, err := time.Parse(time.RFC3339, k.Annotations[recordedMovedAt])
		if err == nil && time.Since(movedAt) < time.Second {
			return errNotYet
		}
		return err
	})
	first := w.workingValue(k.Name, "")
	w.rotateKey(k, "once")
	value := w.workingValue(k.Name, first)
	w.keyRotated(k, "once")
	framework.Eventually(w.t, patience, "the key is too old to leave a placeholder", func() error {
		if keys := w.gw.APIKeys(); len(keys) != 1 || time.Since(keys[0].CreatedAt) < 30*shortestEventPoll {
			return errNotYet
		}
		return nil
	})
	return value
}

// loseResponse lets a replica of the gateway die in the write that a withdrawal causes, and keeps the provider
// from repairing that.
func (w *world) loseResponse(mg gatewayv1alpha1.Managed, method string, kind emulator.Kind, withdraw func()) {
	w.t.Helper()
	w.ready(mg)
	var lost atomic.Bool
	w.gw.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		switch {
		case r.Kind != kind:
		case r.Method == method && !lost.Swap(true):
			return new(emulator.ReplicaDies())
		// For a key, a read is enough to turn the unanswered deletion into a stale name.
		case lost.Load() && (r.IsWrite() || kind == emulator.APIKeys):
			return new(emulator.Status(http.StatusInternalServerError, "database is locked"))
		}
		return nil
	}))
	withdraw()
	framework.Eventually(w.t, patience, "the withdrawal of "+mg.GetName()+" has got no response", func() error {
		wasLost := lost.Load()
		if err := w.get(mg); err != nil {
			return err
		}
		if !wasLost || mg.GetCondition(xpv2.TypeSynced).Status != corev1.ConditionFalse || mg.CommonStatus().Withdrawal.PendingWithdrawal == "" {
			return fmt.Errorf("conditions: %s", conditionsOf(mg))
		}
		return nil
	})
}
