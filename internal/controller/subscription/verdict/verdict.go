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

// Package verdict answers one question: does a subscription have a token? It does no I/O.
//
// The gateway never returns a token, so there are only two kinds of evidence:
//
//   - The provider's record that the gateway accepted the token. The record holds until the subscription's
//     updatedAt changes: see History.
//   - The answer to a token check, which is a create with that token. A token is unique on its API, so a 409 shows
//     that some subscription has the token, but not which subscription.
//
// Package secrets gathers the evidence. Leaks, updates, restores and lost creates read only the verdict.
package verdict

// A Verdict says whether a subscription has a token.
type Verdict int

// The verdicts.
const (
	Unknown Verdict = iota // The gateway cannot tell.
	Has
	Lacks
	Ask // A token check can tell.
)

// Evidence is all that is known of one token and one subscription.
type Evidence struct {
	Record Record
	// History says whether the subscription was updated since the record.
	History History
	Answer  Answer
	// NeedsProof is true if a 409 that another subscription may have caused is not enough, as when a leak is open.
	NeedsProof bool
	// Published is true if the connection Secret has the token together with this subscription's ID, and the
	// gateway cannot change a subscription's token.
	Published bool
}

// A Record is the provider's note of the token that the gateway last accepted for a subscription.
type Record int

// The records.
const (
	NoRecord Record = iota
	Accepted        // The gateway accepted this token.
	Replaced        // The gateway accepted another token in place of this token.
)

// An Answer is the result of a token check, as it concerns one subscription. A check that failed has none.
type Answer int

// The answers.
const (
	Unasked     Answer = iota
	Nowhere            // The create succeeded, so no subscription had the token.
	Here               // The 409 was traced to this subscription.
	Elsewhere          // The 409 was traced to another subscription.
	Taken              // The 409 was not traced.
	Untraceable        // Several subscriptions may have caused the 409, and the gateway does not show which.
	Refused            // The gateway rejects token checks.
)

// Of weighs the evidence.
func Of(e Evidence) Verdict {
	recordHolds := !e.History.Changed()
	conflicted := e.Answer == Taken || e.Answer == Untraceable
	switch {
	case e.Answer == Here:
		return Has
	case e.Answer == Nowhere, e.Answer == Elsewhere:
		return Lacks
	case e.Record == Accepted && recordHolds:
		return Has
	case e.Record == Replaced && recordHolds:
		return Lacks
	case conflicted && (e.Published || !e.NeedsProof):
		// Nearly every API has other subscriptions. If each 409 needed proof, a legacy gateway could confirm no
		// token after a rebuild.
		return Has
	case e.Answer == Unasked, e.Answer == Taken:
		return Ask
	}
	return Unknown
}

// Holders are the verdicts on one token, for all subscriptions to its API.
type Holders struct {
	// Owned is the subscription in the resource's baseline, and Second the one that a replacement adds. Strangers
	// stands for all subscriptions that are not the resource's.
	Owned, Second, Strangers Verdict
}

// Narrow applies two rules to the verdicts on a resource's tokens. A token is unique on its API, so if one holder
// has it, the rest lack it. And a subscription has only one token.
func Narrow(tokens ...*Holders) {
	var ownedKnown, secondKnown bool
	for _, h := range tokens {
		switch Has {
		case h.Owned:
			*h, ownedKnown = Holders{Has, Lacks, Lacks}, true
		case h.Second:
			*h, secondKnown = Holders{Lacks, Has, Lacks}, true
		case h.Strangers:
			*h = Holders{Lacks, Lacks, Has}
		default:
		}
	}
	for _, h := range tokens {
		if ownedKnown && h.Owned != Has {
			h.Owned = Lacks
		}
		if secondKnown && h.Second != Has {
			h.Second = Lacks
		}
	}
}

// Ours reports whether one of the resource's subscriptions has the token.
func (h Holders) Ours() bool { return h.Owned == Has || h.Second == Has }
