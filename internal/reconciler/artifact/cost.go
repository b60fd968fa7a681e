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

package artifact

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// CheckCost adds a warning to the desired state if the policies have a budget in dollars, and the LLM
// provider's template does not let the gateway price a call. template is the template's handle.
func (a Adapter[M, P, S]) CheckCost(ctx context.Context, mg M, d *lifecycle.Desired[gateway.ArtifactWrite[S]], policies gateway.LLMPolicies, template string) {
	if !translate.HasDollarBudget(policies) || translate.IsBuiltInTemplate(template, nil) || strings.Contains(template, translate.ExpressionStart) {
		return
	}
	// Poll, because no watch event reports a change of a template that has no managed resource.
	scheduling.KeepPolling(ctx)
	note := fmt.Sprintf("the template %q does not say where to find both the tokens and the model of a call, so the budget in dollars counts nothing "+
		"with llm-cost v1.2.0 or later, as on gateway 2026.09.24; set promptTokens, completionTokens and responseModel in the template", template)
	// If the template cannot be read, keep the last verdict. Returning the error would block writes, such
	// as that of a rotated key, and dropping the warning would make the condition flap.
	warn := mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonCostNotCounted
	if t, err := a.Gateway.GetLLMProviderTemplate(ctx, template); err == nil {
		warn = !translate.CountsCost(t.Spec)
	}
	if !warn {
		return
	}
	if d.NoteReason = v1alpha1.ReasonCostNotCounted; !slices.Contains(d.Notes, note) {
		d.Notes = append(d.Notes, note)
	}
}
