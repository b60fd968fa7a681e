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
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func TestMisprefixedAnnotations(t *testing.T) {
	const token, leaked, rotate = "a-pasted-token", v1alpha1.AnnotationLeaked, v1alpha1.AnnotationRotateToken
	for name, tc := range map[string]struct {
		mg          resource.Managed
		annotations map[string]string
		// want is the annotation that the warning recommends, or empty for no warning.
		want string
	}{
		"BareLeak":         {&v1alpha1.Subscription{}, map[string]string{"leaked": token}, leaked},
		"BareRotation":     {&v1alpha1.ApiKey{}, map[string]string{"rotate-token": token}, rotate},
		"ConfigPrefix":     {&v1alpha1.ApiKey{}, map[string]string{"apiplatform.crossplane.io/leaked": token}, leaked},
		"CrossplanePrefix": {&v1alpha1.Subscription{}, map[string]string{"crossplane.io/rotate-token": token}, rotate},
		"SecondLeak":       {&v1alpha1.Subscription{}, map[string]string{"leaked": token, leaked: "earlier"}, leaked},
		"Corrected":        {&v1alpha1.Subscription{}, map[string]string{"leaked": token, leaked: token}, ""},
		"Correct":          {&v1alpha1.Subscription{}, map[string]string{leaked: token, rotate: token}, ""},
		"OfAnotherTool":    {&v1alpha1.Subscription{}, map[string]string{"example.org/leaked": token}, ""},
		"NoCredential":     {&v1alpha1.RestApi{}, map[string]string{"leaked": token}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			tc.mg.SetAnnotations(tc.annotations)
			for status, warns := range map[corev1.ConditionStatus]xpv2.ConditionType{
				corev1.ConditionTrue: v1alpha1.TypeApplied, corev1.ConditionFalse: xpv2.TypeSynced, corev1.ConditionUnknown: xpv2.TypeSynced,
			} {
				tc.mg.SetConditions(xpv2.ReconcileSuccess(), xpv2.Condition{Type: v1alpha1.TypeApplied, Status: status})
				noteIgnoredAnnotations(tc.mg)
				noteIgnoredAnnotations(tc.mg)
				switch got := tc.mg.GetCondition(warns).Message; {
				case strings.Contains(got, token):
					t.Errorf("%s quotes the value: %q", warns, got)
				case tc.want == "" && got != "":
					t.Errorf("want no warning in %s, got %q", warns, got)
				case tc.want != "" && strings.Count(got, tc.want) != 1:
					t.Errorf("want %s to name %s once, got %q", warns, tc.want, got)
				}
			}
		})
	}
}
