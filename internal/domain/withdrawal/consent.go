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

package withdrawal

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// DeletesCredentials reports whether the deletion of an artifact or a Subscription may destroy credentials that nobody can create again.
func DeletesCredentials(mg metav1.Object) bool {
	return mg.GetAnnotations()[v1alpha1.AnnotationDeleteCredentials] == "true"
}

// CheckDeleteCredentials returns an error if the annotation delete-credentials has a value that means neither yes nor no.
func CheckDeleteCredentials(mg metav1.Object) error {
	if value, isSet := mg.GetAnnotations()[v1alpha1.AnnotationDeleteCredentials]; isSet && value != "true" && value != "false" {
		return fmt.Errorf(`the annotation %s is %.40q; set it to "true" or "false", or remove it`, v1alpha1.AnnotationDeleteCredentials, value)
	}
	return nil
}

// IsKept reports whether the API of a product goes on serving its callers after its RestApi is deleted.
func IsKept(api metav1.Object) bool { return grant.KeepsWhileUsed(api) && !DeletesCredentials(api) }
