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
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// MarkSoftDeleted returns a copy of an artifact with the annotations of a soft delete. It names the owner, because a
// resource without the management policy Update has not written that annotation yet.
func MarkSoftDeleted[S gateway.ArtifactSpec[S]](observed gateway.Artifact[S], owner string) *gateway.Artifact[S] {
	observed.Metadata.Annotations = withOwner(observed.Metadata.Annotations, owner)
	observed.Metadata.Annotations[v1alpha1.AnnotationSoftDeleted] = "true"
	return &observed
}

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

// SoftDeletedSecretUsers returns the soft-deleted artifacts that are known to use a secret.
func SoftDeletedSecretUsers(handle string, documents []gateway.Document) (found []gateway.APIKeyParent) {
	for i, d := range documents {
		if !hasSoftDeleteMark(d.Metadata) {
			continue
		}
		if known, _ := SecretUsers(handle, documents[i:i+1]); len(known) > 0 {
			found = append(found, gateway.APIKeyParent{Kind: d.Kind, Handle: d.Metadata.Name})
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
