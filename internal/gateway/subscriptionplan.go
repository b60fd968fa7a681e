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

package gateway

import (
	"context"
	"encoding/json"
	"time"
)

// SubscriptionPlan is a plan as the gateway reports it. Fields that it omits are nil or zero.
type SubscriptionPlan struct {
	ID                 string     `json:"id,omitempty"`
	PlanName           string     `json:"planName,omitempty"`
	BillingPlan        string     `json:"billingPlan,omitempty"`
	StopOnQuotaReach   *bool      `json:"stopOnQuotaReach,omitempty"`
	ThrottleLimitCount *int64     `json:"throttleLimitCount,omitempty"`
	ThrottleLimitUnit  string     `json:"throttleLimitUnit,omitempty"`
	ExpiryTime         *time.Time `json:"expiryTime,omitempty"`
	GatewayID          string     `json:"gatewayId,omitempty"`
	Status             string     `json:"status,omitempty"`
	CreatedAt          time.Time  `json:"createdAt,omitzero"`
	UpdatedAt          time.Time  `json:"updatedAt,omitzero"`

	// Conditions is nil only if the gateway has no conditions. Otherwise the throttle fields show one window of
	// requests, without its timeAmount.
	Conditions []PlanCondition `json:"conditions,omitzero"`

	// Unknown has the paths of the fields that this client does not know.
	Unknown []string `json:"-"`
}

// SubscriptionPlanWrite creates or updates a plan. Nil and empty fields are not sent, so an update
// keeps their old values.
type SubscriptionPlanWrite struct {
	PlanName string
	// BillingPlan is cleared by a pointer to an empty string.
	BillingPlan        *string
	StopOnQuotaReach   *bool
	ThrottleLimitCount *int64
	ThrottleLimitUnit  string
	ExpiryTime         *time.Time
	Status             string

	// Conditions replace all limits, even if the list is empty. The gateway refuses them beside the throttle fields,
	// StopOnQuotaReach or ClearLimit. The throttle fields and ClearLimit replace all windows of requests.
	Conditions []PlanCondition

	// ClearLimit and ClearExpiry make an update send the nulls that remove the throttle limit and
	// the expiry. Legacy gateways and some in-place gateways respond with 200 but keep both, so
	// check the returned plan.
	ClearLimit  bool
	ClearExpiry bool
}

func (p SubscriptionPlanWrite) wire(Endpoint) any {
	unit := &p.ThrottleLimitUnit
	if p.ThrottleLimitUnit == "" {
		unit = nil
	}
	return struct {
		PlanName           string               `json:"planName,omitempty"`
		BillingPlan        *string              `json:"billingPlan,omitempty"`
		StopOnQuotaReach   *bool                `json:"stopOnQuotaReach,omitempty"`
		ThrottleLimitCount clearable[int64]     `json:"throttleLimitCount,omitzero"`
		ThrottleLimitUnit  clearable[string]    `json:"throttleLimitUnit,omitzero"`
		ExpiryTime         clearable[time.Time] `json:"expiryTime,omitzero"`
		Status             string               `json:"status,omitempty"`
		Conditions         []PlanCondition      `json:"conditions,omitzero"`
	}{
		p.PlanName, p.BillingPlan, p.StopOnQuotaReach,
		clearable[int64]{p.ThrottleLimitCount, p.ClearLimit}, clearable[string]{unit, p.ClearLimit},
		clearable[time.Time]{p.ExpiryTime, p.ClearExpiry}, p.Status, p.Conditions,
	}
}

// clearable is a field that is sent as null, as a value, or, if it is zero, not at all.
type clearable[T any] struct {
	value *T
	clear bool
}

// MarshalJSON returns null or the value.
func (c clearable[T]) MarshalJSON() ([]byte, error) {
	if c.clear {
		return []byte("null"), nil
	}
	return json.Marshal(c.value)
}

func (p SubscriptionPlanWrite) secrets() []Secret { return nil }

func subscriptionPlans() resource[SubscriptionPlan] {
	return resource[SubscriptionPlan]{
		kind: KindSubscriptionPlan, path: "subscription-plans", list: "subscriptionPlans",
		id:          func(p *SubscriptionPlan) string { return p.ID },
		gatewayInfo: func(p *SubscriptionPlan) Outcome { return Outcome{GatewayID: p.GatewayID} },
	}
}

// ListSubscriptionPlans returns all plans; the gateway cannot filter them.
func (c *Client) ListSubscriptionPlans(ctx context.Context) ([]SubscriptionPlan, error) {
	return listAll(ctx, c, subscriptionPlans(), nil)
}

// GetSubscriptionPlan returns the plan with an ID.
func (c *Client) GetSubscriptionPlan(ctx context.Context, id string) (*SubscriptionPlan, error) {
	return getOne(ctx, c, subscriptionPlans(), id)
}

// CreateSubscriptionPlan creates a plan, whose ID the gateway picks.
func (c *Client) CreateSubscriptionPlan(ctx context.Context, p SubscriptionPlanWrite) (*SubscriptionPlan, error) {
	return createOne(ctx, c, subscriptionPlans(), "", p, nil)
}

// UpdateSubscriptionPlan merges values into a plan.
func (c *Client) UpdateSubscriptionPlan(ctx context.Context, id string, p SubscriptionPlanWrite) (*SubscriptionPlan, error) {
	return updateOne(ctx, c, subscriptionPlans(), id, p)
}

// DeleteSubscriptionPlan deletes a plan; ReasonInUse means that subscriptions
// refer to it.
func (c *Client) DeleteSubscriptionPlan(ctx context.Context, id string) error {
	return deleteOne(ctx, c, subscriptionPlans(), id)
}
