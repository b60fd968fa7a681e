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

package doctor

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential/credentialtest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
)

// A team deletes its access while the provider cannot use the gateway.
//
// contract: G9, R17
func TestDeletedAccessOfATeam(t *testing.T) {
	const notEnded, unknown = "Error [resources]: access has not ended: ", `Not checked [resources]: whether the tokens and keys of deleted accesses in the namespace "default" have ended: `
	getter := credentialtest.Team("default")
	// Kubernetes' role edit also lists Secrets.
	editor := func(verb, kind, namespace string) bool {
		return getter(verb, kind, namespace) || kind == "Secret" && namespace == "default"
	}
	terminate := func(mg v1alpha1.Managed) {
		mg.SetDeletionTimestamp(new(metav1.Now()))
		mg.SetFinalizers([]string{"finalizer.managedresource.crossplane.io"})
	}
	for name, tc := range map[string]struct {
		change func(v1alpha1.Managed)
		// access is the spec of the access, or nil if that is gone.
		access             map[string]any
		noHolder, noSecret bool
		role               credentialtest.Role
		code               int
		want               string
	}{
		"Terminating":    {change: terminate, code: 1, want: "although the resource is being deleted"},
		"NotCollected":   {code: 1, want: notEnded},
		"CreatedAgain":   {change: terminate, access: map[string]any{}, code: 1, want: notEnded},
		"Suspended":      {access: map[string]any{"suspended": true}, code: 1, want: "APIAccess/jukebox in default"},
		"Orphaned":       {change: func(mg v1alpha1.Managed) { mg.SetOwnerReferences(nil) }, code: 1, want: reasonUnowned},
		"InUse":          {access: map[string]any{}, want: "No findings"},
		"Gone":           {noHolder: true, want: "No findings"},
		"SecretIsGone":   {change: terminate, noSecret: true, want: "Not checked [resources]: a deleted access whose Secret"},
		"SecretsHidden":  {change: terminate, role: getter, want: unknown + "you may not list the Secrets"},
		"ResourceHidden": {change: terminate, role: func(v, kind, n string) bool { return v != "get" && editor(v, kind, n) }, want: unknown + "you may not read these resources"},
	} {
		s, k := approvedHolders()
		for kind, holder := range map[string]v1alpha1.Managed{v1alpha1.SubscriptionKind: s, v1alpha1.ApiKeyKind: k} {
			t.Run(name+"/"+kind, func(t *testing.T) {
				var objects []client.Object
				if tc.change != nil {
					tc.change(holder)
				}
				if !tc.noHolder {
					objects = append(objects, holder)
				}
				if owner := metav1.NewControllerRef(holder, v1alpha1.SchemeGroupVersion.WithKind(kind)); !tc.noSecret {
					objects = append(objects, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "jukebox", OwnerReferences: []metav1.OwnerReference{*owner}}})
				}
				if tc.access != nil {
					access := &unstructured.Unstructured{Object: map[string]any{
						"metadata": map[string]any{"namespace": "default", "name": "jukebox"}, "spec": tc.access, "status": map[string]any{"secret": map[string]any{"name": "jukebox"}},
					}}
					access.SetGroupVersionKind(credential.AccessKind)
					objects = append(objects, access)
				}
				role := tc.role
				if role == nil {
					role = editor
				}
				cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(objects...).Build()
				got := clitest.Run[Command](t, clitest.Options{Cluster: credentialtest.As(cluster, role)}, "-n", "default")
				if got.Code != tc.code || !strings.Contains(got.Stdout, tc.want) || strings.Count(got.Stdout, "the gateway may still") > 1 {
					t.Errorf("want exit code %d with %q, got %+v", tc.code, tc.want, got)
				}
			})
		}
	}
}
