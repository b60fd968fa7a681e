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

package replacement

import (
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// A revert during an overlap asks for the token of the second subscription, so its create gets a 409. The second
// subscription then counts as the result of that create, and the two tokens change places without a write.

// isRevert reports whether the second subscription has caused a create's 409. The checksum rules out another
// subscription's token, and the 409 rules out a new token with the same checksum.
func (r *Replacer) isRevert(step Step) bool {
	state := r.CR.Status.Replacement
	return step.second != nil && state.Phase == v1alpha1.ReplacementRetiring &&
		step.Token.State != token.Applied && state.SecondChecksum == translate.Checksum(step.Token.Value)
}

func (r *Replacer) revert(ctx context.Context, step Step) error {
	next := r.propagating(step, step.second)
	next.SecondCreationStamp = r.CR.Status.Replacement.SecondCreationStamp
	r.endCreate()
	return r.save(ctx, step.Baseline, next)
}
