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

package kubestore

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
)

// IssuedFor returns the API for which the Secret's token was issued.
func (r RestoredSecret) IssuedFor() selection.Issued {
	if r.secret == nil {
		return selection.Issued{}
	}
	return selection.Issued{Handle: apiNameIn(r.secret), Address: r.secret.Annotations[v1alpha1.AnnotationAPIAddress]}
}

// OwnedByAnother reports whether another Subscription than cr controls the Secret.
func (r RestoredSecret) OwnedByAnother(cr *v1alpha1.Subscription) bool {
	return r.secret != nil && !r.Abandoned() && !metav1.IsControlledBy(r.secret, cr)
}
