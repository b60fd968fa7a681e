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

package convert

import (
	"strings"
	"testing"
)

// contract: Y17
func TestShortKey(t *testing.T) {
	key := source("ApiKey", "legacy", "{parentRef: {name: orders}, apiKey: hunter2}")
	for flag, wantNote := range map[string]bool{"--manage": false, "--new": true} {
		r := run(t, key, flag)
		if r.Code != 0 || !strings.Contains(r.Stdout, "apiKeySecretRef") || strings.Contains(r.Stderr, "external-name: legacy") != wantNote {
			t.Errorf("%s: got %+v", flag, r)
		}
	}
}
