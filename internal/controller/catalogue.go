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

// Package controller is the catalogue of the kinds of managed resource. Each folder below it has the
// controller of one kind, and internal/reconciler has what the kinds share.
package controller

import (
	"reflect"

	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/agent"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/graphqlapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovider"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovidertemplate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmproxy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/managedsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/mcp"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Kinds returns all kinds in dependency order: a kind comes after the kinds that it refers to. ApiKey and
// LlmProxy can refer to each other, and ApiKey comes first.
//
// After adding a kind, run the test in test/kinds: it names the other places that need the kind.
func Kinds() []Kind {
	return []Kind{
		kindOf("certificates", certificate.Kind, certificate.Setup),
		kindOf("managedsecrets", managedsecret.Kind, managedsecret.Setup),
		kindOf("subscriptionplans", subscriptionplan.Kind, subscriptionplan.Setup),
		kindOf("restapis", restapi.Kind, restapi.Setup),
		kindOf("mcps", mcp.Kind, mcp.Setup),
		kindOf("subscriptions", subscription.Kind, subscription.Setup),
		kindOf("llmprovidertemplates", llmprovidertemplate.Kind, llmprovidertemplate.Setup),
		kindOf("llmproviders", llmprovider.Kind, llmprovider.Setup),
		kindOf("agents", agent.Kind, agent.Setup),
		kindOf("graphqlapis", graphqlapi.Kind, graphqlapi.Setup),
		kindOf("apikeys", apikey.Kind, apikey.Setup),
		kindOf("llmproxies", llmproxy.Kind, llmproxy.Setup),
	}
}

// A Kind of managed resource.
type Kind struct {
	GroupVersionKind schema.GroupVersionKind
	Resource         schema.GroupResource

	// Setup adds the kind's controller to a manager.
	Setup func(ctrl.Manager, scheduling.Options) error

	// Preview returns the part of the controller that only reads, for kubectl apiplatform diff.
	Preview func(kube client.Client) Preview
}

func kindOf[T v1alpha1.Managed](plural string, wire func(client.Client) *scheduling.Kind[T], setup func(ctrl.Manager, scheduling.Options) error) Kind {
	return Kind{
		GroupVersionKind: v1alpha1.SchemeGroupVersion.WithKind(reflect.TypeFor[T]().Elem().Name()),
		Resource:         schema.GroupResource{Group: v1alpha1.Group, Resource: plural},
		Setup:            setup,
		Preview:          func(kube client.Client) Preview { return previewOf(wire(kube)) },
	}
}
