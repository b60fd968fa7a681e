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
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// checkApprovals compares the decisions of products' owners with the products' manifests.
func checkApprovals(out findings, f *facts) {
	if f.productsErr != nil {
		out.skip("whether APIProducts have decisions that their manifests lack", f.productsErr.Error(), nil)
	}
	for _, product := range f.products {
		var decoded struct {
			Spec grant.Rules `json:"spec"`
		}
		raw, _ := product.MarshalJSON()   // It was decoded from JSON,
		_ = json.Unmarshal(raw, &decoded) // and the API server has checked its types.
		reverts := fieldmanager.Reverts(&product, decoded.Spec)
		reportReverts(out, &product, reverts)
		reportStrays(out, &product, decoded.Spec, reverts, f.now)
	}
}

// reportReverts names the decisions that the next apply undoes, which can make an ended token work again.
func reportReverts(out findings, product *unstructured.Unstructured, reverts []fieldmanager.Revert) {
	serverSide := "Apply the product only with kubectl apply --server-side, or copy these decisions into its manifest."
	if fieldmanager.GitOpsTool(product) == "Argo CD" {
		serverSide = "Give its Application the sync options ServerSideApply=true and ClientSideApplyMigration=false, or commit these decisions."
	}
	for _, of := range []struct {
		cause        fieldmanager.Cause
		when, remedy string
	}{
		{fieldmanager.InManifest, "the next apply", "The manifest says otherwise. Make the same change there before it is applied again."},
		{fieldmanager.Migration, "unless the manifest has the same decisions, the first apply after the restore", serverSide + " Before the next apply, run: " +
			shell.Command("kubectl -n %s annotate apiproduct %s %s-", product.GetNamespace(), product.GetName(), corev1.LastAppliedConfigAnnotation)},
		{fieldmanager.ClientSide, "the next client-side apply", serverSide},
		{fieldmanager.FluxSync, "Flux's next sync", "Commit these decisions now. Flux undoes each edit by kubectl that has no --field-manager, such as --field-manager owner."},
	} {
		var objects []Object
		for _, r := range reverts {
			if r.Cause == of.cause {
				objects = append(objects, Object{Kind: grant.KindProduct, Namespace: product.GetNamespace(), Name: product.GetName(), Detail: r.Decision})
			}
		}
		if len(objects) > 0 {
			out.add(Warning, fmt.Sprintf("%s of APIProduct %s/%s would undo decisions of its owner", of.when, product.GetNamespace(), product.GetName()), of.remedy, objects)
		}
	}
}

// reportStrays names the approvals and denials that a product's manifest lacks. A server-side apply leaves
// them in force, while the GitOps tool reports that the product is in sync.
func reportStrays(out findings, product *unstructured.Unstructured, rules grant.Rules, reverts []fieldmanager.Revert, now time.Time) {
	managers := fieldmanager.Of(product, "spec", "plans")
	if managers == nil {
		return
	}
	isInGit := fieldmanager.GitOpsTool(product) != ""
	for _, noun := range []string{"approval", "denial"} {
		field := noun + "s"
		list, _, _ := unstructured.NestedSlice(product.Object, "spec", field)
		strays := managers.Strays(list, "spec", field)
		// The last entry comes first, so that its removal does not move the entries of the later commands.
		for _, stray := range slices.Backward(strays) {
			isByHand := managers.Deployer == fieldmanager.Kubectl || slices.Contains(stray.Owners, fieldmanager.Plugin)
			if !isInGit && isByHand && len(strays) == len(list) {
				// The administrator leaves this list to the owner, as the manual says.
				continue
			}
			e, without := removeEntry(rules, field, stray.Index)
			if slices.ContainsFunc(reverts, func(r fieldmanager.Revert) bool { return r.List == field && r.Entry == e }) {
				continue
			}
			out.add(Warning,
				fmt.Sprintf("APIProduct %s/%s keeps the %s of plan %q for %s/%s, which the manifest that %s applies lacks; its field manager is %s",
					product.GetNamespace(), product.GetName(), noun, e.Plan, e.Namespace, e.Name, managers.Deployer, cmp.Or(strings.Join(stray.Owners, " and "), "unknown")),
				fmt.Sprintf("To keep the %s, add it to the manifest. Without it, %s. If you want that, remove it with: %s",
					noun, effectOfRemoval(rules, without, e, now), fieldmanager.Removal(product, field, stray.Index, e)), nil)
		}
	}
}

// removeEntry returns an entry of the list "approvals" or "denials", and a copy of the rules without it.
func removeEntry(rules grant.Rules, list string, i int) (entry grant.Request, without grant.Rules) {
	if list == "approvals" {
		entry, rules.Approvals = rules.Approvals[i].Request, slices.Concat(rules.Approvals[:i], rules.Approvals[i+1:])
	} else {
		entry, rules.Denials = rules.Denials[i].Request, slices.Concat(rules.Denials[:i], rules.Denials[i+1:])
	}
	return entry, rules
}

// effectOfRemoval asks the product's rules, because the kind of entry does not tell. For example, an expired
// approval is all that keeps an access out of a plan that needs no approval.
func effectOfRemoval(with, without grant.Rules, r grant.Request, now time.Time) string {
	if earlier, ok := without.ModelApproval(r.Namespace, r.Name); ok && earlier.Plan != r.Plan {
		return fmt.Sprintf("the access's approval of plan %q counts", earlier.Plan)
	}
	switch before, after := with.Answer(r, now), without.Answer(r, now); {
	case !slices.ContainsFunc(with.Plans, func(p grant.Plan) bool { return p.Name == r.Plan }):
		// Only the access's Subscription or ApiKey records whether a removed plan needed approval.
		return "an access that still has this removed plan may lose it, or get it back"
	case before.Refusal == "" && after.Refusal != "":
		return "the access loses the plan, and its token or key stops working"
	case before.Refusal != "" && after.Refusal == "":
		return "the access gets the plan, and an ended token or key works again"
	case after.Refusal != "":
		return "the access is still refused, for the reason " + after.Refusal
	case before.Until != after.Until:
		return "the access keeps the plan beyond " + string(before.Until)
	}
	return "the access keeps the plan"
}
