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
	"cmp"
	"context"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// compare copies the observed object into status, and finds out whether the object needs an update.
func (e *external[M, O, D]) compare(ctx context.Context, mg M, o observation[M, O], origin v1alpha1.Origin) (step[M, O, D], error) {
	mayUpdate := e.Policies.ShouldUpdate()
	in := e.input(mg, o, origin)
	in.Enforced = mayUpdate
	if !mayUpdate {
		// Without the management policy Update the owner annotation cannot be written, so do not report it
		// as drift.
		in.Owner = o.identity.Owner
	}
	desired, err := e.desired(ctx, mg, in)
	if err != nil {
		if _, hasConsumers := any(mg).(v1alpha1.KeyParent); hasConsumers && o.action == manage {
			// Connection Secrets follow what the gateway has, which status lacks after a restore or a lost response.
			e.showObject(mg, o, origin)
		}
		return step[M, O, D]{}, err
	}

	drifted := conditions.WasApplied(mg) && conditions.WasWritten(e.def.Status(mg).UpdatedAt, conditions.Seconds(o.identity.UpdatedAt))
	e.showObject(mg, o, origin)
	differences, err := e.adapter.Diff(desired.State, o.object)
	if err != nil {
		return step[M, O, D]{}, err
	}
	if len(differences) == 0 && e.resendsUndeploy(mg, o) {
		differences = []string{"spec.deploymentState"}
	}
	s := step[M, O, D]{observation: o, desired: desired, differences: differences, origin: origin}
	status := e.def.Status(mg).Conditions

	if !mayUpdate {
		drift := slices.Concat(differences, asDifferences(e.inheritedUnknownFields(mg, o, origin)))
		// Only a write sets the annotation that lists the managed opt-in fields. This resource never
		// updates, so that annotation is not drift.
		drift = slices.DeleteFunc(drift, func(path string) bool { return path == translate.FieldsAnnotationPath })
		conditions.Set(mg, xpv2.Available(), conditions.Drifted(drift))
		if len(drift) > 0 {
			conditions.Drop(status, v1alpha1.TypeApplied)
			return s, nil
		}
		note, problem := e.assess(ctx, mg, desired, o.object)
		if problem != nil && problem.Reason == v1alpha1.ReasonRouteConflict {
			// Without the management policy Update, Ready says only that the object exists. Report the
			// route conflict in Applied, because it affects the object's callers.
			conditions.Set(mg, conditions.NotApplied(problem.Reason, problem.Message))
			return s, nil
		}
		conditions.Set(mg, desired.applied(note))
		return s, nil
	}

	conditions.Drop(status, v1alpha1.TypeDrifted)
	if len(differences) == 0 {
		e.Contests.Settled()
		e.reportApplied(ctx, mg, desired, o.object)
		// The provider may have died between an update and the pruning that follows it.
		return s, desired.pruneCompanions(ctx)
	}
	if err := e.checkErasure(mg, o, origin); err != nil {
		return step[M, O, D]{}, err
	}
	if err := e.validate(ctx, mg, desired, o.object); err != nil {
		return step[M, O, D]{}, err
	}
	if e.Contests.FieldsPaused(mg.GetGeneration(), desired.contestKey(differences), e.Now()) {
		return step[M, O, D]{}, rules.Contested(conditions.Contested(differences))
	}
	if drifted {
		e.Recorder.Event(mg, events.Drifted(differences))
	}
	return s, nil
}

// desired is the adapter's Desired, with the problem of an invalid annotation delete-credentials. No CRD can
// validate an annotation.
func (e *external[M, O, D]) desired(ctx context.Context, mg M, in Input[O]) (Desired[D], error) {
	desired, err := e.adapter.Desired(ctx, mg, in)
	if invalid := withdrawal.CheckDeleteCredentials(mg); invalid != nil && e.parent(in.Handle).Kind.HasCredentials() {
		desired.Unresolved = rules.Problemf(v1alpha1.ReasonRefused, "%v", invalid).Final()
	}
	return desired, err
}

func (e *external[M, O, D]) input(mg M, o observation[M, O], origin v1alpha1.Origin) Input[O] {
	b := e.scheme.baseline(mg, o, o.identity)
	return Input[O]{Handle: o.key, Owner: b.Owner, Observed: o.object, Origin: origin}
}

func (e *external[M, O, D]) provenance(o observation[M, O], origin v1alpha1.Origin) Provenance {
	return Provenance{Endpoint: o.gateway.Endpoint, GatewayID: o.gateway.GatewayID, Origin: origin, CreatedAt: o.identity.CreatedAt}
}

// showObject fills status from the observed object.
func (e *external[M, O, D]) showObject(mg M, o observation[M, O], origin v1alpha1.Origin) {
	e.showRead(mg, o, origin)
	status := e.def.Status(mg)
	if status.RefusedID != nil {
		*status.RefusedID = ""
	}
	*status.Deployed = o.baseline != nil || o.action != watch
	if !*status.Deployed {
		return
	}
	// The baseline annotation now proves ownership, so status.createAttempt is no longer needed.
	*status.CreateAttempt = nil
	e.memory.lastOwners.Set(mg.GetUID(), ownerindex.Object{ID: o.identity.ID, Endpoint: o.gateway.Endpoint})
	if !e.Confirming { // Right after a create, the cache may not show the baseline yet.
		e.memory.reservations.ReleaseAll(mg.GetUID())
	}
}

// reportApplied sets the conditions of a resource whose object needs no further update.
func (e *external[M, O, D]) reportApplied(ctx context.Context, mg M, desired Desired[D], object *O) {
	*scheduling.Recall[postponement](e.Memory) = postponement{}
	conditions.Drop(e.def.Status(mg).Conditions, v1alpha1.TypeDrifted, v1alpha1.TypeContested)
	note, problem := e.assess(ctx, mg, desired, object)
	if problem = cmp.Or(problem, desired.Unresolved, desired.Unusable); problem != nil {
		problem.SetConditions(mg)
		return
	}
	conditions.Set(mg, desired.applied(note), xpv2.Available())
}

func (d Desired[D]) applied(note string) xpv2.Condition {
	c := conditions.Applied(note)
	c.Reason = cmp.Or(d.NoteReason, c.Reason)
	return c
}

func (e *external[M, O, D]) assess(ctx context.Context, mg M, desired Desired[D], object *O) (note string, problem *rules.Problem) {
	if a, ok := e.adapter.(Assessor[M, O, D]); ok {
		note, problem = a.Assess(ctx, mg, desired.State, object)
	}
	notes := desired.Notes
	if note != "" {
		notes = append(slices.Clip(notes), note)
	}
	if artifact, ok := any(desired.State).(interface{ AnySpec() gateway.AnySpec }); ok {
		notes = slices.Concat(notes, specnote.Texts(specnote.Of(artifact.AnySpec())))
	}
	if unknown := e.unknownFields(mg, object); len(unknown) > 0 {
		notes = append(slices.Clip(notes), unknownFieldsNote(unknown))
	}
	return strings.Join(notes, "; "), cmp.Or(problem, assessBackend(&desired.State))
}

func (e *external[M, O, D]) validate(ctx context.Context, mg M, desired Desired[D], object *O) error {
	if p := checkBackend(&desired.State, object); p != nil {
		return p
	}
	if v, ok := e.adapter.(Validator[M, O, D]); ok {
		return v.Validate(ctx, mg, desired.State, object)
	}
	return nil
}
