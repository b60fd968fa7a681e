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

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// An Adapter is the part of the life cycle that is particular to one kind. M is the managed
// resource, O the object that the gateway returns, and D its desired state. An adapter serves
// one reconcile.
type Adapter[M resource.ModernManaged, O, D any] interface {
	// Desired resolves the spec and its references.
	Desired(ctx context.Context, mg M, in Input[O]) (Desired[D], error)

	// Identify returns the identity of an object.
	Identify(observed *O) Identity

	// Diff returns the paths of the fields that an update would change.
	Diff(desired D, observed *O) ([]string, error)

	// Describe says what a create or an update would do, for kubectl apiplatform diff. Observed is nil
	// for a create.
	Describe(mg M, desired D, observed *O) Description[O]

	// SetAtProvider fills status.atProvider, or empties it if observed is nil.
	SetAtProvider(mg M, observed *O, p Provenance)

	// Get returns the object with an ID. Absence is an error that gateway.IsAbsent accepts.
	Get(ctx context.Context, read connection.ReadOptions, id string) (*O, error)

	Create(ctx context.Context, desired D) (*O, error)
	Update(ctx context.Context, mg M, desired D, observed *O) (*O, error)
	Delete(ctx context.Context, observed *O) error
}

// A NameAdapter is the Adapter of a kind that is identified by name.
type NameAdapter[M resource.ModernManaged, O, D any] interface {
	Adapter[M, O, D]

	// List reads all objects live, or takes them from a burst's shared list.
	List(ctx context.Context, read connection.ReadOptions) ([]O, error)

	// GetByName returns the object with a name from the shared list, or nil.
	GetByName(ctx context.Context, read connection.ReadOptions, name string) (*O, error)

	UseChecker[O]

	// Inherit copies status from a deleted resource whose object passes to mg. The predecessor
	// had late-initialised the given fields.
	Inherit(mg, predecessor M, lateInitialized []string)
}

// Input holds the values other than the spec on which the desired state may depend.
type Input[O any] struct {
	// Handle and Owner are the ID and the owner annotation to send, for a kind that is identified
	// by handle. An empty Owner means no owner annotation.
	Handle, Owner string

	// Observed is nil before a create.
	Observed *O

	// Origin says how the resource got, or is about to get, the object.
	Origin v1alpha1.Origin

	// Enforced is true if the resource owns the object and may update it.
	Enforced bool
}

// Desired is the state that the spec asks for.
type Desired[D any] struct {
	State D

	// Unresolved is set while a reference cannot be resolved. No object is then created or adopted. An
	// object that the resource already owns is still updated, so State must keep the observed values of the
	// fields that the reference would fill.
	Unresolved *rules.Problem

	// Unusable is set if calls to the object will fail even once State is applied. It makes the resource
	// unready, but blocks no write.
	Unusable *rules.Problem

	// Notes are shown in the Applied condition, before an Assessor's note. Optional.
	Notes []string

	// NoteReason replaces the reason of the condition Applied while that condition is True, so that
	// programs can detect a note without reading the message. Optional.
	NoteReason xpv2.ConditionReason

	// Companions are written before the object. Optional.
	Companions Companions

	// Inputs is a fingerprint of the sources of State other than the spec, such as the version of a Secret.
	// It keeps repeated rotations from counting as a contest. Companions report their own inputs. Optional.
	Inputs string
}

// A Description predicts the outcome of a write, for kubectl apiplatform diff.
type Description[O any] struct {
	writeplan.Write

	// After is the object as the gateway would return it after the write. Only the fields that other
	// resources read through references have to be right.
	After *O
}

// Identity is the part of an object that decides which resource owns it.
type Identity struct {
	// ID is the handle, or the ID that the gateway chose.
	ID string
	// Name is the unique name, for a kind that is identified by name.
	Name string
	// Owner is the owner annotation, for a kind that is identified by handle.
	Owner string
	// GatewayID is empty if the gateway does not put its ID into objects of this kind.
	GatewayID string

	// SoftDeleted is true for an artifact that its deleted owner has left at the gateway.
	SoftDeleted bool
	// FormerAddress has the hosts and the context of such an artifact.
	FormerAddress string

	CreatedAt, UpdatedAt time.Time
}

// Provenance is the part of status.atProvider that is not read from the object.
type Provenance struct {
	Endpoint, GatewayID string
	Origin              v1alpha1.Origin

	// CreatedAt comes from the last read, because the response to an update rounds the creation time
	// differently or omits it.
	CreatedAt time.Time
}

// An Adapter may implement any of the following interfaces.

// A Validator refuses a desired state before it is sent.
type Validator[M resource.ModernManaged, O, D any] interface {
	// Validate returns a *Problem if the state must not be sent. Observed is nil before a create.
	Validate(ctx context.Context, mg M, desired D, observed *O) error
}

// An Assessor examines an object that no update would change.
type Assessor[M resource.ModernManaged, O, D any] interface {
	// Assess returns a note for the condition Applied, and a problem if the resource is not ready although
	// its object matches the spec.
	Assess(ctx context.Context, mg M, desired D, observed *O) (note string, p *rules.Problem)
}

// A Diagnoser explains errors that are particular to its kind.
type Diagnoser[M resource.ModernManaged, O any] interface {
	// Diagnose returns a problem only if it knows why a write failed, and is sure that the write changed
	// nothing. Observed is nil for a create.
	Diagnose(ctx context.Context, mg M, observed *O, err error) *rules.Problem
}

// A Replacer is the adapter of a kind whose update replaces the object, or a part of it. Such an update erases the
// fields that this provider does not know, such as those of a newer gateway.
type Replacer[M resource.ModernManaged, O any] interface {
	// UnknownFields returns the paths of the fields that an update would erase: unknown fields, and opt-in
	// fields that the resource does not manage.
	UnknownFields(mg M, observed *O) []string
	// UnknownFieldsPolicy returns spec.unknownFields.
	UnknownFieldsPolicy(mg M) v1alpha1.UnknownFieldsPolicy
}

// A Withdrawer ends access to an object while the spec cannot be applied, or the object cannot be deleted.
type Withdrawer[M resource.ModernManaged, O any] interface {
	// Withdrawal returns nil if no access has to end. It sends no request. since is when the
	// withdrawal was first postponable, or else the present.
	Withdrawal(ctx context.Context, mg M, observed *O, since time.Time) (*Withdrawal[O], error)
	// MayWithdraw reports whether the spec makes a withdrawal likely enough to read an object only for that.
	MayWithdraw(mg M) bool
	// Undeploy returns the withdrawal that ends all calls, whatever the spec says.
	Undeploy(observed *O) *Withdrawal[O]

	// SoftDelete is Undeploy, and also marks the object as soft-deleted.
	SoftDelete(observed *O, by translate.SoftDeletion) *Withdrawal[O]
}

// A Withdrawal is an update that ends access, and otherwise repeats the object that the gateway has.
type Withdrawal[O any] struct {
	// Ends names the access in messages.
	Ends string
	// Erases has the paths of the fields that the update cannot repeat, because this provider does not know them.
	Erases []string
	// Send is nil if no update is due now.
	Send func(ctx context.Context) (*O, error)
	// SendBare follows if the gateway refuses Send. It leaves out the object's policies and credentials, which
	// only an undeploy can afford. Optional.
	SendBare func(ctx context.Context) (*O, error)

	// Postponable is true while an object that the spec names, and that is missing, may make the withdrawal needless.
	Postponable bool
	// Effect says which callers will be refused, or is empty. Avoidable is true if the provider is
	// already applying an object that may prevent the effect.
	Effect    string
	Avoidable bool
}

// A LateInitializer fills the fields that the spec of an import leaves out.
type LateInitializer[M resource.ModernManaged, O any] interface {
	// LateInitialize returns the names of the fields that it filled.
	LateInitialize(mg M, observed *O) []string
}

// A UseChecker lets an object that is in use pass from a deleted resource to a resource that is no successor,
// because it finds the object by its unique name, or through another provider config.
type UseChecker[O any] interface {
	// InUse reports whether other objects at the gateway keep an object from being deleted.
	InUse(ctx context.Context, observed *O) (bool, error)
}

// A Keeper is the UseChecker of a kind whose objects the gateway deletes even while they are in use. Only the
// resources that ask for it go on serving those users until they leave.
type Keeper[M resource.ModernManaged, O any] interface {
	UseChecker[O]

	// KeepsWhileUsed reports whether the deletion of a resource waits while its object is in use.
	KeepsWhileUsed(mg M) bool
	// CheckUnused returns an error to block the deletion of such a resource.
	CheckUnused(ctx context.Context, mg M, observed *O) error
}

// A DeleteChecker runs before an object is deleted.
type DeleteChecker[O any] interface {
	// CheckDelete returns an error to block the deletion, or a warning to record before it. See InUse and Keep.
	CheckDelete(ctx context.Context, observed *O) (*event.Event, error)
}
