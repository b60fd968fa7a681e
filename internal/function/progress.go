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

package function

import (
	"cmp"
	"maps"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
)

// The conditions that kstatus reads, and with it Helm, Flux and kpt.
const (
	typeReconciling = string(v1alpha1.TypeReconciling)
	typeStalled     = string(v1alpha1.TypeStalled)
)

// showProgress adds Reconciling, Stalled and status.observedGeneration to a decision.
func showProgress(v *decision, xr *unstructured.Unstructured, observed map[string]*resource, now time.Time) {
	pending := decideProgress(v, xr, observed, now)
	if v.Status == nil {
		v.Status = map[string]any{}
	}
	if shown := cmp.Or(pending, deprecationIn(v.Conditions), removalIn(v.Conditions)); shown.Type != "" && v.Status["reason"] == nil {
		// These two are columns of kubectl get.
		v.Status["reason"], v.Status["message"] = shown.Reason, shown.Message
	}
	stored := map[string]string{}
	for _, c := range objects(xr.Object, "status", "conditions") {
		stored[text(c, "type")] = text(c, "status")
	}
	for _, t := range []string{typeReconciling, typeStalled} {
		if pending.Type == t {
			v.Conditions = append(v.Conditions, pending)
		} else if stored[t] != "" {
			// A function cannot remove a condition.
			v.Conditions = append(v.Conditions, condition{Type: t, Status: isFalse, Reason: reasonNothing})
		}
	}
	if xr.GetKind() == grant.KindLegacyAccess {
		// Crossplane copies status to the claim, which has another generation and would never count as current.
		return
	}

	// Crossplane writes status first, and the conditions in a second request. In between, the conditions of
	// the former spec must not pass for the result of the new spec. So report an older generation for one
	// run, which makes kstatus wait until the new conditions are stored.
	generation, _ := number(fields(xr.Object, "metadata")["generation"])
	last, _ := number(fields(xr.Object, "status")["observedGeneration"])
	looksFailed := stored[typeStalled] == isTrue
	looksDone := !looksFailed && stored[typeReconciling] != isTrue && stored[typeReady] != isFalse
	misleads := looksFailed && pending.Type != typeStalled || looksDone && pending.Type != ""
	if last != generation && misleads {
		generation, v.Waiting = generation-1, true
	}
	v.Status["observedGeneration"] = generation
}

// decideProgress returns the condition Stalled or Reconciling, or the zero value if the gateway has all of
// the composite resource's spec. A cause that needs action outranks a problem in its grace period, and
// that outranks a wait.
func decideProgress(v *decision, xr *unstructured.Unstructured, observed map[string]*resource, now time.Time) condition {
	var pending []condition
	hasProblem, conditions := false, v.Conditions
	if v.Conflict != "" {
		conditions = append(slices.Clone(conditions), condition{Type: TypeApplied, Status: isFalse, Reason: reasonConflict, Message: v.Conflict})
	}
	for _, c := range conditions {
		aboutSpec := slices.Contains([]string{TypeAccepted, TypeApplied, TypeAPIsReady, TypePlansReady, TypeModelReady}, c.Type)
		// An expired key is not Applied, although the gateway matches the spec.
		if aboutSpec && c.Status != isTrue && c.Reason != reasonExpired {
			next := condition{Type: typeReconciling, Status: isTrue, Reason: c.Reason, Message: c.Message}
			if hasProblem || c.Status != isFalse || isWait(c.Reason) {
				pending = append(pending, next)
				continue
			}
			if end := graceEnd(xr, c.Reason, now); end.HasPassed(now) {
				next.Type = typeStalled
			} else {
				v.Until = grant.Next(now, v.Until, end)
			}
			pending, hasProblem = slices.Insert(pending, 0, next), true
		}
	}
	// The conditions above show neither why a product's part is not ready, nor a withdrawal that is on its way.
	for _, name := range slices.Sorted(maps.Keys(v.Composed)) {
		r := observed[name]
		if r == nil || r.Object.GetAPIVersion() != gatewayAPIVersion || !isSubset(v.Composed[name].Object["spec"], r.Object.Object["spec"]) {
			continue
		}
		for _, t := range []string{typeStalled, typeReconciling} {
			if c, _ := conditionOf(r.Object, t); c.Status == isTrue {
				if xr.GetKind() == grant.KindProduct {
					c.Message = inProductsTerms(c.Message)
				}
				pending = append(pending, condition{Type: t, Status: isTrue, Reason: c.Reason, Message: r.Object.GetKind() + " " + r.Object.GetName() + ": " + c.Message})
			}
		}
	}
	if v.Withdrawing != "" {
		pending = append(pending, condition{Type: typeReconciling, Status: isTrue, Reason: string(v1alpha1.ReasonNotApplied), Message: v.Withdrawing})
	}
	if len(pending) == 0 {
		return condition{}
	}
	return pending[max(slices.IndexFunc(pending, func(c condition) bool { return c.Type == typeStalled }), 0)]
}

// graceEnd returns when a problem makes a composite resource Stalled. Until then the rest of a commit may end
// the problem: a renamed access finds its Secret taken, and a new team may be applied before its product admits it.
func graceEnd(xr *unstructured.Unstructured, reason string, now time.Time) grant.Instant {
	// The product's owner has ended these accesses on purpose.
	final := []string{grant.ReasonDenied, grant.ReasonApprovalWithdrawn, grant.ReasonApprovalExpired, grant.ReasonSunset, grant.ReasonRemoved}
	if was, _ := conditionOf(xr, typeStalled); was.Reason == reason || slices.Contains(final, reason) {
		return grant.InstantOf(now)
	}
	since := grant.InstantOf(now)
	if was, _ := conditionOf(xr, typeReconciling); was.Reason == reason {
		since = cmp.Or(grant.ParseInstant(was.Since), since)
	}
	return grant.InstantOf(since.Time().Add(progress.GracePeriod))
}

// isWait is progress.IsWait for the reasons of composite resources.
func isWait(reason string) bool {
	waits := []string{reasonLookingUp, reasonDeleting, reasonNotAccepted, reasonNotReady, reasonProductNotReady, reasonAPIUnknown, reasonPlanUnknown}
	return slices.Contains(waits, reason) || progress.IsWait(xpv2.ConditionReason(reason))
}
