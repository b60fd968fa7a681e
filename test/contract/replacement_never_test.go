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
	"regexp"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// Earlier releases' CRDs stored Never as a default, which no field manager owns.
//
// contract: S28, S37
func TestStoredNeverCanBeRemoved(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.setEventPoll(shortestEventPoll)
		s := w.subscribed("one", withPolicy(gatewayv1alpha1.ReplaceNever))
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.ManagedFields = []metav1.ManagedFieldsEntry{{}} })
		framework.Edit(w.t, w.kube, w.secret("one", nil), func(secret *corev1.Secret) { secret.Data["token"] = []byte("rotated-token") })

		message := w.refused(s, gatewayv1alpha1.ReasonLegacyGateway)
		command := regexp.MustCompile(`kubectl patch gwsub one -n ` + w.ns + ` --type merge -p '(.*?)'`).FindStringSubmatch(message)
		if command == nil || !w.gw.LetThrough("api", "token-of-one") {
			t.Fatalf("want the old token to work, and a command in the message: %s", message)
		}
		if err := w.kube.Patch(t.Context(), s, client.RawPatch(types.MergePatchType, []byte(command[1]))); err != nil {
			t.Fatal(err)
		}
		framework.Eventually(w.t, patience, "only the new token works", func() error {
			if old, rotated := w.gw.LetThrough("api", "token-of-one"), w.gw.LetThrough("api", "rotated-token"); old || !rotated {
				return fmt.Errorf("the old token works: %t; the new token works: %t", old, rotated)
			}
			return nil
		})
		if w.ready(s); s.Spec.ReplacementPolicy != "" {
			t.Errorf("the policy is %s", s.Spec.ReplacementPolicy)
		}
	})
}
