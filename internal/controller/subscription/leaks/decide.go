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
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
)

// facts describe a Subscription with recorded leaks. Consumers were last given the current token. The other
// token is the old token of an overlap, or a new token that is not published yet.
type facts struct {
	Generated bool
	// Phase is empty if there is no other token. Due is true if its time is over anyway.
	Phase v1alpha1.ReplacementPhase
	Due   bool

	// Open is true if the gateway may still have a leaked token.
	Open bool
	// SpecLeaked is true if the token in the Secret has leaked, and ExplainsOpen if no other token has.
	SpecLeaked, ExplainsOpen bool
	// SpecApplied is true if the gateway is known to have the token in the Secret.
	SpecApplied bool
	// PreviousIsSafe is true if the old token of an overlap is known, and has not leaked.
	PreviousIsSafe bool
}

// A Response is the decision about leaks. The zero value changes nothing.
type Response struct {
	// ClosesCurrent and ClosesOther suspend the subscription that has that token. ClosesOther also ends the
	// phase of the replacement.
	ClosesCurrent, ClosesOther bool
	// Replaces is true if the current token is to be replaced, whatever spec.replacementPolicy says.
	Replaces bool
}

// decide closes every token that is not known to be safe. The gateway reveals no token, so a leak that
// matches no token in the Secrets may match a token that only the gateway has.
func decide(f facts) Response {
	if !f.Open {
		// A restored Secret can bring back a token that the gateway no longer has.
		return Response{Replaces: f.SpecLeaked && f.Generated}
	}
	r := Response{ClosesCurrent: f.SpecLeaked || !f.SpecApplied}
	r.Replaces = r.ClosesCurrent
	switch {
	case f.Phase == "":
	case token.Unpublished(f.Phase), r.ClosesCurrent && (f.Due || !f.SpecLeaked):
		r.ClosesOther = r.ClosesCurrent
	default:
		r.ClosesOther = !f.PreviousIsSafe && !f.ExplainsOpen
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
