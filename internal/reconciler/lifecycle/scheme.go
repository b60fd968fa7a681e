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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A scheme finds a resource's object at the gateway and decides which resource owns it.
type scheme[M resource.ModernManaged, O any] interface {
	// locate reads the gateway and decides on an action. The observation that it is given has only the
	// resource's baseline and attempt, and the gateway to read.
	locate(ctx context.Context, mg M, o observation[M, O]) (observation[M, O], error)

	// wantedValues returns the unique values that the resource asks for, under the keys of Kind.Occupies.
	wantedValues(mg M) []connection.Obstacle

	// baseline returns the baseline that makes the resource the owner of the object with this identity.
	baseline(mg M, o observation[M, O], id Identity) record.Baseline

	// records returns the annotations that make the resource the owner of the observed object.
	records(mg M, o observation[M, O]) (records, error)

	// origin says how the resource got its object, given the record of its last create.
	origin(mg M, attempt *record.Attempt) v1alpha1.Origin

	// isOriginal reports whether the observed object is the one in the baseline, not a recreation.
	isOriginal(mg M, o observation[M, O]) bool

	// loseToOwner runs when the object turns out to have another owner, before status.atProvider is
	// cleared. It saves whatever the scheme still needs from status.
	loseToOwner(ctx context.Context, mg M, o observation[M, O]) error

	// passOn leaves the object of a deleted resource to its successor, and reports false if there is none. If byName is
	// true, the same display name and version link a successor too.
	passOn(ctx context.Context, mg M, id string, byName bool) (bool, error)

	createRules[M, O]
}

// createRules are the steps of a create or an adoption in which the schemes differ. ByName needs more of
// them, because its objects have no owner annotation: two resources could claim the same object, and only
// the create-attempt annotation can identify the result of a create whose response was lost.
type createRules[M resource.ModernManaged, O any] interface {
	// adoptsInObserve reports whether the management policies leave nothing for Create or Update
	// to do in an adoption.
	adoptsInObserve() bool

	// inherit copies status from the observation's predecessor.
	inherit(mg M, o observation[M, O])

	// beginCreate returns the record of the create or adoption that is about to be sent.
	beginCreate(mg M, o observation[M, O]) record.Attempt

	// reserveName and reserveObject keep other resources away until the cache shows the baseline.
	// They return a *Problem if another resource has the reservation. release ends both.
	reserveName(mg M, o observation[M, O]) error
	reserveObject(mg M, o observation[M, O]) error
	release(mg M, o observation[M, O])

	// keepsAttempt reports whether the attempt must stay pending although the current create made nothing,
	// because an earlier create may have made an object. See step.earlierCreate.
	keepsAttempt(o observation[M, O], earlierCreate bool) bool

	// noteConflict updates the create-attempt annotation after a 409, before the gateway is observed again.
	// It returns the value of earlierCreate for an adoption that follows.
	noteConflict(mg M, o observation[M, O], earlierCreate bool) bool

	// conflictProblem returns the problem to report after a 409, if the resource may not adopt the existing object.
	conflictProblem(o observation[M, O]) *rules.Problem
}

// An observation holds the resource's records, the object at the gateway and the decision of one reconcile.
// It is passed by value.
type observation[M resource.ModernManaged, O any] struct {
	// gateway includes the ID that the gateway reported in this reconcile.
	gateway gatewayidentity.Target
	// read says whether the shared list will do, or a fresh read is needed.
	read connection.ReadOptions

	// baseline records the object that the resource owns, and attempt its last create.
	baseline *record.Baseline
	attempt  *record.Attempt

	// key is the handle or the name that the resource asks for.
	key string
	// preset is true if the user chose the handle.
	preset bool

	// object is nil if the gateway has none.
	object   *O
	identity Identity
	foundBy  foundBy
	// rival is true if another resource in this cluster owns the handle.
	rival bool

	// otherCreate is how much longer a create under another name, or at another endpoint, may take effect.
	// Until then a new create must not overwrite its record, or its result would be orphaned.
	otherCreate time.Duration

	// predecessor is the deleted resource whose object this resource takes over, if inherits is true.
	predecessor M
	inherits    bool

	decision
}

// foundBy says how an object that is identified by name was found.
type foundBy string

const (
	notFound foundBy = ""
	// byID is by the ID in the baseline or the external name.
	byID foundBy = "byID"
	// byAttempt is by the name in the resource's own create, whose outcome was unknown.
	byAttempt foundBy = "byAttempt"
	// byName is by the name in the spec.
	byName foundBy = "byName"
)

// gatewayFacts say whether the provider config still leads to the gateway in the baseline.
type gatewayFacts struct {
	// recorded is the ID in the baseline, if there is a baseline.
	recorded    string
	sameGateway bool
	// accepted is true if the annotation accept-gateway confirms another gateway.
	accepted bool
}

// elsewhere reports whether the provider config now leads to another gateway than the one in the baseline, and the
// annotation accept-gateway does not confirm the change. The object may then still exist at the old gateway.
func (f gatewayFacts) elsewhere() bool { return f.recorded != "" && !f.sameGateway && !f.accepted }

func (o observation[M, O]) gatewayFacts() gatewayFacts {
	f := gatewayFacts{accepted: o.gateway.Accepted}
	if o.baseline != nil {
		f.recorded, f.sameGateway = o.baseline.ID, o.gateway.Matches(o.baseline.Endpoint, o.baseline.GatewayID)
	}
	return f
}

type action string

const (
	// create the object.
	create action = "create"
	// adopt an existing object, and apply the spec to it.
	adopt action = "adopt"
	// manage an owned object: correct its drift, or delete it.
	manage action = "manage"
	// watch an object without owning or changing it.
	watch action = "watch"
	// ignore means that the resource treats the object as absent, even if the gateway has one.
	ignore action = "ignore"
	// refuse to act until something changes.
	refuse action = "refuse"
)

// A decision is an action, with a reason and a message if the action is refuse.
type decision struct {
	action  action
	reason  xpv2.ConditionReason
	message string
}

func refusal(reason xpv2.ConditionReason, message string) decision {
	return decision{action: refuse, reason: reason, message: message}
}

func (d decision) problem() *rules.Problem {
	return &rules.Problem{Reason: d.reason, Message: d.message}
}

// pending reports whether a create may have succeeded although no response arrived.
func pending(a *record.Attempt) bool {
	return a != nil && a.Outcome == record.Pending && a.RequestedID != ""
}

// pendingAt reports whether such a create was sent to an endpoint.
func pendingAt(a *record.Attempt, endpoint string) bool { return pending(a) && a.Endpoint == endpoint }

// pendingElsewhere reports whether such a create may have left an object at another endpoint.
func pendingElsewhere(a *record.Attempt, endpoint string) bool {
	return pending(a) && a.AbsentBefore && a.Endpoint != endpoint
}

// nextAttempt returns the record of the create that is about to be sent. A retry of a pending create keeps the
// earlier record, because that record says whether the handle or name was free before the first request.
func nextAttempt(earlier *record.Attempt, next record.Attempt) record.Attempt {
	if pendingAt(earlier, next.Endpoint) && earlier.RequestedID == next.RequestedID && earlier.Preset == next.Preset {
		return *earlier
	}
	next.Outcome = record.Pending
	return next
}
