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
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// fits reports whether a bundle at the gateway has this Certificate's usage and role.
func (f facts) fits(c gateway.Certificate) bool {
	return c.EffectiveUsage() == f.usage && gateway.SpecialRole(c.Role) == f.role
}

// checkFit refuses to manage a bundle with another usage or role. The provider would replace the
// bundle with its own upload, and so change what the gateway trusts it for.
func (e *external) checkFit(ctx context.Context, f facts, bundles []gateway.Certificate) error {
	for _, c := range bundles {
		if f.fits(c) {
			continue
		}
		p := rules.Problemf(v1alpha1.ReasonConflict, "the gateway's certificate %q has the usage %s, not %s; delete this Certificate, and create it again with spec.forProvider.usage: %[2]s or under another name",
			c.Name, c.EffectiveUsage(), f.usage)
		switch role := gateway.SpecialRole(c.Role); {
		case role != "":
			p = rules.Problemf(v1alpha1.ReasonConflict, "the gateway's certificate %q has the role %s, which an import would lose; delete this Certificate, and create it again with spec.forProvider.usage: %s and role: %[2]s or under another name",
				c.Name, role, c.Usage)
		case c.EffectiveUsage() == f.usage:
			p = rules.Problemf(v1alpha1.ReasonConflict, "the gateway's certificate %q does not have the role %s; delete this Certificate, and create it again without spec.forProvider.role or under another name", c.Name, f.role)
		}
		scheduling.KeepPolling(ctx)
		return p
	}
	return nil
}

// checkDefault refuses the upload of a second default identity, as the gateway would, and says how to resolve it.
func (f facts) checkDefault(ctx context.Context, w writes) error {
	i := slices.IndexFunc(f.listed, func(c gateway.Certificate) bool { return c.Role == gateway.RoleDefault })
	if f.role != gateway.RoleDefault || len(w.upload) == 0 || i < 0 {
		return nil
	}
	scheduling.KeepPolling(ctx)
	wayOut := "delete the Certificate that uploaded it, or give that Certificate the new tlsSecretRef"
	if translate.BundleOwner(f.listed[i].Name) == "" {
		wayOut = "delete it, or import it with its name in the annotation crossplane.io/external-name"
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "the gateway already has the default identity %q, and takes only one; %s", f.listed[i].Name, wayOut)
}

// checkSupport returns a problem if the usage needs mutual TLS and the gateway lacks it. It runs before
// each upload, because an older gateway ignores the usage and trusts the certificate for backends.
func (e *external) checkSupport(ctx context.Context, usage string) error {
	if usage == gateway.UsageUpstream {
		return nil
	}
	if supported, err := e.Gateway.SupportsMutualTLS(ctx); supported || err != nil {
		return rules.Unavailable(err)
	}
	scheduling.KeepPolling(ctx)
	return unsupported(usage)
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

// misfiled returns this Certificate's uploads that the gateway trusts for backends by mistake. Without a
// baseline, only bundles with a desired name count. Any other bundle may have been left by an earlier
// Certificate with the same name and the usage upstream.
func (f facts) misfiled() []gateway.Certificate {
	return slices.DeleteFunc(f.uploadedBy(f.owner), func(c gateway.Certificate) bool {
		return !f.lostUsage(c) || !f.recorded.exists() && !f.hasDesiredName(c)
	})
}

// observeMisfiled plans an Update that deletes the misfiled bundles, unless APIs use them. In that case the
// list may have come from one old replica, while the upgraded replicas need the bundles for those APIs.
func (e *external) observeMisfiled(ctx context.Context, mg certificate, f facts, misfiled []gateway.Certificate) (_ managed.ExternalObservation, err error) {
	var users []string
	// Only an old replica lists no usage. If the list has a usage, the bundle really is stored with the
	// wrong one, and is deleted whichever APIs name it.
	if misfiled[0].Usage == "" {
		// If status shows the bundles as client CAs, APIs without an accept list depend on them too.
		if users, err = e.listUsers(ctx, misfiled, f.published.Usage == v1alpha1.CertificateUsageDownstream && f.role == ""); err != nil {
			return managed.ExternalObservation{}, err
		}
	}
	if len(users) > 0 {
		p := rules.Problemf(v1alpha1.ReasonRefused, "at least one replica of the gateway is older than %s, and so trusts the certificate %q for backends by mistake; the certificate is not deleted, because it is used by %s; "+
			"upgrade every replica of the gateway, or remove mutual TLS from those APIs", gateway.MutualTLSSince, misfiled[0].Name, describeAPIs(users))
		scheduling.ReconcileAt(ctx, e.Now().Add(slowCheck))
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

// observeUnsupported reports a gateway without mutual TLS. If a reload is pending, it plans the reload
// first: after an unacknowledged DELETE of a misfiled bundle, the gateway may still trust that bundle.
func (e *external) observeUnsupported(mg certificate, f facts, problem error) (managed.ExternalObservation, error) {
	if _, refused := errors.AsType[*rules.Problem](problem); refused && f.recorded.reload && e.Policies.ShouldUpdate() {
		return e.withdraw(mg, f, writes{reload: true}), nil
	}
	return managed.ExternalObservation{}, problem
}

func (e *external) withdraw(mg certificate, f facts, w writes) managed.ExternalObservation {
	p := unsupported(f.usage)
	p.SetConditions(mg)
	e.facts, e.writes, e.plan = f, w, writeplan.Plan{
		Steps:   []writeplan.Step{{Action: writeplan.Update, Reason: writeplan.InProgress, Notes: []string{"the gateway trusts the certificate for backends, so it is deleted"}}},
		Problem: &writeplan.Problem{Reason: p.Reason, Message: p.Message},
	}
	return managed.ExternalObservation{ResourceExists: true, Diff: "usage"}
}
