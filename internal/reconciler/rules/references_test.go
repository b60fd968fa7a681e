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

package rules

import (
	"context"
	"slices"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

func planReference() Reference[*v1alpha1.Subscription] {
	return Reference[*v1alpha1.Subscription]{
		GroupVersionKind: v1alpha1.SubscriptionPlanGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.SubscriptionPlan{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.SubscriptionPlanList{} },
		NameOrSelector: func(mg *v1alpha1.Subscription) (*v1alpha1.Reference, *v1alpha1.Selector) {
			return mg.Spec.ForProvider.SubscriptionPlanIDRef, mg.Spec.ForProvider.SubscriptionPlanIDSelector
		},
	}
}

func gold() map[string]string { return map[string]string{"tier": "gold"} }

// metadata is that of a resource in the namespace "team", with an optional controller.
func metadata(name string, controller types.UID) metav1.ObjectMeta {
	m := metav1.ObjectMeta{Namespace: "team", Name: name}
	if controller != "" {
		m.OwnerReferences = []metav1.OwnerReference{{UID: controller, Controller: new(true), Name: "x", Kind: "X", APIVersion: "v1"}}
	}
	return m
}

// goldPlan returns a plan with the labels of gold.
func goldPlan(name string, controller types.UID) client.Object {
	p := &v1alpha1.SubscriptionPlan{ObjectMeta: metadata(name, controller)}
	p.SetLabels(gold())
	return p
}

func unlabelled(o client.Object) client.Object {
	o.SetLabels(nil)
	return o
}

func deleted(o client.Object) client.Object {
	o.SetFinalizers([]string{"example.org/waits"})
	o.SetDeletionTimestamp(new(metav1.Now()))
	return o
}

func inOtherNamespace(o client.Object) client.Object {
	o.SetNamespace("other")
	return o
}

func referrer(m metav1.ObjectMeta, ref *v1alpha1.Reference, selector *v1alpha1.Selector) *v1alpha1.Subscription {
	mg := &v1alpha1.Subscription{ObjectMeta: m}
	mg.Spec.ForProvider.SubscriptionPlanIDRef, mg.Spec.ForProvider.SubscriptionPlanIDSelector = ref, selector
	return mg
}

// cacheOf returns a client that lists in descending order, as a cache promises no order.
func cacheOf(t *testing.T, objects ...client.Object) client.WithWatch {
	t.Helper()
	s := runtime.NewScheme()
	if err := apis.AddToScheme(s); err != nil {
		t.Fatal(err)
	}
	r := planReference()
	return fake.NewClientBuilder().WithScheme(s).WithObjects(objects...).
		WithIndex(&v1alpha1.Subscription{}, r.index(), func(o client.Object) []string { return r.indexKeys(o.(*v1alpha1.Subscription)) }).
		WithInterceptorFuncs(interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
			err := c.List(ctx, l, opts...)
			if plans, ok := l.(*v1alpha1.SubscriptionPlanList); ok {
				slices.Reverse(plans.Items)
			}
			return err
		}}).Build()
}

func referringKind() *scheduling.Kind[*v1alpha1.Subscription] {
	return &scheduling.Kind[*v1alpha1.Subscription]{
		New:     func() *v1alpha1.Subscription { return &v1alpha1.Subscription{} },
		NewList: func() resource.ManagedList { return &v1alpha1.SubscriptionList{} },
	}
}

// contract: S25
func TestResolve(t *testing.T) {
	type args struct {
		controller   types.UID
		ref          *v1alpha1.Reference
		selector     *v1alpha1.Selector
		plans        []client.Object
		chosenBefore string
	}
	byLabel, byController := &v1alpha1.Selector{MatchLabels: gold()}, &v1alpha1.Selector{MatchControllerRef: new(true)}
	cases := map[string]struct {
		reason string
		args   args
		want   string
	}{
		"Neither": {
			reason: "A spec with neither field refers to no resource.",
			args:   args{plans: []client.Object{goldPlan("a", "")}},
		},
		"Name": {
			reason: "A name takes precedence over the selector and its earlier choice.",
			args:   args{ref: &v1alpha1.Reference{Name: "b"}, selector: byController, plans: []client.Object{goldPlan("a", ""), goldPlan("b", "")}, chosenBefore: "a"},
			want:   "b",
		},
		"NameMissing": {
			reason: "A name that the namespace lacks is no error, and the selector does not replace it.",
			args:   args{ref: &v1alpha1.Reference{Name: "b"}, selector: byLabel, plans: []client.Object{goldPlan("a", ""), inOtherNamespace(goldPlan("b", ""))}},
		},
		"NoMatch": {
			reason: "A selector needs the labels and the same namespace.",
			args:   args{selector: byLabel, plans: []client.Object{unlabelled(goldPlan("a", "")), inOtherNamespace(goldPlan("b", ""))}},
		},
		"Lowest": {
			reason: "A selector takes the lowest name.",
			args:   args{selector: byLabel, plans: []client.Object{goldPlan("b", ""), goldPlan("a", ""), goldPlan("c", "")}},
			want:   "a",
		},
		"Kept": {
			reason: "A selector keeps its earlier choice.",
			args:   args{selector: byLabel, plans: []client.Object{goldPlan("b", ""), goldPlan("a", "")}, chosenBefore: "b"},
			want:   "b",
		},
		"LiveFirst": {
			reason: "A deleted resource may still wait for its last user.",
			args:   args{selector: byLabel, plans: []client.Object{deleted(goldPlan("a", "")), goldPlan("b", "")}},
			want:   "b",
		},
		"KeptDeleted": {
			reason: "A present user keeps a deleted resource.",
			args:   args{selector: byLabel, plans: []client.Object{goldPlan("a", ""), deleted(goldPlan("b", ""))}, chosenBefore: "b"},
			want:   "b",
		},
		"KeptGone": {
			reason: "An earlier choice that was deleted is replaced.",
			args:   args{selector: byLabel, plans: []client.Object{goldPlan("b", ""), goldPlan("a", "")}, chosenBefore: "z"},
			want:   "a",
		},
		"KeptUnlabelled": {
			reason: "An earlier choice that no longer matches is replaced.",
			args:   args{selector: byLabel, plans: []client.Object{unlabelled(goldPlan("b", "")), goldPlan("c", "")}, chosenBefore: "b"},
			want:   "c",
		},
		"Composed": {
			reason: "matchControllerRef selects only resources with the same controller.",
			args:   args{controller: "x", selector: byController, plans: []client.Object{goldPlan("a", "y"), goldPlan("b", "x"), goldPlan("c", "")}},
			want:   "b",
		},
		"ComposedKept": {
			reason: "An earlier choice with another controller is replaced.",
			args:   args{controller: "x", selector: byController, plans: []client.Object{goldPlan("a", "y"), goldPlan("b", "x")}, chosenBefore: "a"},
			want:   "b",
		},
		"NotComposed": {
			reason: "Two resources without a controller do not have the same controller.",
			args:   args{selector: byController, plans: []client.Object{goldPlan("a", "")}},
		},
		"ControllerOff": {
			reason: "matchControllerRef false is the same as unset.",
			args:   args{controller: "x", selector: &v1alpha1.Selector{MatchControllerRef: new(false)}, plans: []client.Object{goldPlan("a", "y")}},
			want:   "a",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			mg := referrer(metadata("s", tc.args.controller), tc.args.ref, tc.args.selector)
			plan, err := Resolve(t.Context(), cacheOf(t, tc.args.plans...), planReference(), mg, func(p *v1alpha1.SubscriptionPlan) bool { return p.GetName() == tc.args.chosenBefore })
			if err != nil {
				t.Fatal(err)
			}
			got := ""
			if plan != nil {
				got = plan.GetName()
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s\nResolve(...): -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// A failed read is an error, and must not pass for a resource that does not exist.
func TestResolveWhileReadsFail(t *testing.T) {
	failure := errors.New("the cache is not started")
	kube := interceptor.NewClient(cacheOf(t), interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return failure
		},
		List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error { return failure },
	})
	for _, mg := range []*v1alpha1.Subscription{
		referrer(metadata("names", ""), &v1alpha1.Reference{Name: "a"}, nil),
		referrer(metadata("selects", ""), nil, &v1alpha1.Selector{MatchLabels: gold()}),
	} {
		if _, err := Resolve(t.Context(), kube, planReference(), mg, func(*v1alpha1.SubscriptionPlan) bool { return false }); !errors.Is(err, failure) {
			t.Errorf("%s: want the error of the read, got %v", mg.GetName(), err)
		}
	}
}

// A changed resource enqueues the resources of its namespace that name it or select its labels.
//
// contract: S25
func TestReferrers(t *testing.T) {
	a, selector := &v1alpha1.Reference{Name: "a"}, &v1alpha1.Selector{MatchLabels: gold()}
	kube := cacheOf(t,
		referrer(metadata("names", ""), a, nil),
		referrer(metadata("selects", ""), nil, selector),
		referrer(metadata("names-another", ""), &v1alpha1.Reference{Name: "b"}, selector),
		referrer(metadata("selects-another", ""), nil, &v1alpha1.Selector{MatchLabels: map[string]string{"other": "label"}}),
		referrer(metadata("has-no-plan", ""), nil, nil),
		inOtherNamespace(referrer(metadata("names-elsewhere", ""), a, nil)),
		inOtherNamespace(referrer(metadata("selects-elsewhere", ""), nil, selector)),
	)
	var got []string
	for _, request := range planReference().referrers(t.Context(), kube, referringKind(), goldPlan("a", "")) {
		got = append(got, request.Name)
	}
	if diff := cmp.Diff([]string{"names", "selects"}, got); diff != "" {
		t.Errorf("referrers(...): -want, +got:\n%s", diff)
	}
}
