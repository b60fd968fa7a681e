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

package manifest

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// maxName limits the names that are made up here, so that they are valid label values too.
const maxName = 63

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// Name returns text if it is a valid metadata.name, and otherwise a valid name that resembles it:
// gold-plan for "Gold Plan". Different texts can give one name; HashedName tells them apart.
func Name(text string) string {
	if len(validation.IsDNS1123Subdomain(text)) == 0 {
		return text
	}
	if name := slug(text); name != "" && len(name) <= maxName {
		return name
	}
	return HashedName(text, text)
}

// HashedName returns a valid metadata.name that resembles text and ends in a hash of an identity.
func HashedName(text, identity string) string {
	sum := sha256.Sum256([]byte(identity))
	hash, name := fmt.Sprintf("%x", sum[:5]), slug(text)
	name = strings.TrimRight(name[:min(len(name), maxName-len(hash)-1)], "-")
	return strings.TrimPrefix(name+"-"+hash, "-")
}

func slug(text string) string {
	return strings.Trim(notInName.ReplaceAllString(strings.ToLower(text), "-"), "-")
}
