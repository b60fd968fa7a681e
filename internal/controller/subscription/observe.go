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

package subscription

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// inputs are the records and the resolved spec of a Subscription. They are passed by value, and
// the records are replaced and never edited.
type inputs struct {
	// baseline records the owned subscription, and attempt the last create. Either may be nil.
	baseline *record.Baseline
	attempt  *record.Attempt

	// assumed is the owned subscription according to status, if a revocation or a deletion needs no read.
	assumed *gateway.Subscription

	// desired is empty during a deletion.
	desired desiredState

	// rotationDue is true if the schedule asks for a new generated token now.
	rotationDue bool
	// rotationOpen is true if there is no status, and the connection Secret shows an unhandled rotate-token.
	rotationOpen bool

	// refusal says why a new token or plan does not get the replacement that it needs.
	refusal *rules.Problem
}

// An observation is the result of Observe. The phase that decides the reconcile builds it, and
// nothing changes it afterwards.
type observation struct {
	inputs

	// result tells the runtime whether to call Create, Update or Delete.
	result managed.ExternalObservation

	// live is the subscription to update or delete.
	live gateway.Subscription

	// token is the token to create or update with.
	token token
	// checksToken is true if Update has to ask the gateway about that token, and then decide.
	checksToken bool

	create      creation
	update      update
	replacement replacement
}

// Observe a Subscription.
func (e *external) Observe(ctx context.Context, cr *v1alpha1.Subscription) (managed.ExternalObservation, error) {
	defer e.reportLeak(cr)
	o, err := e.observe(ctx, cr)
	e.memory.refusals.cause = rules.CauseOf(err)
	if err != nil {
		return managed.ExternalObservation{}, e.reportError(cr, err, false)
	}
	e.observation = *o
	return o.result, nil
}

// observe runs the phases in order. The first phase that returns an observation or an error
// decides the reconcile.
func (e *external) observe(ctx context.Context, cr *v1alpha1.Subscription) (*observation, error) {
	forgetUnnamedSecret(cr)
	skipPastRotation(cr)
	if e.Veto.Changed {
		// The spec's generation stays the same, but nobody has undone the last update.
		e.contests.Settled(cr.GetUID())
	}

	// 1. Load the baseline and the pending create (records.go).
	in, err := e.loadRecords(ctx, cr)
	if err != nil {
		return nil, err
	}
	if err := e.restoreReplacement(ctx, cr, in); err != nil {
		return nil, err
	}
	if !e.pendingHere(in) && !e.Confirming {
		// An earlier reconcile's reservations are recorded by now, or came to nothing.
		e.release(cr.GetUID())
	}

	in.assumed = e.assume(cr, in)

	// 2. A deletion needs the records, and nothing of the spec (delete.go).
	if meta.WasDeleted(cr) {
		return e.observeDeleted(ctx, cr, in)
	}

	// 3. Resolve the spec (references.go), once it has its late-initialised fields back. The
	// runtime stores those, and that change brings the next reconcile.
	if e.lateInitializeAgain(cr, in.baseline) {
		return &observation{result: managed.ExternalObservation{ResourceExists: true, ResourceUpToDate: true, ResourceLateInitialized: true}}, nil
	}
	if in.desired, err = e.resolve(ctx, cr, in, e.Read); err != nil {
		return nil, err
	}
	e.memory.plans.resolved = in.desired.Plan.ID
	e.followAPI(cr, in)
	if in.rotationOpen, err = e.restoreHandledRotation(ctx, cr); err != nil && !in.desired.revokes() {
		return nil, err
	}

	var keepToken bool
	var o *observation
	if in.baseline == nil {
		// 4. Take over a predecessor's subscription (takeover.go), or import the subscription that
		// the resource names, if it exists (import.go). No token was checked before that.
		e.memory.tokens.checked = tokenCheck{finished: true}
		if in, o, err = e.observeTakeover(ctx, cr, in); o != nil || err != nil {
			return o, err
		}
		if o, err := e.observeImport(ctx, cr, in); o != nil || err != nil {
			return o, err
		}
	} else {
		// 5. Read the owned subscription, unless a revocation needs no read (assume.go), and verify
		// that it is the recorded one (owned.go).
		live, err := e.readOwned(ctx, cr, in)
		if err != nil {
			return nil, err
		}
		if live != nil {
			if in.baseline, o, err = e.verifyOwned(ctx, cr, in, live); o != nil || err != nil {
				return o, err
			}
			// 6. Decide the update.
			return e.observeExisting(ctx, cr, in, live)
		}

		// 7. It is gone. Unless a replacement deleted it (replace.go), check that it may be
		// recreated (recreate.go), and that no successor replaced it (takeover.go).
		if in, o, err = e.observeReplacement(ctx, cr, in, nil); o != nil || err != nil {
			return o, err
		}
		if keepToken, o, err = e.checkRecreate(ctx, cr, in); o != nil || err != nil {
			return o, err
		}
		leak.Record(cr.Status.Leaks).SetOpen(v1alpha1.LeakRemoved)
		if in.baseline, err = e.followRenamedAPI(ctx, cr, in); err != nil {
			return nil, err
		}
		in.desired = desiredForRecreate(in.baseline, in.desired)
		if in, o, err = e.observeTakeover(ctx, cr, in); o != nil || err != nil {
			return o, err
		}
		if renamed := checkExternalName(in.baseline, cr); renamed != nil {
			return nil, renamed
		}
	}

	// 8. Recover the result of a create whose response was lost (recover.go).
	if o, err := e.recoverPending(ctx, cr, in); o != nil || err != nil {
		return o, err
	}

	// 9. Check that a create can be sent, and record it (prepare.go).
	return e.prepareCreate(ctx, cr, in, keepToken)
}

// observeExisting runs the phases for an owned subscription that exists.
func (e *external) observeExisting(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) (o *observation, err error) {
	e.reportUnowned(cr, live)

	// 6a. Close the tokens that may have leaked (leak.go).
	if in, err = e.observeLeak(ctx, cr, in, live); err != nil {
		return nil, err
	}
	defer e.noteLeaksSuspended(cr, live)

	// 6b. Check the token of a subscription that was taken over (token_check.go).
	if o, err = e.observeTokenCheck(ctx, cr, in, live); o != nil || err != nil {
		return o, err
	}

	// 6c. Find out whether a rotation is due (schedule.go).
	if in.rotationDue, err = e.scheduleRotation(ctx, cr, in, live); err != nil {
		return nil, err
	}
	in.rotationDue = in.rotationDue || e.leak.Replaces
	// 6d. Start or continue a replacement, if a change needs a new subscription (replace.go).
	if in, o, err = e.observeReplacement(ctx, cr, in, live); o != nil || err != nil {
		return o, err
	}
	// 6e. Compare the subscription with the spec (compare.go).
	if e.keepsInheritedToken(cr, in, live) {
		in.refusal = inheritedTokenKept(live.ID)
	}
	return e.compare(ctx, cr, in, live)
}
