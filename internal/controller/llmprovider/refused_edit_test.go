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

package llmprovider_test

import (
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const vendorA, vendorB, keyOfB = "https://vendor.example.org", "https://vendor-b.example.org", "sk-of-vendor-b"

func withKeyInPolicy(mg provider) {
	mg.Spec.ForProvider.GlobalPolicies = []v1alpha1.Policy{{Name: "set-headers", Version: new("v1"), Params: &runtime.RawExtension{
		Raw: []byte(`{"request":{"headers":[{"name":"Authorization","value":{"valueFrom":{"secretKeyRef":{"name":"vendor","key":"key"}}}}]}}`),
	}}}
}

func moveTo(t *testing.T, s harness, mg provider, url, key string) {
	t.Helper()
	s.Edit(mg, func(mg provider) { mg.Spec.ForProvider.Upstream.URL = &url })
	if err := s.Kube.Update(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "vendor"}, Data: map[string][]byte{"key": []byte(key)}}); err != nil {
		t.Fatal(err)
	}
}

// wantVendor checks where a call goes and with which key, before and after a restart of the gateway.
func wantVendor(t *testing.T, s harness, url, key string) {
	t.Helper()
	for range 2 {
		a := s.Gateway.CallWith(emulator.LLMProviders, fixture.Name, "")
		if got := a.UpstreamHeader.Get("Authorization"); !strings.HasPrefix(a.UpstreamURL, url) || !strings.HasSuffix(got, key) {
			t.Fatalf("%s gets %q, want %q at %s", a.UpstreamURL, got, key, url)
		}
		if err := s.Gateway.CanRestart(); err != nil {
			t.Fatal(err)
		}
		s.Gateway.Restart()
	}
}

// contract: K8
func TestKeyAndURLChangeTogether(t *testing.T) {
	for name, credential := range map[string]func(provider){"Auth": withKey, "Policy": withKeyInPolicy} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource(credential)
			s := start(t, emulator.Options{}, mg)
			s.SettleReady(mg)

			s.Edit(mg, func(mg provider) {
				mg.Spec.ForProvider.GlobalPolicies = append(mg.Spec.ForProvider.GlobalPolicies, v1alpha1.Policy{Name: "basic-ratelimit", Version: new("v9")})
			})
			moveTo(t, s, mg, vendorB, keyOfB)
			s.WantRefused(mg, v1alpha1.ReasonRefused, "v9")
			wantVendor(t, s, vendorA, vendorKey)

			s.Edit(mg, func(mg provider) { mg.Spec.ForProvider.GlobalPolicies = nil }, credential)
			s.SettleReady(mg)
			wantVendor(t, s, vendorB, keyOfB)

			// The provider dies between the secret and the update.
			moveTo(t, s, mg, vendorA, vendorKey)
			s.Gateway.Inject(emulator.FailOnce(puts, emulator.Cut().Before()))
			s.WantTransientError(mg)
			s.Restart()
			wantVendor(t, s, vendorB, keyOfB)

			// The user goes back, and the unused value goes too.
			moveTo(t, s, mg, vendorB, keyOfB)
			s.SettleReady(mg)
			wantVendor(t, s, vendorB, keyOfB)
			if secrets := s.Gateway.Secrets(); len(secrets) != 1 {
				t.Errorf("the gateway has %d secrets, want 1", len(secrets))
			}

			// A new value alone keeps the handle.
			s.Gateway.ResetJournal()
			moveTo(t, s, mg, vendorB, "rotated")
			s.SettleReady(mg)
			wantVendor(t, s, vendorB, "rotated")
			if n := s.Gateway.Count(emulator.Match{Method: http.MethodPost}); n != 0 {
				t.Errorf("a rotation created %d secrets", n)
			}

			moveTo(t, s, mg, vendorA, vendorKey)
			s.SettleReady(mg)
			wantVendor(t, s, vendorA, vendorKey)
			s.DeleteAndWait(mg)
			if secrets := s.Gateway.Secrets(); len(secrets) != 0 {
				t.Errorf("%d secrets are left", len(secrets))
			}
		})
	}
}

// contract: O1, O2
func TestTwinOfAProvider(t *testing.T) {
	live := fixture.Resource(guarded, func(mg provider) { mg.Spec.ForProvider.Context = nil })
	twin := fixture.Resource(withKey, func(mg provider) {
		mg.Name, mg.UID, mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Context = "twin", "uid-twin", "Twin", nil
	})
	s := start(t, emulator.Options{}, live)
	s.SettleReady(live)
	s.Add(twin)
	s.Gateway.ResetJournal()
	s.WantRefused(twin, v1alpha1.ReasonRouteConflict, `LlmProvider "vendor" has the route DELETE /*`)
	s.WantWrites(0)

	s.Edit(twin, func(mg provider) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
	s.SettleReady(twin)
	for _, unrelated := range []string{"a", "b", "c"} {
		s.Gateway.AddAPI(unrelated)
		if a := s.Gateway.Call(emulator.Call{Path: "/chat"}); a.Status != http.StatusUnauthorized || a.ChainHandle != fixture.Name {
			t.Errorf("a call without a key got %+v", a)
		}
	}
}
