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
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// forEachAuthType runs a test with each type of auth that has params. The edit gives a resource an OAuth2 login.
func forEachAuthType(t *testing.T, test func(t *testing.T, login func(params string) func(provider))) {
	for authType, policy := range map[v1alpha1.AuthType]string{v1alpha1.AuthTypeOAuth2: "", v1alpha1.AuthTypeOther: "oauth2-generator", v1alpha1.AuthTypeAPIKey: "oauth2-generator"} {
		t.Run(string(authType), func(t *testing.T) {
			test(t, func(params string) func(provider) {
				return func(mg provider) {
					mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Type: authType, PolicyName: policy, PolicyParams: &runtime.RawExtension{Raw: []byte("{" + params + "}")}}
				}
			})
		})
	}
}

// wantLoginAtEachRequest calls the vendor before each request to the gateway. The call must pass with one of the tokens.
func wantLoginAtEachRequest(t *testing.T, s harness, tokens ...string) {
	var updated atomic.Bool
	t.Cleanup(func() {
		if !updated.Load() {
			t.Error("no update was judged")
		}
	})
	s.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		updated.CompareAndSwap(false, r.Method == http.MethodPut)
		sent := s.Gateway.CallWith(emulator.LLMProviders, fixture.Name, "").UpstreamHeader.Get("Authorization")
		if !slices.Contains(tokens, strings.TrimPrefix(sent, "Bearer ")) {
			t.Errorf("before %s of %s, the vendor gets %q", r.Method, r.Kind, sent)
		}
		if err := s.Gateway.CanRestart(); err != nil {
			t.Errorf("before %s of %s: %v", r.Method, r.Kind, err)
		}
		return nil
	}))
}

// contract: U7
func TestServingProviderGetsOAuth2(t *testing.T) {
	mg := fixture.Resource(withKey)
	s := start(t, newer, mg)
	s.SettleReady(mg)
	token := emulator.OAuth2Token("gateway", vendorKey)
	wantLoginAtEachRequest(t, s, vendorKey, token)
	s.Edit(mg, withOAuth2(fromSecret))
	s.SettleReady(mg)
	wantVendor(t, s, vendorA, token)
}

// contract: U7
func TestHiddenParamsFollowTheSpec(t *testing.T) {
	forEachAuthType(t, func(t *testing.T, login func(string) func(provider)) {
		mg := fixture.Resource(login(`"clientId": "first", "clientSecret": ` + fromSecret))
		s := start(t, newer, mg)
		wantSettled := func(clientID, clientSecret string) {
			t.Helper()
			s.SettleReady(mg)
			wantVendor(t, s, vendorA, emulator.OAuth2Token(clientID, clientSecret))
			s.Gateway.ResetJournal()
			s.SettleReady(mg)
			s.WantWrites(0)
		}
		wantSettled("first", vendorKey)

		s.Edit(mg, login(`"clientId": "second", "clientSecret": `+fromSecret))
		wantSettled("second", vendorKey)

		if err := s.Kube.Update(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "vendor"}, Data: map[string][]byte{"key": []byte(keyOfB)}}); err != nil {
			t.Fatal(err)
		}
		wantSettled("second", keyOfB)

		s.Edit(mg, login(`"clientSecret": `+fromSecret+`,   "clientId": "second"`))
		s.SettleReady(mg)
		s.WantWrites(0)
	})
}

// contract: U7, K5
func TestRemovedParamLeavesTheRouter(t *testing.T) {
	forEachAuthType(t, func(t *testing.T, login func(string) func(provider)) {
		mg := fixture.Resource(login(`"clientId": "gateway", "bearerToken": ` + fromSecret))
		s := start(t, newer, mg)
		s.SettleReady(mg)
		wantVendor(t, s, vendorA, vendorKey)

		token := emulator.OAuth2Token("gateway", "")
		wantLoginAtEachRequest(t, s, vendorKey, token)
		s.Edit(mg, login(`"clientId": "gateway"`))
		s.SettleReady(mg)
		wantVendor(t, s, vendorA, token)
		if secrets := s.Gateway.Secrets(); len(secrets) > 0 {
			t.Errorf("%d secrets are left", len(secrets))
		}
	})
}

// The gateway would keep the stored params, and send them to the URL of whoever takes the provider over.
//
// contract: U7
func TestEmptyParamsInheritNothing(t *testing.T) {
	forEachAuthType(t, func(t *testing.T, login func(string) func(provider)) {
		mg := fixture.Resource(login(`"bearerToken": ` + fromSecret))
		s := start(t, newer, mg)
		s.SettleReady(mg)
		s.Gateway.ResetJournal()
		s.Edit(mg, func(mg provider) {
			login("")(mg)
			mg.Spec.ForProvider.Upstream.URL = new(vendorB)
		})
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.auth.policyParams is empty")
		s.WantWrites(0)
		wantVendor(t, s, vendorA, vendorKey)
	})
}

// contract: U7, O6
func TestUndeployKeepsHiddenParams(t *testing.T) {
	forEachAuthType(t, func(t *testing.T, login func(string) func(provider)) {
		mg := fixture.Resource(login(`"bearerToken": ` + fromSecret))
		s := start(t, newer, mg)
		s.SettleReady(mg)
		if err := s.Kube.Delete(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "vendor"}}); err != nil {
			t.Fatal(err)
		}
		s.Edit(mg, func(mg provider) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
		s.WantRefused(mg, v1alpha1.ReasonValueSecretMissing)
		if a := s.Gateway.Call(emulator.Call{Path: "/ai/v1.0/chat"}); a.Status != http.StatusNotFound || !strings.Contains(fmt.Sprint(built(s).Stored), "bearerToken") {
			t.Errorf("want no route, and the params kept; got %+v and %v", a, built(s).Stored)
		}
	})
}
