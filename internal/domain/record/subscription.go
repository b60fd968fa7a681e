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

package record

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// InStatus returns the baseline of the subscription that a Subscription's status describes. It returns nil for the
// status of v0.15.0 or earlier.
func InStatus(cr *v1alpha1.Subscription) *Baseline {
	b := &Baseline{}
	if ok, _ := decode(cr.Status.Baseline, b); !ok || b.ID != cr.Status.AtProvider.ID {
		return nil
	}
	b.readImportWord()
	return b
}

// OfSubscription returns the baseline in the annotation or else in status, or an empty one. It does not say whether
// the resource owns that subscription.
func OfSubscription(cr *v1alpha1.Subscription) *Baseline {
	if b, _ := ReadBaseline(cr); b != nil {
		return b
	}
	if b := InStatus(cr); b != nil {
		return b
	}
	return &Baseline{}
}

// PassTo returns what a baseline passes to another subscription of the same resource. A field passes unless it is
// named here. The caller adds the location.
func (b *Baseline) PassTo(id, externalName string) Baseline {
	next := *b
	next.ID, next.FormerIDs = id, b.FormerIDsFor(id, externalName)
	// These describe the create of the former subscription.
	next.RecreateSent, next.RepeatedAt = false, nil
	return next
}

// importWord in LateInitialized marks an import up to v0.15.0.
const importWord = "status"

func (b *Baseline) readImportWord() {
	if i := slices.Index(b.LateInitialized, importWord); i >= 0 {
		b.Imported, b.LateInitialized = true, slices.Delete(b.LateInitialized, i, i+1)
	}
}

// writeImportWord serves the rollback to v0.15.0, which would otherwise replace an imported token by a generated one.
func (b *Baseline) writeImportWord() {
	if b.Imported {
		b.LateInitialized = append(slices.Clone(b.LateInitialized), importWord)
	}
}
