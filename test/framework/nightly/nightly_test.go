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

package nightly

import (
	"maps"
	"strconv"
	"testing"
)

func TestOneOf(t *testing.T) {
	variants, chosen := map[string]int{"Legacy": 1, "InPlace": 2}, map[string]int{}
	t.Setenv("NIGHTLY", "")
	for i := range 10 {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			first, again := OneOf(t, variants), OneOf(t, variants)
			if len(first) != 1 || !maps.Equal(first, again) {
				t.Errorf("want the same single variant twice, got %v and %v", first, again)
			}
			maps.Copy(chosen, first)
		})
	}
	if !maps.Equal(chosen, variants) {
		t.Errorf("ten tests chose only %v", chosen)
	}

	t.Setenv("NIGHTLY", "1")
	if got := OneOf(t, variants); !maps.Equal(got, variants) {
		t.Errorf("a nightly run gets only %v", got)
	}
}

func TestAllOr(t *testing.T) {
	variants := map[string]int{"Legacy": 1, "InPlace": 2}
	for setting, want := range map[string]map[string]int{"": {"Legacy": 1}, "1": variants} {
		t.Setenv("NIGHTLY", setting)
		if got := AllOr(variants, "Legacy"); !maps.Equal(got, want) {
			t.Errorf("NIGHTLY=%s: want %v, got %v", setting, want, got)
		}
	}
}
