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

package function

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// keptPrefixLength is how much of a composite resource's name Crossplane keeps in a name that it
// generates.
const keptPrefixLength = 50

// avoidInvalidNames sets a generateName without dots on the composed resources that Crossplane would name.
// Crossplane shortens the root composite's name to make the prefix, and a cut right after a dot gives an
// invalid name. Existing resources keep their names.
func avoidInvalidNames(composite string, composed map[string]desiredResource) {
	if len(composite) <= keptPrefixLength || !strings.Contains(composite, ".") {
		return
	}
	for _, r := range composed {
		if metadata, ok := r.Object["metadata"].(map[string]any); ok && metadata["name"] == nil && metadata["generateName"] == nil {
			metadata["generateName"] = strings.ReplaceAll(composite, ".", "-") + "-"
		}
	}
}

// notInNames matches what the name of a key cannot contain.
var notInNames = regexp.MustCompile(`[^a-z0-9]+`)

// maxReadable leaves room in a key's 63 characters for a hash, and for the suffix of a rotation.
const maxReadable = 36

// keyObjectName returns a name for an ApiKey: a readable part, and a hash of the parts that make it unique.
// The name depends only on the manifests, so it is the same after a rebuild from Git. That matters because
// the gateway records a key's owner by name.
func keyObjectName(readable string, unique ...string) string {
	readable = notInNames.ReplaceAllString(readable, "-")
	sum := sha256.Sum256([]byte(strings.Join(unique, "/")))
	return fmt.Sprintf("%s-%x", strings.Trim(readable[:min(len(readable), maxReadable)], "-"), sum[:8])
}

// proxyName returns the name, handle and display name of the LlmProxy for an access, under any plan.
func proxyName(namespace, product string, r grant.Request) string {
	return keyObjectName(product+"-"+r.Namespace+"-"+r.Name, namespace, product, r.Namespace, r.Name)
}
