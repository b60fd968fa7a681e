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
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// An external is the client for one reconcile of one Certificate.
type external struct {
	rules.Env

	*memory

	// Observe sets facts, writes and plan for Create, Update and Delete. Crossplane cannot pass them on.
	facts  facts
	writes writes
	plan   writeplan.Plan
	// handover is set for Delete only.
	handover handover
}

// Disconnect does nothing: connections are shared.
func (e *external) Disconnect(context.Context) error { return nil }

// Observe reads the gateway, and tells Crossplane whether to create, update or delete.
func (e *external) Observe(ctx context.Context, mg certificate) (managed.ExternalObservation, error) {
	observe := e.observe
	if meta.WasDeleted(mg) {
		observe = e.observeDeleted
	}
	o, err := observe(ctx, mg)
	return o, rules.Report(mg, err)
}

func (e *external) observeDeleted(ctx context.Context, mg certificate) (managed.ExternalObservation, error) {
	conditions.Set(mg, xpv2.Deleting())
	f, err := e.read(ctx, mg, e.Read)
	if err != nil {
		return managed.ExternalObservation{}, err
	}
	if e.handover, err = e.findHandover(ctx, mg, f); err != nil {
		return managed.ExternalObservation{}, err
	}
	if e.handover.passed {
		f.recorded.importedID = ""
	}
	if e.facts, e.writes = f, f.decideDeletion(); e.writes.isEmpty() {
		return managed.ExternalObservation{}, e.awaitUpload(f.recorded)
	}
	e.plan = writeplan.Plan{ID: f.planID(), Steps: []writeplan.Step{{Action: writeplan.Delete, Reason: writeplan.ResourceDeleted}}}
	return managed.ExternalObservation{ResourceExists: true, ResourceUpToDate: true}, nil
}

func (e *external) observe(ctx context.Context, mg certificate) (managed.ExternalObservation, error) {
	if !e.Target.CertificatesAllowed {
		config := scheduling.ConfigOf(mg)
		return managed.ExternalObservation{}, rules.Problemf(v1alpha1.ReasonRefused,
			"the %s %q does not allow Certificates, which every API at the gateway would trust; set its spec.certificates to Allow", config.Kind, config.Name)
	}
	f, err := e.read(ctx, mg, e.Read)
	if err == nil && len(f.owned()) == 0 && !e.ObserveOnly() {
		// The cached list may be stale, so read the gateway again before an import or an upload.
		f, err = e.read(ctx, mg, e.Read.Live())
	}
	if err != nil {
		return managed.ExternalObservation{}, err
	}
	s, unusable := readSource(ctx, e.Kube, mg)
	f = f.withSource(s)
	until, unsendable := f.unsendable()
	scheduling.ReconcileAt(ctx, until)
	unusable = cmp.Or(unusable, unsendable)
	if misfiled := f.misfiled(); len(misfiled) > 0 {
		return e.observeMisfiled(ctx, mg, f, misfiled)
	}
	if !e.ObserveOnly() {
		if err := e.checkFit(ctx, f, append(where(f.listed, f.isImported), f.uploadedBy(f.owner)...)); err != nil {
			return managed.ExternalObservation{}, err
		}
	}
	if unusable == nil {
		if f.recorded, err = e.recordOwnership(ctx, mg, f); err != nil {
			return managed.ExternalObservation{}, err
		}
	}
	bundles := f.owned()
	if len(bundles) == 0 && e.ObserveOnly() {
		bundles = f.unowned()
	}
	shown := f.decideShown(bundles, unusable == nil && e.Policies.ShouldUpdate())
	e.show(ctx, mg, f, shown)
	if p := (*rules.Problem)(nil); errors.As(unusable, &p) && len(shown) > 0 && !f.areDesired(shown) {
		p.Message += "; meanwhile the gateway goes on using the former certificates"
	}
	if unusable != nil {
		return managed.ExternalObservation{}, unusable
	}
	return e.planWrites(ctx, mg, f, bundles)
}

// planWrites decides on the writes for a resource whose source is usable.
func (e *external) planWrites(ctx context.Context, mg certificate, f facts, bundles []gateway.Certificate) (_ managed.ExternalObservation, err error) {
	if f, err = e.observeRetirement(ctx, f); err != nil {
		return managed.ExternalObservation{}, err
	}
	e.choose(f, f.decide(e.Policies.ShouldUpdate()))
	if e.writes.renew == nil {
		e.Contests.Settled()
	} else if e.Contests.FieldsPaused(mg.GetGeneration(), []string{digest(f.desired[0].PEM())}, e.Now()) {
		return managed.ExternalObservation{}, rules.Contested(conditions.Contested([]string{f.sourceField()}))
	}
	if e.writes.sendsBundle() && len(e.plan.Steps) > 0 {
		if p := f.checkErasure(mg, e.writes); p != nil {
			return managed.ExternalObservation{}, p
		}
		if err := f.checkDefault(ctx, e.writes); err != nil {
			return managed.ExternalObservation{}, err
		}
		if err := e.checkSupport(ctx, f.usage); err != nil {
			return e.observeUnsupported(mg, f, err)
		}
	}
	if len(bundles) == 0 {
		return e.reportAbsent(mg, f)
	}
	return e.compare(ctx, mg, f, bundles), nil
}

// read lists the gateway's certificates. It returns an error if the Certificate's bundles only seem to be missing:
// the list may not show a recent upload yet, or the provider config may now lead to another gateway.
func (e *external) read(ctx context.Context, mg certificate, how connection.ReadOptions) (facts, error) {
	recorded, err := readBaseline(mg)
	if err != nil {
		return facts{}, err
	}
	f := facts{
		now:       e.Now(),
		base:      cmp.Or(meta.GetExternalName(mg), recorded.base, mg.GetName()),
		owner:     e.OwnerOf(mg).String(),
		recorded:  recorded,
		published: mg.Status.AtProvider,
	}.withSpec(mg.Spec.ForProvider)
	lagging := e.Lag.Pending(e.Now())
	if lagging != nil {
		how = how.Live()
	}
	if f.listed, err = e.Gateway.ObserveCertificates(ctx, how); err != nil {
		return f, rules.Unavailable(err)
	}
	f.mayBeNamed = slices.ContainsFunc(f.listed, func(c gateway.Certificate) bool { return c.Usage != "" })
	if lagging != nil && len(f.owned()) == 0 {
		return f, lagging
	}
	e.Lag.End()
	if !recorded.exists() || len(f.owned()) > 0 || e.ObserveOnly() {
		return f, nil
	}
	if err := e.Target.Identify(ctx, gatewayidentity.Shared(e.Gateway, e.Read), recorded.gatewayID); err != nil {
		return f, rules.Unavailable(err)
	}
	if e.Target.Changed(recorded.record()) {
		return f, rules.GatewayChanged(noun)
	}
	return f, nil
}

// recordOwnership imports an existing bundle if a new Certificate names it in its external name. If the
// Certificate already owns bundles, it brings the annotations up to date. It returns the stored baseline.
func (e *external) recordOwnership(ctx context.Context, mg certificate, f facts) (baseline, error) {
	owns, candidates := len(f.owned()) > 0, f.unowned()
	imports := !owns && len(candidates) > 0 && meta.GetExternalName(mg) != "" && !f.recorded.exists() && !mg.Status.Deployed
	if e.ObserveOnly() || !owns && !imports {
		return f.recorded, nil
	}
	next := e.baselineFor(f)
	if imports {
		if err := e.checkFit(ctx, f, candidates); err != nil {
			return f.recorded, err
		}
		if differences := f.differences(candidates); len(differences) > 0 {
			scheduling.KeepPolling(ctx)
			if differences[0] == "match" {
				return f.recorded, rules.Problemf(v1alpha1.ReasonConflict, "the gateway's relay %q has another match, so an import would change which load balancers it trusts; "+
					"give spec.forProvider.match as kubectl apiplatform export shows it, and edit it after the import", f.base)
			}
			return f.recorded, rules.Problemf(v1alpha1.ReasonConflict, "the gateway has other certificates under the name %q; to import them, give the same certificates in spec.forProvider, "+
				"or choose another name with the annotation crossplane.io/external-name", f.base)
		}
		next.importedID = candidates[0].ID
	}
	if err := next.store(ctx, e.Kube, mg); err != nil {
		return f.recorded, err
	}
	if imports {
		e.Recorder.Event(mg, event.Normal("Imported", fmt.Sprintf("Imported the certificate %q from the gateway", f.base)))
	}
	if meta.GetExternalName(mg) == "" || meta.ExternalCreateIncomplete(mg) && !e.Confirming {
		meta.SetExternalName(mg, f.base)
		return next, errors.Wrap(persist.RecordOwnership(ctx, e.Kube, mg), "cannot store the external name")
	}
	return next, nil
}

// baselineFor returns the baseline that names this resource and this gateway.
func (e *external) baselineFor(f facts) baseline {
	next := f.recorded
	if next.owner != f.owner {
		next.importedID, next.identity = "", receipt{}
	}
	if b := f.source.certificates; b != nil && next.identity.fingerprint == leafFingerprint(b) {
		next.identity.serverOnly = !b.IsForClients() // Earlier releases did not record serverOnly.
	}
	if next.endpoint != e.Target.Endpoint || e.Target.GatewayID != "" {
		next.gatewayID = e.Target.GatewayID
	}
	if e.awaitUpload(next) == nil {
		next.uploadSent = time.Time{}
	}
	next.base, next.owner, next.endpoint = f.base, f.owner, e.Target.Endpoint
	return next
}

func (e *external) reportAbsent(mg certificate, f facts) (managed.ExternalObservation, error) {
	conditions.Drop(&mg.Status.ConditionedStatus, v1alpha1.TypeDrifted)
	if !e.plan.Has(writeplan.Create) {
		advice := "check the annotation crossplane.io/external-name, or add Create to spec.managementPolicies"
		if e.ObserveOnly() {
			advice += remedy.IfObservedIsOwned(v1alpha1.CertificateKind)
		}
		rules.Problemf(v1alpha1.ReasonCertificateMissing, "the gateway has no certificate %q, or another resource owns it; %s", f.base, advice).SetConditions(mg)
		// Up to date, so that Crossplane tries no update.
		return managed.ExternalObservation{ResourceUpToDate: true}, nil
	}
	if mg.Status.Deployed && e.Contests.RecreationPaused(e.Now()) {
		return managed.ExternalObservation{}, rules.Contested(conditions.RepeatedlyDeleted())
	}
	return managed.ExternalObservation{}, nil
}

func (e *external) compare(ctx context.Context, mg certificate, f facts, bundles []gateway.Certificate) managed.ExternalObservation {
	status := &mg.Status.ConditionedStatus
	conditions.Drop(status, v1alpha1.TypeDrifted, v1alpha1.TypeContested)
	switch differences := f.differences(bundles); {
	case e.plan.Has(writeplan.Create):
		return managed.ExternalObservation{}
	case len(e.plan.Steps) > 0:
		return managed.ExternalObservation{ResourceExists: true, Diff: noun}
	case e.Policies.ShouldUpdate():
		e.reportApplied(ctx, mg, f)
	case len(differences) > 0:
		conditions.Drop(status, v1alpha1.TypeApplied)
		conditions.Set(mg, xpv2.Available(), conditions.Drifted(differences))
	default:
		e.reportApplied(ctx, mg, f)
		conditions.Set(mg, conditions.Drifted(nil))
	}
	return managed.ExternalObservation{ResourceExists: true, ResourceUpToDate: true}
}

func (e *external) reportApplied(ctx context.Context, mg certificate, f facts) {
	notes := f.notes(mg.Status.AtProvider)
	if note := rules.NoteUnknown(f.unknownFields()); note != "" {
		notes = append(notes, note)
	}
	applied := conditions.Applied(strings.Join(notes, "; "))
	if f.isRetiring() && !f.retired && e.Policies.ShouldUpdate() {
		applied = e.whileRetiring(ctx, mg, f.superseded(), notes)
	}
	if expired := f.expired(); expired != nil {
		expired.Message = strings.Join(append([]string{expired.Message}, notes...), "; ")
		expired.SetConditions(mg)
		return
	}
	ready := xpv2.Available()
	if isRemovalOverdue(mg.Status.AtProvider, e.Now()) {
		// The CA may be stolen, so do not look healthy while calls can pass with it.
		ready = xpv2.Unavailable().WithMessage(applied.Message)
	}
	conditions.Set(mg, applied, ready)
}
