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

// Package record reads and writes the annotations in which a managed resource records the create
// that it sent and the gateway object that it owns. Unlike status, annotations survive a restore
// from backup, and are stored when a create fails. Their names and JSON fields are permanent.
package record

import (
	"encoding/json"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Version of the records this build writes and understands.
const Version = 1

// ErrNewer means that a later version of the provider wrote a record. This version cannot interpret the
// record, so it must not change anything at the gateway for that resource.
var ErrNewer = errors.New("this resource was last reconciled by a newer version of the provider; run that version or a later one")

// An Outcome is the known result of a create. It is empty once the create is acknowledged.
type Outcome string

// The outcomes.
const (
	// Pending means that no response has settled the create: it may or may not have succeeded.
	Pending Outcome = "open"
	// Refused means that the create is known to have created nothing.
	Refused Outcome = "refused"
)

// An Attempt records a create. It is stored before the request is sent.
type Attempt struct {
	Version int `json:"v"`
	// RequestedID is the requested ID, or the unique name if the gateway chooses the ID.
	RequestedID string `json:"askedId,omitempty"`
	// Preset is true if the user chose the ID.
	Preset bool `json:"preset,omitempty"`
	// AbsentBefore is true if no object had the ID before the first request.
	AbsentBefore bool `json:"absentBefore,omitempty"`
	// Endpoint is where the request is sent.
	Endpoint string `json:"endpoint,omitempty"`

	APIID                 string `json:"apiId,omitempty"`
	ApplicationID         string `json:"applicationId,omitempty"`
	PlanID                string `json:"planId,omitempty"`
	BillingCustomerID     string `json:"billingCustomerId,omitempty"`
	BillingSubscriptionID string `json:"billingSubscriptionId,omitempty"`
	// Known has the IDs of the matching objects that existed before the create, so that none of them is mistaken
	// for its result. It is nil if the gateway was known not to choose IDs, and empty if nothing matched.
	// A single RFC 3339 time stands for all objects that the gateway had created by then.
	Known []string `json:"known,omitzero"`
	// ByClock is true if the time in Known was read from the gateway's clock, and not from a list.
	ByClock bool `json:"byClock,omitempty"`

	// TokenLostAt becomes that of the baseline. A repeated create finds its token in the Secret, and cannot tell the loss.
	TokenLostAt *metav1.Time `json:"tokenLostAt,omitempty"`

	Outcome Outcome `json:"outcome,omitempty"`
	// Conflict is set after a conflict with an existing object. It is a fingerprint of the inputs
	// whose change could let the create succeed.
	Conflict string `json:"conflict,omitempty"`

	// Replaces is set if the create is part of the replacement of a subscription.
	Replaces *Replaces `json:"replaces,omitempty"`
}

// Replaces says which subscription a create replaces, and with which token.
type Replaces struct {
	ID string `json:"id"`
	// Token is the version of the token's Secret, or nil for an unpublished generated token.
	Token *v1alpha1.TokenVersion `json:"token,omitempty"`
	// Rotation is the value of the annotation rotate-token.
	Rotation string `json:"rotation,omitempty"`

	// DeletesFirst is true once the old subscription may have been deleted. PlanID is the old subscription's plan.
	// If the gateway refuses the new plan, the subscription is created again with the old plan.
	DeletesFirst bool   `json:"deletesFirst,omitempty"`
	PlanID       string `json:"planId,omitempty"`
}

// MayHavePlan reports whether the subscription that this create made can have the plan with this ID: the
// requested plan, or the old plan after a refused replacement.
func (a *Attempt) MayHavePlan(id string) bool {
	return id == a.PlanID || a.Replaces != nil && a.Replaces.DeletesFirst && id == a.Replaces.PlanID
}

// A Baseline records the gateway object that a managed resource owns.
type Baseline struct {
	Version int `json:"v"`
	// ID is the object's ID in the URLs of the gateway's management API.
	ID string `json:"id"`
	// Endpoint and GatewayID identify the gateway that has the object.
	Endpoint  string `json:"endpoint,omitempty"`
	GatewayID string `json:"gatewayId,omitempty"`

	// Owner is the value of the object's owner annotation, for kinds that have one.
	Owner string `json:"mark,omitempty"`

	APIInternalID string `json:"apiInternalId,omitempty"`
	// Fields has the values of the immutable fields, by name.
	Fields map[string]string `json:"fields,omitempty"`
	// LateInitialized are the fields that were filled in from the gateway.
	LateInitialized []string `json:"lateInitialized,omitempty"`
	PlanChoice      string   `json:"planChoice,omitempty"`

	// Imported is true for a subscription that the resource has imported, and for each that has replaced it.
	Imported bool `json:"imported,omitempty"`

	// RecreateSent is true once the provider has tried to recreate the object, which may have left
	// a copy at a different gateway behind the same endpoint.
	RecreateSent bool `json:"askedAgain,omitempty"`

	// ManagesStatus is true once the provider has judged the status that it found on an imported subscription. Until
	// then, a spec without a status leaves the gateway's status as it is.
	ManagesStatus bool `json:"managesStatus,omitempty"`

	// SuspendedForLeak was stored up to v0.14.0, for an imported subscription that the provider had suspended because of
	// a leak. That suspension ends with the leak, and so is no status to keep.
	SuspendedForLeak bool `json:"suspendedForLeak,omitempty"`

	// CreatedByPredecessor is true for the import of a subscription that the provider had created, before a rebuild of
	// the cluster or under the resource's former name.
	CreatedByPredecessor bool `json:"createdByPredecessor,omitempty"`

	// TokenLostAt is when the provider generated a token in place of an imported or named subscription that was gone.
	// The plugin's doctor reads it, because the event is gone after an hour.
	TokenLostAt *metav1.Time `json:"tokenLostAt,omitempty"`

	// RepeatedAt is when the repeat of an unanswered create succeeded, while the first create could still take effect.
	RepeatedAt *metav1.Time `json:"repeatedAt,omitempty"`

	// Replacement is copied from a Subscription's status, because a restore from backup can lose status.
	Replacement *v1alpha1.Replacement `json:"replacement,omitempty"`
	// FormerIDs are the IDs that the provider has replaced in the external-name. See formerids.go.
	FormerIDs []string `json:"formerIds,omitempty"`
}

// ReadAttempt returns the create-attempt annotation, or nil if it is missing or malformed.
func ReadAttempt(o metav1.Object) (*Attempt, error) {
	a := &Attempt{}
	ok, err := read(o, v1alpha1.AnnotationCreateAttempt, a)
	if !ok || err != nil {
		return nil, err
	}
	return a, nil
}

// ReadBaseline returns the baseline annotation, or nil if it is missing or malformed.
func ReadBaseline(o metav1.Object) (*Baseline, error) {
	b := &Baseline{}
	ok, err := read(o, v1alpha1.AnnotationBaseline, b)
	if !ok || err != nil {
		return nil, err
	}
	if b.ID == "" {
		return nil, nil //nolint:nilnil // A malformed record counts as absent.
	}
	if _, isSubscription := o.(*v1alpha1.Subscription); isSubscription {
		b.readImportWord()
	}
	return b, nil
}

// MayOwn reports whether a managed resource may own a gateway object: it has a baseline, a
// pending create in its annotations or status, or a record from a later version.
func MayOwn(o metav1.Object, status *v1alpha1.CreateAttempt) bool {
	b, err := ReadBaseline(o)
	if err != nil || b != nil {
		return true
	}
	a, err := ReadAttempt(o)
	return err != nil || a != nil && a.Outcome == Pending || ReadConfirmedAttempt(o, status) != nil
}

// AttemptStatus returns the value of status.createAttempt for the create-attempt annotation, or nil if the
// annotation is missing or unreadable. Users can edit annotations but not status, so this copy confirms
// that the provider wrote the annotation.
func AttemptStatus(o metav1.Object) *v1alpha1.CreateAttempt {
	a, err := ReadAttempt(o)
	if err != nil || a == nil {
		return nil
	}
	v := &v1alpha1.CreateAttempt{Endpoint: a.Endpoint, Record: o.GetAnnotations()[v1alpha1.AnnotationCreateAttempt]}
	if a.AbsentBefore {
		v.ID = a.RequestedID
	}
	if a.Known != nil {
		v.APIID, v.ApplicationID = a.APIID, a.ApplicationID
	}
	return v
}

// maxCreateSkew is the largest accepted difference between the time a create was last sent and
// the object's creation time on the gateway's clock.
const maxCreateSkew = 10 * time.Minute

// CreatedNear reports whether an object's creation time is within maxCreateSkew of the time when the create
// v was sent. It also returns true if either time is unknown.
func CreatedNear(v *v1alpha1.CreateAttempt, created time.Time) bool {
	return v != nil && (v.Time == nil || created.IsZero() || created.Sub(v.Time.Time).Abs() <= maxCreateSkew)
}

// LastSent returns a CreateAttempt with the time at which the create was last sent. It uses
// status if status confirms the create, and otherwise the external-create-pending annotation,
// which survives a restore.
func LastSent(o metav1.Object, status *v1alpha1.CreateAttempt) *v1alpha1.CreateAttempt {
	if ReadConfirmedAttempt(o, status) != nil {
		return status
	}
	noted := &v1alpha1.CreateAttempt{}
	if t := meta.GetExternalCreatePending(o); !t.IsZero() {
		noted.Time = new(metav1.NewTime(t))
	}
	return noted
}

// Stale reports whether the create in status was sent more than an hour ago. If the create had made an
// object, its resource would have found that object by now, even through another endpoint of the gateway.
func Stale(v *v1alpha1.CreateAttempt, now time.Time) bool {
	return v != nil && v.Time != nil && now.Sub(v.Time.Time) > time.Hour
}

// ReadConfirmedAttempt returns the pending create that status.createAttempt confirms, or nil. If the
// create-attempt annotation was removed, the create still counts as pending, unless the resource has a
// baseline: the create may then have succeeded, and the baseline records its result.
func ReadConfirmedAttempt(o metav1.Object, status *v1alpha1.CreateAttempt) *Attempt {
	if status == nil || status.Record == "" {
		return nil
	}
	stored, err := ReadAttempt(o)
	if err != nil || stored != nil && o.GetAnnotations()[v1alpha1.AnnotationCreateAttempt] != status.Record {
		return nil
	}
	if stored == nil {
		if b, err := ReadBaseline(o); err != nil || b != nil {
			return nil
		}
	}
	a := &Attempt{}
	if ok, err := decode(status.Record, a); !ok || err != nil || a.Outcome != Pending {
		return nil
	}
	return a
}

// RestoreAttempt restores a removed create-attempt annotation in memory, if status confirms the create.
func RestoreAttempt(o metav1.Object, status *v1alpha1.CreateAttempt) {
	if ReadConfirmedAttempt(o, status) != nil {
		meta.AddAnnotations(o, map[string]string{v1alpha1.AnnotationCreateAttempt: status.Record})
	}
}

// Refuse records in memory that the pending create created nothing, and clears it from status.
func Refuse(o metav1.Object, status **v1alpha1.CreateAttempt) {
	if conclude(o, Refused) {
		*status = nil
	}
}

// Acknowledge records in memory that the create is no longer pending, because its result is known.
func Acknowledge(o metav1.Object) { conclude(o, "") }

func conclude(o metav1.Object, outcome Outcome) bool {
	a, err := ReadAttempt(o)
	if err != nil || a == nil || a.Outcome != Pending {
		return false
	}
	a.Outcome = outcome
	WriteAttempt(o, *a)
	return true
}

// A versioned record is an Attempt or a Baseline.
type versioned interface{ version() int }

func (a *Attempt) version() int  { return a.Version }
func (b *Baseline) version() int { return b.Version }

func read(o metav1.Object, key string, into versioned) (bool, error) {
	raw, ok := o.GetAnnotations()[key]
	if !ok {
		return false, nil
	}
	return decode(raw, into)
}

// decode reports whether raw is a valid record. A malformed record counts as absent.
func decode(raw string, into versioned) (bool, error) {
	// The cache's indexes read the records at each watch event, so a valid record is parsed only once.
	if json.Unmarshal([]byte(raw), into) == nil && into.version() <= Version {
		return into.version() >= 1, nil
	}
	// A newer release may have changed the types of all other fields.
	var header struct {
		Version int `json:"v"`
	}
	if json.Unmarshal([]byte(raw), &header) == nil && header.Version > Version {
		return false, ErrNewer
	}
	return false, nil
}

// WriteAttempt sets the create-attempt annotation in memory. Equal attempts give identical text, which
// ReadConfirmedAttempt relies on when it compares the annotation with status.
func WriteAttempt(o metav1.Object, a Attempt) {
	a.Version = Version
	meta.AddAnnotations(o, map[string]string{v1alpha1.AnnotationCreateAttempt: encode(&a)})
}

// WriteBaseline sets the baseline annotation in memory. Equal baselines give identical text, so an
// unchanged baseline does not change the resource.
func WriteBaseline(o metav1.Object, b Baseline) {
	meta.AddAnnotations(o, map[string]string{v1alpha1.AnnotationBaseline: b.Text()})
}

// Text returns the form in which the annotation and a Subscription's status have a baseline.
func (b *Baseline) Text() string {
	stored := *b
	stored.Version = Version
	stored.writeImportWord()
	return encode(&stored)
}

func encode(v versioned) string {
	raw, err := json.Marshal(v)
	if err != nil {
		// Strings, numbers, booleans, and slices and maps of strings always encode.
		panic(err)
	}
	return string(raw)
}
