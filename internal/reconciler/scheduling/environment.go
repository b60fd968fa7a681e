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

package scheduling

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// An environmentBuilder builds the Environment of each reconcile.
type environmentBuilder struct {
	kube     client.Client
	cache    client.Reader
	recorder event.Recorder
	log      logging.Logger
	options  Options
}

// Environment returns the environment for one reconcile of a managed resource.
func (e environmentBuilder) Environment(ctx context.Context, mg resource.ModernManaged) (Environment, error) {
	gw, err := gatewayFor(ctx, e.options.Gateways, mg)
	if err != nil {
		return Environment{}, err
	}
	if stateFrom(ctx).news.newDemand && reconcileRequested(mg) {
		gw.RetryLogin()
	}
	return e.environmentAt(ctx, mg, gw), nil
}

func (e environmentBuilder) environmentAt(ctx context.Context, mg resource.ModernManaged, gw *connection.Gateway) Environment {
	return Environment{
		Gateway:  gw,
		Read:     readOptionsFor(mg, e.options.MinPollInterval, stateFrom(ctx)),
		NewLeak:  stateFrom(ctx).news.leaked,
		Veto:     stateFrom(ctx).veto,
		Memory:   stateFrom(ctx).memory,
		Kube:     e.kube,
		Cache:    e.cache,
		Recorder: e.recorder,
		Policies: e.policiesOf(mg),
		Options:  e.options,
	}
}

func (e environmentBuilder) policiesOf(mg resource.ModernManaged) managed.ManagementPoliciesChecker {
	return managed.NewManagementPoliciesResolver(e.options.Features.Enabled(feature.EnableBetaManagementPolicies), mg.GetManagementPolicies())
}

// gatewayFor returns a managed resource's gateway. A resource that is being deleted falls back to
// the last working connection, so that a missing provider config or Secret does not block the
// deletion.
func gatewayFor(ctx context.Context, gateways *connection.Pool, mg resource.ModernManaged) (*connection.Gateway, error) {
	ref := ConfigOf(mg)
	gw, err := gateways.For(ctx, ref, mg.GetNamespace())
	if err == nil {
		return gw, nil
	}
	if !meta.WasDeleted(mg) {
		return nil, err
	}
	if connection.IsUnusable(err) {
		if gw, ok := gateways.LastGood(ctx, ref, mg.GetNamespace()); ok {
			return gw, nil
		}
	}
	return nil, fmt.Errorf("%w; the external resource cannot be deleted without a working provider config: restore it, "+
		"point spec.providerConfigRef at another provider config of the same gateway, "+
		"or leave the external resource at the gateway by removing Delete from spec.managementPolicies", err)
}
