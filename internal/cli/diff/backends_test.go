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
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// calling gives an API of apiAt another backend, and further upstream definitions.
func calling(line, address string, others ...string) string {
	definitions := make([]string, len(others))
	for i, other := range others {
		definitions[i] = fmt.Sprintf("{name: d%d, upstreams: [{url: %q}]}", i, other)
	}
	if len(others) > 0 {
		line = withField(line, "upstreamDefinitions: ["+strings.Join(definitions, ", ")+"]")
	}
	return strings.Replace(line, `"http://b"`, fmt.Sprintf("%q", address), 1)
}

// A new open API takes /orders from a catch-all that checks a key.
//
// contract: O8
func TestBackendOfCatchAll(t *testing.T) {
	const (
		shop, variable = "http://shop.prod.svc:8080", "http://shop.${ENV}.svc:8080"
		template       = `http://{{ env "SHOP" }}:8080`
		dynamic        = "policies: [{name: dynamic-endpoint, version: v1, params: {targetUpstream: d0}}]"
	)
	root := func(address string, others ...string) string {
		return calling(apiAt("root", "/", checkedGet("/*")), address, others...)
	}
	own := func(address string, others ...string) string {
		return calling(apiAt("own", "/orders", openGet("/*")), address, others...)
	}
	for name, tc := range map[string]struct {
		// root is the catch-all in the commit, if the commit edits it.
		deployed, root, own string
		opens               bool
	}{
		"VariableInBoth":     {root(shop), root(variable), own(variable), true},
		"VariableAsHost":     {root(shop), "", own("http://${HOST}:8080"), true},
		"VariableAsPort":     {root(shop), "", own("http://shop.prod.svc:${PORT}"), true},
		"VariableAsScheme":   {root(shop), "", own("${SCHEME}://shop.prod.svc:8080"), true},
		"VariableAsURL":      {root(shop), "", own("${URL}"), true},
		"NewVariableInRoot":  {root(shop), root("http://${HOST}:9090"), own("http://next:9090"), true},
		"TemplateInBoth":     {root(template), "", own(template + "/orders"), true},
		"TemplateInRoot":     {root(template), "", own(shop), true},
		"TemplateInOwn":      {root(shop), "", own(template), true},
		"ClusterDomain":      {root(shop), "", own("http://shop.prod.svc.cluster.local:8080"), true},
		"ShortName":          {root(shop), "", own("http://SHOP:8080"), true},
		"DefaultPorts":       {root("http://shop"), "", own("https://shop:443"), true},
		"BothMove":           {root(shop), root("http://next"), own("http://next"), true},
		"RootMovesAway":      {root(shop), root("http://next"), own(shop), true},
		"DynamicEndpoint":    {root(shop), "", withField(own("http://other", shop), dynamic), true},
		"DynamicRoot":        {withField(root("http://other", shop), dynamic), "", own(shop), true},
		"OtherHost":          {root(shop), "", own("http://orders.prod.svc:8080"), false},
		"OtherPort":          {root(shop), "", own("http://shop.prod.svc:9090"), false},
		"OtherAddress":       {root("http://10.0.0.1"), "", own("http://10.0.0.2"), false},
		"OtherDefinitions":   {root(shop, "http://a"), "", withField(own("http://other", "http://c"), dynamic), false},
		"VariableInPath":     {root(shop), "", own("http://orders/${VERSION}"), false},
		"KnownVariable":      {root(shop), root(variable), own("http://orders"), false},
		"RootMovesElsewhere": {root(shop), root("http://next"), own("http://orders"), false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Legacy)
			if w.sync("", documents([]string{tc.deployed}))["RestApi/root"] != Create {
				t.Fatalf("the catch-all is not deployed: %+v", w.get("RestApi", "root").CommonStatus().Conditions)
			}
			if tc.root == "" {
				tc.root = tc.deployed
			}
			got := w.predict(documents([]string{tc.root, tc.own}))["RestApi/own"]
			if got.Action != Create || got.Opens != tc.opens || strings.Contains(fmt.Sprint(got.Notes), "stays protected") == tc.opens {
				t.Errorf("want it to open: %t, got %+v", tc.opens, got)
			}
		})
	}
}

// The oracle knows the Service behind each spelling. If the new API can call a Service of the catch-all, the commit
// must fail. If it cannot, and no host has a variable, the commit must pass.
//
// contract: O8
func TestBackendsDifferOnlyOnProof(t *testing.T) {
	spellings := []string{"%s:%d", "%s.prod:%d", "%s.prod.svc:%d/", "%s.prod.svc.cluster.local:%d", "%s.prod.svc.cluster.local.:%d"}
	hidden := []string{"http://${HOST}:%[2]d", "http://%[1]s.${ENV}.svc:%[2]d", "http://%[1]s:${PORT}", "http://${PREFIX}%[3]s:%[2]d"}
	w := newWorld(t, emulator.Legacy)
	api := func(line string, urls []string) string {
		return documents([]string{calling(line, urls[0], urls[1:]...)})
	}
	root, own := apiAt("root", "/", checkedGet("/*")), apiAt("own", "/orders", openGet("/*"))
	rapid.Check(t, func(t *rapid.T) {
		hasVariable := false
		draw := func(services map[string]bool, mayHide bool) (urls []string) {
			for range rapid.IntRange(1, 2).Draw(t, "backends") {
				name, port := rapid.SampledFrom([]string{"shop", "stock", "users"}).Draw(t, "name"), rapid.SampledFrom([]int{8080, 9090}).Draw(t, "port")
				services[fmt.Sprint(name, ":", port)] = true
				address := "http://" + fmt.Sprintf(rapid.SampledFrom(spellings).Draw(t, "spelling"), name, port)
				if mayHide && rapid.IntRange(0, 3).Draw(t, "hidden") == 3 {
					address, hasVariable = fmt.Sprintf(rapid.SampledFrom(hidden).Draw(t, "variable"), name, port, name[1:]), true
				}
				urls = append(urls, address)
			}
			return urls
		}
		protected, reached := map[string]bool{}, map[string]bool{}
		files := api(root, draw(protected, false))
		w.sync("", files)
		if rapid.Bool().Draw(t, "moves") {
			files = api(root, draw(protected, false))
		}
		files += api(own, draw(reached, true))
		shared := false
		for service := range reached {
			shared = shared || protected[service]
		}
		if got := w.predict(files)["RestApi/own"]; got.Action != Create || got.Opens != shared && (shared || !hasVariable) {
			t.Fatalf("a backend is shared: %t, and diff predicted %+v for\n%s", shared, got, files)
		}
	})
}
