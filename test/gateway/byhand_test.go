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

package gateway

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

const newerKinds = `
- {path: /agents, body: {kind: Agent, metadata: {name: planner}, spec: {displayName: Planner, version: v1.0, context: /planner,
   upstream: {url: "http://planner.example.org"}, a2a: {protocolVersion: "1.0", operationConfigs: {transports: [{protocolBinding: JSONRPC}]}}}}}
- {path: /graphql-apis, body: {kind: GraphQLApi, metadata: {name: countries}, spec: {displayName: Countries, version: v1, context: /countries,
   upstream: {main: {url: "http://countries.example.org"}}}}}
`

// send is a request of another client than the provider.
func (w *world) send(method, path string, body any) (status int, answer map[string]any) {
	text, err := json.Marshal(body)
	framework.Must(w.t, err)
	r, err := http.NewRequestWithContext(context.WithoutCancel(w.ctx), method, w.client.Location().String()+path, bytes.NewReader(text))
	framework.Must(w.t, err)
	r.SetBasicAuth(w.Gateway.Username, w.Gateway.Password)
	r.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(r)
	framework.Must(w.t, err)
	defer response.Body.Close()
	_ = json.NewDecoder(response.Body).Decode(&answer) // A deletion may have no body.
	return response.StatusCode, answer
}

// objects returns the paths of the gateway's objects, users before what they use. Subscriptions and keys go with their parents.
func (w *world) objects() (paths []string) {
	for _, collection := range strings.Fields("agents graphql-apis llm-proxies llm-providers mcp-proxies rest-apis llm-provider-templates subscription-plans secrets certificates") {
		status, answer := w.send(http.MethodGet, "/"+collection, nil)
		if status != http.StatusOK && status != http.StatusNotFound {
			w.t.Fatalf("GET /%s: %d %v", collection, status, answer)
		}
		for _, field := range answer {
			var items []struct {
				ID       string
				Metadata gateway.Metadata
				Spec     struct{ ManagedBy string }
			}
			text, _ := json.Marshal(field)
			_ = json.Unmarshal(text, &items) // Only one field is the list.
			for _, o := range items {
				if o.Spec.ManagedBy != "wso2" {
					paths = append(paths, "/"+collection+"/"+cmp.Or(o.Metadata.Name, o.ID))
				}
			}
		}
	}
	return paths
}

// fillByHand gives an empty gateway objects of each kind that it knows, and returns those kinds.
func (w *world) fillByHand() []gateway.Kind {
	if found := w.objects(); len(found) > 0 {
		w.t.Skipf("the test would take over the gateway's objects: %v", found)
	}
	w.t.Cleanup(func() {
		if w.Stop(); w.Emulator != nil {
			return
		}
		for _, path := range w.objects() {
			if status, answer := w.send(http.MethodDelete, path, nil); status >= http.StatusBadRequest {
				w.t.Errorf("%s is left at the gateway: %v", path, answer)
			}
		}
	})
	requests, err := os.ReadFile("testdata/by-hand.yaml")
	framework.Must(w.t, err)
	clitest.Fill(w.t, w.send, fmt.Sprintf("%s- {path: /certificates, body: {name: backend-ca, certificate: %q}}", w.withBackend(string(requests)), certtest.CA("backend")))
	if _, err := w.client.ListRouted(w.ctx, gateway.KindGraphQLAPI); gateway.LacksKind(err) {
		return slices.DeleteFunc(gateway.ManagedKinds(), gateway.Kind.IsOptional)
	}
	clitest.Fill(w.t, w.send, newerKinds)
	return gateway.ManagedKinds()
}

// withBackend replaces the made-up backends, which real calls cannot reach, with GATEWAY_BACKEND.
func (w *world) withBackend(requests string) string {
	if os.Getenv("GATEWAY_BACKEND") == "" {
		return requests
	}
	u, err := url.Parse(backend())
	framework.Must(w.t, err)
	requests = regexp.MustCompile(`https?://\w+\.example\.org`).ReplaceAllLiteralString(requests, backend())
	// An upstream definition has its path in basePath.
	return strings.NewReplacer("http://stock.internal", u.Scheme+"://"+u.Host, "basePath: ", "basePath: "+u.Path).Replace(requests)
}

// countWrites returns the URL of a proxy for the management API, because a real gateway keeps no journal.
func (w *world) countWrites(writes *atomic.Int64) string {
	target, err := url.Parse(w.Gateway.URL)
	framework.Must(w.t, err)
	proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		if r.SetURL(&url.URL{Scheme: target.Scheme, Host: target.Host}); r.In.Method != http.MethodGet {
			writes.Add(1)
		}
	}})
	w.t.Cleanup(proxy.Close)
	return proxy.URL + target.Path
}
