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

package commits

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

var farFuture = time.Date(2099, time.January, 1, 0, 0, 0, 0, time.UTC)

func example(t *testing.T, files ...string) (m manifests) {
	t.Helper()
	for _, file := range files {
		m = m.with(parse(t, read(t, "examples/"+file)))
	}
	return m
}

// prerequisites has what the comments of the examples ask their reader to do first.
func prerequisites(t *testing.T) map[string]commit {
	t.Helper()
	needs := func(files ...string) []manifests { return after(defaultConfig(t).with(example(t, files...))) }
	const plans, books = "quickstart/2-plans.yaml", "quickstart/3-api.yaml"
	quickstart, certificates := needs(plans, books), after(defaultConfig(t).with(certificateSources(t)))
	return map[string]commit{
		"ai-gateway/2-proxy.yaml":        {history: needs("ai-gateway/1-provider.yaml")},
		"ai-gateway/3-team.yaml":         {history: needs("ai-gateway/1-provider.yaml", "ai-gateway/2-proxy.yaml")},
		"apikey/own.yaml":                {history: needs("apikey/generated.yaml")},
		"certificate/cert-manager.yaml":  {history: certificates},
		"mcp/with-plan.yaml":             {preview: true},
		"mutual-tls/backend.yaml":        {history: certificates},
		"mutual-tls/callers.yaml":        {history: certificates},
		"quickstart/3-api.yaml":          {history: needs(plans)},
		"quickstart/4-subscription.yaml": {history: quickstart},
		"tutorial/2-subscription.yaml":   {history: needs(plans, "tutorial/1-api.yaml")},

		"restapi/full.yaml":     {history: needs(plans, "subscriptionplan/simple.yaml")},
		"restapi/import.yaml":   {atGateway: addAPI("orders-v1"), notes: []string{"owners"}},
		"restapi/takeover.yaml": {atGateway: addAPI("invoices")},
		"restapi/template.yaml": {history: needs("managedsecret/weather-key.yaml")},

		"subscription/by-reference.yaml":           {history: quickstart},
		"subscription/by-value.yaml":               {history: quickstart},
		"subscription/change-plan.yaml":            {history: needs(plans, books, "subscription/by-reference.yaml")},
		"subscription/generated-token.yaml":        {history: quickstart},
		"subscription/import.yaml":                 {history: quickstart, atGateway: addSubscription("made-by-hand", "handmade")},
		"subscription/observe-only.yaml":           {history: quickstart, atGateway: addSubscription("watched-by-hand", "watched"), finding: unowned},
		"subscription/revoke.yaml":                 {history: needs(plans, books, "subscription/by-value.yaml"), calls: map[string]string{"reseller": refused}},
		"subscription/rotate-generated-token.yaml": {history: needs(plans, books, "subscription/generated-token.yaml")},
		"subscription/rotate-own-token.yaml":       {history: needs(plans, books, "subscription/by-reference.yaml")},
		"subscription/rotation.yaml":               {history: quickstart},

		"subscriptionplan/adopt.yaml":   {atGateway: addPlan("Silver")},
		"subscriptionplan/import.yaml":  {atGateway: addPlan("Trial")},
		"subscriptionplan/observe.yaml": {atGateway: addPlan("Platinum")},
	}
}

// examples returns a commit for each example that has a provider config or a managed resource. Those of
// self-service need Crossplane, and are left to test/crossplane.
func examples(t *testing.T) map[string]commit {
	t.Helper()
	commits, known := map[string]commit{}, prerequisites(t)
	isSelfService := func(o *unstructured.Unstructured) bool { return o.GroupVersionKind().Group == grant.Group }
	framework.Must(t, fs.WalkDir(os.DirFS(filepath.Join(repository, "examples")), ".", func(file string, entry fs.DirEntry, err error) error {
		name := "Example-" + strings.ReplaceAll(strings.TrimSuffix(file, ".yaml"), "/", "-")
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (entry.Name() == "crossplane" || file == "environments/base"):
			return fs.SkipDir
		case entry.IsDir() && path.Dir(file) == "environments":
			commits[name] = commit{content: kustomize(t, file)}
			return fs.SkipDir
		case path.Ext(file) != ".yaml":
			return nil
		}
		c, isKnown := known[file]
		c.content = example(t, file)
		if !isKnown && (!slices.ContainsFunc(c.content, isOurs) || slices.ContainsFunc(c.content, isSelfService)) {
			return nil
		}
		if !slices.ContainsFunc(c.content, isConfig) {
			if c.history == nil {
				c.history = after(defaultConfig(t))
			}
			c.content = c.history[0].with(c.content)
		}
		commits[name] = c
		return nil
	}))
	return commits
}

func kustomize(t *testing.T, dir string) manifests {
	t.Helper()
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), filepath.Join(repository, "examples", dir))
	framework.Must(t, err)
	content, err := built.AsYaml()
	framework.Must(t, err)
	return parse(t, string(content))
}

// certificateSources returns what cert-manager and trust-manager write for the examples.
func certificateSources(t *testing.T) manifests {
	t.Helper()
	return slices.Concat(
		source(t, "Secret", "backend-tls", map[string]string{"ca.crt": certtest.CA("backends")}),
		source(t, "Secret", "ledger-client", map[string]string{"tls.crt": certtest.Issued("ledger", "gateway", farFuture), "tls.key": certtest.Key("gateway")}),
		source(t, "ConfigMap", "ledger-ca", map[string]string{"ca.crt": certtest.CA("ledger")}),
		source(t, "ConfigMap", "partners-ca", map[string]string{"ca.crt": certtest.CA("partners")}),
	)
}

func addAPI(handle string) func(*site) {
	return func(s *site) {
		if _, ok := s.gateway().AddAPI(handle); !ok {
			s.t.Fatalf("cannot add API %s", handle)
		}
	}
}

func addPlan(name string) func(*site) {
	const idInExample = "5f1c2a9e-6d6b-4f0c-9a5e-0d9c7a1b2c3d"
	return func(s *site) {
		plan, ok := s.gateway().AddPlan(name)
		if !ok {
			s.t.Fatalf("cannot add plan %s", name)
		}
		s.ids = append(s.ids, idInExample, plan.ID)
	}
}

func addSubscription(id, application string) func(*site) {
	return func(s *site) {
		if _, ok := s.gateway().AddSubscription(emulator.Subscription{ID: id, APIHandle: "books-v1", ApplicationID: application, Status: "INACTIVE"}, "a-token-of-its-own"); !ok {
			s.t.Fatalf("cannot add subscription %s", id)
		}
	}
}
