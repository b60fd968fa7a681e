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
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// The real Helm passes each rename, and fails a revocation that did not arrive and a spec that needs an edit.
func TestHelmRenames(t *testing.T) {
	nightly.Only(t, "TestCommits, which judges by Helm's library")
	b := today(t)
	s := newHelmSite(t, b.crds())
	s.start(b)
	books := estate(t).around(t, "the-plan")
	s.helmDeploys(books)
	tokens := s.credentials(books)
	for i := range 20 {
		name := []string{"the-plan", "the-partner", "the-shop", "the-api"}[i%4]
		books = books.replace(t, name, name+"-x")
		s.helmDeploys(books)
		s.admits(tokens)
		t.Logf("rename %d, of %s, has passed", i+1, name)
	}

	s.helmFails(books.replace(t, "version: v1\n", "version: v9\n"), patience.String(), "Failed")
	s.helmDeploys(books)

	const partner = "the-partner-x-x-x-x-x"
	revocation := books.patch(t, partner, revoked)
	s.helmFails(revocation.patch(t, partner, onlyObserved), "1m", "Failed")
	restore := s.gateway().Inject(emulator.Always(emulator.Match{Writes: true}, emulator.HTML(http.StatusBadGateway)))
	s.helmFails(revocation, "10s", partner)
	s.admits(tokens)
	restore()
	s.helmDeploys(revocation)
	s.refuses(tokens["the-partner"])
}

// After the manual's rollback, the earlier release keeps every credential, and Helm deploys with it. The cluster
// has no kubelet, so the test starts the provider that the chart's Deployment would.
func TestRollback(t *testing.T) {
	old, ok := earlier()
	if !ok {
		t.Skip("needs an earlier release; run make test-upgrade-commits")
	}
	s, current := newHelmSite(t), today(t)
	install := func(b build) {
		s.shell("helm upgrade --install provider-apiplatform '" + b.source + "/cluster/charts/provider-apiplatform' --namespace crossplane-system --create-namespace\n" +
			"kubectl wait crd --all --for=condition=Established")
	}
	install(old)
	install(current)
	s.start(current)
	all := estate(t)
	s.helmDeploys(all)
	credentials := s.credentials(all)
	// The rollback finds one resource Stalled, and another Reconciling.
	s.helmFails(all.patch(t, "the-partner", revoked).patch(t, "the-partner", onlyObserved).
		patch(t, "the-shop", `spec: {forProvider: {subscriptionPlanIdRef: {name: the-paln}}}`), "5s", "the-partner")
	s.shell("kubectl -n " + s.namespace + " wait gwsub/the-shop --for=condition=Reconciling")
	s.shell("kubectl -n " + s.namespace + " wait gwsub/the-partner --for=condition=Stalled")

	s.follow("docs/upgrade.md", "roll-back")
	s.start(old)
	edited := all.replace(t, ".example.org", ".example.com").with(example(t, "restapi/simple.yaml"))
	s.helmDeploys(edited)
	s.admits(credentials)
	s.helmDeploys(edited.patch(t, "the-partner", revoked))
	s.refuses(credentials["the-partner"])

	install(current)
	s.start(current)
	s.helmDeploys(all)
	s.admits(credentials)
}

// newHelmSite returns a site in a new cluster, whose commands find Helm and kubectl.
func newHelmSite(t *testing.T, crds ...string) *site {
	t.Helper()
	c := newCluster(t, crds...)
	for _, tool := range []string{"kubectl", "helm"} {
		binary, err := controlplane.FindBinary(t.Context(), tool)
		framework.Must(t, err)
		c.path = filepath.Dir(binary) + string(os.PathListSeparator) + c.path
	}
	return c.newSite(t, "team")
}

func (s *site) shell(script string) {
	s.t.Helper()
	if code, out := s.run(s.t, "", "bash", "-euo", "pipefail", "-c", script); code != 0 {
		s.t.Fatalf("%s\nexits with %d:\n%s", script, code, out)
	}
}

// follow runs the commands under a heading of a page.
func (s *site) follow(file, anchor string) {
	s.t.Helper()
	pages, err := page.All(repository)
	framework.Must(s.t, err)
	blocks := pages[file].Blocks
	i := slices.IndexFunc(blocks, func(b page.Block) bool { return b.Anchor == anchor })
	if i < 0 {
		s.t.Fatalf("%s#%s has no commands", file, anchor)
	}
	s.shell(strings.Join(blocks[i].Lines, "\n"))
}

// helmUpgrade writes a chart, and returns the command that deploys it.
func (s *site) helmUpgrade(m manifests, timeout string) string {
	s.t.Helper()
	chart := s.t.TempDir()
	framework.Must(s.t, os.Mkdir(filepath.Join(chart, "templates"), 0o700))
	framework.Must(s.t, os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: team, version: 1.0.0}"), 0o600))
	framework.Must(s.t, os.WriteFile(filepath.Join(chart, "templates", "all.yaml"), []byte(s.localize(m).yaml(s.t)), 0o600))
	return fmt.Sprintf("helm upgrade --install team '%s' --namespace %s --wait --timeout %s", chart, s.namespace, timeout)
}

func (s *site) helmDeploys(m manifests) {
	s.t.Helper()
	s.shell(s.helmUpgrade(m, patience.String()))
}

func (s *site) helmFails(m manifests, timeout, says string) {
	s.t.Helper()
	code, out := s.run(s.t, "", "bash", "-c", s.helmUpgrade(m, timeout))
	if code == 0 || !strings.Contains(out, says) {
		s.t.Fatalf("want a failure with %q, but Helm exits with %d:\n%s", says, code, out)
	}
	s.t.Log(out)
}

// credentials returns the tokens and keys by the names of their resources.
func (s *site) credentials(m manifests) map[string]credential {
	s.t.Helper()
	all := map[string]credential{}
	for _, o := range s.localize(m) {
		if c, ok := s.credentialOf(o); ok {
			all[o.GetName()] = c
		}
	}
	return all
}

func (s *site) admits(all map[string]credential) {
	s.t.Helper()
	framework.Must(s.t, s.await(s.t.Context(), func() error {
		for name, c := range all {
			if c.gateway.RouterBehind() || c.call() == refused {
				return fmt.Errorf("the router does not admit %s", name)
			}
		}
		return nil
	}))
}

func (s *site) refuses(c credential) {
	s.t.Helper()
	framework.Must(s.t, s.await(s.t.Context(), func() error {
		if handle := c.call(); handle != refused {
			return fmt.Errorf("%s admits a revoked token", handle)
		}
		return nil
	}))
}
