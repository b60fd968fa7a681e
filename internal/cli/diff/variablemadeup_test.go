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

package diff

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: G7
func TestVariableHidesOnlyItsField(t *testing.T) {
	const (
		check   = ", policies: [{name: subscription-validation, version: v1}]"
		backend = `"http://maps.example.org"`
		spec    = "forProvider: {displayName: Atlas, version: v1.0, context: /atlas, upstream: {main: {url: " + backend + "}}, operations: [{method: GET, path: /}]" + check + "}"
	)
	api := resourceYAML("RestApi", "atlas", "", spec)
	w := newWorld(t, emulator.InPlace)
	w.offer(api + productYAML)
	w.Gateway.AddAPI("taken")

	for name, edit := range map[string][2]string{
		"Host":    {backend, `"http://${HOST}:8080"`},
		"Nested":  {backend, `"http://${HOST:=${FALLBACK:=${LAST}}}:8080"`},
		"Port":    {backend, `"http://maps:${PORT:=80}"`},
		"URL":     {backend, `"${BACKEND}/v2"`},
		"Scheme":  {backend, `"${SCHEME}://maps"`},
		"Vault":   {backend, `"https://<path:kv/maps#host>"`},
		"Version": {"version: v1.0", `version: "${MAJOR}.1"`},
		"Timeout": {"operations:", `resilience: {timeout: "${TIMEOUT}"}, operations:`},
		"Choice":  {backend, backend + `, hostRewrite: "${REWRITE}"`},
		"Path":    {"path: /}", `path: /}, {method: GET, path: "${PATH}"}`},
	} {
		predict := func(manifest, resource string, more ...string) Result {
			return w.predict(strings.NewReplacer(append(more, edit[:]...)...).Replace(manifest))[resource]
		}
		for resource, manifest := range map[string]string{"RestApi/atlas": api, "RestApi/maps.v1": productYAML} {
			if r := predict(manifest, resource); r.Opens || r.Action == Conflict || r.Action == Refused {
				t.Errorf("%s: the variable alone gives %+v", name, r)
			}
			if r := predict(manifest, resource, check, ""); !r.Opens {
				t.Errorf("%s: %s loses its token check, and gives %+v", name, resource, r)
			}
			if r := predict(manifest, resource, "context: /atlas", "context: /maps", "context: /maps", "context: /atlas"); r.Action != Conflict {
				t.Errorf("%s: %s takes a route, and gives %+v", name, resource, r)
			}
		}
		if r := predict(api, "RestApi/taken", "atlas", "taken", "Atlas", "New"); r.Action != Conflict {
			t.Errorf("%s: a new API takes a handle, and gives %+v", name, r)
		}
		if r := predict(api, "RestApi/new", "name: atlas", "name: new", "Atlas", "New"); r.Action != Conflict {
			t.Errorf("%s: a new API takes a route, and gives %+v", name, r)
		}
	}

	w.wantOutput(strings.Replace(api, backend, `"http://${HOST}:8080"`, 1), "atlas: update", "http://${HOST}:8080")
	// No tool replaces this text.
	w.wantOutput(strings.Replace(api, backend, `"http://$HOST:8080"`, 1), "has a placeholder in its host")
}

func TestVariableInMisspeltKind(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	for _, kind := range []string{"RestAPI", `"${KIND}"`} {
		got := w.outputOf(resourceYAML(kind, "a", "", apiSpec("a", `, vhosts: {main: "${HOST}"}`)))
		if got.Code != 2 || !strings.Contains(got.Stderr, "is not a kind of") {
			t.Errorf("got %+v", got.Result)
		}
	}
}
