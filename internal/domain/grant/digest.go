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

package grant

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
)

// DecisionsDigest returns a text that changes with each approval and denial that names an access. It is never empty.
func (s Rules) DecisionsDigest(namespace, name string) string {
	sum := sha256.New()
	for _, a := range s.Approvals {
		if a.Name == name && a.Namespace == namespace {
			fmt.Fprintf(sum, "approval %q %q\n", a.Plan, a.ExpiresAt)
		}
	}
	for _, d := range s.Denials {
		if d.Name == name && d.Namespace == namespace {
			fmt.Fprintf(sum, "denial %q %q %q\n", d.Plan, d.ExpiresAt, d.Reason)
		}
	}
	return hex.EncodeToString(sum.Sum(nil)[:8])
}
