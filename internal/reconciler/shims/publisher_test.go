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

package shims

import (
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// The runtime's publisher of connection details does nothing at all.
//
// contract: S27, A10
func TestPublisherIsIdle(t *testing.T) {
	s := fakeapi.New(t, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "taken"}, Data: map[string][]byte{"token": []byte("theirs")}})
	p := managed.NewAPILocalSecretPublisher(runtimeClient(s), s.Scheme())
	for name, details := range map[string]managed.ConnectionDetails{"None": nil, "Empty": {}, "Some": {"token": []byte("x")}} {
		for _, secret := range []string{"", "new", "taken"} {
			o := fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) {
				if secret != "" {
					o.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: secret}
				}
			})
			published, err := p.PublishConnection(t.Context(), o, details)
			if err != nil || published {
				t.Errorf("%s/%s: published %t, error %v", name, secret, published, err)
			}
			if err := p.UnpublishConnection(t.Context(), o, details); err != nil {
				t.Errorf("%s/%s: %v", name, secret, err)
			}
		}
	}
	if diff := cmp.Diff(map[string]int{}, s.Calls); diff != "" {
		t.Errorf("calls: -want, +got:\n%s", diff)
	}
	// All else is read as ever.
	if err := runtimeClient(s).Get(t.Context(), types.NamespacedName{Namespace: "ns", Name: "s"}, &gatewayv1alpha1.Subscription{}); !kerrors.IsNotFound(err) {
		t.Errorf("other kinds are passed on: %v", err)
	}
}
