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
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// failedList is the error of a reading for all.
func failedList(t *testing.T) error {
	t.Helper()
	down := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(down.Close)
	kube := fakeapi.New(t, &v1alpha1.ClusterProviderConfig{
		ObjectMeta: metav1.ObjectMeta{Name: "default"},
		Spec: v1alpha1.ClusterProviderConfigSpec{
			ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: down.URL},
			Credentials:        v1alpha1.ClusterCredentials{Source: v1alpha1.CredentialsNone},
		},
	})
	pool := connection.NewPool(connection.Options{Live: kube, Cache: kube, Metadata: kube, DriftInterval: time.Minute})
	gw, err := gatewayFor(t.Context(), pool, fakeapi.Subscription())
	if err != nil {
		t.Fatal(err)
	}
	if _, err = gw.ObservePlanID(t.Context(), connection.ReadOptions{}, "Gold"); !gatewaycache.IsShared(err) {
		t.Fatalf("want a list to fail, got %v", err)
	}
	return err
}

// contract: A10
func TestWhichResourcesDelayOutageReports(t *testing.T) {
	failed := failedList(t)
	cases := map[string]struct {
		reason string
		to     fairqueue.Purpose
		synced xpv2.Condition
		passes int
	}{
		"Idle":    {reason: "It would only tell of it.", to: fairqueue.ToResync, synced: xpv2.ReconcileSuccess(), passes: 1},
		"Edited":  {reason: "A revocation may get through although lists fail.", to: fairqueue.ToChange, synced: xpv2.ReconcileSuccess(), passes: 2},
		"Retried": {reason: "And so may one that is sent again.", to: fairqueue.ToResync, synced: xpv2.ReconcileError(failed), passes: 2},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			o := fakeapi.Subscription()
			o.SetConditions(tc.synced.WithObservedGeneration(o.Generation))
			b := newFixture(t, o)
			b.noted = failed
			b.reconcile()
			b.limiter.grant(tc.to, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o)})
			wait := b.reconcile()
			if b.passes != tc.passes {
				t.Errorf("%s\n%d passes, want %d", tc.reason, b.passes, tc.passes)
			}
			b.wait(wait)
			if b.reconcile(); b.passes != tc.passes+1 {
				t.Error("it is held back although it has waited")
			}
		})
	}
}

// contract: A10
func TestOutages(t *testing.T) {
	o, down := &outageSpacer{}, connection.Ref{Name: "down"}
	o.reported(down, start)
	if d := o.wait(connection.Ref{Name: "up"}, start); d != 0 {
		t.Errorf("another configuration waits for %s", d)
	}
	for want := outageSpacing; want <= maxQueueWait; want += outageSpacing {
		if d := o.wait(down, start); d != want {
			t.Fatalf("the next one waits for %s, want %s", d, want)
		}
	}
	for range 1000 {
		if d := o.wait(down, start); !about(d, maxQueueWait, 0.2) {
			t.Fatalf("one of thousands waits for %s, want about %s", d, maxQueueWait)
		}
	}
	if d := o.wait(down, start.Add(2*maxQueueWait)); d != 0 || len(o.m) != 0 {
		t.Errorf("when it is over, one waits for %s and %v is remembered", d, o.m)
	}
}
