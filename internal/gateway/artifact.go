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
	"maps"
	"slices"
	"strings"
)

// An Artifact is an object that the gateway routes requests to: an API, an MCP proxy, an LLM
// provider, an LLM proxy or an agent. Its identity is the handle, Metadata.Name.
type Artifact[S ArtifactSpec[S]] struct {
	APIVersion string          `json:"apiVersion,omitempty"`
	Kind       string          `json:"kind,omitempty"`
	Metadata   Metadata        `json:"metadata"`
	Spec       S               `json:"spec"`
	Status     *ResourceStatus `json:"status,omitempty"`

	// Unknown has the paths of the fields that the gateway returned and that this type lacks.
	Unknown []string `json:"-"`
}

// An ArtifactSpec is everything a gateway accepts in the spec of one kind of artifact. S is the
// type of the spec itself.
type ArtifactSpec[S any] interface {
	AnySpec

	// WithAuth returns a copy in which every auth, absent or not, is the result of replace. The
	// path is the auth's in the spec, such as upstream.auth.
	WithAuth(replace func(path string, a *Auth) *Auth) S

	// WithVhost returns a copy that is served under one host name.
	WithVhost(host string) S

	// Undeployed returns a copy with the deploymentState undeployed.
	Undeployed() S

	// WithoutPolicies returns a copy that lists no policy.
	WithoutPolicies() S
}

// AnySpec is the spec of an artifact of any kind.
type AnySpec interface {
	// Summary returns the fields that all kinds have.
	Summary() Summary

	// Served returns the operations that the gateway derives from the spec.
	Served() []ServedOperation

	versionedPayload
	route() artifactRoute
	routes() []Route
}

// An artifactRoute locates a kind of artifact in the management API.
type artifactRoute struct {
	kind       Kind
	path, list string
}

// Summary holds the fields that all kinds of artifact have.
type Summary struct {
	DisplayName, Version, Context, DeploymentState string
	// Vhost has the main hosts, or is empty for the gateway's default.
	Vhost string
	// Upstream is the main backend. An LLM proxy has neither it nor UpstreamDefinitions.
	Upstream            AuthenticatedUpstream
	UpstreamDefinitions []UpstreamDefinition
	// Sandbox is the second backend that an API may have.
	Sandbox *Upstream
	// Resilience has the timeouts of the operations that set none.
	Resilience *Resilience
}

// Summary returns the summary of the artifact's spec.
func (a *Artifact[S]) Summary() Summary { return a.Spec.Summary() }

// Summary returns the summary of the spec that is written.
func (w ArtifactWrite[S]) Summary() Summary { return w.Spec.Summary() }

// AnySpec returns the spec that is written, for code that treats all kinds alike.
func (w ArtifactWrite[S]) AnySpec() AnySpec { return w.Spec }

// ResolvedContext is the context with $version resolved.
func (s Summary) ResolvedContext() string {
	return strings.ReplaceAll(s.Context, "$version", s.Version)
}

// Common holds the fields that MCP proxies, LLM providers and LLM proxies share.
type Common struct {
	DisplayName     string      `json:"displayName"`
	Version         string      `json:"version"`
	Context         string      `json:"context,omitempty"`
	Vhost           string      `json:"vhost,omitempty"`
	Resilience      *Resilience `json:"resilience,omitempty"`
	DeploymentState string      `json:"deploymentState,omitempty"`
}

func (c Common) summary(upstream AuthenticatedUpstream, definitions []UpstreamDefinition) Summary {
	return Summary{
		DisplayName: c.DisplayName, Version: c.Version, Context: c.Context, DeploymentState: c.DeploymentState,
		Vhost: c.Vhost, Upstream: upstream, UpstreamDefinitions: definitions, Resilience: c.Resilience,
	}
}

// AuthenticatedUpstream is a backend with the credential for it.
type AuthenticatedUpstream struct {
	Upstream

	Auth *Auth `json:"auth,omitempty"`
}

// ArtifactWrite creates an artifact or replaces it as a whole: labels, annotations and fields that
// are absent are gone afterwards. The exception is the auth of an MCP proxy, see MCPSpec.
type ArtifactWrite[S ArtifactSpec[S]] struct {
	// Name is the handle.
	Name        string
	Labels      map[string]string
	Annotations map[string]string
	Spec        S
}

// AsWrite returns the body that repeats the artifact. It shares the artifact's maps and slices.
func (a *Artifact[S]) AsWrite() ArtifactWrite[S] {
	return ArtifactWrite[S]{Name: a.Metadata.Name, Labels: a.Metadata.Labels, Annotations: a.Metadata.Annotations, Spec: a.Spec}
}

func (w ArtifactWrite[S]) wire(at Endpoint) any {
	kind := w.Spec.route().kind
	body := Artifact[S]{
		APIVersion: at.apiVersion(), Kind: string(kind),
		Metadata: Metadata{Name: w.Name, Labels: w.Labels, Annotations: w.Annotations},
		Spec:     w.Spec.WithAuth(func(_ string, a *Auth) *Auth { return a.onWire(kind, at) }),
	}
	if api, ok := any(&body).(*GraphQLAPI); ok {
		park(api)
	}
	return body
}

func (w ArtifactWrite[S]) secrets() []Secret { return nil }

func (w ArtifactWrite[S]) droppedBy110() []FieldError {
	fields, auths := w.Spec.droppedBy110(), Auths(w.Spec)
	for _, path := range slices.Sorted(maps.Keys(auths)) {
		if auths[path].HasPolicy() {
			fields = append(fields, FieldError{Field: "spec." + path, Message: "the type oauth2 and a policy need gateway 2026.09.24"})
		}
	}
	return fields
}

// Artifacts calls the gateway for one kind of artifact.
type Artifacts[S ArtifactSpec[S]] struct{ client *Client }

// ArtifactsOf returns the calls for the kind of artifact whose spec is S.
func ArtifactsOf[S ArtifactSpec[S]](c *Client) Artifacts[S] { return Artifacts[S]{c} }

// Kind returns the kind of the artifacts.
func (Artifacts[S]) Kind() Kind { return KindOf[S]() }

func artifacts[S ArtifactSpec[S]]() resource[Artifact[S]] {
	var spec S
	r := spec.route()
	return resource[Artifact[S]]{
		kind: r.kind, path: r.path, list: r.list,
		id:          func(a *Artifact[S]) string { return a.Metadata.Name },
		gatewayInfo: func(*Artifact[S]) Outcome { return Outcome{} },
		routed:      RoutedOf[S],
		decoded: func(a *Artifact[S]) {
			if api, ok := any(a).(*GraphQLAPI); ok {
				unpark(api)
			}
			if provider, ok := any(a).(*LLMProvider); ok && provider.Spec.Exposure == "route" {
				provider.Spec.Exposure = "" // That is the default, so an update without it erases nothing.
			}
		},
	}
}

func withoutValues[S ArtifactSpec[S]](a *Artifact[S], err error) (*Artifact[S], error) {
	if a != nil {
		a.Spec = a.Spec.WithAuth(func(_ string, auth *Auth) *Auth { return auth.AsShown() })
	}
	return a, err
}

// List returns all artifacts of the kind, deployed or not.
func (a Artifacts[S]) List(ctx context.Context) ([]Artifact[S], error) {
	listed, err := listAll(ctx, a.client, artifacts[S](), nil)
	for i := range listed {
		_, _ = withoutValues(&listed[i], nil)
	}
	return listed, err
}

// Get returns the artifact with a handle. Its 404 proves absence, except for an API.
func (a Artifacts[S]) Get(ctx context.Context, handle string) (*Artifact[S], error) {
	got, err := withoutValues(getOne(ctx, a.client, artifacts[S](), handle))
	if !IsNotFound(err) || !a.Kind().traits().notFoundOnFailure {
		return got, err
	}
	if absent, listErr := ProvenAbsent(ctx, a.Kind(), handle); absent || listErr != nil {
		return nil, cmp.Or(listErr, err)
	}
	listed, listErr := a.List(ctx)
	if i := slices.IndexFunc(listed, func(l Artifact[S]) bool { return l.Metadata.Name == handle }); i >= 0 {
		return &listed[i], nil
	}
	return nil, cmp.Or(listErr, err)
}

// Unsupported returns the fields for which Create and Update would refuse a body without sending it.
func (a Artifacts[S]) Unsupported(w ArtifactWrite[S]) []FieldError {
	if !a.client.Location().is110() {
		return nil
	}
	return w.droppedBy110()
}

// Create creates an artifact under the handle w.Name. The gateway deploys it whatever its
// deploymentState says.
func (a Artifacts[S]) Create(ctx context.Context, w ArtifactWrite[S]) (*Artifact[S], error) {
	// A handle that could not be used in a path afterwards must not be created.
	return withoutValues(createOne(ctx, a.client, artifacts[S](), w.Name, w, &w.Name))
}

// Update replaces the artifact with a handle, whatever w.Name is.
func (a Artifacts[S]) Update(ctx context.Context, handle string, w ArtifactWrite[S]) (*Artifact[S], error) {
	// For all kinds but RestApi, another handle in the body would rename the artifact.
	w.Name = handle
	updated, err := withoutValues(updateOne(ctx, a.client, artifacts[S](), handle, w))
	if cause := a.Kind().traits().updateNotFound; IsNotFound(err) && cause != nil {
		return nil, a.explainNotFound(ctx, handle, *AsError(err), *cause)
	}
	return updated, err
}

// explainNotFound corrects the 404 of an update if the artifact exists. The gateway answers 404 to
// almost every failed update of an MCP proxy, and to an LLM proxy with an unknown LLM provider.
func (a Artifacts[S]) explainNotFound(ctx context.Context, handle string, failure Error, cause trueCause) error {
	switch _, err := a.Get(ctx, handle); {
	case IsNotFound(err):
		return &failure
	case err != nil:
		return err
	}
	failure.Reason = cause.reason
	failure.Subject = cmp.Or(cause.subject, failure.Subject)
	failure.Message = cmp.Or(cause.message, failure.Message)
	return &failure
}

// Delete deletes an artifact, and with it its keys and subscriptions.
//
// Before deleting an LLM provider, check that no LLM proxy names it. If one has it as its provider,
// the gateway deletes the keys and then refuses. If one has it in additionalProviders, the gateway
// deletes it and then fails at its next start.
func (a Artifacts[S]) Delete(ctx context.Context, handle string) error {
	return deleteOne(ctx, a.client, artifacts[S](), handle)
}

// removeIfSet returns an error for each field that is set.
func removeIfSet(fields ...fieldUse) (errs []FieldError) {
	for _, f := range fields {
		if f.set {
			errs = append(errs, FieldError{Field: "spec." + f.name, Message: "remove it"})
		}
	}
	return errs
}

type fieldUse struct {
	name string
	set  bool
}

func (r *Resilience) isSet() bool { return r != nil && *r != (Resilience{}) }
