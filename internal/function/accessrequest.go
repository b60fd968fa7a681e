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

	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
)

// usedProduct returns the spec.of of a Usage.
func usedProduct(ref grant.Ref) map[string]any {
	resourceRef := map[string]any{"name": ref.Name}
	if ref.Namespace != "" {
		resourceRef["namespace"] = ref.Namespace
	}
	return map[string]any{"apiVersion": compositeAPIVersion, "kind": grant.KindProduct, "resourceRef": resourceRef}
}

// request returns the Usage that tells the product about an access that waits for approval. Teams cannot write
// Usages, so they cannot forge a request. The product can also watch these Usages without watching every access.
func (c accessFacts) request() (name string, object map[string]any) {
	ref := c.Spec.ProductRef
	namespace := cmp.Or(ref.Namespace, c.Namespace)
	// Leave the plan out of the composition name. A change of plan would otherwise drop the old Usage, and
	// Crossplane keeps a dropped Usage until its using resource is gone.
	return fmt.Sprintf("%s%s/%s", prefixRequest, namespace, ref.Name), map[string]any{
		"apiVersion": usageAPIVersion,
		"kind":       usageKind,
		"metadata": map[string]any{
			"namespace":   c.Namespace,
			"labels":      map[string]any{LabelRequestedProduct: ref.Name, grant.LabelProductNamespace: namespace},
			"annotations": nonEmpty(map[string]string{grant.AnnotationAccess: c.Name, grant.AnnotationPlan: c.Spec.Plan, AnnotationPurpose: c.Spec.Purpose}),
		},
		"spec": map[string]any{
			"of": usedProduct(ref),
			// A Usage across namespaces needs a using resource. Select the ConfigMap that showCause
			// composes, the only other resource that a waiting access is sure to have.
			"by":     map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "resourceSelector": map[string]any{"matchControllerRef": true}},
			"reason": fmt.Sprintf("APIAccess %q waits for approval; delete that APIAccess first, or stop allowing its namespace", c.Name),
		},
	}
}
