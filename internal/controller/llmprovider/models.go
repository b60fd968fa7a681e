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
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// The gateway neither undeploys nor deletes an LLM provider that a Model has as a target. A Model has no managed
// resource, so only a poll can find that it is gone.

const freeOfModels = "at the gateway, delete those Models or give them another target"

func (a adapter) modelsOf(ctx context.Context, observed *object) ([]string, error) {
	models, err := a.Gateway.ListModels(ctx)
	if gateway.IsHidden(err) {
		return nil, nil // If there are any, the gateway's own refusal names them.
	}
	return translate.ModelsOf(observed.Metadata.Name, models), err
}

// awaitModels returns the error of a deletion that has to wait for Models.
func (a adapter) awaitModels(ctx context.Context, observed *object) error {
	users, err := a.modelsOf(ctx, observed)
	if err != nil || len(users) == 0 {
		return err
	}
	err = fmt.Errorf("the LLM provider is in use by Models: %s; %s, or remove Delete from spec.managementPolicies to keep the LLM provider", strings.Join(users, ", "), freeOfModels)
	return scheduling.RetryAfter(lifecycle.InUse(err), a.Options.PollInterval)
}

// Diagnose explains the refusal of an undeploy.
func (a adapter) Diagnose(ctx context.Context, mg managed, observed *object, err error) *rules.Problem {
	if gateway.ReasonOf(err) != gateway.ReasonInUse || observed == nil {
		return a.shared.Diagnose(ctx, mg, observed, err)
	}
	scheduling.RetryAtEachPoll(ctx)
	// The names only improve the message, so a failed list does not matter.
	users, _ := a.modelsOf(ctx, observed)
	return rules.Problemf(v1alpha1.ReasonRefused, "the gateway does not undeploy the LLM provider, and its calls still pass, because it is in use by Models: %s; %s", strings.Join(users, ", "), freeOfModels)
}
