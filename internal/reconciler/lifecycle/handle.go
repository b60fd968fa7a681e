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
	"strconv"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// ByHandle returns a kind whose objects have an ID that the client chooses, the handle, and an
// annotation that names their owner. A create can be repeated, and the annotation identifies the
// result of a create whose response was lost.
func ByHandle[M resource.ModernManaged, O, D any](kube client.Client, def Definition[M], newAdapter func(Env) Adapter[M, O, D]) *scheduling.Kind[M] {
	k := newKind(kube, &def, handleBaseline, func(s scope[M]) (Adapter[M, O, D], scheme[M, O]) {
		a := newAdapter(s.Env)
		return a, handleScheme[M, O, D]{scope: s, adapter: a}
	})
	k.Occupies = func(mg M) scheduling.UniqueValues {
		status := def.Status(mg)
		if !*status.Deployed {
			return nil
		}
		// A successor may take over the handle and the name as soon as the owner has a deletion timestamp.
		// Putting that into the values enqueues the resources that wait for them.
		deleted := strconv.FormatBool(meta.WasDeleted(mg))
		return scheduling.UniqueValues{"handle/" + status.ID: deleted, "name/" + status.Name: deleted}
	}
	k.Handover = func(ctx context.Context, kube client.Reader, mg M) (*writeplan.Handover, error) {
		return def.findHandover(ctx, kube, mg, false)
	}
	k.BeforeRemoval = def.orphanTo
	successor.WakeOnHandover(k)
	watchSuccessors(k, kube, &def)
	return k
}

type handleScheme[M resource.ModernManaged, O, D any] struct {
	scope[M]

	adapter Adapter[M, O, D]
}

func (s handleScheme[M, O, D]) wantedValues(mg M) []connection.Obstacle {
	handle, _ := handleOf(mg, nil, nil)
	wanted := []connection.Obstacle{connection.Occupied("handle/" + handle)}
	if s.def.Name != nil {
		wanted = append(wanted, connection.Occupied("name/"+s.def.Name(mg)))
	}
	return wanted
}

// handleBaseline returns the baseline that status implies if the annotation was removed or names another
// handle. A handle never changes, so such an annotation must have been edited.
func handleBaseline(_ metav1.Object, status Status, b *record.Baseline) *record.Baseline {
	if implied := statusBaseline(status); implied != nil && (b == nil || b.ID != implied.ID) {
		return implied
	}
	return b
}

// handleOf returns the handle that a resource has or asks for, and whether its user chose it.
func handleOf(mg metav1.Object, b *record.Baseline, a *record.Attempt) (handle string, preset bool) {
	name, deleting := meta.GetExternalName(mg), meta.WasDeleted(mg)
	switch {
	case b != nil && (deleting || name == ""):
		// Use the handle in the baseline. A deletion must remove the owned object even if the external name
		// was edited, and a removed external name is restored.
		return b.ID, a != nil && a.Preset
	case deleting && pending(a):
		return a.RequestedID, a.Preset
	case b != nil:
		return name, a != nil && a.Preset
	case name != "":
		return name, true
	default:
		return mg.GetName(), false
	}
}

func (s handleScheme[M, O, D]) locate(ctx context.Context, mg M, o observation[M, O]) (observation[M, O], error) {
	var err error
	if o.key, o.preset, err = s.chooseHandle(ctx, mg, o); err != nil {
		return o, err
	}
	if why := checkHandle(o.key); why != "" && !meta.WasDeleted(mg) {
		return o, rules.Problemf(v1alpha1.ReasonRefused, "%s; %s", why, s.Reader.InvalidHandle()).Final()
	}
	f := handleFacts{
		words: s.words(), gatewayFacts: o.gatewayFacts(), handle: o.key, preset: o.preset,
		// A takeover has to write the owner annotation.
		takeover:     s.def.Adopts(mg) && (s.Policies.ShouldCreate() || s.Policies.ShouldUpdate()),
		observeOnly:  s.ObserveOnly(),
		mayNotUpdate: !s.Policies.ShouldUpdate(),
		mayCreate:    s.Policies.ShouldCreate(),
		deleting:     meta.WasDeleted(mg),
	}
	f.unconfirmed = !*s.def.Status(mg).Deployed
	if o.decision = f.decide(); o.reason == v1alpha1.ReasonImmutableField {
		return o, nil // The object with the other handle is not read at all.
	}

	if o, err = s.read(ctx, mg, o); err != nil {
		return o, err
	}
	if f.rival, err = s.hasRival(ctx, mg, o); err != nil {
		return o, err
	}
	if o.rival = f.rival; f.rival {
		f.holder = s.holder(ctx, mg, o.key, o.gateway.Endpoint)
		f.productRemedy = s.ProductRemedy(ctx, f.kind, f.holder)
	}
	if f.succeeds, err = s.succeeds(ctx, mg, o, o.object); err != nil {
		return o, err
	}
	seen := s.hasSeen(mg, o.identity)
	if o.object != nil {
		recorded := ""
		if o.baseline != nil {
			recorded = o.baseline.Owner
		}
		f.present, f.ownedBy = true, classify(o.identity.Owner, s.OwnerOf(mg), recorded)
		if f.softDeleted = s.isSoftDeletedHere(o.identity); f.softDeleted && !translate.IsAt(addressInSpec(mg), o.identity.FormerAddress) {
			f.servedAt = o.identity.FormerAddress
		}
		f.otherCluster = s.OtherCluster(o.identity.Owner)
		f.sameCreation = s.def.Status(mg).CreationStamp == nil || o.identity.CreatedAt.IsZero() || s.isOriginal(mg, o)
		f.sameGateway = f.sameGateway || seen
		// The annotation names the predecessor until an update has succeeded. It cannot stand for a takeover, because
		// no resource of this cluster takes an object from its owner.
		if f.ownedBy != self && seen && !f.unconfirmed && !f.rival && s.Neighbour(o.identity.Owner) != "" {
			f.ownedBy = self
		}
	}
	if o.baseline != nil && f.ownedBy != self && !seen {
		// No object proves that the endpoint still leads to the gateway in the baseline, so ask the gateway
		// for its ID.
		if err := o.gateway.Identify(ctx, s.Gateway, o.baseline.GatewayID); err != nil {
			return o, rules.Unavailable(err)
		}
		f.gatewayFacts = o.gatewayFacts()
	}
	o.decision = f.decide()
	return o, nil
}

// chooseHandle returns the handle to reconcile. If the user changed the handle while a create was pending,
// and that create made an object, the old handle stays, so that the object is not orphaned. While the
// create may still take effect, chooseHandle returns an error that requeues the resource.
func (s handleScheme[M, O, D]) chooseHandle(ctx context.Context, mg M, o observation[M, O]) (handle string, preset bool, err error) {
	if handle, err = s.inheritedHandle(ctx, mg, o); handle != "" || err != nil {
		return handle, false, err
	}
	handle, preset = handleOf(mg, o.baseline, o.attempt)
	a := o.attempt
	if o.baseline != nil || !pendingAt(a, o.gateway.Endpoint) || a.RequestedID == handle {
		return handle, preset, nil
	}
	switch earlier, err := s.adapter.Get(ctx, o.read, a.RequestedID); {
	case gateway.IsAbsent(err), gateway.ReasonOf(err) == gateway.ReasonUnsafeID:
	case err != nil:
		return "", false, rules.Unavailable(err)
	case s.adapter.Identify(earlier).Owner == s.OwnerOf(mg).String():
		return a.RequestedID, a.Preset, nil
	}
	return handle, preset, rules.WaitFor(s.createWindow(mg), "waiting for an earlier create with another handle: its response was lost, and it may still take effect")
}

// read adds the object with the handle to an observation.
func (s handleScheme[M, O, D]) read(ctx context.Context, mg M, o observation[M, O]) (observation[M, O], error) {
	lagging := s.Lag.Pending(s.Now())
	// Read live before recording a new gateway ID. The cached list may still come from the previous gateway.
	newGatewayID := o.baseline != nil && o.gateway.GatewayID != "" && o.baseline.GatewayID != o.gateway.GatewayID
	if lagging != nil || newGatewayID {
		o.read = o.read.Live()
	}
	// Before the first create, trust a cached list that lacks the handle. If the list is stale, the gateway
	// refuses the create with 409, and nothing is lost.
	read := o.read
	read.TrustList = o.baseline == nil && o.attempt == nil && s.Policies.ShouldCreate()
	object, err := s.adapter.Get(ctx, read, o.key)
	switch {
	case gateway.ReasonOf(err) == gateway.ReasonUnsafeID && !meta.WasDeleted(mg):
		return o, &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: err.Error()}
	case gateway.IsAbsent(err):
		return o, lagging
	case err != nil:
		return o, rules.ReadFailed(ctx, err)
	}
	s.Lag.End()
	o.object, o.identity = object, s.adapter.Identify(object)
	return o, nil
}

func (s handleScheme[M, O, D]) baseline(mg M, o observation[M, O], _ Identity) record.Baseline {
	return record.Baseline{ID: o.key, Endpoint: o.gateway.Endpoint, GatewayID: o.gateway.GatewayID, Owner: s.OwnerOf(mg).String()}
}

func (s handleScheme[M, O, D]) records(mg M, o observation[M, O]) (records, error) {
	stored, err := record.ReadBaseline(mg)
	want, was := s.baseline(mg, o, o.identity), o.baseline
	r := records{baseline: want, origin: s.origin(mg, o.attempt), acknowledges: true, abandons: o.action == adopt}
	r.current = recorded(mg, stored, was, want) && was.Owner == want.Owner &&
		(want.GatewayID == "" || was.GatewayID == want.GatewayID) && !pending(o.attempt)
	if o.attempt == nil {
		// Record whether the user chose the handle. That cannot be told later, because the provider sets
		// the external name too.
		r.attempt = &record.Attempt{RequestedID: o.key, Preset: o.preset, Endpoint: o.gateway.Endpoint, Outcome: record.Refused}
	}
	switch {
	case o.action == adopt:
		r.acquired = adopted
	case meta.WasDeleted(mg), s.hasSeen(mg, o.identity):
		r.acquired = alreadyKnown
	case pending(o.attempt) && o.attempt.AbsentBefore:
		r.acquired = recovered
	case pending(o.attempt), was == nil:
		r.acquired = adopted
	}
	return r, err
}

func (s handleScheme[M, O, D]) origin(mg M, a *record.Attempt) v1alpha1.Origin {
	switch known := s.def.Status(mg).Origin; {
	case known != "":
		return known
	case a != nil && a.AbsentBefore:
		return v1alpha1.OriginCreated
	case a != nil && !a.Preset:
		return v1alpha1.OriginAdopted
	default:
		return v1alpha1.OriginImported
	}
}

func (s handleScheme[M, O, D]) isOriginal(mg M, o observation[M, O]) bool {
	return ownerindex.Candidate{ObjectCreatedAt: s.def.Status(mg).CreationStamp}.HasObserved(o.identity.CreatedAt)
}

// loseToOwner saves in the baseline annotation what only status knows, before the caller clears status: the
// whole baseline if the annotation was removed or edited, or a new endpoint of the same gateway.
func (s handleScheme[M, O, D]) loseToOwner(ctx context.Context, mg M, o observation[M, O]) error {
	stored, err := record.ReadBaseline(mg)
	if err != nil || o.baseline == nil {
		return err
	}
	b := *o.baseline
	if s.hasSeen(mg, o.identity) {
		b.Endpoint, b.GatewayID = o.gateway.Endpoint, o.gateway.GatewayID
	}
	if stored != nil && stored.ID == b.ID && stored.Endpoint == b.Endpoint {
		return nil
	}
	record.WriteBaseline(mg, b)
	patch := map[string]string{v1alpha1.AnnotationBaseline: mg.GetAnnotations()[v1alpha1.AnnotationBaseline]}
	return errors.Wrap(persist.PatchMetadata(ctx, s.Kube, mg, map[string]any{"annotations": patch}), "cannot store the baseline annotation")
}
