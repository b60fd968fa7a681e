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
	"encoding/json"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestUndeployKeepsThePathOfAGraphQLAPI(t *testing.T) {
	for context, want := range map[string]string{"/g": "/g", "/": "/", "/g/$version": "/g/v1"} {
		served, err := json.Marshal(gateway.GraphQLAPISpec{Context: context, Version: "v1"}.WithVhost(NewPrivateHost()).Undeployed())
		if got := APIKeyCallOf(served).Path; got != want || err != nil {
			t.Errorf("%s: got %q and %v, want %q", context, got, err, want)
		}
	}
}
