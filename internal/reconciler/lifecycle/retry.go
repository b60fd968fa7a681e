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

package lifecycle

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// shouldRetry reports whether a resource in blocked back-off should be reconciled now: its
// handle or name is free, its object was deleted or changed at the gateway, or access has to end.
func (e *external[M, O, D]) shouldRetry(ctx context.Context, blocked M) (bool, error) {
	status, applied := e.def.Status(blocked), blocked.GetCondition(v1alpha1.TypeApplied)
	if w, ok := e.adapter.(RouteWatcher); ok && applied.Reason == v1alpha1.ReasonRouteConflict && w.RoutesChanged() {
		return true, nil
	}
	if c, ok := e.adapter.(NameChecker[M]); ok && e.blockedBy(blocked) == CauseNameTaken {
		if free, err := c.NameIsFree(ctx, blocked); free || err != nil || !*status.Deployed {
			return free, err
		}
	}
	if !*status.Deployed && !conditions.HasConflict(blocked) {
		return false, nil
	}

	// Copy the resource, because observe may restore annotations, and blocked belongs to the informer cache.
	mg, ok := blocked.DeepCopyObject().(M)
	if !ok {
		return false, errors.Errorf("cannot copy a %T", blocked)
	}
	o, err := e.observe(ctx, mg, e.Target, e.Read)
	// The spec may no longer name the object that ends the access, so no input's fingerprint shows the change.
	// A failed check is repeated at the next poll.
	if w, _ := e.withdrawal(ctx, mg, o); w != nil {
		return true, nil
	}
	switch {
	case err != nil:
		return false, rules.Report(mg, err)
	case o.action == create && o.baseline != nil:
		return !e.memory.contests.RecreationPaused(mg.GetUID(), e.Now()), nil
	case !*status.Deployed || o.action != manage || applied.Reason == v1alpha1.ReasonGatewayChanged:
		return o.action != refuse, nil
	default:
		return conditions.WasWritten(status.UpdatedAt, conditions.Seconds(o.identity.UpdatedAt)), nil
	}
}

// report calls rules.Report, and remembers the problem's cause for shouldRetry.
func (e *external[M, O, D]) report(mg M, err error) error {
	if cause := rules.CauseOf(err); cause != "" {
		e.memory.causes.Store(mg.GetUID(), cause)
	} else {
		e.memory.causes.Delete(mg.GetUID())
	}
	reported := rules.Report(mg, err)
	markSkippedPolicy(mg, err)
	return reported
}

func (e *external[M, O, D]) blockedBy(mg M) rules.Cause {
	stored, _ := e.memory.causes.Load(mg.GetUID())
	cause, _ := stored.(rules.Cause)
	return cause
}
