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
	"cmp"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// belowConfigs takes out the resources that fail only because their provider config cannot reach or log in to its
// gateway, and returns them by that config. One wrong password then gives one finding.
func belowConfigs(failures []failure) (rest []failure, users map[Object][]Object) {
	unusable, configOfAccess := map[Object]bool{}, map[Object]Object{}
	for _, f := range failures {
		// A provider config that is full or being deleted still works, so it explains no failed request.
		if f.rank == gatewayUnusable && f.reason != string(v1alpha1.ReasonGatewayFull) && f.reason != string(xpv2.ReasonDeleting) {
			unusable[f.object] = true
		}
		configOfAccess[f.access] = f.config
	}
	users = map[Object][]Object{}
	for _, f := range failures {
		config := cmp.Or(f.config, configOfAccess[f.object])
		// A pending withdrawal keeps its own finding, which comes first.
		if !unusable[config] || f.reason != string(gatewayv1alpha1.ReasonGatewayUnavailable) || f.rank == accessNotEnded {
			rest = append(rest, f)
			continue
		}
		f.object.Parent = "affected by " + string(config.Kind) + "/" + config.Name
		users[config] = append(users[config], f.object)
	}
	return rest, users
}

// configOf returns the provider config that a managed resource or a product names. Other kinds name none.
func configOf(o *unstructured.Unstructured) Object {
	ref, _, _ := unstructured.NestedStringMap(o.Object, "spec", "providerConfigRef")
	if ref == nil && o.GroupVersionKind().Group != gatewayv1alpha1.Group && o.GetKind() != grant.KindProduct {
		return Object{}
	}
	config := Object{Kind: gateway.Kind(cmp.Or(ref["kind"], v1alpha1.ClusterProviderConfigKind)), Name: cmp.Or(ref["name"], connect.DefaultConfig)}
	if config.Kind == v1alpha1.ProviderConfigKind {
		config.Namespace = o.GetNamespace()
	}
	return config
}

func accessOf(o *unstructured.Unstructured) Object {
	access, _, _ := grant.AccessOf(o)
	return Object{Kind: grant.KindAccess, Namespace: access.Namespace, Name: access.Name}
}

// hasRefusedLogin reports whether a finding already says that the gateway refuses the login of a provider config.
func (r *Report) hasRefusedLogin(config connection.Ref) bool {
	return slices.Contains(r.refusedLogins, Object{Kind: gateway.Kind(config.Kind), Namespace: config.Namespace, Name: config.Name})
}
