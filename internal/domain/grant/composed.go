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

package grant

import (
	"cmp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The API group of APIProduct and APIAccess, as package/configuration defines it.
const (
	Group       = "access.apiplatform.crossplane.io"
	Version     = "v1alpha1"
	KindProduct = "APIProduct"
	KindAccess  = "APIAccess"
	// Products is the resource of KindProduct.
	Products = "apiproducts"

	// LegacyGroup has the claim, whose kind is KindAccess too, and its cluster-scoped composite resource.
	LegacyGroup      = "legacy.apiplatform.crossplane.io"
	KindLegacyAccess = "XAPIAccess"
)

// Labels and annotations of the Subscription or ApiKey of an access. Teams cannot write them.
const (
	// LabelProduct names the product, also on the product's own resources. LabelProductNamespace is
	// set if the product is in another namespace.
	LabelProduct          = Group + "/product"
	LabelProductNamespace = Group + "/product-namespace"

	// AnnotationAccess names the APIAccess or the claim.
	AnnotationAccess = Group + "/access"
	// AnnotationAPI and AnnotationPlan have the names in the product.
	AnnotationAPI  = Group + "/api"
	AnnotationPlan = Group + "/plan"

	// These record the function's last Permission, which outlasts the product, the API and the plan.
	AnnotationWithheld      = Group + "/withheld"
	AnnotationManualPlans   = Group + "/manual-plans"
	AnnotationApprovedUntil = Group + "/approved-until"
	AnnotationSunset        = Group + "/sunset"
)

// AnnotationKeepWhileUsed is on the RestApi of a product, if the API may have callers of whom the cluster knows nothing.
// The provider then deletes the API only once the gateway has no subscription or key for it. Until then, another
// RestApi of the namespace that has the same handle can take the API over.
const AnnotationKeepWhileUsed = Group + "/keep-while-used"

// KeepsWhileUsed reports whether a RestApi has AnnotationKeepWhileUsed.
func KeepsWhileUsed(api metav1.Object) bool {
	return api.GetAnnotations()[AnnotationKeepWhileUsed] == "true"
}

// Crossplane's labels on a composed resource.
const (
	labelClaim     = "crossplane.io/claim-name"
	labelComposite = "crossplane.io/composite"
)

// AccessOf returns the access for which a Subscription or ApiKey was composed, and the plan in its
// spec. It returns false for any other resource.
func AccessOf(o metav1.Object) (a Access, plan string, ok bool) {
	labels, annotations := o.GetLabels(), o.GetAnnotations()
	a = Access{
		Product:   Ref{Name: labels[LabelProduct], Namespace: labels[LabelProductNamespace]},
		Namespace: o.GetNamespace(), Name: annotations[AnnotationAccess], API: annotations[AnnotationAPI],
	}
	// Earlier releases did not set the annotation. The owner goes before the labels, which Crossplane
	// copies from the team's APIAccess.
	if owner := metav1.GetControllerOfNoCopy(o); owner != nil && owner.Kind == KindAccess {
		a.Name = cmp.Or(a.Name, owner.Name)
	}
	a.Name, plan = cmp.Or(a.Name, labels[labelClaim], labels[labelComposite]), annotations[AnnotationPlan]
	return a, plan, a.Product.Name != "" && a.Name != "" && plan != ""
}

// IsOfClaim reports whether a resource was composed for a claim, and not for an APIAccess.
func IsOfClaim(o metav1.Object) bool {
	if owner := metav1.GetControllerOfNoCopy(o); owner != nil {
		// Prefer the owner reference to the label: a team can set labels on its APIAccess, and Crossplane copies them.
		return owner.Kind != KindAccess
	}
	// A restore removes the owner reference. The label may name the claim of a composite around an APIAccess.
	access, _, _ := AccessOf(o)
	return access.Name != "" && o.GetLabels()[labelClaim] == access.Name
}

// Recorded returns the permission in the annotations of a Subscription or ApiKey.
func Recorded(annotations map[string]string) Permission {
	return Permission{
		Withheld: annotations[AnnotationWithheld], ManualPlans: strings.Fields(annotations[AnnotationManualPlans]),
		ApprovedUntil: ParseInstant(annotations[AnnotationApprovedUntil]), Sunset: ParseInstant(annotations[AnnotationSunset]),
	}
}

// Annotations returns the annotations that record a permission.
func (p Permission) Annotations() map[string]string {
	return map[string]string{
		AnnotationWithheld: p.Withheld, AnnotationManualPlans: strings.Join(p.ManualPlans, " "),
		AnnotationApprovedUntil: string(p.ApprovedUntil), AnnotationSunset: string(p.Sunset),
	}
}
