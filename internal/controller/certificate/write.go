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

package certificate

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Create uploads the first bundle.
func (e *external) Create(ctx context.Context, mg certificate) (managed.ExternalCreation, error) {
	f := e.facts
	if _, err := e.write(ctx, mg, f, e.writes); err != nil {
		return managed.ExternalCreation{}, rules.Report(mg, err)
	}
	e.lag.Start(mg.GetUID(), e.Now())
	// Only now, because an external name without a baseline asks for an import.
	meta.SetExternalName(mg, f.base)
	switch former := f.uploadedBy(f.recorded.owner); {
	case f.recorded.owner != f.owner && len(former) > 0:
		// The original of a copied resource may still exist, and need its bundle.
		e.Recorder.Event(mg, events.LeftBehind(fmt.Errorf("the gateway still trusts the certificate %q, which this resource uploaded under another cluster ID, namespace or name; "+
			"delete it at the gateway unless the original resource still exists", former[0].Name)))
	case mg.Status.Deployed && e.writes.upload != nil:
		e.contests.Recreated(mg.GetUID(), e.Now())
		e.Recorder.Event(mg, events.Recreated(noun))
	}
	return managed.ExternalCreation{}, nil
}

// Update rotates the bundle.
func (e *external) Update(ctx context.Context, mg certificate) (managed.ExternalUpdate, error) {
	f := e.facts
	uploaded, err := e.write(ctx, mg, f, e.writes)
	if uploaded != nil {
		f.recorded.identity = f.receiptFor(*uploaded)
		e.show(ctx, mg, f, []gateway.Certificate{*uploaded})
		if e.writes.renew != nil {
			e.contests.Wrote(mg.GetUID(), mg.GetGeneration(), []string{f.recorded.identity.chain}, e.Now())
		}
	}
	switch {
	case isInUse(err) && f.retired:
		e.noteRefusal(mg, gateway.AsError(err))
		f.retired = false
	case err != nil:
		return managed.ExternalUpdate{}, rules.Report(mg, err)
	case e.plan.Problem != nil:
		return managed.ExternalUpdate{}, rules.Report(mg, &rules.Problem{Reason: e.plan.Problem.Reason, Message: e.plan.Problem.Message, RetryWithin: e.Options.PollInterval})
	}
	e.reportApplied(ctx, mg, f)
	return managed.ExternalUpdate{}, nil
}

// Delete deletes all bundles of the resource. It succeeds only if no other can appear.
func (e *external) Delete(ctx context.Context, mg certificate) (managed.ExternalDelete, error) {
	if mayBeNamed(e.writes.remove) || reportsInUse(mg) && len(e.writes.remove) > 0 {
		switch unused, err := e.isUnused(ctx, mg, e.writes.remove); {
		case err != nil:
			return managed.ExternalDelete{}, rules.Report(mg, err)
		case !unused:
			return managed.ExternalDelete{}, e.reportDeletionBlocked(mg)
		}
	}
	switch _, err := e.write(ctx, mg, e.facts, e.writes); {
	case isInUse(err):
		e.noteRefusal(mg, gateway.AsError(err))
		return managed.ExternalDelete{}, e.reportDeletionBlocked(mg)
	case err != nil:
		return managed.ExternalDelete{}, rules.Report(mg, err)
	}
	return managed.ExternalDelete{}, e.awaitUpload(e.facts.recorded)
}

// awaitUpload returns an error while an upload whose response was lost may still take effect.
func (e *external) awaitUpload(b baseline) error {
	if b.uploadSent.IsZero() {
		return nil
	}
	return rules.WaitFor(e.Target.WriteDeadline(b.uploadSent).Sub(e.Now()), "waiting for an earlier upload: its response was lost, and it may still take effect")
}

// write sends the writes, and returns the bundle that it uploaded. The baseline says that the
// writes are pending until the gateway has acknowledged them.
func (e *external) write(ctx context.Context, mg certificate, f facts, w writes) (*gateway.Certificate, error) {
	done := e.baselineFor(f)
	done.reload = false
	pending := done
	pending.reload = true
	if w.upload != nil {
		pending.uploadSent, pending.identity = e.Now(), receipt{}
	}
	if w.renew != nil {
		pending.identity.chain = ""
	}
	if err := pending.store(ctx, e.Kube, mg); err != nil {
		return nil, err
	}

	uploaded, changed, err := e.send(ctx, f, w)
	if uploaded != nil {
		done.identity = f.receiptFor(*uploaded)
	}
	switch {
	case err == nil:
		return uploaded, done.store(ctx, e.Kube, mg)
	case !changed:
		pending = f.recorded
	case uploaded != nil:
		pending.uploadSent, pending.identity = done.uploadSent, done.identity
	}
	if storeErr := pending.store(ctx, e.Kube, mg); storeErr != nil {
		return uploaded, errors.Join(err, storeErr)
	}
	if failure := gateway.AsError(err); failure != nil && failure.Reason == gateway.ReasonInvalid {
		return uploaded, &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: failure.Refusal(noun)}
	}
	return uploaded, rules.Unavailable(err)
}

// send stops at the first error, so that no bundle is deleted before its successor is stored.
// changed is false if the gateway is known to be as it was.
func (e *external) send(ctx context.Context, f facts, w writes) (uploaded *gateway.Certificate, changed bool, err error) {
	if w.reload {
		return nil, true, e.Gateway.ReloadCertificates(ctx)
	}
	if w.upload != nil {
		if uploaded, err = e.Gateway.CreateCertificate(ctx, *w.upload); err != nil {
			return nil, gateway.MayHaveBeenApplied(err), err
		}
		if f.lostUsage(*uploaded) {
			if err := e.Gateway.DeleteCertificate(ctx, uploaded.ID); err != nil {
				return nil, true, err
			}
			return nil, false, unsupported(f.usage)
		}
		changed = true
	}
	if w.renew != nil {
		if uploaded, err = e.Gateway.RenewIdentity(ctx, w.renew.ID, f.desired.PEM(), f.key); err != nil {
			return nil, gateway.MayHaveBeenApplied(err), err
		}
		changed = true
	}
	for _, c := range w.remove {
		// A 404 is an error too, because the gateway also sends it when its database fails.
		if err := e.Gateway.DeleteCertificate(ctx, c.ID); err != nil {
			return uploaded, changed || gateway.MayHaveBeenApplied(err) && !isInUse(err), err
		}
		changed = true
	}
	return uploaded, changed, nil
}
