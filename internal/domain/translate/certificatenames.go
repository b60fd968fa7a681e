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
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// PolicyMutualTLS lets callers log in with a client certificate.
const PolicyMutualTLS = "mtls-auth"

// NameSeparator stands between the names of one Certificate's entries in the annotation with an API's inputs.
const NameSeparator = ","

// RenameCertificates replaces each name of a certificate in the spec of an artifact. The spec is that of
// the gateway or a spec.forProvider, typed or not: all have these names in the same fields.
func RenameCertificates[S any](spec S, rename func(name, usage string) string) (renamed S, err error) {
	tree, err := specTree(spec)
	if err != nil {
		return spec, err
	}
	changed := false
	visitCertificates(tree, func(name, usage string) string {
		to := rename(name, usage)
		changed = changed || to != name
		return to
	})
	if !changed {
		return spec, nil
	}
	for _, params := range mutualTLSParams(tree) {
		dropRepeatedAccepts(params)
	}
	err = copyAsJSON(tree, &renamed)
	return renamed, err
}

// dropRepeatedAccepts leaves one entry for a Certificate that has several client CAs at the gateway.
func dropRepeatedAccepts(params map[string]any) {
	accept, _ := params["accept"].([]any)
	for i := len(accept) - 1; i > 0; i-- {
		if slices.ContainsFunc(accept[:i], func(earlier any) bool { return reflect.DeepEqual(earlier, accept[i]) }) {
			accept = slices.Delete(accept, i, i+1)
			params["accept"] = accept
		}
	}
}

// CertificateNames returns the names of the certificates in the spec of an artifact.
func CertificateNames(spec gateway.AnySpec) (names []string) {
	tree, _ := specTree(spec) // The spec was decoded from JSON.
	visitCertificates(tree, func(name, _ string) string {
		names = append(names, name)
		return name
	})
	return names
}

// NamesCertificate reports whether an artifact names a certificate. It also reads the provider's
// annotation, because a gateway replica without mutual TLS leaves the tls blocks out of its answers.
func NamesCertificate(a gateway.AnyArtifact, name string) bool {
	for _, names := range ReadInputs(a.Metadata.Annotations).Objects {
		if slices.Contains(strings.Split(names, NameSeparator), name) {
			return true
		}
	}
	return slices.Contains(CertificateNames(a.Spec), name)
}

// AcceptsEveryCA reports whether a spec has the policy mtls-auth without an accept list.
func AcceptsEveryCA(spec gateway.AnySpec) bool {
	tree, _ := specTree(spec) // The spec was decoded from JSON.
	return slices.ContainsFunc(mutualTLSParams(tree), func(params map[string]any) bool { return params["accept"] == nil })
}

func specTree[S any](spec S) (tree map[string]any, err error) {
	err = copyAsJSON(spec, &tree)
	return tree, err
}

func copyAsJSON[F, T any](from F, to *T) error {
	raw, err := json.Marshal(from)
	if err != nil {
		return fmt.Errorf("cannot encode the spec: %w", err)
	}
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	return decoder.Decode(to)
}

func visitCertificates(spec map[string]any, rename func(name, usage string) string) {
	renamed := func(value any, usage string) any {
		if name, _ := value.(string); name != "" && !strings.Contains(name, ExpressionStart) {
			return rename(name, usage)
		}
		return value
	}
	for _, definition := range objectsOf(spec["upstreamDefinitions"]) {
		tls, _ := definition["tls"].(map[string]any)
		if identity, ok := tls["identity"]; ok {
			tls["identity"] = renamed(identity, gateway.UsageIdentity)
		}
		trusted, _ := tls["trustedCAs"].([]any)
		for i := range trusted {
			trusted[i] = renamed(trusted[i], gateway.UsageUpstream)
		}
	}
	for _, params := range mutualTLSParams(spec) {
		for _, entry := range objectsOf(params["accept"]) {
			if ca, ok := entry["ca"]; ok {
				entry["ca"] = renamed(ca, gateway.UsageDownstream)
			}
		}
	}
}

// mutualTLSParams returns the params of each mtls-auth policy, which are nil if it has none.
func mutualTLSParams(spec map[string]any) (all []map[string]any) {
	for _, parent := range append(objectsOf(spec["operations"]), spec) {
		for _, policy := range objectsOf(parent["policies"]) {
			if params, _ := policy["params"].(map[string]any); policy["name"] == PolicyMutualTLS {
				all = append(all, params)
			}
		}
	}
	return all
}

// objectsOf returns the objects in a JSON list.
func objectsOf(list any) (objects []map[string]any) {
	items, _ := list.([]any)
	for _, item := range items {
		if object, ok := item.(map[string]any); ok {
			objects = append(objects, object)
		}
	}
	return objects
}
