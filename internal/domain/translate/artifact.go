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

package translate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// annotationArtifactID pins the internal ID of an artifact. A create with the internal ID of another
// API overwrites that API, so no spec may set the annotation.
const annotationArtifactID = "gateway.api-platform.wso2.com/artifact-id"

// artifact returns the body for the parameters of a spec. Owner is the value of the owner
// annotation, if any. No auth has a value yet.
func artifact[S gateway.ArtifactSpec[S], P any](handle string, p P, labels, annotations map[string]string, owner string) (gateway.ArtifactWrite[S], error) {
	spec, err := wireSpec[S](p)
	spec = spec.WithAuth(func(_ string, a *gateway.Auth) *gateway.Auth {
		if a != nil {
			a.Type = cmp.Or(a.Type, gateway.AuthAPIKey)
		}
		return a
	})
	return gateway.ArtifactWrite[S]{Name: handle, Labels: maps.Clone(labels), Annotations: ownAnnotations(annotations, owner, spec), Spec: spec}, err
}

// wireSpec converts the parameters of a spec. They have the gateway's field names and shapes, so
// JSON converts them. A test fills every field to prove that.
func wireSpec[S, P any](p P) (spec S, _ error) {
	raw, err := json.Marshal(p)
	if err != nil {
		return spec, errors.Wrap(err, "cannot encode forProvider")
	}
	err = json.Unmarshal(raw, &spec)
	return spec, errors.Wrap(err, "cannot decode forProvider")
}

// withOwner returns a copy of annotations with the owner annotation, or without if owner is empty.
func withOwner(annotations map[string]string, owner string) map[string]string {
	out := map[string]string{}
	maps.Copy(out, annotations)
	if out[v1alpha1.AnnotationOwner] = owner; owner == "" {
		delete(out, v1alpha1.AnnotationOwner)
	}
	return out
}

// KeepArtifactID adds the artifact's pinned ID to an update, which would otherwise erase it.
func KeepArtifactID[S gateway.ArtifactSpec[S]](w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) gateway.ArtifactWrite[S] {
	id, ok := observed.Metadata.Annotations[annotationArtifactID]
	if !ok {
		return w
	}
	w.Annotations = maps.Clone(w.Annotations)
	if w.Annotations == nil {
		w.Annotations = map[string]string{}
	}
	w.Annotations[annotationArtifactID] = id
	return w
}

// MixedSchemes returns the message for an upstream definition that has both http and https URLs,
// or "". Gateway 1.2.0 stores such an artifact, and then fails to route it.
func MixedSchemes(definitions []gateway.UpstreamDefinition) string {
	for _, d := range definitions {
		has := func(scheme string) bool {
			return slices.ContainsFunc(d.Upstreams, func(u gateway.UpstreamTarget) bool { return strings.HasPrefix(strings.ToLower(u.URL), scheme+"://") })
		}
		if has("http") && has("https") {
			return fmt.Sprintf("the upstream definition %q in spec.forProvider.upstreamDefinitions mixes http and https, which the gateway accepts and does not serve; use one scheme for all of its upstreams", d.Name)
		}
	}
	return ""
}

// DiffArtifact returns the first few paths in which an artifact differs from the desired one. It
// returns no values, because those can be secret. It cannot compare credentials, which the gateway
// hides. An API needs DiffRestAPI, and an MCP proxy DiffMCP.
//
// The gateway's own changes are no difference: it rewrites numbers in params and sorts keys. Nor
// is a default that is written out. The order of lists matters.
func DiffArtifact[S gateway.ArtifactSpec[S]](desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) ([]string, error) {
	return FirstDifferences(ArtifactChanges(desired, observed))
}

// ArtifactChanges returns all differences of DiffArtifact, with their values.
func ArtifactChanges[S gateway.ArtifactSpec[S]](desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) ([]Change, error) {
	desired = KeepArtifactID(desired, observed)
	stored := gateway.Auths(observed.Spec)
	desired.Spec = desired.Spec.WithAuth(func(path string, a *gateway.Auth) *gateway.Auth {
		if a.IsBareOther() && !stored[path].IsBareOther() {
			return nil // It is sent as none.
		}
		return a
	})
	w, err := tree(desired.Spec)
	if err != nil {
		return nil, err
	}
	known, err := withoutUnknown(desired.Spec, observed.Spec, observed.Metadata)
	if err != nil {
		return nil, err
	}
	g, err := tree(known)
	if err != nil {
		return nil, err
	}
	var changes []Change
	diff(&changes, "spec", w, g)
	diff(&changes, "metadata.labels", texts(desired.Labels), texts(observed.Metadata.Labels))
	diff(&changes, "metadata.annotations", texts(desired.Annotations), texts(observed.Metadata.Annotations))
	// A create ignores spec.deploymentState, so the state in status is compared too.
	state := Change{Path: "spec.deploymentState", Desired: cmp.Or(desired.Spec.Summary().DeploymentState, gateway.StateDeployed)}
	if s := observed.Status; s != nil && knownState(s.State) && s.State != state.Desired {
		state.Observed = s.State
		changes = append(slices.DeleteFunc(changes, func(c Change) bool { return c.Path == state.Path }), state)
	}
	return changes, nil
}

func knownState(s string) bool { return s == gateway.StateDeployed || s == gateway.StateUndeployed }

// tree returns a spec as JSON, without credentials and without the values that mean the same as an
// absent field.
func tree[S gateway.ArtifactSpec[S]](s S) (any, error) {
	v, err := decode(s.WithAuth(func(_ string, a *gateway.Auth) *gateway.Auth {
		if a != nil && a.Type == gateway.AuthNone {
			return nil
		}
		return a.AsShown()
	}))
	return prune("", v), err
}

// cardContent is the field with an agent's card, which is as free in form as params.
const cardContent = "content"

// prune removes empty and default values from typed fields.
func prune(key string, v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for k, e := range v {
			if IsParams(k) || k == cardContent {
				// The top level of params may be left out if it is empty. Below it
				// only the policy knows what an empty list means.
				if e = params(e); !empty(e) {
					out[k] = e
				}
				continue
			}
			if e = prune(k, e); !empty(e) {
				out[k] = e
			}
		}
		return out
	case []any:
		out := make([]any, 0, len(v))
		for _, e := range v {
			out = append(out, prune("", e))
		}
		return out
	case json.Number:
		return number(v)
	case string:
		if isDefault(key, v) {
			return ""
		}
		return v
	default:
		return v
	}
}

// isDefault reports whether a string field has its default value.
func isDefault(key, v string) bool {
	switch key {
	case "hostRewrite":
		return v == "auto"
	case "type":
		return v == "Exact"
	case "deploymentState":
		return v == gateway.StateDeployed
	default:
		return false
	}
}

// params normalises numbers, and drops null, which the gateway may drop too.
func params(v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for k, e := range v {
			if e != nil {
				out[k] = params(e)
			}
		}
		return out
	case []any:
		out := make([]any, 0, len(v))
		for _, e := range v {
			out = append(out, params(e))
		}
		return out
	case json.Number:
		return number(v)
	default:
		return v
	}
}
