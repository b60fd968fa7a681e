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

package crossplane

import (
	"context"
	"net/http"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
)

// accessToOtherProduct offers a second product, and returns an access to it whose token passes.
func (m *measurement) accessToOtherProduct() *unstructured.Unstructured {
	product := m.object(`
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata: {namespace: platform, name: films}
spec:
  allowedNamespaces: {matchLabels: {api-consumer: "true"}}
  plans: [{name: bronze}]
  apis:
  - name: v1
    forProvider:
      displayName: Films
      version: v1.0
      context: /films
      upstream: {main: {url: "http://films.example.org"}}
      policies: [{name: subscription-validation, version: v1}]
      operations: [{method: GET, path: /titles}]`)
	ask := m.variant(m.example("access/teams/3-access.yaml")[0], "projector", "productRef: {namespace: platform, name: films}")
	m.apply(product, ask)
	m.tokenPasses(ask, true)
	m.calm()
	return ask
}

// deprecate measures a deprecation until all accesses show it, and a team's suspension in another
// product, first alone and then behind the deprecation.
func (m *measurement) deprecate(product *unstructured.Unstructured, asks []*unstructured.Unstructured) {
	other := m.accessToOtherProduct()
	suspend := func() {
		m.edit(other, `{"spec":{"suspended":true}}`)
		m.tokenPasses(other, false)
	}
	m.measure("suspension alone", suspend)
	m.edit(other, `{"spec":{"suspended":false}}`)
	m.tokenPasses(other, true)
	m.calm()

	tenth, all := m.watchDeprecated(asks)
	m.measure("deprecation", func() {
		m.add(product, "/spec/apis/0/deprecation", "{}")
		// The few accesses that watch the product show the deprecation before Crossplane has queued the others.
		<-tenth
		queued := sum(m.fetch(http.DefaultClient, m.core.MetricsURL()), "workqueue_depth", `name="composite/(apiaccesses)`)
		started := time.Now()
		suspend()
		m.t.Logf("suspension behind %.0f queued accesses: %.1f s", queued["apiaccesses"], time.Since(started).Seconds())
		if err := <-all; err != nil {
			m.t.Fatalf("not all accesses show the deprecation: %v", err)
		}
	})
}

// watchDeprecated signals when a tenth of the accesses shows a deprecation, and when all do.
func (m *measurement) watchDeprecated(asks []*unstructured.Unstructured) (tenth <-chan struct{}, all <-chan error) {
	list, left := &unstructured.UnstructuredList{}, sets.New[string]()
	list.SetGroupVersionKind(asks[0].GroupVersionKind())
	if err := m.kube.List(m.t.Context(), list); err != nil {
		m.t.Fatal(err)
	}
	for _, ask := range asks {
		left.Insert(ask.GetName())
	}
	begun, done := make(chan struct{}), make(chan error, 1)
	begin := sync.OnceFunc(func() { close(begun) })
	go func() {
		defer begin()
		ctx, cancel := context.WithTimeout(m.t.Context(), 10*patience)
		defer cancel()
		done <- m.watchUntil(ctx, list, func(ask *unstructured.Unstructured) (bool, error) {
			conditions, err := conditionsOf(ask)
			if conditions.GetCondition("Deprecated").Status == corev1.ConditionTrue {
				left.Delete(ask.GetName())
			}
			if len(left) <= len(asks)*9/10 {
				begin()
			}
			return len(left) == 0, err
		})
	}()
	return begun, done
}
