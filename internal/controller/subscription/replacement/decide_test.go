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

package replacement

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
)

func drawReplacementFacts(t *rapid.T) replacementFacts {
	flag := func(name string) bool { return rapid.Bool().Draw(t, name) }
	f := replacementFacts{
		UpdatesOnlyStatus: flag("legacy"), Wanted: flag("wanted"), Allowed: flag("allowed"), Blocked: flag("blocked"),
		AllowDowntime: flag("downtime"), PlanRestoredRecently: flag("restored"),
		Token: spectest.OneOf(t, "token", token.Unmanaged, token.Applied, token.Changed, token.Unknown, token.Missing), TokenUnverifiable: flag("tried"),
		Gone: spectest.OneOf(t, "gone", false, false, true), HasSentToken: flag("sent"),
		Create: spectest.OneOf(t, "create", createNone, createNone, createNone, createUnanswered, createFound, createOver),
		Phase:  spectest.OneOf(t, "phase", "", "", v1alpha1.ReplacementPropagating, v1alpha1.ReplacementRetiring, v1alpha1.ReplacementBridging, v1alpha1.ReplacementRotating),
	}
	f.MayChangeID = flag("mayChangeID")
	f.DeletesFirst = f.Create != createNone && flag("deletesFirst")
	if !f.Gone {
		f.StatusDiffers, f.PlanDiffers = flag("status"), flag("plan")
		f.MustRevoke = f.StatusDiffers && flag("revoke")
	}
	if f.Phase != "" {
		f.Published = token.Unpublished(f.Phase) && f.HasSentToken && flag("published")
		f.Due, f.SecondGone = flag("due"), flag("secondGone")
		f.TokenLost, f.JustPublished = f.Token == token.Changed && flag("lost"), flag("justPublished")
		f.SecondStatusDiffers, f.SecondPlanDiffers = !f.SecondGone && flag("secondStatus"), !f.SecondGone && flag("secondPlan")
	}
	return f
}

// No facts lead to a step that delays a revocation, exceeds the policy or drops the published token.
//
// contract: S37, S38, S40
func TestDecideReplacement(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 50 {
			f := drawReplacementFacts(t)
			got := decideReplacement(f)
			leavesToUpdate := got == stepNone || got == stepAwaitOverlap || got == stepKeepsID || refusalOf(got) != nil
			overlapRuns := f.Phase != "" && !token.Unpublished(f.Phase) && !f.Due && !f.SecondGone
			for rule, broken := range map[string]bool{
				"a revocation goes first":                   f.MustRevoke && got != stepStatus && !leavesToUpdate,
				"the second subscription gets the status":   f.SecondStatusDiffers && got != stepStatus && got != stepDeleteSecond,
				"a create needs the management policies":    got == stepCreate && !f.Allowed,
				"the spec has to ask for a create":          got == stepCreate && !f.Wanted,
				"only AllowDowntime keeps the token":        got == stepCreate && f.Token == token.Applied && !f.AllowDowntime,
				"a blocked spec is not sent":                f.Blocked && (got == stepCreate || got == stepPlan),
				"one create is pending at a time":           got == stepCreate && f.Create != createNone,
				"the router gets its time":                  got == stepPublish && (!f.Due && !f.Published || !f.HasSentToken),
				"a publication is finished":                 f.Published && !f.SecondGone && f.Create == createNone && got != stepPublish && got != stepStatus,
				"the published token is not deleted":        got == stepDeleteSecond && f.bridging() && !f.Gone,
				"an overlap is not cut short":               got == stepDeleteSecond && f.Phase == v1alpha1.ReplacementRetiring && !f.Due && !f.Gone && !f.SecondGone,
				"a lost token ends no overlap":              f.TokenLost && overlapRuns && (got == stepCreate || got == stepRotateOwned),
				"only a known token moves":                  got == stepMoveToken && !f.SecondGone && f.Token != token.Applied,
				"a legacy gateway gets no in-place step":    f.UpdatesOnlyStatus && (got == stepMoveToken || got == stepRotateOwned || got == stepPlan),
				"a create that may still land is not ended": got == stepForgetCreate && f.Create == createUnanswered,
			} {
				if broken {
					t.Fatalf("%s, but the step is %q for %+v", rule, got, f)
				}
			}
		}
	})
}
