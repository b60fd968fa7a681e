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
	"errors"
	"net/url"
	"time"
)

// Subscription statuses. Other values from a gateway are kept as they are.
const (
	SubscriptionActive   = "ACTIVE"
	SubscriptionInactive = "INACTIVE"
	SubscriptionRevoked  = "REVOKED"
)

// Subscription is a subscription as the gateway reports it. Fields that it omits are zero. The
// token in the response to a create is not kept.
type Subscription struct {
	ID string `json:"id,omitempty"`
	// ExternalRefID equals ID at an in-place gateway, whoever chose the ID. A legacy gateway
	// reports none.
	ExternalRefID string `json:"externalRefId,omitempty"`
	// APIID is the gateway's internal ID of the API, never its handle.
	APIID                 string    `json:"apiId,omitempty"`
	ApplicationID         string    `json:"applicationId,omitempty"`
	SubscriptionPlanID    string    `json:"subscriptionPlanId,omitempty"`
	BillingCustomerID     string    `json:"billingCustomerId,omitempty"`
	BillingSubscriptionID string    `json:"billingSubscriptionId,omitempty"`
	GatewayID             string    `json:"gatewayId,omitempty"`
	Status                string    `json:"status,omitempty"`
	CreatedAt             time.Time `json:"createdAt,omitzero"`
	UpdatedAt             time.Time `json:"updatedAt,omitzero"`

	// Unknown has the paths of the fields that this client does not know.
	Unknown []string `json:"-"`
}

// SameTime reports whether two times from a gateway are equal. The response to a write has more digits
// than a database keeps, so a later read may differ from it by a microsecond.
func SameTime(a, b time.Time) bool { return a.Sub(b).Abs() <= time.Microsecond }

// Generation says which subscription features a gateway has.
type Generation string

// The generations. GenerationUnknown implies neither of the others.
const (
	GenerationUnknown Generation = ""
	// GenerationLegacy gateways pick subscription IDs themselves and change
	// nothing but the status.
	GenerationLegacy Generation = "Legacy"
	// GenerationInPlace gateways take the caller's subscription IDs and change
	// plan and token in place.
	GenerationInPlace Generation = "InPlace"
)

// generation returns the generation of the gateway that reported the subscription.
func (s *Subscription) generation() Generation {
	switch s.ID {
	case "":
		return GenerationUnknown
	case s.ExternalRefID:
		return GenerationInPlace
	default:
		return GenerationLegacy
	}
}

// FromInPlace reports whether this answer came from an in-place gateway. A legacy gateway answers 200 to an update
// of the token, and ignores it. During a rolling upgrade, each answer may come from either generation.
func (s *Subscription) FromInPlace() bool { return s.generation() == GenerationInPlace }

// SubscriptionFilter narrows a list of subscriptions. Empty fields match everything.
type SubscriptionFilter struct {
	// APIID is an APIName or an internal ID. Surrounding white space is not trimmed.
	APIID string
	// ApplicationID must match exactly.
	ApplicationID string
}

// SubscriptionCreate is the request to create a subscription. Empty optional fields are not sent.
type SubscriptionCreate struct {
	// ExternalRefID is the ID to use; a legacy gateway ignores it.
	ExternalRefID string
	// APIID is an APIName or an internal ID.
	APIID                 string
	SubscriptionToken     Secret
	ApplicationID         string
	SubscriptionPlanID    string
	BillingCustomerID     string
	BillingSubscriptionID string
	Status                string
}

func (c SubscriptionCreate) wire(Endpoint) any {
	return struct {
		ExternalRefID         string `json:"externalRefId,omitempty"`
		APIID                 string `json:"apiId"`
		SubscriptionToken     string `json:"subscriptionToken,omitempty"`
		ApplicationID         string `json:"applicationId,omitempty"`
		SubscriptionPlanID    string `json:"subscriptionPlanId,omitempty"`
		BillingCustomerID     string `json:"billingCustomerId,omitempty"`
		BillingSubscriptionID string `json:"billingSubscriptionId,omitempty"`
		Status                string `json:"status,omitempty"`
	}{
		c.ExternalRefID, c.APIID, c.SubscriptionToken.Reveal(), c.ApplicationID, c.SubscriptionPlanID,
		c.BillingCustomerID, c.BillingSubscriptionID, c.Status,
	}
}

func (c SubscriptionCreate) secrets() []Secret { return []Secret{c.SubscriptionToken} }

// PlanChange is an update's change to a subscription's plan. The zero value keeps the plan.
type PlanChange struct {
	sent bool
	id   string
}

// SetPlan sets the plan with the given ID. An empty ID clears the plan, since
// the gateway fails on an empty string.
func SetPlan(id string) PlanChange { return PlanChange{sent: true, id: id} }

// SubscriptionUpdate changes a subscription. A legacy gateway honours Status only.
type SubscriptionUpdate struct {
	// Status is not sent if it is empty.
	Status string
	Plan   PlanChange
	// SubscriptionToken is not sent, and so kept, if it is empty.
	SubscriptionToken Secret
}

func (u SubscriptionUpdate) wire(Endpoint) any {
	body := map[string]any{}
	if u.Status != "" {
		body["status"] = u.Status
	}
	if u.Plan.sent {
		body["subscriptionPlanId"] = nil
		if u.Plan.id != "" {
			body["subscriptionPlanId"] = u.Plan.id
		}
	}
	if u.SubscriptionToken != "" {
		body["subscriptionToken"] = u.SubscriptionToken.Reveal()
	}
	return body
}

func (u SubscriptionUpdate) secrets() []Secret { return []Secret{u.SubscriptionToken} }

func subscriptions() resource[Subscription] {
	return resource[Subscription]{
		kind: KindSubscription, path: "subscriptions", list: "subscriptions",
		id:          func(s *Subscription) string { return s.ID },
		gatewayInfo: func(s *Subscription) Outcome { return Outcome{GatewayID: s.GatewayID, Generation: s.generation()} },
	}
}

// ListSubscriptions returns the subscriptions that match. If the filter's API does not exist,
// IsAPIMissing is true of the error.
func (c *Client) ListSubscriptions(ctx context.Context, f SubscriptionFilter) (listed []Subscription, err error) {
	if f.APIID == "" {
		return c.listSubscriptions(ctx, f)
	}
	err = c.withAPIID(ctx, VerbList, f.APIID, func(ctx context.Context, id string) (err error) {
		listed, err = c.listSubscriptions(ctx, SubscriptionFilter{APIID: id, ApplicationID: f.ApplicationID})
		return err
	})
	if errors.Is(err, errNoSubscriptions) {
		return nil, nil
	}
	if len(listed) > 0 {
		c.apiIDs.set(f.APIID, listed[0].APIID)
	}
	return listed, err
}

func (c *Client) listSubscriptions(ctx context.Context, f SubscriptionFilter) ([]Subscription, error) {
	query := url.Values{}
	if f.APIID != "" {
		query.Set("apiId", f.APIID)
	}
	if f.ApplicationID != "" {
		query.Set("applicationId", f.ApplicationID)
	}
	return listAll(ctx, c, subscriptions(), query)
}

// GetSubscription returns the subscription with an ID.
func (c *Client) GetSubscription(ctx context.Context, id string) (*Subscription, error) {
	return getOne(ctx, c, subscriptions(), id)
}

// CreateSubscription makes exactly one attempt to create a subscription. The returned ID may differ
// from the requested ID, since a legacy gateway picks its own.
func (c *Client) CreateSubscription(ctx context.Context, s SubscriptionCreate) (created *Subscription, err error) {
	name := s.APIID
	err = c.withAPIID(ctx, VerbCreate, name, func(ctx context.Context, id string) (err error) {
		s.APIID = id
		created, err = createOne(ctx, c, subscriptions(), s.ExternalRefID, s, nil)
		return err
	})
	if err == nil {
		c.apiIDs.set(name, created.APIID)
	}
	return created, err
}

// UpdateSubscription changes a subscription.
func (c *Client) UpdateSubscription(ctx context.Context, id string, s SubscriptionUpdate) (*Subscription, error) {
	return updateOne(ctx, c, subscriptions(), id, s)
}

// DeleteSubscription deletes a subscription. A missing subscription is an error, which the caller
// can detect with IsNotFound.
func (c *Client) DeleteSubscription(ctx context.Context, id string) error {
	return deleteOne(ctx, c, subscriptions(), id)
}
