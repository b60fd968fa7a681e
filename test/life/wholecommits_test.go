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
	"net/http"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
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
	// twice gives the callers' API a neighbour.
	twice := func(apis []castAPI) []castAPI { return append(apis, castAPI{Keys: apis[0].Keys}) }
	merged := []fixedCommit{commitOf(revertedSettled, pruneAlone, api, otherAPI, first)}
	movedLater := []fixedCommit{commitOf(stays, pruneAlone, api), commitOf(revertedSettled, otherAPI, first)}
	for name, story := range map[string]struct {
		apis    []castAPI
		commits []fixedCommit
	}{
		"PrunedAPIWithAnImport":           {withTokens(created, imported), []fixedCommit{commitOf(revertedSettled, pruneAlone, api)}},
		"PrunedAPIWithAHandMadeKey":       {withKeys(created, byHand), []fixedCommit{commitOf(revertedSettled, pruneAlone, api)}},
		"PrunedAPIIsRevertedAtOnce":       {withTokens(created, byHand), []fixedCommit{commitOf(revertedAtOnce, pruneAlone, api)}},
		"RenamedAPI":                      {withTokens(created, imported, byHand), []fixedCommit{commitOf(revertedSettled, renameSameTitle, api)}},
		"RetitledAPI":                     {withTokens(created, imported, byHand), []fixedCommit{commitOf(revertedSettled, retitle, api)}},
		"RetitledAPIWithKeys":             {withKeys(created, byHand), []fixedCommit{commitOf(revertedSettled, retitle, api)}},
		"SuspendedImport":                 {withTokens(imported), []fixedCommit{commitOf(revertedSettled, suspendCaller, first)}},
		"ExpiredImportGetsAnotherYear":    {withTokens(imported), []fixedCommit{commitOf(revertedSettled, resumeCaller, first), commitOf(stays, expireCaller, first), commitOf(stays, extendCaller, first)}},
		"ExpiredTokenIsRenamed":           {withTokens(created), []fixedCommit{commitOf(stays, expireCaller, first), commitOf(stays, renameCaller, first), commitOf(stays, extendCaller, first)}},
		"ExpiredTokenIsRenewedInARename":  {withTokens(created), []fixedCommit{commitOf(stays, expireCaller, first), commitOf(stays, renameCaller, first, extendCaller, first)}},
		"RenameWithAMistake":              {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, renameSameHandle, api, unknownPolicy, api)}},
		"RenameOfAKeyWithAMistake":        {withKeys(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, renameSameHandle, api, unknownPolicy, api)}},
		"RenameWithItsSecret":             {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCallerAndSecret, first)}},
		"RenameWithItsSecretAndPlan":      {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCallerAndSecret, first, "change the plan", first)}},
		"RenameWithItsAPI":                {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCallerOnly, first, renameSameTitle, api)}},
		"RenameOfAKeyWithItsAPI":          {withKeys(created), []fixedCommit{commitOf(revertedSettled, renameCallerOnly, first, renameSameTitle, api)}},
		"RenameThatSuspends":              {withTokens(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, suspendCaller, first)}},
		"RenameThatSuspendsAKey":          {withKeys(created), []fixedCommit{commitOf(revertedSettled, renameCaller, first, suspendCaller, first)}},
		"MergedAPI":                       {twice(withTokens(created)), merged},
		"MergedAPIWithKeys":               {twice(withKeys(created)), merged},
		"MergedSoftDeletedAPI":            {twice(withTokens(created, byHand)), merged},
		"MergedSoftDeletedAPIWithKeys":    {twice(withKeys(created, byHand)), merged},
		"TokenLeavesADeletedAPI":          {twice(withTokens(created)), movedLater},
		"KeyLeavesADeletedAPI":            {twice(withKeys(created)), movedLater},
		"TokenLeavesASoftDeletedAPI":      {twice(withTokens(created, byHand)), append([]fixedCommit{commitOf(stays, renameSameHandle, api)}, movedLater...)},
		"KeyLeavesASoftDeletedAPI":        {twice(withKeys(created, byHand)), append([]fixedCommit{commitOf(stays, renameSameHandle, api)}, movedLater...)},
		"InheritedHandleIsRetitled":       {withTokens(created, byHand), []fixedCommit{commitOf(stays, renameSameTitle, api), commitOf(revertedSettled, retitleSameHandle, api)}},
		"SuspendedKeyIsRenamedWithItsAPI": {withKeys(created), []fixedCommit{commitOf(revertedSettled, renameSameTitle, api, suspendCaller, first, renameCallerAndSecret, first)}},
		"ImportIsLinkedOnlyByItsSecret":   {withTokens(imported), []fixedCommit{commitOf(stays, renameCallerOnly, first), commitOf(revertedSettled, renameCallerAndSecret, first)}},
		"LeakedTokenFollowsItsAPI":        {withTokens(castCaller{Source: importedWithValue, API: byReference}, created), []fixedCommit{commitOf(stays, "report the value", first), commitOf(stays, retitle, api)}},
		"PrunedImportWithItsPlan":         {withTokens(imported), []fixedCommit{commitOf(revertedSettled, pruneWithCallers, api, "prune a plan", "bronze")}},
		"PrunedImportIsResumed":           {withTokens(imported), []fixedCommit{commitOf(revertedSettled, pruneCaller, first), commitOf(revertedSettled, resumeCaller, first)}},
		"PrunedImport":                    {withTokens(imported), []fixedCommit{commitOf(revertedSettled, pruneCaller, first)}},
	} {
		for generation, legacy := range map[string]bool{"Legacy": true, "InPlace": false} {
			t.Run(fmt.Sprint(name, "/", generation), func(t *testing.T) {
				spectest.Runs(t, 1)
				rapid.Check(t, func(t *rapid.T) {
					r := newRepository(t, cast{Legacy: legacy, APIs: story.apis})
					for _, c := range story.commits {
						r.playFixed(c, pace{})
					}
				})
			})
		}
	}
}

// TestSecondRenameInterruptsAHandOver has the second prune arrive at each moment of the first hand-over.
//
// contract: A14
func TestSecondRenameInterruptsAHandOver(t *testing.T) {
	for _, keys := range []bool{false, true} {
		for moment := range 8 {
			t.Run(fmt.Sprint(either(keys, "Key", "Token"), moment), func(t *testing.T) {
				spectest.Runs(t, 1)
				rapid.Check(t, func(t *rapid.T) {
					r := newRepository(t, cast{Legacy: true, APIs: []castAPI{{Keys: keys, Callers: []castCaller{{Source: generated, API: byReference}}}}})
					r.playFixed(commitOf(revertedAtOnce, renameCallerTwice, "books1"), pace{BeforePrune: 4, PruneAt: moment + 1})
				})
			})
		}
	}
}

// TestRevertGivesASelectorItsOwnValueBack reverts a commit that has renamed a caller, and renamed and moved its API.
//
// contract: A14, S25
func TestRevertGivesASelectorItsOwnValueBack(t *testing.T) {
	spectest.Runs(t, 1)
	rapid.Check(t, func(t *rapid.T) {
		order := []string{v1alpha1.SubscriptionPlanKind, v1alpha1.ApiKeyKind, v1alpha1.RestApiKind, v1alpha1.SubscriptionKind}
		r := newRepository(t, cast{Legacy: true, Order: order, APIs: []castAPI{{Callers: []castCaller{{Source: importedWithValue, API: byLabels}}}}})
		r.playFixed(commitOf(revertedAtOnce, renameCaller, "books1", renameSameTitle, "books", "move the API", "books"), pace{BeforePrune: 4})
		if own := (call{by: r.callers[0], value: r.callers[0].values[0], context: "/books"}); r.answer(own) != http.StatusOK {
			r.fail("%s gets %d after the revert", own, r.answer(own))
		}
	})
}

func (r *repository) playFixed(c fixedCommit, p pace) {
	d := r.newDraft()
	for i := 0; i < len(c.changes); i += 2 {
		if name, role := c.changes[i], c.changes[i+1]; !d.apply(name, role) {
			r.t.Fatalf("%q does not apply to %s", name, role)
		}
	}
	d.play(c.fate, p)
}
