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

	"github.com/google/go-cmp/cmp"
)

// contract: F2
func TestListedProviders(t *testing.T) {
	const login = "auth: {type: api-key, header: X-Key, value: hunter2}"
	proxy := func(providers string) string {
		return source("LlmProxy", "chat", "{displayName: Chat, version: v1.0, inboundTemplate: openai, "+providers+"}")
	}
	want := run(t, proxy("provider: {id: b, as: main, transformer: {type: t, version: v1}}, additionalProviders: [{id: a, "+login+"}, {id: c, as: last}]"))
	got := run(t, proxy("providers: [{id: a, isPrimary: false, "+login+"}, {id: b, alias: main, isPrimary: true, transformer: {type: t, version: v1}}, {id: c, alias: last}]"))
	if diff := cmp.Diff(want.Stdout, got.Stdout); diff != "" || !strings.Contains(got.Stdout, "inboundTemplate: openai") || strings.Contains(got.Stderr, "Warning") {
		t.Errorf("-want, +got:\n%s\n%+v", diff, got)
	}
	for _, invalid := range []string{
		"providers: [{id: a}]", "providers: [{id: a, isPrimary: true}, {id: b, isPrimary: true}]", "providers: {id: a, isPrimary: true}",
		"providers: [{id: a, isPrimary: true}], provider: {id: b}",
	} {
		if r := run(t, proxy(invalid)); r.Code == 0 || !strings.Contains(r.Stderr, "spec.providers ") {
			t.Errorf("%s: got %+v", invalid, r)
		}
	}
}
