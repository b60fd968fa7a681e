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
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// assessBackend judges the backends' URLs of an artifact or of its desired state. The gateway accepts
// a URL such as http://:8080. The CRDs must do so too, or a stored resource could not be edited.
func assessBackend[T any](state *T) *rules.Problem {
	artifact, ok := any(state).(interface{ Summary() gateway.Summary })
	if !ok || state == nil {
		return nil
	}
	note, unusable := specnote.UnfinishedBackend(artifact.Summary())
	if unusable {
		return rules.Problemf(v1alpha1.ReasonRefused, "%s", note).Final()
	}
	return nil
}

// checkBackend refuses a write that would leave an artifact without a usable backend.
func checkBackend[D, O any](desired *D, observed *O) *rules.Problem {
	if already := assessBackend(observed); already != nil {
		return nil //nolint:nilerr // A refusal would save no call, and would hold back edits such as a new authentication policy.
	}
	return assessBackend(desired)
}
