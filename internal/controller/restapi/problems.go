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
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/routeguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Validate refuses an API that the gateway would not serve, that the provider config forbids, or that
// would take another object's route.
func (a adapter) Validate(ctx context.Context, mg *v1alpha1.RestApi, desired gateway.RestAPIWrite, observed *connection.ObservedRestAPI) error {
	if p := a.notServed(desired.Spec); p != nil {
		return p
	}
	if err := a.checkExpressions(mg, desired, observed); err != nil {
		return err
	}
	return a.routes().Check(ctx, desired, apiOf(observed))
}

func (a adapter) routes() routeguard.Guard[gateway.RestAPISpec] {
	return routeguard.Guard[gateway.RestAPISpec]{Env: a.Env, Noun: "API"}
}

func (a adapter) checkExpressions(mg *v1alpha1.RestApi, desired gateway.RestAPIWrite, observed *connection.ObservedRestAPI) error {
	if !a.Target.ExpressionsDenied {
		return nil
	}
	// Check only what the user wrote. The desired state also contains the expressions that the provider
	// adds for Secrets, which are allowed.
	written, err := translate.RestAPI(desired.Name, mg.Spec.ForProvider, desired.Spec.SubscriptionPlans, "")
	if err != nil {
		return err
	}
	path, err := translate.RestAPIExpression(written.Spec, apiOf(observed))
	if err != nil || path == "" {
		return err
	}
	config := scheduling.ConfigOf(mg)
	return &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: translate.ExpressionDenied(path, config.Kind, config.Name)}
}

// Assess reports a problem if the gateway does not serve the API, or if another artifact has the same
// route.
func (a adapter) Assess(ctx context.Context, _ *v1alpha1.RestApi, desired gateway.RestAPIWrite, observed *connection.ObservedRestAPI) (string, *rules.Problem) {
	overlap := a.routes().Assess(ctx, apiOf(observed))
	if !a.Policies.ShouldUpdate() {
		return "", overlap
	}
	return "", cmp.Or(a.notServed(desired.Spec), overlap)
}

// Diagnose explains a 409 for a free handle: another API has the same display name and version.
func (a adapter) Diagnose(ctx context.Context, mg *v1alpha1.RestApi, _ *connection.ObservedRestAPI, err error) *rules.Problem {
	if !gateway.IsConflict(err) {
		return nil
	}
	return a.routes().NameTaken(ctx, mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Version)
}

// notServed says why the gateway would store an API and then fail to route it, or returns nil.
// The gateway answers such a write with success, and an edited API silently
// keeps its former policies.
func (a adapter) notServed(s gateway.RestAPISpec) *rules.Problem {
	if s.DeploymentState == gateway.StateUndeployed {
		return nil
	}
	if why := translate.MixedSchemes(s.UpstreamDefinitions); why != "" && !a.Gateway.ServesMixedSchemes() {
		return &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: why}
	}
	if v := s.Vhosts; v != nil && v.Sandbox != "" && s.Upstream.Sandbox != nil {
		// Unless it is configured otherwise, the gateway's default main host is *.
		for host := range strings.SplitSeq(cmp.Or(v.Main, "*"), ";") {
			if strings.TrimSpace(host) == v.Sandbox {
				return rules.Problemf(v1alpha1.ReasonRefused, "spec.forProvider.vhosts.sandbox is %q, which is also in vhosts.main; the gateway would store the API but not serve it; choose another sandbox host, or remove spec.forProvider.upstream.sandbox", v.Sandbox).Final()
			}
		}
	}
	return nil
}
