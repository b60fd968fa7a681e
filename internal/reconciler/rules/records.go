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
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// Records are what a resource's annotations say about its gateway object. Either may be nil.
type Records struct {
	// Baseline names the owned object. Users can edit annotations but not status, so each kind
	// falls back on what its own status proves.
	Baseline *record.Baseline
	// Attempt is the last create.
	Attempt *record.Attempt
}

// LoadRecords reads the records of a resource. It first restores in memory the record of a create
// that status confirms; confirmed is nil for a kind without such a field. A record from a later
// version of the provider is a Problem: acting without it could abandon or duplicate an object.
func LoadRecords(mg metav1.Object, confirmed *v1alpha1.CreateAttempt) (Records, error) {
	record.RestoreAttempt(mg, confirmed)
	b, baselineErr := record.ReadBaseline(mg)
	a, attemptErr := record.ReadAttempt(mg)
	if err := cmp.Or(baselineErr, attemptErr); err != nil {
		return Records{}, &Problem{Reason: v1alpha1.ReasonNewerBaseline, Message: err.Error()}
	}
	return Records{Baseline: b, Attempt: a}, nil
}
