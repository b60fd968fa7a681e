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
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The gateway drops a secret's annotations, so its description ends with the owner between these.
const (
	ownerStart = "[" + v1alpha1.AnnotationOwner + "="
	ownerEnd   = "]"
)

// OwnSecretPrefix begins the handles of the secrets that belong to one artifact.
const OwnSecretPrefix = "xp-secret-"

// SecretOwner returns how an artifact's resource names itself in its own secrets. The format is permanent.
func SecretOwner(kind gateway.Kind, o record.Owner) string {
	return strings.Join([]string{o.Cluster, o.Namespace, string(kind), o.Name}, "/")
}

// SecretPrefixOf begins the handles of one SecretOwner's secrets, and of no other's. The format is permanent.
func SecretPrefixOf(owner string) string {
	return fmt.Sprintf("%s%.10x-", OwnSecretPrefix, sha256.Sum256([]byte(owner)))
}

// UnreadParam stands for a parameter from a Secret that the provider does not read. It is never sent, and
// equals any text or number at the gateway.
const UnreadParam = `{{ secret "` + OwnSecretPrefix + `unread" }}`

// RetiredDescription marks a secret that was overwritten in place of its deletion.
const RetiredDescription = "Retired by provider-apiplatform. The value is random. Delete this secret only if no artifact uses it."

// IsRetiredSecret reports whether a detailed secret was overwritten in place of its deletion. Such a secret
// counts as absent, and a create replaces it.
func IsRetiredSecret(s *gateway.ManagedSecret) bool { return s.Description == RetiredDescription }

// ManagedSecret returns the body for a spec and the value from its Secret. Owner is the value that
// an owner annotation would have, if any.
func ManagedSecret(handle string, p v1alpha1.ManagedSecretParameters, value gateway.Secret, owner string) gateway.ManagedSecretWrite {
	out := gateway.ManagedSecretWrite{Name: handle, DisplayName: cmp.Or(p.DisplayName, handle), Description: p.Description, Value: value}
	if owner == "" {
		return out
	}
	if out.Description != "" {
		out.Description += " "
	}
	out.Description += ownerStart + owner + ownerEnd
	return out
}

// SplitSecretDescription separates the description of a secret at the gateway into the user's text
// and the owner, which is empty if the secret has none.
func SplitSecretDescription(description string) (text, owner string) {
	i := strings.LastIndex(description, ownerStart)
	if i < 0 || !strings.HasSuffix(description, ownerEnd) {
		return description, ""
	}
	return strings.TrimSuffix(description[:i], " "), strings.TrimSuffix(description[i+len(ownerStart):], ownerEnd)
}

// DiffManagedSecret returns the paths in which a detailed secret differs from the desired one. An
// empty desired value is unknown, and no difference.
func DiffManagedSecret(desired gateway.ManagedSecretWrite, observed *gateway.ManagedSecret) []string {
	var paths []string
	if desired.Description != observed.Description {
		paths = append(paths, "spec.description")
	}
	if desired.DisplayName != observed.DisplayName {
		paths = append(paths, "spec.displayName")
	}
	if desired.Value != "" && !observed.HasValue(desired.Value) {
		paths = append(paths, "spec.value")
	}
	return paths
}
