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

package function

import (
	"fmt"
	"maps"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// repairDecision makes a decision fit for Crossplane's server-side apply, in which one bad character would fail
// the whole reconcile.
func repairDecision(v *decision) error {
	repairTexts(v.Status)
	for i, c := range v.Conditions {
		v.Conditions[i].Message = grant.RepairText(c.Message)
	}
	for _, name := range slices.Sorted(maps.Keys(v.Composed)) {
		o := v.Composed[name].Object
		if text(o, "apiVersion") != gatewayAPIVersion {
			repairTexts(o)
		} else if path, r := findBadCharacter(o["spec"]); r != 0 {
			// An API's definition is not repaired, because that could change what a policy matches.
			return errors.Errorf("spec%s of the composed resource %q has the character %U, which Crossplane cannot apply; remove that character from the field in this resource's spec", path, name, r)
		}
	}
	return nil
}

// repairTexts applies grant.RepairText to all strings of decoded JSON. It changes objects and lists in place.
func repairTexts(value any) any {
	switch v := value.(type) {
	case string:
		if repaired := grant.RepairText(v); repaired != v {
			return repaired
		}
	case []any:
		for i := range v {
			v[i] = repairTexts(v[i])
		}
	case map[string]any:
		for name := range v {
			v[name] = repairTexts(v[name])
		}
	}
	return value
}

// findBadCharacter returns a character of decoded JSON that breaks an apply, or 0. Of several, it always returns
// the same, so that the message does not change.
func findBadCharacter(value any) (path string, bad rune) {
	switch v := value.(type) {
	case string:
		for _, r := range v {
			if grant.BreaksApply(r) {
				return "", r
			}
		}
	case []any:
		for i := range v {
			if below, r := findBadCharacter(v[i]); r != 0 {
				return fmt.Sprintf("[%d]%s", i, below), r
			}
		}
	case map[string]any:
		for name := range v {
			if below, r := findBadCharacter(v[name]); r != 0 && (bad == 0 || "."+name+below < path) {
				path, bad = "."+name+below, r
			}
		}
	}
	return path, bad
}
