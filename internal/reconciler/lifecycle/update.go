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
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Update applies the spec to the object.
func (e *external[M, O, D]) Update(ctx context.Context, mg M) (managed.ExternalUpdate, error) {
	return managed.ExternalUpdate{}, e.report(ctx, mg, e.warnOfWithdrawal(ctx, mg, e.update(ctx, mg, e.next)))
}

func (e *external[M, O, D]) update(ctx context.Context, mg M, s step[M, O, D]) error {
	request, done, err := e.writeCompanions(ctx, s.desired)
	if err != nil {
		return err
	}
	updated, err := e.sendUpdate(request, mg, s)
	if _, isProblem := errors.AsType[*rules.Problem](err); isProblem {
		// The gateway may have accepted the update and dropped a field. Read the result now. Otherwise the next
		// list would report it as a change, which would have the update repeated at every poll.
		if o, err := e.observeOwn(ctx, mg, s.observation, e.Read); err == nil && o.action == manage && s.action == manage {
			e.showObject(mg, o, s.origin)
		}
	}
	done()
	if err != nil {
		if len(s.differences) > 0 {
			conditions.Set(mg, conditions.Differs(s.differences))
		}
		return e.writeFailed(ctx, mg, s, e.explainLostPolicy(ctx, mg, s, err), false)
	}
	e.Contests.Wrote(mg.GetGeneration(), s.desired.contestKey(s.differences), e.Now())

	origin := s.origin
	if s.action == adopt {
		if origin, _, err = e.storeOwnership(ctx, mg, s.observation); err != nil {
			return err
		}
	}
	*e.def.Status(mg).Deployed = true
	e.adapter.SetAtProvider(mg, updated, e.provenance(s.observation, origin))
	e.reportApplied(ctx, mg, s.desired, updated)
	return s.desired.pruneCompanions(ctx)
}

// writeFailed returns the error to report for a failed create or update.
func (e *external[M, O, D]) writeFailed(ctx context.Context, mg M, s step[M, O, D], err error, creating bool) error {
	p := e.diagnose(ctx, mg, s.object, err)
	if (p != nil || !gateway.MayHaveBeenApplied(err)) && !s.earlierCreate {
		e.giveUp(mg, s)
	}
	if gateway.ReasonOf(err) == gateway.ReasonMissingDependency {
		// The dependency can appear at the gateway without the provider noticing.
		scheduling.RetryAtEachPoll(ctx)
	}
	if p = cmp.Or(p, e.rejection(err)); p != nil {
		return p.WhileCreating(creating)
	}
	return rules.Unavailable(err)
}

func (e *external[M, O, D]) diagnose(ctx context.Context, mg M, object *O, err error) *rules.Problem {
	if p, ok := errors.AsType[*rules.Problem](err); ok {
		return p
	}
	if d, ok := e.adapter.(Diagnoser[M, O]); ok {
		return d.Diagnose(ctx, mg, object, err)
	}
	return nil
}

// rejection returns the problem of a request whose content the gateway rejected, or nil.
func (e *external[M, O, D]) rejection(err error) *rules.Problem {
	failure := gateway.AsError(err)
	if failure == nil || !slices.Contains([]gateway.Reason{gateway.ReasonInvalid, gateway.ReasonUnsafeID, gateway.ReasonMissingDependency}, failure.Reason) {
		return nil
	}
	// Translate the gateway's field paths to those of the managed resource.
	renamed := *failure
	renamed.FieldErrors = slices.Clone(failure.FieldErrors)
	for i, f := range renamed.FieldErrors {
		field := strings.Replace(f.Field, "spec.", "spec.forProvider.", 1)
		renamed.FieldErrors[i].Field = strings.Replace(field, "metadata.", "spec.forProvider.", 1)
	}
	return rules.Refused(&renamed, e.def.Noun)
}
