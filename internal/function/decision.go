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
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// An event is recorded as a warning on the composite resource and its claim.
type event struct {
	Reason  string
	Message string
}

// A desiredResource is a resource to compose.
type desiredResource struct {
	Object map[string]any
	Ready  bool
}

// A decision is the desired state of a composite resource, with its status, conditions and
// events.
type decision struct {
	Composed   map[string]desiredResource
	Status     map[string]any
	Conditions []condition
	Events     []event
	// Withdrawing describes a denial that the gateway does not have yet, if there is one.
	Withdrawing string
	// Conflict describes a taken name that none of the conditions shows, if there is one.
	Conflict string

	// NotReady makes the composite unready even if all of Composed is ready.
	NotReady bool
	// Waiting shortens the response's TTL while a change is expected. Soon shortens it
	// further, for a change that triggers no reconcile.
	Waiting, Soon bool
	// Until is when the decision changes without any edit, as at an expiry. It is empty if there is no such time.
	Until grant.Instant
}
