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

package specnote

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestUnfinishedURL(t *testing.T) {
	type want struct{ reported, unusable bool }
	for want, addresses := range map[want][]string{
		{true, true}: {
			"http://:8080", "HTTPS://:/v1", "https:///token", "http://me:SECRET@:80", "http://[]:80", "http://.shop.svc", "http://books..svc:80",
			"http://$HOST", "http://${HOST:-a}", "http://a:$(PORT)", "http://<nil>", "http://%!s(<nil>):80", `http://:80/{{ env "A" }}`,
		},
		{true, false}: {"http://books:", "http://books:/v1", "http://books-.shop", "http://-books"},
		{}: {
			"", "http://a", "http://a.example.org.:80/", "http://[::1]:80", "http://my_host", "http://xn--bcher-kva.example", "http://bücher.example",
			"http://me:$a..b@a", "http://a/$metadata/..?a=(b)", `{{ env "A" }}`, `http://{{ env "A" }}:80`, `http://a-{{ env "A" }}`, `http://a:{{ env "A" }}`,
		},
	} {
		for _, address := range addresses {
			if note, unusable := UnfinishedURL("url", address); (note.String() != "") != want.reported || unusable != want.unusable || strings.Contains(note.String(), "SECRET") {
				t.Errorf("%s: want %+v, got %q and %t", address, want, note, unusable)
			}
		}
	}
}

func TestUnfinishedBackend(t *testing.T) {
	good, bad, pooled := gateway.Upstream{URL: "http://a"}, gateway.Upstream{URL: "http://:80"}, gateway.Upstream{Ref: "pool"}
	withPool := func(main, first, second gateway.Upstream) gateway.AnySpec {
		return gateway.RestAPISpec{Upstream: gateway.Upstreams{Main: main}, UpstreamDefinitions: []gateway.UpstreamDefinition{
			{Name: "pool", Upstreams: []gateway.UpstreamTarget{{URL: first.URL}, {URL: second.URL}}},
		}}
	}
	for name, tc := range map[string]struct {
		spec     gateway.AnySpec
		field    string
		unusable bool
	}{
		"WholePool":      {withPool(pooled, bad, bad), "upstreams[0]", true},
		"HalfPool":       {withPool(pooled, good, bad), "upstreams[1]", false},
		"UnusedPool":     {withPool(good, bad, bad), "upstreams[0]", false},
		"OnlySandbox":    {gateway.RestAPISpec{Upstream: gateway.Upstreams{Main: bad, Sandbox: &good}}, "main URL", false},
		"GoodPool":       {withPool(pooled, good, good), "", false},
		"GraphQLSandbox": {gateway.GraphQLAPISpec{Upstream: gateway.Upstreams{Main: good, Sandbox: &bad}}, "sandbox", false},
		"Mcp":            {gateway.MCPSpec{Upstream: gateway.AuthenticatedUpstream{Upstream: bad}}, "main URL", true},
		"NoBackend":      {gateway.LLMProxySpec{}, "", false},
	} {
		if note, unusable := UnfinishedBackend(tc.spec.Summary()); (note.String() == "") != (tc.field == "") || !strings.Contains(note.String(), tc.field) || unusable != tc.unusable {
			t.Errorf("%s: got %q and %t", name, note, unusable)
		}
	}
}
