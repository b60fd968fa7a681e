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
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestBackendIsTheRouters(t *testing.T) {
	w := newWorld(t)
	add := func(collection, kind, handle, fields string) {
		w.add(collection, kind, handle, fmt.Sprintf(`{"displayName": %q, "version": "v1.0", "context": "/%[1]s", %s}`, handle, fields))
	}
	add("/rest-apis", "RestApi", "api", `"upstream": {"main": {"url": "https://me:s3cret@b.test/v1/?key=s3cret"}, "sandbox": {"ref": "pool"}},
		"upstreamDefinitions": [{"name": "pool", "basePath": "/a%2Fb", "upstreams": [{"url": "http://pool.test/"}]}],
		"operations": [{"method": "GET", "path": "/"}, {"method": "GET", "path": "/books"}, {"method": "GET", "path": "/books/{id}"}]`)
	add("/mcp-proxies", "Mcp", "tools", `"upstream": {"url": "http://b.test/rpc"}`)
	add("/llm-providers", "LlmProvider", "vendor", `"template": "openai", "upstream": {"url": "http://b.test/v2"},
		"accessControl": {"mode": "deny_all", "exceptions": [{"path": "/models", "methods": ["GET"]}]}`)
	add("/llm-proxies", "LlmProxy", "chat", `"provider": {"id": "vendor"}`)
	for address, want := range map[string]string{
		"a/api":               "https://b.test/v1//",
		"a/api/books/":        "https://b.test/v1//books/",
		"a/api/books/s3cret":  "https://b.test/v1//books/{id}",
		"sandbox-a/api/books": "http://pool.test/a%2Fb/books",
		"a/tools/mcp":         "http://b.test/rpc",
		"a/chat/models":       "http://b.test/v2/models",
		"a/chat/files":        "",
	} {
		var r Report
		err := json.Unmarshal([]byte(w.ask("", "GET", "http://"+address, "-o", "json").Stdout), &r)
		host, path, _ := strings.Cut(address, "/")
		routed := w.gw.Call(emulator.Call{Host: host, Path: "/" + path}).UpstreamURL
		if err != nil || r.Backend != want || routed != strings.ReplaceAll(want, "{id}", "s3cret") {
			t.Errorf("%s: want %q, got %q, %v, and %q from the router", address, want, r.Backend, err, routed)
		}
	}
}
