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

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// A reconcileState carries the facts of one reconcile between the scheduling reconciler and the external client,
// through the runtime's reconciler.
type reconcileState struct {
	shims.State

	// The reconcile begins with these. stored is the managed resource as it was found, and veto the answer of its
	// APIProduct and team.
	stored resource.Managed
	veto   selfservice.Veto
	began  time.Time
	memory *Memory
	news   news

	// The external client's results. reconciled is the copy that it works on, and settled is true if Observe found
	// nothing to do. writeFailed is true if the gateway has refused a write, or has not answered one.
	reconciled  resource.Managed
	err         error
	settled     bool
	writeFailed atomic.Bool

	// Each of these belongs to the file that declares its type.
	ticket    fairqueue.Ticket
	login     loginState
	repeat    repeatState
	deletion  deletionState
	changeLog changeLogState
	next      nextState
}

// news is what has happened to a resource since its last reconcile.
type news struct {
	// leaked is true if the annotation has reported a leak that status did not have.
	leaked bool
	// userWaits is the result of userIsWaiting. inputChanged is true if a watch has seen a change.
	userWaits, inputChanged bool
	// newDemand is true if the demand has changed. edited is true after any other edit that may still shorten the pause.
	newDemand, edited bool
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
	return s.repeat.heldBack || IsBlocked(s.err) && !meta.WasDeleted(mg)
}

// createUndone reports whether Observe has asked for a create that did not succeed. If err is nil, the runtime could
// not mark the create as pending, as after a conflict with another controller's write.
func (s *reconcileState) createUndone() bool { return s.Creating && !s.Created }

// Deleted is for a Delete that leaves nothing at the gateway, for certain. The managed resource
// then goes at once, without a status update and without another read.
func Deleted(ctx context.Context) { stateFrom(ctx).Deleted = true }

// HandedOver is Deleted for a Delete that has passed everything to a successor.
func HandedOver(ctx context.Context) {
	state := stateFrom(ctx)
	state.Deleted, state.HandedOver = true, true
}

func recordError(ctx context.Context, err error) {
	if err != nil {
		stateFrom(ctx).err = err
	}
}
