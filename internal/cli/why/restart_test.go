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

package why

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestNoteOnRestart(t *testing.T) {
	const books, templated = `"operations": [{"method": "GET", "path": "/books"}]`, `{"url": "http://b.test{{ env \"UNSET\" }}"}`
	for _, version := range []emulator.Version{emulator.Version120, emulator.Version20260924} {
		t.Run(string(version), func(t *testing.T) {
			w := newWorld(t)
			w.gw.SetVersion(version)
			add := func(collection, kind, handle, fields string) {
				w.add(collection, kind, handle, fmt.Sprintf(`{"displayName": %q, "version": "v1.0", "context": "/%[1]s", %s}`, handle, fields))
			}
			add("/rest-apis", "RestApi", "plain", books+`, "upstream": {"main": {"url": "http://b.test"}}`)
			add("/rest-apis", "RestApi", "templated", books+`, "upstream": {"main": `+templated+`}`)
			add("/rest-apis", "RestApi", "sandbox", books+`, "upstream": {"main": {"url": "http://b.test"}, "sandbox": {"url": "http://c.test"}}`)
			add("/llm-providers", "LlmProvider", "vendor", `"template": "openai", "accessControl": {"mode": "allow_all"}, "upstream": `+templated)
			add("/llm-proxies", "LlmProxy", "chat", `"provider": {"id": "vendor"}`)
			w.gw.Restart()
			for _, handle := range []string{"plain", "templated", "sandbox", "chat"} {
				path := "/" + handle + "/books"
				out, status := w.ask("", "GET", "http://a"+path).Stdout, w.gw.Call(emulator.Call{Path: path}).Status
				if strings.Contains(out, "Note:") != (status != http.StatusOK) || handle == "templated" && status != http.StatusNotFound {
					t.Errorf("%s gets %d after a restart, but the command says:\n%s", path, status, out)
				}
			}
		})
	}
}
