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
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestGreedyParameters(t *testing.T) {
	for advice, paths := range map[string][]string{
		"such as /files/*": {"/files/{proxy+}", "/files/{*path}", "/files/{**path}", "/files/{+path}", "/files/{path*}", "/files/{name=**}", "/files/{path:.*}"},
		"for each depth":   {"/{bucket}/{key+}", "/files/{path+}/size", "/v1/{name=shelves/*}:get"},
		"":                 {"/files/{name}", "/files/{id:[0-9]+}", "/files/{name=*}", "/c++/{name}"},
	} {
		for _, path := range paths {
			r := run(t, head+"paths: {'"+path+"': {get: {}}}")
			if r.Code != 0 || strings.Contains(r.Stderr, "get 404") != (advice != "") || !strings.Contains(r.Stderr, advice) {
				t.Errorf("%s: want %q, got %+v", path, advice, r)
			}
			if strings.Count(r.Stderr, "only one segment") > 1 {
				t.Errorf("%s: want one warning, got %s", path, r.Stderr)
			}
		}
	}
}

// The advised wildcard survives the next update, and so does the path that an earlier release wrote.
func TestIntoKeepsGreedyOperations(t *testing.T) {
	const document = head + "paths: {'/files/{proxy+}': {get: {}}}"
	for path, warns := range map[string]bool{"/files/{proxy+}": true, "/files/*": false} {
		file, before := filepath.Join(t.TempDir(), "api.yaml"), strings.ReplaceAll(run(t, document).Stdout, "/files/{proxy+}", path)
		if err := os.WriteFile(file, []byte(before), 0o600); err != nil {
			t.Fatal(err)
		}
		if r := run(t, document, "--into", file, "--dry-run"); r.Code != 0 || r.Stdout != before || strings.Contains(r.Stderr, "get 404") != warns {
			t.Errorf("%s: got %+v", path, r)
		}
	}
}
