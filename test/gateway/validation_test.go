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

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// contract: U6
func TestValidationWithoutVersionCountsCalls(t *testing.T) {
	o := optionsFromEnvironment(t)
	if o.Generation != emulator.Legacy {
		o.Version = emulator.Version200Alpha
	}
	w := emptyWorld(t, o)
	w.configure(w.Gateway.URL)
	p := w.newParent(gateway.KindRestAPI, life.Subscriptions, 1)
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: p.Handle}, Spec: v1alpha1.RestApiSpec{ForProvider: p.restAPI()}}
	api.Spec.ForProvider.Policies[0].Version = nil
	w.created = append(w.created, p.APIKeyParent)
	framework.Create(t, w.kube, api)
	w.awaitApplied(backendUser{mg: api}, corev1.ConditionTrue)

	token := w.newName(w.prefix) + "-is-a-token-by-hand"
	_, err := w.client.CreateSubscription(w.ctx, gateway.SubscriptionCreate{APIID: p.Handle, SubscriptionToken: gateway.Secret(token)})
	framework.Must(t, err)
	for _, r := range w.settledRouters() {
		// Only the snapshots show which version runs.
		if got := w.call(r, p.call(0, token)); got.Status != http.StatusOK || r.config != nil && !got.CountedForPlan {
			t.Errorf("a call gets %d, and counts for its plan: %t", got.Status, got.CountedForPlan)
		}
	}
}
