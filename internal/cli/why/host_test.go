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

package why

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestWildcardHostWithPort(t *testing.T) {
	a := &artifact{spec: gateway.RestAPISpec{Vhosts: &gateway.Vhosts{Main: "*.example.org;*.example.org:1"}, Operations: []gateway.Operation{{Method: "GET", Path: "/a"}}}}
	a.Routed = (&gateway.AnyArtifact{Spec: a.spec}).Routed()
	for host, want := range map[string]Verdict{"a.example.org": Passes, "a.example.org:1": Passes, "a.example.org:2": Refused} {
		got := decide(call{method: "GET", host: host, path: "/a"}, &facts{artifacts: []*artifact{a}})
		if got.Verdict != want || strings.Contains(got.Reason, "with a port") != (want == Refused) {
			t.Errorf("%s: got %+v", host, got)
		}
	}
}
