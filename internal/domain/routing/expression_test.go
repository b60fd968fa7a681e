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

package routing

import "testing"

// The sizes are those of RE2 2025-11-05.
func TestProgramSize(t *testing.T) {
	for expression, size := range map[string]int{
		``:                                       4,
		`^/a/[^/]+/bb/[^/]+$`:                    26,
		`^/shop/[^/]+/orders/[^/]+/items/[^/]+$`: 46,
		`.{1,64}`:                                579,
		`\w{1,64}`:                               259,
		`[a-zA-Z0-9_-]{1,128}`:                   643,
		`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`: 78,
		`Bearer \S{64}`: 651,
		`(?s).{10}`:     74,
		`[a-zA-Z]{10}`:  14,
		`(?:ab|cd){10}`: 44,
		`é{10}`:         24,
	} {
		if got := ProgramSize(expression); got > size || got < size*9/10 {
			t.Errorf("RE2 has %d instructions for %s, and the estimate is %d", size, expression, got)
		}
	}
}

func TestProgramSizeOfJoinedRepetitions(t *testing.T) {
	if got, size := ProgramSize(`.{0,64}.*`), 12; got > size {
		t.Errorf("RE2 has %d instructions, and the estimate is %d", size, got)
	}
}

func TestHasForeignClass(t *testing.T) {
	for expression, want := range map[string]bool{
		`\pL\p{Nd}\P{Greek}\p{^Any}`: false, `\\p{Letter}`: false, `\Q\p{Letter}`: false,
		`\p{Letter}`: true, `[a\p{greek}]`: true, `\Q\E\p{ASCII}`: true, `\p{LC}`: true, `\pl`: true,
	} {
		if got := HasForeignClass(expression); got != want {
			t.Errorf("%s: got %t", expression, got)
		}
	}
}
