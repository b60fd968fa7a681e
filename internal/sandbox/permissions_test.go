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

package sandbox

import (
	"context"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
)

// Whatever Crossplane names the provider's ServiceAccount, it may read products and namespaces, and
// may not change them. A team's ServiceAccount gains nothing.
func TestGrantProducts(t *testing.T) {
	plane, err := controlplane.Start(t.Context(), controlplane.Options{NoControllers: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(plane.Stop)
	if err := (&Sandbox{ControlPlane: plane}).grantProducts(t.Context()); err != nil {
		t.Fatal(err)
	}
	kube, err := client.New(plane.RESTConfig(), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for resource, group := range map[string]string{"apiproducts": "access.apiplatform.crossplane.io", "namespaces": ""} {
		may := func(namespace, verb string) bool {
			review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
				User: "system:serviceaccount:" + namespace + ":provider-0123abcd", Groups: []string{"system:serviceaccounts:" + namespace},
				ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: verb, Group: group, Resource: resource},
			}}
			if err := kube.Create(t.Context(), review); err != nil {
				t.Fatal(err)
			}
			return review.Status.Allowed
		}
		// The API server authorizes from a cache.
		if err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, 10*time.Second, true, func(context.Context) (bool, error) {
			return may(Namespace, "get") && may(Namespace, "list") && may(Namespace, "watch"), nil
		}); err != nil {
			t.Errorf("the provider may not read %s: %v", resource, err)
		}
		if may(Namespace, "patch") {
			t.Errorf("the provider may change %s", resource)
		}
		if may("shop", "list") {
			t.Errorf("a team may list %s", resource)
		}
	}
}
