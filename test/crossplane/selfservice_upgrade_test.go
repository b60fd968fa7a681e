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
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
)

// upgradedVersion is the version that the tests upgrade to.
const upgradedVersion = "v0.16.1"

// TestUpgradeFromRelease upgrades self-service from the packages in the folder UPGRADE_FROM, which
// make xpkg wrote in a checkout of an earlier release. Run it alone: it leaves its objects in the
// shared cluster.
func TestUpgradeFromRelease(t *testing.T) {
	dir := os.Getenv("UPGRADE_FROM")
	if dir == "" {
		t.Skip("UPGRADE_FROM names no folder of packages")
	}
	w := in(t)
	w.apply(w.activation("*"))
	for _, config := range w.example("cluster/crossplane/registry.yaml") {
		// The registry has no other version yet, so the Configuration's dependencies get this one.
		files, err := filepath.Glob(filepath.Join(dir, config.GetName()+"*.xpkg"))
		if err != nil {
			t.Fatal(err)
		}
		name, err := w.core.Push(t.Context(), "platform/"+config.GetName(), "v0.1.0", files...)
		if err != nil {
			t.Fatal(err)
		}
		if err := unstructured.SetNestedField(config.Object, strings.TrimSuffix(name, ":v0.1.0"), "spec", "rewriteImage", "prefix"); err != nil {
			t.Fatal(err)
		}
		w.apply(config)
	}
	if err := w.core.Install(t.Context(), crossplane.Configuration("v0.1.0")); err != nil {
		t.Fatal(err)
	}

	product, ask := w.example("access/product.yaml")[0], w.example("access/access.yaml")[0]
	gateway := w.example("quickstart/1-gateway.yaml")
	for _, o := range slices.Concat(gateway, []*unstructured.Unstructured{product, ask}) {
		w.served(o)
		w.apply(o)
	}
	w.edit(gateway[1], fmt.Sprintf(`{"spec":{"gateway":{"invocationURL":%q}}}`, calledAt))

	// The new function never sees this access.
	paused := w.variant(ask, "paused", "secretName: paused")
	w.apply(paused)
	w.has(ready, paused)
	before := w.gives(paused.GetName(), "gives access", w.letThrough)
	w.edit(paused, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)

	w.upgradeSelfService(product, ask)

	w.eventually("the product has the only Usage that "+ask.GetName()+" needs", func() error {
		usages := schema.FromAPIVersionAndKind("protection.crossplane.io/v1beta1", "Usage")
		if left := w.names(usages, client.MatchingLabels{"crossplane.io/composite": ask.GetName()}); len(left) > 0 {
			return fmt.Errorf("the access has %v", left)
		}
		if err := w.kube.Delete(t.Context(), product.DeepCopy(), client.DryRunAll); err == nil {
			return errors.New("the product can be deleted")
		}
		return nil
	})
	plan, _, _ := unstructured.NestedString(paused.Object, "spec", "plan")
	for _, denials := range []string{`{"namespace":"default","name":"paused","plan":"` + plan + `"}`, ""} {
		w.edit(product, `{"spec":{"denials":[`+denials+`]}}`)
		w.eventually("the router follows the denials ["+denials+"]", func() error {
			if passes := w.letThrough(before) == nil; passes != (denials == "") {
				return fmt.Errorf("the token passes: %t", passes)
			}
			return nil
		})
	}
}

// upgradeSelfService follows the manual while an access is in use. The access keeps its
// subscription and token, and the new packages work together.
func (w *world) upgradeSelfService(product, ask *unstructured.Unstructured) {
	w.t.Helper()
	secret := ask.GetName()
	w.has(ready, product, ask)
	before := w.gives(secret, "gives access", w.letThrough)

	// That section pushes the new version.
	if link := "docs/upgrade.md#upgrade-with-crossplane"; !shared.pages.wasPlayed(link) {
		w.play(link)
	}
	w.play("docs/upgrade.md#upgrade-self-service")
	for kind, name := range map[string]string{"Provider": providerName, "Function": functionName, "Configuration": "configuration-apiplatform"} {
		p := &unstructured.Unstructured{}
		p.SetGroupVersionKind(schema.GroupVersionKind{Group: "pkg.crossplane.io", Version: "v1", Kind: kind})
		p.SetName(name)
		w.runsUpgraded(p)
	}

	// The first release has no apiUrl, which passes through the Function and the Provider.
	w.eventually("the Secret has the API's URL", func() error {
		s := w.object("apiVersion: v1\nkind: Secret\nmetadata: {namespace: default, name: " + secret + "}")
		if url, _, _ := unstructured.NestedString(w.get(s).Object, "data", "apiUrl"); url == "" {
			return errors.New("it has none")
		}
		return nil
	})
	w.has(synced, product, ask)
	w.has(ready, product, ask)
	if after := w.gives(secret, "still gives access", w.letThrough); after.token != before.token || after.sub.ID != before.sub.ID {
		w.t.Error("the upgrade changed the token or the subscription's ID")
	}
}

// runsUpgraded waits until a package is healthy in upgradedVersion.
func (w *world) runsUpgraded(p *unstructured.Unstructured) {
	w.t.Helper()
	w.eventually(p.GetKind()+" runs the new version", func() error {
		if is, _, _ := unstructured.NestedString(w.get(p).Object, "status", "currentIdentifier"); !strings.HasSuffix(is, ":"+upgradedVersion) {
			return fmt.Errorf("it runs %s", is)
		}
		return nil
	})
	w.has(healthy, p)
}
