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
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A SoftDeletion names the deleted resource. One without the management policy Update has not written the owner
// annotation yet. Address is its AddressInSpec, because an undeploy replaces the hosts.
type SoftDeletion struct{ Owner, Address string }

// MarkSoftDeleted returns a copy of an artifact with the annotations of a soft delete.
func MarkSoftDeleted[S gateway.ArtifactSpec[S]](observed gateway.Artifact[S], by SoftDeletion) *gateway.Artifact[S] {
	again := IsSoftDeletedArtifact(&observed)
	observed.Metadata.Annotations = withOwner(observed.Metadata.Annotations, by.Owner)
	observed.Metadata.Annotations[v1alpha1.AnnotationSoftDeleted] = "true"
	// A resource that has not brought the artifact back must not choose the address for the next one.
	if !again {
		observed.Metadata.Annotations[v1alpha1.AnnotationFormerAddress] = by.Address
	}
	return &observed
}

// AddressInSpec returns the hosts and the context that the spec of a kind with keys or subscriptions asks for.
func AddressInSpec(api v1alpha1.Managed) string {
	var s struct {
		Context, Version, Vhost string
		Vhosts                  *gateway.Vhosts
	}
	_ = json.Unmarshal(specOf(api), &s) // A field that cannot be read stays empty.
	return Hosts(cmp.Or(s.Vhosts, &gateway.Vhosts{Main: s.Vhost})) + pathOf(gateway.Summary{Context: s.Context, Version: s.Version})
}

// FormerAddress returns the address at which a soft-deleted artifact was served. One that v0.15.0 has left has only its
// context, and no hosts.
func FormerAddress[S gateway.ArtifactSpec[S]](a *gateway.Artifact[S]) string {
	if !hasSoftDeleteMark(a.Metadata) {
		return ""
	}
	return cmp.Or(a.Metadata.Annotations[v1alpha1.AnnotationFormerAddress], pathOf(a.Summary()))
}

// IsAt reports whether a spec's address is a former address, as far as that is known.
func IsAt(address, former string) bool {
	_, path, _ := strings.Cut(address, "/")
	return address == former || "/"+path == former
}

func pathOf(s gateway.Summary) string { return "/" + strings.Trim(s.ResolvedContext(), "/") }

// IsSoftDeleted reports whether the provider has left an artifact at the gateway after the deletion of its resource.
// That ends when anybody deploys the artifact again. A GraphQL API that v0.15.0 has left counts too, although the
// gateway still serves it, or its manifest could not take it back.
func IsSoftDeleted(r gateway.Routed) bool {
	return hasSoftDeleteMark(r.Metadata) && (!r.Deployed || r.IgnoresUndeploy)
}

// IsSoftDeletedArtifact is IsSoftDeleted without the cost of computing every artifact's routes.
func IsSoftDeletedArtifact[S gateway.ArtifactSpec[S]](a *gateway.Artifact[S]) bool {
	return hasSoftDeleteMark(a.Metadata) && IsSoftDeleted(a.Routed())
}

func hasSoftDeleteMark(m gateway.Metadata) bool {
	return m.Annotations[v1alpha1.AnnotationSoftDeleted] == "true"
}

// SoftDeletedUsers returns the soft-deleted artifacts among those that use an object.
func SoftDeletedUsers[S gateway.ArtifactSpec[S]](listed []gateway.Artifact[S], users func([]gateway.Artifact[S]) []string) (found []gateway.APIKeyParent) {
	for i := range listed {
		if IsSoftDeletedArtifact(&listed[i]) && len(users(listed[i:i+1])) > 0 {
			found = append(found, gateway.APIKeyParent{Kind: gateway.KindOf[S](), Handle: listed[i].Metadata.Name})
		}
	}
	return found
}

// OnlySoftDeletedNeed reports whether a template or secret is in use, and only by soft-deleted artifacts.
func OnlySoftDeletedNeed(kind gateway.Kind, handle string, documents []gateway.Document) (used bool) {
	for _, d := range documents {
		if Needs(kind)(d, handle) {
			if used = hasSoftDeleteMark(d.Metadata); !used {
				return false
			}
		}
	}
	return used
}
