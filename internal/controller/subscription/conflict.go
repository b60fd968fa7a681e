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
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// prove reports whether a candidate has the token, by sending it an update with that token. The token is taken,
// so the gateway accepts the update only for the subscription that has it. A refused update changes nothing.
func (e *external) prove(ctx context.Context, c creation, t token.Token, candidate *gateway.Subscription) (bool, error) {
	if !e.owners.Reserve(candidate) {
		return false, nil
	}
	status := cmp.Or(e.statusToKeep(c.Desired, candidate), c.Desired.Status)
	var answer *gateway.Subscription
	var err error
	if status != "" && status != candidate.Status {
		// A legacy replica accepts any token, and would change the status of a subscription that may be a stranger's.
		answer, err = e.Gateway.UpdateSubscription(ctx, candidate.ID, gateway.SubscriptionUpdate{SubscriptionToken: t.Value})
	}
	if err == nil && (answer == nil || answer.FromInPlace()) {
		answer, err = e.Gateway.UpdateSubscription(ctx, candidate.ID, update.Request(c.Desired, status, t.Value))
	}
	if remote.Rejected(err) || gateway.IsNotFound(err) || err == nil && !answer.FromInPlace() {
		e.owners.Release(candidate)
		return false, nil
	}
	if err == nil {
		e.updater.WarnOfReactivation(candidate.Status, status)
	}
	return err == nil, err
}

// recordAdopted records an adoption. t is nil if the subscription's token is unknown.
func (e *external) recordAdopted(ctx context.Context, c creation, s *gateway.Subscription, t *token.Token) error {
	if _, err := e.keepStatus(ctx, c.Desired, s); err != nil {
		return err
	}
	e.reportAdopted(s)
	e.recordCreated(c, s, c.Desired.Fields(), v1alpha1.OriginAdopted, t)
	return nil
}

func (e *external) reportAdopted(s *gateway.Subscription) {
	e.Options.Metrics.Adopted(gateway.KindSubscription)
	e.Recorder.Event(e.CR, events.Adopted(fmt.Sprintf("subscription %q", s.ID)))
}

// checkMissedRead cancels a recreate that got a 409 because the owned subscription still exists: the 404 was wrong.
func (e *external) checkMissedRead(c creation, there owner.Obstacles) error {
	b := c.Baseline
	if b == nil || c.earlierInFlight || !slices.ContainsFunc(there.Listed, func(s gateway.Subscription) bool { return s.ID == b.ID && e.records.AsRecorded(b, &s) }) {
		return nil
	}
	e.closeAttempt(c)
	e.memory.refusals.fingerprint = ""
	return scheduling.RetryAfter(errors.Errorf("subscription %q seemed to be deleted, but the gateway still has it; reading it again", b.ID), owner.LockPause)
}

// refuseConflict records and reports a 409 that led to no adoption.
func (e *external) refuseConflict(ctx context.Context, c creation, t token.Token, there owner.Obstacles) error {
	e.memory.refusals.fingerprint = e.conflictFingerprint(c, t, there)
	if !c.earlierInFlight {
		kubestore.SetConflict(e.CR, *c.Attempt, e.memory.refusals.fingerprint)
	}
	e.closeAttempt(c)
	return e.owners.ConflictWith(ctx, c.Inputs, there)
}

// checkKnownConflict returns the fingerprint of a create. It refuses to repeat a create with an
// externalRefId that got a 409 under the same fingerprint.
func (e *external) checkKnownConflict(ctx context.Context, c creation, t token.Token) (string, error) {
	e.memory.refusals.fingerprint = cmp.Or(e.memory.refusals.fingerprint, c.Attempt.Conflict)
	if c.Desired.ExternalRefID == "" || e.memory.refusals.fingerprint == "" {
		return e.conflictFingerprint(c, t, owner.Obstacles{}), nil
	}
	there, err := e.owners.FindObstacles(ctx, c.Inputs)
	if err != nil {
		return "", err
	}
	e.awaitObstacles(ctx, c.Desired.APIID, c.Attempt.RequestedID, there)
	if fingerprint := e.conflictFingerprint(c, t, there); fingerprint != e.memory.refusals.fingerprint {
		return fingerprint, nil
	}
	return "", e.owners.ConflictWith(ctx, c.Inputs, there)
}

// conflictFingerprint changes whenever a create that got a 409 is worth repeating. It is a hash, because it is
// stored in an annotation and may cover any number of IDs. It includes a Secret's version, never its content.
func (e *external) conflictFingerprint(c creation, t token.Token, o owner.Obstacles) string {
	state := fmt.Append(nil, e.CR.GetGeneration(), t.Version, e.Gateway.ConfigVersion(), o.Key())
	if c.Desired.ExternalRefID != "" && e.owners.DecideConflict(c.Inputs, o).NeedsProof {
		// An upgrade of the gateway or the provider makes the proof possible, and changes none of the other values.
		state = append(state, "proof"...)
	}
	sum := sha256.Sum256(state)
	return hex.EncodeToString(sum[:8])
}
