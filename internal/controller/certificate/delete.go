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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Delete deletes all bundles of the Certificate once no API needs them. It returns an error while an upload
// whose response was lost may still add a bundle, which would be left behind.
func (e *external) Delete(ctx context.Context, mg certificate) (managed.ExternalDelete, error) {
	e.writes.remove = where(e.writes.remove, func(c gateway.Certificate) bool { return !hasBundle(e.handover.awaited, c) })
	if e.writes.isEmpty() {
		return managed.ExternalDelete{}, e.handover.wait(e.Options.PollInterval)
	}
	if err := e.awaitUsers(ctx, mg); err != nil {
		return managed.ExternalDelete{}, err
	}
	switch _, err := e.write(ctx, mg, e.facts, e.writes); {
	case isInUse(err):
		r := e.deletion.of(e.writes.remove, e.Now())
		r.noteRefusal(gateway.AsError(err))
		return managed.ExternalDelete{}, e.reportDeletionBlocked(mg, r, nil)
	case err != nil:
		return managed.ExternalDelete{}, rules.Report(mg, err)
	}
	return managed.ExternalDelete{}, cmp.Or(e.handover.wait(e.Options.PollInterval), e.awaitUpload(e.facts.recorded))
}

// awaitUsers returns an error while an API needs the bundles, and afterwards until the gateway's router has
// caught up. An earlier deletion would make the router refuse calls.
func (e *external) awaitUsers(ctx context.Context, mg certificate) error {
	if len(e.writes.remove) == 0 {
		return nil
	}
	users, err := e.listUsers(ctx, e.writes.remove, e.facts.hasLastClientCAs())
	if err != nil {
		return rules.Report(mg, err)
	}
	if len(users) == 0 && !e.facts.mayBeNamed && !e.deletion.hasBegun() {
		return nil
	}
	r := e.deletion.of(e.writes.remove, e.Now())
	switch r.observe(users, e.atRouter()); {
	case len(users) > 0:
		// No certificate must expire while it is in use.
		renewal := errors.New("spec.managementPolicies lacks Update")
		if e.Policies.ShouldUpdate() {
			renewal = scheduling.Maintain(ctx)
		}
		return e.reportDeletionBlocked(mg, r, renewal)
	case r.isOver(e.Now()):
		return nil
	case len(r.users) > 0 || r.blocked:
		// Keep reporting CertificateInUse until the DELETE succeeds. The gateway may know of APIs that the
		// provider cannot list.
		return e.reportDeletionBlocked(mg, r, nil)
	}
	return scheduling.RetryAfter(errors.New("the deletion waits a few seconds, because the gateway's router may still use the certificate"), r.nextCheck(e.Now()).Sub(e.Now()))
}

func (f facts) holdsClientCAs() bool {
	return f.usage == gateway.UsageDownstream && f.role != gateway.RoleRelay
}

// hasLastClientCAs reports whether all of the gateway's client CAs belong to this Certificate. APIs without
// an accept list then depend on them. The gateway refuses only the deletion of the last entry, so deleting
// the others would lock their callers out.
func (f facts) hasLastClientCAs() bool {
	return f.holdsClientCAs() && !slices.ContainsFunc(f.listed, func(c gateway.Certificate) bool {
		return f.fits(c) && !hasBundle(f.owned(), c)
	})
}

// reportDeletionBlocked reports that APIs block the deletion, and returns an error that requeues the
// Certificate. renewal is why the certificate cannot be renewed, or nil.
func (e *external) reportDeletionBlocked(mg certificate, r *retirement, renewal error) error {
	message := fmt.Sprintf("the gateway needs the certificate %q for %s; remove the certificate from those APIs, or delete them",
		cmp.Or(mg.Status.AtProvider.Name, e.facts.base), describeAPIs(r.users))
	if e.facts.holdsClientCAs() {
		message += "; an API whose mtls-auth has no accept list needs another client CA first"
	}
	if renewal != nil {
		message += "; meanwhile the provider cannot renew the certificate: " + renewal.Error()
	}
	conditions.Set(mg, conditions.NotApplied(v1alpha1.ReasonCertificateInUse, message))
	return scheduling.RetryAfter(errors.New(message), r.nextCheck(e.Now()).Sub(e.Now()))
}

func hasBundle(bundles []gateway.Certificate, c gateway.Certificate) bool {
	return slices.ContainsFunc(bundles, func(other gateway.Certificate) bool { return other.ID == c.ID })
}
