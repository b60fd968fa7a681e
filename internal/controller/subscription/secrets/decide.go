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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
)

// tokenFacts describe a token whose Secret is not the last applied version.
type tokenFacts struct {
	// Deployed is true if the subscription exists, and Generated if the provider generates its token.
	Deployed, Generated, RotationRequested bool

	// Missing is true if no token was read, and Unreadable if the reason is a failed read.
	Missing, Unreadable bool

	// Known is true if the provider ever applied a token. An import's token was set externally.
	Known bool

	// Comparable is true if this process applied a token, and Equal if it was this token.
	Comparable, Equal bool

	// Ignored is true if this token counts as the new token that a legacy gateway has ignored.
	Ignored bool
}

// decideToken returns the state of a token, and whether to generate a new token.
func decideToken(f tokenFacts) (s token.State, rotate bool) {
	switch {
	case f.Unreadable:
		return token.Missing, false
	case f.RotationRequested && f.Deployed:
		return token.Changed, true
	case f.RotationRequested:
		return token.Unknown, true
	case f.Missing && !f.Generated:
		return token.Missing, false
	case f.Missing && !f.Deployed:
		return token.Unknown, true
	case f.Missing && !f.Known:
		// An import keeps its token until a rotation is requested.
		return token.Unmanaged, false
	case f.Missing:
		return token.Changed, true
	case !f.Comparable && f.Ignored:
		return token.Changed, false
	case !f.Comparable:
		return token.Unknown, false
	case f.Equal:
		return token.Applied, false
	}
	return token.Changed, false
}

// doubtFacts describe a generated token in its Secret, and the subscription that should have the token.
type doubtFacts struct {
	// Trusted is true if this process has applied or verified the resource's token.
	Trusted bool
	// History compares the subscription with the time when status recorded its token.
	History verdict.History
	// Restored is true if status does not know the Secret, and OlderThanStatus if status knows of a token that
	// was issued later.
	Restored, OlderThanStatus bool
	// IssuedSince is true if the token was issued after the subscription's last update.
	IssuedSince bool
}

// gatewayIsBehind reports whether the gateway has an earlier state than the cluster.
func (f doubtFacts) gatewayIsBehind() bool { return f.IssuedSince || f.History == verdict.RolledBack }

// decideDoubt reports whether the gateway may have a later token than the Secret.
func decideDoubt(f doubtFacts) bool {
	switch {
	case f.OlderThanStatus:
		return true
	case !f.Restored && (f.Trusted || f.History == verdict.Untouched):
		return false
	}
	// A gateway whose database was restored lacks the token too. Replacing that token would lock its callers out.
	return !f.gatewayIsBehind()
}

// issueTime is the later of the times in the Secret and in status. A token that has neither is as
// old as its subscription.
func issueTime(inSecret time.Time, inStatus *metav1.Time, created time.Time) time.Time {
	switch {
	case inStatus != nil && inStatus.After(inSecret):
		return inStatus.Time
	case inSecret.IsZero():
		return created
	}
	return inSecret
}
