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
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A ParamsInput stands for the policyParams of one auth.
type ParamsInput struct {
	// Digest changes with the params. It covers the names of secrets, and never their values.
	Digest string `json:"digest"`
	// Secrets are the handles that the params name. Computed is true if they may name others.
	Secrets  []string `json:"secrets,omitempty"`
	Computed bool     `json:"computed,omitempty"`
}

// AuthParamsOf returns an input for each auth that has policyParams, in the order of their paths.
func AuthParamsOf[S gateway.ArtifactSpec[S]](spec S) (all []ParamsInput) {
	auths := gateway.Auths(spec)
	for _, path := range slices.Sorted(maps.Keys(auths)) {
		if len(auths[path].PolicyParams) == 0 {
			continue
		}
		decoded, _ := decode(auths[path].PolicyParams) // The request for such a spec fails with the same error.
		var uses secretUses
		uses.inValue(decoded, true)
		// The encoder sorts the keys, so the layout of the manifest does not count.
		raw, _ := json.Marshal(params(decoded)) //nolint:errchkjson // It has just been decoded.
		sum := sha256.Sum256(raw)
		all = append(all, ParamsInput{Digest: hex.EncodeToString(sum[:10]), Secrets: slices.Compact(slices.Sorted(slices.Values(uses.handles))), Computed: uses.computed})
	}
	return all
}

// EmptyAuthParams returns the first field policyParams that has no parameter, as after an export, or "".
func EmptyAuthParams[S gateway.ArtifactSpec[S]](spec S) string {
	auths := gateway.Auths(spec)
	for _, path := range slices.Sorted(maps.Keys(auths)) {
		if decoded, _ := decode(auths[path].PolicyParams); auths[path].HasParams() && empty(params(decoded)) {
			return "spec.forProvider." + path + ".policyParams"
		}
	}
	return ""
}

// ReplacingParams returns the update that has to precede another, or false if that needs none. The gateway would merge
// the params of an api-key into the stored ones. It forgets those when the type changes, so the first update has
// the same policies under the type other. Calls get the desired login after each of the two.
func ReplacingParams[S gateway.ArtifactSpec[S]](w gateway.ArtifactWrite[S], observed S) (gateway.ArtifactWrite[S], bool) {
	merges := false
	w.Spec = w.Spec.WithAuth(func(_ string, a *gateway.Auth) *gateway.Auth {
		// An undeploy has no params, and keeps the stored ones.
		if !a.IsKeyWithParams() || len(a.PolicyParams) == 0 {
			return a
		}
		merges = true
		return a.AsOther()
	})
	return w, merges && slices.ContainsFunc(slices.Collect(maps.Values(gateway.Auths(observed))), (*gateway.Auth).IsKeyWithParams)
}
