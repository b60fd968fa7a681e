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

package scheduling

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

func TestWithdrawalsPassEdits(t *testing.T) {
	type subscription = *v1alpha1.Subscription
	revoke := func(s subscription) { s.Spec.ForProvider.Status = new(v1alpha1.SubscriptionRevoked) }
	for name, tc := range map[string]struct {
		edit   func(subscription)
		passes bool
	}{
		"Revoked": {revoke, true},
		"Expired": {func(s subscription) { s.Spec.ExpiresAt = &metav1.Time{Time: start} }, true},
		"Leaked": {func(s subscription) {
			s.Annotations = map[string]string{v1alpha1.AnnotationLeaked: leak.Fingerprint("a token")}
		}, true},
		"NewPlan":        {func(s subscription) { s.Spec.ForProvider.SubscriptionPlanName = new("Gold") }, false},
		"RevokedAlready": {func(s subscription) { revoke(s); s.Status.AtProvider.Status = "REVOKED" }, false},
		"Deleted":        {func(s subscription) { s.Finalizers, s.DeletionTimestamp = []string{"a.b/c"}, &metav1.Time{Time: start} }, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := fakeapi.Subscription()
			s.Status.Deployed, s.Status.AtProvider.ID, s.Status.AtProvider.Status = true, "id", "ACTIVE"
			tc.edit(s)
			b := newFixture(t, s)
			for range b.fairQueue.workers {
				b.fairQueue.enter(partitionOf(s), &reconcileState{}, request("edited"), toChange, start)
			}
			if b.reconcile(); b.passes > 0 != tc.passes {
				t.Errorf("%d reconciles while edits fill the partition; want one: %t", b.passes, tc.passes)
			}
		})
	}
}

// More edits would queue their requests before those of the withdrawal.
func TestWithdrawalAdmitsNoMoreEdits(t *testing.T) {
	fq, edits := newFairQueue(48), 0
	fq.enter("a", &reconcileState{}, request("revoked"), toClose, start)
	for fq.enter("a", &reconcileState{}, request("edited"), toChange, start) {
		edits++
	}
	if edits != fq.perPartition {
		t.Errorf("want %d edits beside the withdrawal, got %d", fq.perPartition, edits)
	}
}
