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
	"context"
	"time"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/artifact"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/mutualtls"
)

var _ lifecycle.Withdrawer[*v1alpha1.RestApi, connection.ObservedRestAPI] = adapter{}

func (adapter) MayWithdraw(mg *v1alpha1.RestApi) bool {
	return undeploys(mg) || tlsOf(&mg.Spec.ForProvider).HasPolicy()
}

func undeploys(mg *v1alpha1.RestApi) bool {
	return ptr.Deref(mg.Spec.ForProvider.DeploymentState, "") == v1alpha1.DeploymentStateUndeployed
}

// Withdrawal returns the update that undeploys the API, or that locks out the callers of a removed client CA, or nil.
func (a adapter) Withdrawal(ctx context.Context, mg *v1alpha1.RestApi, observed *connection.ObservedRestAPI, since time.Time) (*lifecycle.Withdrawal[connection.ObservedRestAPI], error) {
	api := apiOf(observed)
	if undeploys(mg) {
		if artifact.IsUndeployed(mg, api) {
			return nil, nil
		}
		return a.Undeploy(observed), nil
	}
	if !mutualtls.AdmitsByCertificate(api) {
		return nil, nil
	}
	body := api.AsWrite()
	removal, err := mutualtls.WithdrawCAs(ctx, a.Env, mg, tlsOf(&mg.Spec.ForProvider), &body, since)
	if err != nil {
		return nil, err
	}
	w := &lifecycle.Withdrawal[connection.ObservedRestAPI]{
		Ends: "the access of a replaced or removed client CA", Erases: api.Unknown,
		Postponable: removal.Postponable, Effect: removal.Effect, Avoidable: removal.Avoidable,
	}
	if removal.Due {
		w.Send = func(ctx context.Context) (*connection.ObservedRestAPI, error) { return a.putWithdrawal(ctx, body) }
	}
	return w, nil
}

func (a adapter) Undeploy(observed *connection.ObservedRestAPI) *lifecycle.Withdrawal[connection.ObservedRestAPI] {
	return artifact.Undeploy(a.Env, apiOf(observed), a.putWithdrawal)
}

func (a adapter) SoftDelete(observed *connection.ObservedRestAPI, by translate.SoftDeletion) *lifecycle.Withdrawal[connection.ObservedRestAPI] {
	return artifact.Undeploy(a.Env, translate.MarkSoftDeleted(observed.RestAPI, by), a.putWithdrawal)
}

// putWithdrawal sends a body that takes no other object's route. The route guard is left out, so that it goes on
// watching the routes that the spec waits for.
func (a adapter) putWithdrawal(ctx context.Context, body gateway.RestAPIWrite) (*connection.ObservedRestAPI, error) {
	return asObserved(a.Gateway.UpdateRestAPI(ctx, body.Name, body))
}
