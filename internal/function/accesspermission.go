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
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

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

// A permission is a product's decision about an existing Subscription or ApiKey.
type permission struct {
	// Withheld is the reason why the product suspends the access, or empty.
	Withheld string
	// Message explains Withheld. It is empty if the decision is an earlier one that stands.
	Message string
	// ManualPlans are the access's plans that need approval.
	ManualPlans []string
	// ApprovedUntil and Sunset end the access. The provider enforces them by its own clock.
	ApprovedUntil, Sunset instant
}

// recordedPermission returns the permission in the annotations of a Subscription or ApiKey.
func recordedPermission(r *resource) permission {
	if r == nil {
		return permission{}
	}
	a := r.Object.GetAnnotations()
	return permission{
		Withheld: a[AnnotationWithheld], ManualPlans: strings.Fields(a[AnnotationManualPlans]),
		ApprovedUntil: parseInstant(a[AnnotationApprovedUntil]), Sunset: parseInstant(a[AnnotationSunset]),
	}
}

// annotations record a permission, because removing the product, an API, or a plan that needed
// approval must not end a suspension.
func (p permission) annotations() map[string]string {
	return map[string]string{
		AnnotationWithheld: p.Withheld, AnnotationManualPlans: strings.Join(p.ManualPlans, " "),
		AnnotationApprovedUntil: string(p.ApprovedUntil), AnnotationSunset: string(p.Sunset),
	}
}

func (p permission) ends() instant { return earliest(p.ApprovedUntil, p.Sunset) }

// withhold suspends an access, unless there already is a reason.
func (p *permission) withhold(reason, why string) {
	if p.Withheld == "" {
		p.Withheld, p.Message = reason, "this access is suspended, because "+why
	}
}

// decidePermission decides whether, and until when, the target's product admits an access that has
// these plans.
func (c accessFacts) decidePermission(t target, earlier permission, plans ...string) permission {
	of := c.productOf(t)
	switch {
	case of == nil:
		return earlier
	case of.Excluded:
		earlier.Withheld = ""
		earlier.withhold(reasonNamespaceNotAllowed, fmt.Sprintf(
			"APIProduct %s no longer allows namespace %q; it comes back with the same token once the product's owner allows the namespace in spec.allowedNamespaces", t.Product, c.Namespace))
		return earlier
	}

	p := permission{Sunset: earlier.Sunset}
	if api, offered := of.Spec.api(t.API); offered {
		p.Sunset = api.Deprecation.sunset()
	}
	if p.Sunset.hasPassed(c.Now) {
		p.withhold(reasonSunset, retirement(t.API, of.Spec, p.Sunset, c.Now))
	}
	for _, name := range slices.Compact(plans) {
		plan, offered := of.Spec.plan(name)
		manual := plan.Approval == approvalManual || !offered && slices.Contains(earlier.ManualPlans, name)
		if manual {
			p.ManualPlans = append(p.ManualPlans, name)
		}
		a := of.Spec.answerTo(c.requestFor(name), manual, c.Now)
		p.ApprovedUntil = earliest(p.ApprovedUntil, a.Until)
		switch a.Refusal {
		case reasonApprovalPending:
			p.withhold(reasonApprovalWithdrawn, fmt.Sprintf("it has no approval for plan %q; %s, or the access has to move to another plan", name, a.howToApprove(t.Product, of.Spec)))
		case reasonApprovalExpired, reasonDenied:
			p.withhold(a.Refusal, a.explain(t.Product, of.Spec))
		}
	}
	return p
}

// withPermission returns the condition Accepted of an access, which a suspension by its product
// overrides.
func (c accessFacts) withPermission(accepted condition, t target, p permission) condition {
	if p.Message == "" {
		return accepted
	}
	if isAboutPlan := p.Withheld != reasonNamespaceNotAllowed && p.Withheld != reasonSunset; isAboutPlan && accepted.Status != isTrue && c.Spec.Plan != t.Plan {
		// The team has tried to move to another plan, and needs to know why that failed.
		p.Message += "; the move has not happened: " + accepted.Message
	}
	return notAccepted(p.Withheld, p.Message)
}

// expiry returns when an access ends, by its own spec or by its product's.
func (c accessFacts) expiry(p permission) instant {
	return earliest(parseInstant(c.Spec.ExpiresAt), p.ends())
}
