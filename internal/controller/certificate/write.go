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

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Create uploads the first bundles.
func (e *external) Create(ctx context.Context, mg certificate) (managed.ExternalCreation, error) {
	f := e.facts
	if _, err := e.write(ctx, mg, f, e.writes); err != nil {
		return managed.ExternalCreation{}, rules.Report(mg, err)
	}
	e.Lag.Start(e.Now())
	// Set the external name only after the upload. An external name without a baseline would be read as a
	// request to import.
	meta.SetExternalName(mg, f.base)
	switch former := f.uploadedBy(f.recorded.owner); {
	case f.recorded.owner != f.owner && len(former) > 0:
		// Warn, and do not delete the bundle: this Certificate may be a copy, whose original still needs it.
		e.Recorder.Event(mg, events.LeftBehind(fmt.Errorf("the gateway still trusts the certificate %q, which this resource uploaded under another cluster ID, namespace or name; "+
			"delete it at the gateway unless the original resource still exists", former[0].Name)))
	case mg.Status.Deployed && len(e.writes.upload) > 0 && len(f.owned()) == 0:
		e.Contests.Recreated(e.Now())
		e.Recorder.Event(mg, events.Recreated(noun, e.Target.Former(f.recorded.record())))
	}
	return managed.ExternalCreation{}, nil
}

// Update uploads, renews and deletes bundles.
func (e *external) Update(ctx context.Context, mg certificate) (managed.ExternalUpdate, error) {
	return managed.ExternalUpdate{}, rules.Report(mg, e.update(ctx, mg))
}

func (e *external) update(ctx context.Context, mg certificate) error {
	f := e.facts
	for _, c := range e.writes.remove {
		f.erasure(mg, c).Warn(e.Recorder, mg)
	}
	stored, err := e.write(ctx, mg, f, e.writes)
	if len(stored) > 0 {
		f = f.after(stored)
		e.show(ctx, mg, f, f.decideShown(f.owned(), true))
		if e.writes.renew != nil {
			e.Contests.Wrote(mg.GetGeneration(), []string{f.recorded.identity.chain}, e.Now())
		}
	}
	switch {
	case isInUse(err) && e.plan.Problem == nil:
		e.retirement.of(e.writes.remove, e.Now()).noteRefusal(gateway.AsError(err))
		f.mayBeNamed, f.retired = true, false
	case err != nil:
		return err
	case e.plan.Problem != nil:
		scheduling.RetryAtEachPoll(ctx)
		return &rules.Problem{Reason: e.plan.Problem.Reason, Message: e.plan.Problem.Message}
	case len(e.writes.remove) >= len(f.superseded()):
		confirmRemovals(&mg.Status.AtProvider)
	}
	e.reportApplied(ctx, mg, f)
	return nil
}

// awaitUpload returns an error while an upload whose response was lost may still take effect.
func (e *external) awaitUpload(b baseline) error {
	if b.uploadSent.IsZero() {
		return nil
	}
	return rules.WaitFor(e.Target.WriteDeadline(b.uploadSent).Sub(e.Now()), "waiting for an earlier upload: its response was lost, and it may still take effect")
}

// write sends the writes, and returns the bundles that the gateway stored. It first marks the writes as pending in
// the baseline annotation, so that the next reconcile knows of them after a crash or a lost response.
func (e *external) write(ctx context.Context, mg certificate, f facts, w writes) ([]gateway.Certificate, error) {
	done := e.baselineFor(f)
	done.reload = false
	pending := done
	pending.reload = true
	if len(w.upload) > 0 {
		pending.uploadSent, pending.identity = e.Now(), receipt{}
	}
	if w.renew != nil {
		pending.identity.chain = ""
	}
	if err := pending.store(ctx, e.Kube, mg); err != nil {
		return nil, err
	}

	uploaded, changed, err := e.send(ctx, f, w)
	if len(uploaded) > 0 {
		done.identity = f.receiptFor(uploaded[0])
	}
	switch {
	case err == nil:
		return uploaded, done.store(ctx, e.Kube, mg)
	case !changed:
		pending = f.recorded
	case len(uploaded) > 0 && len(uploaded) >= len(w.upload):
		pending.uploadSent, pending.identity = done.uploadSent, done.identity
	}
	if storeErr := pending.store(ctx, e.Kube, mg); storeErr != nil {
		return uploaded, errors.Join(err, storeErr)
	}
	if failure := gateway.AsError(err); failure != nil && failure.Reason == gateway.ReasonInvalid {
		return uploaded, rules.Refused(failure, noun)
	}
	return uploaded, rules.Unavailable(err)
}

// send stops at the first error, so that no bundle is deleted before its replacement is stored. changed is
// false if the requests are known to have changed nothing at the gateway.
func (e *external) send(ctx context.Context, f facts, w writes) (uploaded []gateway.Certificate, changed bool, _ error) {
	if w.reload {
		return nil, true, e.Gateway.ReloadCertificates(ctx)
	}
	for _, upload := range w.upload {
		c, err := e.Gateway.CreateCertificate(ctx, upload)
		if err != nil {
			return uploaded, changed || gateway.MayHaveBeenApplied(err), err
		}
		if f.lostUsage(*c) {
			if err := e.Gateway.DeleteCertificate(ctx, c.ID); err != nil {
				return uploaded, true, err
			}
			return uploaded, changed, unsupported(f.usage)
		}
		uploaded, changed = append(uploaded, *c), true
	}
	if w.renew != nil {
		c, err := e.Gateway.RenewIdentity(ctx, w.renew.ID, f.desired[0].PEM(), f.source.key)
		if err != nil {
			return nil, gateway.MayHaveBeenApplied(err), err
		}
		uploaded, changed = append(uploaded, *c), true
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
