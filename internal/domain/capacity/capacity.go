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
// The gateway's controller sends its policy engine four snapshots, each in one gRPC message. A message
// above the Limit ends the stream that all four share. The engine then connects again and again, and gets
// another snapshot only if that happens to be sent first. test/conformance checks the sizes here.
package capacity

import (
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Limit is the size in bytes of the largest snapshot that reaches a gateway's router.
type Limit int

// The limits, which no setting of a gateway changes.
const (
	// SmallLimit is gRPC's default, which the policy engine keeps up to gateway 1.2.0.
	SmallLimit Limit = 4 << 20
	// LargeLimit is that of both the controller and the policy engine since gateway 2026.09.24. See
	// https://github.com/wso2/api-platform/blob/gateway/v2026.09.24/gateway/gateway-controller/pkg/policyxds/server.go.
	LargeLimit Limit = 16 << 20
)

// LimitOf returns the limit of a gateway. No gateway tells its version, but the release that raised the limit
// also added the kind Agent. A gateway that is not known to have that kind gets the limit that warns too early.
func LimitOf(hasAgents bool) Limit {
	if hasAgents {
		return LargeLimit
	}
	return SmallLimit
}

func (l Limit) String() string { return fmt.Sprintf("%d MiB", l>>20) }

// warnPercent is the share of the limit from which a snapshot is nearly full.
const warnPercent = 80

// A Size has the estimated bytes of each snapshot.
type Size struct {
	Routes, Policies, Subscriptions, Keys int
	// ChainNames is what the routes take in addition since gateway 2026.09.24, where each names its chain.
	ChainNames int
	// TemplateParams and PlanDetails are what the policies and the subscriptions take in addition since gateway
	// 2.0.0-alpha. See At.
	TemplateParams, PlanDetails int
}

// At returns the size at a gateway. The release that made policies and subscriptions larger also added Models.
func (s Size) At(hasModels bool) Size {
	if hasModels {
		s.Policies, s.Subscriptions = s.Policies+s.TemplateParams, s.Subscriptions+s.PlanDetails
	}
	s.TemplateParams, s.PlanDetails = 0, 0
	return s
}

// RoutesUnder returns the size of the routes at a gateway with a limit.
func (s Size) RoutesUnder(limit Limit) int {
	if limit == LargeLimit {
		return s.Routes + s.ChainNames
	}
	return s.Routes
}

// Plus returns the sum of two sizes.
func (s Size) Plus(o Size) Size {
	return Size{
		s.Routes + o.Routes, s.Policies + o.Policies, s.Subscriptions + o.Subscriptions, s.Keys + o.Keys,
		s.ChainNames + o.ChainNames, s.TemplateParams + o.TemplateParams, s.PlanDetails + o.PlanDetails,
	}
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
func (s Size) Warnings(limit Limit) []Warning {
	var warnings []Warning
	for _, snapshot := range []struct {
		bytes           int
		content, remedy string
	}{
		{max(s.RoutesUnder(limit), s.Policies), "operations and their policies", "Delete APIs (undeployed ones count too), move some to another gateway, or use fewer operations, hosts or policy parameters."},
		{s.Subscriptions, "active subscriptions", "Revoke or delete subscriptions, or move some APIs to another gateway."},
		{s.Keys, "API keys", "Delete API keys, or move some APIs to another gateway."},
	} {
		w := Warning{Full: snapshot.bytes > int(limit), Percent: snapshot.bytes / (int(limit) / 100), Remedy: snapshot.remedy}
		if limit == SmallLimit {
			w.Remedy += fmt.Sprintf(" Gateways since 2026.09.24 accept %s.", LargeLimit)
		}
		switch {
		case w.Full:
			w.Problem = fmt.Sprintf("changes and revocations no longer reach the router, or only by chance: by estimate, the gateway's %s exceed the %s that its policy engine accepts", snapshot.content, limit)
		case w.Percent >= warnPercent:
			w.Problem = fmt.Sprintf("by estimate, the gateway's %s take %d %% or more of the %s that its policy engine accepts; above that limit, changes and revocations will not reach the router reliably", snapshot.content, warnPercent, limit)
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
	// Gateway 2.0.0-alpha adds the subscription's ID, and the plan's ID and conditions, taken to be one window.
	subscriptionIDBytes = 58
	conditionsBytes     = 241
)

// OfSubscription returns the size of a subscription.
func OfSubscription(s *gateway.Subscription) Size {
	if s.Status != gateway.SubscriptionActive {
		return Size{}
	}
	n := subscriptionBytes + optional("applicationId", s.ApplicationID) +
		optional("billingCustomerId", s.BillingCustomerID) + optional("billingSubscriptionId", s.BillingSubscriptionID)
	if s.SubscriptionPlanID != "" {
		return Size{Subscriptions: n + planBytes, PlanDetails: subscriptionIDBytes + conditionsBytes}
	}
	return Size{Subscriptions: n, PlanDetails: subscriptionIDBytes}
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
