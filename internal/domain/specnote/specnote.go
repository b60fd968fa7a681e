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

// Package specnote finds what a gateway accepts in a spec, but does not serve as the spec reads. It does no
// I/O. The facts are those of gateways 1.2.0 to 2.0.0-alpha, and test/conformance shows when a gateway differs.
package specnote

import (
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Note is advice on a spec. It quotes no URL or condition, which may hold a credential, and names no other
// artifact, which may be another tenant's.
type Note struct {
	// Field is the subject of the sentence that Effect completes.
	Field, Effect, Correction string
	// Circumstantial is true if the cause lies outside the spec, or the spec is most likely correct.
	Circumstantial bool
	// Lacks names the field whose absence or unknown value may cause the note, if any.
	Lacks string
	// OnSubscriptions is true for a note that doctor grades by itself, because it knows who has subscribed.
	OnSubscriptions bool
}

// String is empty for the zero Note.
func (n Note) String() string {
	if n == (Note{}) {
		return ""
	}
	return n.Field + " " + n.Effect + "; " + n.Correction
}

// at returns the note for a field of spec.forProvider.
func (n Note) at(field string) Note {
	n.Field = writeplan.ForProvider + field
	return n
}

// checks need nothing but the spec. Those about access come first.
var checks = []func(gateway.AnySpec) []Note{
	refusedByRouter, openToAnybody, uncheckedSubscriptions, OfLimits, wideMutualTLS, misreadBases, misleadingRoutes, misreadHosts,
	evadableBudget, shadowedByJWKS, unfinishedBackend, alteredURLs, ignoredHost, idleBeforeTimeout,
}

// Of returns the notes on a spec. An undeployed spec has none.
func Of(spec gateway.AnySpec) (notes []Note) {
	if spec.Summary().DeploymentState == gateway.StateUndeployed {
		return nil
	}
	for _, check := range checks {
		notes = append(notes, check(spec)...)
	}
	return merge(notes)
}

// merge keeps the first note of each effect and counts the other fields, so that a condition's message stays
// short for an API with a thousand operations.
func merge(notes []Note) (merged []Note) {
	fields := map[string]map[string]bool{}
	for _, n := range notes {
		if fields[n.Effect] == nil {
			fields[n.Effect], merged = map[string]bool{}, append(merged, n)
		}
		fields[n.Effect][n.Field] = true
	}
	for i, n := range merged {
		if more := len(fields[n.Effect]) - 1; more > 0 {
			merged[i].Field += fmt.Sprintf(" (and %d more)", more)
		}
	}
	return merged
}

// Texts returns the notes as sentences.
func Texts(notes []Note) (texts []string) {
	for _, n := range notes {
		texts = append(texts, n.String())
	}
	return texts
}
