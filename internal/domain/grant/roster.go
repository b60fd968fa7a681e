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

// RosterKey is the key of the ConfigMap that has a Roster as JSON.
const RosterKey = "accesses.json"

// RosterName returns the name of the ConfigMap in a product's namespace that has its Roster.
func RosterName(product string) string { return "apiplatform-accesses-" + product }

// A Roster lists a product's accesses for its owner, who may not read the teams' namespaces. It is
// output, and decides nothing about access.
type Roster struct {
	// Generation is the product's metadata.generation that the list describes.
	Generation int64     `json:"generation"`
	Accesses   []Listing `json:"accesses"`
	// Omitted counts the listings that do not fit into the ConfigMap.
	Omitted int `json:"omitted,omitempty"`
	// Former tells the entries of teams that have left from mistyped entries.
	Former Former `json:"former,omitzero"`
}

// Former has the approvals and denials whose access was once listed, and is now deleted or has another plan.
type Former struct {
	Approvals []Request `json:"approvals,omitempty"`
	Denials   []Request `json:"denials,omitempty"`
}

// A Listing is an access with one plan. An access that has one plan and asks for another has two listings.
type Listing struct {
	Request

	Claim       bool   `json:"claim,omitempty"`
	Application string `json:"application,omitempty"`
	// API is empty for a model.
	API string `json:"api,omitempty"`
	// Purpose is known only while the access asks for the plan.
	Purpose string `json:"purpose,omitempty"`

	State State `json:"state"`
	// Reason is one of an APIAccess's reasons. It is empty if the gateway has all that the access asks for.
	Reason    string  `json:"reason,omitempty"`
	ExpiresAt Instant `json:"expiresAt,omitempty"`
	// Warning says how the application can call although the state is Inactive.
	Warning string `json:"warning,omitempty"`
}

// A State says what the gateway does with an access's token or key, as the provider last saw it.
type State string

// The states of a Listing.
const (
	// Requested means that the access has no token or key with this plan.
	Requested State = "REQUESTED"
	Active    State = "ACTIVE"
	Inactive  State = "INACTIVE"
	// Unknown means that the gateway may accept the token or key, as after a create without a response.
	Unknown State = "UNKNOWN"
)
