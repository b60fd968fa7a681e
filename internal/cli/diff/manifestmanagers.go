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

package diff

import (
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
)

// requiredField returns the path of a field that every whole manifest of a kind has.
func requiredField(kind string) []string {
	switch kind {
	case kindProduct:
		return []string{"spec", "plans"}
	case kindAccess, kindClaimed:
		return []string{"spec", "productRef"}
	case kindNamespace:
		return []string{"metadata", "labels"}
	}
	return []string{"spec", "forProvider"}
}

// deployed returns the stored object after a user's manifest is applied. If a tool deploys the object by
// server-side apply, the fields of other field managers stay, and are returned too.
func deployed(stored client.Object, manifest fields) (after fields, kept []fieldmanager.Kept, err error) {
	if after, err = applied(stored, manifest); err != nil {
		return nil, nil, err
	}
	managers := fieldmanager.Of(stored, requiredField(textAt(manifest, "kind"))...)
	if managers == nil {
		return after, nil, nil
	}
	before, err := storedFields(stored)
	if err != nil {
		return nil, nil, err
	}
	after, kept = managers.Keep(before, manifest, after)
	return after, kept, nil
}

func keptNotes(kept []fieldmanager.Kept) (notes []string) {
	for kept = slices.Clone(kept); len(kept) > 0; {
		// The entries of one list share a note, because there may be a thousand.
		first, entries := kept[0], []string{}
		kept = slices.DeleteFunc(kept, func(k fieldmanager.Kept) bool {
			same := k.Path == first.Path && k.Removed == first.Removed && slices.Equal(k.Owners, first.Owners)
			if same {
				entries = append(entries, k.Entry)
			}
			return same
		})
		notes = append(notes, keptNote(first, entries))
	}
	return notes
}

func keptNote(k fieldmanager.Kept, entries []string) string {
	why := "no applied manifest had it"
	if len(k.Owners) == 1 {
		why = "the field manager " + k.Owners[0] + " owns it"
	} else if len(k.Owners) > 1 {
		why = "the field managers " + strings.Join(k.Owners, " and ") + " own it"
	}
	if k.Entry == "" {
		return fmt.Sprintf("%s stays although the manifest lacks it, because %s; give the field a value in the manifest, or remove it with kubectl edit", k.Path, why)
	}
	advice := "remove the entry with kubectl edit"
	if !k.Removed {
		// The entry may be an owner's approval or denial, whose removal would end a token or revive one.
		advice = "ask the entry's author before you remove it with kubectl edit"
	}
	return fmt.Sprintf("in %s, %s stays although the manifest lacks it, because %s; %s", k.Path, firstOf(entries), why, advice)
}

func (p *preview) warnOfKept(object string, kept []fieldmanager.Kept) {
	for _, note := range keptNotes(kept) {
		p.env.Log.Warnf("%s: %s", object, note)
	}
}
