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

package subscription

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: S15, S16, S17, S19, S24
func TestCheckImmutable(t *testing.T) {
	full := map[string]string{"externalRefId": "ref", "apiId": "books", "applicationId": "app", "billingCustomerId": "customer", "billingSubscriptionId": "billing"}
	wished := spec.Desired{ExternalRefID: "ref", APIID: "books", ApplicationID: "app", BillingCustomerID: "customer", BillingSubscriptionID: "billing"}
	with := func(change func(*spec.Desired)) spec.Desired {
		w := wished
		change(&w)
		return w
	}
	type args struct {
		b   *record.Baseline
		w   spec.Desired
		got gateway.Subscription
	}
	cases := map[string]struct {
		reason string
		args   args
		// want is the field that is complained about, with old and new value.
		want []string
	}{
		"Equal":         {reason: "Nothing changed.", args: args{b: &record.Baseline{Fields: full}, w: wished}},
		"ExternalRefID": {reason: "The ID cannot change.", args: args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.ExternalRefID = "new" })}, want: []string{"externalRefId", `"ref"`, `"new"`}},
		"API":           {reason: "Nor the API.", args: args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.APIID = "films" })}, want: []string{"apiId", `"books"`, `"films"`}},
		"Application":   {reason: "Nor the application.", args: args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.ApplicationID = "new" })}, want: []string{"applicationId", `"app"`, `"new"`}},
		"Customer":      {reason: "Nor the customer.", args: args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.BillingCustomerID = "new" })}, want: []string{"billingCustomerId", `"customer"`, `"new"`}},
		"Billing":       {reason: "Nor the billing system's ID.", args: args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.BillingSubscriptionID = "new" })}, want: []string{"billingSubscriptionId", `"billing"`, `"new"`}},
		"Unset":         {reason: "To take a value away is a change.", args: args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.BillingCustomerID = "" })}, want: []string{"billingCustomerId", `"customer"`, `""`}},
		"UnsetLate": {
			reason: "Unless it was not the user's.",
			args:   args{b: &record.Baseline{Fields: full, LateInitialized: []string{"billingCustomerId"}}, w: with(func(w *spec.Desired) { w.BillingCustomerID = "" })},
		},
		"ChangedLate": {
			reason: "Which does not allow another value.",
			args:   args{b: &record.Baseline{Fields: full, LateInitialized: []string{"billingCustomerId"}}, w: with(func(w *spec.Desired) { w.BillingCustomerID = "new" })},
			want:   []string{"billingCustomerId"},
		},
		"UnsetOtherLate": {
			reason: "Nor to take away another field.",
			args:   args{b: &record.Baseline{Fields: full, LateInitialized: []string{"billingCustomerId"}}, w: with(func(w *spec.Desired) { w.BillingSubscriptionID = "" })},
			want:   []string{"billingSubscriptionId"},
		},
		"APIUnresolved": {reason: "A reference that leads nowhere is no change of the API.", args: args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.APIID = "" })}},
		"WhatItHas": {
			reason: "What was left open may be given the value the gateway has.",
			args:   args{b: &record.Baseline{Fields: map[string]string{"apiId": "books"}}, w: wished, got: gateway.Subscription{ExternalRefID: "ref", ApplicationID: " app ", BillingCustomerID: "customer", BillingSubscriptionID: "billing"}},
		},
		"WhatItHasNot": {
			reason: "And no other.",
			args:   args{b: &record.Baseline{Fields: map[string]string{"apiId": "books"}}, w: spec.Desired{APIID: "books", ApplicationID: "app"}, got: gateway.Subscription{ApplicationID: "stranger"}},
			want:   []string{"applicationId", `""`, `"app"`},
		},
		"APINotReported": {
			reason: "The gateway's internal ID of the API is no value of the field.",
			args:   args{b: &record.Baseline{Fields: map[string]string{}}, w: spec.Desired{APIID: "internal"}, got: gateway.Subscription{APIID: "internal"}},
			want:   []string{"apiId"},
		},
		"ChangedToReported": {
			reason: "A value that was given cannot be exchanged for the gateway's.",
			args:   args{b: &record.Baseline{Fields: full}, w: with(func(w *spec.Desired) { w.BillingCustomerID = "theirs" }), got: gateway.Subscription{BillingCustomerID: "theirs"}},
			want:   []string{"billingCustomerId"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got := checkImmutable(subscription("s"), tc.args.b, tc.args.w, &tc.args.got)
			if (got != nil) != (tc.want != nil) {
				t.Fatalf("%s checkImmutable(...): %v", tc.reason, got)
			}
			if got == nil {
				return
			}
			if got.Reason != v1alpha1.ReasonImmutableField {
				t.Errorf("%s Reason is %s", tc.reason, got.Reason)
			}
			for _, want := range tc.want {
				if !strings.Contains(got.Message, want) {
					t.Errorf("%s The message does not say %s: %s", tc.reason, want, got.Message)
				}
			}
		})
	}
}

// contract: S15, S16, S17
func TestCheckImmutableInvariants(t *testing.T) {
	spectest.Runs(t, spectest.Decisions)
	rapid.Check(t, func(t *rapid.T) {
		w, got := spectest.Desired(t), spectest.Subscription(t, "id")
		b := &record.Baseline{
			Fields:          spectest.Desired(t).Fields(),
			LateInitialized: rapid.SliceOfDistinct(rapid.SampledFrom(immutableFields()), func(s string) string { return s }).Draw(t, "late"),
		}
		p := checkImmutable(subscription("s"), b, w, &got)
		if p != nil && strings.Contains(p.Message, "secret") {
			t.Fatalf("the message tells what only the gateway knows: %s", p.Message)
		}
		if again := checkImmutable(subscription("s"), b, w, &got); !reflect.DeepEqual(p, again) {
			t.Fatalf("%v, and then %v", p, again)
		}
		if same := checkImmutable(subscription("s"), b, spec.Desired{}.WithBaseline(b), &got); same != nil {
			t.Fatalf("what is held is not what it is: %v", same)
		}
		legal := true
		reported := map[string]string{
			spec.FieldExternalRefID: got.ExternalRefID, spec.FieldApplicationID: strings.TrimSpace(got.ApplicationID),
			spec.FieldBillingCustomerID: got.BillingCustomerID, spec.FieldBillingSubscriptionID: got.BillingSubscriptionID,
		}
		for _, f := range immutableFields() {
			is := w.Fields()[f]
			was := b.Fields[f]
			legal = legal && (is == was || is == "" && (f == spec.FieldAPIID || slices.Contains(b.LateInitialized, f)) || was == "" && is == reported[f])
		}
		if legal != (p == nil) {
			t.Fatalf("%+v after %+v, reported %+v: %v", w, b, got, p)
		}
	})
}

// contract: S2, S3, S5
func TestRequestedID(t *testing.T) {
	type want struct {
		ID     string
		Preset bool
		Reason xpv2.ConditionReason
	}
	cases := map[string]struct {
		reason string
		change []change
		b      *record.Baseline
		want   want
	}{
		"UID":      {reason: "Without a spec it is the UID.", want: want{ID: "uid-s"}},
		"Ref":      {reason: "externalRefId comes first.", change: []change{externalRef("x")}, want: want{ID: "x"}},
		"Preset":   {reason: "Then a preset external-name.", change: []change{externalName("x")}, want: want{ID: "x", Preset: true}},
		"Both":     {reason: "They may be equal.", change: []change{externalRef("x"), externalName("x")}, want: want{ID: "x", Preset: true}},
		"Differ":   {reason: "And may not differ.", change: []change{externalRef("x"), externalName("y")}, want: want{Reason: v1alpha1.ReasonConflict}},
		"Baseline": {reason: "What is held comes back under its ID.", change: []change{externalRef("x"), externalName("y")}, b: &record.Baseline{ID: "z"}, want: want{ID: "z"}},
		"Long":     {reason: "64 characters are allowed.", change: []change{externalName(strings.Repeat("a", 64))}, want: want{ID: strings.Repeat("a", 64), Preset: true}},
		"TooLong":  {reason: "65 are not.", change: []change{externalName(strings.Repeat("a", 65))}, want: want{Reason: v1alpha1.ReasonRefused}},
		"Dash":     {reason: "Nor one that begins with a hyphen, by which gateways are probed.", change: []change{externalName("-")}, want: want{Reason: v1alpha1.ReasonRefused}},
		"Newline":  {reason: "Nor one with a line break.", change: []change{externalName("a\n")}, want: want{Reason: v1alpha1.ReasonRefused}},
		"Unicode":  {reason: "Nor one with a letter of another alphabet.", change: []change{externalName("é")}, want: want{Reason: v1alpha1.ReasonRefused}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			id, preset, p := requestedID(subscription("s", tc.change...), tc.b)
			if diff := cmp.Diff(tc.want, want{ID: id, Preset: preset, Reason: spectest.ReasonOf(p)}); diff != "" {
				t.Errorf("%s requestedID(...): -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}
