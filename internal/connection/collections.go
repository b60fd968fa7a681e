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

package connection

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// collections returns the lists that the provider caches of each gateway. A new kind that is no
// artifact declares its collection and adds it here.
func collections() []cacheable {
	all := []cacheable{trustStores, restAPIs, plans, subscriptions, managedSecrets, llmProviderTemplates, apiKeyCollections{}}
	for _, c := range artifacts {
		all = append(all, c)
	}
	return all
}

var restAPIs = &collection[ObservedRestAPI]{
	subscriber: gateway.KindRestAPI,
	size:       func(a *ObservedRestAPI) capacity.Size { return capacity.OfRestAPI(&a.RestAPI) },
	source: func(c *gateway.Client) gatewaycache.Source[ObservedRestAPI] {
		return gatewaycache.Source[ObservedRestAPI]{
			List: func(ctx context.Context) ([]ObservedRestAPI, error) {
				listed, err := c.ListRestAPIs(ctx)
				out := make([]ObservedRestAPI, len(listed))
				for i := range listed {
					out[i] = ObservedRestAPI{RestAPI: listed[i], Listed: true}
				}
				return out, err
			},
			Get: func(ctx context.Context, handle string) (*ObservedRestAPI, error) {
				return ReadRestAPI(ctx, c, handle)
			},
			ID: func(a *ObservedRestAPI) string { return a.Metadata.Name },
			// Each proof of absence costs a list, which every missing API would repeat per poll.
			StaysAbsent: true,
			Same:        sameAPI,
			Replaced:    func(a, b *ObservedRestAPI) bool { return replaced(a.Status, b.Status) },
		}
	},
}

var subscriptions = &collection[gateway.Subscription]{
	subscriber: gateway.KindSubscription,
	size:       capacity.OfSubscription,
	recording: func(n notifier, list listFunc[gateway.Subscription]) listFunc[gateway.Subscription] {
		counted := n.gate.census.recording(list, func() { n.gate.pool.changed(n.gate.ref) })
		return func(ctx context.Context) ([]gateway.Subscription, error) {
			listed, err := counted(ctx)
			n.gate.endpoint.clock.noteListed(listed)
			return listed, err
		}
	},
	source: func(c *gateway.Client) gatewaycache.Source[gateway.Subscription] {
		return gatewaycache.Source[gateway.Subscription]{
			List: func(ctx context.Context) ([]gateway.Subscription, error) {
				return c.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
			},
			Get:  c.GetSubscription,
			ID:   func(s *gateway.Subscription) string { return s.ID },
			Keys: subscriptionKeys,
			Same: sameSubscription,
		}
	},
}

var llmProviderTemplates = &collection[gateway.LLMProviderTemplate]{
	subscriber: gateway.KindLLMProviderTemplate,
	source: func(c *gateway.Client) gatewaycache.Source[gateway.LLMProviderTemplate] {
		return gatewaycache.Source[gateway.LLMProviderTemplate]{
			List: c.ListLLMProviderTemplates,
			Get:  c.GetLLMProviderTemplate,
			ID:   func(t *gateway.LLMProviderTemplate) string { return t.Metadata.Name },
		}
	},
}

var managedSecrets = &collection[gateway.ManagedSecret]{
	subscriber: gateway.KindManagedSecret,
	source: func(c *gateway.Client) gatewaycache.Source[gateway.ManagedSecret] {
		return gatewaycache.Source[gateway.ManagedSecret]{
			List: c.ListManagedSecrets,
			Get:  c.GetManagedSecret,
			ID:   func(s *gateway.ManagedSecret) string { return s.Name },
			Same: (*gateway.ManagedSecret).SameVersion,
		}
	},
}

// artifacts has a collection for each kind of artifact but RestApi, which has restAPIs.
var artifacts = artifactCollections()

func artifactCollections() map[gateway.Kind]*collection[gateway.AnyArtifact] {
	all := map[gateway.Kind]*collection[gateway.AnyArtifact]{}
	for _, kind := range gateway.RoutedKinds() {
		if kind != gateway.KindRestAPI {
			all[kind] = artifactCollection(kind)
		}
	}
	all[gateway.KindLLMProvider].referrer = gateway.KindLLMProxy
	return all
}

func artifactCollection(kind gateway.Kind) *collection[gateway.AnyArtifact] {
	return &collection[gateway.AnyArtifact]{
		subscriber: kind,
		size:       capacity.OfArtifact,
		source: func(c *gateway.Client) gatewaycache.Source[gateway.AnyArtifact] {
			return gatewaycache.Source[gateway.AnyArtifact]{
				List: func(ctx context.Context) ([]gateway.AnyArtifact, error) { return c.ListArtifacts(ctx, kind) },
				Get: func(ctx context.Context, handle string) (*gateway.AnyArtifact, error) {
					return c.GetArtifact(ctx, kind, handle)
				},
				ID:       func(a *gateway.AnyArtifact) string { return a.Metadata.Name },
				Replaced: func(a, b *gateway.AnyArtifact) bool { return replaced(a.Status, b.Status) },
			}
		},
	}
}

// ObserveRestAPI returns the API with a handle, from the cache if that is recent enough.
func (g *Gateway) ObserveRestAPI(ctx context.Context, l ReadOptions, handle string) (*ObservedRestAPI, error) {
	return restAPIs.get(ctx, g, l, handle)
}

// ObserveSubscription returns the subscription with an ID in the same way.
func (g *Gateway) ObserveSubscription(ctx context.Context, l ReadOptions, id string) (*gateway.Subscription, error) {
	return subscriptions.get(ctx, g, l, id)
}

// ObserveLLMProviderTemplate returns the template with a handle in the same way.
func (g *Gateway) ObserveLLMProviderTemplate(ctx context.Context, l ReadOptions, handle string) (*gateway.LLMProviderTemplate, error) {
	return llmProviderTemplates.get(ctx, g, l, handle)
}

// ObserveManagedSecret returns the secret with a handle in the same way, and always detailed. A
// list has no details, so the secret itself is read once after each write.
func (g *Gateway) ObserveManagedSecret(ctx context.Context, l ReadOptions, handle string) (*gateway.ManagedSecret, error) {
	s, err := managedSecrets.get(ctx, g, l, handle)
	if err != nil {
		return nil, err
	}
	return g.DetailManagedSecret(ctx, s)
}

// ObserveArtifact returns the artifact with a handle in the same way. An API needs ObserveRestAPI.
func ObserveArtifact[S gateway.ArtifactSpec[S]](ctx context.Context, g *Gateway, l ReadOptions, handle string) (*gateway.Artifact[S], error) {
	a, err := artifacts[gateway.KindOf[S]()].get(ctx, g, l, handle)
	return gateway.As[S](a), err
}

// ObserveProviderOfProxy returns the LLM provider with a handle for an LlmProxy, which is enqueued
// when that provider changes.
func (g *Gateway) ObserveProviderOfProxy(ctx context.Context, l ReadOptions, handle string) (*gateway.LLMProvider, error) {
	l.byReferrer = true
	return ObserveArtifact[gateway.LLMProviderSpec](ctx, g, l, handle)
}

// An ObservedRestAPI is an API that was read.
type ObservedRestAPI struct {
	gateway.RestAPI

	// Listed is true if it was read as one of a list, which resolves $version.
	Listed bool
}

// ReadRestAPI reads an API live. The gateway answers its own 404 for an API on any failure of
// its database, so a 404 counts only beside a list that succeeds and lacks the handle: a later
// list, or that of absenceProof.
func ReadRestAPI(ctx context.Context, c *gateway.Client, handle string) (*ObservedRestAPI, error) {
	got, err := c.GetRestAPI(ctx, handle)
	if err == nil {
		return &ObservedRestAPI{RestAPI: *got}, nil
	}
	if !gateway.IsNotFound(err) {
		return nil, err
	}
	if absent, listErr := gateway.ProvenAbsent(ctx, gateway.KindRestAPI, handle); absent || listErr != nil {
		return nil, cmp.Or(listErr, err)
	}
	listed, listErr := c.ListRestAPIs(ctx)
	if listErr != nil {
		return nil, listErr
	}
	if i := slices.IndexFunc(listed, func(a gateway.RestAPI) bool { return a.Metadata.Name == handle }); i >= 0 {
		return &ObservedRestAPI{RestAPI: listed[i], Listed: true}, nil
	}
	return nil, err
}

// sameAPI reports whether two reads of an API are equal, from a list or by handle.
func sameAPI(a, b *ObservedRestAPI) bool {
	x, y := a.RestAPI, b.RestAPI
	if a.Listed != b.Listed {
		x.Spec.Context, y.Spec.Context = x.Spec.ResolvedContext(), y.Spec.ResolvedContext()
	}
	return reflect.DeepEqual(x, y)
}
