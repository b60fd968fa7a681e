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
	"errors"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

func ptr[T any](v T) *T { return &v }

func tracksSubscriptions(o client.Object) bool {
	_, ok := o.(*gatewayv1alpha1.Subscription)
	return ok
}

// A write is remembered until it is shown, by whatever way it went; one that
// failed is not.
//
// contract: S11
func TestWrites(t *testing.T) {
	ways := map[string]func(ctx context.Context, c client.Client, o *gatewayv1alpha1.Subscription) error{
		"Patch": func(ctx context.Context, c client.Client, o *gatewayv1alpha1.Subscription) error {
			return persist.PatchMetadata(ctx, c, o, map[string]any{"annotations": map[string]string{"a": "b"}})
		},
		"Status": func(ctx context.Context, c client.Client, o *gatewayv1alpha1.Subscription) error {
			o.Status.AtProvider.ID = "id"
			return c.Status().Update(ctx, o)
		},
	}
	for name, write := range ways {
		t.Run(name, func(t *testing.T) {
			s, w := fakeapi.New(t, fakeapi.Subscription()), &Writes{}
			c := &trackingClient{Client: s, writes: w, absent: &InactiveKinds{}, tracks: tracksSubscriptions}
			before := fakeapi.Stored(t, s)
			if w.Lag(before) != 0 {
				t.Error("nothing was written, and something is waited for")
			}
			if err := write(t.Context(), c, fakeapi.Stored(t, s)); err != nil {
				t.Fatal(err)
			}
			var lags []time.Duration
			for range 7 {
				lags = append(lags, w.Lag(before)/time.Millisecond)
			}
			if diff := cmp.Diff([]time.Duration{20, 40, 80, 160, 320, 640, 640}, lags); diff != "" {
				t.Errorf("a cache that does not show the write is asked again later each time: -want ms, +got ms:\n%s", diff)
			}
			if other := fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.UID, o.ResourceVersion = "other", "1" }); w.Lag(other) != 0 {
				t.Error("another object is waited for")
			}
			after := fakeapi.Stored(t, s)
			if w.Lag(after) != 0 || w.Lag(before) != 0 {
				t.Error("once it was shown, it is waited for no more")
			}

			s.Err = errors.New("down")
			if err := write(t.Context(), c, fakeapi.Stored(t, s)); err == nil && name != "Status" {
				t.Fatal("no error")
			}
			if w.Lag(before) != 0 {
				t.Error("a write that failed is waited for")
			}
			s.Err = nil
			w.record(after)
			w.Forget("uid")
			if w.Lag(before) != 0 {
				t.Error("what was forgotten is waited for")
			}
		})
	}
	for name, tc := range map[string]struct {
		reason  string
		finally []string
		gone    bool
	}{
		"Gone":  {reason: "Whatever version the cache still shows, the object is not there.", gone: true},
		"Held":  {reason: "Somebody else's finalizer keeps it.", finally: []string{"theirs"}},
		"Alive": {reason: "Nobody deletes it."},
	} {
		t.Run(name, func(t *testing.T) {
			s, w := fakeapi.New(t, fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) {
				o.Finalizers = append([]string{managed.FinalizerName}, tc.finally...)
			})), &Writes{}
			if name != "Alive" {
				if err := s.Delete(t.Context(), fakeapi.Stored(t, s)); err != nil {
					t.Fatal(err)
				}
			}
			shown := fakeapi.Stored(t, s)
			c := &trackingClient{Client: s, writes: w, absent: &InactiveKinds{}, tracks: tracksSubscriptions}
			if err := persist.PatchMetadata(t.Context(), c, fakeapi.Stored(t, s), map[string]any{"finalizers": tc.finally}); err != nil {
				t.Fatal(err)
			}
			newer := shown.DeepCopy()
			newer.ResourceVersion = "1000000"
			if waits := w.Lag(newer) > 0; waits != tc.gone {
				t.Errorf("%s\nwaited for: %t, want %t", tc.reason, waits, tc.gone)
			}
			w.Forget(shown.UID)
			if w.Lag(shown) != 0 {
				t.Error("what was forgotten is waited for")
			}
		})
	}
	t.Run("Unreadable", func(t *testing.T) {
		w := &Writes{}
		w.record(fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.ResourceVersion = "opaque" }))
		if w.Lag(fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.ResourceVersion = "5" })) != 0 {
			t.Error("a version that cannot be compared is waited for, for ever")
		}
		w.record(fakeapi.Subscription())
		if w.Lag(fakeapi.Subscription()) != 0 {
			t.Error("a write without a version is waited for")
		}
	})
}
