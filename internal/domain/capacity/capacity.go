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

// Package capacity estimates how full a gateway is, without any I/O.
//
// The gateway's controller sends its policy engine four snapshots, each in one gRPC message. The
// engine keeps gRPC's limit of 4 MiB for a message, and a larger one ends the stream that all four
// share. It then connects again and again, and gets another snapshot only if that happens to be sent
// first. The sizes here were measured on gateway 1.2.0, and test/conformance checks them.
package capacity

import (
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Limit is the size in bytes of the largest snapshot that the policy engine takes.
const Limit = 4 << 20

// warnPercent is the share of the limit from which a snapshot is nearly full.
const warnPercent = 80

// A Size has the estimated bytes of each snapshot.
type Size struct {
	Routes, Policies, Subscriptions, Keys int
}

// Plus returns the sum of two sizes.
func (s Size) Plus(o Size) Size {
	return Size{s.Routes + o.Routes, s.Policies + o.Policies, s.Subscriptions + o.Subscriptions, s.Keys + o.Keys}
}

// Sum returns the size of all objects of a list.
func Sum[T any](list []T, size func(*T) Size) Size {
	var sum Size
	for i := range list {
		sum = sum.Plus(size(&list[i]))
	}
	return sum
}

// A Warning is about a snapshot that is nearly full or full. Its texts have no figure that changes
// with the size.
type Warning struct {
	// Full is true above the limit.
	Full            bool
	Percent         int
	Problem, Remedy string
}

// Warnings returns a warning for each snapshot from 80 % of the limit. Routes and their policies
// share one, since they have the same cause.
func (s Size) Warnings() []Warning {
	var warnings []Warning
	for _, snapshot := range []struct {
		bytes           int
		content, remedy string
	}{
		{max(s.Routes, s.Policies), "operations and their policies", "Delete APIs (undeployed ones count too), move some to another gateway, or use fewer operations, hosts or policy parameters."},
		{s.Subscriptions, "active subscriptions", "Revoke or delete subscriptions, or move some APIs to another gateway."},
		{s.Keys, "API keys", "Delete API keys, or move some APIs to another gateway."},
	} {
		w := Warning{Full: snapshot.bytes > Limit, Percent: snapshot.bytes / (Limit / 100), Remedy: snapshot.remedy}
		switch {
		case w.Full:
			w.Problem = fmt.Sprintf("changes and revocations no longer reach the router, or only by chance: by estimate, the gateway's %s exceed the 4 MiB that its policy engine accepts", snapshot.content)
		case w.Percent >= warnPercent:
			w.Problem = fmt.Sprintf("by estimate, the gateway's %s take %d %% or more of the 4 MiB that its policy engine accepts; above that limit, changes and revocations will not reach the router reliably", snapshot.content, warnPercent)
		default:
			continue
		}
		warnings = append(warnings, w)
	}
	return warnings
}

// What the objects take beside the texts that are counted by their length. A subscription's plan
// is taken to have a limit and a name of ten characters.
const (
	subscriptionBytes = 164
	planBytes         = 111
	keyBytes          = 380
	expiryBytes       = 20
)

// OfSubscription returns the size of a subscription.
func OfSubscription(s *gateway.Subscription) Size {
	if s.Status != gateway.SubscriptionActive {
		return Size{}
	}
	n := subscriptionBytes + optional("applicationId", s.ApplicationID) +
		optional("billingCustomerId", s.BillingCustomerID) + optional("billingSubscriptionId", s.BillingSubscriptionID)
	if s.SubscriptionPlanID != "" {
		n += planBytes
	}
	return Size{Subscriptions: n}
}

// OfAPIKey returns the size of an API key.
func OfAPIKey(k *gateway.APIKey) Size {
	n := keyBytes + len(k.Name) + len(k.CreatedBy)
	if k.ExpiresAt != nil {
		n += expiryBytes
	}
	if k.Holder != "" {
		n += keyBytes + len(k.Holder) + len(k.CreatedBy)
	}
	return Size{Keys: n}
}
