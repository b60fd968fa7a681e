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

package translate

import (
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A later build must recognise the keys that this build wrote.
//
// contract: Y2, A9
func TestAPIKeyRecordFormat(t *testing.T) {
	const value, stored = "the-first-value-of-a-key-for-production", "crossplane:1735689600:a01c699ebd3993d6:a:b/team/shop"
	r := ReadAPIKeyRecord(&gateway.APIKey{ExternalRefID: stored})
	if r.Owner != APIKeyOwner("a:b/team/shop") || !r.IsOf(value) || r.IsOf(value+"x") {
		t.Errorf("the record is %+v", r)
	}
	if got := APIKey("shop", v1alpha1.ApiKeyParameters{}, value, r).ExternalRefID; got != stored {
		t.Errorf("externalRefId is %q, want %q", got, stored)
	}
	if r := ReadAPIKeyRecord(&gateway.APIKey{ExternalRefID: "portal:42"}); r.Owner != "" {
		t.Errorf("another client's externalRefId names the owner %q", r.Owner)
	}

	long := strings.Repeat("x", 250)
	for _, name := range []string{long[:193], long} {
		r.Owner = APIKeyOwner("c/team/" + name)
		if id := APIKey("shop", v1alpha1.ApiKeyParameters{}, value, r).ExternalRefID; len(id) > 255 || r.Owner == APIKeyOwner("c/team/"+name+"y") {
			t.Errorf("externalRefId is too long or ambiguous: %s", id)
		}
	}
}

// contract: Y5
func TestAPIKeyExpiry(t *testing.T) {
	issued := time.Date(2025, time.January, 1, 0, 0, 0, 0, time.UTC)
	for lifetime, want := range map[v1alpha1.APIKeyLifetime]string{
		{Duration: 2, Unit: "seconds"}:  "2025-01-01T00:00:02Z",
		{Duration: 2, Unit: "minutes"}:  "2025-01-01T00:02:00Z",
		{Duration: 2, Unit: "hours"}:    "2025-01-01T02:00:00Z",
		{Duration: 2, Unit: "days"}:     "2025-01-03T00:00:00Z",
		{Duration: 2, Unit: "weeks"}:    "2025-01-15T00:00:00Z",
		{Duration: 2, Unit: "months"}:   "2025-03-02T00:00:00Z",
		{Duration: 1e9, Unit: "months"}: "9999-01-01T00:00:00Z",
	} {
		if got := APIKeyExpiry(v1alpha1.ApiKeyParameters{ExpiresIn: &lifetime}, issued).Format(time.RFC3339); got != want {
			t.Errorf("%+v: got %s, want %s", lifetime, got, want)
		}
	}
}

// contract: Y7
func TestLLMParentAsksForKey(t *testing.T) {
	auth := v1alpha1.PathPolicy{Name: "api-key-auth"}
	for name, p := range map[string]v1alpha1.LlmPolicies{
		"None":      {GlobalPolicies: []v1alpha1.Policy{{Name: "cors"}}},
		"Global":    {GlobalPolicies: []v1alpha1.Policy{{Name: auth.Name}}},
		"Operation": {OperationPolicies: []v1alpha1.OperationPolicy{{PathPolicy: auth}}},
		"Path":      {Policies: []v1alpha1.PathPolicy{auth}},
	} {
		provider, proxy := &v1alpha1.LlmProvider{}, &v1alpha1.LlmProxy{}
		provider.Spec.ForProvider.LlmPolicies, proxy.Spec.ForProvider.LlmPolicies = p, p
		providerAsks := AsksForKey(provider)
		if proxyAsks := AsksForKey(proxy); providerAsks != (name != "None") || proxyAsks != providerAsks {
			t.Errorf("%s: the provider asks: %t, the proxy asks: %t", name, providerAsks, proxyAsks)
		}
	}
}
