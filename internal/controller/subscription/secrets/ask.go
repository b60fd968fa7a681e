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

package secrets

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Question asks whether any subscription to an API has a token.
type Question struct {
	APIID string
	// SubscriptionID is the ID that the asking resource records.
	SubscriptionID string
	Token          gateway.Secret
}

// An askMemory has the gateway's answers, so that no poll repeats a question.
type askMemory struct {
	// answers are by the token's MAC. They are valid until a subscription's ID or updatedAt changes, which
	// about records.
	answers map[string]token.Answer
	about   string

	// finished is false if a question may have left a subscription, or may yet create one. That question was
	// sent at the time sent, or by an earlier process.
	finished bool
	sent     time.Time
	// failed is true if the last question got no answer.
	failed bool
}

// MayAsk reports whether the management policies allow a question. The delete that follows an accepted create
// needs no policy, because that subscription is not the external resource.
func (k *Keeper) MayAsk() bool { return k.Policies.ShouldCreate() && k.Policies.ShouldUpdate() }

// Answer returns what the gateway has said about a token.
func (k *Keeper) Answer(value gateway.Secret) token.Answer {
	return k.memory.asked.answers[string(k.key.MAC(value))]
}

// AskFailed reports whether the last question got no answer.
func (k *Keeper) AskFailed() bool { return k.memory.asked.failed }

// ForgetAnswer has the gateway asked about a token again.
func (k *Keeper) ForgetAnswer(value gateway.Secret) {
	delete(k.memory.asked.answers, string(k.key.MAC(value)))
}

// ForgetOutdatedAnswers drops the answers if one of the resource's subscriptions may have got another token
// since. Each may be nil.
func (k *Keeper) ForgetOutdatedAnswers(subscriptions ...*gateway.Subscription) {
	about := ""
	for _, s := range subscriptions {
		switch {
		case s == nil:
		case k.Gateway.UpdatesOnlyStatus():
			about += s.ID
		default:
			about += fmt.Sprint(s.ID, s.UpdatedAt.UnixMilli())
		}
	}
	if m := &k.memory.asked; m.about != about {
		m.answers, m.about = nil, about
	}
}

// Ask sends a create, because a gateway reveals a token only by the 409 of a create, which changes
// nothing. A create that succeeds is deleted at once. It grants no access, and it has an application
// of its own, by which it is found after a crash.
func (k *Keeper) Ask(ctx context.Context, q Question) (token.Answer, error) {
	m, application := &k.memory.asked, "token-check-"+q.SubscriptionID
	earlierMayLand := !m.finished
	m.failed = true
	if _, err := k.deleteLeftovers(ctx, q.APIID, application); err != nil {
		return token.Unasked, err
	}
	m.finished, m.sent = false, k.Now()
	s, err := k.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		APIID: q.APIID, ApplicationID: application, SubscriptionToken: q.Token, Status: gateway.SubscriptionInactive,
	})
	answer := token.Absent
	switch {
	case err == nil:
		err = resource.Ignore(gateway.IsNotFound, k.Gateway.DeleteSubscription(ctx, s.ID))
	case gateway.IsConflict(err):
		answer, err = token.Present, nil
		if earlierMayLand {
			// The late result of an earlier question causes a 409 too.
			var landed bool
			if landed, err = k.deleteLeftovers(ctx, q.APIID, application); landed {
				return token.Unasked, err
			}
		}
	case remote.Rejected(err):
		answer, err = token.Refused, nil
	}
	if err != nil {
		return token.Unasked, err
	}
	m.finished, m.failed = true, false
	if m.answers == nil {
		m.answers = map[string]token.Answer{}
	}
	m.answers[string(k.key.MAC(q.Token))] = answer
	return answer, nil
}

// deleteLeftovers deletes the subscriptions of earlier questions, and reports whether there were any.
func (k *Keeper) deleteLeftovers(ctx context.Context, apiID, application string) (found bool, err error) {
	read := k.Read
	if !k.memory.asked.finished {
		read = read.Live()
	}
	left, ok := k.Gateway.SharedSubscriptions(ctx, read, apiID, application)
	if !ok {
		if left, err = k.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: apiID, ApplicationID: application}); err != nil {
			return false, err
		}
	}
	// Only a question's own subscription is deleted, whatever application a tenant names.
	left = slices.DeleteFunc(spec.OfApplication(left, application), func(s gateway.Subscription) bool { return s.Status != gateway.SubscriptionInactive })
	for _, s := range left {
		if err := k.Gateway.DeleteSubscription(ctx, s.ID); resource.Ignore(gateway.IsNotFound, err) != nil {
			return true, err
		}
	}
	return len(left) > 0, nil
}

// ResetCheck notes that no question can be under way, because the resource has owned no such subscription.
func (k *Keeper) ResetCheck() { k.memory.asked.finished = true }
