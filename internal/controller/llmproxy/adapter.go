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

package llmproxy

import (
	"context"
	"fmt"
	"iter"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/artifact"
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

func providers() artifact.Links[managed] {
	return artifact.Links[managed]{
		GroupVersionKind: v1alpha1.LlmProviderGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.LlmProvider{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.LlmProviderList{} },
		Noun:             "LLM provider",
		MissingReason:    v1alpha1.ReasonProviderMissing,
		Status: func(o client.Object) artifact.Linked {
			p, ok := o.(*v1alpha1.LlmProvider)
			if !ok {
				return artifact.Linked{}
			}
			at := p.Status.AtProvider
			return artifact.Linked{Handle: at.ID, Endpoint: at.Endpoint, Revision: at.Revision, Owner: p.Status.Deployed}
		},
		Get: func(ctx context.Context, c *gateway.Client, handle string) error {
			_, err := c.LLMProviders().Get(ctx, handle)
			return err
		},
		Of: func(mg managed) []artifact.Link {
			p := &mg.Spec.ForProvider
			links := []artifact.Link{{Field: providerField(0) + ".id", Handle: p.Provider.ID, Ref: p.Provider.IDRef, Selector: p.Provider.IDSelector}}
			for i, more := range p.AdditionalProviders {
				links = append(links, artifact.Link{Field: providerField(i+1) + ".id", Handle: more.ID, Ref: more.IDRef})
			}
			return links
		},
	}
}

func inboundTemplates() artifact.Links[managed] {
	return artifact.TemplateLinks(func(mg managed) []artifact.Link {
		if handle := mg.Spec.ForProvider.InboundTemplate; handle != "" {
			return []artifact.Link{{Field: "spec.forProvider.inboundTemplate", Handle: handle}}
		}
		return nil
	})
}

// providerField returns the path of a proxy's nth provider. The default provider is the first.
func providerField(n int) string {
	if n == 0 {
		return "spec.forProvider.provider"
	}
	return fmt.Sprintf("spec.forProvider.additionalProviders[%d]", n-1)
}

// auths yields each auth in a spec with the index of its LLM provider, as providerField counts them.
func auths(p *v1alpha1.LlmProxyParameters) iter.Seq2[int, *v1alpha1.ProviderAuth] {
	return func(yield func(int, *v1alpha1.ProviderAuth) bool) {
		more := p.Provider.Auth == nil || yield(0, p.Provider.Auth)
		for i, additional := range p.AdditionalProviders {
			more = more && (additional.Auth == nil || yield(i+1, additional.Auth))
		}
	}
}

func (a adapter) Desired(ctx context.Context, mg managed, in lifecycle.Input[object]) (lifecycle.Desired[body], error) {
	var built, builtInbound artifact.Built
	if o := in.Observed; o != nil {
		built = artifact.Built{Handles: o.Spec.ProviderIDs(), Annotations: o.Metadata.Annotations}
		builtInbound = artifact.Built{Handles: []string{o.Spec.InboundTemplate}, Annotations: o.Metadata.Annotations}
	}
	set, p := gatewaysecrets.New(a.Env, mg), mg.Spec.ForProvider.DeepCopy()
	handles, err := providers().Resolve(ctx, a.Env, mg, built, set)
	if err != nil {
		return lifecycle.Desired[body]{}, err
	}
	if _, err := inboundTemplates().Resolve(ctx, a.Env, mg, builtInbound, set); err != nil {
		return lifecycle.Desired[body]{}, err
	}
	set.Params(p)
	state, err := translate.LLMProxy(in.Handle, *p, handles, in.Owner)
	if err != nil {
		return lifecycle.Desired[body]{}, err
	}
	for n, auth := range auths(p) {
		if state.Spec.Providers()[n].Auth.Value, err = a.authValue(ctx, mg, set, providerField(n)+".auth", auth, handles[n]); err != nil {
			return lifecycle.Desired[body]{}, err
		}
	}
	if a.Policies.ShouldUpdate() {
		state.Spec = translate.OtherAsNone(state.Spec)
	}
	desired, err := gatewaysecrets.Attach(ctx, set, routeguard.HideUndeployed(a.Env, state, in.Observed), in.Observed, a.Diff)
	if err == nil {
		err = a.checkReach(ctx, mg, &desired, handles, set)
	}
	return desired, err
}

func (a adapter) SetAtProvider(mg managed, observed *object, p lifecycle.Provenance) {
	if mg.Status.AtProvider.Provider = ""; observed != nil {
		mg.Status.AtProvider.Provider = observed.Spec.Provider.ID
	}
	a.shared.SetAtProvider(mg, observed, p)
}
