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
	"strings"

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

// erasure describes what an update of the observed object would erase.
func (e *external[M, O, D]) erasure(mg M, o observation[M, O], origin v1alpha1.Origin) rules.Erasure {
	r, ok := e.adapter.(Replacer[M, O])
	if !ok {
		return rules.Erasure{}
	}
	return rules.Erasure{
		Noun: e.def.Noun, Name: cmp.Or(o.identity.Name, o.identity.ID), Paths: e.unknownFields(mg, o.object), Policy: r.UnknownFieldsPolicy(mg),
		// An object that this resource created stays its own, even if another client's update has erased the
		// owner annotation.
		Own: o.identity.Owner == e.OwnerOf(mg).String() || origin == v1alpha1.OriginCreated && o.action == manage,
	}
}

// inheritedUnknownFields returns the unknown fields of an object that this resource has never written.
func (e *external[M, O, D]) inheritedUnknownFields(mg M, o observation[M, O], origin v1alpha1.Origin) []string {
	if erasure := e.erasure(mg, o, origin); !erasure.Own {
		return erasure.Paths
	}
	return nil
}

// checkErasure refuses a first update that would erase unknown fields, unless the spec allows that.
func (e *external[M, O, D]) checkErasure(mg M, o observation[M, O], origin v1alpha1.Origin) error {
	if p := e.erasure(mg, o, origin).Check(); p != nil && e.Policies.ShouldUpdate() {
		return p
	}
	return nil
}

// sendUpdate updates the object, and warns first if the update erases unknown fields.
func (e *external[M, O, D]) sendUpdate(ctx context.Context, mg M, s step[M, O, D]) (*O, error) {
	e.warnOfErasure(mg, s.observation, e.unknownFields(mg, s.object))
	return e.adapter.Update(ctx, mg, s.desired.State, s.object)
}

func (e *external[M, O, D]) warnOfErasure(mg M, o observation[M, O], paths []string) {
	rules.Erasure{Noun: e.def.Noun, Name: cmp.Or(o.identity.Name, o.identity.ID), Paths: paths}.Warn(e.Recorder, mg)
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
