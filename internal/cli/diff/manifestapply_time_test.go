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

package diff

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func TestStoredTimeAfterTheYear9999StaysReadable(t *testing.T) {
	stored := &gatewayv1alpha1.Subscription{}
	stored.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "{}"}
	stored.Spec.ExpiresAt = new(metav1.Date(9999, time.December, 31, 23, 59, 59, 0, time.FixedZone("", -5*60*60)))
	object, err := applied(stored, fields{})
	if got := (&gatewayv1alpha1.Subscription{}); err != nil || !decode(object, got) || got.Spec.ExpiresAt.UTC().Year() != 9999 {
		t.Errorf("got %v and error %v", object, err)
	}
}
