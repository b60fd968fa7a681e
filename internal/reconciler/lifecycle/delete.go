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
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Delete deletes the object, which Observe has just found to be the resource's own.
func (e *external[M, O, D]) Delete(ctx context.Context, mg M) (managed.ExternalDelete, error) {
	err := e.delete(ctx, mg, e.next)
	switch wait := (inUseError{}); {
	case errors.Is(err, ErrUsedByLeftovers):
		e.Recorder.Event(mg, event.Warning("SoftDeleted", fmt.Errorf("the %s %q stays at the gateway, because %s", e.def.Noun, e.next.key, remedy.UsedByLeftovers)))
		scheduling.Deleted(ctx)
		err = nil
	case !errors.As(err, &wait):
	case wait.offline:
		// The spec is not applied, because it would deploy the artifact again. Withdraw follows.
		e.offline = true
		conditions.Set(mg, conditions.NotApplied(xpv2.ReasonDeleting, remedy.Complete(err).Error()))
	default:
		e.awaitUsers(ctx, mg, remedy.Complete(err))
	}
	return managed.ExternalDelete{}, rules.Report(mg, err)
}

// awaitUsers applies the spec of a resource whose deletion waits, and sets its condition Applied.
func (e *external[M, O, D]) awaitUsers(ctx context.Context, mg M, wait error) {
	const meanwhile = "; meanwhile the provider cannot apply the spec: "
	failed := scheduling.Maintain(ctx)
	message, applied := wait.Error(), mg.GetCondition(v1alpha1.TypeApplied)
	_, hasCallers := e.adapter.(Keeper[M, O])
	switch {
	case failed != nil:
		message += meanwhile + failed.Error()
	case !hasCallers:
		// The wait holds up no withdrawal, so Applied goes on describing the spec.
		return
	case applied.Reason == v1alpha1.ReasonPlanMissing:
		// A deleted product takes its plans along. The API keeps its list of plans, and nobody should create them again.
	case applied.Status == corev1.ConditionFalse:
		message += meanwhile + applied.Message
	}
	conditions.Set(mg, conditions.NotApplied(xpv2.ReasonDeleting, message))
}

// ErrUsedByLeftovers has a deleted resource go without its object. Its users are soft-deleted APIs and their like, which may
// come back. A wait for them would never end, and would keep the namespace Terminating.
var ErrUsedByLeftovers = errors.New("only leftovers use the object")

type inUseError struct {
	error

	offline bool
}

func (u inUseError) Unwrap() error { return u.error }

// InUse marks the error of a deletion that waits for the object's users, and returns nil for nil. The object then
// keeps following its spec.
func InUse(err error) error {
	if err == nil {
		return nil
	}
	return inUseError{error: err}
}

// Offline marks the error of a deletion that waits, while calls must end as if it did not. The artifact is then undeployed.
func Offline(err error) error { return inUseError{error: err, offline: true} }

func (e *external[M, O, D]) delete(ctx context.Context, mg M, s step[M, O, D]) error {
	if !s.plan.Has(writeplan.Delete) {
		return errors.Errorf("cannot delete the %s: this resource is not known to own it", e.def.Noun)
	}
	done := e.excludeNewUsers()
	defer done()
	warning, err := e.checkDelete(ctx, mg, s)
	var keep keepError
	keeps := errors.As(err, &keep)
	if !*e.def.Status(mg).Deployed && s.baseline != nil {
		// A hand-over passes status, which a restore or a crash has left without the object.
		e.showObject(mg, s.observation, e.scheme.origin(mg, s.attempt))
	}
	// Look for a successor last, so that it has no time to take the object over between the look and the write.
	if found, err := e.scheme.passOn(ctx, mg, s.identity.ID, keeps); found || err != nil {
		return err
	}
	if keeps {
		return e.softDelete(ctx, mg, keep)
	}
	if err != nil {
		return err
	}
	if warning != nil {
		e.Recorder.Event(mg, *warning)
	}
	err = e.adapter.Delete(ctx, s.object)
	if err != nil && !gateway.IsNotFound(err) {
		return err
	}
	if s.foundBy == byAttempt {
		// The result of the pending create is now deleted. Close the attempt, so that a later object with
		// the same name is not mistaken for that result.
		e.closeAttempt(mg)
		return persist.RecordDeleted(ctx, e.Kube, mg)
	}
	if err != nil || pending(s.attempt) {
		// A 404 may be a database failure, and a pending create may still take effect. The next
		// reconcile reads the gateway.
		return nil
	}
	if err := e.removeCompanions(ctx, mg); err != nil {
		return err
	}
	scheduling.Deleted(ctx)
	return nil
}

// checkDelete returns an error to block the deletion, or a warning to record before it.
func (e *external[M, O, D]) checkDelete(ctx context.Context, mg M, s step[M, O, D]) (warning *event.Event, err error) {
	if k, ok := e.adapter.(Keeper[M, O]); ok && k.KeepsWhileUsed(mg) {
		return nil, k.CheckUnused(ctx, mg, s.object)
	}
	if c, ok := e.adapter.(DeleteChecker[O]); ok {
		warning, err = c.CheckDelete(ctx, s.object)
		if keep := (keepError{}); errors.As(err, &keep) && withdrawal.DeletesCredentials(mg) {
			// After a soft delete, the manifest would bring back the keys that the user has asked to end.
			return nil, scheduling.RetryAfter(Offline(fmt.Errorf("the %s is undeployed, and its deletion waits, because %w", e.def.Noun, keep.error)), e.Options.PollInterval)
		}
		if err != nil {
			return nil, err
		}
	}
	ofCredentials, err := e.checkCredentials(ctx, mg, s.identity.ID)
	return cmp.Or(warning, ofCredentials), err
}
