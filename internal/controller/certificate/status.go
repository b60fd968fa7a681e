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
	"errors"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// decideShown returns the bundles to name in status, from which APIs take the names. Status switches to the
// desired entries only once the gateway has loaded all of them, so that no caller is locked out meanwhile.
func (f facts) decideShown(bundles []gateway.Certificate, mayWithdraw bool) []gateway.Certificate {
	published, desired := where(bundles, f.isPublished), where(bundles, f.isDesired)
	withdraws := len(where(published, f.isDesired)) < len(published)
	switch {
	case len(published) > 0 && (!f.areDesired(desired) || withdraws && !mayWithdraw || f.recorded.reload && f.mayBeNamed):
		return published
	case f.areDesired(desired):
		return desired
	case f.usage == gateway.UsageDownstream:
		// Status was lost, and APIs may accept any of these.
		return bundles
	default:
		return bundles[:min(1, len(bundles))]
	}
}

// observation returns the status for the bundles that are shown, without the endpoint.
func (f facts) observation(shown []gateway.Certificate) v1alpha1.CertificateObservation {
	// Sort by name, so that reordering the CAs in the source does not change status and update every API.
	shown = slices.SortedFunc(slices.Values(shown), func(a, b gateway.Certificate) int { return strings.Compare(a.Name, b.Name) })
	first, was := shown[0], f.published
	at := v1alpha1.CertificateObservation{
		ID: first.ID, Name: first.Name, Subject: first.Subject, Issuer: first.Issuer,
		Usage: v1alpha1.CertificateUsage(first.EffectiveUsage()), Role: v1alpha1.CertificateRole(gateway.SpecialRole(first.Role)), Fingerprint: f.fingerprint(first),
		NotAfter: conditions.Seconds(first.NotAfter), Origin: v1alpha1.OriginCreated,
	}
	if f.recorded.importedID != "" || translate.BundleOwner(first.Name) == "" {
		at.Origin = v1alpha1.OriginImported
	}
	for _, c := range shown {
		if at.Count += c.Count; len(shown) > 1 {
			at.Entries = append(at.Entries, v1alpha1.CertificateEntry{ID: c.ID, Name: c.Name})
		}
	}
	switch {
	case f.areDesired(shown):
		v := f.validity()
		at.NotAfter, at.ValidUntil, at.Authorities = conditions.Seconds(v.Next), conditions.Seconds(v.End()), f.authorities()
		at.RemovedAuthorities = append(f.removedEarlier(), f.removedNow()...)
		if len(f.superseded()) == 0 {
			confirmRemovals(&at)
		}
	case f.isPublished(first) && (first.Usage != gateway.UsageIdentity || at.Fingerprint != "" && at.Fingerprint == was.Fingerprint):
		// Keep the values of the stored status. They cannot be computed again: the source no longer has
		// these certificates, and the gateway describes only one certificate of each bundle.
		at.NotAfter, at.ValidUntil, at.Authorities, at.RemovedAuthorities = was.NotAfter, was.ValidUntil, was.Authorities, was.RemovedAuthorities
	case len(shown) > 1:
		last := slices.MaxFunc(shown, func(a, b gateway.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
		at.ValidUntil = conditions.Seconds(last.NotAfter)
	}
	return at
}

// show fills status.atProvider, and records a warning event if the new status drops a trusted CA.
func (e *external) show(ctx context.Context, mg certificate, f facts, shown []gateway.Certificate) {
	if len(shown) == 0 {
		mg.Status.AtProvider = v1alpha1.CertificateObservation{}
		if f.usage != gateway.UsageIdentity && f.expired() != nil && !f.servesDespiteExpiry() {
			// These CAs will never be uploaded. The time tells APIs not to wait for them.
			mg.Status.AtProvider.ValidUntil = conditions.Seconds(f.validity().End())
		}
		return
	}
	at := f.observation(shown)
	at.Endpoint = e.Target.Endpoint
	if removed := f.removedNow(); len(removed) > 0 && f.areDesired(shown) {
		e.Recorder.Event(mg, event.Warning("TrustedKeyRemoved", errors.New(f.describeRemoval(removed))))
	}
	if at.NotAfter != nil && at.NotAfter.After(f.now) {
		scheduling.ReconcileAt(ctx, at.NotAfter.Time)
	}
	mg.Status.Deployed, mg.Status.AtProvider = mg.Status.Deployed || !e.ObserveOnly(), at
}
