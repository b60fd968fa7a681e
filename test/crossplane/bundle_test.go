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
	"archive/tar"
	"debug/buildinfo"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
)

// bundle runs examples/composition/bundle with the real function-patch-and-transform. It is a
// step of TestProvider, which has installed the provider.
func bundle(w *world) {
	function := w.example("composition/bundle/function.yaml")[0]
	w.pushPatchAndTransform(function)
	w.play("docs/compositions.md#an-api-with-its-plans-and-subscriptions")

	// The second bundle's plans have the same labels, and its names sort after the first
	// bundle's, so only matchControllerRef leads its subscriptions to the right resources.
	orders := w.example("composition/bundle/orders.yaml")[0]
	returns := orders.DeepCopy()
	returns.SetName("returns")
	w.apply(returns)
	w.has(ready, returns)
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})
	w.bundleGives("returns", map[string]string{"web": "returns-gold 10000/Hour", "mobile": "returns-bronze 100/Hour"})

	token := w.token("returns-mobile")
	w.edit(returns, `{"spec":{"requestsPerHour":{"gold":2000000},"subscriptions":{"mobile":"gold"}}}`)
	w.bundleGives("returns", map[string]string{"web": "returns-gold 2000000/Hour", "mobile": "returns-gold 2000000/Hour"})
	if w.token("returns-mobile") != token {
		w.t.Error("the plan change replaced the token")
	}

	w.delete(returns)
	w.bundleRemoved("returns")
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})

	w.delete(orders)
	w.bundleRemoved("orders")
	installed := append(w.example("composition/bundle/definition.yaml"), w.example("composition/bundle/composition.yaml")[0], function)
	w.delete(installed...)
	w.gone(installed...)
}

// bundleGives waits until the gateway has a subscription to a bundle's API for each application,
// with the wanted plan and the token from the application's Secret.
func (w *world) bundleGives(name string, want map[string]string) {
	w.t.Helper()
	w.eventually("the gateway has the subscriptions of bundle "+name, func() error {
		got := map[string]string{}
		for _, s := range w.gw.Subscriptions() {
			if s.APIHandle == name {
				plan, _ := w.gw.Plan(s.SubscriptionPlanID)
				got[s.ApplicationID] += fmt.Sprintf("%s %d/%s", plan.PlanName, plan.ThrottleLimitCount, plan.ThrottleLimitUnit)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Errorf("plans by application: -want, +got:\n%s", diff)
		}
		return nil
	})
	for application := range want {
		if secret := name + "-" + application; !w.gw.LetThrough(name, w.token(secret)) {
			w.t.Errorf("API %s rejects the token in Secret %s", name, secret)
		}
	}
}

// bundleRemoved waits until the gateway has neither the API of a bundle nor its plans.
func (w *world) bundleRemoved(name string) {
	w.t.Helper()
	w.eventually("the gateway has nothing of bundle "+name, func() error {
		for _, a := range w.gw.APIs() {
			if a.Handle == name {
				return errors.New("it has the API")
			}
		}
		for _, p := range w.gw.Plans() {
			if strings.HasPrefix(p.PlanName, name+"-") {
				return fmt.Errorf("it has plan %s", p.PlanName)
			}
		}
		return nil
	})
}

// pushPatchAndTransform packages the function that hack/tools builds from source, and pushes it
// to the local registry, where Crossplane looks for the Function's package.
func (w *world) pushPatchAndTransform(function *unstructured.Unstructured) {
	w.t.Helper()
	const name = "function-patch-and-transform"
	binary, err := controlplane.FindBinary(w.t.Context(), name)
	if err != nil {
		w.t.Fatal(err)
	}
	info, err := buildinfo.ReadFile(binary)
	if err != nil {
		w.t.Fatal(err)
	}
	reference := "/" + crossplane.Organisation + "/" + name + ":" + info.Main.Version
	if pkg, _, _ := unstructured.NestedString(function.Object, "spec", "package"); !strings.HasSuffix(pkg, reference) {
		w.t.Fatalf("the example installs %s, but hack/tools builds version %s", pkg, info.Main.Version)
	}

	files := fstest.MapFS{}
	for inImage, path := range map[string]string{"function": binary, "package.yaml": filepath.Join(filepath.Dir(binary), "package", "crossplane.yaml")} {
		content, err := os.ReadFile(path)
		if err != nil {
			w.t.Fatal(err)
		}
		files[inImage] = &fstest.MapFile{Data: content, Mode: 0o755}
	}
	layer, err := os.Create(filepath.Join(w.t.TempDir(), "layer.tar"))
	if err != nil {
		w.t.Fatal(err)
	}
	archive := tar.NewWriter(layer)
	if err := errors.Join(archive.AddFS(files), archive.Close(), layer.Close()); err != nil {
		w.t.Fatal(err)
	}
	image := w.core.Registry() + reference
	w.runTool("crane", "append", "--oci-empty-base", "--new_layer", layer.Name(), "--new_tag", image)
	w.runTool("crane", "mutate", "--entrypoint", "/function", "--set-platform", "linux/"+runtime.GOARCH, image)
}
