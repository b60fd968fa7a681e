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
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: S50
func TestOf(t *testing.T) {
	cases := map[string]struct {
		reason   string
		evidence Evidence
		want     Verdict
	}{
		"Nothing":            {"Without a record, only the gateway can tell.", Evidence{}, Ask},
		"Accepted":           {"A record holds while the subscription is untouched.", Evidence{Record: Accepted, History: Untouched}, Has},
		"Replaced":           {"So does the record of another token.", Evidence{Record: Replaced, History: Untouched}, Lacks},
		"Updated":            {"An update voids the record, also the provider's own suspension.", Evidence{Record: Accepted, History: Updated}, Ask},
		"RolledBack":         {"So does a restore of the gateway.", Evidence{Record: Replaced, History: RolledBack}, Ask},
		"Nowhere":            {"An answer overrules a record.", Evidence{Record: Accepted, Answer: Nowhere}, Lacks},
		"Here":               {"A traced 409 is proof.", Evidence{Record: Replaced, Answer: Here, NeedsProof: true}, Has},
		"Elsewhere":          {"A sibling's 409 is proof of the opposite.", Evidence{Answer: Elsewhere}, Lacks},
		"Taken":              {"Any 409 is enough for a takeover.", Evidence{Answer: Taken}, Has},
		"TakenDuringLeak":    {"For a leak, the 409 has to be traced.", Evidence{Answer: Taken, NeedsProof: true}, Ask},
		"Untraceable":        {"A 409 that cannot be traced proves nothing.", Evidence{Answer: Untraceable, NeedsProof: true}, Unknown},
		"UntraceableButOurs": {"The connection Secret says whose token it is.", Evidence{Answer: Untraceable, NeedsProof: true, Published: true}, Has},
		"Refused":            {"A gateway that rejects the check is not asked again.", Evidence{Answer: Refused}, Unknown},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := Of(tc.evidence); got != tc.want {
				t.Errorf("%s Of(%+v): %d, want %d", tc.reason, tc.evidence, got, tc.want)
			}
		})
	}
}

func TestNarrow(t *testing.T) {
	got := []Holders{{Has, Ask, Ask}, {Ask, Ask, Ask}, {Ask, Unknown, Has}}
	Narrow(&got[0], &got[1], &got[2])
	if diff := cmp.Diff([]Holders{{Has, Lacks, Lacks}, {Lacks, Ask, Ask}, {Lacks, Lacks, Has}}, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestHistoryOf(t *testing.T) {
	at := time.Unix(100, 0)
	for want, recorded := range map[History]time.Time{Unrecorded: {}, Untouched: at.Add(time.Microsecond), Updated: at.Add(-time.Second), RolledBack: at.Add(time.Second)} {
		s := &gateway.Subscription{UpdatedAt: at}
		if got, fixed := HistoryOf(recorded, s, false), HistoryOf(recorded, s, true); got != want || fixed != Untouched {
			t.Errorf("since %s: %d, and %d for a fixed token; want %d and %d", recorded, got, fixed, want, Untouched)
		}
	}
}
