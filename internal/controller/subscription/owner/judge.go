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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Judge gathers the facts for Decide, and reserves subscriptions in the Registry.
type Judge struct {
	*remote.Env

	registry   *Registry
	tokens     *secrets.Keeper
	records    kubestore.Writer
	references references.Resolver

	// started is when this process began to reconcile.
	started time.Time
}

// NewJudge returns the judge for one reconcile.
func NewJudge(env *remote.Env, r *Registry, tokens *secrets.Keeper, started time.Time) *Judge {
	return &Judge{Env: env, registry: r, tokens: tokens, records: kubestore.Writer{Env: env}, references: references.Resolver{Env: env}, started: started}
}

// A Registry holds, in memory, the claims on subscriptions that annotations and status may not show yet.
type Registry struct {
	reservations ownerindex.Reservations
	lastOwners   ownerindex.LastOwners
	locks        createLocks
}

func (r *Registry) releaseAll(uid types.UID, now time.Time) {
	r.reservations.ReleaseAll(uid)
	r.locks.release(uid, now)
}

// Forget drops the state of a resource that is gone.
func (r *Registry) Forget(uid types.UID, now time.Time) {
	r.releaseAll(uid, now)
	r.lastOwners.Forget(uid)
}

// Reserve keeps other resources from claiming a subscription until this resource's baseline is stored. It returns
// false if another resource has reserved the subscription.
func (j *Judge) Reserve(s *gateway.Subscription) bool {
	return j.registry.reservations.Reserve(j.CR.GetUID(), j.identify(s), j.Now())
}

// ReserveID reserves the requested ID for as long as a create that is sent now can take effect.
func (j *Judge) ReserveID(a *record.Attempt) bool {
	return j.registry.reservations.ReserveUntil(j.CR.GetUID(), j.identifyID(a.RequestedID), j.Now(), j.Target.WriteDeadline(j.Now()))
}

// ReserveCreated reserves the result of a create, and frees the requested ID if the gateway chose another.
func (j *Judge) ReserveCreated(a *record.Attempt, s *gateway.Subscription) {
	j.Reserve(s)
	if s.ID != a.RequestedID {
		j.registry.reservations.Release(j.CR.GetUID(), j.identifyID(a.RequestedID))
	}
}

func (j *Judge) reservedByOther(s *gateway.Subscription) bool {
	return j.registry.reservations.Reserved(j.identify(s), j.CR.GetUID(), j.Now())
}

// Release frees a subscription that turned out not to be this resource's.
func (j *Judge) Release(s *gateway.Subscription) {
	j.registry.reservations.Release(j.CR.GetUID(), j.identify(s))
}

// ReleaseRecorded frees the reservation of a subscription whose baseline other resources can see by now.
func (j *Judge) ReleaseRecorded(b *record.Baseline) {
	j.registry.reservations.Release(j.CR.GetUID(), identifyBaseline(b))
}

// ReleaseAll frees the reservations and create locks of a resource.
func (j *Judge) ReleaseAll() { j.registry.releaseAll(j.CR.GetUID(), j.Now()) }

// NoteOwner remembers this resource as the subscription's owner, so that it wins a later tie with another resource.
func (j *Judge) NoteOwner(b *record.Baseline) {
	j.registry.lastOwners.Set(j.CR.GetUID(), identifyBaseline(b))
}

// NoteObserver is NoteOwner for an observe-only resource, which has no baseline.
func (j *Judge) NoteObserver(s *gateway.Subscription) {
	j.registry.lastOwners.Set(j.CR.GetUID(), j.identify(s))
}

// identifyID identifies a subscription that may exist at this endpoint.
func (j *Judge) identifyID(id string) ownerindex.Object {
	return ownerindex.Object{ID: id, Endpoint: j.Target.Endpoint}
}

// identify identifies a subscription that was read at this endpoint.
func (j *Judge) identify(s *gateway.Subscription) ownerindex.Object {
	return ownerindex.Object{ID: s.ID, Endpoint: j.Target.Endpoint, GatewayID: j.Gateway.GatewayID(), Scope: s.APIID, CreatedAt: s.CreatedAt}
}

func identifyBaseline(b *record.Baseline) ownerindex.Object {
	return ownerindex.Object{ID: b.ID, Endpoint: b.Endpoint, GatewayID: b.GatewayID, Scope: b.APIInternalID}
}

// identifyOwned identifies the subscription of a resource: by its baseline, or for an observe-only
// resource by its status, which is written only after the checks of an import.
func identifyOwned(cr *v1alpha1.Subscription) ownerindex.Object {
	b, err := kubestore.LoadBaseline(cr)
	if b != nil {
		return identifyBaseline(b)
	}
	at := cr.Status.AtProvider
	h := ownerindex.Object{ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Scope: at.APIInternalID}
	if err != nil {
		// The baseline is in a newer release's format, but the external-name is the ID in every release.
		h.ID = meta.GetExternalName(cr)
	}
	return h
}
