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

// Package writeplan says what a reconcile would write to a gateway, and why. A controller decides that in
// Observe, and carries it out in Create, Update or Delete; kubectl apiplatform diff prints it.
package writeplan

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
)

// A Planner is the external client of a managed resource of type T.
type Planner[T any] interface {
	// Plan returns what the last Observe decided, which must have succeeded. It does no I/O, and
	// changes neither the client nor the resource.
	Plan(mg T) Plan
}

// A Plan is the work of one reconcile. Without steps and without a problem, there is nothing to do.
type Plan struct {
	// ID is that of the resource's object at the gateway, or the one that a create asks for. It is
	// empty if there is no object, and the gateway chooses the ID.
	ID string

	// Steps are in the order in which they are carried out. Creates and updates that the management
	// policies forbid are left out.
	Steps []Step

	// Phase names the part of the controller that has chosen the steps, and Cause says why. They are optional, and only
	// for the log: two plans that differ in them alone are the same write.
	Phase, Cause string `json:"-"`

	// Problem keeps the changes in HeldBack from being written. The steps go ahead all the same.
	Problem  *Problem
	HeldBack []Change

	// EndsLeak is true if the steps end a token or key that is reported as leaked.
	EndsLeak bool
	// Resumes is true if the steps make the gateway accept a token or key that the resource had, and that
	// the gateway refuses now. A new value resumes nothing.
	Resumes bool
	// Leaves has the IDs of the subscriptions or keys that the steps delete from a soft-deleted API. A later
	// reconcile creates the token or key on the API of the spec.
	Leaves []string
	// OnlyAddsCAs is true if the steps make the gateway trust further CAs, and remove none.
	OnlyAddsCAs bool

	// Result is what other resources can notice once the steps are carried out. Optional.
	Result *Result

	// Subscription and Key are set by the controllers of those kinds.
	Subscription *Subscription
	Key          *Key
}

// Has reports whether a step has an action.
func (p Plan) Has(a Action) bool {
	return slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Action == a })
}

// A Step is one write, or a few that belong together.
type Step struct {
	Action Action
	Reason Reason
	// Changes are the fields that an update or a replacement changes.
	Changes []Change
	// Notes tell users of consequences that the changes do not show. They hold no secret.
	Notes []string
}

// OwnerNote is for a step that changes the owner of an object.
const OwnerNote = "the resource becomes the owner of the existing object"

// FollowsNote is for a step that takes a token or key away from an API that the spec no longer leads to.
const FollowsNote = "the token or key leaves its former API, and follows the spec to the renamed one; calls fail in between"

// An Action is what a step does.
type Action string

// The actions.
const (
	Create Action = "Create"
	// Adopt makes the resource the owner of an existing object. A write to that object is a further step.
	Adopt  Action = "Adopt"
	Update Action = "Update"
	// Replace creates an object with another ID, and deletes the present one.
	Replace Action = "Replace"
	Delete  Action = "Delete"
)

// A Reason is why a step is taken.
type Reason string

// The reasons.
const (
	// Missing means that the gateway lacks the object.
	Missing Reason = "Missing"
	// Named means that the resource names the object that it adopts: by its ID, by its unique name,
	// or in its connection Secret.
	Named Reason = "Named"
	// Takeover means that the resource adopts an object only because its provider config's ownership is Exclusive.
	Takeover Reason = "Takeover"
	// Differs means that the object is not as the spec, a Secret or a due rotation wants it.
	Differs Reason = "Differs"
	// Unverified means that a credential is sent to be sure, since the gateway does not show its own.
	Unverified Reason = "Unverified"
	// InProgress means that the step goes on with a rotation, a replacement or a repair that has begun.
	InProgress Reason = "InProgress"
	// OverlapEnded means that the old credential of a rotation stops working. The new one stays.
	OverlapEnded Reason = "OverlapEnded"
	// Leaked means that a credential is withdrawn because it was reported as leaked.
	Leaked Reason = "Leaked"
	// Suspended and Expired mean that the object goes while its resource stays.
	Suspended Reason = "Suspended"
	Expired   Reason = "Expired"
	// ResourceDeleted means that the resource is being deleted.
	ResourceDeleted Reason = "ResourceDeleted"
)

// A Change is a field that gets another value.
type Change struct {
	// Path is that of the manifest, such as spec.forProvider.status, or the name of a secret value.
	Path string
	// From and To are JSON values, and nil for an absent field. Whoever prints them has to mask the
	// secrets that a policy's params and a URL can hold.
	From, To any
	// Secret is true for a token, a key or another secret value. From and To are then nil.
	Secret bool
}

// Field returns the change of a field in spec.forProvider. A zero value stands for an absent field.
func Field[T comparable](name string, from, to T) Change {
	var absent T
	c := Change{Path: ForProvider + name}
	if from != absent {
		c.From = from
	}
	if to != absent {
		c.To = to
	}
	return c
}

// ForProvider is how the paths of most changes begin.
const ForProvider = "spec.forProvider."

// Secret returns the change of a value that must not be shown.
func Secret(name string) Change { return Change{Path: name, Secret: true} }

// A Problem has the reason and the message that the condition Applied would get.
type Problem struct {
	Reason  xpv2.ConditionReason
	Message string
}

// A Subscription has the values that the gateway checks when a subscription is written. The provider
// learns the result only from the response.
type Subscription struct {
	// API is the handle of the subscription's API.
	API string
	// NewPlan is the ID of a plan that the gateway has to grant: that of a create or a replacement, or the
	// one that an update changes to.
	NewPlan string
	// ActivatesFrom is the status of a subscription that becomes ACTIVE once its leaks are settled.
	ActivatesFrom string
	// LeftAs is the status with which a deleted Subscription leaves its subscription at the gateway.
	LeftAs string

	// The remaining fields are for a create.

	// Application is the subscription's applicationId.
	Application string
	// Siblings are the IDs of the application's other subscriptions on the API, as far as they were read.
	Siblings []string
	// IDTaken is true if the gateway has a subscription with the plan's ID already.
	IDTaken bool
	// MayAdopt is true if the adoption policy lets the resource take a subscription that it collides with.
	MayAdopt bool
	// Immutable refuses an edit of an immutable field, after a lost subscription is recreated with its former values.
	Immutable *Problem
}
