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
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Definition describes a kind of managed resource.
type Definition[M resource.ModernManaged] struct {
	GroupVersionKind schema.GroupVersionKind
	New              func() M
	NewList          func() resource.ManagedList

	// Noun names the gateway's object in messages, such as "API".
	Noun string

	// MissingReason is reported when the object does not exist and will not be created.
	MissingReason xpv2.ConditionReason

	// Status returns the fields of a resource's status that all kinds have.
	Status func(mg M) Status

	// Adopts reports whether the resource's adoption policy allows taking an existing object.
	Adopts func(mg M) bool

	// Name returns the unique name that the spec asks for, and NameField is its path. ByName needs
	// both. A kind that is identified by handle sets Name if it has a second unique value.
	Name      func(mg M) string
	NameField string

	// References to other managed resources. Optional.
	References []rules.Reference[M]

	// Secrets returns the names of the Secrets, in its own namespace, that a resource reads. A change
	// of such a Secret counts as an edit of the resource. Optional.
	Secrets func(mg M) []string

	// RemoveCompanions removes all Companions of a deleted resource, after its object. Optional.
	RemoveCompanions func(ctx context.Context, env Env, mg resource.Managed) error

	// Dependency is true for secrets and templates: the gateway cannot start if an artifact uses such an
	// object and the object is missing. CheckDelete and Delete then run under dependencyLock.
	Dependency bool

	// Users are the kinds that can block the deletion of an object. Optional.
	Users []User
}

// Status points at the fields of a resource's status that this package writes, and has copies
// of the fields of status.atProvider that it reads.
type Status struct {
	Conditions    *xpv2.ConditionedStatus
	Deployed      *bool
	CreateAttempt **v1alpha1.CreateAttempt
	// RefusedID is needed by ByName only.
	RefusedID *string

	ID, Endpoint, GatewayID string
	// Name is the observed value of Definition.Name.
	Name          string
	Origin        v1alpha1.Origin
	CreationStamp *metav1.MicroTime
	UpdatedAt     *metav1.Time
}

// Env holds the clients and settings that an adapter uses during one reconcile.
type Env = rules.Env

// memory is shared by all reconciles of a kind, and lost on a restart.
type memory struct {
	// started is when this process first reconciled the kind. For a standby replica, that is after it
	// became the leader.
	started time.Time
	start   sync.Once

	reservations ownerindex.Reservations
	lastOwners   ownerindex.LastOwners
}

// A scope holds the state that the life cycle and the identity schemes share during one reconcile.
type scope[M resource.ModernManaged] struct {
	Env

	def    *Definition[M]
	memory *memory
}

func (s scope[M]) words() words {
	return words{noun: s.def.Noun, kind: s.def.GroupVersionKind.Kind, nameField: s.def.NameField, exclusive: s.Gateway.Exclusive(), reader: s.Reader}
}

// createWindow is how much longer the resource's last create may take effect, if its response
// was lost. Until then, the absence of an object proves nothing.
func (s scope[M]) createWindow(mg M) time.Duration {
	return s.Target.CreateDeadline(mg, *s.def.Status(mg).CreateAttempt, s.Now()).Sub(s.Now())
}

// list returns the cached resources of the kind that a field index finds.
func (s scope[M]) list(ctx context.Context, index, value string) ([]M, error) {
	return s.def.list(ctx, s.Kube, index, value)
}

func (d *Definition[M]) list(ctx context.Context, kube client.Reader, index, value string) ([]M, error) {
	l := d.NewList()
	if err := kube.List(ctx, l, client.MatchingFields{index: value}); err != nil {
		return nil, errors.Wrapf(err, "cannot list resources of kind %s", d.GroupVersionKind.Kind)
	}
	var found []M
	for _, item := range l.GetItems() {
		if mg, ok := item.(M); ok {
			found = append(found, mg)
		}
	}
	return found, nil
}

// holder returns the name of the other resource in mg's namespace whose status has an object, or "".
func (s scope[M]) holder(ctx context.Context, mg M, id, endpoint string) string {
	// The name only improves a message, so a failed list does not matter.
	owners, _ := s.list(ctx, indexOwns, id)
	var names []string
	for _, owner := range owners {
		neighbour := owner.GetNamespace() == mg.GetNamespace() && owner.GetUID() != mg.GetUID()
		if neighbour && s.def.Status(owner).confirms(&record.Baseline{ID: id, Endpoint: endpoint}) {
			names = append(names, owner.GetName())
		}
	}
	if len(names) == 0 {
		return ""
	}
	return slices.Min(names) // The order of a list may change, and the message must not.
}

// indexOwns finds resources by the ID in their baseline.
const indexOwns = "lifecycle.owns"

// newKind wires the parts that both identity schemes share.
func newKind[M resource.ModernManaged, O, D any](
	kube client.Client, def *Definition[M], orStatus fallback, build func(scope[M]) (Adapter[M, O, D], scheme[M, O]),
) *scheduling.Kind[M] {
	m := &memory{}
	connect := func(ctx context.Context, mg M, env scheduling.Environment) (managed.TypedExternalClient[M], error) {
		uid := mg.GetUID()
		env.Memory.WhenGone("owners", func() {
			m.reservations.ReleaseAll(uid)
			m.lastOwners.Forget(uid)
		})
		m.start.Do(func() { m.started = env.Options.Clock.Now() })
		shared, err := rules.NewEnv(ctx, env)
		if err != nil {
			return nil, err
		}
		shared.Reader = remedy.ReaderOf(mg)
		e := &external[M, O, D]{scope: scope[M]{Env: shared, def: def, memory: m}, orStatus: orStatus}
		e.adapter, e.scheme = build(e.scope)
		return e, nil
	}
	k := &scheduling.Kind[M]{
		GroupVersionKind: def.GroupVersionKind,
		New:              def.New,
		NewList:          def.NewList,
		Secrets:          def.Secrets,
		Client:           connect,
		// If a later version of the provider wrote the baseline, assume that the resource owns an object.
		MayOwn: func(mg M) bool {
			b, err := readBaseline(orStatus, mg, def.Status(mg))
			return err != nil || b != nil || record.MayOwn(mg, *def.Status(mg).CreateAttempt) || mayHaveCompanions(mg)
		},
	}
	rules.AddIndex(k, indexOwns, func(mg M) []string {
		if b, err := readBaseline(orStatus, mg, def.Status(mg)); err == nil && b != nil {
			return []string{b.ID}
		}
		return nil
	})
	rules.AddReferences(k, kube, def.References...)
	rules.WakeObservers(k, kube)
	addUsers(k, kube, def.Users...)
	if gateway.Kind(def.GroupVersionKind.Kind).HasCredentials() {
		irreplaceable.Watch(k, func(ctx context.Context, handle string) []reconcile.Request {
			return beingDeleted(ctx, kube, def.NewList(), client.MatchingFields{indexOwns: handle})
		})
	}
	return k
}
