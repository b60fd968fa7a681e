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

package conformance

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	crdschema "github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

// Odd but plausible values. NAME stands for a name of the spec's own, and UPPER for that name in capitals. No call
// goes to any of these hosts.
var (
	oddURLs = []string{
		"http://b.test:80800", "https://b.test:65536", "http://b.test:65535", "http://b.test:0", "http://b.test:08080", "http://b.test:", "http://b.test:80808080",
		"http://b.test:8080808080", "http://b.test:99999999999999999999", "http://:8080", "https://:", "http://me:pw@:80", "http://[2001:db8::1]:8080",
		"https://[2001:db8::1]:443443", "https://192.0.2.1", "http://192.0.2.300", "HTTPS://B.Test", "http://b.test.", "http://b..test", "http://my_b", "https://*.b.test",
		"https://bücher.test", "http://b%E9.test", "http://b.test,c.test", "https://" + strings.Repeat("long.", 60) + "test",
		"http://b.test/v1/", "http://b.test/a%20b", "http://b.test/a%0Ab", "http://b.test/v1%0D", "http://b.test/%00", "http://b.test/a%09b", "http://b.test/a%250Ab",
		"http://b.test/caf%E9", "http://b.test/caf%C3%A9", "http://b.test/caf%25E9", `http://b.test/a\2`, "http://b.test/{id}", "http://b.test/a|b", "http://b.test?a=%0A%E9", "http://b.test/#%0A",
	}
	oddBasePaths = []string{"/v1\n", "/v1\r", "/v1 ", "/a%0Ab", "/caf%E9", `/v1\`, "/a//b", "/$1"}
	oddPaths     = []string{
		"/a|", "/a||b", "/a| ", "/a|NAME", "/a|NAME\n", "/a|*", "/a|*:*", "/(a|NAME)", "/{f:json|NAME}", "/a\n", "/a b", "/café", "/a%2Fb", "/a?b=c", "/a#b", "/a(", "/a[", `/a\`, `/a\{id}`,
		"/a+*", "//", "/../a", "/{a}{b}", "/{id:[0-9]+}", "/{id}/*", "/**", "/" + strings.Repeat("a", 1500), "/" + strings.Repeat("a", 1500) + "/*", "/" + strings.Repeat("a", 1500) + "/{id}",
		"/{id}/" + strings.Repeat("a", 386), "/{id}/" + strings.Repeat("a", 387), strings.Repeat("/projects/{p}", 12), strings.Repeat("/organizations/{o}", 20), strings.Repeat("/{p}", 39), strings.Repeat("/{p}", 41),
	}
	oddContexts = []string{"/NAME|", "/NAME|NAME", "/NAME/{tenant}", "/NAME/$version", "/NAME/a b", "/NAME/(", "/NAME/}{", "/NAME/é", "/NAME/*", "/NAME/" + strings.Repeat("a", 150)}
	oddHosts    = []string{
		"NAME.test:*", "UPPER.test", "NAME.test:80800", "NAME.test:", "NAME.test.", "NAME..test", "*.NAME.test", "*.NAME.*", "NAME.*.test", "**.NAME", "*", "*:*", "*:8443", "NAME_a",
		"NAME.test;UPPER.test", "NAME.test;NAME.test:*", "NAME.test; NAME.test", "NAME.test;NAME.test:443", "NAME.test:1;NAME.test:1:*", "*.NAME;*.UPPER", "NAME.test;*:*",
	}
	oddExpressions = []string{
		"", " ", "*", ".*", "(?!v1).*", "(?<=a)b", `(a)\1`, "a++", "[z-a]", "(?i)beta", `\C`, `v\d+\Z`, `v\d+\z`, "(?P<v>.+)", `\Q\p{x}\E`, `\p{Greek}+`, `\p{ASCII}+`, `\pL+`, `\p{Digit}`, "a{1001}",
		"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", ".{1,40}", ".{1,64}", `\w{1,64}`, "[a-zA-Z0-9_-]{1,128}", "[a-f0-9]{128}", `Bearer \S{64}`, "^" + strings.Repeat("a", 500), strings.Repeat("a", 500),
	}
	oddHeaders  = []obj{{"name": "X-V", "value": ""}, {"name": "Host", "value": "a"}, {"name": "x|v", "value": "a|b"}, {"name": "x-v", "value": "a\n"}, {"name": "x-v", "value": "é"}, {"name": "x-v", "value": strings.Repeat("a", 4096)}}
	oddTimeouts = []string{"0s", "0.5ms", "0.0000001ms", "1.5h", "007s", "876000h", "2147483648s", "9223372035s", "9223372036s", "9223372036854ms", "9999999999s"}
)

// An oddSpec differs from a plain spec of its kind in some fields.
type oddSpec struct {
	kind   string
	fields obj
}

func oddSpecs() (all []oddSpec) {
	add := func(kinds string, fields obj) {
		for kind := range strings.FieldsSeq(kinds) {
			all = append(all, oddSpec{kind, fields})
		}
	}
	plain, pooled := obj{"url": "http://b.test"}, obj{"main": obj{"ref": "pool"}}
	pool := func(field string, value any, urls ...string) []obj {
		var targets []obj
		for _, url := range urls {
			targets = append(targets, obj{"url": url})
		}
		return []obj{{"name": "pool", "upstreams": targets, field: value}}
	}
	matching := func(header obj) obj {
		return obj{"operations": []obj{{"match": obj{"method": "GET", "path": obj{"value": "/a"}, "headers": []obj{header}}}}}
	}
	for _, url := range oddURLs {
		add("RestApi", obj{"upstream": obj{"main": obj{"url": url}}})
		add("RestApi", obj{"upstream": obj{"main": plain, "sandbox": obj{"url": url}}})
		add("RestApi", obj{"upstream": pooled, "upstreamDefinitions": pool("basePath", "/v1", url, url)})
		add("RestApi Mcp LlmProvider", obj{"upstreamDefinitions": pool("basePath", "/v1", url)})
		add("Mcp LlmProvider", obj{"upstream": obj{"url": url}})
	}
	for _, path := range oddBasePaths {
		definitions := pool("basePath", path, "http://b.test")
		add("RestApi", obj{"upstreamDefinitions": definitions})
		add("RestApi", obj{"upstreamDefinitions": definitions, "upstream": pooled})
		add("Mcp LlmProvider", obj{"upstreamDefinitions": definitions, "upstream": obj{"ref": "pool"}})
	}
	for _, path := range oddPaths {
		add("RestApi", obj{"operations": []obj{{"method": "GET", "path": path}}})
		add("RestApi", obj{"operations": []obj{{"match": obj{"method": "GET", "path": obj{"value": path}}}}})
		add("LlmProvider", obj{"accessControl": obj{"mode": "deny_all", "exceptions": []obj{{"path": path, "methods": []string{"GET"}}}}})
		add("LlmProxy", obj{"operationPolicies": []obj{onPath(checksKeys(), path, "GET")}})
	}
	for _, context := range oddContexts {
		add("RestApi Mcp LlmProvider LlmProxy", obj{"context": context})
	}
	for _, host := range oddHosts {
		add("RestApi", obj{"vhosts": obj{"main": host}})
		add("RestApi", obj{"vhosts": obj{"main": "NAME.test", "sandbox": host}, "upstream": obj{"main": plain, "sandbox": plain}})
		add("RestApi", obj{"vhosts": obj{"main": "NAME.test", "sandbox": host}})
		add("Mcp LlmProvider LlmProxy", obj{"vhost": host})
	}
	for _, expression := range oddExpressions {
		add("RestApi", matching(obj{"name": "X-V", "type": "RegularExpression", "value": expression}))
	}
	for _, header := range oddHeaders {
		add("RestApi", matching(header))
	}
	for _, timeout := range oddTimeouts {
		add("RestApi Mcp LlmProvider LlmProxy", obj{"resilience": obj{"timeout": timeout}})
		add("RestApi", obj{"operations": []obj{{"method": "GET", "path": "/a", "resilience": obj{"idleTimeout": timeout}}}})
		add("RestApi", obj{"upstreamDefinitions": pool("timeout", obj{"connect": timeout}, "http://b.test")})
	}
	return all
}

// send creates the spec under a handle, and returns it as the provider reads it. It returns nil if a CRD or the gateway
// refuses the spec.
func (s oddSpec) send(t *testing.T, r routed, handle string) gateway.AnySpec {
	t.Helper()
	text, err := json.Marshal(s.fields)
	succeeded(t, err)
	doc := r.doc(handle, func(spec obj) {
		var fields obj
		succeeded(t, json.Unmarshal([]byte(strings.NewReplacer("NAME", handle, "UPPER", strings.ToUpper(handle)).Replace(string(text))), &fields))
		for name, value := range fields {
			spec[name] = value
		}
	})
	manifest := obj{"apiVersion": "gateway.apiplatform.crossplane.io/v1alpha1", "kind": s.kind, "metadata": obj{"name": handle, "namespace": "default"}, "spec": obj{"forProvider": doc["spec"]}}
	text, err = json.Marshal(manifest)
	succeeded(t, err)
	succeeded(t, json.Unmarshal(text, &manifest))
	if len(crdschema.Check(t.Context(), manifest)) > 0 {
		return nil
	}
	r.g.tidy(t, r.path+"/"+handle)
	if r.g.do(t, request{method: http.MethodPost, url: r.path, body: doc}).status != http.StatusCreated {
		return nil
	}
	created, err := r.g.typed(t, r.g.admin).GetArtifact(t.Context(), gateway.Kind(s.kind), handle)
	succeeded(t, err)
	return created.Spec
}

// refusals returns why Envoy would refuse the snapshots after all writes so far. A controller that cannot encode
// a snapshot counts too, if mayFail is true.
func (g *gatewayUnderTest) refusals(t *testing.T, mayFail bool) (found []string) {
	t.Helper()
	marker := g.api(t)
	framework.Eventually(t, framework.Wait{Timeout: time.Minute}, "the snapshots have the last write", func() error {
		s, err := xds.ReadUnchecked(t.Context(), g.xds)
		switch {
		case err != nil && mayFail && strings.Contains(err.Error(), "invalid UTF-8"):
			found = []string{err.Error()}
		case err != nil:
			return err
		case !strings.Contains(fmt.Sprint(s.Hosts), marker):
			return fmt.Errorf("they lack the API %s", marker)
		default:
			// The clusters were read before the routes, and may be older.
			if s, err = xds.ReadUnchecked(t.Context(), g.xds); err != nil {
				return err
			}
			found = s.Refusals
		}
		return nil
	})
	return found
}

// checkOddSpecs holds the provider's refusals to Envoy's rules, in both directions.
func checkOddSpecs(t *testing.T, g *gatewayUnderTest) {
	if g.emulator != nil {
		t.Skip("the emulator has no snapshots")
	}
	kinds := map[string]routed{}
	for _, kind := range []string{"RestApi", "Mcp", "LlmProvider", "LlmProxy"} {
		kinds[kind] = g.routed(t, kind)
	}
	var refused []oddSpec
	passed, specs := map[string]int{}, oddSpecs()
	// The specs that the provider sends are judged together, which saves a wait for each.
	for batch := range slices.Chunk(specs, 100) {
		t.Run("sent", func(t *testing.T) {
			for _, s := range batch {
				handle := g.name()
				switch spec := s.send(t, kinds[s.kind], handle); {
				case spec == nil:
				case len(specnote.NewRefusals(spec, nil)) > 0:
					refused = append(refused, s)
					g.want(t, http.StatusOK, http.MethodDelete, kinds[s.kind].path+"/"+handle, nil)
				default:
					passed[s.kind]++
				}
			}
			for _, why := range g.refusals(t, false) {
				t.Errorf("the provider sends a spec that Envoy refuses: %s", why)
			}
		})
	}
	for _, s := range refused {
		var why []string
		t.Run("refused", func(t *testing.T) {
			notes := specnote.NewRefusals(s.send(t, kinds[s.kind], g.name()), nil)
			if why = g.refusals(t, true); len(why) == 0 {
				t.Errorf("Envoy takes the %s with %v, and the provider says: %s", s.kind, s.fields, notes[0])
			}
		})
		// An error does not show which snapshot it is about, so it must end before the next spec.
		if strings.Contains(cmp.Or(why...), "invalid UTF-8") {
			g.awaitValidSnapshots(t)
		}
	}
	wantEqual(t, "the kinds of which a spec is sent", len(kinds), len(passed))
	t.Logf("of %d specs, the provider refuses %d and sends %v; a CRD or the gateway refuses the others", len(specs), len(refused), passed)
}

func checkSpellings(t *testing.T, g *gatewayUnderTest) {
	if g.emulator != nil {
		t.Skip("the emulator has no snapshots")
	}
	api, mcp, name := g.routed(t, "RestApi"), g.routed(t, "Mcp"), g.name()
	first, second := api.create(t), mcp.create(t)
	spell := strings.NewReplacer("a.", name+".", "A.", strings.ToUpper(name)+".").Replace
	for _, hosts := range [][2]string{
		{"a.test", "a.test"}, {"A.test", "A.test"}, {"a.test", "A.test"}, {"a.test", "a.test:*"}, {"A.test:*", "a.test:*"}, {"a.test", "a.test:443"},
		{"a.test:1", "A.test:1"}, {"a.test:1", "a.test:1:*"}, {"a.test", "a.test."}, {"*.a.test", "*.A.test"}, {"a.other;a.test", "A.test"},
	} {
		api.put(t, first, api.withHost(spell(hosts[0])))
		mcp.put(t, second, mcp.withHost(spell(hosts[1])))
		all := g.listRouted(t)
		found := routing.SpellingConflicts(routing.IDOf(all[second]), all[second].Spellings, slices.Values([]gateway.Routed{all[first]}))
		wantEqual(t, fmt.Sprint("a conflict between ", hosts), len(g.refusals(t, false)) > 0, len(found) > 0)
	}
}
