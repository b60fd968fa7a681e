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
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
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

// compareProvidersMemory measures the provider's start with the permission to watch accesses, and without it.
func (m *measurement) compareProvidersMemory() {
	with := m.restartProvider()
	role := m.object("apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: provider-apiplatform-products}")
	m.edit(role, `{"rules":[{"apiGroups":["","access.apiplatform.crossplane.io"],"resources":["namespaces","apiproducts"],"verbs":["get","list","watch"]}]}`)
	without := m.restartProvider()
	m.t.Logf("the provider's peak memory is %.0f MiB, and %.0f MiB if it may not watch accesses", with, without)
	if with > without+10 {
		m.t.Error("the watch of accesses takes over 10 MiB")
	}
}

// restartProvider returns the new process's peak memory in MiB, once it has nothing left to do.
func (m *measurement) restartProvider() float64 {
	before := m.pod(providerName)
	framework.Must(m.t, syscall.Kill(before.PID, syscall.SIGTERM))
	m.eventually("the provider has restarted", func() error {
		if m.pod(providerName).PID == before.PID {
			return errors.New("it has the same process")
		}
		return nil
	})
	lists := emulator.Match{Kind: emulator.Subscriptions, Lists: true}
	earlier := m.gw.Count(lists)
	framework.Eventually(m.t, framework.Wait{Timeout: 5 * patience}, "the new provider has been through a poll", func() error {
		if n := m.gw.Count(lists) - earlier; n < 2 {
			return fmt.Errorf("it has listed the subscriptions %d times", n)
		}
		return nil
	})
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", m.pod(providerName).PID))
	framework.Must(m.t, err)
	var kiB float64
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	_, err = fmt.Sscan(peak, &kiB)
	framework.Must(m.t, err)
	return kiB / 1024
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
