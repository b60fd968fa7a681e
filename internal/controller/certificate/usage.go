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

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/plan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// fits reports whether an upload of this resource would serve the same purpose as a bundle.
func (f facts) fits(c gateway.Certificate) bool {
	return c.EffectiveUsage() == f.usage && !c.HasSpecialRole()
}

// checkFit refuses to take a bundle over, if replacing the bundle would change its purpose.
func (e *external) checkFit(f facts, bundles []gateway.Certificate) error {
	for _, c := range bundles {
		if f.fits(c) {
			continue
		}
		p := rules.Problemf(v1alpha1.ReasonConflict, "the gateway's certificate %q has the usage %s, not %s; delete this Certificate, and create it again with spec.forProvider.usage: %[2]s or under another name",
			c.Name, c.EffectiveUsage(), f.usage)
		if c.HasSpecialRole() {
			p = rules.Problemf(v1alpha1.ReasonConflict, "the gateway's certificate %q has the role %s, which an import would lose; set spec.managementPolicies to [Observe]", c.Name, c.Role)
		}
		p.RetryWithin = e.Options.PollInterval
		return p
	}
	return nil
}

// checkSupport asks before each upload, because an older gateway drops the usage without an error.
func (e *external) checkSupport(ctx context.Context, usage string) error {
	if usage == gateway.UsageUpstream {
		return nil
	}
	if supported, err := e.Gateway.SupportsMutualTLS(ctx); supported || err != nil {
		return rules.Unavailable(err)
	}
	p := unsupported(usage)
	p.RetryWithin = e.Options.PollInterval
	return p
}

func unsupported(usage string) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonRefused, "spec.forProvider.usage: %s needs gateway %s or later, and an older gateway would trust the certificate for backends; upgrade every replica of the gateway",
		usage, gateway.MutualTLSSince)
}

// lostUsage reports whether the gateway trusts an upload of this resource for backends by mistake. That
// happens if the gateway is rolled back, or if only some of its replicas are upgraded.
func (f facts) lostUsage(c gateway.Certificate) bool {
	return f.usage != gateway.UsageUpstream && c.EffectiveUsage() == gateway.UsageUpstream
}

// misfiled returns the uploads that have lost their usage. Without a baseline, a bundle may instead be
// the orphan of an earlier Certificate with this name and another usage.
func (f facts) misfiled() []gateway.Certificate {
	return slices.DeleteFunc(f.uploadedBy(f.owner), func(c gateway.Certificate) bool {
		return !f.lostUsage(c) || !f.recorded.exists() && !f.hasDesiredName(c)
	})
}

// observeMisfiled has Update end the gateway's trust in the misfiled bundles, unless APIs need them. The
// answer may have come from one older replica, while the others serve those APIs.
func (e *external) observeMisfiled(ctx context.Context, mg certificate, f facts, misfiled []gateway.Certificate) (_ managed.ExternalObservation, err error) {
	var users []string
	// A newer replica shows the usage that is stored, so its answer is proof.
	if misfiled[0].Usage == "" {
		// An API without an accept list needs the bundles that the gateway has acknowledged as client CAs.
		if users, err = e.listUsers(ctx, misfiled, f.published.Usage == v1alpha1.CertificateUsageDownstream); err != nil {
			return managed.ExternalObservation{}, err
		}
	}
	if len(users) > 0 {
		p := rules.Problemf(v1alpha1.ReasonRefused, "the gateway answered as a version before %s, which trusts the certificate %q for backends; the certificate is kept for %s; "+
			"upgrade every replica of the gateway, or remove mutual TLS from those APIs", gateway.MutualTLSSince, misfiled[0].Name, describeAPIs(users))
		p.RetryWithin = slowCheck
		return managed.ExternalObservation{}, p
	}
	mg.Status.AtProvider = v1alpha1.CertificateObservation{}
	if !e.Policies.ShouldUpdate() {
		return managed.ExternalObservation{}, rules.Problemf(v1alpha1.ReasonRefused,
			"the gateway trusts the certificate %q for backends, because the usage %s needs gateway %s; delete the certificate at the gateway, or add Update to spec.managementPolicies",
			misfiled[0].Name, f.usage, gateway.MutualTLSSince)
	}
	return e.withdraw(mg, f, writes{remove: misfiled}), nil
}

// observeUnsupported reports a gateway without usages. If a misfiled bundle was deleted without an
// acknowledgement, the gateway may still trust it, so the reload goes first.
func (e *external) observeUnsupported(mg certificate, f facts, problem error) (managed.ExternalObservation, error) {
	if _, refused := errors.AsType[*rules.Problem](problem); refused && f.recorded.reload && e.Policies.ShouldUpdate() {
		return e.withdraw(mg, f, writes{reload: true}), nil
	}
	return managed.ExternalObservation{}, problem
}

func (e *external) withdraw(mg certificate, f facts, w writes) managed.ExternalObservation {
	p := unsupported(f.usage)
	p.SetConditions(mg)
	e.facts, e.writes, e.plan = f, w, plan.Plan{
		Steps:   []plan.Step{{Action: plan.Update, Reason: plan.InProgress, Notes: []string{"the gateway trusts the certificate for backends, so it is deleted"}}},
		Problem: &plan.Problem{Reason: p.Reason, Message: p.Message},
	}
	return managed.ExternalObservation{ResourceExists: true, Diff: "usage"}
}
