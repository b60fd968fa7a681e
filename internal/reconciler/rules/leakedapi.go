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
	"context"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// apiReadPatience limits the read of a leaked value's API, because the new token or key waits behind that read.
const apiReadPatience = 2 * time.Second

// NoteOpenAPI marks the ended leaks if their API checks no credential, so that nobody takes the end of a value for
// the end of its calls. It reads the API when a leak ends, and at each poll while the API is open. before is the
// record as it was stored.
func (e Env) NoteOpenAPI(ctx context.Context, api gateway.APIKeyParent, before, leaks leak.Record) {
	needsRead := func(l v1alpha1.Leak) bool {
		wasReported := slices.ContainsFunc(before, func(b v1alpha1.Leak) bool { return b.SHA256 == l.SHA256 && b.State == v1alpha1.LeakReported })
		return l.State != v1alpha1.LeakReported && (wasReported || l.APIOpen)
	}
	if api.Handle == "" || !slices.ContainsFunc(leaks, needsRead) {
		return
	}
	reading, cancel := context.WithTimeout(ctx, apiReadPatience)
	defer cancel()
	// The role consumer may not read APIs. So a failed read must not keep the leak open, and leaves the last answer.
	a, err := e.Gateway.GetArtifact(reading, api.Kind, api.Handle)
	for i, l := range leaks {
		if err == nil || gateway.IsNotFound(err) {
			leaks[i].APIOpen = err == nil && l.State != v1alpha1.LeakReported && routing.ChecksNothing(a.Spec)
		}
		if leaks[i].APIOpen {
			scheduling.KeepPolling(ctx)
		}
	}
}
