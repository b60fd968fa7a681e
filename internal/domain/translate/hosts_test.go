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
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: S25
func TestHostsHaveOneSpelling(t *testing.T) {
	for want, spellings := range map[string][]*gateway.Vhosts{
		"*":                      {nil, {}, {Main: "*", Sandbox: "sandbox-*"}, {Main: gatewayDefault, Sandbox: gatewayDefault}},
		"a.example;b.example":    {{Main: "b.example ; a.example"}, {Main: "a.example;b.example;a.example", Sandbox: "sandbox-*"}},
		"":                       {{Main: NewPrivateHost()}},
		"a.example;test.example": {{Main: "a.example", Sandbox: "test.example"}},
	} {
		for _, vhosts := range spellings {
			if got := Hosts(vhosts); got != want {
				t.Errorf("%+v: got %q, want %q", vhosts, got, want)
			}
		}
	}
}
