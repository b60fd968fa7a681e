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

package kubestore

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

const (
	// indexHandle finds RestApis by their handle.
	indexHandle = "records.handle"
	// indexInvokes finds the Subscriptions with spec.invocation by the handle of their API.
	indexInvokes = "records.invokes"
)

// handleOf also knows the handle of a RestApi that has lost its status.
func handleOf(o client.Object) string {
	if api, ok := o.(*v1alpha1.RestApi); ok {
		return cmp.Or(api.Status.AtProvider.ID, meta.GetExternalName(api), api.GetName())
	}
	return ""
}

// IndexHandles adds the index that Invocation reads.
func IndexHandles(ctx context.Context, indexer client.FieldIndexer) error {
	return errors.Wrap(indexer.IndexField(ctx, &v1alpha1.RestApi{}, indexHandle, func(o client.Object) []string {
		return []string{handleOf(o)}
	}), "cannot index RestApis by handle")
}

// WatchInvocations reconciles the Subscriptions for which a RestApi changes the result of Invocation. The watch
// of references is not enough, because apiId can name the API of another namespace.
func WatchInvocations(k *scheduling.Kind[*v1alpha1.Subscription], kube client.Reader) {
	keys := func(cr *v1alpha1.Subscription) []string {
		if cr.Spec.Invocation == nil {
			return nil
		}
		return []string{translate.APINameInStatus(cr)}
	}
	rules.AddIndex(k, indexInvokes, keys)
	k.AddWatchByStatus(&v1alpha1.RestApi{}, keys, func(ctx context.Context, api client.Object) []reconcile.Request {
		return k.Find(ctx, kube, indexInvokes, handleOf(api))
	}, predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool { return invocationsOf(e.ObjectOld) != invocationsOf(e.ObjectNew) },
		DeleteFunc: func(event.DeleteEvent) bool { return false },
	})
}

func invocationsOf(o client.Object) translate.Invocations {
	if api, ok := o.(*v1alpha1.RestApi); ok {
		return translate.InvocationsOf(api)
	}
	return translate.Invocations{}
}

// Invocation returns the path and header to publish for an API. It reads the cached RestApi, so it costs no
// request, and returns spec.invocation as it is for an API that has no RestApi.
func (w Writer) Invocation(ctx context.Context, handle string) translate.ServedInvocation {
	asked := w.CR.Spec.Invocation
	if asked == nil {
		return translate.ServedInvocation{}
	}
	l := &v1alpha1.RestApiList{}
	if err := w.Kube.List(ctx, l, WithHandle(handle), client.UnsafeDisableDeepCopy); err != nil {
		// A failed read must not hold up a new token.
		return translate.ServedInvocation{Invocation: *asked, PathUnproven: true, HeaderUnproven: true}
	}
	result := translate.ServedInvocation{Invocation: *asked}
	for i := range l.Items {
		api := &l.Items[i]
		at, neighbour := api.Status.AtProvider, api.GetNamespace() == w.CR.GetNamespace()
		if at.Endpoint == w.Target.Endpoint && (api.Status.Deployed || neighbour) {
			return translate.InvocationAt(api, *asked)
		}
		// After a restore or a rebuild, the Subscription may be reconciled before its RestApi has a status.
		if b, _ := record.ReadBaseline(api); at.ID == "" && (neighbour || b != nil && b.Endpoint == w.Target.Endpoint) {
			result = translate.InvocationAt(api, *asked)
		}
	}
	return result
}

// addInvocation adds the keys that say how to call the API to the details for a Secret, which may be nil.
func (w Writer) addInvocation(ctx context.Context, was *corev1.Secret, details map[string][]byte) {
	has := func(key string) bool { return was != nil && len(was.Data[key]) > 0 }
	if b, _ := LoadBaseline(w.CR); b != nil && b.Endpoint != w.Target.Endpoint && has(KeyToken) {
		// Consumers stay at the former gateway until this one has the subscription.
		delete(details, KeyURL)
		return
	}
	if w.CR.Spec.Invocation == nil || len(details[KeyAPIID]) == 0 {
		return
	}
	i := w.Invocation(ctx, string(details[KeyAPIID]))
	if !i.PathUnproven || !has(KeyAPIURL) {
		details[KeyAPIURL] = []byte(connectionsecret.APIURL(w.Gateway.InvocationURL(), i.Path))
	}
	if !i.HeaderUnproven || !has(KeyHeader) {
		details[KeyHeader] = []byte(i.Header)
	}
}

// WithHandle selects the RestApis that have a handle, or ask for it.
func WithHandle(handle string) client.MatchingFields {
	return client.MatchingFields{indexHandle: handle}
}
