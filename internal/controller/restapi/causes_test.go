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

package restapi_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func libraryAt(namespace, name, path string) *v1alpha1.RestApi {
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	api.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	api.Spec.ForProvider = v1alpha1.RestApiParameters{DisplayName: "Library", Version: "v1.0", Context: path, Operations: []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new("/")}}}
	api.Spec.ForProvider.Upstream.Main.URL = new("http://backend.example.com")
	return api
}

func TestTakenDisplayNameNamesOnlyANeighbour(t *testing.T) {
	holder := libraryAt("shop", "holder", "/taken")
	h := scenario.New(t, restapi.Kind, scenario.Options{Unrecorded: true}, holder)
	h.Settle(holder)
	// The provider refuses the taken route itself, and the gateway refuses the other API.
	for _, route := range []string{"taken", "free"} {
		for namespace, want := range map[string]string{"shop": `(the handle "holder", from RestApi "holder" in the same namespace)`, "bank": "(from another namespace or cluster)"} {
			api := libraryAt(namespace, namespace+route, "/"+route)
			h.Add(api)
			api, _ = h.Reconcile(api)
			if c := api.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonConflict || !strings.Contains(c.Message, want) {
				t.Errorf("%s: Applied is %s: %s", api.Name, c.Reason, c.Message)
			}
		}
	}
}

// The API moves to another product, while an access keeps it in the old one.
func TestConflictWithAProductNamesItsAccesses(t *testing.T) {
	holder := libraryAt("shop", "books.v1", "/taken")
	holder.Labels = map[string]string{grant.LabelProduct: "books"}
	h := scenario.New(t, restapi.Kind, scenario.Options{Unrecorded: true}, holder)
	h.Settle(holder)
	sameName, sameRoute, sameHandle := libraryAt("shop", "name.v1", "/taken"), libraryAt("shop", "route.v1", "/taken"), libraryAt("shop", "handle.v1", "/taken")
	sameRoute.Spec.ForProvider.DisplayName = "Other"
	meta.SetExternalName(sameHandle, holder.Name)
	for _, api := range []*v1alpha1.RestApi{sameName, sameRoute, sameHandle} {
		h.Add(api)
		api, _ = h.Reconcile(api)
		c := api.GetCondition(v1alpha1.TypeApplied)
		if !strings.Contains(c.Message, "kubectl apiplatform access list -n shop --product books --api v1") ||
			!strings.Contains(c.Message, `external-name to "books.v1", and then take API "v1" out of APIProduct "books". The API moves`) {
			t.Errorf("%s: Applied is %s: %s", api.Name, c.Reason, c.Message)
		}
	}
}

func TestConflictDoesNotBlameTheResourceItself(t *testing.T) {
	lost := libraryAt("shop", "library", "/library")
	meta.SetExternalName(lost, "old")
	h := scenario.New(t, restapi.Kind, scenario.Options{Unrecorded: true}, lost)
	lost = h.Settle(lost)
	lost.Finalizers = nil
	framework.Must(t, h.Kube.Update(t.Context(), lost))
	framework.Must(t, h.Kube.Delete(t.Context(), lost))

	// Without an external name, the resource would find the handle by itself.
	api := libraryAt("shop", "library", "/library")
	meta.SetExternalName(api, "new")
	h.Add(api)
	api, _ = h.Reconcile(api)
	const want = `(the handle "old", from an earlier RestApi of this name); set the annotation crossplane.io/external-name to that handle`
	if c := api.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonConflict || !strings.Contains(c.Message, want) {
		t.Errorf("Applied is %s: %s", c.Reason, c.Message)
	}
}

func TestRefusedUsageIsNoOutage(t *testing.T) {
	api := libraryAt("shop", "library", "/library")
	h := scenario.New(t, restapi.Kind, scenario.Options{Unrecorded: true}, api)
	allow := h.Intercept(interceptor.Funcs{Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
		return kerrors.NewForbidden(schema.GroupResource{Resource: "providerconfigusages"}, "usage", errors.New("exceeded quota"))
	}})
	api, _ = h.Reconcile(api)
	for _, want := range []string{"Kubernetes API server", "exceeded quota", "allow ProviderConfigUsages"} {
		if c := api.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonGatewayUnavailable || !strings.Contains(c.Message, want) {
			t.Errorf("Applied is %s: %s; want %q", c.Reason, c.Message, want)
		}
	}
	allow()
	h.Settle(api)
}
