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

// Package llmprovider adapts LlmProvider to the shared life cycle. An LLM provider is identified by
// its handle.
package llmprovider

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/artifact"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

type (
	managed = *v1alpha1.LlmProvider
	object  = gateway.LLMProvider
	body    = gateway.LLMProviderWrite
	shared  = artifact.Adapter[managed, v1alpha1.LlmProviderParameters, gateway.LLMProviderSpec]
)

const noun = "LLM provider"

// Setup adds a controller for LlmProviders.
func Setup(mgr ctrl.Manager, o scheduling.Options) error { return Kind(mgr.GetClient()).Setup(mgr, o) }

// Kind returns what the manager needs to run the LlmProvider controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.LlmProvider] {
	k := lifecycle.ByHandle(kube, artifact.Define(lifecycle.Definition[managed]{
		GroupVersionKind: v1alpha1.LlmProviderGroupVersionKind,
		New:              func() managed { return &v1alpha1.LlmProvider{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.LlmProviderList{} },
		Noun:             noun,
		MissingReason:    v1alpha1.ReasonProviderMissing,
		Dependency:       true,
		References: []rules.Reference[managed]{
			gatewaysecrets.ManagedSecrets(func(mg managed) []*v1alpha1.Auth { return []*v1alpha1.Auth{mg.Spec.ForProvider.Upstream.Auth} }),
		},
		Users: []lifecycle.User{{
			GroupVersionKind: v1alpha1.LlmProxyGroupVersionKind,
			New:              func() client.Object { return &v1alpha1.LlmProxy{} },
			Uses: func(o client.Object) string {
				if proxy, ok := o.(*v1alpha1.LlmProxy); ok {
					return proxy.Status.AtProvider.Provider
				}
				return ""
			},
		}},
	}, fields), func(env lifecycle.Env) lifecycle.Adapter[managed, object, body] {
		return adapter{shared{Env: env, Noun: noun, Fields: fields}}
	})
	templates().AddTo(k, kube)
	return k
}

func fields(mg managed) artifact.Fields[v1alpha1.LlmProviderParameters] {
	p, s := &mg.Spec.ForProvider, &mg.Status
	return artifact.Fields[v1alpha1.LlmProviderParameters]{
		AdoptionPolicy: mg.Spec.AdoptionPolicy, UnknownFields: mg.Spec.UnknownFields, ForProvider: p, Common: &p.ArtifactParameters,
		Conditions: &s.ConditionedStatus, Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt, AtProvider: &s.AtProvider.ArtifactObservation,
	}
}
