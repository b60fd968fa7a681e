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
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// A fallback returns a resource's effective baseline, or nil. It chooses between the baseline annotation and the
// baseline that status implies, because users can edit or remove the annotation. Each scheme has its own rule.
type fallback func(mg metav1.Object, status Status, annotated *record.Baseline) *record.Baseline

// readBaseline returns a resource's effective baseline. It does not change the resource, so it is safe for
// objects from the informer cache.
func readBaseline(orStatus fallback, mg metav1.Object, status Status) (*record.Baseline, error) {
	b, err := record.ReadBaseline(mg)
	if err != nil {
		return nil, err
	}
	return orStatus(mg, status, b), nil
}

// statusBaseline returns the baseline that status implies, or nil.
func statusBaseline(status Status) *record.Baseline {
	if !*status.Deployed || status.ID == "" {
		return nil
	}
	return &record.Baseline{ID: status.ID, Endpoint: status.Endpoint, GatewayID: status.GatewayID}
}

// confirms reports whether status names the same object as a baseline. The endpoint must match too, because
// status may have got the same ID from an object at another gateway.
func (s Status) confirms(b *record.Baseline) bool { return s.ID == b.ID && s.Endpoint == b.Endpoint }

// records are the annotations that make a resource the owner of an existing object.
type records struct {
	// current is true if the annotations need no change.
	current bool

	baseline record.Baseline
	// attempt, if set, replaces the create-attempt annotation. It records whether the object was created,
	// adopted or imported, in case status is lost.
	attempt *record.Attempt
	origin  v1alpha1.Origin

	// acknowledges is true if the object settles the outcome of a pending create.
	acknowledges bool
	// abandons is true if a pending create at another endpoint is given up.
	abandons bool
	// lateInitialize is true if the spec is to be completed from the object.
	lateInitialize bool

	acquired acquisition
}

// recorded reports whether the annotations already name the wanted object and its endpoint. stored is the
// baseline annotation, and loaded is the effective baseline, which may come from status.
func recorded(mg metav1.Object, stored, loaded *record.Baseline, want record.Baseline) bool {
	return stored != nil && loaded != nil && stored.ID == want.ID && loaded.ID == want.ID && loaded.Endpoint == want.Endpoint &&
		stored.HasID(meta.GetExternalName(mg)) && !meta.ExternalCreateIncomplete(mg)
}

// An acquisition says how a resource came to own its object, and so which event to record.
type acquisition int

const (
	alreadyKnown acquisition = iota
	adopted
	imported
	// recovered objects come from a create whose response was lost.
	recovered
)

// storeOwnership records the resource as the owner of the observed object. Crossplane does not
// save annotations that Observe sets, so they are patched.
func (e *external[M, O, D]) storeOwnership(ctx context.Context, mg M, o observation[M, O]) (origin v1alpha1.Origin, lateInitialized bool, err error) {
	r, err := e.scheme.records(mg, o)
	if err != nil || r.current {
		return r.origin, false, err
	}
	if r.abandons {
		e.warnLeftBehind(mg, o, events.BecauseGatewayChanged)
	}
	if l, ok := e.adapter.(LateInitializer[M, O]); ok && r.lateInitialize && e.Policies.ShouldLateInitialize() {
		r.baseline.LateInitialized = l.LateInitialize(mg, o.object)
		lateInitialized = len(r.baseline.LateInitialized) > 0
	}
	if r.acknowledges {
		record.Acknowledge(mg)
	}
	if r.attempt != nil {
		record.WriteAttempt(mg, *r.attempt)
	}
	record.SetBaseline(mg, r.baseline)

	// Crossplane stores late-initialised fields and the annotations in one write, so that neither
	// exists without the other.
	if !lateInitialized {
		if err := persist.RecordOwnership(ctx, e.Kube, mg); err != nil {
			return "", false, errors.Wrap(err, "cannot store the baseline annotation")
		}
	}
	e.announce(mg, o, r.acquired)
	return r.origin, lateInitialized, nil
}

func (e *external[M, O, D]) announce(mg M, o observation[M, O], how acquisition) {
	switch {
	case how == adopted:
		e.Options.Metrics.Adopted(gateway.Kind(e.def.GroupVersionKind.Kind))
		e.Recorder.Event(mg, events.Adopted(e.def.Noun))
	case how == imported:
		e.Recorder.Event(mg, event.Normal("Imported", fmt.Sprintf("Imported the %s %q from the gateway", e.def.Noun, o.identity.ID)))
	case how == recovered && o.baseline == nil:
		e.Recorder.Event(mg, events.FoundCreated(e.def.Noun))
	case how == recovered:
		e.announceRecreation(mg, o)
	}
}

// announceRecreation counts and reports a create that replaced an externally deleted object.
func (e *external[M, O, D]) announceRecreation(mg M, o observation[M, O]) {
	if o.baseline == nil || e.scheme.isOriginal(mg, o) {
		return
	}
	e.Contests.Recreated(e.Now())
	e.Recorder.Event(mg, events.Recreated(e.def.Noun, o.gateway.Former(o.baseline)))
}

// warnLeftBehind reports a pending create at an endpoint that the provider config no longer
// names, before the record of that create is lost.
func (e *external[M, O, D]) warnLeftBehind(mg M, o observation[M, O], because string) {
	if pendingElsewhere(o.attempt, o.gateway.Endpoint) {
		e.Recorder.Event(mg, events.LeftElsewhere(because, e.def.Noun, o.attempt))
	}
}
