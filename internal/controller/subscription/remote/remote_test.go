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

package remote

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// contract: S32, S36
func TestCheckGateway(t *testing.T) {
	b := &record.Baseline{ID: "id", Endpoint: "https://a/api", GatewayID: "gw"}
	cases := map[string]struct {
		reason string
		at     gatewayidentity.Target
		want   bool
	}{
		"Same":          {reason: "The gateway that held it can tell.", at: gatewayidentity.Target{Endpoint: "https://a/api", GatewayID: "gw"}, want: true},
		"IDUnknown":     {reason: "Also before it said its name.", at: gatewayidentity.Target{Endpoint: "https://a/api"}, want: true},
		"OtherEndpoint": {reason: "Another endpoint cannot, whatever name it gives.", at: gatewayidentity.Target{Endpoint: "https://b/api", GatewayID: "gw"}},
		"OtherUnknown":  {reason: "Nor if it gave none.", at: gatewayidentity.Target{Endpoint: "https://b/api"}},
		"OtherGateway":  {reason: "Nor another gateway at the same endpoint.", at: gatewayidentity.Target{Endpoint: "https://a/api", GatewayID: "other"}},
		"Accepted":      {reason: "Unless somebody confirmed it.", at: gatewayidentity.Target{Endpoint: "https://b/api", GatewayID: "other", Accepted: true}, want: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			p, _ := errors.AsType[*rules.Problem](CheckGateway(b, tc.at))
			if (p == nil) != tc.want {
				t.Fatalf("%s checkGateway(...): %v", tc.reason, p)
			}
			if p != nil && (p.Reason != v1alpha1.ReasonGatewayChanged || !strings.Contains(p.Message, tc.at.Endpoint) || !strings.Contains(p.Message, "accept-gateway")) {
				t.Errorf("%s It does not say what to do: %s %s", tc.reason, p.Reason, p.Message)
			}
		})
	}
}

// A missing API that no resource waits for is forgotten.
func TestMissingAPIsAreForgotten(t *testing.T) {
	var m missingAPIs
	now := time.Unix(1, 0)
	for n := range 100 {
		m.add(apiKey{id: string(rune('a' + n))}, now, time.Minute)
		now = now.Add(time.Minute)
	}
	if n := len(m.m); n > 5 {
		t.Errorf("%d are remembered", n)
	}
}
