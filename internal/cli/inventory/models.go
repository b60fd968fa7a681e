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

package inventory

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// models returns the request for the kinds of gateway 2.0.0-alpha. It comes after the lists of artifacts, and sends
// its own in turn, because the client learns from each answer whether the gateway can have the next kind.
func (r *reader) models() []request {
	endpoints := func(ctx context.Context) ([]gateway.AnyArtifact, error) {
		return r.client.ListArtifacts(ctx, gateway.KindModelEndpoint)
	}
	lists := slices.DeleteFunc([]request{
		list(gateway.KindModelEndpoint, &r.ModelEndpoints, endpoints),
		list(gateway.KindModel, &r.Models, r.client.ListModels),
		list(gateway.KindBudget, &r.Budgets, r.client.ListBudgets),
	}, func(q request) bool { return !r.options.reads(q.kind) })
	if len(lists) == 0 {
		return nil
	}
	return []request{{gateway.KindModelEndpoint, func(ctx context.Context) error {
		for _, q := range lists {
			r.fail(q.kind, q.send(ctx))
		}
		return nil
	}}}
}

// WithRoutes returns the artifacts and then the model endpoints.
func (g *Gateway) WithRoutes() []gateway.AnyArtifact {
	return slices.Concat(g.Artifacts, g.ModelEndpoints)
}

// An Unmanageable is an object that no manifest can describe.
type Unmanageable struct {
	Kind   gateway.Kind
	Handle string
	// Detail says why, if other objects of the kind can have a manifest.
	Detail string
}

// LeftOut returns those objects, sorted. Every gateway with models has the provisioned endpoint, so that counts only
// once there is a Model.
func (g *Gateway) LeftOut() (all []Unmanageable) {
	for _, a := range g.WithRoutes() {
		switch handle := a.Metadata.Name; {
		case gateway.ServesOnlyModels(a.Spec):
			all = append(all, Unmanageable{a.Kind(), handle, "serves only Models"})
		case a.Kind() == gateway.KindModelEndpoint && (handle != gateway.ProvisionedModelEndpoint || len(g.Models) > 0):
			all = append(all, Unmanageable{Kind: a.Kind(), Handle: handle})
		}
	}
	for _, m := range g.Models {
		all = append(all, Unmanageable{Kind: gateway.KindModel, Handle: m.Metadata.Name})
	}
	for _, b := range g.Budgets {
		all = append(all, Unmanageable{Kind: gateway.KindBudget, Handle: b.Metadata.Name})
	}
	slices.SortFunc(all, func(a, b Unmanageable) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Handle, b.Handle))
	})
	return all
}
