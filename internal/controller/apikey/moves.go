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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// rests reports whether the resource has no key at its recorded gateway, because its access has ended.
func (e *external) rests(l location) bool {
	at := &e.cr.Status.AtProvider
	expired := e.Veto.Judge(e.cr, e.Now()).End.Reason == v1alpha1.ReasonExpired
	// Without its parent, a resource with an old leak may only be waiting to create its key.
	leaked := len(e.cr.Status.Leaks) > 0 && !l.parentMissing
	return at.CreationStamp == nil && !l.pending && (accessEnded(e.cr) || e.cr.Status.Deployed && (e.suspended() || expired || leaked))
}

// isElsewhere reports whether a gateway that lacks the resource's key is another one than the recorded gateway, and
// no user has accepted it.
func (e *external) isElsewhere(ctx context.Context, l location) (bool, error) {
	if changed := e.Target.Changed(&l.baseline); !changed || !e.rests(l) {
		return changed, nil
	}
	// There is no key by which to recognise the gateway under a new endpoint. Its ID and the parent's age have to do.
	if l.parentMissing || !e.Target.Matches(e.Target.Endpoint, l.baseline.GatewayID) {
		return true, nil
	}
	hadKey := slices.MaxFunc([]time.Time{recordedIssue(e.cr, step{location: l}), meta.GetExternalCreateSucceeded(e.cr)}, time.Time.Compare)
	same, err := e.Gateway.ParentPredates(ctx, l.id.Parent, hadKey)
	return !same, rules.Unavailable(err)
}

// noteMove records a move to another gateway, before the key's absence there can count as the end of a leak.
func (e *external) noteMove(ctx context.Context, l location, own bool) error {
	if l.action == elsewhere || meta.WasDeleted(e.cr) {
		return nil
	}
	left := &l.baseline
	hadNoKey := e.cr.Status.Deployed && e.cr.Status.AtProvider.CreationStamp == nil || e.rests(l)
	// A gateway that has the key is the same gateway under another endpoint, unless the resource has left it before.
	if sameGateway := own && !rules.IsBackAt(e.cr, e.Target); hadNoKey || sameGateway {
		left = nil
	}
	if err := e.StoreMove(ctx, e.cr, left, e.Target); err != nil || l.action != create || !e.rests(l) {
		return err
	}
	return e.restHere(ctx, l.baseline)
}

// restHere records this gateway for a resource that creates no key here. Otherwise the resource would report
// GatewayChanged once the annotation accept-gateway is gone.
func (e *external) restHere(ctx context.Context, b record.Baseline) error {
	if at := &e.cr.Status.AtProvider; e.cr.Status.Deployed && !e.Target.Matches(at.Endpoint, at.GatewayID) {
		at.Endpoint, at.GatewayID = e.Target.Endpoint, e.Target.GatewayID
	}
	// A baseline without fields stands for status.
	if e.Target.Former(&b) == "" || b.Fields == nil {
		return nil
	}
	b.Endpoint, b.GatewayID = e.Target.Endpoint, e.Target.GatewayID
	record.WriteBaseline(e.cr, b)
	return persist.RecordOwnership(ctx, e.Kube, e.cr)
}
