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
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Routed returns the artifacts of all kinds and the model endpoints, with their routes.
func (g *Gateway) Routed() (all []gateway.Routed) {
	for _, a := range g.WithRoutes() {
		all = append(all, a.Routed())
	}
	return all
}

// SoftDeleted returns the set of the soft-deleted artifacts.
func (g *Gateway) SoftDeleted() map[gateway.APIKeyParent]bool {
	found := map[gateway.APIKeyParent]bool{}
	for i := range g.Artifacts {
		if a := &g.Artifacts[i]; translate.IsSoftDeleted(a.Routed()) {
			found[asParent(a)] = true
		}
	}
	return found
}

// Unknown names the fields of an object that this version does not know.
type Unknown struct {
	Kind   gateway.Kind
	Handle string
	Paths  []string
}

// UnknownFields returns the objects that have unknown fields.
func (g *Gateway) UnknownFields() (all []Unknown) {
	for _, a := range g.Artifacts {
		if paths := translate.UnknownToOwner(a.Spec, a.Metadata, a.Unknown); len(paths) > 0 {
			all = append(all, Unknown{a.Kind(), a.Metadata.Name, paths})
		}
	}
	for _, t := range g.Templates {
		// The provider never updates a built-in template.
		if paths := translate.UnknownToOwner(t.Spec, t.Metadata, t.Unknown); len(paths) > 0 && !translate.IsBuiltInTemplate(t.Metadata.Name, &t) {
			all = append(all, Unknown{gateway.KindLLMProviderTemplate, t.Metadata.Name, paths})
		}
	}
	add := func(kind gateway.Kind, name string, paths []string) {
		if len(paths) > 0 {
			all = append(all, Unknown{kind, name, paths})
		}
	}
	for _, c := range g.Certificates {
		add(gateway.KindCertificate, c.Name, c.Unknown)
	}
	for _, s := range g.Secrets {
		add(gateway.KindManagedSecret, s.Name, s.Unknown)
	}
	for _, p := range g.Plans {
		add(gateway.KindSubscriptionPlan, p.PlanName, p.Unknown)
	}
	for _, s := range g.Subscriptions {
		add(gateway.KindSubscription, s.ID, s.Unknown)
	}
	for _, k := range g.Keys {
		add(gateway.KindAPIKey, KeyID(k.Parent, k.Name), k.Unknown)
	}
	return all
}
