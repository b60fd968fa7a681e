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

package apikey_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func TestSuspendedKeyOfAnOpenParent(t *testing.T) {
	k := newKey(func(k key) {
		k.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, IDRef: &v1alpha1.Reference{Name: "api"}}
	})
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "api"}}
	w := startWith(t, scenario.Options{Unrecorded: true}, k, api)
	api.Status.AtProvider = v1alpha1.RestApiObservation{ID: "books", Endpoint: w.Gateway.Endpoint()}
	framework.Must(w.t, w.Kube.Status().Update(t.Context(), api))
	w.Settle(k)
	w.Edit(k, func(k key) { k.Spec.Suspended = true })
	if c := w.Settle(k).GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonSuspended || !strings.Contains(c.Message, "does not ask callers for a key") {
		t.Errorf("Applied is %+v", c)
	}
}

func TestEmptyConnectionSecretName(t *testing.T) {
	const want = "spec.writeConnectionSecretToRef.name is empty"
	writesTo := func(name string) func(key) {
		return func(k key) { k.Spec.WriteConnectionSecretToReference.Name = name }
	}
	t.Run("Generated", func(t *testing.T) {
		k := newKey(writesTo(""))
		w := startWith(t, scenario.Options{Unrecorded: true}, k)
		w.refused(k, 0, v1alpha1.ReasonRefused, want)
		w.Edit(k, writesTo("shop"))
		w.ready(k, 1)
	})
	t.Run("Own", func(t *testing.T) {
		k := newKey(own, writesTo(""))
		w := startWith(t, scenario.Options{Unrecorded: true}, k)
		if c := w.Settle(k).GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonApplied || !strings.Contains(c.Message, want) {
			t.Errorf("Applied is %+v", c)
		}
	})
}
