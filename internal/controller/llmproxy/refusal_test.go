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

package llmproxy_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

const (
	providerKey = "a-key-of-the-provider-that-is-long-enough"
	callerKey   = "a-key-of-the-proxy-that-is-long-enough-too"
)

func parse[T any](t *testing.T, text string) (out T) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &out); err != nil {
		t.Fatal(err)
	}
	return out
}

func keySecret(mg proxy) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "key"}, Data: map[string][]byte{"apiKey": []byte(providerKey)}}
}

// A proxy is Ready if, and only if, its provider can accept its calls.
//
// contract: L10
func TestProviderRefusesCalls(t *testing.T) {
	const (
		policy   = "{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}"
		onPath   = "[{name: api-key-auth, version: v1, paths: [{path: %s, methods: ['*'], params: {key: X-API-Key, in: header}}]}]"
		sends    = "provider: {id: vendor, auth: {type: api-key, header: %s, valueSecretRef: {name: key, key: apiKey}}}"
		declines = "provider: {id: vendor, auth: {type: none}}"
	)
	global := "globalPolicies: [" + policy + "]"
	for name, tc := range map[string]struct {
		provider, proxy string
		ready, passes   bool
		message         string
	}{
		"SameHeader":       {global, fmt.Sprintf(sends, "x-api-key"), true, true, ""},
		"OtherHeader":      {global, fmt.Sprintf(sends, "Authorization"), false, false, `header is "Authorization": the LLM provider "vendor" refuses this proxy's calls, because it demands a key in the header "X-API-Key"`},
		"NoAuth":           {global, "", false, false, "provider.auth is not set"},
		"NoAuthOwnKeys":    {global, global, false, false, "provider.auth has no key"},
		"NoDemand":         {"globalPolicies: []", "", true, true, ""},
		"DemandOnAllPaths": {"operationPolicies: " + fmt.Sprintf(onPath, "/*"), "", false, false, "provider.auth is not set"},
		"DemandOnOnePath":  {"operationPolicies: " + fmt.Sprintf(onPath, "/files"), "", true, true, ""},
		"DemandInQuery":    {strings.Replace(global, "in: header", "in: query", 1), fmt.Sprintf(sends, "X-API-Key"), false, false, "query parameter"},
		"SetByPolicy":      {global, "globalPolicies: [{name: set-headers, version: v1, params: {request: {headers: [{name: X-API-Key, value: " + providerKey + "}]}}}]", true, true, ""},
		"LeftToCallers":    {global, declines, true, false, "only if its caller"},
		"HeaderIsTaken":    {global, declines + "\n" + global, false, false, "provider.auth has no key"},
		"Additional":       {global, fmt.Sprintf(sends, "X-API-Key") + "\nadditionalProviders: [{id: vendor, as: keyless}]", true, true, "additionalProviders[0].auth is not set"},
		"Undeployed":       {global, "deploymentState: undeployed", true, false, ""},
	} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource()
			if err := yaml.Unmarshal([]byte(tc.proxy), &mg.Spec.ForProvider); err != nil {
				t.Fatal(err)
			}
			s := fixture.Start(t, mg, keySecret(mg))
			s.Gateway.AddAPIKey("/llm-providers/vendor", "proxy", providerKey)
			for field, value := range parse[map[string]any](t, tc.provider) {
				editProvider(t, s.Gateway, "vendor", field, value)
			}
			got := s.Settle(mg)
			s.Gateway.AddAPIKey("/llm-proxies/"+fixture.Name, "caller", callerKey)

			want := map[bool]corev1.ConditionStatus{true: corev1.ConditionTrue, false: corev1.ConditionFalse}[tc.ready]
			s.WantCondition(got, xpv2.TypeReady, want)
			s.WantCondition(got, v1alpha1.TypeApplied, want, tc.message)
			reason := v1alpha1.ReasonAuthMissing
			if strings.Contains(tc.proxy, "header: ") {
				reason = v1alpha1.ReasonAuthHeaderMismatch
			}
			if is := got.GetCondition(v1alpha1.TypeApplied).Reason; !tc.ready && is != reason {
				t.Errorf("the reason is %s, want %s", is, reason)
			}
			if note := got.GetCondition(v1alpha1.TypeApplied).Message; tc.message == "" && strings.Contains(note, ".auth") {
				t.Errorf("want no note on auth, got %q", note)
			}
			if status := s.Gateway.CallWith(emulator.LLMProxies, fixture.Name, callerKey).Status; (status == http.StatusOK) != tc.passes {
				t.Errorf("a call gets %d", status)
			}
			withKey := emulator.Call{Method: http.MethodPost, Path: "/ai/v1.0/chat/completions", Header: http.Header{"X-Api-Key": {providerKey}}}
			if status := s.Gateway.Call(withKey).Status; tc.proxy == declines && status != http.StatusOK {
				t.Errorf("a call with the provider's key gets %d", status)
			}
		})
	}
}

// A proxy follows its provider's policies and its key's expiry, and takes edits meanwhile.
//
// contract: L10
func TestRefusalComesAndGoes(t *testing.T) {
	mg := fixture.Resource(func(mg proxy) { mg.Spec.ForProvider.Provider.Auth = keyAuth("key") })
	key := &v1alpha1.ApiKey{ObjectMeta: keySecret(mg).ObjectMeta}
	key.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "key"}
	s := fixture.Start(t, mg, keySecret(mg))
	s.DriftInterval = time.Minute
	s.Restart()
	s.Add(key)
	expires := s.Clock.Now().Add(time.Hour).Truncate(time.Second)
	s.Gateway.Do(http.MethodPost, "/llm-providers/vendor/api-keys", map[string]any{"name": "key", "apiKey": providerKey, "expiresAt": expires})
	report := func(applied xpv2.Condition) {
		key.Status.AtProvider = v1alpha1.ApiKeyObservation{ID: "key", ParentKind: v1alpha1.LlmProviderKind, ParentID: "vendor", Endpoint: s.Gateway.Endpoint(), ExpiresAt: conditions.Seconds(expires)}
		key.Status.AtProvider.CreationStamp = conditions.Microseconds(expires.Add(-time.Hour)) // The gateway lists an expired key.
		key.SetConditions(applied)
		if err := s.Kube.Status().Update(t.Context(), key); err != nil {
			t.Fatal(err)
		}
	}
	demand := func(header string) {
		editProvider(t, s.Gateway, "vendor", "globalPolicies", parse[[]any](t, "[{name: api-key-auth, version: v1, params: {in: header, key: "+header+"}}]"))
		s.Advance(2 * time.Minute)
	}
	want := func(ready corev1.ConditionStatus, status int, message string) {
		t.Helper()
		s.WantCondition(s.Settle(mg), xpv2.TypeReady, ready, message)
		if got := s.Gateway.Call(emulator.Call{Path: s.Get(mg).Status.AtProvider.Context + "/models"}).Status; got != status {
			t.Errorf("a call gets %d, want %d", got, status)
		}
	}

	report(conditions.Applied(""))
	demand("X-API-Key")
	want(corev1.ConditionTrue, http.StatusOK, "")
	demand("Api-Key")
	want(corev1.ConditionFalse, http.StatusUnauthorized, `the header "Api-Key"`)
	demand("X-API-Key")
	want(corev1.ConditionTrue, http.StatusOK, "")

	s.Advance(time.Hour)
	report(conditions.NotApplied(v1alpha1.ReasonExpired, ""))
	s.Edit(mg, fixture.Change)
	want(corev1.ConditionFalse, http.StatusUnauthorized, `ApiKey "key" has expired`)
	if is := s.Get(mg).GetCondition(v1alpha1.TypeApplied).Reason; is != v1alpha1.ReasonKeyExpired {
		t.Errorf("the reason is %s", is)
	}
	if got := s.Get(mg).Status.AtProvider.Context; got != fixture.OtherValue {
		t.Errorf("the edit was held back: the context is %q", got)
	}
}
