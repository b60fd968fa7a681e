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
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/plan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

var _ plan.Planner[certificate] = (*external)(nil)

// Plan implements plan.Planner.
func (e *external) Plan(mg certificate) plan.Plan {
	p, f := e.plan, e.facts
	if len(p.Steps) == 0 || !e.writes.sendsBundle() {
		return p
	}
	// The APIs that name this Certificate are compared with its status after the write.
	after := mg.DeepCopy()
	at := &after.Status.AtProvider
	at.Usage, at.Endpoint, at.NotAfter = v1alpha1.CertificateUsage(f.usage), e.Target.Endpoint, conditions.Seconds(f.nextExpiry(e.Now()))
	if w := e.writes; w.upload != nil {
		at.Name = w.upload.Name
	} else {
		at.Name = w.renew.Name
	}
	if f.usage == gateway.UsageIdentity {
		at.Fingerprint = leafFingerprint(f.desired)
	}
	p.Result = &plan.Result{Resource: after}
	return p
}

// decidePlan names the writes as a step, unless the management policies forbid them.
func (f facts) decidePlan(w writes, deleting bool, may managed.ManagementPoliciesChecker) (p plan.Plan) {
	owned := f.owned()
	if len(owned) > 0 {
		p.ID = owned[0].ID
	}
	switch {
	case w.isEmpty():
	case deleting:
		p.Steps = []plan.Step{{Action: plan.Delete, Reason: plan.ResourceDeleted}}
	case len(owned) == 0 && may.ShouldCreate():
		p.Steps = []plan.Step{{Action: plan.Create, Reason: plan.Missing}}
	case len(owned) == 0:
	case w.renew != nil && may.ShouldUpdate():
		p.Steps = []plan.Step{{
			Action: plan.Update, Reason: plan.Differs, Changes: []plan.Change{{Path: plan.ForProvider + f.sourceField()}},
			Notes: []string{"the identity keeps its name, and gets the certificate and private key in the Secret"},
		}}
	case !w.reload && w.renew == nil:
		p.Steps = []plan.Step{{
			Action: plan.Replace, Reason: plan.Differs, Changes: []plan.Change{{Path: plan.ForProvider + f.sourceField()}},
			Notes: []string{"the bundle is uploaded before the one at the gateway is deleted"},
		}}
		if f.usage == gateway.UsageDownstream {
			p.Steps[0].Notes = append(p.Steps[0].Notes, "if the CA has a new key, the gateway refuses the callers' current certificates; to change the key, add a second Certificate")
		}
	case may.ShouldUpdate():
		p.Steps = []plan.Step{{Action: plan.Update, Reason: plan.InProgress}}
	case may.ShouldCreate():
		// The create is not complete until the gateway trusts the bundle.
		p.Steps = []plan.Step{{Action: plan.Create, Reason: plan.InProgress}}
	}
	return p
}

// choose sets the writes of this reconcile.
func (e *external) choose(mg certificate, f facts, w writes) {
	e.facts, e.writes, e.plan = f, w, f.decidePlan(w, meta.WasDeleted(mg), e.Policies)
}
