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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
)

// A candidate is a token in one of the resource's Secrets. Its value is empty if the Secret has none.
type candidate struct {
	token.Token

	Answer token.Answer
}

// facts describe a Subscription with open leaks. Consumers were last given the current token. The other
// token is the old token of an overlap, or a new token that is not published yet.
type facts struct {
	Leaks     leak.Record
	Generated bool
	// Phase is empty if there is no other token. Due is true if the phase would end now even without a leak.
	Phase v1alpha1.ReplacementPhase
	Due   bool

	// Spec is the token that the spec names. Published and Previous are in the connection Secret.
	Spec, Published, Previous candidate
	// SpecIsCurrent is true if the gateway has acknowledged the spec's token, and no write has followed.
	// SpecIsOther is true if a replacement has sent the spec's token, and has yet to publish it.
	SpecIsCurrent, SpecIsOther bool
	// AskFailed is true if the gateway did not answer the last Keeper.Ask.
	AskFailed bool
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

// A holding says which token one subscription has. The zero value means that its token is in no Secret.
type holding struct {
	candidate

	// known is true if the subscription has the candidate. undecided is true if the gateway must be asked first.
	known, undecided bool
	// certain is true if the resource's other subscription cannot have the candidate instead.
	certain bool
}

func (f facts) leaked(c candidate) bool { return slices.ContainsFunc(f.Leaks, c.Is) }

// current finds the current token. The gateway's 409 does not say which subscription has a token, so the
// published token goes first: the spec's token may be new, and another subscription's.
func (f facts) current() holding {
	if f.SpecIsCurrent || f.Generated && f.leaked(f.Spec) {
		// A generated token that has leaked is replaced wherever it is, so no answer would change anything.
		return holding{candidate: f.Spec, known: true, certain: f.SpecIsCurrent}
	}
	candidates := []candidate{f.Published}
	if !token.Unpublished(f.Phase) {
		candidates = append(candidates, f.Spec)
	}
	for _, c := range candidates {
		suspended := slices.ContainsFunc(f.Leaks, func(l v1alpha1.Leak) bool { return c.Is(l) && l.State == v1alpha1.LeakSuspended })
		switch {
		case c.Value == "", c.Answer == token.Absent:
		case c.Answer == token.Present, suspended, f.leaked(c) && (c.Answer == token.Refused || f.AskFailed):
			// A leaked token that cannot be asked about is taken to be in use.
			otherDiffers := f.Phase == "" || f.Generated || f.SpecIsOther && c.Value != f.Spec.Value
			return holding{candidate: c, known: true, certain: otherDiffers}
		default:
			return holding{candidate: c, undecided: true}
		}
	}
	return holding{}
}

// other finds the old token of an overlap, or the new token that is not published yet.
func (f facts) other() holding {
	unpublished := token.Unpublished(f.Phase)
	switch previous := f.Previous; {
	case f.Phase == "", unpublished && f.Generated:
		// Nobody has seen a generated token before it is published.
		return holding{known: true, certain: true}
	case unpublished && (f.SpecIsOther || f.leaked(f.Spec)):
		return holding{candidate: f.Spec, known: true, certain: f.SpecIsOther}
	case unpublished, previous.Value == "":
	case previous.Answer == token.Present, f.leaked(previous):
		return holding{candidate: previous, known: true, certain: true}
	case previous.Answer == token.Unasked:
		return holding{candidate: previous, undecided: true}
	}
	return holding{}
}

// isAbsent reports whether the gateway has answered that no subscription to the API has the token of leak l.
func (f facts) isAbsent(l v1alpha1.Leak) bool {
	return slices.ContainsFunc([]candidate{f.Spec, f.Published}, func(c candidate) bool { return c.Is(l) && c.Answer == token.Absent })
}

// decide closes the subscriptions that have a leaked token. The gateway reveals no token, so a token that is
// in no Secret counts as leaked unless the tokens in the Secrets account for every open leak.
func decide(f facts) (r Response) {
	current, other := f.current(), f.other()
	unexplained := slices.DeleteFunc(f.Leaks.Unconfirmed(), func(l v1alpha1.Leak) bool {
		return f.isAbsent(l) || current.certain && current.Is(l) || other.certain && other.Is(l)
	})
	ask := func(c candidate) {
		r.Undecided = true
		if r.Ask == "" && c.Answer == token.Unasked {
			r.Ask = c.Value
		}
	}
	endsPhase := false
	closes := func(h holding) bool {
		switch {
		case h.known && f.leaked(h.candidate):
			return true
		case h.certain, len(unexplained) == 0:
			return false
		case h.known:
			// Either subscription may have the candidate. That is settled once the replacement has ended.
			r.Undecided, endsPhase = true, true
			return false
		case h.undecided:
			ask(h.candidate)
			return false
		case !f.Generated && f.Spec.Answer == token.Unasked && slices.ContainsFunc(unexplained, f.Spec.Is):
			// The user's leaked token may never have reached the gateway.
			ask(f.Spec)
			return false
		}
		return true
	}
	r.ClosesCurrent = closes(current)
	// A leak of the current token ends the replacement's phase now. Only a running overlap keeps its old token.
	overlapRuns := !token.Unpublished(f.Phase) && !f.Due
	endsPhase = endsPhase || f.Phase != "" && r.ClosesCurrent && !overlapRuns
	r.ClosesOther = closes(other) || endsPhase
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
