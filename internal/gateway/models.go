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

package gateway

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"
)

// The kinds that gateway 2.0.0-alpha adds. They still change, so they have no managed resource, and the client only
// lists them.
const (
	KindModelEndpoint Kind = "ModelEndpoint"
	KindModel         Kind = "Model"
	KindBudget        Kind = "Budget"
)

// ProvisionedModelEndpoint is the handle of the model endpoint that a gateway creates by itself.
const ProvisionedModelEndpoint = "openai"

var (
	modelEndpointsRoute = artifactRoute{KindModelEndpoint, "model-endpoints", "modelEndpoints"}
	modelsRoute         = artifactRoute{KindModel, "models", "models"}
	budgetsRoute        = artifactRoute{KindBudget, "budgets", "budgets"}
)

func (k Kind) cameWithModels() bool {
	return k == KindModelEndpoint || k == KindModel || k == KindBudget
}

// KindsWithRoutes returns RoutedKinds and then KindModelEndpoint, whose routes can clash with those of an artifact.
func KindsWithRoutes() []Kind { return append(RoutedKinds(), KindModelEndpoint) }

// HasRoutes reports whether a kind is one of them.
func (k Kind) HasRoutes() bool { return k.IsRouted() || k == KindModelEndpoint }

// modelsRecheck is for how long the client believes that a gateway has no models.
const modelsRecheck = 10 * time.Minute

// lacksModels spares an older gateway a failing list in each check of routes or secrets. Those checks list GraphQL
// APIs first, and a gateway without them is older than models too.
func (c *Client) lacksModels() bool {
	return c.Location().is110() || slices.ContainsFunc([]Kind{KindGraphQLAPI, KindModelEndpoint, KindModel}, func(k Kind) bool {
		stored, _ := c.lackedAt.Load(k)
		at, lacked := stored.(time.Time)
		return lacked && c.o.Now().Sub(at) < modelsRecheck
	})
}

// listWithModels lists a kind that came with models. See LacksKind for the error of an older gateway.
func listWithModels[T any](ctx context.Context, c *Client, r resource[T]) ([]T, error) {
	if c.lacksModels() {
		e := c.newError(Call{Kind: r.kind, Verb: VerbList})
		e.Reason, e.Message = ReasonKindUnsupported, lacksKindMessage(r.kind)
		return nil, e
	}
	return listAll(ctx, c, r, nil)
}

// listOf describes a kind of which the client reads only the list.
func listOf[T any](r artifactRoute) resource[T] {
	return resource[T]{kind: r.kind, path: r.path, list: r.list, gatewayInfo: func(*T) Outcome { return Outcome{} }}
}

// A Model is a name under which model endpoints serve the models of some LLM providers.
type Model struct {
	Metadata Metadata `json:"metadata"`
	Spec     struct {
		Targets []ModelTarget `json:"targets"`
	} `json:"spec"`
}

// A ModelTarget keeps its LLM provider from being undeployed or deleted.
type ModelTarget struct {
	Provider string `json:"provider"`
}

// ListModels returns all Models, deployed or not.
func (c *Client) ListModels(ctx context.Context) ([]Model, error) {
	return listWithModels(ctx, c, listOf[Model](modelsRoute))
}

// A Budget limits what the callers of LLMs may spend.
type Budget struct {
	Metadata Metadata `json:"metadata"`
}

// ListBudgets returns all budgets. It needs the role admin.
func (c *Client) ListBudgets(ctx context.Context) ([]Budget, error) {
	listed, err := listWithModels(ctx, c, listOf[Budget](budgetsRoute))
	if e := AsError(err); e != nil && e.Envelope && e.HTTPStatus == http.StatusNotFound {
		return nil, nil // Budgets are switched off, which is the default.
	}
	return listed, err
}

// ModelEndpointSpec has the fields of a model endpoint that decide its routes and who may call them.
type ModelEndpointSpec struct {
	Common

	InboundTemplate string   `json:"inboundTemplate,omitempty"`
	Policies        []Policy `json:"policies,omitempty"`
}

type modelEndpoint struct {
	Metadata Metadata          `json:"metadata"`
	Spec     ModelEndpointSpec `json:"spec"`
	Status   *ResourceStatus   `json:"status"`
}

func (m modelEndpoint) asAny() *AnyArtifact {
	return &AnyArtifact{Metadata: m.Metadata, Spec: m.Spec, Status: m.Status}
}

func (c *Client) listModelEndpoints(ctx context.Context) (all []AnyArtifact, _ error) {
	r := listOf[modelEndpoint](modelEndpointsRoute)
	r.routed = func(listed []modelEndpoint) (routed []Routed) {
		for _, m := range listed {
			routed = append(routed, m.asAny().Routed())
		}
		return routed
	}
	listed, err := listWithModels(ctx, c, r)
	for _, m := range listed {
		all = append(all, *m.asAny())
	}
	return all, err
}

// inboundOperations are the operations of a model endpoint, by its inboundTemplate. See
// https://github.com/wso2/api-platform/blob/release/ai-gateway/v2.0.0-alpha/gateway/gateway-controller/pkg/modelgateway/inbound/inbound.go.
var inboundOperations = map[string][]string{
	"openai":    {"POST /chat/completions", "GET /models"},
	"anthropic": {"POST /v1/messages", "GET /v1/models"},
	"gemini": {
		"POST /v1/models/{model}:generateContent", "POST /v1/models/{model}:streamGenerateContent", "GET /v1/models",
		"POST /v1beta/models/{model}:generateContent", "POST /v1beta/models/{model}:streamGenerateContent", "GET /v1beta/models",
	},
}

// Served implements AnySpec. A Model adds policies of its own.
func (s ModelEndpointSpec) Served() (all []ServedOperation) {
	for _, o := range inboundOperations[cmp.Or(strings.TrimSpace(s.InboundTemplate), "openai")] {
		method, path, _ := strings.Cut(o, " ")
		all = append(all, ServedOperation{Method: method, Path: path, Exact: true, Policies: s.Policies})
	}
	return all
}

// Summary implements AnySpec. The backends are those of the Models.
func (s ModelEndpointSpec) Summary() Summary { return s.summary(AuthenticatedUpstream{}, nil) }

func (ModelEndpointSpec) route() artifactRoute       { return modelEndpointsRoute }
func (s ModelEndpointSpec) routes() []Route          { return mainRoutes(s.Summary(), s.Served()) }
func (ModelEndpointSpec) droppedBy110() []FieldError { return nil }

// ServesOnlyModels reports whether a spec is that of an LLM provider without a route of its own.
func ServesOnlyModels(spec AnySpec) bool {
	provider, _ := spec.(LLMProviderSpec)
	return provider.Exposure == "none"
}
