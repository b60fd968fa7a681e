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

package remedy

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
)

const maxCandidates = 5

// Candidates names the subscriptions of an application that may be a manifest's. There must be at least one.
//
// certain is true if advice may offer the ID for an import. Subscriptions without an application belong to
// different customers, and after a wrong import a revocation ends another customer's token.
func Candidates(application string, ids []string) (text string, certain bool) {
	if application != "" && len(ids) == 1 {
		return "subscription " + ids[0], true
	}
	text = resource.StableNAndSomeMore(maxCandidates, ids)
	if len(ids) == 1 {
		return "subscription " + text + " (the gateway does not show which subscription has the token)", false
	}
	return "subscriptions " + text + " (the gateway does not show which has the token)", false
}
