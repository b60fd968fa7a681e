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

package certificate

import (
	"context"
	"errors"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// confirmRemovals records that the gateway has no bundle with a removed CA any longer.
func confirmRemovals(at *v1alpha1.CertificateObservation) {
	for i := range at.RemovedAuthorities {
		at.RemovedAuthorities[i].Pending = false
	}
}

// isRemovalOverdue reports whether the gateway still has a removed CA, although its APIs have had the time to switch.
func isRemovalOverdue(at v1alpha1.CertificateObservation, now time.Time) bool {
	return slices.ContainsFunc(at.RemovedAuthorities, func(r removal) bool { return r.Pending && now.Sub(r.RemovedAt.Time) >= switchTime })
}

// unreportedRemoval describes a CA that has left the source while no reconcile gets as far as
// recording that in status, as during an outage or a pause.
func unreportedRemoval(ctx context.Context, kube client.Reader, mg certificate, now time.Time) string {
	if len(mg.Status.AtProvider.Authorities) == 0 {
		return ""
	}
	s, err := readSource(ctx, kube, mg)
	if p := (*rules.Problem)(nil); errors.As(err, &p) {
		// An unusable source removes nothing: the gateway keeps the former certificates.
		return ""
	}
	if err != nil {
		// A failed read must not resolve the alert.
		return withdrawal.Stored(mg)
	}
	if f := (facts{now: now, published: mg.Status.AtProvider, source: s}); len(f.removedNow()) == 0 {
		return ""
	}
	return withdrawal.RemovedCA
}
