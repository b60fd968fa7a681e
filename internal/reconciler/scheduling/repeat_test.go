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
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

type subscription = *v1alpha1.Subscription

// startKind schedules one resource, whose Secret is "token", with the test's external client.
func startKind(t scenario.TB, mg subscription, external func(scheduling.Environment) managed.TypedExternalClient[subscription]) (*scenario.Harness[subscription], *scenario.Manager) {
	kind := func(client.Client) *scheduling.Kind[subscription] {
		return &scheduling.Kind[subscription]{
			GroupVersionKind: v1alpha1.SubscriptionGroupVersionKind,
			New:              func() subscription { return &v1alpha1.Subscription{} },
			NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionList{} },
			MayOwn:           func(subscription) bool { return true },
			Secrets:          func(subscription) []string { return []string{"token"} },
			Client: func(_ context.Context, _ subscription, env scheduling.Environment) (managed.TypedExternalClient[subscription], error) {
				return external(env), nil
			},
		}
	}
	mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
	h := scenario.New(t, kind, scenario.Options{Unrecorded: true}, mg)
	return h, h.Schedule(scenario.Scheduled(kind))
}

// Every wake-up runs Observe. The refused write is repeated only if something has changed that could cure it.
//
// contract: A3
func TestRepeat(t *testing.T) {
	type world struct {
		*scenario.Manager

		h *scenario.Harness[subscription]
		// found is put into status by Observe, and failure is its error.
		found   string
		failure error
	}
	name := metav1.ObjectMeta{Namespace: "ns", Name: "s"}
	patch := func(field, key string) func(*world) {
		return func(w *world) {
			body := fmt.Appendf(nil, `{"metadata":{%q:{%q:"%d"}}}`, field, key, w.Now().Unix())
			if err := w.Kube.Patch(t.Context(), &v1alpha1.Subscription{ObjectMeta: name}, client.RawPatch(types.MergePatchType, body)); err != nil {
				t.Error(err)
			}
		}
	}
	label := patch("labels", "any")
	secret := func(name string) func(*world) {
		return func(w *world) { w.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: name}}) }
	}
	// The provider learns of an upgrade from the response about any subscription.
	upgrade := func(w *world) {
		w.Gateway.SetGeneration(emulator.InPlace)
		w.Gateway.AddAPI("books")
		_, err := w.Connection().CreateSubscription(t.Context(), gateway.SubscriptionCreate{ExternalRefID: "other", APIID: "books", SubscriptionToken: "token"})
		framework.Must(t, err)
	}
	for title, tc := range map[string]struct {
		change            func(*world)
		observes, repeats bool
	}{
		"Nothing":      {change: func(*world) {}},
		"OwnRecord":    {change: patch("annotations", v1alpha1.AnnotationCreateAttempt)},
		"OtherSecret":  {change: secret("other")},
		"Label":        {change: label, observes: true},
		"Time":         {func(w *world) { w.Advance(10 * time.Minute) }, true, true},
		"Spec":         {func(w *world) { w.h.Edit(&v1alpha1.Subscription{ObjectMeta: name}) }, true, true},
		"ExternalName": {patch("annotations", meta.AnnotationKeyExternalName), true, true},
		"Annotation":   {patch("annotations", "example.org/any"), true, true},
		"Request":      {patch("annotations", meta.AnnotationKeyReconcileRequestedAt), true, true},
		"Secret":       {secret("token"), true, true},
		"Config":       {func(w *world) { w.AcceptGateway() }, true, true},
		"Upgrade":      {upgrade, true, true},
		"NewStatus":    {func(w *world) { w.found = "news"; label(w) }, true, true},
		"Outage":       {func(w *world) { w.failure = errors.New("down"); label(w); w.Step(); w.failure = nil }, true, true},
	} {
		t.Run(title, func(t *testing.T) {
			w, observed, sent := &world{}, false, false
			external := managed.TypedExternalClientFns[subscription]{
				ObserveFn: func(_ context.Context, mg subscription) (managed.ExternalObservation, error) {
					observed, mg.Status.AtProvider.ID = true, w.found
					return managed.ExternalObservation{ResourceExists: true}, w.failure
				},
				UpdateFn: func(context.Context, subscription) (managed.ExternalUpdate, error) {
					sent = true
					return managed.ExternalUpdate{}, scheduling.Blocked(errors.New("refused"))
				},
				DisconnectFn: func(context.Context) error { return nil },
			}
			mg := &v1alpha1.Subscription{ObjectMeta: name}
			w.h, w.Manager = startKind(t, mg, func(scheduling.Environment) managed.TypedExternalClient[subscription] { return external })
			w.WantLongBackoff(mg)
			observed, sent = false, false
			tc.change(w)
			if w.RunOnePoll(); observed != tc.observes || sent != tc.repeats {
				t.Errorf("observed: %t, want %t; sent: %t, want %t", observed, tc.observes, sent, tc.repeats)
			}
		})
	}
}

// An edit starts the back-off again, and nothing announces the Role that ends a denied read of a Secret.
//
// contract: A3
func TestShorterBackoffs(t *testing.T) {
	for name, tc := range map[string]struct {
		problem *rules.Problem
		edited  bool
		want    int
	}{
		"Longest": {problem: rules.Problemf(v1alpha1.ReasonRefused, "no")},
		"Edited":  {problem: rules.Problemf(v1alpha1.ReasonRefused, "no").Final(), edited: true, want: 4},
		"Denied":  {problem: rules.Denied(&secretaccess.DeniedError{}), want: int(time.Minute / secretaccess.RetryInterval)},
	} {
		t.Run(name, func(t *testing.T) {
			mg, tries := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "s"}}, 0
			h, m := startKind(t, mg, func(scheduling.Environment) managed.TypedExternalClient[subscription] {
				return managed.TypedExternalClientFns[subscription]{
					ObserveFn: func(_ context.Context, mg subscription) (managed.ExternalObservation, error) {
						tries++
						return managed.ExternalObservation{}, rules.Report(mg, tc.problem)
					},
					DisconnectFn: func(context.Context) error { return nil },
				}
			})
			if m.Run(400 * time.Second); tc.edited {
				h.Edit(mg)
			}
			tries = 0
			if m.Run(time.Minute); tries != tc.want {
				t.Errorf("%d tries in a minute, want %d", tries, tc.want)
			}
		})
	}
}
