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

package mutualtls

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Findings are the problems and notes that hold no update back.
type Findings struct {
	unresolved, unusable *rules.Problem
	notes                []string
}

// AddFindings returns a desired state that reports the findings.
func AddFindings[D any](d lifecycle.Desired[D], f Findings) lifecycle.Desired[D] {
	d.Unresolved, d.Unusable = cmp.Or(d.Unresolved, f.unresolved), cmp.Or(d.Unusable, f.unusable)
	d.Notes = append(d.Notes, f.notes...)
	return d
}

// Resolve replaces the names of Certificates in a deep copy of a spec by their names at the gateway, and
// adds these names to a set. Observed is nil before a create.
func Resolve[S gateway.ArtifactSpec[S]](ctx context.Context, env lifecycle.Env, namespace string, s Spec, observed *gateway.Artifact[S], set *gatewaysecrets.Set) (Findings, error) {
	policies := s.authPolicies()
	withTLS := slices.IndexFunc(s.Definitions, func(d v1alpha1.UpstreamDefinition) bool { return d.TLS != nil })
	if len(policies) == 0 && withTLS < 0 {
		return Findings{}, nil
	}
	r := resolver{Env: env, namespace: namespace, deployed: deployedOf(observed), writes: observed == nil || env.Policies.ShouldUpdate()}

	if p := decideWidening(policies, r.deployed); p != nil && r.writes {
		return Findings{}, p
	}
	var err error
	if withTLS >= 0 && len(r.deployed.backends) == 0 {
		err = r.checkSupport(ctx, tlsField(withTLS))
	} else if len(policies) > 0 && !r.deployed.hasPolicy {
		err = r.checkSupport(ctx, policies[0].field)
	}
	if err != nil {
		return Findings{}, err
	}

	if err := r.replaceNames(ctx, s.references(), set); err != nil {
		return Findings{}, err
	}
	return r.Findings, nil
}

type resolver struct {
	lifecycle.Env
	Findings

	namespace string
	deployed  deployed
	// writes is false if the spec is only compared with the gateway's API.
	writes bool
}

// checkSupport asks before the write, because an older gateway drops a tls block and serves the API without it.
func (r *resolver) checkSupport(ctx context.Context, field string) error {
	if !r.writes {
		return nil
	}
	supported, err := r.Gateway.SupportsMutualTLS(ctx)
	if supported || err != nil {
		return rules.Unavailable(err)
	}
	scheduling.KeepPolling(ctx)
	return rules.Problemf(v1alpha1.ReasonRefused, "%s: mutual TLS needs gateway %s or later; upgrade the gateway, or use another kind of authentication", field, gateway.MutualTLSSince)
}

func (r *resolver) replaceNames(ctx context.Context, references []reference, set *gatewaysecrets.Set) error {
	var expired []reference
	var clientCA string
	for _, ref := range references {
		names, err := r.gatewayNames(ctx, ref)
		if err != nil {
			return err
		}
		if len(names) == 0 {
			expired = append(expired, ref)
			continue
		}
		if ref.usage == v1alpha1.CertificateUsageDownstream {
			clientCA = cmp.Or(clientCA, names[0])
		}
		if joined := strings.Join(names, translate.NameSeparator); joined != ref.name {
			ref.rename(names)
			set.Input(ref.inputKey(), joined)
		}
	}
	// No call passes with an expired CA, so the API is the same without it. Waiting for the CA would keep
	// the API from its other callers after the gateway has lost its data.
	for _, ref := range expired {
		if !ref.omit(clientCA) && r.writes {
			return ref.expired()
		}
		r.unusable = cmp.Or(r.unusable, ref.expired())
	}
	return nil
}

// getCertificate returns nil if the namespace has no such Certificate.
func getCertificate(ctx context.Context, kube client.Reader, namespace, name string) (*v1alpha1.Certificate, error) {
	c := &v1alpha1.Certificate{}
	if err := kube.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, c); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot get Certificate %q", name)
	}
	return c, nil
}

// gatewayNames returns the names that stand for a reference at the gateway. It returns no name and no error
// for an expired CA that the gateway lacks.
func (r *resolver) gatewayNames(ctx context.Context, ref reference) ([]string, error) {
	c, err := getCertificate(ctx, r.Kube, r.namespace, ref.name)
	if err != nil {
		return nil, err
	}
	problem := decideUsable(ref, c, r.Target.Endpoint)
	atGateway := c != nil && c.Status.AtProvider.Name != ""
	// A comparison grants nothing, so it may also use a Certificate that a write must not use.
	if problem == nil || atGateway && !r.writes {
		r.checkExpiry(ctx, ref, c.Status.AtProvider)
		return namesOf(c.Status.AtProvider), nil
	}
	// A name that stood for a Certificate in the last write must not pass to another client's CA.
	neverACertificate := c == nil && r.deployed.names[ref.inputKey()] == ""
	if neverACertificate && ref.usage == v1alpha1.CertificateUsageDownstream && r.writes {
		if exists, err := r.isUnmanagedClientCA(ctx, ref.name); exists || err != nil {
			r.notes = append(r.notes, fmt.Sprintf("%s: this namespace has no Certificate %q, so the API uses the gateway's client CA of that name", ref.field, ref.name))
			return []string{ref.name}, err
		}
		scheduling.KeepPolling(ctx)
	}
	names := decideKept(ref, r.deployed)
	switch {
	case names != nil:
	case expiredBeforeUpload(ref, c, r.Now()):
		return nil, nil
	case r.writes:
		return nil, problem
	default:
		names = []string{ref.name}
	}
	r.unresolved = cmp.Or(r.unresolved, problem)
	return names, nil
}

// isUnmanagedClientCA reports whether a client CA of this name was uploaded without the provider. An API
// that named a Certificate's upload directly would follow no renewal, and would block the deletion.
func (r *resolver) isUnmanagedClientCA(ctx context.Context, name string) (bool, error) {
	if translate.BundleOwner(name) != "" {
		return false, nil
	}
	if slices.Contains(r.deployed.cas, name) {
		return true, nil
	}
	listed, err := r.Gateway.ListCertificates(ctx)
	return slices.ContainsFunc(listed, func(c gateway.Certificate) bool {
		return c.Name == name && c.Usage == gateway.UsageDownstream
	}), rules.Unavailable(err)
}

func (r *resolver) checkExpiry(ctx context.Context, ref reference, at v1alpha1.CertificateObservation) {
	switch expiry := expiryOf(at); {
	case expiry == nil:
	case r.Now().Before(expiry.Time):
		scheduling.ReconcileAt(ctx, expiry.Time)
	default:
		r.unusable = cmp.Or(r.unusable, ref.expired())
	}
}
