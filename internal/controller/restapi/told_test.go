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

package restapi

import (
	"net/http"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// How an API came to be held is told once, whether or not the gateway answered.
//
// contract: A8
func TestToldHowItIsHeld(t *testing.T) {
	const created = "CreatedExternalResource"
	saidGone := func(b *bench) {
		b.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet}, emulator.Status(http.StatusNotFound, "RestAPI with handle 'books' not found")))
		b.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet}, emulator.Raw(http.StatusOK, "application/json", `{"status":"success","count":0,"apis":[]}`)))
	}
	takeoverUnanswered := func(b *bench, mg *v1alpha1.RestApi) {
		b.Gateway.AddAPI("books")
		b.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
		_, _ = b.pass(mg)
	}
	cases := map[string]struct {
		reason string
		mg     *v1alpha1.RestApi
		before func(b *bench, mg *v1alpha1.RestApi)
		want   map[string]int
	}{
		"Created": {
			reason: "The runtime tells of a create that is answered.",
			mg:     managedBooks(), before: func(*bench, *v1alpha1.RestApi) {},
			want: map[string]int{created: 1},
		},
		"CreatedUnanswered": {
			reason: "One that is not is told of when its result is found.",
			mg:     managedBooks(), before: func(b *bench, mg *v1alpha1.RestApi) { b.lost(mg, emulator.Cut().After()) },
			want: map[string]int{created: 1},
		},
		"RecreatedUnanswered": {
			reason: "So is one of what had vanished.",
			mg:     managedBooks(),
			before: func(b *bench, mg *v1alpha1.RestApi) {
				b.settle(mg)
				b.Gateway.DeleteAPI("books")
				b.lost(mg, emulator.Cut().After())
			},
			want: map[string]int{created: 1, "Recreated": 1},
		},
		"NeverGone": {
			reason: "What was said to be gone and was not is not created again.",
			mg:     managedBooks(),
			before: func(b *bench, mg *v1alpha1.RestApi) {
				b.settle(mg)
				saidGone(b)
				b.lost(mg, emulator.Cut().Before())
			},
			want: map[string]int{created: 1},
		},
		"NeverGoneUnseen": {
			reason: "Nor where status does not know it: a first create that is refused made nothing.",
			mg:     managedBooks(),
			before: func(b *bench, mg *v1alpha1.RestApi) {
				_, _ = b.pass(mg)
				b.Advance(time.Minute)
				saidGone(b)
			},
			want: map[string]int{created: 2},
		},
		"RecreatedInTheWay": {
			reason: "A create that was not answered may show only by being in the way of the next.",
			mg:     managedBooks(),
			before: func(b *bench, mg *v1alpha1.RestApi) {
				b.settle(mg)
				b.Gateway.DeleteAPI("books")
				b.lost(mg, emulator.Cut().After())
				saidGone(b)
			},
			want: map[string]int{created: 2, "Recreated": 1},
		},
		"Forged": {
			reason: "A record that a user wrote makes no news of what is held.",
			mg:     managedBooks(),
			before: func(b *bench, mg *v1alpha1.RestApi) {
				b.settle(mg)
				b.edit(mg, func(mg *v1alpha1.RestApi) {
					record.WriteAttempt(mg, record.Attempt{AskedID: "books", Endpoint: b.at.Endpoint, Outcome: record.Open})
				})
			},
			want: map[string]int{created: 1},
		},
		"AdoptedByUnansweredUpdate": {
			reason: "Who may not create records nothing before a takeover.",
			mg:     managedBooks(preset("books"), only(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate)),
			before: takeoverUnanswered,
			want:   map[string]int{"Adopted": 1},
		},
		"AdoptedUnanswered": {
			reason: "A takeover that was not answered is told of when its mark is found.",
			mg:     managedBooks(preset("books")),
			before: takeoverUnanswered,
			want:   map[string]int{"Adopted": 1},
		},
		"AdoptedUnwritten": {
			reason: "Who may only delete it holds it without a write.",
			mg:     managedBooks(preset("books"), only(xpv2.ManagementActionObserve, xpv2.ManagementActionDelete)),
			before: func(b *bench, _ *v1alpha1.RestApi) { b.Gateway.AddAPI("books") },
			want:   map[string]int{"Adopted": 1},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			b := newBench(t, tc.mg)
			tc.before(b, tc.mg)
			b.settle(tc.mg)
			b.settle(tc.mg)
			if diff := cmp.Diff(tc.want, b.Events.Count(created, "Recreated", "Adopted")); diff != "" {
				t.Errorf("\n%s\nevents: -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// Creates count towards the pause although none of them is answered.
//
// contract: S30
func TestVanishesUnanswered(t *testing.T) {
	mg := managedBooks()
	b := newBench(t, mg)
	b.settle(mg)
	for range 3 {
		b.Gateway.DeleteAPI("books")
		b.lost(mg, emulator.Cut().After())
		ready(t, b.settle(mg))
	}
	b.Gateway.DeleteAPI("books")
	got, err := b.pass(mg)
	refusedFor(t, got, err, v1alpha1.ReasonRefused)
}
