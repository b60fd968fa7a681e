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

package convert

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// sourceGroup is the API group of all three dialects.
const sourceGroup = "gateway.api-platform.wso2.com"

// A dialect is named as the command's summary shows it.
type dialect string

const (
	dialectOperator dialect = "in the operator's format"
	dialectGateway  dialect = "in the gateway's format"
	dialectAP       dialect = "in the ap CLI's format"
	// dialectAny is for the many objects that all dialects write alike.
	dialectAny dialect = "valid in every format"
)

// kinds are ordered so that a kind refers only to earlier kinds.
var kinds = gateway.ManagedKinds()

// A shape says how to read a document.
type shape struct {
	// kind is the provider's kind, or "" for a document that is not converted.
	kind    gateway.Kind
	dialect dialect
	// flat is true of a request body without kind, metadata and spec.
	flat bool
	// foreign is true of an object that is rightly not converted, such as a Deployment.
	foreign bool
}

// sourceText matches a file that has an object of the gateway, even if it is no valid YAML.
var sourceText = regexp.MustCompile(`apiVersion\W+` + regexp.QuoteMeta(sourceGroup) + `|(?m)^\W{0,5}(planName|apiId)"?:`)

// concernsConvert reports whether a file in a folder must be valid.
func concernsConvert(text string) bool {
	return sourceText.MatchString(text) || !strings.Contains(text, "apiVersion") &&
		slices.ContainsFunc(kinds, func(kind gateway.Kind) bool { return strings.Contains(text, "kind: "+string(kind)) })
}

// detect tells the dialects apart by shape, because they share apiVersion and kind.
func detect(doc *input.Document) shape {
	has := func(keys ...string) bool { return !input.IsNull(input.Field(doc.Root, keys...)) }
	group, _, _ := strings.Cut(doc.Text("apiVersion"), "/")
	kind := gateway.Kind(doc.Text("kind"))
	switch {
	// The gateway accepts a file without apiVersion.
	case group != sourceGroup && group != "", kind == "APIGateway", kind == "APIPolicy":
		return shape{foreign: true}
	case kind == "" && strings.HasPrefix(filepath.Base(doc.File), "kustomization."):
		return shape{foreign: true}
	case kind == "" && has("planName"):
		return shape{kind: gateway.KindSubscriptionPlan, dialect: dialectGateway, flat: true}
	case kind == "" && has("apiId"):
		return shape{kind: gateway.KindSubscription, dialect: dialectGateway, flat: true}
	case kind == "" && has("certificate") && (!doc.Found || strings.Contains(doc.Text("certificate"), "-----BEGIN")):
		return shape{kind: gateway.KindCertificate, dialect: dialectGateway, flat: true}
	case kind == "Secret":
		return shape{kind: gateway.KindManagedSecret, dialect: dialectGateway}
	case !slices.Contains(kinds, kind):
		// A folder also has the files of other tools.
		return shape{foreign: doc.Found && group == "" && !has("spec", "context") && !has("spec", "displayName")}
	}
	s := shape{kind: kind, dialect: dialectAny}
	spec := input.Field(doc.Root, "spec")
	written := func(as yaml.Kind) bool {
		return slices.ContainsFunc(credentialsIn(spec), func(n *yaml.Node) bool { return n.Kind == as })
	}
	switch {
	case kind == gateway.KindManagedSecret, kind == gateway.KindCertificate, has("metadata", "uid"), has("status", "conditions"),
		written(yaml.MappingNode), hasValueFrom(spec):
		s.dialect = dialectOperator
	case kind == gateway.KindSubscription && (written(yaml.ScalarNode) || has("spec", "externalRefId")),
		kind == gateway.KindAPIKey && written(yaml.ScalarNode):
		s.dialect = dialectAP
	case written(yaml.ScalarNode):
		s.dialect = dialectGateway
	case has("metadata", "namespace"):
		s.dialect = dialectOperator
	}
	return s
}

func credentialsIn(spec *yaml.Node) []*yaml.Node {
	found := []*yaml.Node{
		input.Field(spec, "subscriptionToken"), input.Field(spec, "apiKey"),
		input.Field(spec, "upstream", "auth", "value"), input.Field(spec, "provider", "auth", "value"),
	}
	for _, list := range []string{"additionalProviders", "providers"} {
		if more := input.Field(spec, list); more != nil && more.Kind == yaml.SequenceNode {
			for _, provider := range more.Content {
				found = append(found, input.Field(provider, "auth", "value"))
			}
		}
	}
	return slices.DeleteFunc(found, input.IsNull)
}

func hasValueFrom(n *yaml.Node) bool {
	return n != nil && (isValueFrom(n) || slices.ContainsFunc(n.Content, hasValueFrom))
}

// isValueFrom is true of a policy parameter that the operator reads from a Secret or a ConfigMap.
func isValueFrom(n *yaml.Node) bool {
	return len(n.Content) == 2 && (input.Field(n, "valueFrom", "secretKeyRef") != nil || input.Field(n, "valueFrom", "configMapKeyRef") != nil)
}
