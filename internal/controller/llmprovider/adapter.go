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

package llmprovider

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/artifact"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/routeguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

type adapter struct{ shared }

var (
	_ lifecycle.Validator[managed, object, body] = adapter{}
	_ lifecycle.Replacer[managed, object]        = adapter{}
	_ lifecycle.Assessor[managed, object, body]  = adapter{}
	_ lifecycle.Diagnoser[managed, object]       = adapter{}
	_ lifecycle.DeleteChecker[object]            = adapter{}
	_ lifecycle.UseChecker[object]               = adapter{}
)

func templates() artifact.Links[managed] {
	return artifact.TemplateLinks(func(mg managed) []artifact.Link {
		p := &mg.Spec.ForProvider
		return []artifact.Link{{Field: "spec.forProvider.template", Handle: p.Template, Ref: p.TemplateRef, Selector: p.TemplateSelector}}
	})
}

func (a adapter) Desired(ctx context.Context, mg managed, in lifecycle.Input[object]) (lifecycle.Desired[body], error) {
	var built artifact.Built
	if o := in.Observed; o != nil {
		built = artifact.Built{Handles: []string{o.Spec.Template}, Annotations: o.Metadata.Annotations}
	}
	set, p := gatewaysecrets.New(a.Env, mg), mg.Spec.ForProvider.DeepCopy()
	handles, err := templates().Resolve(ctx, a.Env, mg, built, set)
	if err != nil {
		return lifecycle.Desired[body]{}, err
	}
	set.Params(p)
	state, err := translate.LLMProvider(in.Handle, *p, handles[0], in.Owner)
	if err != nil {
		return lifecycle.Desired[body]{}, err
	}
	if auth := state.Spec.Upstream.Auth; auth != nil {
		auth.Value = set.Auth(ctx, "spec.forProvider.upstream.auth", p.Upstream.Auth)
	}
	if a.Policies.ShouldUpdate() {
		state.Spec = translate.OtherAsNone(state.Spec)
	}
	desired, err := gatewaysecrets.Attach(ctx, set, routeguard.HideUndeployed(a.Env, state, in.Observed), in.Observed, a.Diff)
	if err == nil {
		a.CheckCost(ctx, mg, &desired, state.Spec.LLMPolicies, handles[0])
	}
	return desired, err
}

func (a adapter) SetAtProvider(mg managed, observed *object, p lifecycle.Provenance) {
	at := &mg.Status.AtProvider
	if at.Template, at.Revision = "", ""; observed != nil {
		at.Template, at.Revision = observed.Spec.Template, translate.LLMProviderRevision(observed)
	}
	a.shared.SetAtProvider(mg, observed, p)
}

// CheckDelete blocks the deletion of an LLM provider that a Model or an LLM proxy uses. For a proxy's default
// provider, the gateway refuses the DELETE, but only after it has deleted the provider's keys. It does
// delete an additional provider, and then fails at its next start. The proxies are listed live, and a
// failed list blocks the deletion too.
func (a adapter) CheckDelete(ctx context.Context, observed *object) (*event.Event, error) {
	if err := a.awaitModels(ctx, observed); err != nil {
		return nil, err
	}
	proxies, err := a.Gateway.LLMProxies().List(ctx)
	usersAmong := func(proxies []gateway.LLMProxy) []string {
		return translate.ProviderUsers(observed.Metadata.Name, proxies)
	}
	users := usersAmong(proxies)
	if err != nil || len(users) == 0 {
		return nil, err
	}
	softDeleted := remedy.SoftDeletedUsers(translate.SoftDeletedUsers(proxies, usersAmong))
	if len(usersAmong(slices.DeleteFunc(proxies, func(p gateway.LLMProxy) bool { return translate.IsSoftDeletedArtifact(&p) }))) == 0 {
		// Those proxies may come back, and serve no calls until then. The provider's own callers must not pass meanwhile.
		return nil, lifecycle.Keep(errors.New("the gateway cannot delete it while an LLM proxy uses it" + softDeleted))
	}
	err = fmt.Errorf("the LLM provider is in use by LLM proxies at the gateway: %s; delete them or give them another provider, "+
		"or keep the LLM provider: create an LlmProvider with another metadata.name and the annotation crossplane.io/external-name: %s in this namespace, or remove Delete from spec.managementPolicies",
		strings.Join(users, ", "), observed.Metadata.Name)
	// Poll, because no watch event reports the deletion of a proxy that has no managed resource.
	return nil, scheduling.RetryAfter(lifecycle.InUse(err), a.Options.PollInterval)
}

func (a adapter) InUse(ctx context.Context, observed *object) (bool, error) {
	if models, err := a.modelsOf(ctx, observed); err != nil || len(models) > 0 {
		return len(models) > 0, err
	}
	proxies, err := a.Gateway.LLMProxies().List(ctx)
	return len(translate.ProviderUsers(observed.Metadata.Name, proxies)) > 0, err
}
