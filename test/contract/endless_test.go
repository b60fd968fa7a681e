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
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A revocation reaches a healthy gateway while two provider configs get endless answers, and also
// while such an answer stalls.
//
// contract: A7
func TestEndlessAnswers(t *testing.T) {
	aloneIn(t, emulator.InPlace, func(t *testing.T, w *world) {
		var stall, stalled atomic.Bool
		chunk := bytes.Repeat([]byte(" "), 1<<20)
		bad := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, _ *http.Request) {
			for sent := 0; sent != 48 || !stall.Load(); sent++ {
				if _, err := rw.Write(chunk); err != nil {
					return
				}
			}
			stalled.Store(true)
			<-t.Context().Done()
		}))
		t.Cleanup(bad.Close)
		revoke := func(s *gatewayv1alpha1.Subscription) {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
				s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
			})
			w.revoked(s)
		}
		// The ProviderConfigs of one namespace share their workers.
		tenant := w.neighbour()
		first, second := w.subscribed("first"), w.subscribed("second")

		for _, name := range []string{"bad", "worse"} {
			c := tenant.config(name, bad.URL+"/"+name, func(c *v1alpha1.ProviderConfig) { c.Spec.Timeout.Duration = time.Minute })
			framework.Create(tenant.t, tenant.kube, c)
			for i := range 10 {
				tenant.asked(fmt.Sprint(name, i), through(name))
			}
			tenant.says(c, v1alpha1.TypeReachable, corev1.ConditionFalse, "larger than the limit")
		}
		revoke(first)

		stall.Store(true)
		framework.Eventually(w.t, patience, "an answer stalls", func() error {
			if !stalled.Load() {
				return fmt.Errorf("none does")
			}
			return nil
		})
		revoke(second)
	})
}
