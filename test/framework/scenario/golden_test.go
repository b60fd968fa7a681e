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

package scenario

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestEqualRecordingsAreStoredOnce(t *testing.T) {
	const created, gone = "1 ns/s\n  POST /subscriptions 201\n", "1 ns/s\n  gone\n"
	sections := map[string]string{"A/InPlace": created, "A/Legacy": created, "A/Idle": "", "B": gone, "C": created}
	want := "== A/Idle\n\n== A/InPlace\n== A/Legacy\n== C\n" + created + "\n== B\n" + gone

	if diff := cmp.Diff(want, formatRecordings(sections)); diff != "" {
		t.Errorf("formatRecordings: -want, +got:\n%s", diff)
	}
	if diff := cmp.Diff(sections, parseRecordings(want)); diff != "" {
		t.Errorf("parseRecordings: -want, +got:\n%s", diff)
	}
}
