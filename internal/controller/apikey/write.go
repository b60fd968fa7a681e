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

package apikey

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Create creates the key. Crossplane stores the annotations whatever happens next.
func (e *external) Create(ctx context.Context, _ apiKey) (managed.ExternalCreation, error) {
	s := e.next
	if e.cr.Status.Deployed {
		scheduling.RetryAtEachPoll(ctx)
	}
	unknown, err := e.create(ctx, s)
	if p := (*rules.Problem)(nil); errors.As(err, &p) {
		p.Creating = true
	}
	switch {
	case err == nil:
		orphaned := e.Gateway.TakeOrphaned(connection.Subscriber{Kind: gateway.KindAPIKey, Name: e.Read.Subscriber})
		if e.cr.Status.Deployed && !accessEnded(e.cr) {
			if !orphaned {
				// A key that vanished with its parent is no sign of a client that keeps deleting keys.
				e.Contests.Recreated(e.Now())
			}
			e.Recorder.Event(e.cr, events.Recreated(noun, e.Target.Former(&s.baseline)))
			if previous := s.value.stored(keyPrevious); previous != "" && withValue(s.keys.old, previous) == nil {
				e.Recorder.Event(e.cr, event.Warning("OverlapEnded", errors.New("the gateway has lost the key with the old value, so the overlap has ended early; give the current value to all consumers")))
			}
		}
		e.Lag.Start(e.Now())
		e.setBaseline(s.id, s.name, s.record.IssuedAt)
	case !unknown && !s.pending:
		record.Refuse(e.cr, new(*v1alpha1.CreateAttempt))
	}
	return managed.ExternalCreation{}, e.finish(ctx, err)
}

// create posts a key only if a fresh list shows that no other owner has its name, because a POST overwrites.
// The lock keeps another ApiKey from taking the name between the list and the POST, even through another endpoint.
func (e *external) create(ctx context.Context, s step) (unknown bool, err error) {
	if _, busy := e.creating.LoadOrStore(s.id, nil); busy {
		return false, errors.Errorf("waiting for another create of a %s", s.id)
	}
	defer e.creating.Delete(s.id)
	// Only an admin may list plans, and only an admin sees the keys of other gateway users.
	if _, err := e.Gateway.SharedPlans(ctx, e.Read); gateway.LacksRole(err) {
		return false, rules.Problemf(v1alpha1.ReasonRefused, "the %s is not created, because the provider config's gateway user cannot see other users' keys, and could overwrite one; give that user the role admin", s.id)
	} else if err != nil {
		return false, e.explain(ctx, s, err)
	}
	keys, err := e.Gateway.ListAPIKeys(ctx, s.id.Parent)
	if err != nil {
		return false, e.explain(ctx, s, err)
	}
	if err := e.findInheritedName(ctx, s.location, keys); err != nil {
		return false, err
	}
	if key := named(keys, s.name); key != nil && !e.isOwner(recordOf(*key).Owner) {
		return false, e.nameTaken(gateway.APIKeyID{Parent: s.id.Parent, Name: s.name}, keys)
	} else if key != nil {
		s.remove, s.family = []string{s.name}, keys
	}
	return e.send(ctx, s)
}

// send makes the writes of a step. Unknown is true if a failed POST may still have had an effect.
//
// A key that exists is deleted first. Gateway 1.2.0 stores a POST over an existing name, but its router
// keeps the old value and then misses the key's deletion too.
func (e *external) send(ctx context.Context, s step) (unknown bool, err error) {
	e.warnOfErasure(s)
	if s.repair != "" {
		return false, e.repair(ctx, s)
	}
	if s.rewrites != nil {
		return false, e.rewriteRecord(ctx, s)
	}
	if s.placeholders {
		return false, e.postPlaceholders(ctx, s)
	}
	if s.name != "" && hasLeaked(e.cr, s.value.secret) {
		return false, errors.New("a leaked value has come back to the connection Secret; retrying")
	}
	if s.name != "" {
		// Until the next read, status does not show the key that this step may make or extend.
		defer func() {
			if err == nil || unknown || e.cr.Status.AtProvider.ExpiryChanging {
				withdrawal.SetCheck(e.cr, false)
			}
		}()
	}
	if done, unknown, err := e.putExpiry(ctx, s); done || err != nil {
		return unknown, err
	}
	var secret gateway.Secret
	if s.name != "" {
		if secret, err = e.valueToSend(ctx, s); err != nil {
			return false, err
		}
	}
	if s.sendsValueFirst {
		s, unknown, err = e.tryValue(ctx, s, secret)
	} else if key := e.keyAtRisk(s, secret); key != nil {
		s, unknown, err = e.checkRecreation(ctx, s, *key, secret)
	}
	if err != nil {
		return unknown, err
	}
	if err = e.explain(ctx, s, e.deleteKeys(ctx, s)); err == nil && s.name != "" {
		unknown, err = e.post(ctx, s, secret)
		if replaced := s.keys.current(); err == nil && s.value.edited && replaced != nil && slices.Contains(s.remove, replaced.Name) {
			// The Secret's time of issue is that of the deleted key. If the user has edited the value again meanwhile,
			// the Secret would look restored, and get a generated value. publishValue repeats a failed write.
			_ = e.annotateIssue(ctx, s.value.connection.DeepCopy(), s.record.IssuedAt)
		}
	}
	if !s.createFollows {
		_ = e.postPlaceholders(ctx, s) // If this fails, planRepair plans it again.
	}
	return unknown, err
}

func (e *external) post(ctx context.Context, s step, secret gateway.Secret) (unknown bool, err error) {
	if key := s.keys.current(); key != nil && slices.Contains(s.remove, key.Name) {
		ctx = connection.ForRestore(ctx)
	}
	s.record.Stale = staleEntry(e.cr, s.name) != nil
	if err = e.Gateway.PostAPIKey(ctx, s.id.Parent, translate.APIKey(s.name, e.cr.Spec.ForProvider, secret, s.record)); err == nil {
		e.refused = e.refused && secret != s.value.stored(keyValue)
		e.forgetDeleted(s.name)
		return false, nil
	}
	explained, p := e.explain(ctx, s, err), (*rules.Problem)(nil)
	unknown = gateway.MayHaveBeenApplied(err) && (!errors.As(explained, &p) || p.Reason == v1alpha1.ReasonRefused)
	deletedAll, goneBefore := s.exists && len(s.remove) >= len(s.keys.all()), !s.exists && e.cr.Status.Deployed
	lockedOut := deletedAll || goneBefore
	if gateway.IsConflict(err) && lockedOut && errors.As(explained, &p) {
		p.Message = "callers are locked out, because the gateway has no key for this ApiKey: " + p.Message
	}
	return unknown, explained
}

// putExpiry changes an expiry with a PUT, because the router refuses calls if it polls between a DELETE and a
// POST. If done is false and err is nil, the caller falls back on those two, as when the gateway refuses the PUT.
func (e *external) putExpiry(ctx context.Context, s step) (done, unknown bool, err error) {
	key := s.inPlace
	if key == nil || !worksAt(e.Now())(*key) || staleEntry(e.cr, key.Name) != nil {
		return false, false, nil
	}
	// Status misses the new expiry after a lost response or a crash. Without this record, wasOverwritten would then
	// take the PUT for another client's POST.
	e.cr.Status.AtProvider.ExpiryChanging = true
	if err := persist.RecordKey(ctx, e.Kube, e.cr); err != nil {
		return false, false, err
	}
	if key.Holder == "" {
		var keys []gateway.APIKey
		if keys, err = e.Gateway.ListAPIKeys(ctx, s.id.Parent); err != nil || !gateway.HasRoomForHolder(keys, key.CreatedBy) {
			return false, false, e.explain(ctx, s, err)
		}
		err = e.Gateway.PostAPIKey(ctx, s.id.Parent, key.NewHolder(translate.NewAPIKeyValue()))
		unknown = gateway.MayHaveBeenApplied(err)
	}
	if err == nil {
		err = e.Gateway.PutAPIKey(ctx, s.id.Parent, translate.APIKey(key.Name, e.cr.Spec.ForProvider, s.value.secret, s.record))
	}
	explained := e.explain(ctx, s, err)
	if p := (*rules.Problem)(nil); errors.As(explained, &p) {
		return false, false, nil
	}
	return err == nil, unknown, explained
}

// An unexplainedError is the problem of a write that got the status 500, which may be a refusal or a passing fault.
type unexplainedError struct{ error }

func (u unexplainedError) Unwrap() error { return u.error }

// explain returns the problem behind a failed request. Most of the gateway's refusals are a 500
// without a reason, which a successful list tells from an outage. Nothing announces the end of a refusal, so the
// request is repeated at each poll, unless it is invalid.
func (e *external) explain(ctx context.Context, s step, err error) error {
	switch failure := gateway.AsError(err); {
	case failure == nil:
	case failure.Reason == gateway.ReasonMissingDependency:
		scheduling.RetryAtEachPoll(ctx)
		return parentMissing(s.id.Parent)
	case failure.Reason == gateway.ReasonConflict:
		scheduling.RetryAtEachPoll(ctx)
		return rules.Problemf(v1alpha1.ReasonConflict, "another key at the gateway has the same value; put another value into the Secret%s", e.valueHolder(ctx))
	case gateway.RefusesAPIKeyLength(failure):
		scheduling.RetryAtEachPoll(ctx)
		return rules.Problemf(v1alpha1.ReasonRefused, "%s; change the gateway's api_key.min_key_length or api_key.max_key_length, or give the key a new value", failure.Refusal(noun))
	case failure.Reason == gateway.ReasonInvalid:
		return rules.Refused(failure, noun)
	case failure.Envelope && failure.HTTPStatus == http.StatusInternalServerError && failure.Verb.Writes():
		keys, listErr := e.Gateway.ListAPIKeys(ctx, s.id.Parent)
		if listErr != nil {
			break
		}
		scheduling.RetryAtEachPoll(ctx)
		if gateway.IsAPIKeyQuotaFull(failure, keys) {
			return rules.Problemf(v1alpha1.ReasonQuotaExceeded, "the gateway user's quota of keys for %s is full, so the gateway creates none; "+
				"delete a key, such as an expired one, or raise the gateway's api_key.api_keys_per_user_per_api (a key whose expiry was changed counts twice)", s.id.Parent)
		}
		return unexplainedError{rules.Problemf(v1alpha1.ReasonRefused, "%s; possible causes are a full quota (api_key.api_keys_per_user_per_api) and an expiry that has passed on the gateway's clock; see the gateway's log", failure.Refusal(noun))}
	}
	return rules.Unavailable(err)
}

// maxSteps is the longest chain of steps that need no wait: a leak, two earlier expiries, a write, the two
// of a repair, and the deletions of a placeholder and a holder.
const maxSteps = 8

// Update applies the spec to the keys.
func (e *external) Update(ctx context.Context, _ apiKey) (managed.ExternalUpdate, error) {
	e.Read = e.Read.Live()
	err := e.takeSteps(ctx)
	e.found.updated = true
	return managed.ExternalUpdate{}, e.finish(ctx, err)
}

// takeSteps sends a step, reads the keys and plans again, until nothing is left to send. The steps cannot be
// planned at once: each depends on the keys' records and creation times after the last, which only a list shows.
// With one step per reconcile, callers would be refused while the rest of a chain waits in the queue.
func (e *external) takeSteps(ctx context.Context) error {
	for range maxSteps {
		sent, send := e.next, e.send
		if !sent.exists {
			send = e.create // The step before has deleted the only key, which had leaked.
		}
		if unknown, err := send(ctx, sent); err != nil {
			return e.stepFailed(ctx, sent, unknown, err)
		}
		e.announce(sent)
		if err := e.planNext(ctx); err != nil {
			return err
		}
		_ = e.finish(ctx, nil) // The next step starts from these conditions, as it would in a new reconcile.

		next := e.next
		upToDate := next.exists && next.reason == ""
		mayNotReplace := sent.reason == writeplan.Leaked && !next.exists && next.name == ""
		if upToDate || mayNotReplace {
			return nil
		}
		if sent.leaving && !next.exists {
			// Only Create stores the annotations of the next key.
			return rules.WaitFor(time.Second, "waiting to create the key under its new parent or name")
		}
		vanished := !next.exists && sent.reason != writeplan.Leaked
		// Only a step that shortens an expiry is followed by a second POST, and that is for another key.
		postsAgain := sent.name != "" && next.name != "" && (next.name == sent.name || !sent.shortens)
		if vanished || postsAgain {
			break
		}
	}
	return errors.New("the gateway accepted the update of the key, but does not show it; retrying")
}

// stepFailed returns the error of Update for a failed step.
func (e *external) stepFailed(ctx context.Context, s step, unknown bool, err error) error {
	if unknown {
		e.lostPost = e.Target.WriteDeadline(e.Now())
	}
	switch p := (*rules.Problem)(nil); {
	case (s.repair != "" || s.placeholders) && errors.As(err, &p):
		// An error would hide the state of the key, and delay the steps of a rotation.
		e.Recorder.Event(e.cr, event.Warning(event.Reason(v1alpha1.TypeStaleAtRouter), errors.Wrap(err, "cannot repair the router yet")))
		scheduling.RetryAtEachPoll(ctx)
		return nil
	case s.name == "":
	case e.cr.Spec.Rotation == nil || !s.keys.isNew:
		e.found.postFailed, e.found.differences = true, s.differences
	case errors.As(err, &p) && s.exists && !s.keys.onlyPrevious && !e.refused && worksAt(e.Now())(*s.keys.current()):
		p.Message = keepsOldValue + p.Message
	}
	return err
}

// announce sends the events for a step that Update has sent, and counts the write in case it is undone again.
func (e *external) announce(s step) {
	if s.shortens {
		return
	}
	if s.name != "" {
		e.Contests.Wrote(e.cr.Generation, s.differences, e.Now())
	}
	switch {
	case s.reason == writeplan.OverlapEnded:
		e.Recorder.Event(e.cr, event.Normal("OverlapEnded", "The gateway no longer accepts the old value of the key"))
	case s.name == "":
	case s.keys.isNew && s.keys.desired == nil:
		if len(s.remove) >= len(s.keys.old) { // Otherwise the rotation ends when its value is published.
			e.Options.Metrics.Rotated()
			e.Recorder.Event(e.cr, event.Normal("TokenRotated", "The gateway accepts the new value of the key"))
		}
	case e.correctsDrift():
		e.Recorder.Event(e.cr, events.Drifted(s.differences))
	}
}

// Delete takes the next step of a deletion.
func (e *external) Delete(ctx context.Context, _ apiKey) (managed.ExternalDelete, error) {
	if e.next.handover != nil {
		return managed.ExternalDelete{}, e.handOver(ctx, e.next.handover)
	}
	_, err := e.send(ctx, e.next)
	if err == nil {
		e.next.nearMiss.Report(e.Recorder, e.cr)
	}
	return managed.ExternalDelete{}, err
}
