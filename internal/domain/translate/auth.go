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
	"fmt"
	"maps"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// OtherAsNone gives each auth of the type other that has no policy the type none, which means the
// same on gateway 1.2.0. A stored other then counts as a difference, and is replaced before the
// gateway is upgraded to a version that cannot build it.
func OtherAsNone[S gateway.ArtifactSpec[S]](spec S) S {
	return spec.WithAuth(func(_ string, a *gateway.Auth) *gateway.Auth {
		if a.IsBareOther() {
			return &gateway.Auth{Type: gateway.AuthNone}
		}
		return a
	})
}

// HasAuthPolicy reports whether any auth of a spec has a policy.
func HasAuthPolicy[S gateway.ArtifactSpec[S]](spec S) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(gateway.Auths(spec))), (*gateway.Auth).HasPolicy)
}

// ClearAuthSecret returns the first field in the policyParams of an auth that has a secret in clear
// text, or "". The gateway would store it unencrypted.
func ClearAuthSecret[S gateway.ArtifactSpec[S]](spec S) string {
	auths := gateway.Auths(spec)
	for _, path := range slices.Sorted(maps.Keys(auths)) {
		params, _ := decode(auths[path].PolicyParams) // The request for such a spec fails with the same error.
		if found := clearSecretUnder("spec.forProvider."+path+".policyParams", params, Param{}); found != "" {
			return found
		}
	}
	return ""
}

func clearSecretUnder(path string, value any, at Param) string {
	switch v := value.(type) {
	case string:
		if at.mustBeInSecret(v) {
			return path
		}
	case []any:
		for i, item := range v {
			if found := clearSecretUnder(fmt.Sprintf("%s[%d]", path, i), item, at); found != "" {
				return found
			}
		}
	case map[string]any:
		textOf := func(field string) string {
			text, _ := v[field].(string)
			return text
		}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if found := clearSecretUnder(join(path, key), v[key], at.Field(key, textOf)); found != "" {
				return found
			}
		}
	}
	return ""
}
