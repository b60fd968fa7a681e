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

package diff

import "slices"

// findings are what the passes have found out about one resource. A later pass may revise a finding, and may ask
// for the outcome so far. Only action turns the findings into an outcome.
type findings struct {
	subject

	// These fields are printed as they are. Result describes them.
	ComposedBy string
	Pruned     bool
	Changes    []Change
	Dependents []Dependent
	Credential Fate

	// write is what would happen if nothing stood in the way, or Unknown if that cannot be predicted. It is empty
	// until the resource has been observed.
	write Action
	// problem is Conflict or Refused if the write would not happen.
	problem Action
	// reason is the condition's reason that the provider would report. Without a problem, it says why the resource is not Ready after the write.
	reason string
	// partlyRefused is true for a write that happens, and still fails --fail-on refused: the resource is not Ready
	// afterwards, or it is a product that its namespace takes along in spite of a Usage.
	partlyRefused bool
	// softDeleted is true for a delete that leaves the object at the gateway.
	softDeleted bool
	// failed is true if an error kept the resource from being compared, and terminating if that error is its deletion.
	failed, terminating bool
	// noEffect is true if the change is meant to end access, and would not.
	noEffect bool
	// suspends, resumes and endsLeak say what happens to a token or key.
	suspends, resumes, endsLeak bool

	// unknownValues has a note for each value that the files do not show.
	unknownValues []string
	// doubt says which findings may be different with the true values.
	doubt struct{ write, problem bool }
	notes []note
}

// A note is a line of the output. Opens is true if it names calls that lose a check, or that anybody can make.
type note struct {
	text  string
	opens bool
}

// action returns the outcome of the findings so far. The first of these rules that applies decides:
//
//  1. An error has kept the resource from being compared: unknown.
//  2. A team's token or key stops working: suspend, even if another part of the change is refused.
//  3. There is a problem, and it is not in doubt: conflict or refused.
//  4. A withdrawal has no effect: refused, whatever else is in doubt.
//  5. The write is in doubt, or an unknown value may be the only change: unknown.
//  6. An ended token or key works again, although nothing else changes: update.
//  7. Otherwise, the outcome is the write.
func (f *findings) action() Action {
	switch {
	case f.failed:
		return Unknown
	case f.suspends:
		return Suspend
	case f.problem != "" && !f.doubt.problem:
		return f.problem
	case f.noEffect:
		return Refused
	case f.doubt.write, f.write == Unchanged && len(f.unknownValues) > 0:
		return Unknown
	case f.resumes && f.write == Unchanged:
		return Update
	}
	return f.write
}

// conclude returns the result that is printed.
func (f *findings) conclude() Result {
	r := Result{
		Kind: f.Kind, Namespace: f.Namespace, Name: f.Name, Claim: f.Claim, ComposedBy: f.ComposedBy,
		Action: f.action(), Changes: f.Changes, Dependents: f.Dependents, Notes: slices.Clone(f.unknownValues),
		Pruned: f.Pruned, SoftDeleted: f.softDeleted, Resumes: f.resumes, Credential: f.Credential, failed: f.failed, terminating: f.terminating,
	}
	if !f.doubt.problem {
		r.Reason, r.partlyRefused = f.reason, f.partlyRefused
	}
	for _, n := range f.notes {
		r.Notes, r.Opens = append(r.Notes, n.text), r.Opens || n.opens
	}
	return r
}

func (f *findings) isRefusedOrConflict() bool { return f.action() == Refused || f.action() == Conflict }

func (f *findings) note(texts ...string) {
	for _, text := range texts {
		f.notes = append(f.notes, note{text: text})
	}
}
