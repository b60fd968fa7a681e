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

package main

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func TestConfigurationIsCurrent(t *testing.T) {
	root := os.DirFS("../..")
	want, err := generate(root)
	if err != nil {
		t.Fatal(err)
	}
	got, err := fs.ReadFile(root, output)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, string(got)); diff != "" {
		t.Errorf("%s is out of date; run make generate. -want, +got:\n%s", output, diff)
	}
}

func TestFindReferences(t *testing.T) {
	const (
		local      = "{properties: {name: {type: string}}}"
		namespaced = "{properties: {name: {type: string}, namespace: {type: string}}}"
	)
	for name, tc := range map[string]struct{ reason, properties, want, problem string }{
		"Local":       {reason: "Kustomize must not add a namespace.", properties: "keySecretRef: " + local, want: "Secret spec/keySecretRef/name"},
		"Namespaced":  {reason: "Kustomize must see the namespace.", properties: "caConfigMapRef: " + namespaced, want: "ConfigMap spec/caConfigMapRef"},
		"InList":      {reason: "A path passes through lists.", properties: "keys: {items: {properties: {secretRef: " + local + "}}}", want: "Secret spec/keys/secretRef/name"},
		"Parent":      {reason: "The schema lists the kinds of a parent.", properties: "parent: {properties: {kind: {enum: [Thing]}, idRef: " + local + "}}", want: "Thing spec/parent/idRef/name"},
		"Written":     {reason: "A connection Secret keeps its name.", properties: "writeConnectionSecretToRef: " + local},
		"Flag":        {reason: "A flag names nothing.", properties: "matchControllerRef: {type: boolean}"},
		"NewRef":      {reason: "A new reference needs a rule.", properties: "quotaRef: " + local, problem: "spec/quotaRef of Thing"},
		"NewList":     {reason: "So does a list of them.", properties: "quotaRefs: {items: " + local + "}", problem: "spec/quotaRefs of Thing"},
		"NewShape":    {reason: "So does a name with a namespace.", properties: "quota: " + namespaced, problem: "spec/quota of Thing"},
		"NewString":   {reason: "So does a plain name.", properties: `quota: {type: string, description: "Name of a Quota in the\nsame namespace."}`, problem: "spec/quota of Thing"},
		"NewSecret":   {reason: "So does a Secret's plain name.", properties: "tlsSecretName: {type: string}", problem: "spec/tlsSecretName of Thing"},
		"MissingKind": {reason: "A rule must name a kind that exists.", properties: "apiIdRef: " + local, problem: "names the kind RestApi"},
	} {
		thing := kind{groupKind: groupKind{"example.org", "Thing"}}
		if err := yaml.Unmarshal([]byte("properties: {"+tc.properties+"}"), &thing.spec); err != nil {
			t.Fatal(err)
		}
		references, err := findReferences([]kind{thing})
		var got []string
		for _, r := range references {
			got = append(got, r.to.Kind+" "+r.path)
		}
		if strings.Join(got, ", ") != tc.want || (err != nil) != (tc.problem != "") || err != nil && !strings.Contains(err.Error(), tc.problem) {
			t.Errorf("%s: %s\ngot %q and %v, want %q and %q", name, tc.reason, got, err, tc.want, tc.problem)
		}
	}
}
