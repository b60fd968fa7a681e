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

// Package llmproxy adapts LlmProxy to the shared life cycle. An LLM proxy is identified by its handle.
package llmproxy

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
	managed = *v1alpha1.LlmProxy
	object  = gateway.LLMProxy
	body    = gateway.LLMProxyWrite
	shared  = artifact.Adapter[managed, v1alpha1.LlmProxyParameters, gateway.LLMProxySpec]
)

const noun = "LLM proxy"

// Setup adds a controller for LlmProxies.
func Setup(mgr ctrl.Manager, o scheduling.Options) error { return Kind(mgr.GetClient()).Setup(mgr, o) }

// Kind returns what the manager needs to run the LlmProxy controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.LlmProxy] {
	k := lifecycle.ByHandle(kube, artifact.Define(lifecycle.Definition[managed]{
		GroupVersionKind: v1alpha1.LlmProxyGroupVersionKind,
		New:              func() managed { return &v1alpha1.LlmProxy{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.LlmProxyList{} },
		Noun:             noun,
		MissingReason:    v1alpha1.ReasonProxyMissing,
		References: []rules.Reference[managed]{apiKeys(), gatewaysecrets.ManagedSecrets(func(mg managed) (all []*v1alpha1.Auth) {
			for _, a := range auths(&mg.Spec.ForProvider) {
				all = append(all, &a.Auth)
			}
			return all
		})},
	}, fields), func(env lifecycle.Env) lifecycle.Adapter[managed, object, body] {
		return adapter{shared{Env: env, Noun: noun, Fields: fields}}
	})
	providers().AddTo(k, kube)
	inboundTemplates().AddTo(k, kube)
	watchKeySecrets(k, kube)
	return k
}

func fields(mg managed) artifact.Fields[v1alpha1.LlmProxyParameters] {
	p, s := &mg.Spec.ForProvider, &mg.Status
	return artifact.Fields[v1alpha1.LlmProxyParameters]{
		AdoptionPolicy: mg.Spec.AdoptionPolicy, UnknownFields: mg.Spec.UnknownFields, ForProvider: p, Common: &p.ArtifactParameters,
		Conditions: &s.ConditionedStatus, Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt, AtProvider: &s.AtProvider.ArtifactObservation,
	}
}
