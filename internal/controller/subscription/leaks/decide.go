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

package leaks

import (
	"cmp"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
)

// facts describe a Subscription with leaks.
type facts struct {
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
	// ClosesCurrent and ClosesOther suspend the subscription that has that token. ClosesOther also ends the
	// phase of the replacement.
	ClosesCurrent, ClosesOther bool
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

// decide closes the subscriptions that have a leaked token.
func decide(f facts) (r Response) {
	var current, other finding
	switch {
	case f.Generated && f.leaked(f.Spec):
		// A generated token that has leaked is replaced wherever it is, so no answer would change anything.
		current.leaked = true
	case f.Current != nil:
		current = f.weigh(func(h verdict.Holders) verdict.Verdict { return h.Current }, f.Published, f.Spec, f.Previous)
	}
	// Nobody has seen a generated token before it is published.
	unseen := f.Generated && token.Unpublished(f.Phase) && f.Published.Other != verdict.Has
	if f.Other != nil && !unseen {
		other = f.weigh(func(h verdict.Holders) verdict.Verdict { return h.Other }, f.Previous, f.Published, f.Spec)
	}
	r = Response{ClosesCurrent: current.leaked, ClosesOther: other.leaked, Undecided: current.undecided || other.undecided, Ask: cmp.Or(current.ask, other.ask)}

	overlapRuns := !token.Unpublished(f.Phase) && !f.Due
	switch {
	case f.Phase == "":
	case current.guessed:
		// The other subscription may have caused the 409. That is clear once the replacement has ended.
		r.ClosesCurrent, r.ClosesOther, r.Undecided = false, true, true
	case r.ClosesCurrent && !overlapRuns:
		// A leak of the current token ends the replacement's phase now. Only a running overlap keeps its old token.
		r.ClosesOther = true
	}
	return r
}

// closes says which subscription the response suspends. During an in-place overlap, the second subscription
// has the current token.
func (r Response) closes(state *v1alpha1.Replacement) (owned, second bool) {
	if state != nil && token.PublishedInSecond(state.Phase) {
		return r.ClosesOther, r.ClosesCurrent
	}
	return r.ClosesCurrent, r.ClosesOther
}
