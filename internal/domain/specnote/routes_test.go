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
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: O8
func TestRoutes(t *testing.T) {
	const key, cors = "policies: [{name: api-key-auth}]", "policies: [{name: cors}], "
	beside := func(protected, open string) gateway.AnySpec {
		return api(fmt.Sprintf("operations: [{method: GET, path: %q, %s}, {method: GET, path: %q}]", protected, key, open))
	}
	llm := func(mode, exception, limited string) gateway.AnySpec {
		return provider(fmt.Sprintf(guarded+`accessControl: {mode: %s_all, exceptions: [{path: %q, methods: [POST]}]},
			operationPolicies: [{name: basic-ratelimit, paths: [{path: %q, methods: ["*"]}]}]`, mode, exception, limited))
	}
	matching := func(expression string) gateway.AnySpec {
		return api(`operations: [{match: {headers: [{type: RegularExpression, value: '` + expression + `'}]}}]`)
	}
	for name, tc := range map[string]struct {
		spec gateway.AnySpec
		want string
	}{
		"Stars":                {beside("/admin/**", "/*"), "write /admin/*"},
		"BelowOpen":            {beside("/admin/{id}", "/*"), "protect GET /* too"},
		"OnlyBySlash":          {beside("/a/{id}", "/a/*"), "protect GET /a/* too"},
		"OnlyByCapitals":       {beside("/admin/*", "/*"), "lies below"},
		"BesideParameter":      {beside("/users/me", "/users/{id}"), ""},
		"BesideWildcard":       {beside("/admin/{id}", "/public/*"), ""},
		"PublicException":      {beside("/*", "/public/*"), ""},
		"Duplicate":            {beside("/a", "/a"), "merge the two"},
		"DeniedStar":           {llm("allow", "/files*", "/*"), "write /files/*, and /files{rest}"},
		"DeniedWildcard":       {llm("allow", "/files/*", "/*"), ""},
		"LimitOnTheBase":       {llm("allow", "/files/*", "/files"), ""},
		"LimitOpensDenied":     {llm("allow", "/files/{id}", "/files/a"), "the exception /files/{id} is missing"},
		"LimitMisses":          {llm("deny", "/models/{id}", "/models/{name}"), "that route is POST /models/{id}"},
		"LimitWithTypo":        {llm("deny", "/chat", "/caht"), "applies to no call"},
		"LimitByTextPrefix":    {llm("deny", "/chat/completions", "/chat*"), ""},
		"LimitOnLongerNames":   {llm("deny", "/completions", "/compl*"), ""},
		"LimitWithStar":        {llm("allow", "/files/*", "/chat*"), "write /chat/*"},
		"LimitWithVariable":    {llm("deny", "/chat", "${PATH}"), ""},
		"FaultPolicy":          {proxy(guarded + `operationFaultPolicies: [{paths: [{path: "/:id"}]}]`), "write /{id}"},
		"Context":              {graphQL(`context: /a/*`), "context is taken as text, but is no plain path; write /a"},
		"ContextParameter":     {api(`context: "/{t}", operations: [{path: /a}]`), "context is taken as text"},
		"ParameterThatWorks":   {api(`context: "/{t}/$version", version: v1, operations: [{path: "/{a}"}]`), ""},
		"BasePath":             {api(`upstreamDefinitions: [{basePath: /a/*}]`), "basePath is taken as text"},
		"PathPrefix":           {agent(`a2a: {operationConfigs: {transports: [{pathPrefix: /a/*}]}}`), "pathPrefix is taken as text"},
		"Card":                 {agent(`a2a: {agentCard: {public: {path: /a*}}}`), "public.path is taken as text"},
		"NoPreflight":          {api(cors + `operations: [{method: POST, path: /a}]`), "preflight"},
		"ProtectedRead":        {api(cors + `operations: [{method: GET, path: /a, ` + key + `}]`), "preflight"},
		"OnlyPublicReads":      {api(cors + `operations: [{method: GET, path: /a}, {method: HEAD, path: /a}]`), ""},
		"NameInParentheses":    {api(`operations: [{method: GET, path: "/databases/(default)/documents/{id}"}]`), ""},
		"PreflightElsewhere":   {api(cors + `operations: [{method: PUT, path: /a}, {method: OPTIONS, path: /b}]`), "the path /a has"},
		"PreflightWithoutCors": {api(`operations: [{method: PUT, path: /a, policies: [{name: cors}]}, {method: OPTIONS, path: /*}]`), "preflight"},
		"PublicRead":           {api(cors + `operations: [{method: GET, path: /a}, {method: OPTIONS, path: /b}]`), ""},
		"PreflightForAll":      {api(cors + `operations: [{method: PUT, path: "/{a}"}, {method: OPTIONS, path: /*}]`), ""},
		"Lookahead":            {matching(`(?!SECRET).*`), "headers[0].value does not compile"},
		"OnlyInRE2":            {matching(`\C+`), ""},
		"FromTheGateway":       {matching(`{{ env "(" }}`), ""},
		"Capitals":             {api(`vhosts: {main: "a.test;B.test"}`), "vhosts.main has capitals"},
		"InnerStar":            {agent(`vhost: a.*.test`), "vhost has a star"},
		"OrdinaryHosts":        {api(`vhosts: {main: '*; *.a.test:1;a-*;a:*;{{ env "A" }};${B}'}`), ""},
	} {
		wantNote(t, name, Of(tc.spec), tc.want)
	}
}
