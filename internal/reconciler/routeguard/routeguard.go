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

// Package routeguard keeps an artifact from sharing a route with another. The gateway would accept both,
// and then give calls the policies of either: a live API would lose its authentication at random, or
// send another artifact's credential to its backend. It also holds back a spec for which the router would
// refuse the routes or backends of all artifacts.
package routeguard

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A Guard checks the routes of one artifact during one reconcile. S is the gateway's spec.
type Guard[S gateway.ArtifactSpec[S]] struct {
	lifecycle.Env

	// Noun names the kind of artifact in messages.
	Noun string
}

func (g Guard[S]) routes() connection.Routes {
	return g.Gateway.Routes(gateway.ArtifactsOf[S](g.Gateway.Client).Kind(), g.Read)
}

// HideUndeployed moves an undeployed artifact to a private host, because the gateway keeps the policies
// of its routes. Observed is nil before a create.
func HideUndeployed[S gateway.ArtifactSpec[S]](env lifecycle.Env, w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) gateway.ArtifactWrite[S] {
	switch {
	case w.Spec.Summary().DeploymentState != gateway.StateUndeployed:
	case observed != nil && translate.IsPrivateHost(observed.Spec.Summary().Vhost):
		w.Spec = w.Spec.WithVhost(observed.Spec.Summary().Vhost)
	case observed == nil || env.Policies.ShouldUpdate():
		w.Spec = w.Spec.WithVhost(translate.NewPrivateHost())
	}
	return w
}

// Check returns a problem if a write must not be sent. Observed is nil before a create.
func (g Guard[S]) Check(ctx context.Context, w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) error {
	// The CRDs must admit such a spec, or a stored resource could not be edited.
	if notes := slices.DeleteFunc(newRefusals(w, observed), specnote.DependsOnRouter); len(notes) > 0 {
		return rules.Problemf(v1alpha1.ReasonRefused, "%s", notes[0]).Final()
	}
	desired, added := change(w, observed)
	v, err := g.routes().Check(ctx, desired, added)
	if err != nil || v.Conflict == nil || v.Swap {
		return rules.Unavailable(err)
	}
	return g.refusal(ctx, v, observed)
}

func newRefusals[S gateway.ArtifactSpec[S]](w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) []specnote.Note {
	switch {
	case observed == nil:
		// The gateway deploys whatever it creates, also a spec that says undeployed.
		return specnote.NewRefusals(w.Spec, nil)
	case w.Spec.Summary().DeploymentState == gateway.StateUndeployed:
		return nil
	case !observed.Routed().Deployed:
		return specnote.NewRefusals(w.Spec, nil)
	}
	return specnote.NewRefusals(w.Spec, observed.Spec)
}

// Write calls send, unless another of the provider's writes has taken a route since Check. The first
// artifact of a swap is sent under a private host, and gets its routes in a later reconcile.
func (g Guard[S]) Write(ctx context.Context, w gateway.ArtifactWrite[S], observed *gateway.Artifact[S], send func(gateway.ArtifactWrite[S]) (*gateway.Artifact[S], error)) (*gateway.Artifact[S], error) {
	v, release := g.routes().Reserve(change(w, observed))
	if v.Conflict == nil {
		written, err := send(w)
		release(err)
		return written, err
	}
	if v.Swap {
		w.Spec = w.Spec.WithVhost(translate.NewPrivateHost())
		var err error
		if observed, err = send(w); err != nil {
			return nil, err
		}
	}
	return nil, g.refusal(ctx, v, observed)
}

// Assess returns a problem if an artifact already shares a route. Both artifacts stay as they are,
// because callers may depend on either.
func (g Guard[S]) Assess(ctx context.Context, observed *gateway.Artifact[S]) *rules.Problem {
	c := g.routes().Overlap(ctx, observed.Metadata.Name)
	if c == nil {
		return nil
	}
	other, remedy := g.describe(*c)
	return rules.Problemf(v1alpha1.ReasonRouteConflict, "%s has the route %s too, so calls can get the backend and the policies of either; %s", other, c.Route, remedy)
}

func change[S gateway.ArtifactSpec[S]](w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) (desired gateway.Routed, added []gateway.Route) {
	if desired = w.Routed(); observed == nil {
		return desired, routing.Added(desired, nil)
	}
	return desired, routing.Added(desired, new(observed.Routed()))
}

func (g Guard[S]) refusal(ctx context.Context, v routing.Verdict, observed *gateway.Artifact[S]) *rules.Problem {
	if v.SameName {
		// That usually is the same artifact under its former handle.
		return g.nameTakenBy(ctx, v.Conflict.With.Metadata)
	}
	effect := "the spec is not applied"
	if observed != nil && translate.IsPrivateHost(observed.Spec.Summary().Vhost) {
		effect += " and this object serves no calls"
	}
	other, remedy := g.describe(*v.Conflict)
	if holder := g.Neighbour(v.Conflict.With.Metadata.Annotations[v1alpha1.AnnotationOwner]); holder != g.Read.Subscriber.Name && v.Conflict.Spelling == "" {
		remedy = cmp.Or(g.ProductRemedy(ctx, string(v.Conflict.With.Kind), holder), remedy)
	}
	return rules.Problemf(v1alpha1.ReasonRouteConflict, "%s has %s, so %s; %s", other, v.Conflict.Subject(), effect, remedy)
}

// describe does not name an artifact that another namespace or cluster owns.
func (g Guard[S]) describe(c routing.Conflict) (other, remedy string) {
	owner := c.With.Metadata.Annotations[v1alpha1.AnnotationOwner]
	if owner == "" || g.Neighbour(owner) != "" {
		return "the gateway's " + routing.IDOf(c.With).String(), c.Remedy()
	}
	if remedy = "give this object another context, host or path"; c.Spelling != "" {
		remedy = c.Remedy()
	}
	return "an object of another namespace or cluster", remedy
}
