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

package grant

import (
	"encoding/json"
	"testing"

	"sigs.k8s.io/yaml"
)

// The judge is the parser with which the API server reads a server-side apply.
func TestRepairText(t *testing.T) {
	apply := func(text string) (stored string, err error) {
		body, _ := json.Marshal(text)
		err = yaml.Unmarshal(body, &stored)
		return stored, err
	}
	for r := range rune(0x10010) {
		text := "a" + string(r) + "b"
		stored, err := apply(text)
		if (err != nil) != BreaksApply(r) || (stored == text) != (RepairText(text) == text) {
			t.Errorf("%U is stored as %q with the error %v, and repaired to %q", r, stored, err, RepairText(text))
		}
		if repaired := RepairText(text); repaired != text {
			if stored, err := apply(repaired); stored != repaired {
				t.Errorf("%q is stored as %q with the error %v", repaired, stored, err)
			}
		}
	}
}
