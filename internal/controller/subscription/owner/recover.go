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

package owner

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// FindResult returns the subscription that the pending create made, or a problem if there are
// several candidates. At most one of its results is set.
func (j *Judge) FindResult(ctx context.Context, in spec.Inputs) (*gateway.Subscription, *rules.Problem, error) {
	listed, lost, err := j.listCandidates(ctx, in)
	if err != nil {
		return nil, nil, err
	}
	a := in.Attempt
	c := lostCreate{Attempt: a, Born: j.CR.GetCreationTimestamp().Time, AcceptsIDs: j.Gateway.AcceptsIDs()}
	if a.ByClock {
		if _, c.Landed = j.tokens.WeighLostCreate(ctx); c.Landed == verdict.Lacks && j.records.UntilSettled() > 0 {
			j.tokens.ForgetAnswers() // The create may still land.
		}
	}
	found, ambiguous := decideRecovery(c, listed, lost.Has)
	if name := meta.GetExternalName(j.CR); ambiguous != nil && in.Baseline != nil && name != in.Baseline.ID {
		// The user names the right candidate.
		unnamed := func(id string) bool { return id != name || lost.Has(id) }
		c.Landed = verdict.Has
		if named, _ := decideRecovery(c, listed, unnamed); named != nil {
			found, ambiguous = named, nil
		}
	}

	// Any user can write a record that status does not confirm.
	confirmed, here := kubestore.ConfirmedCreate(j.CR) != nil, a.Endpoint == j.Target.Endpoint
	switch {
	case ambiguous != nil && !confirmed:
		// Leave out the candidates' IDs, or a forged annotation would reveal them.
		return nil, rules.Problemf(v1alpha1.ReasonAmbiguousAttempt, "the response to a create was lost, and several subscriptions may be its result; set the annotation crossplane.io/external-name to the right ID, or remove the annotation %s to create a new subscription", v1alpha1.AnnotationCreateAttempt), nil
	case found == nil, !here && !confirmed:
		return nil, ambiguous, nil
	}
	switch theirs, err := j.createdForOther(ctx, in, found); {
	case theirs && confirmed && here:
		return nil, nil, scheduling.RetryAfter(errors.New("waiting for an older Subscription, whose unconfirmed create may have made this subscription"), LockPause)
	case theirs || err != nil:
		return nil, nil, err
	}
	if err := j.awaitOtherCreates(ctx, a, found); err != nil {
		return nil, nil, err
	}
	return found, nil, nil
}

// decideRecovery returns the result of a pending create, or a problem that names the candidates.
func decideRecovery(c lostCreate, listed []gateway.Subscription, taken func(id string) bool) (*gateway.Subscription, *rules.Problem) {
	v := Decide(spec.Desired{ApplicationID: c.Attempt.ApplicationID}, listed, taken, c)
	if len(v.Candidates) == 0 {
		return v.Ours, nil
	}
	var ids []string
	for _, s := range v.Candidates {
		ids = append(ids, s.ID)
	}
	slices.Sort(ids)
	return nil, rules.Problemf(v1alpha1.ReasonAmbiguousAttempt,
		"the response to a create was lost, and any of the subscriptions %s may be its result; set the annotation crossplane.io/external-name to the right ID, or delete the unused subscriptions on the gateway; if all of them belong to others, delete this Subscription and create it again", strings.Join(ids, ", "))
}

// listCandidates lists the subscriptions on the pending create's API, without those created at
// another time. It also returns the IDs that belong to other resources.
func (j *Judge) listCandidates(ctx context.Context, in spec.Inputs) ([]gateway.Subscription, sets.Set[string], error) {
	a := in.Attempt
	var listed []gateway.Subscription
	var err error
	if a.APIID != "" && a.APIID == in.Desired.APIID {
		// If the spec still names the API, wait while it is missing: the 404 may be wrong, and hide the create's result.
		listed, err = j.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: a.APIID})
		err = j.NoteMissingAPI(in.Desired, err)
	} else {
		listed, err = j.ListAPI(ctx, a.APIID)
	}
	if err != nil {
		return nil, nil, err
	}
	lost := sets.New[string]()
	for _, s := range listed {
		if loses, err := j.Loses(ctx, in, result, &s); err != nil {
			return nil, nil, err
		} else if loses {
			lost.Insert(s.ID)
		}
	}
	if !j.Gateway.AcceptsIDs() {
		others, err := j.others(ctx, IndexPending, lockOf(a).key())
		if err != nil {
			return nil, nil, err
		}
		var later []*record.Attempt
		for i := range others {
			if o := kubestore.ConfirmedCreate(&others[i]); o != nil && o.Endpoint == a.Endpoint && kubestore.SentAt(&others[i]).After(j.Target.CreateDeadline(j.CR, j.CR.Status.CreateAttempt, j.Now())) {
				later = append(later, o)
			}
		}
		listed = withoutResultsOf(later, a, listed)
	}
	sent := record.LastSent(j.CR, j.CR.Status.CreateAttempt)
	return slices.DeleteFunc(listed, func(s gateway.Subscription) bool { return !record.CreatedNear(sent, s.CreatedAt) }), lost, nil
}

// withoutResultsOf drops the subscriptions that did not exist yet when later creates were sent. Those
// subscriptions appeared after the pending create had timed out for good, so that create did not make them.
func withoutResultsOf(later []*record.Attempt, a *record.Attempt, listed []gateway.Subscription) []gateway.Subscription {
	return slices.DeleteFunc(slices.Clone(listed), func(s gateway.Subscription) bool {
		return s.ID != a.RequestedID && slices.ContainsFunc(later, func(o *record.Attempt) bool { return o.Known != nil && cameAfter(o, s.ID, s.CreatedAt) })
	})
}

// awaitOtherCreates waits while a subscription may as well be the result of another resource's
// create: a create in flight, or an older resource's create that an earlier process left pending.
func (j *Judge) awaitOtherCreates(ctx context.Context, a *record.Attempt, found *gateway.Subscription) error {
	wait := scheduling.RetryAfter(errors.New("waiting for another Subscription, whose pending create may have made this subscription"), LockPause)
	if j.reservedByOther(found) || j.registry.locks.heldByOther(j.CR.GetUID(), lockOf(a), j.Now()) {
		return wait
	}
	others, err := j.pendingAfterRestart(ctx, lockOf(a))
	if slices.ContainsFunc(others, func(o v1alpha1.Subscription) bool {
		// Only a requested ID says whose result a subscription is.
		theirs := kubestore.ConfirmedCreate(&o).RequestedID == found.ID || found.ID != a.RequestedID
		return theirs && ownerindex.Older(&o, j.CR) && record.CreatedNear(o.Status.CreateAttempt, found.CreatedAt)
	}) {
		return wait
	}
	return err
}

// MaxKnown limits the IDs in the record of a create, because Kubernetes limits an object's annotations to 256 KiB.
const MaxKnown = 1000

// ExistingIDs returns the IDs of the application's subscriptions on the API. It includes owned subscriptions, which
// may be orphaned later. Above MaxKnown IDs, it returns only the newest creation time.
func (j *Judge) ExistingIDs(ctx context.Context, read connection.ReadOptions, d spec.Desired) ([]string, error) {
	listed, err := j.ListApplication(ctx, read, d)
	ids := []string{}
	var newest time.Time
	for _, s := range listed {
		ids = append(ids, s.ID)
		if s.CreatedAt.After(newest) {
			newest = s.CreatedAt
		}
	}
	if len(ids) > MaxKnown {
		ids = CreatedUpTo(newest)
	}
	return ids, err
}

// CreatedUpTo stands, in the record of a create, for the IDs of all subscriptions that were created up to a time
// of the gateway's clock.
func CreatedUpTo(t time.Time) []string { return []string{t.UTC().Format(time.RFC3339Nano)} }

// createdForOther reports whether another resource's create, at any endpoint, may have made a subscription: the ID
// is that resource's UID, or that resource's status confirms a matching create. If this resource's create matches
// too, the older resource recovers first.
func (j *Judge) createdForOther(ctx context.Context, in spec.Inputs, s *gateway.Subscription) (bool, error) {
	if statusNames(j.CR, j.identify(s)) || s.ID == string(j.CR.GetUID()) {
		return false, nil
	}
	if theirs, err := j.isOthersUID(ctx, s.ID); err != nil || theirs {
		return theirs, err
	}
	mine := false
	if j.createdHere(j.CR) {
		var err error
		if mine, err = j.mayHaveCreated(ctx, j.CR, s, in.Desired.APIID); err != nil {
			return false, err
		}
	}
	recordedHere := in.Baseline != nil && in.Baseline.ID == s.ID && in.Baseline.Endpoint == j.Target.Endpoint
	for _, key := range []string{idKey(s.ID), applicationKey(spec.ApplicationOf(s))} {
		others, err := j.others(ctx, indexConfirmed, key)
		if err != nil {
			return false, err
		}
		for i := range others {
			o := &others[i]
			// An old create at another endpoint must not block a restored owner for ever.
			expired := recordedHere && !j.createdHere(o) && record.Stale(o.Status.CreateAttempt, j.Now())
			if expired || mine && !j.recoversFirst(o) {
				continue
			}
			if theirs, err := j.mayHaveCreated(ctx, o, s, in.Desired.APIID); err != nil || theirs {
				return theirs, err
			}
		}
	}
	return false, nil
}

// createdHere reports whether a resource's status has a create at this endpoint.
func (j *Judge) createdHere(cr *v1alpha1.Subscription) bool {
	v := cr.Status.CreateAttempt
	return v != nil && v.Endpoint == j.Target.Endpoint
}

// recoveryPatience is how long other resources wait for a resource to recover its create. It counts from the
// expiry of that create, or from the start of this process if that is later.
const recoveryPatience = 10 * time.Minute

// recoversFirst reports whether resource o, whose create also matches, may recover before this resource: o is older,
// and its create could still take effect when this resource's create was sent. recoveryPatience limits the wait.
func (j *Judge) recoversFirst(o *v1alpha1.Subscription) bool {
	if !ownerindex.Older(o, j.CR) || meta.IsPaused(o) {
		return false
	}
	settled := j.Target.WriteDeadline(kubestore.SentAt(o))
	waitFrom := settled
	if !j.createdHere(o) {
		if a, err := record.ReadAttempt(o); err != nil || a != nil && kubestore.ConfirmedCreate(o) == nil {
			// The annotation of o does not describe the create that o sent, so o cannot recover that create.
			return false
		}
		// Count from this resource's create: o may keep sending creates to another gateway, and extend the wait for ever.
		waitFrom = j.Target.WriteDeadline(kubestore.SentAt(j.CR))
	}
	patient := j.Now().Before(waitFrom.Add(recoveryPatience)) || j.Now().Before(j.started.Add(recoveryPatience))
	return patient && !settled.Before(kubestore.SentAt(j.CR))
}

// mayHaveCreated reports whether the create in the status of resource o can have made subscription s on api.
// That create is either pending, or acknowledged with a result that no read has shown yet.
func (j *Judge) mayHaveCreated(ctx context.Context, o *v1alpha1.Subscription, s *gateway.Subscription, api string) (bool, error) {
	v, a := o.Status.CreateAttempt, kubestore.ConfirmedCreate(o)
	if !record.CreatedNear(v, s.CreatedAt) {
		return false, nil
	}
	if a == nil {
		b, _ := kubestore.LoadBaseline(o)
		return b != nil && b.ID == s.ID && !onAnotherAPI(b.APIInternalID, s.APIID) &&
			(v.ID == s.ID || v.APIID != "" && spec.ApplicationOf(s) == v.ApplicationID), nil
	}
	switch found, _ := decideRecovery(lostCreate{Attempt: a, Born: o.GetCreationTimestamp().Time, Landed: verdict.Has}, []gateway.Subscription{*s}, nil); {
	case found == nil:
		return false, nil
	case s.ID == a.RequestedID, v.APIID != "" && (v.APIID == api || v.APIID == s.APIID):
		return true, nil
	}
	// The gateway chose the ID, so the API has to match, and the create may use another name for it.
	listed, err := j.ListAPI(ctx, v.APIID)
	return slices.ContainsFunc(listed, spec.HasID(s.ID)), err
}
