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
	"context"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/ratelimiter"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// A resource is reconciled at its due time, whatever delays it otherwise, and is not retried in a loop
// if the work stays undone.
//
// contract: S41, S42
func TestDue(t *testing.T) {
	for name, noted := range map[string]error{
		"Synced":  nil,
		"Blocked": Blocked(errors.New("no")),
		"Waiting": RetryAfter(errors.New("later"), time.Minute),
	} {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t, fakeapi.Subscription())
			b.noted, b.result = noted, reconcile.Result{RequeueAfter: time.Hour}
			b.kind.Due = func(*gatewayv1alpha1.Subscription) []time.Time {
				return []time.Time{start.Add(24 * time.Hour), start.Add(500 * time.Millisecond)}
			}
			if got := b.reconcile(); got != 500*time.Millisecond {
				t.Errorf("requeued after %s, want at the due time", got)
			}

			// The rate limit is used up.
			limit := ratelimiter.NewGlobal(1)
			for range 100 {
				limit.When("others")
			}
			b.limiter = newRateLimiter(limit)
			b.wait(500 * time.Millisecond)
			if got := b.reconcile(); b.passes != 2 || got < 500*time.Millisecond {
				t.Errorf("%d reconciles and a requeue after %s, want 2 and the usual delay", b.passes, got)
			}
		})
	}
}

func TestReconcileAt(t *testing.T) {
	b := newFixture(t, fakeapi.Subscription())
	b.runtime = reconcile.Func(func(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
		ReconcileAt(ctx, start.Add(time.Second))
		ReconcileAt(ctx, start.Add(time.Minute))
		return reconcile.Result{RequeueAfter: time.Hour}, nil
	})
	if got := b.reconcile(); got != time.Second {
		t.Errorf("requeued after %s, want at the earlier time", got)
	}
}
