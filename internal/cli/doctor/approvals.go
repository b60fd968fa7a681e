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

package doctor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
)

// checkApprovals finds the approvals and denials that a product's manifest lacks. A server-side apply leaves
// them in force, while the GitOps tool reports that the product is in sync.
func checkApprovals(out findings, f *facts) {
	if f.productsErr != nil {
		out.skip("whether APIProducts have approvals or denials that their manifests lack", f.productsErr.Error(), nil)
	}
	for _, product := range f.products {
		managers := fieldmanager.Of(&product, "spec", "plans")
		if managers == nil {
			continue
		}
		for _, of := range []struct{ noun, effect string }{{"approval", "withdraw the access"}, {"denial", "allow the access again"}} {
			noun := of.noun
			list, _, _ := unstructured.NestedSlice(product.Object, "spec", noun+"s")
			// The last entry comes first, so that its removal does not move the entries of the later commands.
			for _, stray := range slices.Backward(managers.Strays(list, "spec", noun+"s")) {
				fields, _ := list[stray.Index].(map[string]any)
				text := func(name string) string { s, _ := fields[name].(string); return s }
				e := grant.Request{Namespace: text("namespace"), Name: text("name"), Plan: text("plan")}
				out.add(Warning,
					fmt.Sprintf("APIProduct %s/%s keeps the %s of plan %q for %s/%s, which the manifest that %s applies lacks; its field manager is %s",
						product.GetNamespace(), product.GetName(), noun, e.Plan, e.Namespace, e.Name, managers.Deployer, cmp.Or(strings.Join(stray.Owners, " and "), "unknown")),
					fmt.Sprintf("To keep the %s, add it to the manifest. To %s, remove it with: %s", noun, of.effect, fieldmanager.Removal(&product, noun+"s", stray.Index, e)), nil)
			}
		}
	}
}
