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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// contract: A19
func TestStatusOutlastsEdits(t *testing.T) {
	edit := func(t *testing.T, api client.Client) {
		t.Helper()
		o := fakeapi.Stored(t, api)
		o.Spec.ForProvider.APIID = new("edited")
		framework.Must(t, api.Update(t.Context(), o))
	}
	otherReplica := func(t *testing.T, api client.Client) {
		t.Helper()
		o := fakeapi.Stored(t, api)
		o.Status.AtProvider.ID = "theirs"
		framework.Must(t, api.Status().Update(t.Context(), o))
	}
	successor := func(t *testing.T, api client.Client) {
		t.Helper()
		framework.Must(t, api.Delete(t.Context(), fakeapi.Stored(t, api)))
		framework.Must(t, api.Create(t.Context(), fakeapi.Subscription(func(o subscription) { o.UID = "another" })))
		edit(t, api)
	}
	type act = func(*testing.T, client.Client)
	for name, tc := range map[string]struct {
		reason    string
		patches   bool
		meanwhile []act
		want      string
	}{
		"Edit":            {reason: "An edit does not cost the status.", meanwhile: []act{edit}, want: "ours"},
		"EditAfterPatch":  {reason: "The reconcile's own patch is no other writer.", patches: true, meanwhile: []act{edit}, want: "ours"},
		"OtherReplica":    {reason: "The other replica's record stays.", meanwhile: []act{otherReplica}, want: "theirs"},
		"EditAndReplica":  {reason: "It stays also if there was an edit.", meanwhile: []act{edit, otherReplica}, want: "theirs"},
		"SameNameCreated": {reason: "Another resource does not get the status.", meanwhile: []act{successor}},
	} {
		t.Run(name, func(t *testing.T) {
			api := fakeapi.New(t, fakeapi.Subscription())
			ctx, kube, o := WithState(t.Context(), &State{}), runtimeClient(OutlastEdits(api)), fakeapi.Subscription()
			framework.Must(t, kube.Get(ctx, client.ObjectKeyFromObject(o), o))
			if tc.patches {
				framework.Must(t, kube.Status().Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"status":{"deployed":true}}`))))
			}
			for _, act := range tc.meanwhile {
				act(t, api)
			}
			spec := fakeapi.Stored(t, api).Spec.ForProvider.APIID

			o.Status.AtProvider.ID = "ours"
			err := kube.Status().Update(ctx, o)
			got := fakeapi.Stored(t, api)
			if got.Status.AtProvider.ID != tc.want || kerrors.IsConflict(err) != (tc.want != "ours") || (got.Spec.ForProvider.APIID == nil) != (spec == nil) {
				t.Errorf("%s The error is %v, and the resource %+v", tc.reason, err, got)
			}
		})
	}
}

// contract: A19
func TestPatchOutlastsOnlyLabels(t *testing.T) {
	annotate := func(key string) func(subscription) {
		return func(o subscription) { o.Annotations = map[string]string{key: "set"} }
	}
	for name, tc := range map[string]struct {
		edit      func(subscription)
		conflicts bool
	}{
		"Label":           {edit: func(o subscription) { o.Labels = map[string]string{"a": "b"} }},
		"OtherAnnotation": {edit: annotate("example.org/synced")},
		"Leak":            {edit: annotate(gatewayv1alpha1.AnnotationLeaked), conflicts: true},
		"Record":          {edit: annotate(gatewayv1alpha1.AnnotationCreateAttempt), conflicts: true},
		"Spec":            {edit: func(o subscription) { o.Generation++ }, conflicts: true},
		"Finalizer":       {edit: func(o subscription) { o.Finalizers = []string{"example.org/hold"} }, conflicts: true},
	} {
		t.Run(name, func(t *testing.T) {
			api := fakeapi.New(t, fakeapi.Subscription())
			ctx, kube, o := WithState(t.Context(), &State{}), runtimeClient(OutlastEdits(api)), fakeapi.Subscription()
			framework.Must(t, kube.Get(ctx, client.ObjectKeyFromObject(o), o))
			edited := fakeapi.Stored(t, api)
			tc.edit(edited)
			framework.Must(t, api.Update(ctx, edited))

			err := persist.AddFinalizer(ctx, kube, o)
			if added := meta.FinalizerExists(fakeapi.Stored(t, api), managed.FinalizerName); kerrors.IsConflict(err) != tc.conflicts || added == tc.conflicts {
				t.Errorf("the error is %v, and the finalizer was added: %t", err, added)
			}
		})
	}
}

// A patch without a resource version must not let the reconcile's stale status overwrite a hand-over.
//
// contract: A14, A19
func TestStatusDoesNotOverwriteAHandOver(t *testing.T) {
	for name, patch := range map[string]func(context.Context, client.Client, client.Object) error{
		"Annotations": func(ctx context.Context, kube client.Client, o client.Object) error {
			return persist.ForceAnnotations(ctx, kube, o)
		},
		"Status": func(ctx context.Context, kube client.Client, o client.Object) error {
			return persist.StoreLeaks(ctx, kube, o, []gatewayv1alpha1.Leak{{SHA256: "a"}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			api := fakeapi.New(t, fakeapi.Subscription())
			ctx, kube, o := WithState(t.Context(), &State{}), runtimeClient(OutlastEdits(api)), fakeapi.Subscription()
			framework.Must(t, kube.Get(ctx, client.ObjectKeyFromObject(o), o))
			handed := fakeapi.Stored(t, api)
			handed.Status.Deployed = true
			framework.Must(t, api.Status().Update(t.Context(), handed))

			framework.Must(t, patch(ctx, kube, o))
			if err := kube.Status().Update(ctx, o); !kerrors.IsConflict(err) || !fakeapi.Stored(t, api).Status.Deployed {
				t.Errorf("the error is %v, and the status %+v", err, fakeapi.Stored(t, api).Status)
			}
		})
	}
}
