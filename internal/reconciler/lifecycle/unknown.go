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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

func (e *external[M, O, D]) unknownFields(mg M, object *O) []string {
	if r, ok := e.adapter.(Replacer[M, O]); ok && object != nil {
		return r.UnknownFields(mg, object)
	}
	return nil
}

// inheritedUnknownFields returns the unknown fields of an object that this resource has never written. It
// returns nil for the resource's own object, whose unknown fields are gateway defaults or drift. If such
// fields blocked updates, a gateway upgrade that adds a default would stop every rotation.
func (e *external[M, O, D]) inheritedUnknownFields(mg M, o observation[M, O], origin v1alpha1.Origin) []string {
	// An object that this resource created stays its own, even if another client's update has erased the
	// owner annotation.
	if o.identity.Owner == e.OwnerOf(mg).String() || origin == v1alpha1.OriginCreated && o.action == manage {
		return nil
	}
	return e.unknownFields(mg, o.object)
}

// checkErasure refuses a first update that would erase unknown fields, unless the spec allows that.
func (e *external[M, O, D]) checkErasure(mg M, o observation[M, O], origin v1alpha1.Origin) error {
	paths := e.inheritedUnknownFields(mg, o, origin)
	r, ok := e.adapter.(Replacer[M, O])
	if !ok || len(paths) == 0 || !e.Policies.ShouldUpdate() || r.UnknownFieldsPolicy(mg) == v1alpha1.UnknownFieldsErase {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonRefused, "the %s %q at the gateway has fields that the spec does not set, and that an update would erase: %s; "+
		"add them to spec.forProvider if this provider supports them, or set spec.unknownFields to Erase if the %[1]s can do without them", e.def.Noun, o.identity.ID, strings.Join(paths, ", "))
}

// sendUpdate updates the object, and warns first if the update erases unknown fields. A warning after the request
// could be lost: if the response never arrives, the fields are gone, and the next reconcile cannot name them.
func (e *external[M, O, D]) sendUpdate(ctx context.Context, mg M, s step[M, O, D]) (*O, error) {
	if paths := e.unknownFields(mg, s.object); len(paths) > 0 {
		e.warnOfErasure(mg, s.observation, paths)
	}
	return e.adapter.Update(ctx, mg, s.desired.State, s.object)
}

func (e *external[M, O, D]) warnOfErasure(mg M, o observation[M, O], paths []string) {
	e.Recorder.Event(mg, event.Warning("ErasesFields", fmt.Errorf("the update of the %s %q erases fields that were set at the gateway: %s; "+
		"add them to spec.forProvider if this provider supports them, or else set them at the gateway again", e.def.Noun, o.identity.ID, strings.Join(paths, ", "))))
}

// CheckOptIns returns a problem if the gateway accepted an update but dropped an opt-in field.
func CheckOptIns[S any](desired, written S) error {
	if why := translate.DroppedOptIns(desired, written); why != "" {
		return &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: why}
	}
	return nil
}

// asDifferences marks unknown fields for the Drifted condition, since they cause no update.
func asDifferences(unknown []string) []string {
	marked := make([]string, len(unknown))
	for i, path := range unknown {
		marked[i] = path + " (unknown to this provider)"
	}
	return marked
}

func unknownFieldsNote(paths []string) string {
	return "the gateway has fields that the spec does not set, and that an update erases: " + strings.Join(paths, ", ")
}
