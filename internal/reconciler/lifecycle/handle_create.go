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
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

func (s handleScheme[M, O, D]) adoptsInObserve() bool { return !s.Policies.ShouldUpdate() }

func (s handleScheme[M, O, D]) beginCreate(mg M, o observation[M, O]) record.Attempt {
	if o.action == create && o.baseline != nil {
		// Write the baseline annotation. The baseline may be known only from status, which a failed create
		// can lose.
		record.SetBaseline(mg, *o.baseline)
	}
	return nextAttempt(o.attempt, record.Attempt{RequestedID: o.key, Preset: o.preset, AbsentBefore: o.action == create, Endpoint: o.gateway.Endpoint})
}

// An annotation at the gateway names the owner of an object, so this scheme needs neither
// a predecessor's status nor reservations.

func (handleScheme[M, O, D]) inherit(M, observation[M, O])             {}
func (handleScheme[M, O, D]) reserveName(M, observation[M, O]) error   { return nil }
func (handleScheme[M, O, D]) reserveObject(M, observation[M, O]) error { return nil }
func (handleScheme[M, O, D]) release(M, observation[M, O])             {}

func (handleScheme[M, O, D]) keepsAttempt(_ observation[M, O], earlierCreate bool) bool {
	return earlierCreate
}

// noteConflict leaves the create pending: the owner annotation shows which resource made the object.
func (handleScheme[M, O, D]) noteConflict(_ M, _ observation[M, O], earlierCreate bool) bool {
	return earlierCreate
}

func (s handleScheme[M, O, D]) conflictProblem(o observation[M, O]) *rules.Problem {
	return &rules.Problem{Reason: v1alpha1.ReasonConflict, Message: s.words().handleTaken(o.key)}
}
