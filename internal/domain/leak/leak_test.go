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

package leak

import (
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func TestParse(t *testing.T) {
	a, b := Fingerprint("a"), Fingerprint("b")
	for annotation, want := range map[string]struct {
		fingerprints []string
		invalid      int
	}{
		"":                                    {},
		a + ", " + b + "\n":                   {fingerprints: []string{a, b}},
		strings.ToUpper(a) + "," + a:          {fingerprints: []string{a}},
		a + "  -":                             {fingerprints: []string{a}},
		"the-token-itself," + b + "," + a[1:]: {fingerprints: []string{b}, invalid: 2},
	} {
		if got, invalid := Parse(annotation); !cmp.Equal(got, want.fingerprints) || invalid != want.invalid {
			t.Errorf("%q: want %v, got %v and %d invalid", annotation, want, got, invalid)
		}
	}
}

func TestRecord(t *testing.T) {
	r, added := Record{}.With(Fingerprint("a") + "," + Fingerprint("b\n"))
	if !added || !r.Has("a") || !r.Has("b") || r.Has("c") || len(r.Open()) != 2 {
		t.Errorf("added: %t, record: %v", added, r)
	}
	if _, added := r.With(Fingerprint("a")); added {
		t.Error("a second report adds a leak")
	}

	// A flood of reports pushes out no leak that is still open.
	for i := range 2 * Max {
		r, _ = r.With(Fingerprint(strconv.Itoa(i)))
		Set(&r[len(r)-1], v1alpha1.LeakRemoved)
	}
	if len(r) != Max || !r.Has("a") || r.Has("0") {
		t.Errorf("the record has %d leaks, and %v are open", len(r), r.Open())
	}

	r[0].State = v1alpha1.LeakRemoved
	if r.ReopenUnconfirmed(); len(r.Open()) != 2 {
		t.Errorf("want the two leaks without proof to be open, got %v", r.Open())
	}
	if r.Reopen(); len(r.Open()) != Max {
		t.Errorf("%d leaks are open, want all", len(r.Open()))
	}
}

// A move after a restore of the gateway must not take the value for ended at that gateway.
func TestReviveForgetsRemoval(t *testing.T) {
	r := Record{{State: v1alpha1.LeakRemoved, Confirmed: true}}
	if r.Reopen(); !r[0].RemovedBefore {
		t.Error("Reopen forgets the removal")
	}
	if r.Revive(); r[0].RemovedBefore || len(r.Open()) != 1 {
		t.Errorf("got %+v", r)
	}
}
