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
	"maps"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Question asks which subscription to an API has a token.
type Question struct {
	APIID string
	// SubscriptionID is the ID that the asking resource records.
	SubscriptionID string
	Token          gateway.Secret
	// Seen has the resource's subscriptions.
	Seen
}

// Rivals returns a text that identifies the subscriptions, other than the resource's own, that may cause a 409.
// The text is empty if there are none. Unless all is true, only the likeliest rivals count.
type Rivals func(ctx context.Context, all bool) (string, error)

// An answer is the result of a token check. holder is the ID of the resource's subscription for verdict.Here.
type answer struct {
	verdict.Answer
	holder string
}

// An askMemory has the gateway's answers, so that no poll repeats a question.
type askMemory struct {
	// answers are keyed by the token's MAC.
	answers map[string]answer
	// own has the last change of each of the resource's subscriptions, by ID. rivals is the result of Rivals at the
	// last answer that depends on it, and allRivals its argument. The answers hold until own or rivals changes.
	own       map[string]time.Time
	rivals    string
	allRivals bool
}

// MayAsk reports whether the management policies allow Ask. Ask does not need the Delete policy, because it
// deletes only the subscription that it has just created.
func (k *Keeper) MayAsk() bool { return k.Policies.ShouldCreate() && k.Policies.ShouldUpdate() }

// ForgetAnswers has the gateway asked again.
func (k *Keeper) ForgetAnswers() { k.memory.asked.answers, k.memory.asked.rivals = nil, "" }

// ForgetOutdatedAnswers drops the answers if a subscription has changed that they depend on. If rivals is nil, only
// the resource's own subscriptions are compared.
func (k *Keeper) ForgetOutdatedAnswers(ctx context.Context, seen Seen, rivals Rivals) {
	m, own := &k.memory.asked, map[string]time.Time{}
	for _, s := range seen.all() {
		own[s.ID] = verdict.LastChange(s, k.Gateway.UpdatesOnlyStatus())
	}
	if !maps.EqualFunc(m.own, own, spec.SameMillisecond) {
		m.answers, m.own = nil, own
	}
	if rivals == nil || m.rivals == "" || m.allRivals && !k.needsProof() {
		return
	}
	// A suspension for a leak may be waiting behind this list.
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	if now, err := rivals(ctx, m.allRivals); err == nil && now != m.rivals {
		// A rival may have caused a 409 that counted as proof, and may have taken the token with it.
		maps.DeleteFunc(m.answers, func(_ string, a answer) bool { return a.Answer != verdict.Here })
		m.rivals = ""
		k.CheckAgain()
	}
}

// NoteTaken remembers the 409 of a create, which is as good as that of a token check.
func (k *Keeper) NoteTaken(value gateway.Secret) {
	k.remember(value, answer{Answer: verdict.Elsewhere})
}

func (k *Keeper) remember(value gateway.Secret, a answer) {
	m := &k.memory.asked
	if m.answers == nil {
		m.answers = map[string]answer{}
	}
	m.answers[string(k.key.MAC(value))] = a
}

// Ask checks a token, and remembers the answer. If the check has updated one of the question's subscriptions, Ask
// overwrites that subscription with the result.
func (k *Keeper) Ask(ctx context.Context, q Question, rivals Rivals) error {
	found, err := k.Probe(ctx, q)
	if err != nil {
		return err
	}
	a := answer{Answer: found}
	if found == verdict.Taken {
		others, err := rivals(ctx, k.needsProof())
		if err != nil {
			return err
		}
		if a, err = k.trace(ctx, q, others != ""); err != nil {
			return err
		}
		// No rival can outdate the proof that the resource has the token. Two resources that waited for each other's
		// updates would otherwise trace their tokens for ever.
		if a.Answer != verdict.Here {
			k.memory.asked.rivals, k.memory.asked.allRivals = others, k.needsProof()
		}
	}
	if found == verdict.Nowhere && q.Owned == nil && k.needsProof() {
		// A restore of the gateway can bring the leaked token back. The resource has no subscription whose change
		// would show the restore, so the answer holds only until the API's other subscriptions change.
		others, err := rivals(ctx, true)
		if err != nil {
			return err
		}
		k.memory.asked.rivals, k.memory.asked.allRivals = others, true
	}
	k.remember(q.Token, a)
	return nil
}

// Probe creates a subscription with the token, and deletes it at once if that succeeds. The subscription is
// INACTIVE, so it grants no access. Status names it first, so that it is found after a failure or a crash.
func (k *Keeper) Probe(ctx context.Context, q Question) (found verdict.Answer, err error) {
	check := v1alpha1.TokenCheck{APIID: q.APIID, ApplicationID: translate.TokenCheckPrefix + q.SubscriptionID, Time: metav1.NewTime(k.Now())}
	earlierMayLand := k.UntilCheckExpires() > 0
	if earlier := k.CR.Status.TokenCheck; earlier != nil {
		check.ApplicationID = earlier.ApplicationID
	}
	// A restore without status loses the record of a leftover, which would cause a 409.
	if _, err := k.deleteLeftovers(ctx, check); err != nil {
		return verdict.Unasked, err
	}
	if err := k.records.StoreTokenCheck(ctx, &check); err != nil {
		return verdict.Unasked, err
	}
	s, err := k.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		APIID: q.APIID, ApplicationID: check.ApplicationID, SubscriptionToken: q.Token, Status: gateway.SubscriptionInactive,
	})
	switch {
	case err == nil:
		found, err = verdict.Nowhere, resource.Ignore(gateway.IsNotFound, k.Gateway.DeleteSubscription(ctx, s.ID))
	case gateway.IsAPIMissing(err) && q.Owned != nil:
		// The API's subscription was just read, so this 404 is wrong.
		return verdict.Unasked, err
	case gateway.IsAPIMissing(err):
		found, err = verdict.Nowhere, nil
	case gateway.IsConflict(err) && earlierMayLand:
		// The late result of the earlier check causes a 409 too.
		if landed, err := k.deleteLeftovers(ctx, check); landed || err != nil {
			return verdict.Unasked, err
		}
		found, err = verdict.Taken, nil
	case gateway.IsConflict(err):
		found, err = verdict.Taken, nil
	case remote.Rejected(err):
		found, err = verdict.Refused, nil
	}
	if err == nil && !earlierMayLand {
		k.CR.Status.TokenCheck = nil
	}
	return found, err
}

// trace finds the subscription that caused a 409.
func (k *Keeper) trace(ctx context.Context, q Question, hasRivals bool) (answer, error) {
	own := q.all()
	// An update with a leaked token would apply that token, should its holder be deleted just before.
	mayUpdate := k.Gateway.UpdatesToken() && !leak.Record(k.CR.Status.Leaks).Has(q.Token.Reveal())
	switch {
	case len(own) == 0:
		return answer{Answer: verdict.Elsewhere}, nil
	case !k.needsProof():
		return answer{Answer: verdict.Taken}, nil
	case len(own) == 1 && !hasRivals:
		return answer{verdict.Here, own[0].ID}, nil
	case !mayUpdate:
		return answer{Answer: verdict.Untraceable}, nil
	}
	return k.traceByUpdate(ctx, q.Token, own)
}

// Trace returns the verdict on a subscription of an in-place gateway, for a token that has just got a 409.
func (k *Keeper) Trace(ctx context.Context, value gateway.Secret, s *gateway.Subscription) (verdict.Verdict, error) {
	a, err := k.traceByUpdate(ctx, value, []*gateway.Subscription{s})
	if err != nil {
		return verdict.Unknown, err
	}
	k.remember(value, a)
	return k.OursHave(value), nil
}

func (k *Keeper) traceByUpdate(ctx context.Context, value gateway.Secret, own []*gateway.Subscription) (answer, error) {
	for _, s := range own {
		// The token is taken, so the gateway accepts it only for the subscription that has it.
		err := remote.CheckInPlace(k.Gateway.UpdateSubscription(ctx, s.ID, gateway.SubscriptionUpdate{SubscriptionToken: value}))
		if gateway.IsConflict(err) {
			continue
		}
		if err != nil {
			return answer{}, err
		}
		// Some databases store another updatedAt than the response has, which would outdate the answer at once.
		updated, err := k.Gateway.GetSubscription(ctx, s.ID)
		if err != nil {
			return answer{}, err
		}
		*s, k.memory.asked.own[s.ID] = *updated, updated.UpdatedAt
		return answer{verdict.Here, s.ID}, nil
	}
	return answer{Answer: verdict.Elsewhere}, nil
}

// UntilCheckExpires returns how much longer the create of an earlier token check may still take effect.
func (k *Keeper) UntilCheckExpires() time.Duration {
	if check := k.CR.Status.TokenCheck; check != nil {
		return k.Target.WriteDeadline(check.Time.Time).Sub(k.Now())
	}
	return 0
}

// FindLeftovers returns the IDs of the subscriptions that a failed token check has left. It ends the record of
// that check once none is left, and none can appear.
func (k *Keeper) FindLeftovers(ctx context.Context) []string {
	check, wait := k.CR.Status.TokenCheck, k.UntilCheckExpires()
	if check == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	switch ids, err := k.listLeftovers(ctx, *check); {
	case len(ids) > 0:
		return ids
	case err != nil:
		scheduling.KeepPolling(ctx)
	case wait > 0:
		scheduling.ReconcileAt(ctx, k.Now().Add(wait))
	default:
		k.CR.Status.TokenCheck = nil
	}
	return nil
}

func (k *Keeper) listLeftovers(ctx context.Context, check v1alpha1.TokenCheck) (ids []string, err error) {
	read := k.Read
	if k.CR.Status.TokenCheck != nil {
		read = read.Live()
	}
	left, ok := k.Gateway.SharedSubscriptions(ctx, read, check.APIID, check.ApplicationID)
	if !ok {
		left, err = k.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: check.APIID, ApplicationID: check.ApplicationID})
	}
	for _, s := range spec.OfApplication(left, check.ApplicationID) {
		// A tenant can use this application name too, so take only INACTIVE subscriptions, as Probe creates them.
		if s.Status == gateway.SubscriptionInactive {
			ids = append(ids, s.ID)
		}
	}
	return ids, resource.Ignore(gateway.IsAPIMissing, err)
}

func (k *Keeper) deleteLeftovers(ctx context.Context, check v1alpha1.TokenCheck) (found bool, err error) {
	ids, err := k.listLeftovers(ctx, check)
	if err == nil {
		err = k.DeleteAll(ctx, ids)
	}
	return len(ids) > 0, err
}
