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
	"path"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// noteIgnoredAnnotations adds a warning to a condition for each annotation that would be ignored in silence.
// The next reconcile sets that condition anew, which drops a warning that no longer holds.
func noteIgnoredAnnotations(mg resource.Managed) {
	for _, note := range ignoredAnnotations(mg) {
		c := mg.GetCondition(v1alpha1.TypeApplied)
		if c.Status != corev1.ConditionTrue {
			// A note would make the problem in Applied look new at each reconcile, so that a long wait
			// would never get its Warning event.
			c = mg.GetCondition(xpv2.TypeSynced)
		}
		if c.Status != corev1.ConditionUnknown && !strings.Contains(c.Message, note) {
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
	switch mg.(type) {
	case *v1alpha1.Subscription, *v1alpha1.ApiKey:
		notes = append(notes, misprefixedAnnotations(mg.GetAnnotations())...)
	}
	return notes
}

// misprefixedAnnotations never quotes a value, because a user may have pasted the leaked token itself.
func misprefixedAnnotations(annotations map[string]string) (notes []string) {
	for key, value := range annotations {
		prefix, name := path.Split(key)
		if prefix != "" && !strings.HasSuffix(prefix, "crossplane.io/") {
			continue // The annotation may be meant for another tool.
		}
		for _, correct := range []string{v1alpha1.AnnotationLeaked, v1alpha1.AnnotationRotateToken, v1alpha1.AnnotationTokenBelongsTo} {
			if name == path.Base(correct) && value != "" && value != annotations[correct] {
				notes = append(notes, fmt.Sprintf("the annotation %s is ignored; rename it to %s, or remove it", key, correct))
			}
		}
	}
	slices.Sort(notes) // Another order would cause a status write.
	return notes
}
