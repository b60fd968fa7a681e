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

package spec

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Differs names the readable fields in which a subscription differs from the spec. Each of them causes an update.
func Differs(d Desired, s gateway.Subscription) []string {
	var fields []string
	if d.Status != "" && d.Status != s.Status {
		fields = append(fields, FieldStatus)
	}
	if d.Plan.Problem == nil && d.Plan.ID != s.SubscriptionPlanID {
		fields = append(fields, FieldSubscriptionPlanID)
	}
	return fields
}

// DiffersBeyondStatus reports whether a subscription differs in a field that a legacy gateway cannot change, which
// today is the plan. A plan that does not resolve is no difference. s may be nil.
func DiffersBeyondStatus(d Desired, s *gateway.Subscription) bool {
	d.Status = ""
	return s != nil && len(Differs(d, *s)) > 0
}

// SameFields reports whether two reads of a subscription agree in the fields that Differs compares.
func SameFields(a, b *gateway.Subscription) bool {
	return a.Status == b.Status && !DiffersBeyondStatus(Desired{Plan: Plan{ID: a.SubscriptionPlanID}}, b)
}

// DescribeDifferences gives the desired and the observed value of each field, except of the token.
func DescribeDifferences(d Desired, s gateway.Subscription, fields []string) string {
	var parts []string
	for _, f := range fields {
		switch f {
		case FieldStatus:
			parts = append(parts, fmt.Sprintf("the status should be %s, but the gateway has %q", d.Status, s.Status))
		case FieldSubscriptionPlanID:
			parts = append(parts, fmt.Sprintf("the subscriptionPlanId should be %q, but the gateway has %q", d.Plan.ID, s.SubscriptionPlanID))
		default:
			parts = append(parts, "the gateway may have another "+f)
		}
	}
	return strings.Join(parts, "; ")
}

// ApplicationOf returns a subscription's application in the form that the spec is compared in.
func ApplicationOf(s *gateway.Subscription) string { return strings.TrimSpace(s.ApplicationID) }

// OfApplication returns the subscriptions of one application.
func OfApplication(listed []gateway.Subscription, application string) []gateway.Subscription {
	return slices.DeleteFunc(slices.Clone(listed), func(s gateway.Subscription) bool { return ApplicationOf(&s) != application })
}

// HasID returns a test for the subscription with an ID.
func HasID(id string) func(gateway.Subscription) bool {
	return func(s gateway.Subscription) bool { return s.ID == id }
}

var uuid = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// MayBeAssigned reports whether an ID is a UUID, like each ID that a legacy gateway or the provider chooses. An
// in-place gateway reports such an ID as externalRefId too, although the spec may have asked for another ID.
func MayBeAssigned(id string) bool { return uuid.MatchString(id) }

// KnownStatus reports whether a request can set a status.
func KnownStatus(s string) bool {
	return s == gateway.SubscriptionActive || s == gateway.SubscriptionInactive || s == gateway.SubscriptionRevoked
}

// Suspended returns the status that denies access: REVOKED stays, and any other status becomes INACTIVE.
func Suspended(status string) string {
	if status == gateway.SubscriptionRevoked {
		return status
	}
	return gateway.SubscriptionInactive
}

// Revives reports whether a desired status could let a revoked token pass again.
func Revives(observed, desired string) bool {
	return observed == gateway.SubscriptionRevoked && desired != gateway.SubscriptionRevoked
}

// SameMillisecond compares a gateway's times. Gateways differ in the finer digits that they keep.
func SameMillisecond(a, b time.Time) bool {
	return a.Truncate(time.Millisecond).Equal(b.Truncate(time.Millisecond)) || gateway.SameTime(a.Truncate(time.Microsecond), b.Truncate(time.Microsecond))
}

// Resumes reports whether the desired status lets a suspended or revoked subscription pass again.
func (d Desired) Resumes(s *gateway.Subscription) bool {
	return s != nil && d.Status == gateway.SubscriptionActive && s.Status != gateway.SubscriptionActive
}
