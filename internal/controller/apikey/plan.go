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

package apikey

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

var _ writeplan.Planner[apiKey] = (*external)(nil)

// Plan implements writeplan.Planner.
func (e *external) Plan(_ apiKey) writeplan.Plan {
	s := e.next
	p := writeplan.Plan{ID: s.id.Name, Key: &writeplan.Key{Parent: s.id.Parent, DeletesFirst: !s.sendsValueFirst && e.cr.Spec.Rotation == nil, MaySwap: s.sendsValueFirst}}
	if key := s.keys.current(); key != nil {
		p.ID = key.Name
	}
	creates := !s.exists && s.name != "" && e.Policies.ShouldCreate()
	switch {
	case creates:
		p.Steps = []writeplan.Step{{Action: writeplan.Create, Reason: writeplan.Missing}}
	case s.reason == "" && s.keys.isNew && s.keys.unpublished && s.keys.desired != nil && !meta.WasDeleted(e.cr):
		// After a revert during an overlap the gateway needs no write, but the Secret's readers get another key.
		p.Steps = []writeplan.Step{{
			Action: writeplan.Update, Reason: writeplan.Differs, Changes: []writeplan.Change{writeplan.Secret(translate.APIKeyFieldValue)},
			Notes: []string{"the gateway has this value already, so only the connection Secret changes"},
		}}
	case s.reason == "":
	case meta.WasDeleted(e.cr):
		p.Steps = []writeplan.Step{{Action: writeplan.Delete, Reason: s.reason, Notes: s.nearMiss.Notes()}}
	case e.Policies.ShouldUpdate():
		p.Steps = []writeplan.Step{describe(e.cr, s)}
	}
	if s.leaving && len(p.Steps) > 0 && len(translate.WithoutPlaceholders(s.location.keys)) > 0 {
		p.Leaves = names(s.location.keys)
	}
	p.Resumes = len(p.Steps) > 0 && e.revives(s)
	if s.reason == writeplan.Leaked {
		e.describeLeak(&p, s)
	}
	if creates || s.createFollows || len(p.Steps) > 0 && slices.Contains(s.differences, translate.APIKeyFieldValue) {
		after := e.cr.DeepCopy()
		after.Status.AtProvider = v1alpha1.ApiKeyObservation{ID: s.id.Name, ParentKind: string(s.id.Parent.Kind), ParentID: s.id.Parent.Handle, Endpoint: e.Target.Endpoint}
		// Ready may still say that the key was deleted, and the preview of an LlmProxy would act on that.
		after.Status.Conditions = nil
		p.Result = &writeplan.Result{Resource: after, Takes: []writeplan.Unique{{Field: "parent and name", Value: s.id.Parent.Path() + "/" + s.id.Name}}}
	}
	return p
}

// revives reports whether a step sends the resource's former value, which the gateway refuses now.
func (e *external) revives(s step) bool {
	hadKey := s.exists || s.baseline.ID != "" || e.cr.Status.Deployed
	sendsFormerValue := s.name != "" && !s.keys.isNew && !hasLeaked(e.cr, s.value.secret)
	return hadKey && sendsFormerValue && !slices.ContainsFunc(s.keys.all(), worksAt(e.Now()))
}

// describeLeak adds to a plan what is left once a step has deleted the leaked keys.
func (e *external) describeLeak(p *writeplan.Plan, s step) {
	left := slices.DeleteFunc(slices.Clone(s.keys.all()), func(k gateway.APIKey) bool { return slices.Contains(s.remove, k.Name) })
	p.EndsLeak, p.Key.Closes = true, len(left) == 0 && !s.createFollows
	problem := s.value.problem
	if s.value.leaked != "" {
		// The value's own problem describes the keys before the step.
		problem = e.ownValueLeaked(e.cr.Spec.ForProvider.APIKeySecretRef.Name, left)
	}
	if problem != nil && !e.suspended() {
		p.Result = &writeplan.Result{Resource: e.cr.DeepCopy(), Problem: &writeplan.Problem{Reason: problem.Reason, Message: problem.Message}}
	}
}

var deletionNotes = map[writeplan.Reason]string{
	writeplan.Suspended:    "the gateway cannot suspend a key; it returns with the same value when spec.suspended is removed",
	writeplan.Expired:      "its expiry time has passed, and the gateway accepts no expiry in the past",
	writeplan.OverlapEnded: "the overlap ends, so the old value stops working",
	writeplan.Leaked:       "a value has leaked, so it stops working",
}

// describe says what Update does with a step.
func describe(cr apiKey, s step) writeplan.Step {
	if note, deletes := deletionNotes[s.reason]; deletes {
		return writeplan.Step{Action: writeplan.Delete, Reason: s.reason, Notes: []string{note}}
	}
	update := writeplan.Step{Action: writeplan.Update, Reason: s.reason}
	if slices.Contains(s.differences, translate.APIKeyFieldValue) {
		update.Changes = append(update.Changes, writeplan.Secret(translate.APIKeyFieldValue))
	}
	if slices.Contains(s.differences, translate.APIKeyFieldExpiry) {
		issued := s.record.IssuedAt
		if at := cr.Status.AtProvider.IssuedAt; s.shortens && at != nil {
			issued = at.Time // The step has an old key's record, and status the current key's expiry.
		}
		expiry := statusTime(translate.APIKeyExpiry(cr.Spec.ForProvider, issued))
		update.Changes = append(update.Changes, writeplan.Field(translate.APIKeyFieldExpiry, cr.Status.AtProvider.ExpiresAt, expiry))
	}
	if s.leaving {
		update.Notes = []string{writeplan.FollowsNote}
	}
	if s.rewrites != nil || slices.Contains(s.differences, translate.APIKeyFieldRecord) {
		update.Notes = []string{writeplan.OwnerNote}
	}
	return update
}
