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
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// indexCreates finds resources by the object name in their status.createAttempt.
const indexCreates = "lifecycle.creates"

// ByName returns a kind whose objects have an ID that the gateway chooses, a unique name, and no
// owner annotation. A create whose response was lost is recognised by its name, if that name was
// free before and the object was created at about that time.
func ByName[M resource.ModernManaged, O, D any](kube client.Client, def Definition[M], newAdapter func(Env) NameAdapter[M, O, D]) *scheduling.Kind[M] {
	k := newKind(kube, &def, nameBaseline, func(s scope[M]) (Adapter[M, O, D], scheme[M, O]) {
		a := newAdapter(s.Env)
		return a, nameScheme[M, O, D]{scope: s, adapter: a}
	})
	// A successor may take over the name as soon as the owner has a deletion timestamp. Putting that into
	// the value enqueues the resources that wait for the name.
	k.Occupies = func(mg M) scheduling.UniqueValues {
		status := def.Status(mg)
		if !*status.Deployed {
			return nil
		}
		deleted := strconv.FormatBool(meta.WasDeleted(mg))
		return scheduling.UniqueValues{"name/" + status.Name: deleted, "id/" + status.ID: deleted}
	}
	rules.AddIndex(k, indexCreates, func(mg M) []string {
		if a := *def.Status(mg).CreateAttempt; a != nil {
			return []string{a.ID}
		}
		return nil
	})
	watchSuccessors(k, kube, &def)
	return k
}

type nameScheme[M resource.ModernManaged, O, D any] struct {
	scope[M]

	adapter NameAdapter[M, O, D]
}

func (s nameScheme[M, O, D]) wantedValues(mg M) []connection.Obstacle {
	return []connection.Obstacle{connection.Occupied("name/" + s.def.Name(mg)), connection.Occupied("id/" + meta.GetExternalName(mg))}
}

// nameBaseline returns the baseline that status implies if the annotation was removed, or if it names
// another ID than both status and the external name. The provider always writes the baseline and the
// external name together, so such an annotation must have been edited, unless it has that ID as a former one.
func nameBaseline(mg metav1.Object, status Status, b *record.Baseline) *record.Baseline {
	if implied := statusBaseline(status); b == nil || implied != nil && !b.HasID(implied.ID) && implied.ID == meta.GetExternalName(mg) {
		return implied
	}
	return b
}

func (s nameScheme[M, O, D]) locate(ctx context.Context, mg M, o observation[M, O]) (observation[M, O], error) {
	o.key = s.def.Name(mg)
	f := nameFacts{
		words: s.words(), gatewayFacts: o.gatewayFacts(), name: o.key, externalName: meta.GetExternalName(mg),
		observeOnly: s.ObserveOnly(), deleting: meta.WasDeleted(mg),
	}
	if o.baseline.HasID(f.externalName) {
		f.externalName = o.baseline.ID
	}
	f.unconfirmed = !*s.def.Status(mg).Deployed
	if o.decision = f.decide(); o.reason == v1alpha1.ReasonImmutableField {
		return o, nil // The object with the other ID is not read at all.
	}

	lagging := s.Lag.Pending(s.Now())
	if lagging != nil {
		o.read = o.read.Live()
	}
	o, err := s.read(ctx, mg, o)
	if err != nil {
		return o, rules.Unavailable(err)
	}
	if o.object == nil && lagging != nil {
		return o, lagging
	}
	s.Lag.End()
	if a := o.attempt; a != nil && o.foundBy != byAttempt && a.RequestedID != o.key && s.otherCreate(mg, o) <= 0 {
		// The spec's name has changed. The create with the old name made nothing and can no longer take
		// effect, so release that name.
		s.memory.reservations.Release(mg.GetUID(), nameReservation(a.RequestedID, o.gateway))
	}
	if f.gatewayFacts = o.gatewayFacts(); o.baseline.HasID(meta.GetExternalName(mg)) {
		f.externalName = o.baseline.ID // The read may have preferred the baseline that status implies.
	}

	if o, f.rival, err = s.findRival(ctx, mg, o); err != nil {
		return o, err
	}
	if o.foundBy == byAttempt && f.rival {
		// The object has another owner, so the pending create did not make it. Search again as if that
		// create had been refused.
		closed := *o.attempt
		closed.Outcome = record.Refused
		o.attempt = &closed
		if o, err = s.read(ctx, mg, s.found(o, nil, notFound)); err != nil {
			return o, rules.Unavailable(err)
		}
		if o, f.rival, err = s.findRival(ctx, mg, o); err != nil {
			return o, err
		}
	}
	f.foundBy, f.sameName = o.foundBy, o.object != nil && (o.identity.Name == o.key || o.inherits)
	if f.rival {
		f.holder = s.holder(ctx, mg, o.identity.ID, o.gateway.Endpoint)
	}
	// A restore of the gateway's database can bring back the object that this resource had before.
	wasOurs := o.baseline.HasID(o.identity.ID)
	f.mayAdopt = s.def.Adopts(mg) || o.inherits || wasOurs || s.Gateway.Exclusive()
	o.decision, o.otherCreate = f.decide(), s.otherCreate(mg, o)
	return o, nil
}

// read searches by the recorded ID, the name in a pending create, the ID to import, and the name
// in the spec, in this order.
func (s nameScheme[M, O, D]) read(ctx context.Context, mg M, o observation[M, O]) (observation[M, O], error) {
	id := meta.GetExternalName(mg)
	switch {
	case o.baseline != nil:
		id = o.baseline.ID
	case meta.WasDeleted(mg):
		id = "" // An object that was never imported is not deleted.
	}

	if b := statusBaseline(s.def.Status(mg)); b != nil && o.baseline != nil && b.ID != id && b.Endpoint == o.gateway.Endpoint {
		// Status and the baseline name different IDs. If the object in status still exists, the baseline
		// was edited, and status wins. If that object is gone, it was recreated, and the baseline is right.
		if found, err := s.readByID(ctx, o, b.ID); err != nil || found.object != nil {
			found.baseline = b
			return found, err
		}
	}
	if o.baseline == nil && id != "" && pending(o.attempt) {
		// Look for the result of the pending create first. Importing another object would orphan it.
		found, err := s.readByName(ctx, mg, o)
		if err != nil || found.foundBy == byAttempt {
			return found, err
		}
		o.gateway = found.gateway
	}
	if id != "" {
		// If no object has the recorded ID, go on to search by name. The provider may have recreated the
		// object, and lost the response.
		if found, err := s.readByID(ctx, o, id); err != nil || found.object != nil || o.baseline == nil {
			return found, err
		}
	}
	return s.readByName(ctx, mg, o)
}

func (s nameScheme[M, O, D]) found(o observation[M, O], object *O, how foundBy) observation[M, O] {
	o.object, o.identity, o.foundBy = object, Identity{}, how
	if object != nil {
		o.identity = s.adapter.Identify(object)
	}
	return o
}

func (s nameScheme[M, O, D]) readByID(ctx context.Context, o observation[M, O], id string) (observation[M, O], error) {
	object, err := s.adapter.Get(ctx, o.read, id)
	if err != nil {
		return o, resource.Ignore(gateway.IsAbsent, err)
	}
	o = s.found(o, object, byID)
	o.gateway.GatewayID = o.identity.GatewayID
	return o, nil
}

func (s nameScheme[M, O, D]) readByName(ctx context.Context, mg M, o observation[M, O]) (observation[M, O], error) {
	if s.ObserveOnly() && o.baseline == nil && !pending(o.attempt) {
		// No write follows, so the shared list will do.
		object, err := s.adapter.GetByName(ctx, o.read, o.key)
		if object != nil {
			o = s.found(o, object, byName)
			o.gateway.GatewayID = o.identity.GatewayID
		}
		return o, err
	}

	listed, err := s.listObjects(ctx, o)
	if err != nil || len(listed) == 0 {
		return o, err
	}
	if id := s.adapter.Identify(&listed[0]).GatewayID; id != "" {
		o.gateway.GatewayID, o.gateway.Identified = id, true
	}
	first := func(matches func(Identity) bool) *O {
		for i := range listed {
			if matches(s.adapter.Identify(&listed[i])) {
				return &listed[i]
			}
		}
		return nil
	}
	if object := first(func(id Identity) bool { return o.baseline != nil && id.ID == o.baseline.ID }); object != nil {
		return s.found(o, object, byID), nil // The read by ID was stale, and missed the object.
	}
	if object := first(func(id Identity) bool { return s.madeByAttempt(mg, o, id) }); object != nil {
		return s.found(o, object, byAttempt), nil
	}
	if object := first(func(id Identity) bool { return id.Name == o.key }); object != nil {
		return s.found(o, object, byName), nil
	}
	return o, nil
}

// listObjects returns all objects. Before a first create, a burst's shared list that lacks the name will do: if that list
// is stale, the gateway refuses the create, and nothing is lost.
func (s nameScheme[M, O, D]) listObjects(ctx context.Context, o observation[M, O]) ([]O, error) {
	if o.baseline == nil && o.attempt == nil && !o.read.Since.IsZero() {
		listed, err := s.adapter.List(ctx, o.read)
		if err != nil || !slices.ContainsFunc(listed, func(object O) bool { return s.adapter.Identify(&object).Name == o.key }) {
			return listed, err
		}
	}
	return s.adapter.List(ctx, o.read.Live())
}

// madeByAttempt reports whether an object is the result of the resource's pending create. Another
// endpoint may lead to the same gateway, but a create sent there counts only if status confirms it.
func (s nameScheme[M, O, D]) madeByAttempt(mg M, o observation[M, O], id Identity) bool {
	a, confirmed := o.attempt, *s.def.Status(mg).CreateAttempt
	return pending(a) && a.AbsentBefore && id.Name == a.RequestedID &&
		(a.Endpoint == o.gateway.Endpoint || record.ReadConfirmedAttempt(mg, confirmed) != nil) &&
		record.CreatedNear(record.LastSent(mg, confirmed), id.CreatedAt)
}

func (s nameScheme[M, O, D]) otherCreate(mg M, o observation[M, O]) time.Duration {
	if !pending(o.attempt) || pendingAt(o.attempt, o.gateway.Endpoint) && o.attempt.RequestedID == o.key {
		return 0
	}
	return s.createWindow(mg)
}

func (s nameScheme[M, O, D]) baseline(mg M, o observation[M, O], id Identity) record.Baseline {
	return record.Baseline{ID: id.ID, Endpoint: o.gateway.Endpoint, GatewayID: id.GatewayID, FormerIDs: o.baseline.FormerIDsFor(id.ID, meta.GetExternalName(mg))}
}

func (s nameScheme[M, O, D]) records(mg M, o observation[M, O]) (records, error) {
	stored, err := record.ReadBaseline(mg)
	if err != nil {
		return records{}, err
	}
	if meta.WasDeleted(mg) {
		return s.recordsForDeletion(o, stored), nil
	}
	want, was := s.baseline(mg, o, o.identity), o.baseline
	if recorded(mg, stored, was, want) && was.GatewayID == want.GatewayID {
		return records{current: true, origin: s.origin(mg, o.attempt)}, nil
	}
	if was != nil && was.ID == want.ID {
		want.LateInitialized = was.LateInitialized
	}

	r := records{baseline: want, acknowledges: true, abandons: o.foundBy != byAttempt}
	isImport := was == nil && o.foundBy == byID
	if isImport || o.attempt == nil {
		from := s.def.Status(mg).Origin
		if isImport {
			from = v1alpha1.OriginImported
		}
		r.attempt = &record.Attempt{
			RequestedID: o.key, Endpoint: o.gateway.Endpoint, Outcome: record.Refused,
			Preset: from == v1alpha1.OriginImported, AbsentBefore: from == v1alpha1.OriginCreated,
		}
	}
	r.origin = s.origin(mg, cmp.Or(r.attempt, o.attempt))
	// kubectl replace drops late-initialised fields together with the baseline, so fill them again.
	r.lateInitialize = stored == nil && o.foundBy == byID && r.origin == v1alpha1.OriginImported
	switch {
	case o.action == adopt:
		r.acquired = adopted
	case isImport:
		r.acquired = imported
	case o.foundBy == byAttempt:
		r.acquired = recovered
	}
	return r, nil
}

// recordsForDeletion returns the baseline to store before the object is deleted: the ID and endpoint at
// which it was just found. With an edited baseline, or one for another endpoint, the next reconcile could
// mistake another object for the deleted one.
func (s nameScheme[M, O, D]) recordsForDeletion(o observation[M, O], stored *record.Baseline) records {
	var r records
	switch {
	case o.foundBy == byAttempt && pendingElsewhere(o.attempt, o.gateway.Endpoint):
		r.baseline.ID, r.acknowledges = o.identity.ID, true
	case o.baseline == nil:
		return records{current: true}
	default:
		r.baseline = *o.baseline
	}
	r.baseline.Endpoint, r.baseline.GatewayID = o.gateway.Endpoint, o.identity.GatewayID
	r.current = stored != nil && stored.ID == r.baseline.ID && stored.Endpoint == r.baseline.Endpoint
	return r
}

func (s nameScheme[M, O, D]) origin(mg M, a *record.Attempt) v1alpha1.Origin {
	switch {
	case a == nil:
		return s.def.Status(mg).Origin
	case a.Preset:
		return v1alpha1.OriginImported
	case a.AbsentBefore:
		return v1alpha1.OriginCreated
	default:
		return v1alpha1.OriginAdopted
	}
}

func (s nameScheme[M, O, D]) isOriginal(_ M, o observation[M, O]) bool {
	return o.object != nil && o.identity.ID == o.baseline.ID
}

// loseToOwner records the lost object's ID in status.refusedId, so that this resource's claim to the object
// ranks last from now on.
func (s nameScheme[M, O, D]) loseToOwner(_ context.Context, mg M, o observation[M, O]) error {
	if o.baseline != nil && o.foundBy == byID {
		*s.def.Status(mg).RefusedID = o.baseline.ID
	}
	return nil
}
