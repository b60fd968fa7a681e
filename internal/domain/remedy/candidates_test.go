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

package remedy

import (
	"strings"
	"testing"
)

func TestCandidatesNamesTheFirstFew(t *testing.T) {
	for ids, want := range map[string]string{"b a": "a, b (", "e d c b a": "a, b, c, d, and e (", "g f e d c b a": "a, b, c, d, e, and 2 more ("} {
		if got, certain := Candidates("app", strings.Fields(ids)); certain || !strings.HasPrefix(got, "subscriptions "+want) {
			t.Errorf("for %s: got %q, certain: %t", ids, got, certain)
		}
	}
}
