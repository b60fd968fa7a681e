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

// Package graphqlapi adapts GraphQLApi to the shared life cycle. An API is identified by its handle.
package graphqlapi

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/artifact"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

type (
	managed = *v1alpha1.GraphQLApi
	object  = gateway.GraphQLAPI
	body    = gateway.GraphQLAPIWrite
	shared  = artifact.Adapter[managed, v1alpha1.GraphQLApiParameters, gateway.GraphQLAPISpec]
)

const noun = "GraphQL API"

// Setup adds a controller for GraphQLApis.
func Setup(mgr ctrl.Manager, o scheduling.Options) error { return Kind(mgr.GetClient()).Setup(mgr, o) }

// Kind returns what the manager needs to run the GraphQLApi controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.GraphQLApi] {
	return lifecycle.ByHandle(kube, artifact.Define(lifecycle.Definition[managed]{
		GroupVersionKind: v1alpha1.GraphQLApiGroupVersionKind,
		New:              func() managed { return &v1alpha1.GraphQLApi{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.GraphQLApiList{} },
		Noun:             noun,
		MissingReason:    v1alpha1.ReasonAPIMissing,
	}, fields), func(env lifecycle.Env) lifecycle.Adapter[managed, object, body] {
		return adapter{shared{Env: env, Noun: noun, Fields: fields, Changes: translate.GraphQLAPIChanges}}
	})
}

func fields(mg managed) artifact.Fields[v1alpha1.GraphQLApiParameters] {
	p, s := &mg.Spec.ForProvider, &mg.Status
	return artifact.Fields[v1alpha1.GraphQLApiParameters]{
		AdoptionPolicy: mg.Spec.AdoptionPolicy, UnknownFields: mg.Spec.UnknownFields, ForProvider: p,
		Common:     &v1alpha1.ArtifactParameters{DisplayName: p.DisplayName, Version: p.Version, DeploymentState: p.DeploymentState},
		Conditions: &s.ConditionedStatus, Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt, AtProvider: &s.AtProvider,
	}
}
