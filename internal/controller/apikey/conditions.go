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
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file alone sets and reads an ApiKey's conditions.

// findings are what one observation or write has found out. A condition that no finding is about keeps its value.
type findings struct {
	// problem keeps the spec from being applied, but does not fail the reconcile. ended is true if it is a
	// suspension or an expiry that has taken effect.
	problem *rules.Problem
	ended   bool
	// replacing says what a new value waits for.
	replacing string
	// applied is true if the gateway has all of the spec, although its router may still lack the key.
	applied, routerLacksKey bool
	// note is the message of a true Applied. leakElsewhere replaces it if another owner or gateway may have a leaked value.
	note, leakElsewhere string
	// compared is true once compare has begun, and driftKnown if it got as far as setting differences.
	compared, driftKnown bool
	differences          []string
	// stale is nil unless the stale names were checked.
	stale *staleNames
	// lost is true if the gateway lacks the key in status, and disowned if status was cleared.
	lost, disowned, deleting bool
	// updated is true at the end of Update, and postFailed if the gateway did not take the key.
	updated, postFailed bool
}

// finish is the closing step of each observation and write. It sets the conditions from the findings and
// from the error, which overrules them. It returns the error for Crossplane.
func (e *external) finish(ctx context.Context, err error) error {
	e.clearFormerSecrets(ctx)
	f := e.found
	e.found = findings{}
	if f.compared {
		conditions.Drop(&e.cr.Status.ConditionedStatus, v1alpha1.TypeContested)
	}
	if f.driftKnown && !e.Policies.ShouldUpdate() {
		conditions.Set(e.cr, conditions.Drifted(f.differences))
	} else if f.driftKnown || f.disowned {
		conditions.Drop(&e.cr.Status.ConditionedStatus, v1alpha1.TypeDrifted)
	}
	e.cr.Status.AtProvider.UnprotectedAPI = e.parentIgnoresKeys && withdrawal.IsEndedBySpec(e.cr, e.Now())
	e.setValueHeld(f)
	e.setStaleAtRouter(f.stale)
	e.setAppliedAndReady(f)
	if c := e.cr.GetCondition(v1alpha1.TypeApplied); f.leakElsewhere != "" && err == nil && c.Status == corev1.ConditionTrue {
		conditions.Set(e.cr, c.WithMessage(f.leakElsewhere))
	} else if f.leakElsewhere != "" && err == nil && f.problem != nil && !strings.Contains(c.Message, f.leakElsewhere) {
		// A suspension alone would read as if the leak had ended.
		conditions.Set(e.cr, c.WithMessage(c.Message+"; "+f.leakElsewhere))
	}
	e.dropOutdatedReady(f, err)
	if p := (*rules.Problem)(nil); errors.As(err, &p) && !e.awaitsPredecessor {
		// The keys of Kind.Occupies are the reasons that another ApiKey can cause.
		scheduling.Await(ctx, connection.Occupied(string(p.Reason)))
	}
	return rules.Report(e.cr, err)
}

// dropOutdatedReady keeps Ready from staying true while the gateway refuses a key that is meant to work.
func (e *external) dropOutdatedReady(f findings, err error) {
	if e.hasEnded || e.cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
		return
	}
	switch v := e.Veto.Judge(e.cr, e.Now()); {
	case e.refused && (err != nil || f.updated):
		conditions.Set(e.cr, e.availability())
	case !f.applied && v.End.Reason == "" && v.State != grant.Active:
		// The resource was ready because its key had ended, and the key is yet to come back.
		conditions.Set(e.cr, xpv2.Unavailable().WithMessage("the gateway does not accept the key; see the conditions Applied and Synced"))
	}
}

// setValueHeld tells a rotation that the management policies forbid from other drift, which fails no deployment.
func (e *external) setValueHeld(f findings) {
	changed := e.cr.Status.Deployed && e.cr.Spec.ForProvider.APIKeySecretRef != nil && slices.Contains(f.differences, translate.APIKeyFieldValue)
	if changed && !e.Policies.ShouldUpdate() {
		conditions.Set(e.cr, conditions.ValueHeld())
	} else if f.driftKnown || f.disowned || e.Policies.ShouldUpdate() {
		conditions.Drop(&e.cr.Status.ConditionedStatus, v1alpha1.TypeTokenInForce)
	}
}

func (e *external) setAppliedAndReady(f findings) {
	switch {
	case f.problem != nil:
		// The event repeats the condition, so it is sent only when the condition changes.
		if f.ended && !strings.HasPrefix(e.cr.GetCondition(v1alpha1.TypeApplied).Message, f.problem.Message) {
			e.Recorder.Event(e.cr, event.Normal(event.Reason(f.problem.Reason), "Access has ended: "+f.problem.Message))
		}
		// An ended key is ready, because Helm rolls back a release that is not, and the rollback revives the key.
		if e.hasEnded = f.ended && e.Veto.Judge(e.cr, e.Now()).Pending == ""; e.hasEnded {
			conditions.Set(e.cr, conditions.NotApplied(f.problem.Reason, f.problem.Message), xpv2.Available())
		} else {
			f.problem.SetConditions(e.cr)
		}
	case f.replacing != "":
		conditions.Set(e.cr, e.availability(), conditions.NotApplied(v1alpha1.ReasonReplacing, f.replacing))
	case f.applied && f.routerLacksKey && e.cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionFalse:
		// Only a key that comes back waits for the router. A key that is ready stays ready during a repair.
		conditions.Set(e.cr, conditions.Applied(f.note), xpv2.Unavailable().WithMessage("the gateway's router lacks the key's value; see the condition StaleAtRouter"))
	case f.applied:
		conditions.Set(e.cr, conditions.Applied(f.note), e.availability())
	case f.postFailed:
		conditions.Set(e.cr, conditions.Differs(f.differences))
	case len(f.differences) > 0 && !e.Policies.ShouldUpdate():
		conditions.Set(e.cr, e.availability())
		conditions.Drop(&e.cr.Status.ConditionedStatus, v1alpha1.TypeApplied)
	case f.lost:
		conditions.Set(e.cr, xpv2.Unavailable().WithMessage("the gateway does not have the key"))
	case f.deleting:
		conditions.Set(e.cr, xpv2.Deleting())
	}
}

// availability returns the condition Ready of a key that exists.
func (e *external) availability() xpv2.Condition {
	if e.refused {
		return xpv2.Unavailable().WithMessage("the gateway does not accept the value in the connection Secret; see the conditions Applied and Synced")
	}
	return xpv2.Available()
}

func (e *external) setStaleAtRouter(n *staleNames) {
	switch {
	case n == nil:
	case len(n.unrepaired) > 0:
		conditions.Set(e.cr, conditions.New(v1alpha1.TypeStaleAtRouter, corev1.ConditionTrue, v1alpha1.ReasonRestartNeeded, fmt.Sprintf(
			"the keys %q were imported, overwritten, or deleted without a response, so the router may ignore their changes, and accept their earlier values, until the gateway's controller restarts; "+
				"give those values to no other key, restart the controller, and then set the annotation %s to the current time, as in 2027-06-30T12:00:00Z; %s", n.unrepaired, v1alpha1.AnnotationGatewayRestartedAt, specnote.AfterRestart)))
	case len(n.repairing) > 0:
		conditions.Set(e.cr, conditions.New(v1alpha1.TypeStaleAtRouter, corev1.ConditionTrue, v1alpha1.ReasonRepairing, fmt.Sprintf(
			"the keys %q were imported, overwritten, or deleted without a response, so the router may accept their earlier values until it has the provider's update of %s; if this lasts, see the events", n.repairing, n.parent)))
	case len(n.deletedEarly) > 0:
		conditions.Set(e.cr, conditions.New(v1alpha1.TypeStaleAtRouter, corev1.ConditionTrue, v1alpha1.ReasonRepairing, fmt.Sprintf(
			"the keys %q were deleted just after their creation, so the router may accept them until the provider has created placeholders with their names; if this lasts, see the events", n.deletedEarly)))
	default:
		conditions.Drop(&e.cr.Status.ConditionedStatus, v1alpha1.TypeStaleAtRouter)
	}
}

// Apart from finish, only the functions below read a condition. Neither the records nor the gateway have their facts.

// lastReason is the reason of Applied. It says what a resource waits for, which decides whether to
// bypass the cached list.
func lastReason(mg resource.Conditioned) xpv2.ConditionReason {
	return mg.GetCondition(v1alpha1.TypeApplied).Reason
}

// accessEnded reports whether the provider itself has ended the key. The gateway cannot tell: a key that
// the provider deleted looks the same as a key that another client deleted.
func accessEnded(cr apiKey) bool {
	r := lastReason(cr)
	return r == v1alpha1.ReasonExpired || r == v1alpha1.ReasonSuspended || r == v1alpha1.ReasonWithdrawn ||
		r == v1alpha1.ReasonCredentialLeaked && cr.Status.AtProvider.CreationStamp == nil
}

// correctsDrift reports whether the present spec was applied before, so that a write is worth a Drifted event.
func (e *external) correctsDrift() bool { return conditions.WasApplied(e.cr) }

// unsupported reports whether a parent's gateway lacks the parent's kind, with the parent's message to pass on.
func unsupported(parent client.Object) (message string, is bool) {
	if mg, ok := parent.(resource.Managed); ok && lastReason(mg) == v1alpha1.ReasonKindUnsupported {
		return mg.GetCondition(v1alpha1.TypeApplied).Message, true
	}
	return "", false
}
