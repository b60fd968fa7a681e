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

package function

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// approvalManual is the approval of a plan that the product's owner grants to each access.
const approvalManual = "Manual"

// needsLabels reports whether a selector needs more than a namespace's name. Only then must
// Crossplane read Namespaces, which it may not do by default.
func needsLabels(s *metav1.LabelSelector) bool {
	if s == nil {
		return false
	}
	for key := range s.MatchLabels {
		if key != corev1.LabelMetadataName {
			return true
		}
	}
	return slices.ContainsFunc(s.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool { return r.Key != corev1.LabelMetadataName })
}

// allows reports whether a product's selector matches a namespace's labels. Unlike Kubernetes'
// selectors it cannot fail, so that one misspelt value does not suspend every namespace.
func allows(s *metav1.LabelSelector, labels map[string]string) bool {
	if s == nil {
		return false
	}
	for key, want := range s.MatchLabels {
		if got, ok := labels[key]; !ok || got != want {
			return false
		}
	}
	for _, r := range s.MatchExpressions {
		value, exists := labels[r.Key]
		in := exists && slices.Contains(r.Values, value)
		if !map[metav1.LabelSelectorOperator]bool{
			metav1.LabelSelectorOpIn: in, metav1.LabelSelectorOpNotIn: !in,
			metav1.LabelSelectorOpExists: exists, metav1.LabelSelectorOpDoesNotExist: !exists,
		}[r.Operator] {
			return false
		}
	}
	return true
}

// plan returns the plan of this name, if the product offers it.
func (s productSpec) plan(name string) (productPlan, bool) {
	if i := slices.IndexFunc(s.Plans, func(p productPlan) bool { return p.Name == name }); i >= 0 {
		return s.Plans[i], true
	}
	return productPlan{}, false
}

func (s productSpec) hasManualPlan() bool {
	return slices.ContainsFunc(s.Plans, func(p productPlan) bool { return p.Approval == approvalManual })
}

// needsApproval reports whether the product offers the plan only with this approval, and has not given it.
func (s productSpec) needsApproval(a approval) bool {
	p, _ := s.plan(a.Plan)
	return p.Approval == approvalManual && !slices.Contains(s.Approvals, a)
}

// approvalOf returns the approval that this access needs for a plan.
func (c accessFacts) approvalOf(plan string) approval {
	return approval{Namespace: c.Namespace, Name: c.Name, Plan: plan}
}

// howToApprove says who has to do what for an approval.
func howToApprove(product productRef, a approval) string {
	return fmt.Sprintf("the owner of APIProduct %s has to add {namespace: %s, name: %s, plan: %s} to its spec.approvals", product, a.Namespace, a.Name, a.Plan)
}

// A permission is a product's decision about an existing Subscription.
type permission struct {
	// Withheld is the reason why the product suspends the Subscription, or empty.
	Withheld string
	// Message explains Withheld. It is empty if the decision is an earlier one that stands.
	Message string
	// ManualPlans are the Subscription's plans that need approval.
	ManualPlans []string
}

// decidePermission decides whether the target's product suspends the Subscription. Removing the
// product, or a plan that needed approval, must not end a suspension, so the Subscription
// records the suspension and its Manual plans in annotations.
func (c accessFacts) decidePermission(t target, sub *resource) permission {
	var earlier permission
	if sub != nil {
		annotations := sub.Object.GetAnnotations()
		earlier = permission{Withheld: annotations[AnnotationWithheld], ManualPlans: strings.Fields(annotations[AnnotationManualPlans])}
	}
	of := c.productOf(t)
	switch {
	case of == nil:
		return earlier
	case of.Excluded:
		return permission{Withheld: reasonNamespaceNotAllowed, ManualPlans: earlier.ManualPlans, Message: fmt.Sprintf(
			"this access is suspended, because APIProduct %s no longer allows namespace %q; it comes back with the same token once the product's owner allows the namespace in spec.allowedNamespaces", t.Product, c.Namespace)}
	}

	var p permission
	// The gateway keeps the earlier plan until a change is applied, which a legacy gateway may refuse.
	for _, name := range slices.Compact([]string{t.Plan, cmp.Or(c.appliedPlan(sub).Name, t.Plan)}) {
		plan, offered := of.Spec.plan(name)
		if offered && plan.Approval != approvalManual || !offered && !slices.Contains(earlier.ManualPlans, name) {
			continue
		}
		p.ManualPlans = append(p.ManualPlans, name)
		if a := c.approvalOf(name); p.Withheld == "" && !slices.Contains(of.Spec.Approvals, a) {
			p.Withheld = reasonApprovalWithdrawn
			p.Message = fmt.Sprintf("this access is suspended, because it has no approval for plan %q; %s, or the access has to move to another plan", name, howToApprove(t.Product, a))
		}
	}
	return p
}

// request tells the product about an access that waits for approval. It is a Usage, because
// teams cannot write those, and because the product can then watch the waiting accesses alone.
func (c accessFacts) request() (name string, object map[string]any) {
	ref := c.Spec.ProductRef
	namespace := cmp.Or(ref.Namespace, c.Namespace)
	// The name has no plan: a Usage that is dropped stays until its using resource is gone.
	return fmt.Sprintf("%s%s/%s", prefixRequest, namespace, ref.Name), map[string]any{
		"apiVersion": usageAPIVersion,
		"kind":       usageKind,
		"metadata": map[string]any{
			"namespace":   c.Namespace,
			"labels":      map[string]any{LabelRequestedProduct: ref.Name, LabelProductNamespace: namespace},
			"annotations": map[string]any{AnnotationAccess: c.Name, AnnotationPlan: c.Spec.Plan},
		},
		"spec": map[string]any{
			"of": usedProduct(ref),
			// A Usage across namespaces needs a using resource. A waiting access always has the
			// ConfigMap of showCause, and perhaps nothing else.
			"by":     map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "resourceSelector": map[string]any{"matchControllerRef": true}},
			"reason": fmt.Sprintf("APIAccess %q waits for approval; delete that APIAccess first, or stop allowing its namespace", c.Name),
		},
	}
}
