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

package lifecycle

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// contract: P1, S34, S36, A5, A11
func TestDecideByName(t *testing.T) {
	cases := map[string]struct {
		reason string
		s      nameFacts
		want   decision
	}{
		"Nothing":       {reason: "What is not there is created.", s: nameFacts{name: "Gold", foundBy: notFound}, want: decision{action: create}},
		"Stranger":      {reason: "A stranger's plan is left alone.", s: nameFacts{name: "Gold", foundBy: byName, sameName: true}, want: decision{refuse, v1alpha1.ReasonConflict, words{}.nameTaken("Gold")}},
		"StrangerAdopt": {reason: "Unless adoption was asked for.", s: nameFacts{name: "Gold", foundBy: byName, sameName: true, mayAdopt: true}, want: decision{action: adopt}},
		"HeldAdopt": {
			reason: "What another object holds is not adopted.",
			s:      nameFacts{name: "Gold", foundBy: byName, sameName: true, mayAdopt: true, rival: true}, want: decision{refuse, v1alpha1.ReasonConflict, words{}.nameTaken("Gold")},
		},
		"LostAnswer": {reason: "What our own attempt created is ours.", s: nameFacts{name: "Gold", foundBy: byAttempt, sameName: true}, want: decision{action: manage}},
		"LostAnswerRenamed": {
			reason: "Also if the spec has another name by now.",
			s:      nameFacts{name: "Silver", foundBy: byAttempt}, want: decision{action: manage},
		},
		"Import": {reason: "A plan that is named by its ID is imported.", s: nameFacts{name: "Gold", externalName: "id", foundBy: byID, sameName: true}, want: decision{action: manage}},
		"ImportOtherName": {
			reason: "An ID that is a stranger's renames no plan.",
			s:      nameFacts{name: "Gold", externalName: "id", foundBy: byID}, want: decision{refuse, v1alpha1.ReasonAdoptionRefused, words{}.notImportable("id", "Gold")},
		},
		"ImportMissing": {
			reason: "Missing and mismatching look the same.",
			s:      nameFacts{name: "Gold", externalName: "id", foundBy: notFound}, want: decision{refuse, v1alpha1.ReasonAdoptionRefused, words{}.notImportable("id", "Gold")},
		},
		"ImportHeld": {
			reason: "And so does what another object holds.",
			s:      nameFacts{name: "Gold", externalName: "id", foundBy: byID, sameName: true, rival: true}, want: decision{refuse, v1alpha1.ReasonAdoptionRefused, words{}.notImportable("id", "Gold")},
		},
		"Held":         {reason: "What is held is managed, also under another name.", s: nameFacts{name: "Gold", externalName: "id", foundBy: byID, gatewayFacts: gatewayFacts{recorded: "id", sameGateway: true}}, want: decision{action: manage}},
		"DeletedThere": {reason: "What is gone is created again.", s: nameFacts{name: "Gold", externalName: "id", foundBy: notFound, gatewayFacts: gatewayFacts{recorded: "id", sameGateway: true}}, want: decision{action: create}},
		"OtherGateway": {reason: "A configuration that leads elsewhere fills no other gateway.", s: nameFacts{name: "Gold", externalName: "id", foundBy: notFound, gatewayFacts: gatewayFacts{recorded: "id"}}, want: decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.gatewayChanged()}},
		"OtherGatewayName": {
			reason: "Nor takes what has the name there.",
			s:      nameFacts{name: "Gold", externalName: "id", foundBy: byName, sameName: true, mayAdopt: true, gatewayFacts: gatewayFacts{recorded: "id"}}, want: decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.gatewayChanged()},
		},
		"OtherGatewayAccepted": {reason: "Unless that is confirmed.", s: nameFacts{name: "Gold", externalName: "id", foundBy: notFound, gatewayFacts: gatewayFacts{recorded: "id", accepted: true}}, want: decision{action: create}},
		"IDChanged":            {reason: "The ID of what is held cannot be changed.", s: nameFacts{name: "Gold", externalName: "other", foundBy: notFound, gatewayFacts: gatewayFacts{recorded: "id", sameGateway: true}}, want: decision{refuse, v1alpha1.ReasonImmutableField, rules.ChosenIDChanged("", "id", "other")}},
		"ObserveNothing":       {reason: "Observing creates nothing.", s: nameFacts{name: "Gold", foundBy: notFound, observeOnly: true}, want: decision{action: ignore}},
		"ObserveByName":        {reason: "Observing needs no ownership.", s: nameFacts{name: "Gold", foundBy: byName, sameName: true, observeOnly: true}, want: decision{action: watch}},
		"ObserveHeld":          {reason: "What another holds is as good as not there.", s: nameFacts{name: "Gold", foundBy: byName, sameName: true, observeOnly: true, rival: true}, want: decision{action: ignore}},
		"Delete":               {reason: "What is held is deleted.", s: nameFacts{name: "Gold", externalName: "id", foundBy: byID, deleting: true, gatewayFacts: gatewayFacts{recorded: "id", sameGateway: true}}, want: decision{action: manage}},
		"DeleteLostAnswer":     {reason: "So is what our attempt created.", s: nameFacts{name: "Gold", foundBy: byAttempt, deleting: true}, want: decision{action: manage}},
		"DeleteStranger":       {reason: "A stranger's is left alone.", s: nameFacts{name: "Gold", foundBy: byName, mayAdopt: true, deleting: true}, want: decision{action: ignore}},
		"DeleteNeverImported":  {reason: "So is what was to be imported and never was.", s: nameFacts{name: "Gold", externalName: "id", foundBy: byID, sameName: true, deleting: true}, want: decision{action: ignore}},
		"DeleteOtherGateway": {
			reason: "A gateway that never had it does not prove that it is gone.",
			s:      nameFacts{name: "Gold", externalName: "id", foundBy: notFound, deleting: true, gatewayFacts: gatewayFacts{recorded: "id"}}, want: decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.gatewayChanged()},
		},
		"DeleteOtherGatewayName": {
			reason: "Nor does one that has another under its name.",
			s:      nameFacts{name: "Gold", externalName: "id", foundBy: byName, sameName: true, deleting: true, gatewayFacts: gatewayFacts{recorded: "id"}}, want: decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.gatewayChanged()},
		},
		"DeleteOtherGatewayAccepted": {reason: "Unless that is confirmed.", s: nameFacts{name: "Gold", externalName: "id", foundBy: notFound, deleting: true, gatewayFacts: gatewayFacts{recorded: "id", accepted: true}}, want: decision{action: ignore}},
		"DeleteHeldByOther":          {reason: "What another holds is left alone.", s: nameFacts{name: "Gold", externalName: "id", foundBy: byID, rival: true, deleting: true, gatewayFacts: gatewayFacts{recorded: "id", sameGateway: true}}, want: decision{action: ignore}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := tc.s.decide(); got != tc.want {
				t.Errorf("\n%s\ndecide(...): got %+v, want %+v", tc.reason, got, tc.want)
			}
		})
	}
}

// allNameFacts there is.
func allNameFacts(yield func(nameFacts) bool) {
	for i := range 3 << 10 {
		bit := 0
		flag := func() bool {
			bit++
			return i>>(bit-1)&1 == 1
		}
		s := nameFacts{
			name: "Gold", gatewayFacts: gatewayFacts{sameGateway: flag(), accepted: flag()}, sameName: flag(), rival: flag(),
			mayAdopt: flag(), observeOnly: flag(), deleting: flag(),
		}
		if flag() {
			s.recorded = "id"
		}
		s.foundBy = []foundBy{notFound, byID, byAttempt, byName}[i>>8&3]
		s.externalName = []string{"", "id", "other"}[i>>10]
		if (s.recorded != "" || !s.sameGateway) && !yield(s) {
			return
		}
	}
}

// What must hold in every situation, whatever else is true.
//
// contract: P1, S12, S18, S32, S33, S34, S36, A5, A11
func TestDecideByNameInvariants(t *testing.T) {
	for s := range allNameFacts {
		v := s.decide()
		check := func(ok bool, rule string) {
			if !ok {
				t.Errorf("%s: %+v gives %+v", rule, s, v)
			}
		}
		writes := v.action == create || v.action == adopt || v.action == manage
		gatewayChanged := v.reason == v1alpha1.ReasonGatewayChanged
		check(!s.deleting || v.action == manage || v.action == ignore || v.action == watch || gatewayChanged,
			"deletion neither creates, nor takes, nor is refused but at another gateway")
		check(!gatewayChanged || s.elsewhere() && v.action == refuse, "only what is recorded about another gateway is on another gateway")
		check(v.action != create && v.action != adopt || !s.elsewhere(), "another gateway is not filled, nor is anything taken there")
		check(!s.observeOnly || !writes, "observing does not write")
		check(s.foundBy == notFound || v.action != create, "what is there is not created")
		check(s.foundBy != notFound || v.action == create || v.action == ignore || v.action == refuse, "what is not there is not managed")
		check(!s.rival || s.foundBy == notFound || v.action == ignore || v.action == refuse, "what another object holds is left alone")
		check(v.action != adopt || s.mayAdopt && s.foundBy == byName, "nothing is taken without being asked for")
		check(v.action != manage || !s.deleting || s.recorded != "" || s.foundBy == byAttempt, "what was neither held nor asked for is not deleted")
		check(v.action != manage || s.foundBy != byName, "nothing is held because of its name")
		check(v.action != manage || s.foundBy != byID || s.recorded != "" || s.sameName, "an ID imports nothing of another name")
		check(v.action != create || s.recorded != "" || s.externalName == "", "an ID that was asked for is not made up")
		check(v.action == refuse || s.deleting || s.recorded == "" || s.externalName == "" || s.externalName == s.recorded, "what is held gets no other ID")
		check((v.action == refuse) == (v.message != "" && v.reason != ""), "a refusal, and nothing else, says why")
	}
}
