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

package mcp

import (
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/routeguard"
)

type adapter struct{ shared }

var (
	_ lifecycle.Validator[managed, object, body] = adapter{}
	_ lifecycle.Replacer[managed, object]        = adapter{}
	_ lifecycle.Assessor[managed, object, body]  = adapter{}
	_ lifecycle.Diagnoser[managed, object]       = adapter{}
)

func (a adapter) Desired(ctx context.Context, mg managed, in lifecycle.Input[object]) (lifecycle.Desired[body], error) {
	set, p := gatewaysecrets.New(a.Env, mg), mg.Spec.ForProvider.DeepCopy()
	set.Params(p)
	state, err := translate.MCP(in.Handle, *p, in.Owner)
	if err != nil {
		return lifecycle.Desired[body]{}, err
	}
	if auth := state.Spec.Upstream.Auth; auth != nil {
		auth.Value = set.Auth(ctx, "spec.forProvider.upstream.auth", p.Upstream.Auth)
	}
	state = translate.PinValidation(state, in.Observed, a.Policies.ShouldUpdate())
	return gatewaysecrets.Attach(ctx, set, routeguard.HideUndeployed(a.Env, state, in.Observed), in.Observed, a.Diff)
}

func (a adapter) SetAtProvider(mg managed, observed *object, p lifecycle.Provenance) {
	a.shared.SetAtProvider(mg, observed, p)
	if observed == nil {
		return
	}
	at := &mg.Status.AtProvider
	if at.SubscriptionPlans = observed.Spec.SubscriptionPlans; observed.Routed().Deployed {
		at.SubscriptionValidation = translate.SubscriptionValidation(observed.Spec)
	}
}
