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
	"reflect"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// SkipUnchangedStatus returns a client that skips the status updates of selected objects if they
// change nothing. The runtime updates status in every reconcile, so an idle provider would keep
// writing to the API server.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/reconciler.go
func SkipUnchangedStatus(c client.Client, selects func(client.Object) bool) client.Client {
	return skippingClient{Client: c, selects: selects}
}

type skippingClient struct {
	client.Client

	selects func(client.Object) bool
}

// Status returns a status writer that skips updates that change nothing.
func (c skippingClient) Status() client.SubResourceWriter {
	return skippingWriter{SubResourceWriter: c.Client.Status(), client: c}
}

type skippingWriter struct {
	client.SubResourceWriter

	client skippingClient
}

// Update writes the status, unless the cache has the same resource version with the same status.
func (w skippingWriter) Update(ctx context.Context, o client.Object, opts ...client.SubResourceUpdateOption) error {
	if same, err := w.unchanged(ctx, o); err == nil && same {
		return nil
	}
	return w.SubResourceWriter.Update(ctx, o, opts...)
}

func (w skippingWriter) unchanged(ctx context.Context, o client.Object) (bool, error) {
	if !w.client.selects(o) {
		return false, nil
	}
	cached, ok := o.DeepCopyObject().(client.Object)
	if !ok {
		return false, nil
	}
	if err := w.client.Get(ctx, client.ObjectKeyFromObject(o), cached); err != nil {
		return false, err
	}
	if cached.GetUID() != o.GetUID() || cached.GetResourceVersion() != o.GetResourceVersion() {
		return false, nil
	}
	// This update writes only status, so changes to the rest of o in memory do not matter.
	return SameStatus(cached, o), nil
}

// SameStatus reports whether writing next's status would change nothing. It gives next's unchanged conditions
// their stored times.
func SameStatus(stored, next runtime.Object) bool {
	was, is := StatusOf(stored), StatusOf(next)
	if !was.IsValid() || !is.IsValid() {
		return false
	}
	keepTransitionTimes(conditionsOf(was), conditionsOf(is))
	return equality.Semantic.DeepEqual(was.Interface(), is.Interface())
}

// keepTransitionTimes gives each condition that is as it was its stored time. A condition that one
// step of a reconcile sets and a later step sets back would otherwise be written at every poll.
func keepTransitionTimes(stored, next []xpv2.Condition) {
	for i := range next {
		if j := slices.IndexFunc(stored, next[i].Equal); j >= 0 {
			next[i].LastTransitionTime = stored[j].LastTransitionTime
		}
	}
}

func conditionsOf(status reflect.Value) []xpv2.Condition {
	field := status.FieldByName("Conditions")
	if !field.IsValid() {
		return nil
	}
	conditions, _ := reflect.TypeAssert[[]xpv2.Condition](field)
	return conditions
}

// StatusOf returns the Status field, which every kind of the provider has.
func StatusOf(o runtime.Object) reflect.Value {
	return reflect.Indirect(reflect.ValueOf(o)).FieldByName("Status")
}
