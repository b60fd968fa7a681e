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
	// answers are keyed by the token's MAC. The field about holds the IDs and updatedAt of the resource's
	// subscriptions; when those change, the answers are dropped.
	answers map[string]token.Answer
	about   string

	// finished is false if the create of an earlier Ask may have left a subscription, or may still make one.
	// sent is when that create was sent, or zero if an earlier process sent it.
	finished bool
	sent     time.Time
	// failed is true if the last question got no answer.
	failed bool
}

// MayAsk reports whether the management policies allow Ask. Ask does not need the Delete policy, because it
// deletes only the subscription that it has just created.
func (k *Keeper) MayAsk() bool { return k.Policies.ShouldCreate() && k.Policies.ShouldUpdate() }

// Answer returns the gateway's last answer to whether it has a token.
func (k *Keeper) Answer(value gateway.Secret) token.Answer {
	return k.memory.asked.answers[string(k.key.MAC(value))]
}

// AskFailed reports whether the last question got no answer.
func (k *Keeper) AskFailed() bool { return k.memory.asked.failed }

// ForgetAnswer has the gateway asked about a token again.
func (k *Keeper) ForgetAnswer(value gateway.Secret) {
	delete(k.memory.asked.answers, string(k.key.MAC(value)))
}

// ForgetOutdatedAnswers drops the answers if a subscription of the resource may have got another token since
// the last call. It skips nil subscriptions.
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

// Ask finds out whether the gateway has a token by creating a subscription with it: a 409 means yes. If the create
// succeeds, the subscription is deleted at once. That subscription is INACTIVE, so it grants no access, and its
// application is "token-check-<ID>", so it can be found after a crash.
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
	// A tenant can use this application name too, so delete only INACTIVE subscriptions, as Ask creates them.
	left = slices.DeleteFunc(spec.OfApplication(left, application), func(s gateway.Subscription) bool { return s.Status != gateway.SubscriptionInactive })
	for _, s := range left {
		if err := k.Gateway.DeleteSubscription(ctx, s.ID); resource.Ignore(gateway.IsNotFound, err) != nil {
			return true, err
		}
	}
	return len(left) > 0, nil
}

// ResetCheck notes that no earlier Ask is pending, so that the first Check of a new subscription need not wait.
func (k *Keeper) ResetCheck() { k.memory.asked.finished = true }
