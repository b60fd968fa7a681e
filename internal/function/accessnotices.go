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
	"fmt"
	"regexp"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// An access has the event eventExpiresSoon for the last expiryNotice before its end, as an ApiKey has.
const (
	eventExpiresSoon = "ExpiresSoon"
	expiryNotice     = 7 * 24 * time.Hour
)

// warnOfExpiry tells a team that its access ends soon, and who can prevent that. It does so at each reconcile,
// which is at least once in ttlSettled, because Kubernetes keeps an event for only an hour.
func (c accessFacts) warnOfExpiry(v *decision, t target, p grant.Permission) {
	end := c.expiry(p)
	if p.Withheld != "" || end.HasPassed(c.Now) || !end.HasPassed(c.Now.Add(expiryNotice)) {
		return
	}
	message := fmt.Sprintf("this access expires at %s; to keep it, set a later spec.expiresAt, or remove the field", end)
	switch end {
	case p.Sunset:
		message = deprecationIn(v.Conditions).Message
	case p.ApprovedUntil:
		message = fmt.Sprintf("the approval for plan %q expires at %s; to keep this access, ask the product's owner to extend the approval", t.Plan, end)
	}
	v.Events = append(v.Events, event{Reason: eventExpiresSoon, Message: message})
}

// removalIn returns the condition Accepted if the access keeps an API or plan that its product no longer offers,
// and otherwise the zero value.
func removalIn(conditions []condition) condition {
	for _, c := range conditions {
		if c.Type == TypeAccepted && c.Reason == reasonWithdrawn {
			return c
		}
	}
	return condition{}
}

// namesOwner matches the messages that send a team to the owner of its product.
var namesOwner = regexp.MustCompile(`the product's owner|the owner of APIProduct`)

// quoteContact says how to reach the product's owner, in each message that names the owner. t is nil for an
// access without a Subscription or ApiKey.
func (c accessFacts) quoteContact(v *decision, t *target) {
	if c.Product == nil {
		return
	}
	// A namespace that never had access must not learn that the product exists.
	neverHadAccess := t == nil && c.Product.Excluded
	// After a refused change of spec.productRef, a message may be about either of two products.
	hasOtherProduct := t != nil && t.Product != c.Spec.ProductRef
	if neverHadAccess || hasOtherProduct {
		return
	}
	var contact string
	if spec := c.Product.Spec; spec.Contact != "" {
		contact = fmt.Sprintf("; the owner's contact is %q", spec.Contact)
	}
	if url := c.Product.Spec.DocumentationURL; url != "" {
		contact += "; the product's documentation is at " + url
	}
	if contact == "" {
		return
	}
	quote := func(message *string) {
		if namesOwner.MatchString(*message) {
			*message += contact
		}
	}
	for i := range v.Conditions {
		quote(&v.Conditions[i].Message)
	}
	for i := range v.Events {
		quote(&v.Events[i].Message)
	}
}
