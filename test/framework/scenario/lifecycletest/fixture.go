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

// Package lifecycletest has the scenarios that a kind on the shared life cycle must pass. A kind
// describes itself in a Fixture, and calls RunCommon and either RunByName, or RunByHandle and
// RunBodies, each from a test of its own. Those tests repeat the contract tags of the scenarios,
// because test/promises reads only test files.
//
// The kinds with a handle share the recordings in this package's testdata, which have no names and
// no bodies. A kind's own TestLifecycle*.txt has only the scenarios in which the kind differs. After
// an intended change, update RestApi first, because it writes the shared files:
//
//	go test ./internal/controller/restapi -run TestLifecycle -update
//	NIGHTLY=1 go test ./internal/controller/... -p 1 -run TestLifecycle -update
package lifecycletest

import (
	"maps"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A Fixture describes a kind. "Resource" is the managed resource, and "object" is its counterpart
// at the gateway.
type Fixture[T resource.ModernManaged] struct {
	// Kind is the kind's constructor.
	Kind func(client.Client) *scheduling.Kind[T]

	// Collection is the first segment of the objects' path.
	Collection emulator.Kind

	// Name is the handle, or the unique name, of the object in most scenarios.
	Name string

	// New returns a resource that asks for an object with the given handle or unique name. It sets
	// only spec.forProvider, and spec.adoptionPolicy to Never.
	New func(name string) T

	// Needs returns the objects that a resource from New needs in its namespace. Optional.
	Needs func(namespace string) []client.Object

	// Owner and SetOwner access the owner in the gateway's JSON, if no annotation holds it. Optional.
	Owner    func(doc map[string]any) string
	SetOwner func(doc map[string]any, owner string)

	// Adopt sets the adoption policy that takes over an existing object.
	Adopt func(T)

	// AddByHand creates an object behind the provider's back, with neither Value nor OtherValue.
	AddByHand func(g *emulator.Server, name string) (ok bool)

	// Populate adds the objects that every gateway needs for such an object. Optional.
	Populate func(g *emulator.Gateway)

	// BuiltIn reports whether an object comes with the gateway. Scenarios ignore those. Optional.
	BuiltIn func(name string) bool

	// Field is the path of one mutable field in the gateway's JSON. New asks for Value there, and
	// Change edits the spec to ask for OtherValue. Numbers are float64.
	Field             []string
	Value, OtherValue any
	Change            func(T)

	// NameField is the JSON key of the unique name, and Rename edits that name in the spec. A kind
	// that is identified by handle leaves both out.
	NameField string
	Rename    func(mg T, name string)

	// Model is true for the one kind that writes the shared recording.
	Model bool

	// shared is set while the scenarios with a shared recording run.
	shared *scenario.SharedRecording
}

const (
	team      = "team-a"
	otherTeam = "team-b"

	// foreignOwner is the owner annotation of a resource in another cluster.
	foreignOwner = "cluster-2/x/y"

	// unusedEndpoint appears only in records. No provider config has it.
	unusedEndpoint = "https://elsewhere.example.org/api/management/v1"

	// createDeadline is the time after which an unanswered create can no longer take effect.
	createDeadline = scenario.Timeout + 31*time.Second

	observe = xpv2.ManagementActionObserve
	create  = xpv2.ManagementActionCreate
	update  = xpv2.ManagementActionUpdate
	remove  = xpv2.ManagementActionDelete
)

func (f *Fixture[T]) byHandle() bool { return f.NameField == "" }

// owner is the owner annotation that Resource writes.
func (f *Fixture[T]) owner() string { return scenario.ClusterID + "/" + team + "/" + f.Name }

// Resource returns the resource of most scenarios. It is older than all others.
func (f *Fixture[T]) Resource(changes ...func(T)) T { return f.resourceFor(f.Name, changes...) }

func (f *Fixture[T]) resourceFor(name string, changes ...func(T)) T {
	mg := f.New(name)
	mg.SetNamespace(team)
	mg.SetName(strings.ToLower(name))
	mg.SetUID(types.UID("uid-" + mg.GetName()))
	mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
	f.createdAt(0)(mg)
	for _, change := range changes {
		change(mg)
	}
	return mg
}

// rival returns another team's resource that asks for the same object, with OtherValue. It loses a
// tie by UID, and is older than a resource that was createdAt(later).
func (f *Fixture[T]) rival(changes ...func(T)) T {
	return f.Resource(append([]func(T){f.Change, f.createdAt(1), func(mg T) {
		mg.SetNamespace(otherTeam)
		mg.SetUID("uid-zz-rival")
	}}, changes...)...)
}

// later is a creation time after a rival's.
const later = 1000

func (*Fixture[T]) createdAt(seconds int64) func(T) {
	return func(mg T) { mg.SetCreationTimestamp(metav1.NewTime(time.Unix(seconds, 0))) }
}

// called gives a resource another metadata.name and UID.
func (*Fixture[T]) called(name string) func(T) {
	return func(mg T) {
		mg.SetName(name)
		mg.SetUID(types.UID("uid-" + name))
	}
}

// ExternalName sets the external name.
func (*Fixture[T]) ExternalName(id string) func(T) {
	return func(mg T) { meta.SetExternalName(mg, id) }
}

// Policies sets the management policies.
func (*Fixture[T]) Policies(actions ...xpv2.ManagementAction) func(T) {
	return func(mg T) { mg.SetManagementPolicies(actions) }
}

// chosenHandle asks for a handle other than the resource's name, if the kind has handles.
func (f *Fixture[T]) chosenHandle(mg T) {
	if f.byHandle() {
		meta.SetExternalName(mg, "chosen")
	}
}

func (f *Fixture[T]) renamed(name string) func(T) { return func(mg T) { f.Rename(mg, name) } }

func (*Fixture[T]) withoutAnnotations(mg T) { mg.SetAnnotations(nil) }

func (*Fixture[T]) annotationsOf(from T) func(T) {
	return func(mg T) { mg.SetAnnotations(maps.Clone(from.GetAnnotations())) }
}

func (*Fixture[T]) baseline(b record.Baseline) func(T) {
	return func(mg T) { record.WriteBaseline(mg, b) }
}

func (*Fixture[T]) pendingCreate(a record.Attempt) func(T) {
	a.Outcome = record.Pending
	return func(mg T) { record.WriteAttempt(mg, a) }
}

func (*Fixture[T]) withFinalizer(mg T) { meta.AddFinalizer(mg, managed.FinalizerName) }
