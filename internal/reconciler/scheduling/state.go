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

package scheduling

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// A reconcileState carries the outcome of one reconcile from the external client, through the
// runtime's reconciler, to the scheduling reconciler that wraps it.
type reconcileState struct {
	shims.State

	err error

	// version is the resource version that the reconcile was started for.
	version string

	// since is when the reconcile became due, if it is part of a burst, and otherwise zero.
	since time.Time

	began  time.Time
	memory *Memory

	// stored is the managed resource as the reconcile found it, and reconciled the copy that the external client works on.
	stored, reconciled resource.Managed

	// veto is the answer of the resource's APIProduct and team. It holds for the whole reconcile.
	veto selfservice.Veto

	// leaked is true if the annotation has reported a leak that status did not have.
	leaked bool

	// userWaits is the result of userIsWaiting. inputChanged is true if a watch has seen a change since the last reconcile began.
	userWaits, inputChanged bool
	// newDemand is true if the demand is not that of the last reconcile. edited is true after any other edit that may
	// still shorten the pause.
	newDemand, edited bool

	// login is the gateway if its login is OAuth2. newWithdrawal is true if this reconcile has told it of a new withdrawal.
	login         *connection.Gateway
	newWithdrawal bool

	// writeFailed is true if the gateway has refused a write, or has not answered one.
	writeFailed atomic.Bool

	// finding is that of this reconcile, and held the one that waits for its back-off. heldBack is true if the
	// reconcile has ended after Observe, because they are the same.
	finding, held finding
	heldBack      bool

	// due and obstacles are those given to ReconcileAt and Await.
	due       []time.Time
	obstacles []connection.Obstacle

	// retryAtEachPoll is set by RetryAtEachPoll.
	retryAtEachPoll bool
	// postponed is true if the runtime ends the reconcile without writing status, because another controller's
	// finalizer keeps the deleted resource.
	postponed bool
	// maintain is set for Delete, which may call Maintain.
	maintain func(ctx context.Context) error
	// settled is true if Observe found nothing to do.
	settled bool
	// keepPolling is set by KeepPolling.
	keepPolling bool
	// gatewayWait measures how long the reconcile has been waiting for the gateway.
	gatewayWait waitTimer
}

type stateKey struct{}

func withState(ctx context.Context, state *reconcileState) context.Context {
	return context.WithValue(shims.WithState(ctx, &state.State), stateKey{}, state)
}

// stateFrom returns the context's reconcileState, or a throwaway value if the context has none.
func stateFrom(ctx context.Context) *reconcileState {
	if state, ok := ctx.Value(stateKey{}).(*reconcileState); ok {
		return state
	}
	return &reconcileState{}
}

// isBlocked reports whether the reconcile has ended in a problem that only a change can fix. A deletion is
// retried like a transient failure.
func (s *reconcileState) isBlocked(mg resource.Managed) bool {
	return s.heldBack || IsBlocked(s.err) && !meta.WasDeleted(mg)
}

// createUndone reports whether Observe has asked for a create that did not succeed. If err is nil, the runtime could
// not mark the create as pending, as after a conflict with another controller's write.
func (s *reconcileState) createUndone() bool { return s.Creating && !s.Created }

// Deleted is for a Delete that leaves nothing at the gateway, for certain. The managed resource
// then goes at once, without a status update and without another read.
func Deleted(ctx context.Context) { stateFrom(ctx).Deleted = true }

func recordError(ctx context.Context, err error) {
	if err != nil {
		stateFrom(ctx).err = err
	}
}
