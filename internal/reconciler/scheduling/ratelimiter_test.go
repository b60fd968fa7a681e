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
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
)

func request(name string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: "ns", Name: name}}
}

// What somebody waits for is not held back by the limit, and does not use it up. All else
// waits for its time once.
//
// contract: A4
func TestRateLimiter(t *testing.T) {
	// One at once, and one an hour.
	p := newRateLimiter(&workqueue.TypedBucketRateLimiter[string]{Limiter: rate.NewLimiter(rate.Every(time.Hour), 1)})
	begin := func(name string, awaited bool, wantTo fairqueue.Purpose, want time.Duration) {
		t.Helper()
		to, d := p.begin(request(name), awaited)
		if to != wantTo || d.Round(time.Minute) != want {
			t.Errorf("%s: purpose %d, to wait %s", name, to, d)
		}
	}
	begin("edited", true, fairqueue.ToChange, 0)
	begin("edited", true, fairqueue.ToChange, 0)
	begin("polled", false, fairqueue.ToResync, 0)
	begin("next", false, fairqueue.ToResync, time.Hour)
	begin("edited", true, fairqueue.ToChange, 0)
	p.markUrgent(request("next"))
	begin("next", false, fairqueue.ToChange, 0)
	begin("next", false, fairqueue.ToResync, 2*time.Hour)
	begin("next", false, fairqueue.ToResync, 0)
	// Who finds that there is no room has done nothing yet.
	for range 3 {
		p.postpone(request("next"), fairqueue.ToResync)
		begin("next", false, fairqueue.ToResync, 0)
	}
	p.postpone(request("edited"), fairqueue.ToChange)
	p.grant(fairqueue.ToRepair, request("edited"))
	begin("edited", false, fairqueue.ToChange, 0)
	p.markUrgent(request("next"))
	p.forget(request("next"))
	begin("next", false, fairqueue.ToResync, 3*time.Hour)
	p.forget(request("next"))
	if len(p.exempt) != 0 {
		t.Errorf("remembered: %v", p.exempt)
	}
}

// What was changed at a gateway does not wait for the limit, which thousands of resyncs may have
// used up. Those whose gateway is merely back do.
//
// contract: S30
func TestRateLimiterAfterGatewayChange(t *testing.T) {
	p := newRateLimiter(&workqueue.TypedBucketRateLimiter[string]{Limiter: rate.NewLimiter(rate.Every(time.Hour), 1)})
	p.begin(request("resync"), false)
	w, q := &Enqueuer{Metrics: metrics.New("test")}, priorityqueue.New[reconcile.Request]("")
	defer q.ShutDown()
	w.register(gateway.KindSubscription, limitedQueue{queue: q, limiter: p, memories: &memories{}})
	for cause, waits := range map[gatewaycache.Cause]bool{gatewaycache.Changed: false, gatewaycache.ExistenceChanged: false, gatewaycache.Readable: true, gatewaycache.Unreadable: true} {
		req := request(string(cause))
		w.Enqueue(gateway.KindSubscription, cause, []types.NamespacedName{req.NamespacedName})
		if to, d := p.begin(req, false); d > 0 != waits || to == fairqueue.ToRepair == waits {
			t.Errorf("%s: it waits %s, for purpose %d", cause, d, to)
		}
	}
}

// Ten a second tell of an outage, and nobody waits for that once it is over.
//
// contract: A4, A10
func TestOutageReportsAreSpaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, q := &Enqueuer{Metrics: metrics.New("test")}, priorityqueue.New[reconcile.Request]("")
		defer q.ShutDown()
		w.register(gateway.KindSubscription, limitedQueue{queue: q, limiter: newRateLimiter(nil), memories: &memories{}})
		all := make([]types.NamespacedName, 100)
		for i := range all {
			all[i].Name = strconv.Itoa(i)
		}
		takes := func(cause gatewaycache.Cause, n int, want time.Duration) {
			t.Helper()
			began := time.Now()
			w.Enqueue(gateway.KindSubscription, cause, all)
			for range n {
				req, _ := q.Get()
				q.Done(req)
			}
			if got := time.Since(began); got != want {
				t.Errorf("%s: %d came within %s, want %s", cause, n, got, want)
			}
		}
		takes(gatewaycache.Unreadable, 11, time.Second)
		takes(gatewaycache.Readable, len(all), 0)
	})
}
