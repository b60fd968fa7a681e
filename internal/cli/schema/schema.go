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

// Package schema checks manifests against the provider's CRDs with the API server's own validation
// code, so that the plugin needs no cluster to know whether a manifest will be admitted.
package schema

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	metavalidation "k8s.io/apimachinery/pkg/api/validation"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	manifests "github.com/crossplane-contrib/provider-apiplatform/package"
)

// A Problem is a reason for the API server to refuse a manifest.
type Problem struct {
	// Field is a path such as spec.forProvider.operations[2].path, or "" for the whole object.
	Field string
	// Cause leaves out the field's value, which could be a secret.
	Cause string
}

func (p Problem) String() string {
	if p.Field == "" {
		return p.Cause
	}
	return p.Field + ": " + p.Cause
}

// A Kind is the schema of one kind.
type Kind struct {
	// Schema describes the whole object. Callers do not change it.
	Schema *structural.Structural

	name, apiVersion string

	values validation.SchemaValidator
	rules  func() *cel.Validator
}

var kinds = sync.OnceValue(func() map[string]*Kind {
	kinds := map[string]*Kind{}
	files, err := fs.Glob(manifests.CRDs, "crds/"+v1alpha1.Group+"_*.yaml")
	must(err)
	for _, file := range files {
		text, err := manifests.CRDs.ReadFile(file)
		must(err)
		var crd extv1.CustomResourceDefinition
		must(yaml.Unmarshal(text, &crd))
		kinds[crd.Spec.Names.Kind] = kindOf(&crd)
	}
	return kinds
})

func kindOf(crd *extv1.CustomResourceDefinition) *Kind {
	var props apiextensions.JSONSchemaProps
	err := extv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, &props, nil)
	must(err)
	k := &Kind{name: crd.Spec.Names.Kind, apiVersion: crd.Spec.Group + "/" + crd.Spec.Versions[0].Name}
	k.Schema, err = structural.NewStructural(&props)
	must(err)
	k.values, _, err = validation.NewSchemaValidator(&props)
	must(err)
	k.rules = sync.OnceValue(func() *cel.Validator { return cel.NewValidator(k.Schema, true, celconfig.PerCallLimit) })
	return k
}

// must is for errors that only a broken build can have, since the CRDs are embedded.
func must(err error) {
	if err != nil {
		panic(fmt.Errorf("cannot load the embedded CRDs: %w", err))
	}
}

// Of returns the schema of a managed resource kind, or nil for any other name.
func Of(kind string) *Kind { return kinds()[kind] }

// Check returns the problems of a managed resource, typed or unstructured, and leaves it unchanged.
func Check(ctx context.Context, manifest any) []Problem {
	var object map[string]any
	text, err := json.Marshal(manifest)
	if err == nil {
		err = utiljson.Unmarshal(text, &object)
	}
	if err != nil {
		return []Problem{{Cause: err.Error()}}
	}
	return Admit(ctx, object)
}

// Admit changes a new managed resource as the API server does: it removes status, unknown fields and
// nulls, and sets defaults. It returns the problems, sorted; as with kubectl, unknown fields are problems.
func Admit(ctx context.Context, object map[string]any) []Problem {
	name, _ := object["kind"].(string)
	k := Of(name)
	if k == nil {
		return []Problem{{"kind", "is not a kind of " + v1alpha1.Group}}
	}
	return k.Admit(ctx, object)
}

// Admit is the function Admit for an object of this kind.
func (k *Kind) Admit(ctx context.Context, object map[string]any) []Problem {
	if object["apiVersion"] != k.apiVersion {
		return []Problem{{"apiVersion", "must be " + k.apiVersion}}
	}
	delete(object, "status")
	meta, _, unknown, err := objectmeta.GetObjectMetaWithOptions(object, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	if err != nil {
		return []Problem{{"metadata", "names, labels and annotations must be text; put numbers and booleans in quotes"}}
	}
	if meta == nil {
		return []Problem{{"metadata.name", "is required"}}
	}
	unknown = append(unknown, pruning.PruneWithOptions(object, k.Schema, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})...)
	defaulting.PruneNonNullableNullsWithoutDefaults(object, k.Schema)
	defaulting.Default(object, k.Schema)

	errs := validation.ValidateCustomResource(nil, object, k.values)
	errs = append(errs, listtype.ValidateListSetsAndMaps(nil, k.Schema, object)...)
	// The rules assume that the types are right.
	if len(errs) == 0 {
		errs, _ = k.rules().Validate(ctx, nil, k.Schema, object, nil, celconfig.RuntimeCELCostBudget)
	}
	// kubectl supplies a missing namespace.
	errs = append(errs, metavalidation.ValidateObjectMeta(meta, meta.Namespace != "", metavalidation.NameIsDNSSubdomain, field.NewPath("metadata"))...)

	var problems []Problem
	for _, path := range unknown {
		problems = append(problems, Problem{path, "is not a field of " + k.name})
	}
	for _, err := range errs {
		problems = append(problems, k.problem(err))
	}
	slices.SortFunc(problems, func(a, b Problem) int { return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Cause, b.Cause)) })
	return slices.Compact(problems)
}

func (k *Kind) problem(err *field.Error) Problem {
	p := Problem{Field: strings.TrimPrefix(err.Field, "<nil>"), Cause: strings.TrimPrefix(err.Detail, err.Field+" in body ")}
	switch {
	case err.Type == field.ErrorTypeRequired:
		p.Cause = "is required"
	case err.Type == field.ErrorTypeDuplicate:
		p.Cause = "is in the list twice"
	case strings.HasPrefix(p.Cause, "should match '"):
		p.Cause = fmt.Sprintf("has the wrong form. %s The value %s", k.describe(p.Field), p.Cause)
	case p.Cause == "":
		p.Cause = err.Type.String()
	}
	return p
}

// describe returns the description of a field, or else that of the nearest field around it, such as its list.
func (k *Kind) describe(path string) (description string) {
	s := k.Schema
	for step := range strings.SplitSeq(strings.ReplaceAll(path, "[", ".["), ".") {
		if next, ok := s.Properties[step]; ok {
			s = &next
		} else if s = s.Items; s == nil {
			break
		}
		description = cmp.Or(s.Description, description)
	}
	return strings.Join(strings.Fields(description), " ")
}
