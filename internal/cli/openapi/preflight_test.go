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

package openapi

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// contract: F5
func TestIntoKeepsTheCORSExample(t *testing.T) {
	example, err := os.ReadFile("../../../examples/restapi/jwt.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if r := preview(t, head+"paths: {/drafts: {get: {}, post: {}}}", string(example)); r.Stdout != string(example) || strings.Contains(r.Stderr, "Warning") {
		t.Errorf("got %+v", r)
	}
}

// The oracle is the router's model, which has a note for a path whose preflights nothing answers.
//
// contract: F5
func TestIntoKeepsThePreflightsThatAreUsed(t *testing.T) {
	const cors = "[{name: cors}]"
	for _, policies := range [][2]string{{cors, "[]"}, {"[]", cors}, {"[]", "[]"}} {
		for _, path := range []string{"/a", "/ab", "/a/{id}", "/a/{id}/b"} {
			for _, preflight := range []string{"/a", "/a/{name}", "/a/*", "/*", "/b"} {
				manifest := petsAPI + fmt.Sprintf("    policies: %s\n    operations:\n    - {method: OPTIONS, path: '%s', policies: %s}\n    - {method: PUT, path: '%s', policies: %s}\n",
					policies[0], preflight, policies[1], path, cors)
				document := head + "paths: {'" + path + "': {put: {}}}\n"
				declared := preview(t, document+"x-ms-paths: {'"+preflight+"': {options: {}}}\n", manifest)
				isUsed := !strings.Contains(declared.Stderr, "answers no browser's preflight")
				if r := preview(t, document, manifest); r.Code != 0 || strings.Contains(r.Stdout, "OPTIONS") != isUsed {
					t.Errorf("want kept %t for\n%s\ngot %s", isUsed, manifest, r.Stderr)
				}
			}
		}
	}
}
