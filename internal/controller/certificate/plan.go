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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

var _ writeplan.Planner[certificate] = (*external)(nil)

// Plan implements writeplan.Planner.
func (e *external) Plan(mg certificate) writeplan.Plan {
	p, f := e.plan, e.facts
	if p.Has(writeplan.Delete) || p.Problem != nil {
		return p
	}
	removed := f.removedNow()
	if len(p.Steps) == 0 && f.changesEntries(mg.Status.AtProvider) {
		// When a CA is removed, this reconcile only drops its entry from status. The APIs then stop using
		// the entry, and a later reconcile deletes it. Show that as an update.
		p.Steps = []writeplan.Step{{Action: writeplan.Update, Reason: writeplan.Differs, Changes: []writeplan.Change{{Path: writeplan.ForProvider + f.sourceField()}}}}
	}
	if len(p.Steps) == 0 || p.Steps[0].Reason == writeplan.InProgress {
		return p
	}
	step := p.Steps[0]
	switch {
	case len(removed) > 0:
		step.Notes = append(step.Notes, f.describeRemoval(removed))
	case step.Action == writeplan.Replace && f.published.Authorities == nil && f.usage != gateway.UsageIdentity:
		step.Notes = append(step.Notes, "status does not list the CAs that the gateway trusts now, so this preview cannot tell whether the source drops a CA, which would lock out that CA's "+f.peers())
	}
	step.Notes = append(step.Notes, f.sourceNotes()...)
	p.Steps = []writeplan.Step{step}
	if e.writes.sendsBundle() {
		// Predict the status after the write, because diff needs it for the APIs that refer to this Certificate.
		after, f := mg.DeepCopy(), f.after(f.predict(e.writes))
		after.Status.AtProvider = f.observation(where(f.owned(), f.isDesired))
		after.Status.AtProvider.Endpoint = e.Target.Endpoint
		p.Result = &writeplan.Result{Resource: after}
	}
	return p
}

// changesEntries reports whether a new status names other entries than the stored status.
func (f facts) changesEntries(at v1alpha1.CertificateObservation) bool {
	was := f.published.AllEntries()
	return f.isRetiring() && len(was) > 0 && !slices.Equal(was, at.AllEntries())
}

// predict returns the bundles as the gateway would describe them after the writes, without new IDs.
func (f facts) predict(w writes) (stored []gateway.Certificate) {
	if w.renew != nil {
		stored = append(stored, *w.renew)
	}
	for _, upload := range w.upload {
		stored = append(stored, gateway.Certificate{Name: upload.Name, Usage: f.usage, Role: f.role, Match: f.match})
	}
	if f.usage == gateway.UsageIdentity {
		stored[0].NotAfter = f.source.certificates[0].NotAfter
	}
	return stored
}

func (f facts) planID() string {
	if owned := f.owned(); len(owned) > 0 {
		return owned[0].ID
	}
	return ""
}

// decideSteps returns the plan step that describes the writes, or nil if there are no writes or the
// management policies forbid them.
func (f facts) decideSteps(w writes, may managed.ManagementPoliciesChecker) []writeplan.Step {
	changes := []writeplan.Change{{Path: writeplan.ForProvider + f.sourceField()}}
	if slices.ContainsFunc(f.superseded(), func(c gateway.Certificate) bool { return c.Match.Key() != f.match.Key() }) {
		changes[0].Path = writeplan.ForProvider + "match"
	}
	switch owns := len(f.owned()) > 0; {
	case w.isEmpty(), !owns && !may.ShouldCreate():
	case !owns:
		return []writeplan.Step{{Action: writeplan.Create, Reason: writeplan.Missing}}
	case !may.ShouldUpdate():
		if may.ShouldCreate() {
			// The create is not complete until the gateway trusts all bundles.
			return []writeplan.Step{{Action: writeplan.Create, Reason: writeplan.InProgress}}
		}
	case w.reload:
		return []writeplan.Step{{Action: writeplan.Update, Reason: writeplan.InProgress}}
	case w.renew != nil:
		return []writeplan.Step{{Action: writeplan.Update, Reason: writeplan.Differs, Changes: changes, Notes: []string{"the identity keeps its name, and gets the certificate and private key in the Secret"}}}
	case len(f.superseded()) == 0:
		return []writeplan.Step{{Action: writeplan.Update, Reason: writeplan.Differs, Changes: changes, Notes: []string{"the new CAs are trusted beside the present ones"}}}
	default:
		return []writeplan.Step{{Action: writeplan.Replace, Reason: writeplan.Differs, Changes: changes, Notes: []string{"the bundle is uploaded before the one at the gateway is deleted"}}}
	}
	return nil
}

// choose sets the writes of this reconcile.
func (e *external) choose(f facts, w writes) {
	e.facts, e.writes, e.plan = f, w, writeplan.Plan{ID: f.planID(), Steps: f.decideSteps(w, e.Policies)}
	e.plan.OnlyAddsCAs = f.usage == gateway.UsageDownstream && len(w.upload) > 0 && len(f.superseded()) == 0
}
