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

package verdict

import (
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A History says what a subscription's updatedAt reveals of its token. An update of the status alone looks the
// same as a new token, also if the provider itself sent that update.
type History int

// The histories.
const (
	Unrecorded History = iota // There is no updatedAt to compare with.
	Untouched                 // The token is the same.
	Updated                   // The token may be a later token.
	RolledBack                // The gateway's database was restored, so the token may be an earlier token.
)

// Changed reports whether the subscription may have another token now.
func (h History) Changed() bool { return h == Updated || h == RolledBack }

// HistoryOf compares a subscription with the updatedAt that it had at the time of a record. fixed is true if the
// gateway cannot change a subscription's token.
func HistoryOf(recorded time.Time, s *gateway.Subscription, fixed bool) History {
	switch {
	case fixed:
		return Untouched
	case recorded.IsZero():
		return Unrecorded
	case spec.SameMillisecond(recorded, s.UpdatedAt):
		return Untouched
	case s.UpdatedAt.Before(recorded):
		return RolledBack
	}
	return Updated
}

// LastChange returns the latest time at which a subscription may have got its token.
func LastChange(s *gateway.Subscription, fixed bool) time.Time {
	if fixed {
		return s.CreatedAt
	}
	return s.UpdatedAt
}
