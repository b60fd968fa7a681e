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

package gateway

import "context"

// An AbsenceProof confirms the 404 for an artifact by a list that several reads share. It returns false
// if it cannot, and the read then makes its own list.
type AbsenceProof func(ctx context.Context, kind Kind, handle string) (absent bool, err error)

type absenceProofKey struct{}

// WithAbsenceProof returns a context whose reads try a proof before they make their own list.
func WithAbsenceProof(ctx context.Context, proof AbsenceProof) context.Context {
	return context.WithValue(ctx, absenceProofKey{}, proof)
}

// ProvenAbsent calls the context's proof, if it has one.
func ProvenAbsent(ctx context.Context, kind Kind, handle string) (bool, error) {
	if proof, ok := ctx.Value(absenceProofKey{}).(AbsenceProof); ok {
		return proof(ctx, kind, handle)
	}
	return false, nil
}
