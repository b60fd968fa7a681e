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

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Claim is a reason for which a resource wants a subscription.
type Claim int

// The claims. Loses has the rules for each.
const (
	Candidate Claim = iota // The resource might adopt the subscription, or take it over.
	Imported               // The external-name names the subscription.
	Requested              // The recorded create asks for an ID. Nothing is read yet.
	Recorded               // The baseline names an ID. Nothing is read yet.
	Read                   // The subscription that the baseline names was read.
	result                 // The subscription may be the result of the resource's pending create.
)

// A contest has the resources whose records name one subscription.
type contest struct {
	object ownerindex.Object
	self   ownerindex.Candidate
	rivals []ownerindex.Candidate
}

// Loses reports whether another resource has a better claim to a subscription. s is nil if nothing is read yet.
func (j *Judge) Loses(ctx context.Context, in spec.Inputs, claim Claim, s *gateway.Subscription) (bool, error) {
	c, err := j.contestFor(ctx, in, claim, s)
	if err != nil {
		return false, err
	}
	lastOwner, anyRival := j.registry.lastOwners.Of, len(c.rivals) > 0
	outranked := ownerindex.Loses(c.self, c.rivals, lastOwner(c.object))
	outrankedAtAlias := ownerindex.LosesAt(c.object.Endpoint, c.object.CreatedAt, c.self, c.rivals, lastOwner)
	// Any user can write a baseline for a subscription that another resource is about to create or recover.
	knownOwner := c.self.Endpoint == c.object.Endpoint && (c.self.InStatus || lastOwner(c.self.Object) == j.CR.GetUID())
	unproven := !knownOwner && !c.self.HasObserved(c.object.CreatedAt)
	seenByRival := slices.ContainsFunc(c.rivals, func(o ownerindex.Candidate) bool { return o.HasObserved(c.object.CreatedAt) })
	idExists := claim == Requested && !in.Attempt.AbsentBefore
	observed := c.self.InStatus
	// A rival that requests the same ID reserves it too. Losing to that reservation would orphan the subscription, so
	// FindResult waits for the reservation to end.
	madeAsRequested := claim == result && c.self.PendingInStatus && s.ID == in.Attempt.RequestedID

	// A claim loses to a rival's records, to a reservation in this process, or to a create of another resource.
	losesTo := [...]struct{ records, reservation, create bool }{
		Candidate: {records: anyRival, reservation: true, create: true},
		Imported:  {records: observed && outrankedAtAlias || !observed && anyRival, create: !observed},
		Requested: {records: anyRival && (idExists || outranked), create: true},
		Recorded:  {records: outranked},
		Read:      {records: outrankedAtAlias, reservation: unproven, create: unproven},
		result:    {records: outranked || seenByRival, reservation: !madeAsRequested},
	}[claim]

	switch {
	case losesTo.records && claim == Recorded:
		return j.losesDespiteAlias(ctx, c)
	case losesTo.records, losesTo.reservation && j.reservedByOther(s):
		return true, nil
	case !losesTo.create:
		return false, nil
	case s == nil:
		return j.isOthersUID(ctx, c.object.ID)
	}
	return j.createdForOther(ctx, in, s)
}

func (j *Judge) contestFor(ctx context.Context, in spec.Inputs, claim Claim, s *gateway.Subscription) (c contest, err error) {
	switch claim {
	case Requested:
		c.object = j.identifyID(in.Attempt.RequestedID)
	case Recorded:
		c.object = identifyBaseline(in.Baseline)
	case Candidate, Imported, Read, result:
		c.object = j.identify(s)
	}
	c.self = j.asOwner(j.CR, c.object)
	if c.rivals, err = j.rivals(ctx, c.object); err != nil {
		return c, err
	}
	if claim == Read {
		recorded := identifyBaseline(in.Baseline)
		recorded.CreatedAt = s.CreatedAt
		c.self = j.asOwner(j.CR, recorded)
	}
	if a := kubestore.ConfirmedCreate(j.CR); claim == result && a != nil && a.Endpoint == c.object.Endpoint && record.CreatedNear(j.CR.Status.CreateAttempt, s.CreatedAt) {
		// A subscription created after this create had settled is another resource's.
		c.self.PendingInStatus = !j.Target.WriteDeadline(kubestore.SentAt(j.CR)).Before(s.CreatedAt)
		// A rival's annotation alone does not count against a create that status confirms.
		lastOwner := j.registry.lastOwners.Of(c.object)
		c.rivals = slices.DeleteFunc(c.rivals, func(o ownerindex.Candidate) bool { return !o.ConfirmedByStatus() && lastOwner != o.UID })
	}
	return c, nil
}

// losesDespiteAlias reports whether an outranked resource really loses. The resource keeps the subscription if its
// status has the exact creation time, which shows that it read the same gateway through another endpoint.
func (j *Judge) losesDespiteAlias(ctx context.Context, c contest) (bool, error) {
	if c.self.InStatus || c.self.ObjectCreatedAt == nil {
		return true, nil
	}
	live, err := j.Gateway.GetSubscription(ctx, c.object.ID)
	if gateway.IsAbsent(err) {
		return true, nil
	}
	return err == nil && !c.self.HasObserved(live.CreatedAt), err
}
