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

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// A Finding says whether the owned subscription of a legacy gateway has the spec's token.
type Finding int

// The findings.
const (
	// Unproven is also the finding while a token check is pending.
	Unproven Finding = iota
	Absent
	// Presumed is enough for a change of plan, whose create then proves the token. It is never recorded, because the
	// end of a leak relies on the records.
	Presumed
	Proven
)

// ownedFacts describe the spec's token, and the owned subscription of a legacy gateway.
type ownedFacts struct {
	State token.State
	// Answer is the gateway's answer to a create with the token.
	Answer verdict.Answer
	// Published is true if the provider has given the subscription this token, as the connection Secret shows.
	// OtherPublished is true if that Secret has another token.
	Published, OtherPublished bool
	// Edited is true if the Secret has changed since its token was applied, and no copy shows that the token is the same.
	Edited bool
	// Overlaps is true if the resource has a second subscription.
	Exclusive, Overlaps bool
}

func decideOwned(f ownedFacts) Finding {
	withProof := verdict.Of(verdict.Evidence{Answer: f.Answer, Published: f.Published, NeedsProof: true})
	withoutProof := verdict.Of(verdict.Evidence{Answer: f.Answer})
	switch {
	case f.State == token.Applied:
		return Proven
	case f.State == token.Changed, withProof == verdict.Lacks:
		return Absent
	case withProof == verdict.Has:
		return Proven
	case withoutProof == verdict.Has && f.Exclusive && !f.OtherPublished && !f.Edited && !f.Overlaps:
		// Another subscription to the API may have caused the 409. RefusePasted looks for one.
		return Presumed
	}
	return Unproven
}

// OwnedHas says whether the owned subscription of a legacy gateway has the spec's token, given the answer to a create
// with that token.
func (k *Keeper) OwnedHas(ctx context.Context, t token.Token, owned *gateway.Subscription, answer verdict.Answer) Finding {
	f := ownedFacts{State: t.State, Answer: answer, Exclusive: k.Gateway.Exclusive(), Overlaps: k.CR.Status.Replacement != nil}
	// A Secret with another UID is from a restore.
	applied := k.CR.Status.AtProvider.Token
	f.Edited = applied != nil && t.Version != nil && applied.UID == t.Version.UID
	switch {
	case t.State != token.Unknown, answer == verdict.Unasked, connectionsecret.Name(k.CR) == "":
	case spec.GeneratesToken(k.CR) && !f.Overlaps:
		f.Published = true // No stranger has a generated token.
	default:
		s, err := connectionsecret.Read(ctx, k.Kube, k.CR)
		if err != nil {
			return Unproven // CheckPublished reports the error.
		}
		if s != nil && kubestore.IsConnectionSecretOf(s, k.CR) {
			published := gateway.Secret(s.Data[kubestore.KeyToken])
			f.Published = published == t.Value && k.isProof(s, owned)
			f.OtherPublished = published != t.Value && published != ""
			f.Edited = f.Edited && published != t.Value
		}
	}
	// The provider has given the subscription this token, and only asks whether the gateway has lost that update.
	f.Published = f.Published || k.Ledger.IsUnconfirmed() && !f.Overlaps && !f.OtherPublished
	return decideOwned(f)
}
