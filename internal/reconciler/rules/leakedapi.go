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
// record as it was stored. If the gateway fails to answer, a leak stays Reported, and the result says why.
func (e Env) NoteOpenAPI(ctx context.Context, api gateway.APIKeyParent, before, leaks leak.Record) (why string) {
	ends := func(l v1alpha1.Leak) bool {
		return l.State != v1alpha1.LeakReported &&
			slices.ContainsFunc(before, func(b v1alpha1.Leak) bool { return b.SHA256 == l.SHA256 && b.State == v1alpha1.LeakReported })
	}
	if api.Handle == "" || !slices.ContainsFunc(leaks, func(l v1alpha1.Leak) bool { return ends(l) || l.APIOpen && l.State != v1alpha1.LeakReported }) {
		return ""
	}
	reading, cancel := context.WithTimeout(ctx, apiReadPatience)
	defer cancel()
	a, err := e.Gateway.GetArtifact(reading, api.Kind, api.Handle)
	// The role consumer may never read APIs, so only a failure that passes by itself keeps the leak open.
	passing := []gateway.Reason{gateway.ReasonUnavailable, gateway.ReasonUnanswered, gateway.ReasonRateLimited, gateway.ReasonSkipped}
	retry := err != nil && (reading.Err() != nil || slices.Contains(passing, gateway.ReasonOf(err)))
	for i, l := range leaks {
		switch {
		case err == nil || gateway.IsNotFound(err):
			leaks[i].APIOpen = err == nil && l.State != v1alpha1.LeakReported && routing.ChecksNothing(a.Spec)
		case retry && ends(l):
			leaks[i].State, why = v1alpha1.LeakReported, "the leak stays open until the gateway has shown that the API checks credentials; the provider asks again"
		}
		if leaks[i].APIOpen || why != "" {
			scheduling.KeepPolling(ctx)
		}
	}
	return why
}
