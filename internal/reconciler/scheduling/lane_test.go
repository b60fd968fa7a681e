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
	"slices"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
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
			for range workers {
				b.fairQueue.Enter(partitionOf(s), &fairqueue.Ticket{}, request("edited"), fairqueue.ToChange, start)
			}
			if b.reconcile(); b.passes > 0 != tc.passes {
				t.Errorf("%d reconciles while edits fill the partition; want one: %t", b.passes, tc.passes)
			}
		})
	}
}

// An edited resource waits as a create while it owns nothing, so that it takes turns with the other edits.
//
// contract: A4
func TestWaitsAsCreateOrChange(t *testing.T) {
	for deployed, want := range map[bool][]string{false: {"first", "s", "second"}, true: {"first", "second", "s"}} {
		o := fakeapi.Subscription(func(o *v1alpha1.Subscription) { o.Status.Deployed = deployed })
		b, part, running := newFixture(t, o), partitionOf(o), &fairqueue.Ticket{}
		b.fairQueue = fairqueue.New(8)
		b.fairQueue.Enter(part, running, request("running"), fairqueue.ToResync, start)
		for _, name := range []string{"first", "second"} {
			b.fairQueue.Enter(part, &fairqueue.Ticket{}, request(name), fairqueue.ToChange, start)
		}
		b.limiter.markUrgent(request(o.GetName()))
		b.reconcile()
		var got []string
		for next := b.fairQueue.Leave(part, running, start); len(next) == 1; next = b.fairQueue.Forget(next[0], start) {
			got = append(got, next[0].Name)
		}
		if !slices.Equal(got, want) {
			t.Errorf("deployed %t: the order is %v, want %v", deployed, got, want)
		}
	}
}

// A tenant has one lane, however many configurations it makes.
func TestPartitionOf(t *testing.T) {
	uses := func(namespace, kind, name string) *v1alpha1.Subscription {
		s := &v1alpha1.Subscription{}
		s.SetNamespace(namespace)
		s.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: kind, Name: name})
		return s
	}
	if a, b := partitionOf(uses("team", configs.ProviderConfigKind, "a")), partitionOf(uses("team", configs.ProviderConfigKind, "b")); a != b {
		t.Errorf("two lanes for one namespace: %s, %s", a, b)
	}
	if a, b := partitionOf(uses("team", configs.ClusterProviderConfigKind, "a")), partitionOf(uses("other", configs.ClusterProviderConfigKind, "a")); a != b {
		t.Errorf("two lanes for one configuration: %s, %s", a, b)
	}
	if a, b := partitionOf(uses("team", configs.ProviderConfigKind, "a")), partitionOf(uses("a", configs.ClusterProviderConfigKind, "team")); a == b {
		t.Errorf("one lane for two: %s", a)
	}
}
