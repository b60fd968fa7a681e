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

package routeguard

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// NameTaken returns the problem of a write that the gateway has refused for its display name and version. It has
// the write repeated once the name is free.
func (g Guard[S]) NameTaken(ctx context.Context, displayName, version string) *rules.Problem {
	artifacts := gateway.ArtifactsOf[S](g.Gateway.Client)
	findHolder := func(ctx context.Context) (gateway.Metadata, error) {
		listed, err := artifacts.List(ctx)
		for _, other := range listed {
			if s := other.Spec.Summary(); s.DisplayName == displayName && s.Version == version {
				return other.Metadata, nil
			}
		}
		return gateway.Metadata{}, err
	}
	// The gateway compares the values of template expressions, which its list does not show.
	if !strings.Contains(displayName+version, translate.ExpressionStart) {
		scheduling.Await(ctx, g.Gateway.Taken(fmt.Sprintf("%s %q %q", artifacts.Kind(), displayName, version), func(ctx context.Context) (bool, error) {
			holder, err := findHolder(ctx)
			return holder.Name != "", err
		}))
	}
	// The holder only improves the message, so a failed list does not matter.
	holder, _ := findHolder(ctx)
	return g.nameTakenBy(ctx, holder)
}

func (g Guard[S]) nameTakenBy(ctx context.Context, other gateway.Metadata) *rules.Problem {
	kind, owner := gateway.ArtifactsOf[S](g.Gateway.Client).Kind(), other.Annotations[v1alpha1.AnnotationOwner]
	holder, advice := "", g.Reader.DisplayNameTaken(string(kind))
	switch neighbour := g.Neighbour(owner); {
	case neighbour != "" && other.Annotations[v1alpha1.AnnotationSoftDeleted] == "true":
		api := gateway.APIKeyParent{Kind: kind, Handle: other.Name}
		holder = fmt.Sprintf(" (the handle %q, which is soft-deleted)", other.Name)
		advice = "change the displayName or the version; " + remedy.RestoreSoftDeleted(api) + "; " + remedy.DeleteSoftDeleted(api)
	case neighbour != "" && neighbour == g.Read.Subscriber.Name:
		// A rebuild from Git has lost the annotation crossplane.io/external-name.
		holder = fmt.Sprintf(" (the handle %q, from an earlier %s of this name)", other.Name, kind)
		advice = g.Reader.LostHandle()
	case neighbour != "":
		holder = fmt.Sprintf(" (the handle %q, from %s %q in the same namespace)", other.Name, kind, neighbour)
		advice = cmp.Or(g.ProductRemedy(ctx, string(kind), neighbour), advice)
	case owner != "":
		holder = " (from another namespace or cluster)"
	case other.Name != "":
		holder = fmt.Sprintf(" (the handle %q, which no resource owns)", other.Name)
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "the gateway has another %s with this displayName and version%s; %s", g.Noun, holder, advice)
}
