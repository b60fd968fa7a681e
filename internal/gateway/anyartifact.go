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
	"context"
	"fmt"
)

// AnyArtifact is an Artifact of any kind, for code that treats all kinds alike.
type AnyArtifact struct {
	Metadata Metadata
	Spec     AnySpec
	Status   *ResourceStatus
	Unknown  []string

	// apiVersion and kind are as the gateway sent them, so that As loses nothing.
	apiVersion, kind string
}

// Kind returns the kind of the artifact.
func (a *AnyArtifact) Kind() Kind { return a.Spec.route().kind }

// KindOf returns the kind of artifact whose spec is S.
func KindOf[S ArtifactSpec[S]]() Kind { return artifactOf[S]{}.route().kind }

// As returns the artifact with the type of its kind. It returns nil for nil, and for another kind.
func As[S ArtifactSpec[S]](a *AnyArtifact) *Artifact[S] {
	if a == nil {
		return nil
	}
	spec, ok := a.Spec.(S)
	if !ok {
		return nil
	}
	return &Artifact[S]{APIVersion: a.apiVersion, Kind: a.kind, Metadata: a.Metadata, Spec: spec, Status: a.Status, Unknown: a.Unknown}
}

// Only returns the artifacts whose spec is S.
func Only[S ArtifactSpec[S]](all []AnyArtifact) (found []Artifact[S]) {
	for i := range all {
		if a := As[S](&all[i]); a != nil {
			found = append(found, *a)
		}
	}
	return found
}

func (a *Artifact[S]) asAny() *AnyArtifact {
	return &AnyArtifact{apiVersion: a.APIVersion, kind: a.Kind, Metadata: a.Metadata, Spec: a.Spec, Status: a.Status, Unknown: a.Unknown}
}

// ListArtifacts is Artifacts.List for one of KindsWithRoutes.
func (c *Client) ListArtifacts(ctx context.Context, kind Kind) ([]AnyArtifact, error) {
	if kind == KindModelEndpoint {
		return c.listModelEndpoints(ctx)
	}
	if !kind.IsRouted() {
		return nil, fmt.Errorf("%s is no kind of artifact", kind)
	}
	return kind.traits().artifact.list(ctx, c)
}

// GetArtifact is Artifacts.Get for one of RoutedKinds.
func (c *Client) GetArtifact(ctx context.Context, kind Kind, handle string) (*AnyArtifact, error) {
	if !kind.IsRouted() {
		return nil, fmt.Errorf("%s is no kind of artifact", kind)
	}
	return kind.traits().artifact.get(ctx, c, handle)
}

// Undeployed is ArtifactSpec.Undeployed for a spec of any kind. It also moves the artifact to a host, unless that is empty.
func Undeployed(spec AnySpec, host string) AnySpec {
	return spec.route().kind.traits().artifact.undeployed(spec, host)
}

// An artifactKind is a kind of artifact, without the type of its spec.
type artifactKind interface {
	route() artifactRoute
	list(ctx context.Context, c *Client) ([]AnyArtifact, error)
	get(ctx context.Context, c *Client, handle string) (*AnyArtifact, error)
	undeployed(spec AnySpec, host string) AnySpec
}

type artifactOf[S ArtifactSpec[S]] struct{}

func (artifactOf[S]) route() artifactRoute {
	var spec S
	return spec.route()
}

func (artifactOf[S]) list(ctx context.Context, c *Client) ([]AnyArtifact, error) {
	listed, err := ArtifactsOf[S](c).List(ctx)
	all := make([]AnyArtifact, len(listed))
	for i := range listed {
		all[i] = *listed[i].asAny()
	}
	return all, err
}

func (artifactOf[S]) get(ctx context.Context, c *Client, handle string) (*AnyArtifact, error) {
	got, err := ArtifactsOf[S](c).Get(ctx, handle)
	if err != nil {
		return nil, err
	}
	return got.asAny(), nil
}

func (artifactOf[S]) undeployed(spec AnySpec, host string) AnySpec {
	typed, _ := spec.(S)
	if host != "" {
		typed = typed.WithVhost(host)
	}
	return typed.Undeployed()
}
