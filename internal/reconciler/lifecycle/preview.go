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
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A Preview shows the decision of an external client's Observe, for kubectl apiplatform diff.
type Preview interface {
	// Differences returns the paths in which an existing object differs, also before its adoption.
	// Exists is false if there is no object that the resource may see.
	Differences() (paths []string, exists bool, err error)
	// Unresolved returns the problem of a reference that an update would leave out, or nil.
	Unresolved() *rules.Problem
	// ObservedID returns the ID of the existing object, or "".
	ObservedID() string
	// UnknownFields returns the paths of the existing object's fields that this provider does not know.
	UnknownFields() []string
}

// Differences implements Preview.
func (e *external[M, O, D]) Differences() (paths []string, exists bool, err error) {
	if e.next.object == nil {
		return nil, false, nil
	}
	paths, err = e.adapter.Diff(e.next.desired.State, e.next.object)
	return paths, true, err
}

// Unresolved implements Preview.
func (e *external[M, O, D]) Unresolved() *rules.Problem { return e.next.desired.Unresolved }

// ObservedID implements Preview.
func (e *external[M, O, D]) ObservedID() string { return e.next.identity.ID }

// UnknownFields implements Preview.
func (e *external[M, O, D]) UnknownFields() []string { return e.unknownFields(e.next.object) }

// DesiredState returns the state that Observe resolved the spec to.
func (e *external[M, O, D]) DesiredState() D { return e.next.desired.State }

// ObservedObject returns the object that Observe read, or nil.
func (e *external[M, O, D]) ObservedObject() *O { return e.next.object }
