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
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/target"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A problem is a reason why what the spec asks for cannot be in force, in the
// words of the condition Applied.
type problem struct {
	Reason  xpv2.ConditionReason
	Message string
}

func (p *problem) Error() string { return p.Message }

func problemf(reason xpv2.ConditionReason, format string, a ...any) *problem {
	return &problem{Reason: reason, Message: fmt.Sprintf(format, a...)}
}

// A desiredState is what a spec asks for, with its references followed.
type desiredState struct {
	// ExternalRefID, or empty.
	ExternalRefID string

	// APIID is the API's handle. If it is empty APIProblem says why.
	APIID      string
	APIProblem *problem

	ApplicationID         string
	BillingCustomerID     string
	BillingSubscriptionID string

	Plan desiredPlan

	// Status, or empty to leave it as it is.
	Status string
}

// A desiredPlan is the plan a spec asks for.
type desiredPlan struct {
	// ID of the plan; empty for no plan.
	ID string

	// Choice is the name of the object a selector chose.
	Choice string

	// Problem says why the ID is not known. Pending is true if it will be known
	// once the object that is referred to is ready.
	Problem *problem
	Pending bool
}

// lessAccess tells whether a status is asked for that lets no calls through.
func (w desiredState) revokes() bool { return w.Status != "" && w.Status != gateway.SubscriptionActive }

// fields are the immutable fields of a wish, by their names in the spec.
func (w desiredState) fields() map[string]string {
	return map[string]string{
		fieldExternalRefID:         w.ExternalRefID,
		fieldAPIID:                 w.APIID,
		fieldApplicationID:         w.ApplicationID,
		fieldBillingCustomerID:     w.BillingCustomerID,
		fieldBillingSubscriptionID: w.BillingSubscriptionID,
	}
}

// Names of the fields that a baseline records.
const (
	fieldExternalRefID         = "externalRefId"
	fieldAPIID                 = "apiId"
	fieldApplicationID         = "applicationId"
	fieldBillingCustomerID     = "billingCustomerId"
	fieldBillingSubscriptionID = "billingSubscriptionId"
	fieldSubscriptionPlanID    = "subscriptionPlanId"
	fieldStatus                = "status"
)

func immutableFields() []string {
	return []string{fieldExternalRefID, fieldAPIID, fieldApplicationID, fieldBillingCustomerID, fieldBillingSubscriptionID}
}

// checkImmutable tells whether a wish leaves the immutable fields of a deployed
// subscription as they are. A field may be given the value the gateway has for
// it, and one that was filled in from there may be absent again.
func checkImmutable(b *record.Baseline, w desiredState, got *gateway.Subscription) *problem {
	reported := map[string]string{
		fieldExternalRefID:         got.ExternalRefID,
		fieldApplicationID:         strings.TrimSpace(got.ApplicationID),
		fieldBillingCustomerID:     got.BillingCustomerID,
		fieldBillingSubscriptionID: got.BillingSubscriptionID,
	}
	wanted := w.fields()
	for _, f := range immutableFields() {
		was, is := b.Fields[f], wanted[f]
		switch {
		case is == was:
		case f == fieldAPIID && is == "":
			// The reference cannot be followed; the API cannot have changed.
		case is == "" && slices.Contains(b.LateInitialized, f):
		case is != "" && was == "" && is == reported[f]:
		default:
			return immutable(f, was, is)
		}
	}
	return nil
}

func immutable(field, was, is string) *problem {
	return problemf(v1alpha1.ReasonImmutableField,
		"spec.forProvider.%s cannot be changed from %q to %q once the subscription exists at the gateway; set it back, or delete this object and create another one", field, was, is)
}

// desiredForRecreate tells what is asked for in place of a subscription that vanished: what was held,
// not an edit that would be refused if it were there. But while the spec leads to no API or to
// another, what has that handle may be a stranger's.
func desiredForRecreate(b *record.Baseline, asked desiredState) desiredState {
	w := asked.held(b)
	w.APIProblem = asked.APIProblem
	if asked.APIProblem == nil && asked.APIID != w.APIID {
		w.APIProblem = immutable(fieldAPIID, w.APIID, asked.APIID)
	}
	return w
}

// checkExternalName tells whether an external-name, if there is one, names what is held.
func checkExternalName(b *record.Baseline, name string) *problem {
	if name == "" || name == b.ID {
		return nil
	}
	return problemf(v1alpha1.ReasonImmutableField,
		"the annotation crossplane.io/external-name cannot be changed from %q to %q: this object holds the former; set it back, or delete this object and create another one", b.ID, name)
}

// decideImport tells whether the subscription with the given ID is the one a spec
// describes, so that it may be held: it is listed under the spec's API, belongs
// to the spec's application, and agrees in what else the spec gives and the
// gateway reports. Missing and mismatching give one text, so that nothing can be
// learnt about what others have.
func decideImport(w desiredState, id string, listed []gateway.Subscription) (*gateway.Subscription, *problem) {
	i := slices.IndexFunc(listed, func(s gateway.Subscription) bool { return s.ID == id })
	if i >= 0 && describes(w, listed[i]) {
		return &listed[i], nil
	}
	return nil, problemf(v1alpha1.ReasonImmutableField,
		"API %q has no subscription %q that fits spec.forProvider; these must be those of the subscription that the annotation crossplane.io/external-name names: apiId, applicationId, and where given externalRefId, billingCustomerId and billingSubscriptionId", w.APIID, id)
}

// describes tells whether a wish describes a subscription on its API in all that
// cannot be changed.
func describes(w desiredState, s gateway.Subscription) bool {
	fits := func(wanted, reported string) bool { return wanted == "" || reported == "" || wanted == reported }
	return strings.TrimSpace(s.ApplicationID) == w.ApplicationID &&
		fits(w.ExternalRefID, s.ExternalRefID) &&
		fits(w.BillingCustomerID, s.BillingCustomerID) &&
		fits(w.BillingSubscriptionID, s.BillingSubscriptionID)
}

// decideRecovery finds what an open attempt created, if its answer was lost. Only
// what was absent before, is listed under the attempt's API, equals what was
// asked for in every readable field, and is held by nobody else can be it. Where
// the gateway may have chosen the ID there can be several such, of which none is
// guessed at; and where it was not recorded what was there before, only the
// asked-for ID counts. What is older than the object that asked is no result of it,
// whatever its record says.
func decideRecovery(a *record.Attempt, asked time.Time, listed []gateway.Subscription, inPlace bool, held func(id string) bool) (*gateway.Subscription, *problem) {
	equal := func(s gateway.Subscription) bool {
		return strings.TrimSpace(s.ApplicationID) == a.ApplicationID &&
			s.SubscriptionPlanID == a.PlanID &&
			s.BillingCustomerID == a.BillingCustomerID &&
			s.BillingSubscriptionID == a.BillingSubscriptionID &&
			!held(s.ID)
	}
	var candidates []*gateway.Subscription
	for i, s := range listed {
		switch {
		case !equal(s):
		case s.ID == a.AskedID:
			if a.AbsentBefore {
				return &listed[i], nil
			}
		case !inPlace && a.Known != nil && !wasKnown(a, s) && !isOlder(s, asked):
			candidates = append(candidates, &listed[i])
		}
	}
	switch len(candidates) {
	case 0:
		return nil, nil
	case 1:
		return candidates[0], nil
	}
	ids := make([]string, 0, len(candidates))
	for _, c := range candidates {
		ids = append(ids, c.ID)
	}
	slices.Sort(ids)
	return nil, problemf(v1alpha1.ReasonAmbiguousAttempt,
		"the gateway's answer to a create was lost, and any of the subscriptions %s may be its result; name the right one in the annotation crossplane.io/external-name, or delete those that nobody needs", strings.Join(ids, ", "))
}

// mayBeResultOf tells whether what was found for one attempt may as well be the
// result of another one for the same API and application: only the ID that was asked
// for says whose it is.
func mayBeResultOf(other, a *record.Attempt, found string) bool {
	return other.Endpoint == a.Endpoint && (other.AskedID == found || found != a.AskedID)
}

// withoutResultsOf leaves out what was not there yet when later attempts were sent:
// it is no result of the given one, which could not take effect any more then.
func withoutResultsOf(later []*record.Attempt, a *record.Attempt, listed []gateway.Subscription) []gateway.Subscription {
	return slices.DeleteFunc(slices.Clone(listed), func(s gateway.Subscription) bool {
		return s.ID != a.AskedID && slices.ContainsFunc(later, func(o *record.Attempt) bool { return o.Known != nil && !wasKnown(o, s) })
	})
}

// wasKnown tells whether a subscription was there before an attempt: it is named
// in it, or it is not newer than the date that stands for too many names.
func wasKnown(a *record.Attempt, s gateway.Subscription) bool {
	if slices.Contains(a.Known, s.ID) {
		return true
	}
	if len(a.Known) != 1 {
		return false
	}
	newest, err := time.Parse(time.RFC3339Nano, a.Known[0])
	return err == nil && !s.CreatedAt.After(newest)
}

// isOlder tells whether a subscription was created before the object that may have
// asked for it, by more than the clocks of gateway and API server may differ. If it
// was after all, a create that is repeated meets its token.
func isOlder(s gateway.Subscription, asked time.Time) bool {
	const skew = 10 * time.Minute
	return !s.CreatedAt.IsZero() && s.CreatedAt.Before(asked.Add(-skew))
}

// An adoptionFacts is what is known when a create was refused since something is
// there already.
type adoptionFacts struct {
	Policy     v1alpha1.SubscriptionAdoptionPolicy
	Desired    desiredState
	AskedID    string
	Generation connection.Generation

	// RequestedExists is true if the gateway has a subscription with the asked-for ID,
	// on whatever API.
	RequestedExists bool

	// Listed are the subscriptions on the API.
	Listed []gateway.Subscription

	// Taken tells whether somebody else holds an ID.
	Taken func(id string) bool
}

// decideAdoption tells which subscription may be adopted, and whether that has yet
// to be proved by a token that the gateway accepts for it. It returns nil if none
// may.
func decideAdoption(c adoptionFacts) (candidate *gateway.Subscription, needsProof bool) {
	if c.Policy == v1alpha1.SubscriptionAdoptNever {
		return nil, false
	}
	var ofApplication []*gateway.Subscription
	for i, s := range c.Listed {
		if strings.TrimSpace(s.ApplicationID) == c.Desired.ApplicationID {
			ofApplication = append(ofApplication, &c.Listed[i])
		}
	}
	for _, s := range ofApplication {
		if s.ID == c.AskedID && describes(c.Desired, *s) && !c.Taken(s.ID) {
			return s, false
		}
	}
	if len(ofApplication) != 1 || !describes(c.Desired, *ofApplication[0]) || c.Taken(ofApplication[0].ID) {
		return nil, false
	}
	only := ofApplication[0]
	switch c.Generation {
	case connection.GenerationLegacy:
		if c.Policy == v1alpha1.SubscriptionAdoptIfProven && len(c.Listed) > 1 {
			return nil, false
		}
		return only, false
	case connection.GenerationInPlace:
		// The token proves ownership only if it was the token that collided.
		if c.Desired.ExternalRefID != "" || c.RequestedExists {
			return nil, false
		}
		return only, true
	case connection.GenerationUnknown:
	}
	return nil, false
}

// A tokenState is what is known of the token a spec asks for.
type tokenState int

const (
	// tokenUnmanaged: there is no token to apply, and none is missing.
	tokenUnmanaged tokenState = iota
	// tokenApplied: the token is the one that was last applied.
	tokenApplied
	// tokenChanged: the token is known to differ from the one last applied.
	tokenChanged
	// tokenUnknown: nothing is known of what was last applied.
	tokenUnknown
	// tokenMissing: there should be a token and there is none.
	tokenMissing
)

// A tokenFacts is what is known of a token whose Secret is not the version that was
// last applied.
type tokenFacts struct {
	// Deployed is true if the subscription is held. Generated is true if the
	// provider makes the token, and RotationRequested if a new one is asked for.
	Deployed, Generated, RotationRequested bool

	// Missing is true if the Secret holds no token, and Unreadable if that cannot be
	// told.
	Missing, Unreadable bool

	// Known is true if a token was applied here, be it with a create: that of an
	// import is its owner's.
	Known bool

	// Comparable is true if this process applied a token, and Equal if it was this.
	Comparable, Equal bool

	// Ignored is true if a gateway was sent another token before, and did not take it.
	Ignored bool
}

// decideToken tells what is known of a token, and whether a new one is to be made.
func decideToken(c tokenFacts) (s tokenState, rotate bool) {
	switch {
	case c.Unreadable:
		return tokenMissing, false
	case c.RotationRequested && c.Deployed:
		return tokenChanged, true
	case c.RotationRequested:
		return tokenUnknown, true
	case c.Missing && !c.Generated:
		return tokenMissing, false
	case c.Missing && !c.Deployed:
		return tokenUnknown, true
	case c.Missing && !c.Known:
		// An import: its token was never known here.
		return tokenUnmanaged, false
	case c.Missing:
		return tokenChanged, true
	case !c.Comparable && c.Ignored:
		return tokenChanged, false
	case !c.Comparable:
		return tokenUnknown, false
	case c.Equal:
		return tokenApplied, false
	}
	return tokenChanged, false
}

// An updateFacts is what is known of a deployed subscription that exists.
type updateFacts struct {
	Desired  desiredState
	Observed gateway.Subscription

	// Renamed is the problem with the external-name, if it does not name what is held.
	Renamed *problem

	// Immutable is the problem with the immutable fields, if there is one.
	Immutable *problem

	Token        tokenState
	TokenProblem *problem

	// Accepted is the change stamp that was last accepted; zero if unknown.
	Accepted time.Time

	// PlanPendingFor is for how long the plan's ID has been awaited.
	PlanPendingFor time.Duration

	// Rewritten is true if a foreign write was answered less than ten minutes ago, and
	// no update of our own explains a new change stamp.
	Rewritten bool

	// Lost is true if the same was written several times in a row and did not last.
	Lost bool

	// Legacy is true if the gateway is known to change nothing but the status.
	// SentAlready is true if this very plan and token were sent to it before.
	Legacy, SentAlready bool
}

// An action is what is to be sent.
type action int

const (
	actionNone action = iota
	actionFull
	actionStatus
)

// An update is what is to be done about a deployed subscription.
type update struct {
	Action action

	// Problem says what of the spec is not in force and cannot be by this update.
	Problem *problem

	// Waiting is true if the problem passes by itself.
	Waiting bool

	// Foreign is true if the change stamp is one that somebody else may have left.
	Foreign bool

	// Contested is true if somebody else keeps writing.
	Contested bool
}

// Nothing tells whether there is nothing to be sent and nothing to complain about.
func (u update) Nothing() bool { return u.Action == actionNone && u.Problem == nil }

// planPatience is how long a restriction of access waits for a plan that is
// about to be known, so that both can go out as one.
const planPatience = 60 * time.Second

// decideUpdate tells what is to be sent for a deployed subscription that exists.
// Whatever stands in the way of plan and token never stands in the way of the
// status: access is taken away first and complained about afterwards.
func decideUpdate(c updateFacts) update {
	statusDiffers := c.Desired.Status != "" && c.Desired.Status != c.Observed.Status
	lessAccess := c.Desired.revokes()
	statusOnly := func(p *problem) update {
		u := update{Problem: p}
		if statusDiffers {
			u.Action = actionStatus
		}
		return u
	}

	if c.Renamed != nil && !lessAccess {
		// It is in doubt which subscription is meant. Until that is settled access is
		// taken away, but not given.
		return update{Problem: c.Renamed}
	}
	if p := blocker(c); p != nil {
		return statusOnly(p)
	}
	if c.Desired.Plan.Pending {
		if lessAccess && c.PlanPendingFor >= planPatience {
			return statusOnly(c.Desired.Plan.Problem)
		}
		return update{Problem: c.Desired.Plan.Problem, Waiting: true}
	}

	planDiffers := c.Desired.Plan.ID != c.Observed.SubscriptionPlanID
	tokenDiffers := c.Token == tokenChanged || c.Token == tokenUnknown && !c.Legacy

	if c.Legacy && (planDiffers || tokenDiffers) {
		if c.SentAlready {
			return statusOnly(legacyProblem(planDiffers, tokenDiffers))
		}
		return update{Action: actionFull}
	}
	if statusDiffers || planDiffers || tokenDiffers {
		if c.Lost && !(statusDiffers && lessAccess) {
			return update{Contested: true, Problem: problemf(v1alpha1.ReasonRefused,
				"the gateway, or somebody there, keeps changing what was written to %s; it is written again at most every ten minutes", strings.Join(differs(c.Desired, c.Observed), ", "))}
		}
		return update{Action: actionFull}
	}

	if writtenSince(c.Accepted, c.Observed) && !c.Legacy {
		if c.Rewritten {
			return update{Foreign: true, Contested: true}
		}
		return update{Action: actionFull, Foreign: true}
	}
	return update{}
}

// retryStatusAlone tells whether the status alone is sent after a full update failed: where plan or token
// was refused, or, to take access away, may have been. Gateways answer 500 also to what they never take.
func retryStatusAlone(err error, w desiredState) bool {
	if refuses(err) {
		return gateway.SubjectOf(err) != gateway.SubjectStatus
	}
	failure := gateway.AsError(err)
	return w.revokes() && failure != nil && failure.HTTPStatus == http.StatusInternalServerError
}

// A revocationFacts is what is known of the status of a subscription before it is read.
type revocationFacts struct {
	// Desired is empty if the spec does not say.
	Desired, Observed string

	// ObservedSinceEdit is false if an update for an earlier spec may have changed it unseen.
	ObservedSinceEdit bool

	// MayBeUndone is true if an update that gives access failed and may be carried out all
	// the same, or may have been since the last look.
	MayBeUndone bool
}

// revocationPending tells whether access may yet have to be taken away.
func revocationPending(c revocationFacts) bool {
	return desiredState{Status: c.Desired}.revokes() && (c.Desired != c.Observed || !c.ObservedSinceEdit || c.MayBeUndone)
}

// judgeWake tells whether a subscription that is left alone, since something in its
// spec was refused, is to be looked at for its status. Access is taken away in any
// case, but not given while that is of no use, or must not be.
func judgeWake(wanted, seen string, inVain bool) bool {
	return wanted != seen && (wanted != gateway.SubscriptionActive || !inVain)
}

// blocker is what keeps plan and token of a wish from being sent at all.
func blocker(c updateFacts) *problem {
	switch {
	case c.Renamed != nil:
		return c.Renamed
	case c.Immutable != nil:
		return c.Immutable
	case c.Desired.APIProblem != nil && c.Desired.APIProblem.Reason != v1alpha1.ReasonAPIMissing:
		return c.Desired.APIProblem
	case c.Token == tokenMissing:
		return c.TokenProblem
	case !c.Desired.Plan.Pending:
		return c.Desired.Plan.Problem
	}
	return nil
}

// differs names the readable fields in which a subscription is not what a wish asks
// for.
func differs(w desiredState, s gateway.Subscription) []string {
	var d []string
	if w.Status != "" && w.Status != s.Status {
		d = append(d, fieldStatus)
	}
	if w.Plan.Problem == nil && w.Plan.ID != s.SubscriptionPlanID {
		d = append(d, fieldSubscriptionPlanID)
	}
	return d
}

// drifted names the readable fields that are about to be set back since somebody changed
// them at the gateway, and to what. It compares what was last seen there, and not change
// stamps as other kinds do: after a write of its own a Subscription may know none.
func drifted(w desiredState, last v1alpha1.SubscriptionObservation, s gateway.Subscription, a action) []string {
	if last.ID != s.ID || last.Status == "" {
		return nil
	}
	var d []string
	for _, f := range differs(w, s) {
		switch {
		case f == fieldStatus && a != actionNone && last.Status != s.Status:
			d = append(d, fmt.Sprintf("%s to %q", f, s.Status))
		case f == fieldSubscriptionPlanID && a == actionFull && last.SubscriptionPlanID != s.SubscriptionPlanID:
			d = append(d, fmt.Sprintf("%s to %q", f, s.SubscriptionPlanID))
		}
	}
	return d
}

// checkIgnored tells what an update did not change although the gateway accepted it.
func checkIgnored(g connection.Generation, planKept, tokenChanges bool) *problem {
	legacy := g == connection.GenerationLegacy
	switch {
	case legacy && (planKept || tokenChanges):
		return legacyProblem(planKept, tokenChanges)
	case planKept:
		return problemf(v1alpha1.ReasonRefused, "the gateway accepted another subscriptionPlanId and kept the one it had")
	}
	return nil
}

func legacyProblem(plan, token bool) *problem {
	what := "the token"
	switch {
	case plan && token:
		what = "the plan and the token"
	case plan:
		what = "the plan"
	}
	return problemf(v1alpha1.ReasonLegacyGateway,
		"this gateway cannot change %s of a subscription: it accepted the change and did nothing; upgrade the gateway, set the spec back, or delete this object and create another one, which gets another ID", what)
}

// writtenSince tells whether a subscription is known to have been written since it had a change stamp.
func writtenSince(known time.Time, s gateway.Subscription) bool {
	return !known.IsZero() && !sameMillisecond(known, s.UpdatedAt)
}

// sameMillisecond compares change stamps in milliseconds: gateways differ in what they
// keep beyond.
func sameMillisecond(a, b time.Time) bool {
	return a.Truncate(time.Millisecond).Equal(b.Truncate(time.Millisecond))
}

// checkGateway tells whether it proves anything that a subscription is not at the
// gateway which was asked. One that never held it has nothing to say, so nothing
// is created there, and nothing forgotten, until somebody confirms that it is the
// right one.
func checkGateway(b *record.Baseline, at target.Target) *problem {
	if !at.Unconfirmed(b, at.GatewayID) {
		return nil
	}
	return gatewayChanged(b, at)
}

func gatewayChanged(b *record.Baseline, at target.Target) *problem {
	if b.Endpoint == at.Endpoint {
		return problemf(v1alpha1.ReasonGatewayChanged,
			"subscription %q is held at gateway %q, and gateway %q answers at %s now; bring the first one back, or confirm the new gateway by setting the config's annotation apiplatform.crossplane.io/accept-gateway to %s", b.ID, b.GatewayID, at.GatewayID, at.Endpoint, at.Endpoint)
	}
	return problemf(v1alpha1.ReasonGatewayChanged,
		"subscription %q was held at %s and is not at %s, to which the provider config now leads; point the config back, or confirm the new gateway by setting the config's annotation apiplatform.crossplane.io/accept-gateway to %s", b.ID, b.Endpoint, at.Endpoint, at.Endpoint)
}
