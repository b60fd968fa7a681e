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

package subscription

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The table in doc.go stays true: each condition and each of these fields of status has one writer.
func TestOneWriter(t *testing.T) {
	assigns := func(fields string) string { return `(AtProvider|Status|\bat)\.(` + fields + `)(, [\w.]+)* = ` }
	allowed := map[string][]string{
		`conditions\.(Set|Drop)\(|SetConditions\(`: {"conditions.go"},
		`GetCondition\(`: {"conditions.go", "spec/findings.go"},
		assigns("ID|Status|SubscriptionPlanID|Origin|Deployed|CreateAttempt|RefusedID|FormerIDs"): {"kubestore/"},
		assigns("Token|TokenIssuedAt|NextRotationAt|PastRotations"):                               {"secrets/"},
		assigns("HandledRotation"):         {"secrets/", "kubestore/status.go"},
		assigns("UnownedIDs"):              {"owner/"},
		assigns("UpdatedAt|IgnoredUpdate"): {"update/"},
		assigns("Replacement|Retiring"):    {"replacement/"},
	}
	sources := os.DirFS(".")
	err := fs.WalkDir(sources, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		code, err := fs.ReadFile(sources, path)
		for pattern, writers := range allowed {
			found := regexp.MustCompile(pattern).Find(code)
			if found != nil && !slices.ContainsFunc(writers, func(w string) bool { return strings.HasPrefix(path, w) }) {
				t.Errorf("%s has %q, which belongs in %v", path, found, writers)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
