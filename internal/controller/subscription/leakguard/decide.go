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

package leakguard

import (
	"cmp"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// facts describe a Subscription with leaks.
type facts struct {
	secrets.Seen
	secrets.Verdicts
	Leaks     leak.Record
	Generated bool
	// Due is true if the replacement's phase would end now even without a leak.
	Due bool
	// MayAsk is true if a token check can be sent.
	MayAsk bool
}

// A Response is the decision about leaks. The zero value changes nothing.
type Response struct {
	// ClosesOwned and ClosesSecond say which subscriptions are to be suspended.
	ClosesOwned, ClosesSecond bool
	// PublishedLeaked is true if the token that consumers were last given counts as leaked.
	PublishedLeaked bool
	// EndsPhase ends the phase of a replacement now, and with it the new or old token beside the published one.
	EndsPhase bool
	// Undecided is true if the provider cannot tell yet whether the gateway has a leaked token. Ask is the
	// token to ask the gateway about, or empty if the provider cannot ask.
	Undecided bool
	Ask       gateway.Secret
}

func (f facts) leaked(c secrets.Candidate) bool { return slices.ContainsFunc(f.Leaks, c.Is) }

// holdersOf returns the verdicts on a leak's token. They are unknown if that token is in no Secret.
func (f facts) holdersOf(l v1alpha1.Leak) verdict.Holders {
	for _, c := range []secrets.Candidate{f.Published, f.Spec, f.Previous} {
		if c.Is(l) {
			return c.Holders
		}
	}
	return verdict.Holders{}
}

// A finding says whether one of the resource's subscriptions has a leaked token.
type finding struct {
	// leaked is true if the subscription has a leaked token, or may have one and nothing can tell. undecided is true
	// if a token check can still tell. ask is then the token to check, or empty if no check can be sent.
	leaked, undecided bool
	ask               gateway.Secret
	// guessed is true if leaked rests only on the 409 of a good token, which could not be traced.
	guessed bool
}

// weigh judges one subscription. verdictFor returns that subscription's verdict on a token. The candidate that it
// most likely has comes first.
func (f facts) weigh(verdictFor func(verdict.Holders) verdict.Verdict, candidates ...secrets.Candidate) finding {
	with := func(v verdict.Verdict) []secrets.Candidate {
		return slices.DeleteFunc(slices.Clone(candidates), func(c secrets.Candidate) bool { return c.Value == "" || verdictFor(c.Holders) != v })
	}
	if has := with(verdict.Has); len(has) > 0 {
		return finding{leaked: slices.ContainsFunc(has, f.leaked)}
	}
	if !slices.ContainsFunc(f.Leaks.Unconfirmed(), func(l v1alpha1.Leak) bool { return verdictFor(f.holdersOf(l)) != verdict.Lacks }) {
		return finding{}
	}
	unasked, unknown := with(verdict.Ask), with(verdict.Unknown)
	suspected := slices.ContainsFunc(slices.Concat(unasked, unknown), f.leaked)
	switch {
	case len(unasked) > 0 && f.MayAsk:
		return finding{undecided: true, ask: unasked[0].Value}
	case len(unasked) > 0 && !f.leaked(unasked[0]):
		// The subscription probably has that good token, which a guess must not end.
		return finding{undecided: true}
	}
	// The gateway reveals no token. So a token that is in no Secret counts as leaked, and so does a leaked token
	// that the subscription may have.
	return finding{leaked: true, guessed: !suspected && len(unknown) > 0}
}

// judge weighs the owned or the second subscription, which may be nil. servesPublished is true if it should have the
// published token in this phase. Otherwise it should have the new or the old token of a replacement.
func (f facts) judge(s *gateway.Subscription, verdictFor func(verdict.Holders) verdict.Verdict, servesPublished bool) finding {
	switch {
	case servesPublished && f.Generated && f.leaked(f.Spec):
		// A generated token that has leaked is replaced wherever it is, so no answer would change anything. That also
		// goes for a value that has only overwritten the token: a user may scrub the Secret, and then report its content.
		return finding{leaked: true}
	case s == nil:
		return finding{}
	case servesPublished:
		return f.weigh(verdictFor, f.Published, f.Spec, f.Previous)
	case f.Generated && token.Unpublished(f.Phase) && verdictFor(f.Published.Holders) != verdict.Has:
		// Nobody has seen a generated token before it is published.
		return finding{}
	}
	return f.weigh(verdictFor, f.Previous, f.Published, f.Spec)
}

// mayServe reports whether the subscription that should have the published token may have this token.
func (f facts) mayServe(c secrets.Candidate) bool {
	if token.PublishedInSecond(f.Phase) {
		return c.Second != verdict.Lacks
	}
	return c.Owned != verdict.Lacks
}

// canSendSpec reports whether the spec's token can go to the subscription that should have the published token.
func (f facts) canSendSpec() bool {
	// A restored Secret may have the old token of an overlap. The gateway refuses one token in two subscriptions.
	taken := f.Generated && token.PublishedInSecond(f.Phase) && f.Spec.Owned == verdict.Has
	return f.Spec.Value != "" && !f.leaked(f.Spec) && !taken && !f.Overwritten
}

// decide closes the subscriptions that have a leaked token.
func decide(f facts) (r Response) {
	inSecond := token.PublishedInSecond(f.Phase)
	owned := f.judge(f.Owned, func(h verdict.Holders) verdict.Verdict { return h.Owned }, !inSecond)
	second := f.judge(f.Second, func(h verdict.Holders) verdict.Verdict { return h.Second }, inSecond)
	if inSecond {
		r = f.respond(second, owned)
		r.ClosesSecond, r.ClosesOwned = r.PublishedLeaked, r.EndsPhase
	} else {
		r = f.respond(owned, second)
		r.ClosesOwned, r.ClosesSecond = r.PublishedLeaked, r.EndsPhase
	}
	return r
}

// respond decides which tokens end, from the findings on the published token and on a replacement's extra token.
func (f facts) respond(published, extra finding) Response {
	r := Response{PublishedLeaked: published.leaked, EndsPhase: extra.leaked, Undecided: published.undecided || extra.undecided, Ask: cmp.Or(published.ask, extra.ask)}
	overlapRuns := !token.Unpublished(f.Phase) && !f.Due
	switch {
	case f.Phase == "":
	case published.guessed:
		// Either subscription may have caused the 409. That is clear once the replacement has ended.
		r.PublishedLeaked, r.EndsPhase, r.Undecided = false, true, true
	case r.PublishedLeaked && !overlapRuns:
		// A leak of the published token ends the replacement's phase now. Only a running overlap keeps its old token.
		r.EndsPhase = true
	}
	return r
}
