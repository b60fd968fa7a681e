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

package main

import (
	"io/fs"
	"reflect"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/crossplane-contrib/provider-apiplatform/hack/definitions"
)

// others is the place of the kinds that order does not name.
const others = "*"

// order of the kinds in the index. Those that it does not name are sorted by file name.
var order = []string{"RestApi", "SubscriptionPlan", "Subscription", "ManagedSecret", "Mcp", "LlmProviderTemplate", "LlmProvider", "LlmProxy", others, "ApiKey", "Certificate", "ProviderConfig", "ClusterProviderConfig", "APIProduct", "APIAccess", "ProviderConfigUsage"}

// A definition is a CRD or an XRD. The two share the fields that the pages need.
type definition struct {
	Kind string `json:"kind"`
	Spec struct {
		apiextensionsv1.CustomResourceDefinitionSpec `json:",inline"`

		ClaimNames *apiextensionsv1.CustomResourceDefinitionNames `json:"claimNames"`
	} `json:"spec"`
}

// A kind has one page of the reference.
type kind struct {
	name, apiVersion, scope string
	shortNames              []string
	managed, composite      bool
	// claimAPIVersion is set if a claim has the same kind and fields.
	claimAPIVersion string
	schema          *apiextensionsv1.JSONSchemaProps
	example         example
	guide           string
}

// read the kinds that the CRDs and the configuration's XRDs define, in the order of the index.
func read(repository fs.FS) ([]*kind, error) {
	all, err := definitions.Read[definition](repository)
	if err != nil {
		return nil, err
	}
	return kindsOf(all)
}

// withoutSpecRules leaves out the rules of a spec, of which a claim has more than its composite kind.
func withoutSpecRules(schema *apiextensionsv1.JSONSchemaProps) *apiextensionsv1.JSONSchemaProps {
	schema = schema.DeepCopy()
	if spec, ok := schema.Properties["spec"]; ok {
		spec.XValidations = nil
		schema.Properties["spec"] = spec
	}
	return schema
}

// kindsOf returns the kinds of the definitions. A claim gets no page of its own, so it
// must have the same fields as the composite kind of its name.
func kindsOf(all []definition) ([]*kind, error) {
	var kinds, claims []*kind
	for _, d := range all {
		names := d.Spec.Names
		for _, v := range d.Spec.Versions {
			if v.Schema == nil || v.Schema.OpenAPIV3Schema == nil {
				return nil, errors.Errorf("version %s of %s has no schema", v.Name, names.Kind)
			}
			k := &kind{
				name: names.Kind, apiVersion: d.Spec.Group + "/" + v.Name, scope: string(d.Spec.Scope), shortNames: names.ShortNames,
				managed: slices.Contains(names.Categories, "managed"), composite: d.Kind == "CompositeResourceDefinition",
				schema: v.Schema.OpenAPIV3Schema,
			}
			if d.Spec.ClaimNames != nil {
				k.name = d.Spec.ClaimNames.Kind
				claims = append(claims, k)
				continue
			}
			kinds = append(kinds, k)
		}
	}
	for _, claim := range claims {
		k := find(kinds, claim.name)
		if k == nil || !reflect.DeepEqual(withoutSpecRules(k.schema), withoutSpecRules(claim.schema)) {
			return nil, errors.Errorf("no composite kind has the name and the fields of the claim %s", claim.name)
		}
		k.claimAPIVersion = claim.apiVersion
	}
	place := func(k *kind) int {
		if i := slices.Index(order, k.name); i >= 0 {
			return i
		}
		return slices.Index(order, others)
	}
	slices.SortStableFunc(kinds, func(a, b *kind) int { return place(a) - place(b) })
	return kinds, nil
}

func find(kinds []*kind, name string) *kind {
	if i := slices.IndexFunc(kinds, func(k *kind) bool { return k.name == name }); i >= 0 {
		return kinds[i]
	}
	return nil
}
