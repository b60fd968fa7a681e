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

package scheduling

import (
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// noteIgnoredAnnotations adds a warning to a true Applied for each annotation whose value the runtime
// silently ignores. The next observation sets Applied anew, which drops a warning that no longer holds.
func noteIgnoredAnnotations(mg resource.Managed) {
	for _, note := range ignoredAnnotations(mg) {
		if c := mg.GetCondition(v1alpha1.TypeApplied); c.Status == corev1.ConditionTrue && !strings.Contains(c.Message, note) {
			mg.SetConditions(c.WithMessage(conditions.JoinNotes(c.Message, note)))
		}
	}
}

func ignoredAnnotations(mg resource.Managed) (notes []string) {
	_, valid := meta.GetPollInterval(mg)
	if value, set := mg.GetAnnotations()[meta.AnnotationKeyPollInterval]; set && !valid {
		notes = append(notes, fmt.Sprintf("the annotation %s is ignored, because %.40q is not a positive duration; set a number with a unit, such as 30s or 5m, or remove the annotation",
			meta.AnnotationKeyPollInterval, value))
	}
	if value := mg.GetAnnotations()[meta.AnnotationKeyReconciliationPaused]; value != "" && !meta.IsPaused(mg) && !strings.EqualFold(value, "false") {
		notes = append(notes, fmt.Sprintf(`the annotation %s is %.40q, which does not pause the resource; set it to "true", or remove the annotation`,
			meta.AnnotationKeyReconciliationPaused, value))
	}
	return notes
}
