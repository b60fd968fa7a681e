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

// Package inventory reads all objects of a gateway, and the managed resources of a cluster.
package inventory

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// concurrentRequests hides the latency of a port-forward, and leaves a gateway room for other clients.
const concurrentRequests = 8

// A Gateway holds the objects of a gateway. Each list is sorted by handle or name; subscriptions by
// API and ID, and keys by parent and name.
type Gateway struct {
	Certificates []gateway.Certificate
	// Secrets are detailed.
	Secrets []gateway.ManagedSecret
	Plans   []gateway.SubscriptionPlan
	// Artifacts are those of all kinds, in the order of gateway.RoutedKinds. An API has its context as it
	// was written, with $version unresolved.
	Artifacts []gateway.AnyArtifact
	// APIs are the APIs among Artifacts.
	APIs          []gateway.RestAPI
	Subscriptions []Subscription
	Templates     []gateway.LLMProviderTemplate
	Keys          []Key

	// These have no managed resource. See LeftOut.
	ModelEndpoints []gateway.AnyArtifact
	Models         []gateway.Model
	Budgets        []gateway.Budget

	// Failed has an error for each kind whose list may be incomplete, usually for lack of a role.
	Failed map[gateway.Kind]error
	// Lacks has the kinds that are newer than the gateway.
	Lacks []gateway.Kind
}

// A Subscription comes with the name of its API (see gateway.APIKeyParent.APIName), which the gateway's response lacks.
type Subscription struct {
	gateway.Subscription

	API string
}

// Parent returns the subscription's API.
func (s Subscription) Parent() gateway.APIKeyParent { return gateway.ParseAPIName(s.API) }

// A Key comes with its parent.
type Key struct {
	gateway.APIKey

	Parent gateway.APIKeyParent
}

// Options narrow a read. The zero value reads everything.
type Options struct {
	// Kinds to read; all if empty. The parents of subscriptions and keys are read with them.
	Kinds []gateway.Kind
	// Parents selects the objects whose subscriptions and keys are read; all if nil. It also selects the
	// APIs whose $version is restored.
	Parents func(gateway.APIKeyParent) bool
}

func (o Options) reads(kind gateway.Kind) bool {
	return len(o.Kinds) == 0 || slices.Contains(o.Kinds, kind)
}

// Read lists each kind once, and subscriptions and keys once for each parent. It fails only if the
// gateway cannot be reached or refuses the credentials.
func Read(ctx context.Context, c *gateway.Client, log *terminal.Log, o Options) (*Gateway, error) {
	progress := log.Progress("Waiting for the gateway", 0)
	err := Probe(ctx, c)
	progress.End()
	if err != nil {
		return nil, err
	}
	r := &reader{Gateway: Gateway{Failed: map[gateway.Kind]error{}}, client: c, options: o}
	r.run(ctx, log, "Listing the gateway's objects", r.lists())
	r.run(ctx, log, "Reading subscriptions, keys and details", r.details())
	r.sort()
	r.APIs = gateway.Only[gateway.RestAPISpec](r.Artifacts)
	return &r.Gateway, ctx.Err()
}

// Probe fails if the gateway cannot be reached or refuses the credentials. A missing role is no failure,
// because the credentials may be allowed to read other kinds.
func Probe(ctx context.Context, c *gateway.Client) error {
	switch err := c.Probe(ctx); gateway.ReasonOf(err) {
	case gateway.ReasonForbidden:
		return nil
	case gateway.ReasonUnauthorized:
		if e := gateway.AsError(err); e.Advice != "" || !e.Sent {
			// A failed OAuth2 login names its own way out.
			return err
		}
		return fmt.Errorf("%w; check the provider config's credentials, or with --endpoint alone the APIPLATFORM_ variables", err)
	default:
		return err
	}
}

type reader struct {
	Gateway

	client  *gateway.Client
	options Options
	mu      sync.Mutex
}

// A request adds objects of a kind to the inventory.
type request struct {
	kind gateway.Kind
	send func(context.Context) error
}

func (r *reader) run(ctx context.Context, log *terminal.Log, label string, requests []request) {
	progress := log.Progress(label, len(requests))
	defer progress.End()
	var group errgroup.Group
	group.SetLimit(concurrentRequests)
	for _, q := range requests {
		group.Go(func() error {
			defer progress.Step()
			if !r.isHopeless(q.kind) {
				r.fail(q.kind, q.send(ctx))
			}
			return nil
		})
	}
	_ = group.Wait() // Failures are in r.Failed.
}

// isHopeless reports whether further requests for a kind would only repeat a refusal or a timeout.
func (r *reader) isHopeless(kind gateway.Kind) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	reason := gateway.ReasonOf(r.Failed[kind])
	return reason == gateway.ReasonForbidden || reason == gateway.ReasonUnanswered
}

func (r *reader) fail(kind gateway.Kind, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	// An object that was deleted since its list is no failure, and nor is a kind that the gateway lacks.
	if gateway.LacksKind(err) {
		r.Lacks = append(r.Lacks, kind)
	} else if err != nil && r.Failed[kind] == nil && gateway.ReasonOf(err) != gateway.ReasonMissingDependency {
		r.Failed[kind] = err
	}
}

func list[T any](kind gateway.Kind, into *[]T, read func(context.Context) ([]T, error)) request {
	return request{kind, func(ctx context.Context) (err error) {
		*into, err = read(ctx)
		return err
	}}
}

func (r *reader) lists() []request {
	c := r.client
	requests := slices.DeleteFunc([]request{
		list(gateway.KindCertificate, &r.Certificates, c.ListCertificates),
		list(gateway.KindManagedSecret, &r.Secrets, c.ListManagedSecrets),
		list(gateway.KindSubscriptionPlan, &r.Plans, c.ListSubscriptionPlans),
		list(gateway.KindLLMProviderTemplate, &r.Templates, c.ListLLMProviderTemplates),
	}, func(q request) bool { return !r.options.reads(q.kind) })
	for _, kind := range gateway.RoutedKinds() {
		if r.options.reads(kind) || kind.HasKeys() && r.options.reads(gateway.KindAPIKey) || kind.TakesSubscriptions() && r.options.reads(gateway.KindSubscription) {
			requests = append(requests, r.artifacts(kind))
		}
	}
	return requests
}

func (r *reader) details() []request {
	requests := r.models()
	for i := range r.Secrets {
		requests = append(requests, r.secret(&r.Secrets[i]))
	}
	for i := range r.Artifacts {
		// A list resolves $version, so only a context that has the version can have had the variable.
		a := &r.Artifacts[i]
		if api, ok := a.Spec.(gateway.RestAPISpec); ok && strings.Contains(api.Context, api.Version) && r.selects(asParent(a)) {
			requests = append(requests, r.api(a))
		}
	}
	for _, kind := range gateway.RoutedKinds() {
		if kind.TakesSubscriptions() && r.options.reads(gateway.KindSubscription) {
			for _, p := range r.parents(gateway.KindSubscription, kind) {
				requests = append(requests, r.subscriptions(p.APIName()))
			}
		}
		if kind.HasKeys() && r.options.reads(gateway.KindAPIKey) {
			for _, p := range r.parents(gateway.KindAPIKey, kind) {
				requests = append(requests, r.keys(p))
			}
		}
	}
	return requests
}

func asParent(a *gateway.AnyArtifact) gateway.APIKeyParent {
	return gateway.APIKeyParent{Kind: a.Kind(), Handle: a.Metadata.Name}
}

func (r *reader) selects(p gateway.APIKeyParent) bool {
	return r.options.Parents == nil || r.options.Parents(p)
}

// parents returns the selected parents of one kind. If they could not be listed, nor can their children.
func (r *reader) parents(child, kind gateway.Kind) (selected []gateway.APIKeyParent) {
	if err := r.Failed[kind]; err != nil {
		r.fail(child, fmt.Errorf("cannot list the %ss without their parents: %w", child, err))
	}
	for i := range r.Artifacts {
		if p := asParent(&r.Artifacts[i]); p.Kind == kind && r.selects(p) {
			selected = append(selected, p)
		}
	}
	return selected
}

func (r *reader) secret(listed *gateway.ManagedSecret) request {
	return request{gateway.KindManagedSecret, func(ctx context.Context) error {
		detailed, err := r.client.GetManagedSecret(ctx, listed.Name)
		if err == nil {
			*listed = *detailed
		}
		if gateway.IsNotFound(err) {
			return nil
		}
		return err
	}}
}

func (r *reader) artifacts(kind gateway.Kind) request {
	return request{kind, func(ctx context.Context) error {
		listed, err := r.client.ListArtifacts(ctx, kind)
		r.mu.Lock()
		defer r.mu.Unlock()
		r.Artifacts = append(r.Artifacts, listed...)
		return err
	}}
}

func (r *reader) api(listed *gateway.AnyArtifact) request {
	return request{gateway.KindRestAPI, func(ctx context.Context) error {
		api, err := r.client.GetArtifact(ctx, gateway.KindRestAPI, listed.Metadata.Name)
		if err == nil {
			*listed = *api
		}
		return err
	}}
}

func (r *reader) subscriptions(api string) request {
	return request{gateway.KindSubscription, func(ctx context.Context) error {
		listed, err := r.client.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: api})
		r.mu.Lock()
		defer r.mu.Unlock()
		for _, s := range listed {
			r.Subscriptions = append(r.Subscriptions, Subscription{s, api})
		}
		return err
	}}
}

func (r *reader) keys(parent gateway.APIKeyParent) request {
	return request{gateway.KindAPIKey, func(ctx context.Context) error {
		listed, err := r.client.ListAPIKeys(ctx, parent)
		r.mu.Lock()
		defer r.mu.Unlock()
		for _, k := range translate.WithoutPlaceholders(listed) {
			r.Keys = append(r.Keys, Key{k, parent})
		}
		return err
	}}
}

func (g *Gateway) sort() {
	g.Secrets = slices.DeleteFunc(g.Secrets, func(s gateway.ManagedSecret) bool { return !s.Detailed })
	slices.SortFunc(g.Certificates, func(a, b gateway.Certificate) int { return cmp.Compare(a.Name, b.Name) })
	slices.SortFunc(g.Secrets, func(a, b gateway.ManagedSecret) int { return cmp.Compare(a.Name, b.Name) })
	slices.SortFunc(g.Plans, func(a, b gateway.SubscriptionPlan) int { return cmp.Compare(a.PlanName, b.PlanName) })
	slices.SortFunc(g.Templates, func(a, b gateway.LLMProviderTemplate) int { return cmp.Compare(a.Metadata.Name, b.Metadata.Name) })
	slices.SortFunc(g.Subscriptions, func(a, b Subscription) int { return cmp.Or(cmp.Compare(a.API, b.API), cmp.Compare(a.ID, b.ID)) })
	slices.SortFunc(g.Keys, func(a, b Key) int {
		return cmp.Or(cmp.Compare(a.Parent.Path(), b.Parent.Path()), cmp.Compare(a.Name, b.Name))
	})
	kinds := gateway.RoutedKinds()
	slices.SortFunc(g.Artifacts, func(a, b gateway.AnyArtifact) int {
		return cmp.Or(cmp.Compare(slices.Index(kinds, a.Kind()), slices.Index(kinds, b.Kind())), cmp.Compare(a.Metadata.Name, b.Metadata.Name))
	})
}
