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
	"flag"
	"fmt"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// TestLife runs its lives in batches, so that a slice of the nightly tier can select some. The lives of
// Commits are those of a whole repository.
//
// contract: A3, A14, S27, S47, S50, S53, Y7, Y13
func TestLife(t *testing.T) {
	for batch := range nightly.Else[uint64](10, 1) {
		t.Run(fmt.Sprint("Batch", batch), func(t *testing.T) {
			spectest.Runs(t, nightly.Else(200, 50))
			shiftSeed(t, batch<<32)
			rapid.Check(t, live)
		})
	}
	t.Run("Commits", func(t *testing.T) {
		spectest.Runs(t, nightly.Else(600, 30))
		rapid.Check(t, liveByCommits)
	})
}

// shiftSeed adds an offset to RAPID_SEED until the test ends.
func shiftSeed(t *testing.T, offset uint64) {
	t.Helper()
	f := flag.Lookup("rapid.seed")
	if f.DefValue == "0" || f.Value.String() != f.DefValue {
		// The seed 0 asks for random lives, and -rapid.seed repeats a failed life.
		return
	}
	seed, err := strconv.ParseUint(f.DefValue, 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Value.Set(strconv.FormatUint(seed+offset, 10)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Value.Set(f.DefValue) })
}

func live(t *rapid.T) {
	w := newWorld(t, drawSetup(t))
	all := map[string]func(*rapid.T){"": func(*rapid.T) { w.judge() }}
	for name, step := range steps {
		all[name] = func(t *rapid.T) {
			if !step(w) {
				t.Skip("the step does not apply")
			}
		}
	}
	t.Repeat(all)
}

// TestShortLives keeps lives that once failed, because fifty random lives need not meet them again. Each
// runs several times, with other choices within its steps.
//
// contract: A3, R17, S27, S47, S50, S53, Y7, Y13
func TestShortLives(t *testing.T) {
	const stalled, suspend, sync = "withdraw while Crossplane is stalled", "suspend or resume", "apply the manifest again"
	const report, unrelated, recreate = "report the latest value", "report an unrelated value", "delete and create again in an outage"
	editOfAPI := []string{"edit the API in vain", "rotate", "lose the API's status", "rebuild from Git", "apply the API's edit"}
	for name, life := range map[string]struct {
		setup setup
		steps []string
	}{
		"Imported":                         {setup{Imported: true}, []string{"only observe", report, "upgrade", "manage all"}},
		"ImportedOwnToken":                 {setup{Imported: true, Own: true}, []string{report, "rotate"}},
		"RebuildWithReport":                {setup{Exclusive: true}, []string{"stop or start", report, "rebuild from Git", "stop or start"}},
		"SharedRebuildWithReport":          {setup{}, []string{"stop or start", report, "rebuild from Git", "stop or start"}},
		"RebuildWithOverwrittenToken":      {setup{Legacy: true}, []string{"add a rival", overwrite, "rebuild from Git"}},
		"RebuildKeyWithReport":             {setup{Keys: true}, []string{"stop or start", report, "rebuild from Git", "stop or start"}},
		"Restore":                          {setup{}, []string{report, "restore"}},
		"RestoreLegacy":                    {setup{Legacy: true}, []string{report, "restore"}},
		"RestoreLegacyExclusive":           {setup{Legacy: true, Exclusive: true}, []string{report, "restore"}},
		"RestoreSuspended":                 {setup{}, []string{"suspend or resume", "back up", "suspend or resume", report, "restore", "suspend or resume"}},
		"RestoreSuspendedKey":              {setup{Keys: true}, []string{report, "suspend or resume", "restore"}},
		"RestoreAfterOldLeak":              {setup{}, []string{report, "suspend or resume", "back up", "restore"}},
		"RestoreSecrets":                   {setup{}, []string{report, "restore the Secrets", "delete at the gateway"}},
		"RestoreLegacyGateway":             {setup{Legacy: true}, []string{report, "restore the gateway"}},
		"RestoreGatewayIntoOverlap":        {setup{Overlap: true}, []string{"rotate", "back up", "wait", report, "restore the gateway"}},
		"OldTokenBackDuringOverlap":        {setup{Own: true, Overlap: true}, []string{"rotate", report, "restore the Secrets"}},
		"DeletedSubscriptionComesBack":     {setup{Own: true}, []string{report, "restore the Secrets", "delete at the gateway", "restore the gateway"}},
		"SecretFromBeforeARecreate":        {setup{}, []string{report, "restore", "delete at the gateway", "restore the Secrets"}},
		"RefusedTakeover":                  {setup{Legacy: true, Replacement: v1alpha1.ReplaceZeroDowntime}, []string{"rotate", "restore", report}},
		"ObserverAfterGatewayRestore":      {setup{}, []string{"rotate", "only observe", "restore the gateway"}},
		"ObserverOfKeyAfterGatewayRestore": {setup{Keys: true}, []string{"rotate", "only observe", "restore the gateway"}},
		"ObserverWithARenamedSecret":       {setup{Keys: true}, []string{"only observe", renameSecret, "delete at the gateway", "forbid Delete"}},
		"RenamedImportIsRebuilt":           {setup{Imported: true}, []string{"rename", "rebuild from Git"}},
		"ObserverWhoseSelectorIsRefused":   {setup{Keys: true, API: byLabels}, []string{"only observe", "edit the API in vain", "rebuild from Git", "wipe the gateway"}},
		"RestoredObserver":                 {setup{}, []string{"only observe", "back up", "manage all", "rotate", "restore"}},

		"ResumeWhileOverlapIsClosed":          {setup{Own: true, Overlap: true}, []string{"rotate", report, "back up", "expire or extend", "restore the Secrets", "expire or extend"}},
		"ObserverLosesAnOverlap":              {setup{Overlap: true}, []string{"rotate", "only observe", "wipe the gateway"}},
		"GatewayRestoredTwice":                {setup{}, []string{"rotate", "restore the gateway", "restore the gateway"}},
		"ObserverWithRestoredSecret":          {setup{}, []string{"rotate", "only observe", "restore the Secrets"}},
		"ObserverWithRestoredOwnSecret":       {setup{Own: true}, []string{"rotate", "only observe", "restore the Secrets"}},
		"LegacyObserverWithRestoredOwnSecret": {setup{Legacy: true, Own: true}, []string{"rotate", "only observe", "restore the Secrets", "restart"}},
		"LegacyObserverWithRestoredSecret":    {setup{Legacy: true}, []string{"rotate", "only observe", "restore the Secrets", "restart"}},
		"ObserverWithLateRotation":            {setup{}, []string{"rotate", "only observe", "rotate", "restore the Secrets"}},
		"TokenOfALeftOverlap":                 {setup{Exclusive: true, Own: true, Overlap: true, Imported: true}, []string{"manage all", "rotate", "rebuild from Git", report}},
		"OldTokenBesideALeftOverlap":          {setup{Own: true, Overlap: true, Imported: true}, []string{"manage all", "rotate", "rebuild from Git", "report the first value"}},
		"UnrelatedReport":                     {setup{Legacy: true, Own: true, Unpublished: true}, []string{"restart", "label the Secrets", unrelated}},
		"TokenThatWasNeverApplied":            {setup{Legacy: true, Own: true, Replacement: v1alpha1.ReplaceNever}, []string{"rotate", report}},
		"UnpublishedTokenThatWasNeverApplied": {setup{Legacy: true, Own: true, Unpublished: true, Replacement: v1alpha1.ReplaceNever}, []string{"rotate", report}},
		"OldTokenBehindATakenValue":           {setup{Legacy: true, Own: true, Unpublished: true, Replacement: v1alpha1.ReplaceNever}, []string{"choose a taken value", "restart", "report the first value"}},
		"UnappliedEdit":                       {setup{Exclusive: true}, editOfAPI},
		"UnappliedEditOfParent":               {setup{Keys: true, API: byReference}, editOfAPI},
		"TakenKeyValue":                       {setup{Keys: true, Own: true}, []string{"choose a taken value"}},
		"HurriedOwnKey":                       {setup{Keys: true, Own: true}, []string{"hurry", "hurry", "hurry"}},
		"HurriedOverlap":                      {setup{Keys: true, Overlap: true}, []string{"hurry", "hurry", "fail a write", "hurry"}},
		"StrangerInBurst":                     {setup{Legacy: true}, []string{"lose a create in a burst", "delete at the gateway"}},
		"StrangerIsNoSuccessor":               {setup{Legacy: true, Exclusive: true, Replacement: v1alpha1.ReplaceZeroDowntime}, []string{"lose a create in a burst"}},
		"RenameAndRebuildBesideAStranger":     {setup{Legacy: true, Exclusive: true}, []string{"add an unowned subscription", "rename", "rebuild from Git"}},
		"TakeoverWithoutDelete":               {setup{Legacy: true, Exclusive: true}, []string{"forbid Delete", "back up", "manage all", report, "restore"}},
		"FaultInOverlap":                      {setup{Legacy: true, Overlap: true, Replacement: v1alpha1.ReplaceZeroDowntime}, []string{"rotate", "fail a write", report}},
		"AdoptionWithRestoredSecret":          {setup{Legacy: true, Own: true, Replacement: v1alpha1.ReplaceNever}, []string{"rotate", "back up", "delete at the gateway", "restore"}},
		"RestoreAfterWipe":                    {setup{Keys: true}, []string{"wipe the gateway", "back up", report, "suspend or resume", "restore"}},
		"LeakedKeyComesBackDuringAProblem":    {setup{Keys: true, Own: true}, []string{"report the first value", "idle", "restore the gateway"}},
		"LeakedKeyComesBackWithoutDelete":     {setup{Keys: true, Own: true}, []string{report, "forbid Delete", "restore the gateway"}},
		"ReportWithTheOldTokenRestored":       {setup{Overlap: true}, []string{"rotate", "restore the Secrets", "suspend or resume", unrelated}},
		"UnownedHolderComesBack":              {setup{Own: true}, []string{"add an unowned subscription", "choose a taken value", "back up", report, "restore the gateway while the provider is down"}},
		"RestoredGatewayUnseen":               {setup{}, []string{"rotate", "restore the gateway while the provider is down"}},
		"LeakOfAKeyThatCannotBeImported":      {setup{Keys: true, Own: true, Imported: true}, []string{report, "choose a taken value", "manage all"}},
		"TeamWithdraws":                       {setup{Legacy: true}, []string{stalled, "restart", "rotate", "let Crossplane catch up"}},
		"TeamWithdrawsKey":                    {setup{Keys: true}, []string{"stop or start", stalled, "stop or start", "restore the gateway"}},
		"DeletedWithAnOpenLeak":               {setup{}, []string{recreate}},
		"DeletedWithALeakedOwnToken":          {setup{Own: true}, []string{recreate}},
		"DeletedWithALeakedOwnKey":            {setup{Keys: true, Own: true}, []string{recreate}},
		"RebuildByAReplacedID":                {setup{Legacy: true, ExternalRefID: true}, []string{renameImport, report, "rebuild from Git", report}},
		"SuccessorIsRenamed":                  {setup{Own: true}, []string{recreate, "rename"}},
		"SuccessorOfKeyIsRenamed":             {setup{Keys: true, Own: true}, []string{recreate, "rename"}},
		"PredecessorComesBack":                {setup{Own: true, Shared: true, Exclusive: true, Imported: true}, []string{recreate, "wait", "restore the gateway"}},
		"PredecessorComesBackAfterACheck":     {setup{Own: true}, []string{"add a rival", recreate, "restore the gateway"}},
		"LeakInARestoredSuspension":           {setup{Own: true}, []string{suspend, "back up", suspend, suspend, report, "restore the gateway", "idle"}},
		"ImportAfterDataLoss":                 {setup{Legacy: true, Imported: true}, []string{"manage all", "wipe the gateway", sync, "wipe the gateway", sync, suspend}},
		"FormerIDComesBack":                   {setup{Legacy: true, Imported: true}, []string{"manage all", "delete at the gateway", sync, "restore the gateway", suspend}},
		"FormerIDComesBackWithALeak":          {setup{Legacy: true, Own: true, Imported: true}, []string{"delete at the gateway", report, "restore the gateway"}},
		"FormerIDComesBackToAnObserver":       {setup{Legacy: true, Own: true, Imported: true}, []string{"manage all", "delete at the gateway", "only observe", sync, "restore the gateway while the provider is down", suspend}},
		"ReportDuringAnIgnoredRotation":       {setup{Legacy: true, Own: true, Imported: true}, []string{"manage all", "add a rival", "rotate", unrelated}},
		"LeakedTokenBackInItsSecret":          {setup{Own: true, Shared: true}, []string{report, "rotate", "revert the Secret", "delete at the gateway"}},
	} {
		t.Run(name, func(t *testing.T) {
			spectest.Runs(t, 5)
			rapid.Check(t, func(t *rapid.T) {
				w := newWorld(t, life.setup)
				for _, step := range life.steps {
					t.Logf("step: %s", step)
					switch step {
					case "report the first value":
						w.report(w.values[0])
					case overwrite:
						w.overwritePublished()
					default:
						steps[step](w)
					}
					w.judge()
				}
			})
		})
	}
}
