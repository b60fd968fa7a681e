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

package life

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
)

// A fixedCommit is a commit of a story. Its changes are pairs of a name and a role.
type fixedCommit struct {
	fate    fate
	changes []string
}

func commitOf(f fate, changes ...string) fixedCommit { return fixedCommit{fate: f, changes: changes} }

// TestWholeCommits keeps the commits and reverts that once failed.
//
// contract: A14
func TestWholeCommits(t *testing.T) {
	const api, first = "books", "books1"
	created, imported, byHand := castCaller{Source: generated, API: byReference}, castCaller{Source: exported, API: byReference}, castCaller{Source: handMade}
	withTokens := func(callers ...castCaller) []castAPI { return []castAPI{{Callers: callers}} }
	withKeys := func(callers ...castCaller) []castAPI { return []castAPI{{Keys: true, Callers: callers}} }
	for name, story := range map[string]struct {
		apis    []castAPI
		commits []fixedCommit
	}{
		"PrunedAPIWithAnImport":          {withTokens(created, imported), []fixedCommit{commitOf(revertedSettled, pruneAlone, api)}},
		"PrunedAPIWithAHandMadeKey":      {withKeys(created, byHand), []fixedCommit{commitOf(revertedSettled, pruneAlone, api)}},
		"PrunedAPIIsRevertedAtOnce":      {withTokens(created, byHand), []fixedCommit{commitOf(revertedAtOnce, pruneAlone, api)}},
		"RenamedAPI":                     {withTokens(created, imported, byHand), []fixedCommit{commitOf(revertedSettled, renameSameTitle, api)}},
		"RetitledAPI":                    {withTokens(created, imported, byHand), []fixedCommit{commitOf(revertedSettled, retitle, api)}},
		"RetitledAPIWithKeys":            {withKeys(created, byHand), []fixedCommit{commitOf(revertedSettled, retitle, api)}},
		"SuspendedImport":                {withTokens(imported), []fixedCommit{commitOf(revertedSettled, suspendCaller, first)}},
		"ExpiredImportGetsAnotherYear":   {withTokens(imported), []fixedCommit{commitOf(revertedSettled, resumeCaller, first), commitOf(stays, expireCaller, first), commitOf(stays, extendCaller, first)}},
		"ExpiredTokenIsRenamed":          {withTokens(created), []fixedCommit{commitOf(stays, expireCaller, first), commitOf(stays, renameCaller, first), commitOf(stays, extendCaller, first)}},
		"ExpiredTokenIsRenewedInARename": {withTokens(created), []fixedCommit{commitOf(stays, expireCaller, first), commitOf(stays, renameCaller, first, extendCaller, first)}},
		"RenameWithAMistake":             {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, renameSameHandle, api, unknownPolicy, api)}},
		"RenameOfAKeyWithAMistake":       {withKeys(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, renameSameHandle, api, unknownPolicy, api)}},
		"RenameWithItsSecret":            {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCallerAndSecret, first)}},
		"RenameWithItsAPI":               {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCallerOnly, first, renameSameTitle, api)}},
		"RenameOfAKeyWithItsAPI":         {withKeys(created), []fixedCommit{commitOf(revertedSettled, renameCallerOnly, first, renameSameTitle, api)}},
		"RenameThatSuspends":             {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, suspendCaller, first)}},
		"RenameThatSuspendsAKey":         {withKeys(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, suspendCaller, first)}},
		"PrunedImport":                   {withTokens(imported), []fixedCommit{commitOf(revertedSettled, pruneCaller, first)}},
	} {
		for generation, legacy := range map[string]bool{"Legacy": true, "InPlace": false} {
			t.Run(fmt.Sprint(name, "/", generation), func(t *testing.T) {
				spectest.Runs(t, 1)
				rapid.Check(t, func(t *rapid.T) {
					r := newRepository(t, cast{Legacy: legacy, APIs: story.apis})
					for _, c := range story.commits {
						r.playFixed(c)
					}
				})
			})
		}
	}
}

func (r *repository) playFixed(c fixedCommit) {
	d := r.newDraft()
	for i := 0; i < len(c.changes); i += 2 {
		if name, role := c.changes[i], c.changes[i+1]; !d.apply(name, role) {
			r.t.Fatalf("%q does not apply to %s", name, role)
		}
	}
	d.play(c.fate, pace{})
}
