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
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// TestRelease publishes a release under another owner than crossplane-contrib, and
// installs it from the registry with Helm and with Crossplane. The version is a
// pre-release, which an ordinary version constraint would not match.
func TestRelease(t *testing.T) {
	nightly.Only(t, "TestHelm and TestGettingStarted install the packages, and test/xpkg publishes a release of stubs")
	ownCluster.join(t)
	const version = "v0.2.0-rc.1"
	registry := shared.core.Registry() + "/acme/api.platform"
	clone := t.TempDir()
	if err := page.Clone(shared.root, clone); err != nil {
		t.Fatal(err)
	}

	// The cluster starts while the release is built.
	var output bytes.Buffer
	release := exec.CommandContext(t.Context(), "make", "release", "VERSION="+version, "REGISTRY="+registry, "PLATFORMS="+runtime.GOOS+"/"+runtime.GOARCH)
	release.Dir, release.Env, release.Stdout, release.Stderr = clone, shared.pages.reader.Env, &output, &output
	if err := release.Start(); err != nil {
		t.Fatal(err)
	}
	released := sync.OnceValue(release.Wait)
	t.Cleanup(func() { _ = released() })
	w := clusterWithoutImageConfig(t)
	if err := released(); err != nil {
		t.Fatalf("make release: %v\n%s", err, &output)
	}

	w.then("Checksums", func(w *world) {
		dir := filepath.Join(clone, "_output", "release")
		assets, err := filepath.Glob(filepath.Join(dir, "*.*"))
		if err != nil {
			w.t.Fatal(err)
		}
		var want, got string
		for _, path := range assets {
			content, err := os.ReadFile(path)
			if err != nil {
				w.t.Fatal(err)
			}
			if name := filepath.Base(path); name == "checksums.txt" {
				got = string(content)
			} else {
				want += fmt.Sprintf("%x  %s\n", sha256.Sum256(content), name)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(got, ".tar.gz") {
			w.t.Errorf("checksums.txt must cover the archive and all of %v (-want, +got):\n%s", assets, diff)
		}
	})

	w.then("Chart", func(w *world) {
		w.runTool("helm", "install", "provider-apiplatform", "oci://"+registry+"/charts/provider-apiplatform",
			"--version", strings.TrimPrefix(version, "v"), "--namespace", crossplane.Namespace, "--plain-http")
		deployment := w.object("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: provider-apiplatform, namespace: " + crossplane.Namespace + "}")
		w.has("Available", deployment)
		image := w.runTool("kubectl", "get", "deployment", deployment.GetName(), "--namespace", crossplane.Namespace, "-o=jsonpath={..containers[*].image}")
		if want := registry + "/provider-apiplatform:" + version; image != want {
			w.t.Errorf("the chart runs %s, want %s", image, want)
		}

		// Crossplane must own the CRDs in the next step.
		w.runTool("helm", "uninstall", "provider-apiplatform", "--namespace", crossplane.Namespace)
		w.runTool("kubectl", append([]string{"delete", "crds"}, w.crds()...)...)
	})

	w.then("Configuration", func(w *world) {
		configuration := w.object("apiVersion: pkg.crossplane.io/v1\nkind: Configuration\nmetadata: {name: configuration-apiplatform}\n" +
			"spec: {package: '" + registry + "/configuration-apiplatform:" + version + "'}")
		if err := w.core.Install(w.t.Context(), configuration); err != nil {
			w.t.Fatal(err)
		}
		got := w.runTool("kubectl", "get", "providers.pkg,functions.pkg", "-o=jsonpath={.items[*].spec.package}")
		if want := registry + "/provider-apiplatform:" + version + " " + registry + "/function-apiplatform:" + version; got != want {
			w.t.Errorf("Crossplane installed %s, want %s", got, want)
		}

		product := w.example("access/product.yaml")
		objects := slices.Concat(w.example("quickstart/1-gateway.yaml"), product)
		for _, o := range objects {
			w.served(o)
		}
		w.apply(objects...)
		w.has(ready, product...)
		apis, _, _ := unstructured.NestedSlice(product[0].Object, "spec", "apis")
		if got := len(w.gw.APIs()); got == 0 || got != len(apis) {
			w.t.Errorf("the gateway has %d APIs, want the product's %d", got, len(apis))
		}
	})
}

// clusterWithoutImageConfig starts a control plane, Crossplane and a gateway for one test.
// Crossplane pulls each package from exactly the reference that it is given.
func clusterWithoutImageConfig(t *testing.T) *world {
	t.Helper()
	ctx, dir := t.Context(), t.TempDir()
	crds, err := crossplane.CRDs(ctx)
	if err != nil {
		t.Fatal(err)
	}
	plane, err := controlplane.Start(ctx, controlplane.Options{Dir: filepath.Join(dir, "control-plane"), CRDs: []string{crds}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(plane.Stop)
	w := &world{t: t, kubeconfig: plane.Kubeconfig()}
	if w.core, err = crossplane.Start(ctx, crossplane.Options{ControlPlane: plane, Dir: filepath.Join(dir, "crossplane")}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.core.Stop)
	if w.kube, err = client.New(plane.RESTConfig(), client.Options{Scheme: newScheme()}); err != nil {
		t.Fatal(err)
	}
	users := []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}}
	if w.gw, err = emulator.Start(ctx, emulator.Options{Generation: emulator.Legacy, Users: users}); err != nil {
		t.Fatal(err)
	}
	w.runTool("kubectl", "delete", "imageconfigs", "--all")
	return w
}

// runTool runs kubectl or helm against the cluster and returns its standard output.
func (w *world) runTool(name string, args ...string) string {
	w.t.Helper()
	path, err := controlplane.FindBinary(w.t.Context(), name)
	if err != nil {
		w.t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(w.t.Context(), patience)
	defer cancel()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Env, cmd.Stderr = append(slices.Clone(shared.pages.reader.Env), "KUBECONFIG="+w.kubeconfig), &stderr
	out, err := cmd.Output()
	if err != nil {
		w.t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, &stderr)
	}
	return string(out)
}
