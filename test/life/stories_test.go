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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A story is what a user does after creating a Subscription. The provider catches up after each step.
type story struct {
	steps []func(*world) bool
	// needs changes a setup so that it suits the story. It may be nil.
	needs func(*setup)
	// patched is true if the first step edits the spec in the cluster alone.
	patched bool
}

func tell(steps ...func(*world) bool) story { return story{steps: steps} }

func (s story) with(needs func(*setup)) story { s.needs = needs; return s }

func afterEmergency(step func(*world) bool) story {
	return story{steps: []func(*world) bool{(*world).revokeInEmergency, step}, patched: true}
}

func withSecrets(w *world) bool    { return w.rebuildWith(true) }
func withoutSecrets(w *world) bool { return w.rebuildWith(false) }
func withOverlap(s *setup)         { s.Overlap = true }

var stories = map[string]story{
	"Create":               tell(),
	"Rotate":               tell((*world).rotate),
	"RotateAndRevoke":      tell((*world).rotate, (*world).revoke),
	"Overlap":              tell((*world).rotate).with(withOverlap),
	"EndOfOverlap":         tell((*world).rotate, (*world).wait).with(withOverlap),
	"ChangePlan":           tell((*world).changePlan),
	"Revoke":               tell((*world).revoke),
	"RevertPlan":           tell((*world).changePlan, (*world).revertEdit),
	"RevertToken":          tell((*world).rotate, (*world).revertEdit),
	"RevertAndAllow":       tell((*world).rotate, (*world).revertAndAllowReplacement),
	"ReplaceAndRotate":     tell((*world).replaceManifests, (*world).rotate),
	"RenameAPI":            tell((*world).renameAPI).with(func(s *setup) { s.API = byReference }),
	"ReplacePlan":          tell((*world).replacePlan, (*world).subscribeAnew).with(func(s *setup) { s.Plan = byReference }),
	"Rebuild":              tell(withSecrets),
	"RebuildAndRevoke":     tell(withSecrets, (*world).revoke),
	"RebuildInOverlap":     tell((*world).rotate, withSecrets, (*world).wait).with(withOverlap),
	"BareRebuild":          tell(withoutSecrets),
	"BareRebuildAndRevoke": tell(withoutSecrets, (*world).revoke),
	"PruneAPI":             tell((*world).deleteAPIAndApplyAgain),
	"RemoveOneOfTwoAPIs":   tell((*world).removeOneOfTwoAPIs).with(func(s *setup) { s.API = byController }),
	"RenameExportedAPI":    tell((*world).renameAPIWithExternalName),
	"RenameExported":       tell((*world).renameWithExternalName),
	"RenameSecret":         tell((*world).renameConnectionSecret),
	"EmergencyAndRename":   afterEmergency((*world).rename),
	"EmergencyAndRebuild":  afterEmergency(withSecrets),
}

func (w *world) revoke() bool {
	w.giveCause()
	w.edit(setRevoked, w.consumers[0])
	return true
}

func setRevoked(o object) {
	asSubscription(o).Spec.ForProvider.Status = new(v1alpha1.SubscriptionRevoked)
}

// revertAndAllowReplacement is one commit that follows both halves of the advice of LegacyGateway.
func (w *world) revertAndAllowReplacement() bool {
	w.revertEdit()
	w.allowDowntime()
	return true
}

func (w *world) allowDowntime() {
	w.commit(w.consumers[0], func(o object) { asSubscription(o).Spec.ReplacementPolicy = v1alpha1.ReplaceAllowDowntime })
}

// renameAPI deletes the RestApi and creates its successor, as Crossplane does for a renamed entry of a Composition.
func (w *world) renameAPI() bool {
	c := w.consumers[0]
	w.deleteAPI(c, false)
	c.api, c.apiName = "renamed", "renamed"
	w.applyAPIAgain(c)
	w.commit(c, func(o object) { w.nameAPI(o, c) })
	return true
}

// successorPlan sorts after the plan that it replaces.
const successorPlan = "Copper"

// replacePlan gives the first plan a successor with the same label. The deleted plan waits for its subscribers.
func (w *world) replacePlan() bool {
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), &v1alpha1.SubscriptionPlan{ObjectMeta: w.selectable(strings.ToLower(plans[0]), "")}))
	w.deployPlan(successorPlan, plans[0])
	return true
}

// subscribeAnew deletes the Subscription, and then creates one on the successor of its plan.
func (w *world) subscribeAnew() bool {
	c := w.consumers[0]
	old := w.get(c)
	w.giveCause()
	c.git.SetName(w.newName(c.api))
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), old))
	w.awaitGone(old)
	if w.Plan == byReference {
		w.namePlan(c.git, successorPlan)
	}
	meta.RemoveAnnotations(c.git, meta.AnnotationKeyExternalName)
	w.applyGit()
	return true
}
