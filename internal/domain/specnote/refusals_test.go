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
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// test/conformance compares some hundred such specs with the snapshots of a real gateway.
//
// contract: O9
func TestNewRefusals(t *testing.T) {
	calling := func(url string) gateway.AnySpec { return api(fmt.Sprintf("upstream: {main: {url: %q}}", url)) }
	pool := func(ref, fields string) gateway.AnySpec {
		return api("upstream: {main: {ref: " + ref + "}}, upstreamDefinitions: [{name: pool, " + fields + "}]")
	}
	at := func(path string) gateway.AnySpec {
		return api(fmt.Sprintf("context: /c, operations: [{path: %q}]", path))
	}
	matching := func(expression string) gateway.AnySpec {
		return api(`operations: [{match: {headers: [{type: RegularExpression, value: '` + expression + `'}]}}]`)
	}
	for name, tc := range map[string]struct {
		spec gateway.AnySpec
		want string
	}{
		"Port":               {calling("http://me:SECRET@b:65536"), "upstream.main.url has a port above 65535"},
		"LastPort":           {calling("http://b:65535"), ""},
		"PortWithVariable":   {calling("http://b:8080${N}"), ""},
		"PortAfterVariable":  {calling(`http://{{ env "HOST" }}:80800`), "has a port above 65535"},
		"DroppedPort":        {calling("http://b:8080808080"), ""},
		"CutPort":            {pool("pool", `upstreams: [{url: "http://a"}, {url: "http://b:8080808080"}]`), "upstreams[1].url has a port"},
		"UnusedPool":         {pool("other", `upstreams: [{url: "http://:80"}]`), "upstreams[0].url has no host"},
		"PortOfProvider":     {provider(`upstream: {url: "https://b:443443"}`), "upstream.url has a port"},
		"UnknownURL":         {calling(`{{ env "URL" }}`), ""},
		"LineBreak":          {calling("http://b/SECRET%0A"), "has a line break"},
		"LineBreakInQuery":   {calling("http://b?a=%0A%E9"), ""},
		"Latin1":             {calling("http://b/caf%E9"), "not UTF-8"},
		"UTF8":               {calling("http://b/caf%C3%A9"), ""},
		"BasePath":           {pool("pool", `basePath: "/v1\n"`), "basePath has a line break"},
		"UnusedBasePath":     {pool("other", `basePath: "/v1\n"`), ""},
		"EmptyExpression":    {matching(""), "is an empty expression"},
		"ForeignClass":       {matching(`SECRET\p{ASCII}`), "unknown Unicode class"},
		"LargeExpression":    {matching(".{1,64}"), "more than the 400 instructions"},
		"UUID":               {matching("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"), ""},
		"LargePath":          {at("/{id}/" + strings.Repeat("a", 387)), "operations[0].path compiles to more"},
		"LargestPath":        {at("/{id}/" + strings.Repeat("a", 386)), ""},
		"TextBeforeID":       {at("/" + strings.Repeat("a", 1000) + "/{id}"), ""},
		"LastBar":            {at("/a||b"), "operations[0].path has a |"},
		"InnerBar":           {at("/a|b"), ""},
		"BarInContext":       {api(`context: "/a||b", operations: [{path: /}]`), "context has a |"},
		"TwoSpellings":       {api(`vhosts: {main: "a.test;a.test:*"}`), "vhosts has a second spelling"},
		"OneSpellingTwice":   {api(`vhosts: {main: "a.test; a.test;a.test:1"}`), ""},
		"AnyHostAnyPort":     {proxy(`vhost: "*:*"`), "vhost has a second spelling"},
		"Sandbox":            {api(`vhosts: {main: a, sandbox: A}, upstream: {sandbox: {url: "http://b"}}`), "second spelling"},
		"UnusedSandbox":      {api(`vhosts: {main: a, sandbox: A}`), ""},
		"Timeout":            {api(`operations: [{resilience: {idleTimeout: 9223372036s}}]`), "idleTimeout is longer than 292 years"},
		"LongestTimeout":     {api(`resilience: {timeout: 9223372035.9s}`), ""},
		"TimeoutOfAnAddress": {pool("pool", `timeout: {connect: 9223372036s}`), "connect is longer"},
	} {
		notes := NewRefusals(tc.spec, calling("http://other:99999"))
		if text := fmt.Sprint(notes); len(notes) != min(len(tc.want), 1) || !strings.Contains(text, tc.want) || strings.Contains(text, "SECRET") {
			t.Errorf("%s: want %q, got %q", name, tc.want, notes)
		}
		if notes := NewRefusals(tc.spec, tc.spec); len(notes) > 0 {
			t.Errorf("%s: a value that the router has already gets %q", name, notes)
		}
	}
}
