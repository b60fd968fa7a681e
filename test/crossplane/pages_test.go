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

package crossplane

import (
	"context"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// pages are the blocks of commands that this suite has to run, and who types them.
type pages struct {
	reader page.Reader
	blocks []page.Block
	// played has the played sections as its keys.
	played sync.Map
}

// readPages, for a reader who keeps all files in a folder.
func readPages(ctx context.Context, dir string) (*pages, error) {
	plugin, err := controlplane.BuildProgram(ctx, "kubectl-apiplatform")
	if err != nil {
		return nil, err
	}
	path := filepath.Dir(plugin) + string(os.PathListSeparator) + os.Getenv("PATH")
	for _, tool := range []string{"kubectl", "helm"} {
		binary, err := controlplane.FindBinary(ctx, tool)
		if err != nil {
			return nil, err
		}
		path = filepath.Dir(binary) + string(os.PathListSeparator) + path
	}
	// Go keeps its settings and caches; the other tools get their own.
	env := append(os.Environ(), "PATH="+path, "KUBERC=off", "ARCHITECTURES="+runtime.GOARCH)
	for _, name := range []string{"KUBECACHEDIR", "HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"} {
		env = append(env, name+"="+filepath.Join(dir, name))
	}
	p := &pages{
		// The first make xpkg-push may have to compile everything.
		reader: page.Reader{Dir: filepath.Join(dir, "clone"), Env: env, Patience: patience, Longest: 10 * time.Minute},
	}
	all, err := page.All(shared.root)
	if err != nil {
		return nil, err
	}
	for _, one := range all {
		p.blocks = append(p.blocks, one.RunBy(page.Crossplane)...)
	}
	if err := os.Mkdir(p.reader.Dir, 0o750); err != nil {
		return nil, err
	}
	return p, page.Clone(shared.root, p.reader.Dir)
}

// section of a block, as a link names it.
func section(b page.Block) string { return b.Path + "#" + b.Anchor }

func (p *pages) wasPlayed(link string) bool {
	_, ok := p.played.Load(link)
	return ok
}

// unplayed returns the sections that no test has played, apart from two that only the nightly TestStories plays.
func (p *pages) unplayed() (left []string) {
	for _, b := range p.blocks {
		isDue := !slices.Contains([]string{createApp, moveProducts}, section(b))
		if isDue && !p.wasPlayed(section(b)) {
			left = append(left, section(b))
		}
	}
	return slices.Compact(left)
}

// play the commands of a page, or of one section of it, with more variables in env.
func (w *world) play(link string, env ...string) {
	w.t.Helper()
	var blocks []page.Block
	for _, b := range shared.pages.blocks {
		if link == b.Path || link == section(b) {
			blocks = append(blocks, b)
			shared.pages.played.Store(section(b), true)
		}
	}
	if len(blocks) == 0 {
		w.t.Fatalf("%s has no commands for %s", link, page.Crossplane)
	}
	router := httptest.NewServer(w.router())
	defer router.Close()
	reader := shared.pages.reader
	reader.Env = slices.Concat(reader.Env, []string{
		"KUBECONFIG=" + w.kubeconfig, "GATEWAY=" + w.gatewayURL() + emulator.BasePath, "ROUTER=" + router.URL,
		// Core finds nothing in this organisation unless a page tells it of it.
		"REGISTRY=" + w.core.Registry() + "/platform", "REGISTRY_USER=somebody", "REGISTRY_PASSWORD=secret",
		"TO=" + upgradedVersion,
	}, env)
	reader.Play(w.t, blocks)
	if w.t.Failed() {
		w.t.FailNow()
	}
}

// pushed has the packages built and in the registry, unless another test did that.
func (w *world) pushed() {
	w.t.Helper()
	if link := "docs/install.md#get-the-packages"; !shared.pages.wasPlayed(link) {
		w.play(link)
		// The upgrade builds into the same folder, while other clusters install these packages.
		if err := os.CopyFS(shared.packages, os.DirFS(filepath.Join(shared.pages.reader.Dir, "_output", "xpkg"))); err != nil {
			w.t.Fatal(err)
		}
	}
}

// connectGateway stands in for docs/connect.md, which test/docs plays, and then checks the installation.
func (w *world) connectGateway() {
	w.t.Helper()
	w.apply(w.example("quickstart/1-gateway.yaml")...)
	w.play("docs/install.md#check-the-installation")
}

// The chart runs the provider out of its package. Core has no part in that, but the
// registry and the kubelet are here; test/chart tests all else about the chart.
func TestHelm(t *testing.T) {
	sharedCluster.join(t)
	w := in(t)
	w.play("docs/install.md#install-with-helm")
	// A later version in the registry would reach the other tests' Configurations.
	w.play("docs/upgrade.md#upgrade-with-helm", "TO=v0.16.0")
	w.play("docs/uninstall.md#uninstall-with-helm")
	w.play("cluster/charts/provider-apiplatform/README.md")
	w.play("docs/uninstall.md#uninstall-with-helm")
	w.uninstalled()
}

// getStarted sets up what make sandbox CORE=1 does, and runs the commands that it suggests.
func (w *world) getStarted() {
	w.t.Helper()
	product := w.example("access/teams/2-product.yaml")
	w.apply(slices.Concat(w.example("access/roles.yaml"), w.example("access/policy.yaml"), w.example("access/owner.yaml"),
		w.example("access/teams/1-namespaces.yaml"), w.example("quickstart/1-gateway.yaml"), product)...)
	w.has(ready, product...)
	w.play("docs/teams.md#request-access")
	w.play("docs/teams.md#call-the-api")
	// The sandbox has no invocationURL, so the page must work without one. The later steps need apiUrl.
	w.edit(w.example("quickstart/1-gateway.yaml")[1], `{"spec":{"gateway":{"invocationURL":"`+calledAt+`"}}}`)
	w.play("test/crossplane/sandbox.md")
	w.play("docs/teams.md#approve-in-the-sandbox")
	w.has(ready, w.example("access/teams/4-claim.yaml")...)
}

// A newcomer gets an access on what make sandbox CORE=1 starts, where the Configuration
// brings provider and function. The product's owner then takes the product to the sunset of its API.
//
// contract: R12, R13, R17, G10
func TestGettingStarted(t *testing.T) {
	ownCluster.join(t)
	box, err := sandbox.Start(t.Context(), sandbox.Options{Packages: shared.packages, LogDir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(box.Stop)
	kube, err := client.New(box.ControlPlane.RESTConfig(), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, core: box.Crossplane, kube: kube, gw: box.Emulator, kubeconfig: box.ControlPlane.Kubeconfig()}
	w.getStarted()
	w.sideBySide("Further", map[string]func(*world){
		"Owner": ownerRunsProduct, "Entries": ownerDecides, "Models": teamsGetModels, "Git": entriesLeaveGit, "Denied": deniedRequestLetsProductGo,
		"Nested": func(w *world) {
			w.play(installApps)
			w.sideBySide("Apps", map[string]func(*world){"Team": nestedForm.teamManagesAccess, "NamesInUse": appTakesOnlyItsOwn})
		},
	})
	w.play(protectNamespace)

	w.then("Restore", accessesAreRestored)
	w.then("Withdrawals", func(w *world) { productsClose(w, box.ControlPlane.RESTConfig()) })

	// A real gateway must keep only the subscriptions whose origin the restore has lost, with their APIs and plans.
	subscriptions := &unstructured.UnstructuredList{}
	subscriptions.SetAPIVersion("gateway.apiplatform.crossplane.io/v1alpha1")
	subscriptions.SetKind("SubscriptionList")
	if err := kube.List(t.Context(), subscriptions); err != nil {
		t.Fatal(err)
	}
	mayStay := map[string]bool{}
	for _, s := range subscriptions.Items {
		at, _, _ := unstructured.NestedMap(s.Object, "status", "atProvider")
		mayStay[fmt.Sprint(at["id"])] = at["origin"] != "Created"
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	// The restore counts as a takeover, after which only the examples are deleted.
	if _, err := box.CleanUp(ctx, func(client.Object) bool { return true }); err != nil {
		t.Fatal(err)
	}
	left := w.gw.Subscriptions()
	for _, s := range left {
		if !mayStay[s.ID] {
			t.Errorf("the subscription %+v is left at the gateway", s)
		}
		w.gw.DeleteAPI(s.APIHandle)
	}
	for _, s := range left {
		w.gw.DeletePlan(s.SubscriptionPlanID)
	}
	if n := len(w.gw.APIs()) + len(w.gw.Plans()) + len(w.gw.Subscriptions()); n != 0 {
		t.Errorf("%d objects are left at the gateway", n)
	}
}
