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
	"errors"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

var _ scheduling.Withdrawer[resource.ModernManaged] = (*external[resource.ModernManaged, struct{}, struct{}])(nil)

// A postponement has the time since which a withdrawal has waited for a missing object, or zero.
type postponement struct{ since time.Time }

// Withdraw implements scheduling.Withdrawer.
func (e *external[M, O, D]) Withdraw(ctx context.Context, mg M) error {
	if e.offline {
		return e.takeOffline(ctx, mg)
	}
	if w, err := e.withdrawal(ctx, mg, e.seen); w == nil {
		return err
	}
	// The withdrawal replaces the whole object, so read it again. A failed update may have been applied,
	// and a withdrawal that was built from the earlier read would undo it.
	o, err := e.observeOwn(ctx, mg, e.seen, e.Read.Live())
	if err != nil {
		return err
	}
	w, err := e.withdrawal(ctx, mg, o)
	if w == nil {
		return err
	}
	return e.sendWithdrawal(ctx, mg, o, w, false)
}

// takeOffline undeploys the artifact of a resource whose deletion waits.
func (e *external[M, O, D]) takeOffline(ctx context.Context, mg M) error {
	// A read does not prove an undeploy: see UndeployIsUnanswered.
	if ours, ok := resource.Managed(mg).(v1alpha1.Managed); !ok || ours.CommonStatus().Undeployed && !isDeployed(e.seen.object) {
		return nil
	}
	_, err := e.sendUndeploy(ctx, mg, Withdrawer[M, O].Undeploy)
	return err
}

// sendUndeploy sends an undeploy in place of a DELETE. That would have ended the calls and erased all fields, so the
// undeploy needs neither the management policy Update nor spec.unknownFields.
func (e *external[M, O, D]) sendUndeploy(ctx context.Context, mg M, undeploy func(Withdrawer[M, O], *O) *Withdrawal[O]) (sent bool, _ error) {
	w, ok := e.adapter.(Withdrawer[M, O])
	if !ok {
		return false, nil
	}
	// The update replaces the whole object, and a successor may have taken it since the last read.
	o, err := e.observeOwn(ctx, mg, e.seen, e.Read.Live())
	if err != nil || o.action != manage || o.object == nil {
		return false, err
	}
	if *e.def.Status(mg).Deployed = true; isDeployed(o.object) {
		e.adapter.SetAtProvider(mg, o.object, e.provenance(o, e.scheme.origin(mg, o.attempt)))
	}
	err = e.sendWithdrawal(ctx, mg, o, undeploy(w, o.object), true)
	return err == nil, err
}

func isDeployed[O any](object *O) bool {
	artifact, ok := any(object).(interface{ Routed() gateway.Routed })
	return ok && object != nil && artifact.Routed().Deployed
}

func (e *external[M, O, D]) sendWithdrawal(ctx context.Context, mg M, o observation[M, O], w *Withdrawal[O], replacesDelete bool) error {
	origin := e.scheme.origin(mg, o.attempt)
	if len(w.Erases) > 0 {
		e.warnOfErasure(mg, o, w.Erases)
	}
	rest := fmt.Sprintf("the rest of the %s is unchanged", e.def.Noun)
	updated, err := w.Send(ctx)
	// The bare update also erases the fault policies that the resource does not manage.
	if w.SendBare != nil && e.rejection(err) != nil && (replacesDelete || e.checkErasure(mg, o, origin) == nil) {
		if paths := e.unknownFields(mg, o.object); len(paths) > len(w.Erases) {
			e.warnOfErasure(mg, o, paths)
		}
		rest = fmt.Sprintf("the gateway took it only without the %s's policies and credentials, which return when the whole spec is applied", e.def.Noun)
		updated, err = w.SendBare(ctx)
	}
	if err != nil {
		return e.withdrawalFailed(mg, w, err, replacesDelete)
	}
	e.Recorder.Event(mg, event.Normal(events.ReasonUpdated, fmt.Sprintf("Sent an update that only ends %s; %s", w.Ends, rest)))
	e.adapter.SetAtProvider(mg, updated, e.provenance(o, origin))
	return nil
}

// withdrawalFailed leaves out the gateway's message. It can quote a secret, whose value may be unknown here and
// so cannot be redacted.
func (e *external[M, O, D]) withdrawalFailed(mg M, w *Withdrawal[O], err error, replacesDelete bool) error {
	if w.SendBare != nil && gateway.RefusesURL(err) {
		return fmt.Errorf("the gateway's network access control refuses an update that only ends %s; let it permit the host %q, which does not exist, and which that update has for a backend",
			w.Ends, gateway.NoBackendHost)
	}
	if w.SendBare == nil || e.rejection(err) == nil {
		return fmt.Errorf("an update that only ends %s has failed too; the provider retries, and the gateway's log has the cause", w.Ends)
	}
	remedy := "correct the other problem, so that the whole spec can be applied, or delete the resource with the annotation " +
		v1alpha1.AnnotationDeleteCredentials + `: "true", which also deletes any keys and subscriptions`
	switch {
	case replacesDelete:
		// This deletion never finishes by itself.
		remedy = "to end the calls, which still pass, set the annotation " + v1alpha1.AnnotationDeleteCredentials + `: "true", which deletes the keys and subscriptions too`
	case meta.WasDeleted(mg):
		remedy = "let the deletion finish"
	}
	return fmt.Errorf("the gateway refuses its own copy of the %s in an update that only ends %s, and its log has the cause; %s", e.def.Noun, w.Ends, remedy)
}

// warnOfWithdrawal adds the effect of Withdraw to a problem, which would otherwise read as if nothing changed.
func (e *external[M, O, D]) warnOfWithdrawal(ctx context.Context, mg M, err error) error {
	p, ok := errors.AsType[*rules.Problem](err)
	if !ok {
		return err
	}
	// Withdraw reports the errors of these two calls.
	o, _ := e.ownObservation(ctx, mg, e.seen)
	w, _ := e.planWithdrawal(ctx, mg, o)
	if w == nil || w.Effect == "" {
		return err
	}
	warning := *p
	warning.Message = w.Effect + ": " + p.Message
	if w.Avoidable {
		return &warning
	}
	e.Recorder.Event(mg, event.Warning("CallersRefused", &warning))
	return warning.Harmful()
}

// withdrawal returns the update that ends access to the resource's own object, or nil if none is due or allowed.
func (e *external[M, O, D]) withdrawal(ctx context.Context, mg M, o observation[M, O]) (*Withdrawal[O], error) {
	o, err := e.ownObservation(ctx, mg, o)
	if err != nil || o.action != manage || o.object == nil {
		return nil, err
	}
	w, err := e.planWithdrawal(ctx, mg, o)
	due, origin := w != nil && w.Send != nil, e.scheme.origin(mg, o.attempt)
	if due || isUndeployPending(mg) {
		// Status decides whether a withdrawal is pending, and Observe may have failed before it filled status.
		e.showRead(mg, o, origin)
	}
	switch {
	case !due:
		return nil, err
	case len(w.Erases) > 0 && e.checkErasure(mg, o, origin) != nil:
		// An unknown field may be what keeps callers out, so it takes the user's consent here too.
		return nil, fmt.Errorf("the provider cannot end %s alone, because that update would erase fields too; set spec.unknownFields to Erase", w.Ends)
	}
	return w, nil
}

func isUndeployPending(mg resource.Managed) bool {
	ours, ok := mg.(v1alpha1.Managed)
	return ok && ours.CommonStatus().UndeployPending
}

// checkUndeploy notes whether an artifact that the spec undeploys still serves calls, if status does not describe
// the artifact, as before a takeover.
func checkUndeploy[M resource.ModernManaged, O any](mg M, o observation[M, O]) {
	ours, ok := resource.Managed(mg).(v1alpha1.Managed)
	artifact, isArtifact := any(o.object).(interface{ Routed() gateway.Routed })
	if !ok || !isArtifact {
		return
	}
	namesArtifact := o.preset || o.baseline != nil || o.action == adopt || o.action == manage
	switch status := ours.CommonStatus(); {
	case !status.UndeployPending, status.ID != "", !namesArtifact:
		status.Withdrawal.AccessCheck = nil
	case o.reason == v1alpha1.ReasonGatewayChanged, o.reason == v1alpha1.ReasonImmutableField:
		// The resource's own artifact was not read.
	default:
		withdrawal.SetCheck(ours, o.object == nil || o.rival && o.action != adopt || !artifact.Routed().Deployed)
	}
}

// UndeployIsUnanswered reports whether the spec undeploys an artifact that status shows as deployed. Only the
// response to an update ends that. A read proves nothing, because a replica of the gateway can die after it has
// stored an update, and before it has told the routers.
func UndeployIsUnanswered(mg resource.Managed) bool {
	ours, ok := mg.(v1alpha1.Managed)
	return ok && isUndeployPending(mg) && ours.CommonStatus().ID != "" && *ours.CommonStatus().Deployed
}

// resendsUndeploy reports whether a read shows an undeploy that no response has confirmed.
func (e *external[M, O, D]) resendsUndeploy(mg M, o observation[M, O]) bool {
	artifact, ok := any(o.object).(interface{ Routed() gateway.Routed })
	if !ok || o.action != manage || !UndeployIsUnanswered(mg) || artifact.Routed().Deployed {
		return false
	}
	// If the provider may not write, another client has undeployed the artifact, and got the answer.
	return e.Policies.ShouldUpdate() && e.checkErasure(mg, o, e.scheme.origin(mg, o.attempt)) == nil
}

// showRead fills status.atProvider from a read, unless that would call an unanswered undeploy done.
func (e *external[M, O, D]) showRead(mg M, o observation[M, O], origin v1alpha1.Origin) {
	if !e.resendsUndeploy(mg, o) {
		e.adapter.SetAtProvider(mg, o.object, e.provenance(o, origin))
	}
}

// planWithdrawal also returns a withdrawal that is postponed, or whose effect lasts.
func (e *external[M, O, D]) planWithdrawal(ctx context.Context, mg M, o observation[M, O]) (*Withdrawal[O], error) {
	w, ok := e.adapter.(Withdrawer[M, O])
	if !ok || !e.Policies.ShouldUpdate() || o.action != manage || o.object == nil {
		return nil, nil
	}
	// The time outlasts edits, so that a series of them cannot keep the access open.
	postponed := scheduling.Recall[postponement](e.Memory)
	postponed.since = cmp.Or(postponed.since, e.Now())
	planned, err := w.Withdrawal(ctx, mg, o.object, postponed.since)
	if err != nil {
		return nil, err
	}
	if planned == nil || !planned.Postponable {
		*postponed = postponement{}
	}
	return planned, nil
}

// ownObservation returns o, unless an edit of the external name was refused before the resource's own object
// was read. It then reads that object, if a withdrawal is likely.
func (e *external[M, O, D]) ownObservation(ctx context.Context, mg M, o observation[M, O]) (observation[M, O], error) {
	w, ok := e.adapter.(Withdrawer[M, O])
	if renamed := o.baseline != nil && o.key != o.baseline.ID; renamed && ok && e.Policies.ShouldUpdate() && w.MayWithdraw(mg) {
		return e.observeOwn(ctx, mg, o, e.Read)
	}
	return o, nil
}

// observeOwn repeats an observation for the object in the baseline, whatever the external name says.
func (e *external[M, O, D]) observeOwn(ctx context.Context, mg M, o observation[M, O], read connection.ReadOptions) (observation[M, O], error) {
	own, ok := mg.DeepCopyObject().(M)
	if !ok {
		return o, fmt.Errorf("cannot copy a %T", mg)
	}
	if o.baseline != nil {
		meta.SetExternalName(own, o.baseline.ID)
	}
	return e.observe(ctx, own, e.Target, read)
}
