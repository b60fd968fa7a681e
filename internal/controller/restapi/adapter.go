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

package restapi

import (
	"cmp"
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/mutualtls"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/routeguard"
)

type adapter struct{ lifecycle.Env }

var (
	_ lifecycle.Validator[*v1alpha1.RestApi, connection.ObservedRestAPI, gateway.RestAPIWrite] = adapter{}
	_ lifecycle.Assessor[*v1alpha1.RestApi, connection.ObservedRestAPI, gateway.RestAPIWrite]  = adapter{}
	_ lifecycle.Diagnoser[*v1alpha1.RestApi, connection.ObservedRestAPI]                       = adapter{}
	_ lifecycle.Replacer[*v1alpha1.RestApi, connection.ObservedRestAPI]                        = adapter{}
)

func (a adapter) Desired(ctx context.Context, mg *v1alpha1.RestApi, in lifecycle.Input[connection.ObservedRestAPI]) (lifecycle.Desired[gateway.RestAPIWrite], error) {
	plans, unresolved, err := resolvePlans(ctx, a.Kube, mg, a.Target.Endpoint)
	if err != nil {
		return lifecycle.Desired[gateway.RestAPIWrite]{}, err
	}
	if unresolved != nil && in.Observed != nil {
		// An API without plans allows every plan, so a missing plan must not shorten the list.
		plans = in.Observed.Spec.SubscriptionPlans
	}
	set, p := gatewaysecrets.New(a.Env, mg), mg.Spec.ForProvider.DeepCopy()
	findings, err := mutualtls.Resolve(ctx, a.Env, mg.GetNamespace(), tlsOf(p), apiOf(in.Observed), set)
	if err != nil {
		return lifecycle.Desired[gateway.RestAPIWrite]{}, err
	}
	set.Params(p)
	body, err := translate.RestAPI(in.Handle, *p, plans, in.Owner)
	if err != nil {
		return lifecycle.Desired[gateway.RestAPIWrite]{}, err
	}
	body = translate.PinValidation(body, apiOf(in.Observed), a.Policies.ShouldUpdate())
	body = routeguard.HideUndeployed(a.Env, body, apiOf(in.Observed))
	desired, err := gatewaysecrets.Attach(ctx, set, body, apiOf(in.Observed), func(w gateway.RestAPIWrite, _ *gateway.RestAPI) ([]string, error) {
		return a.Diff(w, in.Observed)
	})
	desired.Unresolved = unresolved
	return mutualtls.AddFindings(desired, findings), err
}

func tlsOf(p *v1alpha1.RestApiParameters) mutualtls.Spec {
	return mutualtls.Spec{Definitions: p.UpstreamDefinitions, Policies: p.Policies, Operations: p.Operations}
}

func apiOf(observed *connection.ObservedRestAPI) *gateway.RestAPI {
	if observed == nil {
		return nil
	}
	return &observed.RestAPI
}

func (adapter) Identify(observed *connection.ObservedRestAPI) lifecycle.Identity {
	id := lifecycle.Identity{ID: observed.Metadata.Name, Owner: observed.Metadata.Annotations[v1alpha1.AnnotationOwner], SoftDeleted: translate.IsSoftDeletedArtifact(&observed.RestAPI)}
	id.FormerAddress = translate.FormerAddress(&observed.RestAPI)
	if s := observed.Status; s != nil {
		id.CreatedAt, id.UpdatedAt = s.CreatedAt, s.UpdatedAt
	}
	return id
}

func (adapter) Diff(desired gateway.RestAPIWrite, observed *connection.ObservedRestAPI) ([]string, error) {
	return translate.DiffRestAPI(desired, &observed.RestAPI, observed.Listed)
}

func (adapter) Describe(_ *v1alpha1.RestApi, desired gateway.RestAPIWrite, observed *connection.ObservedRestAPI) lifecycle.Description[connection.ObservedRestAPI] {
	after, w := translate.DescribeArtifact(desired, apiOf(observed), func(desired gateway.RestAPIWrite, api *gateway.RestAPI) ([]translate.Change, error) {
		return translate.RestAPIChanges(desired, api, observed.Listed)
	})
	return lifecycle.Description[connection.ObservedRestAPI]{Write: w, After: &connection.ObservedRestAPI{RestAPI: *after}}
}

func (a adapter) SetAtProvider(mg *v1alpha1.RestApi, observed *connection.ObservedRestAPI, p lifecycle.Provenance) {
	if observed == nil {
		mg.Status.AtProvider = v1alpha1.RestApiObservation{}
		return
	}
	at := v1alpha1.RestApiObservation{
		ID:                observed.Metadata.Name,
		DisplayName:       observed.Spec.DisplayName,
		Version:           observed.Spec.Version,
		Context:           observed.Spec.ResolvedContext(),
		Hosts:             translate.Hosts(observed.Spec.Vhosts),
		SubscriptionPlans: observed.Spec.SubscriptionPlans,
		GatewayID:         p.GatewayID,
		Endpoint:          p.Endpoint,
		Origin:            p.Origin,
		UnknownFields:     a.UnknownFields(mg, observed),
		CreatedAt:         conditions.Seconds(p.CreatedAt),
		CreationStamp:     conditions.Microseconds(p.CreatedAt),
	}
	if s := observed.Status; s != nil {
		at.State, at.UpdatedAt, at.DeployedAt = s.State, conditions.Seconds(s.UpdatedAt), conditions.Seconds(s.DeployedAt)
	}
	if cmp.Or(at.State, observed.Spec.DeploymentState) != gateway.StateUndeployed {
		at.SubscriptionValidation = translate.SubscriptionValidation(observed.Spec)
		at.PublicOperations = translate.PublicOperations(observed.Spec)
		at.AcceptedCAs = mutualtls.AcceptedCAs(apiOf(observed), tlsOf(&mg.Spec.ForProvider), mg.Status.AtProvider.AcceptedCAs)
	}
	at.SubscriptionKeyHeader = new(translate.SubscriptionHeader(observed.Spec))
	at.UnownedSubscriptions = a.Gateway.UnownedOnAPI(at.ID, mg.Status.AtProvider.UnownedSubscriptions)
	mg.Status.AtProvider = at
	connection.ReportSpec(a.Gateway, apiOf(observed))
}

func (adapter) UnknownFields(mg *v1alpha1.RestApi, observed *connection.ObservedRestAPI) []string {
	return translate.UnknownFields(&mg.Spec.ForProvider, &observed.RestAPI)
}

func (adapter) UnknownFieldsPolicy(mg *v1alpha1.RestApi) v1alpha1.UnknownFieldsPolicy {
	return mg.Spec.UnknownFields
}

func (a adapter) Get(ctx context.Context, read connection.ReadOptions, handle string) (*connection.ObservedRestAPI, error) {
	return a.Gateway.ObserveRestAPI(ctx, read, handle)
}

func (a adapter) Create(ctx context.Context, desired gateway.RestAPIWrite) (*connection.ObservedRestAPI, error) {
	return asObserved(a.routes().Write(ctx, desired, nil, func(w gateway.RestAPIWrite) (*gateway.RestAPI, error) {
		return a.Gateway.CreateRestAPI(ctx, w)
	}))
}

func (a adapter) Update(ctx context.Context, _ *v1alpha1.RestApi, desired gateway.RestAPIWrite, observed *connection.ObservedRestAPI) (*connection.ObservedRestAPI, error) {
	updated, err := asObserved(a.routes().Write(ctx, desired, &observed.RestAPI, func(w gateway.RestAPIWrite) (*gateway.RestAPI, error) {
		return a.Gateway.UpdateRestAPI(ctx, w.Name, translate.KeepArtifactID(w, &observed.RestAPI))
	}))
	if err != nil {
		return nil, err
	}
	return updated, lifecycle.CheckOptIns(desired.Spec, updated.Spec)
}

func (a adapter) Delete(ctx context.Context, observed *connection.ObservedRestAPI) error {
	return a.Gateway.DeleteRestAPI(ctx, observed.Metadata.Name)
}

func asObserved(api *gateway.RestAPI, err error) (*connection.ObservedRestAPI, error) {
	if err != nil {
		return nil, err
	}
	return &connection.ObservedRestAPI{RestAPI: *api}, nil
}
