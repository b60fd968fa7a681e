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
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
)

// The test lists what is proven. Everything else must be Unproven.
//
// contract: S28, S37, S38
func TestDecideOwnedInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		flag := func(name string) bool { return rapid.Bool().Draw(t, name) }
		f := ownedFacts{
			State: spectest.OneOf(t, "state", token.Unknown, token.Applied, token.Changed),
			Answer: spectest.OneOf(t, "answer",
				verdict.Unasked, verdict.Nowhere, verdict.Here, verdict.Elsewhere, verdict.Taken, verdict.Untraceable, verdict.Refused),
			Published: flag("published"), Exclusive: flag("exclusive"), Overlaps: flag("overlaps"),
		}
		f.OtherPublished = !f.Published && flag("other published")

		asked, conflicted := f.State == token.Unknown, f.Answer == verdict.Taken || f.Answer == verdict.Untraceable
		want := Unproven
		switch {
		case f.State == token.Applied, asked && f.Answer == verdict.Here, asked && conflicted && f.Published:
			want = Proven
		case f.State == token.Changed, f.Answer == verdict.Nowhere, f.Answer == verdict.Elsewhere:
			want = Absent
		case conflicted && f.Exclusive && !f.OtherPublished && !f.Overlaps:
			want = Presumed
		}
		if got := decideOwned(f); got != want {
			t.Fatalf("%+v gives %d, want %d", f, got, want)
		}
	})
}
