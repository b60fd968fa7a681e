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

// Package restapi adapts RestApi to the shared life cycle. An API is identified by its handle,
// and its display name and version are unique too. An update replaces the whole API, so nothing
// is late-initialised.
package restapi

import (
	"context"
	"iter"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/mutualtls"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Setup adds a controller for RestApis.
func Setup(mgr ctrl.Manager, o scheduling.Options) error {
	k := Kind(mgr.GetClient())
	k.Survey = func(all iter.Seq[*v1alpha1.RestApi]) { o.Gateways.SetAPIReports(Reports(all)) }
	return k.Setup(mgr, o)
}

// Kind returns what the manager needs to run the RestApi controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.RestApi] {
	k := lifecycle.ByHandle(kube, lifecycle.Definition[*v1alpha1.RestApi]{
		GroupVersionKind: v1alpha1.RestApiGroupVersionKind,
		New:              func() *v1alpha1.RestApi { return &v1alpha1.RestApi{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.RestApiList{} },
		Noun:             "API",
		MissingReason:    v1alpha1.ReasonAPIMissing,
		Status:           status,
		Adopts:           func(mg *v1alpha1.RestApi) bool { return mg.Spec.AdoptionPolicy == v1alpha1.RestApiAdoptionTakeover },
		Name: func(mg *v1alpha1.RestApi) string {
			return mg.Spec.ForProvider.DisplayName + "/" + mg.Spec.ForProvider.Version
		},
		References: []rules.Reference[*v1alpha1.RestApi]{
			planReferences(),
			mutualtls.Certificates(func(mg *v1alpha1.RestApi) mutualtls.Spec { return tlsOf(&mg.Spec.ForProvider) }),
		},

		Secrets:          func(mg *v1alpha1.RestApi) []string { return gatewaysecrets.SecretNames(&mg.Spec.ForProvider) },
		RemoveCompanions: gatewaysecrets.Remove,
	}, func(env lifecycle.Env) lifecycle.Adapter[*v1alpha1.RestApi, connection.ObservedRestAPI, gateway.RestAPIWrite] {
		return adapter{env}
	})
	// While an edit is not applied, the gateway's API may accept a CA that the spec no longer names.
	reason := func(mg *v1alpha1.RestApi) []string { return []string{string(mg.GetCondition(xpv2.TypeSynced).Reason)} }
	k.AddWatchByStatus(&v1alpha1.Certificate{}, reason, func(ctx context.Context, c client.Object) []reconcile.Request {
		return k.Select(ctx, kube, func(mg *v1alpha1.RestApi) bool {
			return mg.Status.Deployed && mg.GetCondition(xpv2.TypeSynced).Reason == xpv2.ReasonReconcileError
		}, client.InNamespace(c.GetNamespace()))
	}, scheduling.ReferenceChanged())
	return k
}

func status(mg *v1alpha1.RestApi) lifecycle.Status {
	s, at := &mg.Status, &mg.Status.AtProvider
	return lifecycle.Status{
		Conditions: &s.ConditionedStatus, Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Name: at.DisplayName + "/" + at.Version,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt,
	}
}
