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
	"crypto/sha256"
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

const (
	// labelInUse is Crossplane's label on a resource that has a Usage.
	labelInUse = "crossplane.io/in-use"
	// annotationDetails has a Usage's reason. Crossplane would add it with a write of its own,
	// which reconciles the access once more.
	annotationDetails = "crossplane.io/usage-details"
)

// usage blocks the product's deletion while the Subscription exists, because the gateway
// deletes subscriptions together with their API. The using resource is the Subscription, or the
// ApiKey: in a foreground deletion, the APIAccess and its Usage would wait for each other.
//
// The product counts its accesses by these Usages, which change far less often than Subscriptions.
func (c accessFacts) usage(t target, p permission, usingKind string) map[string]any {
	reason := fmt.Sprintf("APIAccess %q is an access to it; have that deleted first", c.Name)
	return map[string]any{
		"apiVersion": usageAPIVersion,
		"kind":       usageKind,
		"metadata": map[string]any{
			"name":        usageName(c.CompositeName, t.Product.Name),
			"namespace":   c.Namespace,
			"labels":      map[string]any{LabelProduct: t.Product.Name, LabelProductNamespace: cmp.Or(t.Product.Namespace, c.Namespace)},
			"annotations": nonEmpty(map[string]string{AnnotationAccess: c.Name, AnnotationAPI: t.API, AnnotationPlan: t.Plan, AnnotationWithheld: p.Withheld, annotationDetails: reason}),
		},
		"spec": map[string]any{
			"of": usedProduct(t.Product),
			"by": map[string]any{
				"apiVersion":       v1alpha1.SchemeGroupVersion.String(),
				"kind":             usingKind,
				"resourceSelector": map[string]any{"matchControllerRef": true},
			},
			"reason": reason,
		},
	}
}

// protect composes the Usage that goes with the Subscription or ApiKey of this composition name.
//
// The message of the access's condition Ready lists the unready resources, and each new message takes
// up to three writes. So a Usage that exists counts as ready while the Subscription or ApiKey keeps the
// access unready. It also does once the product has labelInUse, since Crossplane's webhook then honours it.
func (c accessFacts) protect(v *decision, t target, p permission, using string) {
	name, product := prefixUsage+t.Product.Name, c.productOf(t)
	observed, user := c.Observed[name], v.Composed[using]
	exists := observed != nil && observed.Object.GetDeletionTimestamp() == nil
	v.Composed[name] = desiredResource{
		Object: c.usage(t, p, text(user.Object, "kind")),
		Ready:  isReady(observed) || exists && (!user.Ready || product != nil && product.InUse),
	}
}

// usedProduct returns the spec.of of a Usage.
func usedProduct(ref productRef) map[string]any {
	resourceRef := map[string]any{"name": ref.Name}
	if ref.Namespace != "" {
		resourceRef["namespace"] = ref.Namespace
	}
	return map[string]any{"apiVersion": Group + "/" + Version, "kind": kindProduct, "resourceRef": resourceRef}
}

// usageName names the access, because Crossplane shows the name when it refuses to delete the
// product. The name differs by product: a deleted Usage lingers, and a new Usage applied under
// its name would be deleted with it.
func usageName(composite, product string) string {
	sum := sha256.Sum256([]byte(product))
	return fmt.Sprintf("apiaccess-%s-%x", composite, sum[:4])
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
			"annotations": nonEmpty(map[string]string{AnnotationAccess: c.Name, AnnotationPlan: c.Spec.Plan, AnnotationPurpose: c.Spec.Purpose}),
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
