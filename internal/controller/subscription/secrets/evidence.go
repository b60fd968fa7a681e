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
	"slices"

	"github.com/google/uuid"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// Seen are the subscriptions of a resource, as one reconcile has read them. Either may be nil.
type Seen struct {
	Owned, Second *gateway.Subscription
	// History compares the owned subscription with the time when it last matched the spec.
	History verdict.History
}

func (s Seen) all() []*gateway.Subscription {
	return slices.DeleteFunc([]*gateway.Subscription{s.Owned, s.Second}, func(s *gateway.Subscription) bool { return s == nil })
}

// A Candidate is a token in one of the resource's Secrets, with the verdicts on it. Its value is empty if the
// Secret has no token.
type Candidate struct {
	token.Token
	verdict.Holders
}

// Verdicts say which subscriptions have the tokens in a resource's Secrets.
type Verdicts struct {
	// Spec is the token that the spec names. Published and Previous are in the connection Secret.
	Spec, Published, Previous Candidate
	// Phase is empty if there is no replacement.
	Phase v1alpha1.ReplacementPhase
	// Overwritten is true if somebody has put another value in place of the generated token, and no policy lets a
	// legacy gateway get that value.
	Overwritten bool
}

// Weigh gathers the evidence on each token in the resource's Secrets, and returns the verdicts. An unreadable Secret
// is not an error, because an error would block a revocation.
func (k *Keeper) Weigh(ctx context.Context, in spec.Inputs, seen Seen) (v Verdicts, err error) {
	if name, _ := spec.TokenSource(k.CR); name != "" {
		if v.Spec.Token, err = ReadAnyToken(ctx, k.Kube, k.CR); err != nil {
			return v, err
		}
		if !slices.ContainsFunc(k.CR.Status.Leaks, v.Spec.Is) {
			// A placeholder must not count as the new token that ends a leak.
			v.Spec.Token = k.refuseNewPlaceholder(ctx, v.Spec.Token, k.LastApplied(in, seen.Owned))
		}
	}
	secret := k.readPublished(ctx, v.Spec.Token)
	v.Published.Value, v.Previous.Value = gateway.Secret(secret.Data[kubestore.KeyToken]), gateway.Secret(secret.Data[kubestore.KeyPreviousToken])

	if state := k.CR.Status.Replacement; state != nil && (seen.Second != nil || token.PublishedInSecond(state.Phase)) {
		v.Phase = state.Phase
	}

	// committed is true if a crash kept status from recording that the replacement has published its token.
	committed := kubestore.Commits(secret, k.CR.Status.Replacement)
	specAccepted := !committed && k.IsLastApplied(in, seen.Owned, v.Spec.Token) && !k.IsPresumed()
	extra, secretIsProof := k.extraToken(v, committed, specAccepted), k.isProof(secret, seen.Owned)

	// The records describe the published token and a replacement's extra token. The phase says which
	// subscription should have which.
	evidence := func(value gateway.Secret, history verdict.History, servesPublished bool) verdict.Evidence {
		e := verdict.Evidence{NeedsProof: true, History: history}
		if servesPublished {
			if value == v.Spec.Value {
				e.Record = k.recordOfSpec(in, seen, v.Spec.Token, specAccepted)
			}
			e.Published = secretIsProof && value == v.Published.Value
			return e
		}
		if value == extra {
			e.Record = verdict.Accepted
		}
		e.Published = secretIsProof && value == v.Previous.Value && !token.Unpublished(v.Phase)
		return e
	}
	inSecond := token.PublishedInSecond(v.Phase)
	ownedHistory, secondHistory := k.histories(seen, v.Phase)
	for _, c := range []*Candidate{&v.Spec, &v.Published, &v.Previous} {
		if c.Value == "" {
			continue
		}
		c.Holders = verdict.Holders{
			Owned:     k.verdictOn(c.Value, seen.Owned, evidence(c.Value, ownedHistory, !inSecond)),
			Second:    k.verdictOn(c.Value, seen.Second, evidence(c.Value, secondHistory, inSecond)),
			Strangers: k.StrangersHave(c.Value),
		}
	}
	verdict.Narrow(&v.Spec.Holders, &v.Published.Holders, &v.Previous.Holders)
	// A gateway that has lost an update lacks the Secret's token too.
	lacksSpec := v.Spec.Owned == verdict.Lacks && !k.Ledger.IsUnconfirmed()
	v.Overwritten = spec.GeneratesToken(k.CR) && !replaceable.Always(k.CR) && k.describesOwned(secret, seen.Owned) && lacksSpec
	return v, nil
}

// describesOwned reports whether the connection Secret should have the token of a legacy gateway's owned subscription.
// After a restore, the Secret can have the ID and the good token of another subscription. Such an ID is a UUID, unlike
// the text of a user who has overwritten every key.
func (k *Keeper) describesOwned(secret *corev1.Secret, owned *gateway.Subscription) bool {
	id := string(secret.Data[kubestore.KeySubscriptionID])
	return k.Gateway.UpdatesOnlyStatus() && owned != nil && secret.Name != "" && (id == owned.ID || uuid.Validate(id) != nil)
}

// histories says whether an update may have outdated the record of each subscription's token.
func (k *Keeper) histories(seen Seen, phase v1alpha1.ReplacementPhase) (owned, second verdict.History) {
	inSecond := token.PublishedInSecond(phase)
	// An in-place overlap updates the owned subscription itself, so there only a restore of the gateway counts.
	if !inSecond || seen.History == verdict.RolledBack {
		owned = seen.History
	}
	if inSecond && spec.GeneratesToken(k.CR) && seen.Second != nil {
		// Only the replacement of a leaked generated token changes the second subscription's token.
		second = verdict.HistoryOf(seen.Second.CreatedAt, seen.Second, false)
	}
	return owned, second
}

// extraToken returns the token that a replacement keeps at the gateway beside the published one: first the new
// token, and then the old token. It returns "" if the records do not say.
func (k *Keeper) extraToken(v Verdicts, committed, specAccepted bool) gateway.Secret {
	switch unpublished := token.Unpublished(v.Phase); {
	case committed:
		// Status still calls the new token unpublished.
		return v.Published.Value
	case unpublished && token.SameVersion(k.CR.Status.Replacement.Token, v.Spec.Version):
		// The replacement has sent this version of the user's Secret.
		return v.Spec.Value
	case !unpublished && v.Phase != "" && specAccepted:
		// The connection Secret is up to date, so its previous token is the old token of this overlap.
		return v.Previous.Value
	}
	return ""
}

// isProof reports whether the connection Secret shows the token of the owned subscription. That takes a gateway that
// cannot change the token, and a token that the provider has not merely presumed after a takeover or an import.
func (k *Keeper) isProof(secret *corev1.Secret, owned *gateway.Subscription) bool {
	namesOwned := owned != nil && string(secret.Data[kubestore.KeySubscriptionID]) == owned.ID
	sentByProvider := spec.GeneratesToken(k.CR) || k.Ledger.SentByProvider()
	return k.Gateway.UpdatesOnlyStatus() && namesOwned && sentByProvider
}

// readPublished returns the connection Secret while a leak is open, or is about to be reopened. Otherwise, and for
// a Secret that is not this resource's, it returns an empty Secret.
func (k *Keeper) readPublished(ctx context.Context, inSpec token.Token) *corev1.Secret {
	leaks := leak.Record(k.CR.Status.Leaks)
	if needed := len(leaks.Open()) > 0 || slices.ContainsFunc(leaks, inSpec.Is); needed && connectionsecret.Name(k.CR) != "" {
		if s, _ := connectionsecret.Read(ctx, k.Kube, k.CR); s != nil && kubestore.IsConnectionSecretOf(s, k.CR) {
			return s
		}
	}
	return &corev1.Secret{}
}

func (k *Keeper) recordOfSpec(in spec.Inputs, seen Seen, t token.Token, accepted bool) verdict.Record {
	last := k.LastApplied(in, seen.Owned)
	ended := slices.ContainsFunc(k.CR.Status.Leaks, func(l v1alpha1.Leak) bool { return l.Confirmed && t.Is(l) })
	switch {
	case accepted:
		return verdict.Accepted
	case ended && last != nil && !token.SameVersion(last, t.Version):
		// The leaked token is back in its Secret, and the provider never sends such a token.
		return verdict.Replaced
	}
	return verdict.NoRecord
}

// IsPresumed reports whether the record of a user's token may rest on a 409 that was not traced. Check makes such
// a record after a takeover.
func (k *Keeper) IsPresumed() bool {
	return k.Gateway.Exclusive() && k.NeedsConfirmation()
}

// needsProof reports whether a wrong verdict could leave a leaked token working.
func (k *Keeper) needsProof() bool { return len(leak.Record(k.CR.Status.Leaks).Open()) > 0 }

// verdictOn adds the gateway's answer to the evidence on one of the resource's subscriptions, which may be nil.
func (k *Keeper) verdictOn(value gateway.Secret, s *gateway.Subscription, e verdict.Evidence) verdict.Verdict {
	if s == nil {
		return verdict.Lacks
	}
	a := k.memory.asked.answers[string(k.key.MAC(value))]
	if e.Answer = a.Answer; a.Answer == verdict.Here && a.holder != s.ID {
		e.Answer = verdict.Elsewhere
	}
	return verdict.Of(e)
}

// StrangersHave returns the verdict on the API's subscriptions that the resource does not own.
func (k *Keeper) StrangersHave(value gateway.Secret) verdict.Verdict {
	e := verdict.Evidence{Answer: k.memory.asked.answers[string(k.key.MAC(value))].Answer, NeedsProof: true}
	switch e.Answer { //nolint:exhaustive // The other answers mean the same for every subscription.
	case verdict.Here:
		e.Answer = verdict.Elsewhere
	case verdict.Elsewhere:
		e.Answer = verdict.Here
	}
	return verdict.Of(e)
}

// OursHave returns the verdict on the resource's subscriptions together. It goes by the gateway's answer alone,
// because it serves the cases in which the records are missing, or may be from a backup.
func (k *Keeper) OursHave(value gateway.Secret) verdict.Verdict {
	return verdict.Of(verdict.Evidence{Answer: k.memory.asked.answers[string(k.key.MAC(value))].Answer, NeedsProof: k.needsProof()})
}

// WeighLostCreate returns the token that an unanswered create has sent, and whether any subscription has that token.
func (k *Keeper) WeighLostCreate(ctx context.Context) (gateway.Secret, verdict.Verdict) {
	t, err := ReadAnyToken(ctx, k.Kube, k.CR)
	if err != nil || !token.SameVersion(k.Ledger.SentVersion(), t.Version) {
		return "", verdict.Unknown
	}
	return t.Value, k.StrangersHave(t.Value)
}
