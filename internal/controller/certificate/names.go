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

package certificate

import (
	"crypto/sha256"
	"fmt"
	"regexp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
)

// maxBase keeps a name within the 255 characters that SQL Server stores.
const maxBase = 200

// hashes matches the end of a name that uploadName returned.
var hashes = regexp.MustCompile(`-([0-9a-f]{16})-[0-9a-f]{16}$`)

// uploadName returns the name of a bundle at the gateway. The owner is cluster/namespace/name.
func uploadName(base, owner string, b convert.Bundle) string {
	return fmt.Sprintf("%.*s-%s-%s", maxBase, base, hash(owner), hash(b.PEM()))
}

// ownerHash returns the hash of the owner in a name, or "" if no Certificate uploaded the bundle.
func ownerHash(name string) string {
	if m := hashes.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	return ""
}

func hash(s string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(s))) }
