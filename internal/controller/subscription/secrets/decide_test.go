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

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
)

// contract: S26, S27
func TestDecideToken(t *testing.T) {
	type want struct {
		State  token.State
		Rotate bool
	}
	cases := map[string]struct {
		reason string
		c      tokenFacts
		want   want
	}{
		"Equal":               {reason: "The same token in another version of its Secret is applied.", c: tokenFacts{Deployed: true, Known: true, Comparable: true, Equal: true}, want: want{State: token.Applied}},
		"Changed":             {reason: "Another one is not.", c: tokenFacts{Deployed: true, Known: true, Comparable: true}, want: want{State: token.Changed}},
		"Restarted":           {reason: "A process that applied none cannot tell.", c: tokenFacts{Deployed: true, Known: true}, want: want{State: token.Unknown}},
		"Missing":             {reason: "A token that should be there and is not is missing.", c: tokenFacts{Deployed: true, Known: true, Missing: true, Comparable: true}, want: want{State: token.Missing}},
		"MissingBefore":       {reason: "Also before there is a subscription.", c: tokenFacts{Missing: true}, want: want{State: token.Missing}},
		"GeneratedBefore":     {reason: "A generated one is made then.", c: tokenFacts{Generated: true, Missing: true}, want: want{State: token.Unknown, Rotate: true}},
		"GeneratedThere":      {reason: "Unless it was made before.", c: tokenFacts{Generated: true}, want: want{State: token.Unknown}},
		"GeneratedLost":       {reason: "One that was lost is replaced.", c: tokenFacts{Deployed: true, Generated: true, Known: true, Missing: true}, want: want{State: token.Changed, Rotate: true}},
		"GeneratedImport":     {reason: "That of an import is its owner's.", c: tokenFacts{Deployed: true, Generated: true, Missing: true}, want: want{State: token.Unmanaged}},
		"RotationRequested":   {reason: "A rotation makes a new one.", c: tokenFacts{Deployed: true, Generated: true, RotationRequested: true, Known: true, Comparable: true, Equal: true}, want: want{State: token.Changed, Rotate: true}},
		"RotationAskedImport": {reason: "Also for an import.", c: tokenFacts{Deployed: true, Generated: true, RotationRequested: true, Missing: true}, want: want{State: token.Changed, Rotate: true}},
		"RotationAskedGone":   {reason: "And before what is gone is created again.", c: tokenFacts{Generated: true, RotationRequested: true}, want: want{State: token.Unknown, Rotate: true}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			s, rotate := decideToken(tc.c)
			if diff := cmp.Diff(tc.want, want{State: s, Rotate: rotate}); diff != "" {
				t.Errorf("%s decideToken(...): -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// contract: S26, S27
func TestDecideTokenInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		flag := func(name string) bool { return rapid.Bool().Draw(t, name) }
		c := tokenFacts{Deployed: flag("deployed"), Generated: flag("generated"), Missing: flag("missing"), Known: flag("known"), Comparable: flag("comparable"), Ignored: flag("ignored")}
		// An unreadable Secret says nothing about the token.
		c.Unreadable = !c.Missing && spectest.OneOf(t, "unreadable", false, false, true)
		c.RotationRequested, c.Equal = c.Generated && flag("rotation"), c.Comparable && !c.Missing && !c.Unreadable && flag("equal")
		s, rotate := decideToken(c)
		check := func(ok bool, rule string) {
			t.Helper()
			if !ok {
				t.Fatalf("%s: %+v gives %d, %t", rule, c, s, rotate)
			}
		}
		check(!rotate || c.Generated, "a token that is the user's is never made here")
		check(!rotate || c.RotationRequested || c.Missing, "nor is one replaced for no reason")
		check(!rotate || c.RotationRequested || c.Known || !c.Deployed, "nor that of an import")
		check(rotate || !c.RotationRequested || c.Unreadable, "a rotation that is requested is done")
		check((s == token.Missing) == (c.Unreadable || c.Missing && !c.Generated), "a token is missing only if it cannot be read, or the user has to bring it")
		check(!c.Unreadable || !rotate, "what cannot be read is not replaced")
		check(s != token.Changed || c.RotationRequested || c.Missing || c.Comparable || c.Ignored, "nothing is known to have changed that cannot be compared")
		check(s != token.Applied || c.Comparable && c.Equal, "it is applied only if it is the one that was applied")
		check(s != token.Unmanaged || c.Deployed && c.Generated && c.Missing && !c.Known, "none is managed only for an import")
	})
}
