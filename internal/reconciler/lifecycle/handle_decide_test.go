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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// contract: R1, R2, S32, S34, S36, A5, A11
func TestDecideByHandle(t *testing.T) {
	cases := map[string]struct {
		reason string
		s      handleFacts
		want   decision
	}{
		"Nothing": {
			reason: "What is not there is created.",
			s:      handleFacts{handle: "a"},
			want:   decision{action: create},
		},
		"LostAnswer": {
			reason: "What bears our mark is ours, also if no record of it was stored.",
			s:      handleFacts{handle: "a", present: true, ownedBy: self},
			want:   decision{action: manage},
		},
		"Handmade": {
			reason: "An API without a mark is left alone if nobody asked for it.",
			s:      handleFacts{handle: "a", present: true, ownedBy: nobody},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.handleTaken("a")},
		},
		"HandmadePreset": {
			reason: "An API without a mark is taken over if the user named its handle.",
			s:      handleFacts{handle: "a", preset: true, present: true, ownedBy: nobody},
			want:   decision{action: adopt},
		},
		"HandmadeTakeover": {
			reason: "An API without a mark is taken over if the policy says so.",
			s:      handleFacts{handle: "a", takeover: true, present: true, ownedBy: nobody},
			want:   decision{action: adopt},
		},
		"ForeignPreset": {
			reason: "An API of another owner is not taken over because its handle was named.",
			s:      handleFacts{handle: "a", preset: true, present: true, ownedBy: other},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.handleTaken("a")},
		},
		"ForeignTakeover": {
			reason: "An API of another owner is taken over if the policy says so.",
			s:      handleFacts{handle: "a", takeover: true, present: true, ownedBy: other},
			want:   decision{action: adopt},
		},
		"ForeignHeldHere": {
			reason: "No policy takes away what another object of this cluster holds.",
			s:      handleFacts{handle: "a", takeover: true, present: true, ownedBy: other, rival: true},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.handleTaken("a")},
		},
		"ErasedHeldHere": {
			reason: "Nor while somebody has erased its mark.",
			s:      handleFacts{handle: "a", preset: true, takeover: true, present: true, ownedBy: nobody, rival: true},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.handleTaken("a")},
		},
		"ErasedRecordedHeldHere": {
			reason: "Nor by a record, which anybody can write.",
			s:      handleFacts{handle: "a", present: true, ownedBy: nobody, rival: true, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.copiedBaseline("a")},
		},
		"ErasedObserveHeldHere": {reason: "Nor is it shown.", s: handleFacts{handle: "a", observeOnly: true, present: true, ownedBy: nobody, rival: true}, want: decision{action: ignore}},
		"ErasedDeleteHeldHere": {
			reason: "Nor deleted.",
			s:      handleFacts{handle: "a", sameCreation: true, deleting: true, present: true, ownedBy: nobody, rival: true, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{action: ignore},
		},
		"MarkErased": {
			reason: "An erased owner annotation is restored.",
			s:      handleFacts{handle: "a", present: true, ownedBy: nobody, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{action: manage},
		},
		"MarkOfAnother": {
			reason: "A held API that another has marked is a conflict, whatever the policy.",
			s:      handleFacts{handle: "a", takeover: true, present: true, ownedBy: other, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.takenOver("a")},
		},
		"MarkOfAnotherElsewhere": {
			reason: "Nor is it taken back because the gateway has another name now.",
			s:      handleFacts{handle: "a", takeover: true, present: true, ownedBy: other, gatewayFacts: gatewayFacts{recorded: "a"}},
			want:   decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.takenAtOtherGateway("a")},
		},
		"MovedHere": {
			reason: "What this object marked before it was moved is taken over if the policy says so.",
			s:      handleFacts{handle: "a", takeover: true, present: true, ownedBy: formerSelf, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{action: adopt},
		},
		"MovedHereNever": {
			reason: "Otherwise it is said what to do.",
			s:      handleFacts{handle: "a", present: true, ownedBy: formerSelf, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.formerOwner("a")},
		},
		"DeletedThere": {
			reason: "A held API that is gone is created again.",
			s:      handleFacts{handle: "a", gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{action: create},
		},
		"GoneHeldHere": {
			reason: "What another held, and is gone for the moment, is that one's to create again.",
			s:      handleFacts{handle: "a", preset: true, takeover: true, rival: true},
			want:   decision{refuse, v1alpha1.ReasonConflict, words{}.handleTaken("a")},
		},
		"OtherGateway": {
			reason: "A configuration that leads elsewhere does not fill another gateway.",
			s:      handleFacts{handle: "a", gatewayFacts: gatewayFacts{recorded: "a"}},
			want:   decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.gatewayChanged()},
		},
		"OtherGatewayAccepted": {
			reason: "Unless that is confirmed.",
			s:      handleFacts{handle: "a", gatewayFacts: gatewayFacts{recorded: "a", accepted: true}},
			want:   decision{action: create},
		},
		"OtherGatewayOurs": {
			reason: "The same gateway under another name still has what is ours.",
			s:      handleFacts{handle: "a", present: true, ownedBy: self, gatewayFacts: gatewayFacts{recorded: "a"}},
			want:   decision{action: manage},
		},
		"OtherGatewayHandmade": {
			reason: "What another gateway has under the handle is a stranger's, also if the user named the handle.",
			s:      handleFacts{handle: "a", preset: true, takeover: true, present: true, ownedBy: nobody, gatewayFacts: gatewayFacts{recorded: "a"}},
			want:   decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.takenAtOtherGateway("a")},
		},
		"OtherGatewayHandmadeAccepted": {
			reason: "Unless it is confirmed that this gateway is meant.",
			s:      handleFacts{handle: "a", preset: true, present: true, ownedBy: nobody, gatewayFacts: gatewayFacts{recorded: "a", accepted: true}},
			want:   decision{action: adopt},
		},
		"HandleChanged": {
			reason: "The handle of a held API cannot be changed.",
			s:      handleFacts{handle: "b", gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}},
			want:   decision{refuse, v1alpha1.ReasonImmutableField, words{}.externalNameChanged("a", "b")},
		},
		"ObserveNothing":  {reason: "Observing creates nothing.", s: handleFacts{handle: "a", observeOnly: true}, want: decision{action: ignore}},
		"ObserveHandmade": {reason: "Observing needs no ownership.", s: handleFacts{handle: "a", observeOnly: true, present: true, ownedBy: nobody}, want: decision{action: watch}},
		"ObserveOurs":     {reason: "Observing our own writes nothing.", s: handleFacts{handle: "a", observeOnly: true, present: true, ownedBy: self}, want: decision{action: watch}},
		"ObserveForeign": {
			reason: "What another owns is as good as not there.",
			s:      handleFacts{handle: "a", observeOnly: true, preset: true, takeover: true, present: true, ownedBy: other},
			want:   decision{action: ignore},
		},
		"Delete":         {reason: "What is ours is deleted.", s: handleFacts{handle: "a", deleting: true, present: true, ownedBy: self, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}}, want: decision{action: manage}},
		"DeleteUnheld":   {reason: "What was never held is left alone.", s: handleFacts{handle: "a", preset: true, deleting: true, present: true, ownedBy: nobody, sameCreation: true}, want: decision{action: ignore}},
		"DeleteForeign":  {reason: "What another owns is left alone.", s: handleFacts{handle: "a", deleting: true, present: true, ownedBy: other, sameCreation: true, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}}, want: decision{action: ignore}},
		"DeleteErased":   {reason: "What is held is deleted although its mark is gone.", s: handleFacts{handle: "a", deleting: true, present: true, ownedBy: nobody, sameCreation: true, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}}, want: decision{action: manage}},
		"DeleteReplaced": {reason: "What came in the place of what was held is left alone.", s: handleFacts{handle: "a", deleting: true, present: true, ownedBy: nobody, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}}, want: decision{action: ignore}},
		"DeleteOtherGateway": {
			reason: "A gateway that never had it does not prove that it is gone.",
			s:      handleFacts{handle: "a", deleting: true, gatewayFacts: gatewayFacts{recorded: "a"}},
			want:   decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.gatewayChanged()},
		},
		"DeleteOtherGatewayForeign": {
			reason: "Nor does one that has another under its handle.",
			s:      handleFacts{handle: "a", deleting: true, present: true, ownedBy: other, gatewayFacts: gatewayFacts{recorded: "a"}},
			want:   decision{refuse, v1alpha1.ReasonGatewayChanged, words{}.gatewayChanged()},
		},
		"DeleteOtherGatewayOurs":     {reason: "The same gateway under another name still has what is ours.", s: handleFacts{handle: "a", deleting: true, present: true, ownedBy: self, gatewayFacts: gatewayFacts{recorded: "a"}}, want: decision{action: manage}},
		"DeleteOtherGatewayAccepted": {reason: "What another gateway keeps is left there if that is confirmed.", s: handleFacts{handle: "a", deleting: true, gatewayFacts: gatewayFacts{recorded: "a", accepted: true}}, want: decision{action: ignore}},
		"DeleteRenamed":              {reason: "A changed handle is not in the way of deletion.", s: handleFacts{handle: "b", deleting: true, gatewayFacts: gatewayFacts{recorded: "a", sameGateway: true}}, want: decision{action: ignore}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := tc.s.decide(); got != tc.want {
				t.Errorf("\n%s\ndecide(...): got %+v, want %+v", tc.reason, got, tc.want)
			}
		})
	}
}

// allHandleFacts there is.
func allHandleFacts(yield func(handleFacts) bool) {
	for i := range 4 << 11 {
		bit := 0
		flag := func() bool {
			bit++
			return i>>(bit-1)&1 == 1
		}
		s := handleFacts{
			handle: "a", preset: flag(), gatewayFacts: gatewayFacts{sameGateway: flag(), accepted: flag()}, takeover: flag(), present: flag(),
			rival: flag(), sameCreation: flag(), observeOnly: flag(), deleting: flag(),
		}
		if flag() {
			s.handle = "b"
		}
		if flag() {
			s.recorded = "a"
		}
		s.ownedBy = []ownedBy{nobody, self, other, formerSelf}[i>>11]
		if (s.recorded != "" || !s.sameGateway) && !yield(s) {
			return
		}
	}
}

// What must hold in every situation, whatever else is true.
//
// contract: R2, S12, S32, S33, S34, S36, A5, A11
func TestDecideByHandleInvariants(t *testing.T) {
	for s := range allHandleFacts {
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
		check(v.action != create || !s.elsewhere(), "another gateway is not filled")
		check(v.action != adopt || s.ownedBy == formerSelf || !s.elsewhere(), "nothing at another gateway is overwritten")
		check(!s.observeOnly || !writes, "observing does not write")
		check(!s.present || v.action != create, "what is there is not created")
		check(s.present || v.action == create || v.action == ignore || v.action == refuse, "what is not there is not managed")
		check(s.ownedBy != other && s.ownedBy != formerSelf || !s.present || v.action == adopt || v.action == ignore || v.action == refuse, "what another owns is not managed")
		check(s.ownedBy != other || !s.present || v.action != adopt || s.takeover && (s.recorded == "" || !s.sameGateway && s.accepted),
			"what another owns is taken only with the policy, and not back")
		check(!s.rival || s.ownedBy == self || !s.present || v.action == ignore || v.action == refuse, "what another object here holds is left alone")
		check(!s.rival || s.present || !writes, "what another object here held is that one's to create again")
		check(v.action != adopt || s.takeover || s.preset && s.ownedBy == nobody, "nothing is taken without being asked for")
		check(v.action != manage || s.ownedBy == self || s.ownedBy == nobody && s.recorded != "" && s.sameGateway, "what is managed is marked or recorded")
		check(v.action != manage || !s.deleting || s.ownedBy == self || s.sameCreation, "what came in the place of what was held is not deleted")
		check(v.action == refuse || s.deleting || s.recorded == "" || s.handle == s.recorded, "what is held gets no other handle")
		check((v.action == refuse) == (v.message != "" && v.reason != ""), "a refusal, and nothing else, says why")
	}
}

func TestClassify(t *testing.T) {
	me := record.Owner{Cluster: "c", Namespace: "ns", Name: "n"}
	cases := map[string]ownedBy{"": nobody, "c/ns/n": self, "c/ns/other": other, "d/ns/n": other, "was/ns/n": formerSelf, "nonsense": other, "c/ns/n/": other}
	for annotation, want := range cases {
		if got := classify(annotation, me, "was/ns/n"); got != want {
			t.Errorf("classify(%q): %s, want %s", annotation, got, want)
		}
	}
	if o, ok := record.ParseOwner(me.String()); !ok || o != me {
		t.Errorf("record.ParseOwner(%q): %v, %t", me, o, ok)
	}
	for _, s := range []string{"", "a", "a/b", "a/b/c/d", "/b/c", "a//c", "a/b/"} {
		if _, ok := record.ParseOwner(s); ok {
			t.Errorf("record.ParseOwner(%q) is an owner", s)
		}
	}
}

func TestCheckHandle(t *testing.T) {
	for _, good := range []string{"a", "books-v1.0", "Bücher", "id#x", "id?x", "%2F", "a:b", "..."} {
		if bad := checkHandle(good); bad != "" {
			t.Errorf("checkHandle(%q): %s", good, bad)
		}
	}
	for _, bad := range []string{"", " ", ".", "..", "a/b", "a b", "a}", "a\n", "a\x00", "a\u00a0b", strings.Repeat("a", 256)} {
		if checkHandle(bad) == "" {
			t.Errorf("checkHandle(%q): good", bad)
		}
	}
}

// contract: R2, A5
func TestHandleTakenNamesNobody(t *testing.T) {
	if m := (words{}).handleTaken("books"); strings.Contains(m, "owner") || strings.Contains(m, "mark") {
		t.Errorf("words{}.handleTaken(...): %s", m)
	}
}
