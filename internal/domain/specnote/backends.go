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
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A backend is the main or the sandbox upstream of a spec.
type backend struct {
	gateway.Upstream
	field   string
	sandbox bool
}

func kindOf(spec gateway.AnySpec) gateway.Kind { return (&gateway.AnyArtifact{Spec: spec}).Kind() }

func backendsOf(spec gateway.AnySpec) []backend {
	s := spec.Summary()
	all := []backend{{Upstream: s.Upstream.Upstream, field: "upstream"}}
	switch spec.(type) {
	case gateway.LLMProxySpec:
		return nil
	case gateway.RestAPISpec, gateway.GraphQLAPISpec:
		all[0].field = "upstream.main"
	}
	if s.Sandbox != nil {
		all = append(all, backend{Upstream: *s.Sandbox, field: "upstream.sandbox", sandbox: true})
	}
	return all
}

// urlChecks have the parts of a URL that do not reach the backend as they are written.
var urlChecks = []struct {
	applies            func(u *url.URL, kind gateway.Kind) bool
	effect, correction string
}{
	{
		func(u *url.URL, _ gateway.Kind) bool { return u.User != nil },
		"has a user or password, which the gateway drops",
		"remove that part, and send the header Authorization from a Secret, with upstream.auth or the policy set-headers",
	},
	{
		func(u *url.URL, kind gateway.Kind) bool {
			isWholeEndpoint := kind == gateway.KindMCP || kind.IsSingleEndpoint()
			return !isWholeEndpoint && u.Host != "" && u.Path != "/" && strings.HasSuffix(u.EscapedPath(), "/")
		},
		"has a path that ends in a slash, so the backend gets two slashes, as in /v1//books",
		"remove the last slash",
	},
	{
		func(u *url.URL, _ gateway.Kind) bool {
			// A URL with %25 is already escaped twice.
			return strings.Contains(u.EscapedPath(), "%") && !strings.Contains(u.Path, "%")
		},
		"has a path that needs escapes such as %2F or %20, and the gateway sends it without them",
		"escape twice, as in %252F",
	},
	{
		func(u *url.URL, _ gateway.Kind) bool { return u.RawQuery != "" },
		"has a query, which the gateway drops",
		"remove the query, and add its parameters with queryRewrite of the policy request-rewrite",
	},
	{
		func(u *url.URL, _ gateway.Kind) bool { return u.Fragment != "" },
		"has a #, and the gateway drops all that follows it",
		"remove that part",
	},
}

func alteredURLs(spec gateway.AnySpec) (notes []Note) {
	check := func(field, address string) {
		u, err := url.Parse(translate.WithoutUnknownValues(strings.TrimSpace(address)))
		for _, c := range urlChecks {
			// The gateway itself refuses a malformed URL.
			if err == nil && c.applies(u, kindOf(spec)) {
				notes = append(notes, Note{Effect: c.effect, Correction: c.correction}.at(field))
			}
		}
	}
	for _, b := range backendsOf(spec) {
		check(b.field+".url", b.URL)
	}
	for i, d := range spec.Summary().UpstreamDefinitions {
		for j, target := range d.Upstreams {
			// The gateway refuses a query or a # in a definition.
			if !strings.ContainsAny(translate.WithoutUnknownValues(target.URL), "?#") {
				check(fmt.Sprintf("upstreamDefinitions[%d].upstreams[%d].url", i, j), target.URL)
			}
		}
	}
	return notes
}

func ignoredHost(spec gateway.AnySpec) (notes []Note) {
	setsHost := slices.ContainsFunc(spec.Served(), func(o gateway.ServedOperation) bool { return hasPolicy(o.Policies, "host-rewrite") })
	alwaysRewrites := kindOf(spec) == gateway.KindMCP || kindOf(spec) == gateway.KindLLMProvider
	for _, b := range backendsOf(spec) {
		switch {
		case alwaysRewrites && (setsHost || b.HostRewrite == "manual"):
			notes = append(notes, Note{
				Effect:     "always gets the host of its URL as Host, because the gateway ignores hostRewrite and the policy host-rewrite for this kind",
				Correction: "remove them, and put the host that the backend expects into the URL",
			}.at(b.field))
		case setsHost && cmp.Or(b.HostRewrite, "auto") == "auto":
			notes = append(notes, Note{
				Effect:     "is not manual, so the router replaces the Host that the policy host-rewrite has set",
				Correction: "set hostRewrite: manual",
				Lacks:      "hostRewrite",
			}.at(b.field+".hostRewrite"))
		}
	}
	return notes
}
