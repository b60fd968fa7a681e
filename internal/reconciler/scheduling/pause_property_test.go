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

package scheduling_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func drawFrom[V any](t *rapid.T, name string, of map[string]V) V {
	return of[rapid.SampledFrom(slices.Sorted(maps.Keys(of))).Draw(t, name)]
}

// A carelessClient sends a write that the gateway always refuses, and does nothing for a pause.
type carelessClient struct {
	exists, statusVaries bool
	// report turns the gateway's error into the client's. If soon is not zero, the client asks for a reconcile after that time.
	report func(error) error
	soon   time.Duration
	// deadline is a fixed time, like the end of an overlap.
	deadline time.Time
}

func (c carelessClient) connect(env scheduling.Environment) managed.TypedExternalClient[subscription] {
	write := func(ctx context.Context) error {
		if c.soon != 0 {
			scheduling.ReconcileAt(ctx, env.Options.Clock.Now().Add(c.soon))
		}
		_, err := env.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{APIID: "absent", SubscriptionToken: "token"})
		return c.report(err)
	}
	return managed.TypedExternalClientFns[subscription]{
		ObserveFn: func(ctx context.Context, mg subscription) (managed.ExternalObservation, error) {
			now := env.Options.Clock.Now()
			mg.SetConditions(xpv2.Available())
			if c.statusVaries {
				mg.Status.AtProvider.ID = now.String()
			}
			if now.Before(c.deadline) {
				scheduling.ReconcileAt(ctx, c.deadline)
			}
			return managed.ExternalObservation{ResourceExists: c.exists || meta.WasDeleted(mg)}, nil
		},
		CreateFn: func(ctx context.Context, _ subscription) (managed.ExternalCreation, error) {
			return managed.ExternalCreation{}, write(ctx)
		},
		UpdateFn: func(ctx context.Context, _ subscription) (managed.ExternalUpdate, error) {
			return managed.ExternalUpdate{}, write(ctx)
		},
		DeleteFn: func(ctx context.Context, _ subscription) (managed.ExternalDelete, error) {
			return managed.ExternalDelete{}, write(ctx)
		},
		DisconnectFn: func(context.Context) error { return nil },
	}
}

// However a client reports a refused write, and whatever wakes its resource, the gateway soon gets that write only
// about once per poll. A deadline is still met, and a change of the spec or of an input still passes at once.
//
// contract: A3
func TestPause(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := carelessClient{
			exists: rapid.Bool().Draw(t, "exists"), statusVaries: rapid.Bool().Draw(t, "status varies"),
			soon: rapid.SampledFrom([]time.Duration{0, -time.Hour, time.Nanosecond, 100 * time.Millisecond, time.Second}).Draw(t, "soon"),
			report: drawFrom(t, "report", map[string]func(error) error{
				"blocked":   scheduling.Blocked,
				"transient": func(err error) error { return err },
				"retry now": func(err error) error { return scheduling.RetryAfter(err, 0) },
				"ignored":   func(error) error { return nil },
			}),
			deadline: scenario.NewClock().Now().Add(time.Duration(rapid.IntRange(310, 370).Draw(t, "deadline")) * time.Second),
		}
		mg := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "s"}}
		h, m := startKind(t, mg, c.connect)
		set := func(field, key string) {
			body := fmt.Appendf(nil, `{"metadata":{%q:{%q:"%d"}}}`, field, key, m.Now().UnixNano())
			if err := m.Kube.Patch(t.Context(), mg, client.RawPatch(types.MergePatchType, body)); err != nil {
				t.Fatal(err)
			}
		}
		// Another controller answers each try, and also writes every few seconds.
		field := rapid.SampledFrom([]string{"", "labels", "annotations"}).Draw(t, "foreign writes")
		meddle := func() {
			if field != "" {
				set(field, "example.org/seen")
			}
		}
		m.Around = func(_ string, _ client.ObjectKey, reconcile func()) {
			before := m.FailedWrites()
			if reconcile(); m.FailedWrites() > before {
				meddle()
			}
		}
		if rapid.Bool().Draw(t, "conflicts") {
			patches := 0
			m.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, kube client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
				if patches++; patches%3 == 0 && m.Now().Before(c.deadline.Add(-time.Minute)) {
					meddle()
				}
				return kube.Patch(ctx, o, p, opts...)
			}})
		} else if rapid.Bool().Draw(t, "webhook") {
			m.StampWrites()
		}
		triesWithin := func(d time.Duration) int {
			before := m.FailedWrites()
			for end := m.Now().Add(d); m.Now().Before(end); meddle() {
				m.Run(min(7*time.Second, end.Sub(m.Now())))
			}
			return m.FailedWrites() - before
		}

		if first, later := triesWithin(scenario.Poll), triesWithin(4*scenario.Poll); first == 0 || first > 12 || later > 6 {
			t.Fatalf("%d tries in the first poll, and %d in the next four", first, later)
		}
		triesWithin(c.deadline.Sub(m.Now()) - 10*time.Millisecond)
		if triesWithin(200*time.Millisecond) == 0 {
			t.Fatal("no try at the deadline")
		}
		drawFrom(t, "change", map[string]func(){
			"spec":     func() { h.Edit(mg) },
			"deletion": func() { h.Delete(mg) },
			"leak":     func() { set("annotations", v1alpha1.AnnotationLeaked) },
			"request":  func() { set("annotations", meta.AnnotationKeyReconcileRequestedAt) },
			"config":   m.AcceptGateway,
			"Secret":   func() { m.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "token"}}) },
		})()
		if now, then := triesWithin(time.Millisecond), triesWithin(scenario.Poll); now != 1 || then > 12 {
			t.Fatalf("%d tries right after the change, and %d in the next poll", now, then)
		}
	})
}
