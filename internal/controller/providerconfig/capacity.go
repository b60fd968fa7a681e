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

package providerconfig

import (
	"context"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
)

// capacityWarnings judges a gateway by its own limit, and asks for that only if the smallest would cause a
// warning. settled is false while the size or the limit is not known.
func (r *reconciler) capacityWarnings(ctx context.Context, ref connection.Ref) (_ []capacity.Warning, settled bool) {
	size, settled := r.gateways.EstimateSize(ref)
	if len(size.Warnings(capacity.SmallLimit)) == 0 {
		return nil, settled
	}
	gw, err := r.gateways.ForConfig(ctx, ref)
	if err != nil {
		return nil, false
	}
	limit, err := gw.SizeLimit(ctx)
	hasModels := false
	// The question costs a request, so it waits until the answer can change a warning.
	if err == nil && limit == capacity.LargeLimit && !slices.Equal(size.At(true).Warnings(limit), size.Warnings(limit)) {
		hasModels, err = gw.HasModels(ctx)
	}
	if err != nil {
		return nil, false
	}
	return size.At(hasModels).Warnings(limit), settled
}

// withCapacity appends the condition HasCapacity to cs, whose first element must be Ready. It sets Ready to
// False if the gateway is full, because the router of a full gateway accepts no more changes.
func withCapacity(pc config, cs []xpv2.Condition, warnings []capacity.Warning, settled bool) []xpv2.Condition {
	c, ok := decideCapacity(pc.GetCondition(v1alpha1.TypeHasCapacity), warnings, settled)
	if !ok {
		return cs
	}
	if c.Reason == v1alpha1.ReasonGatewayFull && cs[0].Status == corev1.ConditionTrue {
		cs[0].Status, cs[0].Reason, cs[0].Message = c.Status, c.Reason, c.Message
	}
	return append(cs, c.WithObservedGeneration(pc.GetGeneration()))
}

// decideCapacity returns the condition HasCapacity, and whether to set it. The condition first appears with
// a warning: the size estimate may miss objects, so it cannot promise that there is room. An estimate that
// has not settled, as after a restart, never clears or softens a warning.
func decideCapacity(was xpv2.Condition, warnings []capacity.Warning, settled bool) (xpv2.Condition, bool) {
	full := slices.ContainsFunc(warnings, func(w capacity.Warning) bool { return w.Full })
	if was.Status == corev1.ConditionFalse && !settled && (!full || was.Reason == v1alpha1.ReasonGatewayFull) {
		return was, true
	}
	c := xpv2.Condition{Type: v1alpha1.TypeHasCapacity, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now(), Reason: v1alpha1.ReasonGatewayNearlyFull}
	if len(warnings) == 0 {
		c.Status, c.Reason = corev1.ConditionTrue, v1alpha1.ReasonBelowLimit
		return c, was.Status != corev1.ConditionUnknown
	}
	if full {
		c.Reason = v1alpha1.ReasonGatewayFull
	}
	var texts []string
	for _, w := range warnings {
		if w.Full == full {
			texts = append(texts, w.Problem+"; "+strings.ToLower(w.Remedy[:1])+w.Remedy[1:])
		}
	}
	c.Message = strings.Join(texts, " Also, ")
	return c, true
}
