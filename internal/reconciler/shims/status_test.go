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

package shims

import (
	"context"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

func always(client.Object) bool { return true }

// A status that is there already is not written again, and any other is.
//
// contract: A10
func TestUnchangedStatusIsNotWritten(t *testing.T) {
	ready := func(o *gatewayv1alpha1.Subscription) { o.SetConditions(xpv2.Available()) }
	cases := map[string]struct {
		reason string
		change func(o *gatewayv1alpha1.Subscription)
		writes int
	}{
		"Equal":    {reason: "Nothing changed.", change: func(*gatewayv1alpha1.Subscription) {}},
		"SetAgain": {reason: "A condition that says the same is no change.", change: ready},
		"SetBack": {reason: "A condition that one step changes and another sets back has only a new time.", change: func(o *gatewayv1alpha1.Subscription) {
			later := xpv2.Available()
			later.LastTransitionTime.Time = later.LastTransitionTime.Add(time.Hour)
			o.SetConditions(xpv2.Unavailable(), later)
		}},
		"OnlySpec":     {reason: "A status write does not write spec.", change: func(o *gatewayv1alpha1.Subscription) { o.Spec.ForProvider.APIID = new("x") }},
		"OnlyMetadata": {reason: "Nor metadata.", change: func(o *gatewayv1alpha1.Subscription) { o.Annotations = map[string]string{"a": "b"} }},
		"Condition":    {reason: "Another condition is a change.", change: func(o *gatewayv1alpha1.Subscription) { o.SetConditions(xpv2.Unavailable()) }, writes: 1},
		"Field":        {reason: "So is a field.", change: func(o *gatewayv1alpha1.Subscription) { o.Status.AtProvider.Status = "ACTIVE" }, writes: 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			s := fakeapi.New(t, fakeapi.Subscription(ready))
			c := SkipUnchangedStatus(s, always)
			o := fakeapi.Stored(t, s)
			tc.change(o)
			if err := c.Status().Update(t.Context(), o); err != nil {
				t.Fatal(err)
			}
			if s.Calls["status"] != tc.writes {
				t.Errorf("%s %d writes, want %d", tc.reason, s.Calls["status"], tc.writes)
			}
		})
	}

	t.Run("StaleCache", func(t *testing.T) {
		s := fakeapi.New(t, fakeapi.Subscription(ready))
		cache := fakeapi.Stored(t, s)
		c := SkipUnchangedStatus(stale{s, cache}, always)
		// It was written since, and now is to be what the cache still shows.
		o := fakeapi.Stored(t, s)
		o.SetConditions(xpv2.Unavailable())
		if err := c.Status().Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
		o.Status = *cache.Status.DeepCopy()
		if err := c.Status().Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
		if got := fakeapi.Stored(t, s).GetCondition(xpv2.TypeReady).Status; got != corev1.ConditionTrue || s.Calls["status"] != 2 {
			t.Errorf("Ready is %s after %d writes", got, s.Calls["status"])
		}
	})
	t.Run("NotOurs", func(t *testing.T) {
		s := fakeapi.New(t, fakeapi.Subscription(ready))
		c := SkipUnchangedStatus(s, func(client.Object) bool { return false })
		if err := c.Status().Update(t.Context(), fakeapi.Stored(t, s)); err != nil {
			t.Fatal(err)
		}
		if s.Calls["status"] != 1 {
			t.Errorf("%d writes, want 1: other kinds are none of its business", s.Calls["status"])
		}
	})
}

// stale reads a Subscription as it was.
type stale struct {
	client.Client

	was *gatewayv1alpha1.Subscription
}

func (c stale) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if cr, ok := o.(*gatewayv1alpha1.Subscription); ok {
		c.was.DeepCopyInto(cr)
		return nil
	}
	return c.Client.Get(ctx, key, o, opts...)
}
