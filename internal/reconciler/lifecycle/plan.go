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

package lifecycle

import (
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
)

// planFacts are the input of decideSteps: the action, and the result of comparing the object with the spec.
type planFacts struct {
	action   action
	deleting bool
	// differs is true if an update would change the object.
	differs, mayUpdate bool
	// acquires is true if the resource did not own the object before this reconcile. takeover is true if
	// only the provider config's ownership: Exclusive allows the adoption.
	acquires, takeover bool
}

// decideSteps returns what Create, Update or Delete has to do.
func decideSteps(f planFacts) (steps []writeplan.Step) {
	switch {
	case f.action == create:
		return []writeplan.Step{{Action: writeplan.Create, Reason: writeplan.Missing}}
	case f.action != adopt && f.action != manage:
		return nil
	case f.deleting:
		return []writeplan.Step{{Action: writeplan.Delete, Reason: writeplan.ResourceDeleted}}
	case f.takeover:
		steps = []writeplan.Step{{Action: writeplan.Adopt, Reason: writeplan.Takeover}}
	case f.action == adopt, f.acquires:
		steps = []writeplan.Step{{Action: writeplan.Adopt, Reason: writeplan.Named}}
	}
	if f.differs && f.mayUpdate {
		steps = append(steps, writeplan.Step{Action: writeplan.Update, Reason: writeplan.Differs})
	}
	return steps
}

// planned returns a step with its plan.
func (e *external[M, O, D]) planned(mg M, s step[M, O, D]) step[M, O, D] {
	s.plan = writeplan.Plan{ID: s.identity.ID, Steps: decideSteps(planFacts{
		action: s.action, deleting: meta.WasDeleted(mg), differs: len(s.differences) > 0, mayUpdate: e.Policies.ShouldUpdate() || e.restores(s.observation),
		acquires: s.baseline == nil, takeover: s.foundBy == byName && !s.inherits && !e.def.Adopts(mg),
	})}
	if s.action == create && e.def.NameField == "" {
		s.plan.ID = s.key
	}
	return s
}

// result returns the ExternalObservation that makes Crossplane call the right method for the plan. An
// adoption runs in Create, or in Update if the management policies allow no create.
func (s step[M, O, D]) result(mayCreate bool) managed.ExternalObservation {
	switch {
	case s.plan.Has(writeplan.Create), s.action == adopt && mayCreate:
		return managed.ExternalObservation{}
	case s.plan.Has(writeplan.Update), s.action == adopt:
		return managed.ExternalObservation{ResourceExists: true, ResourceLateInitialized: s.lateInitialized, Diff: strings.Join(s.differences, ", ")}
	}
	// A missing object is up to date too, so that Crossplane tries no update.
	return managed.ExternalObservation{ResourceExists: s.object != nil, ResourceUpToDate: true, ResourceLateInitialized: s.lateInitialized}
}

// Plan implements writeplan.Planner. It adds the details that only kubectl apiplatform diff needs, so that
// reconciles do not spend time on them.
func (e *external[M, O, D]) Plan(mg M) writeplan.Plan {
	s, p := e.next, e.next.plan
	writes := p.Has(writeplan.Create) || p.Has(writeplan.Update)
	if !writes && s.action != adopt {
		return p
	}
	d := Description[O]{After: s.object}
	if writes {
		d = e.adapter.Describe(mg, s.desired.State, s.object)
	}
	p.Steps = slices.Clone(p.Steps)
	last := &p.Steps[len(p.Steps)-1]
	last.Changes, last.Notes = d.Changes, e.notes(mg, s, d)

	after, _ := mg.DeepCopyObject().(M)
	e.adapter.SetAtProvider(after, d.After, e.provenance(s.observation, s.origin))
	*e.def.Status(after).Deployed = true
	p.Result = &writeplan.Result{Resource: after, Takes: []writeplan.Unique{{Field: "handle", Value: s.key}}, Document: d.Document, Artifact: d.Artifact, Problem: d.Problem}
	problem := s.desired.Unresolved
	// Without the management policy Update, Ready says only that the object exists.
	// And an undeploy is meant to make calls fail, so no gate may hold it up for that.
	undeploys := d.Artifact != nil && !d.Artifact.After.Deployed
	if problem == nil && e.Policies.ShouldUpdate() && !undeploys {
		problem = s.desired.Unusable
	}
	if problem != nil {
		p.Result.Problem = &writeplan.Problem{Reason: problem.Reason, Message: problem.Message}
	}
	if field := strings.TrimPrefix(e.def.NameField, writeplan.ForProvider); field != "" {
		if p.Result.Takes[0].Field = field; s.object != nil {
			p.Result.Frees = []writeplan.Unique{{Field: field, Value: s.identity.Name}}
		}
	}
	return p
}

func (e *external[M, O, D]) notes(mg M, s step[M, O, D], d Description[O]) (notes []string) {
	if unknown := e.unknownFields(mg, s.object); len(unknown) > 0 && s.plan.Has(writeplan.Update) {
		notes = append(notes, "the update erases fields that the spec does not set: "+strings.Join(unknown, ", "))
	}
	notes = append(notes, d.Notes...)
	newOwner := s.action == adopt || s.object != nil && e.adapter.Identify(d.After).Owner != s.identity.Owner
	if newOwner && s.plan.Steps[0].Reason != writeplan.Takeover { // The reason Takeover already implies a new owner.
		notes = append(notes, writeplan.OwnerNote)
	}
	return notes
}
