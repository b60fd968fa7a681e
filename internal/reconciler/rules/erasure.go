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

package rules

import (
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// An Erasure describes the fields that a write would erase, because it replaces an object and this provider does not
// know them. All kinds follow it. A write that ends access only warns, and never calls Check.
type Erasure struct {
	// Noun and Name name the object at the gateway.
	Noun, Name string
	Paths      []string
	// Own is true for an object that the resource itself has made or written. Its unknown fields are the gateway's
	// defaults or drift. If they blocked writes, a gateway upgrade that adds a default would stop every rotation.
	Own bool
	// Policy is spec.unknownFields.
	Policy v1alpha1.UnknownFieldsPolicy
}

// Check returns a problem if the write has to wait.
func (e Erasure) Check() *Problem {
	if len(e.Paths) == 0 || e.Own || e.Policy == v1alpha1.UnknownFieldsErase {
		return nil
	}
	return Problemf(v1alpha1.ReasonRefused, "the %s %q at the gateway has fields that the spec does not set, and that an update would erase: %s; "+
		"add them to spec.forProvider if this provider supports them, or set spec.unknownFields to Erase if the %[1]s can do without them", e.Noun, e.Name, strings.Join(e.Paths, ", "))
}

// Warn names the fields in an event, if there are any. Call it before the write: if the response never arrives, the
// fields are gone, and the next reconcile cannot name them.
func (e Erasure) Warn(r event.Recorder, mg resource.Managed) {
	if len(e.Paths) > 0 {
		r.Event(mg, event.Warning("ErasesFields", fmt.Errorf("the update of the %s %q erases fields that were set at the gateway: %s; "+
			"add them to spec.forProvider if this provider supports them, or else set them at the gateway again", e.Noun, e.Name, strings.Join(e.Paths, ", "))))
	}
}

// NoteUnknown returns the note for the condition Applied on unknown fields that not every write erases, or "".
func NoteUnknown(paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	return "the gateway has fields that this provider does not know: " + strings.Join(paths, ", ")
}
