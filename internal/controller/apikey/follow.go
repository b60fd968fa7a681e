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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A renamed API has another handle. If the former API was deleted, its keys went with it, and locate finds nothing
// there. If it was soft-deleted, the resource deletes its keys there itself: the gateway takes a value only once, and
// no suspension would reach a key that stayed behind.

// lead returns where the spec leads.
func (e *external) lead(l location) selection.Lead {
	switch ref := e.cr.Spec.ForProvider.Parent.IDRef; {
	case l.spec.refusal != nil:
	case l.spec.problem == nil:
		return selection.Resolved(e.cr.CredentialStatus(), ref, l.spec.Handle)
	case ref != nil && l.spec.awaited == "":
		return selection.Lead{Missing: ref.Name}
	}
	return selection.Lead{}
}

// leadsBack reports whether the spec names the parent that the key has left.
func (e *external) leadsBack(l location) bool {
	return e.lead(l).IsBack(e.cr.CredentialStatus(), l.id.Parent.Handle)
}

// leavesParent reports whether the resource gives up its keys, to create them under the parent of its spec. That is
// so if their parent is soft-deleted, or the spec leads back. It returns a problem if the keys have to stay then.
func (e *external) leavesParent(ctx context.Context, l location, desired gateway.APIKeyID) (bool, error) {
	leadsBack := e.leadsBack(l)
	if !leadsBack {
		if desired.Parent == l.id.Parent || l.spec.problem != nil || l.spec.refusal != nil {
			return false, nil //nolint:nilerr // The caller reports the spec.
		}
		if softDeleted, err := e.Gateway.ConfirmSoftDeleted(ctx, l.id.Parent); !softDeleted {
			return false, rules.Unavailable(err)
		}
	}
	v, err := e.readValue(ctx, l)
	if err != nil {
		return false, err
	}
	e.trackStale(step{location: l, value: v, keys: decideKeys(l, v, "")})

	var obstacle string
	switch {
	case !e.Policies.ShouldCreate() || !e.Policies.ShouldUpdate() || !e.Policies.ShouldDelete():
		obstacle = "a move needs the management policies Create, Update and Delete"
	case v.problem != nil, v.lost, v.secret == "" && !v.generate:
		obstacle = "no Secret has its value"
	case slices.ContainsFunc(e.cr.Status.AtProvider.Stale, func(n v1alpha1.StaleAPIKey) bool { return n.RestartNeeded }):
		obstacle = "the router would miss its deletion; restart the gateway's controller, and then set the annotation " + v1alpha1.AnnotationGatewayRestartedAt + " to the current time"
	default:
		p := e.checkErasure(l.keys)
		if p == nil {
			return true, nil
		}
		obstacle = p.Message
	}
	if scheduling.KeepPolling(ctx); leadsBack {
		return false, rules.Problemf(v1alpha1.ReasonImmutableField, "spec.forProvider.parent names a former API again, but the key stays on the %s, because %s; correct that, or name the %[1]s", l.id.Parent, obstacle)
	}
	return false, rules.Problemf(v1alpha1.ReasonImmutableField, "spec.forProvider.parent now leads to the %s, but the key stays on its former API, because %s; %s",
		desired.Parent, obstacle, remedy.OnSoftDeleted(l.id.Parent))
}

// hasRepairLeft reports whether the router may still have a deleted key, and the provider can end it there.
func (e *external) hasRepairLeft(l location) bool {
	at := &e.cr.Status.AtProvider
	repairable := func(n v1alpha1.StaleAPIKey) bool { return !n.Ended && !n.RestartNeeded }
	return !l.parentMissing && e.Policies.ShouldUpdate() && (len(at.DeletedEarly) > 0 || slices.ContainsFunc(at.Stale, repairable))
}

// planLeaving deletes the keys, and then the placeholders, under a parent or name that the spec no longer has.
func (e *external) planLeaving(ctx context.Context, l location) (step, error) {
	s := step{location: l, exists: true, remove: names(translate.WithoutPlaceholders(l.keys))}
	if len(s.remove) > 0 {
		s.reason = writeplan.InProgress
	}
	s, until := e.planRepair(ctx, s)
	if s.reason != "" {
		return s, nil
	}
	return s, rules.WaitFor(until.Sub(e.Now()), "waiting for the gateway's router to drop the former key")
}

// explainSoftDeletedParent returns the problem of a key whose calls get 404, or else the problem of its reference.
func (e *external) explainSoftDeletedParent(ctx context.Context, l location) *rules.Problem {
	suspected := l.spec.problem != nil || lastReason(e.cr) == v1alpha1.ReasonParentMissing
	if l.parentMissing {
		e.lead(l).NoteLoss(e.cr.CredentialStatus(), l.id.Parent.Handle)
	}
	// A suspension waits for no list.
	if len(l.keys) == 0 || e.mustEnd(l) || !e.Gateway.IsSoftDeleted(ctx, l.id.Parent, suspected) {
		return l.spec.problem
	}
	e.lead(l).NoteLoss(e.cr.CredentialStatus(), l.id.Parent.Handle)
	scheduling.KeepPolling(ctx)
	return rules.Problemf(v1alpha1.ReasonParentMissing, "%s", remedy.OnSoftDeleted(l.id.Parent))
}
