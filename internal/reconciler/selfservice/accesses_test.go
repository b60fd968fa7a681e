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

package selfservice

import (
	"context"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/dynamic"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"
)

func claimWith(t *testing.T, fields string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(`{apiVersion: legacy.apiplatform.crossplane.io/v1alpha1, kind: APIAccess, `+fields+`}`), o); err != nil {
		t.Fatal(err)
	}
	o.SetNamespace("shop")
	o.SetName("app")
	o.SetUID("1")
	return o
}

func TestTrimAccessKeepsAllThatCounts(t *testing.T) {
	const deleted = `deletionTimestamp: "2020-01-01T00:00:00Z"`
	for _, fields := range []string{
		`spec: {}`,
		`spec: {suspended: true, expiresAt: "2030-01-01T00:00:00Z", resourceRef: {name: app-x1}}`,
		`metadata: {annotations: {gateway.apiplatform.crossplane.io/leaked: ab, crossplane.io/paused: "true"}}`,
		`metadata: {` + deleted + `}`,
		`metadata: {` + deleted + `, finalizers: [orphan]}`,
	} {
		whole, trimmed := claimWith(t, fields), claimWith(t, fields+`, status: {state: ACTIVE}`)
		if trimAccess(trimmed); accessOf(trimmed) != accessOf(whole) || keyOf(trimmed) != keyOf(whole) || trimmed.Object["status"] != nil {
			t.Errorf("%s is trimmed to %v", fields, trimmed)
		}
	}
}

// Listeners hear of an access and of its expiry, and not of its status.
//
// contract: R17
func TestWatchFollowsAccesses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		claims := AccessResources()[1]
		spec := `spec: {expiresAt: "` + time.Now().Add(time.Hour).UTC().Format(time.RFC3339) + `"}`
		kube := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme(), claimWith(t, spec))
		c, heard := NewCache(nil, clock.RealClock{}), &atomic.Int64{}
		c.OnChange(func(Key) { heard.Add(1) })
		run := c.Watch(kube, func(_ context.Context, r schema.GroupVersionResource) bool { return r == claims }, logr.Discard())
		go func() {
			if err := run(t.Context()); err != nil {
				t.Error(err)
			}
		}()
		want := func(n int64, after string, err error) {
			t.Helper()
			if time.Sleep(time.Minute); heard.Load() != n || err != nil {
				t.Errorf("after %s: want %d calls, got %d and the error %v", after, n, heard.Load(), err)
			}
		}
		want(1, "the list", nil)
		want(1, "a new status", kube.Tracker().Update(claims, claimWith(t, spec+`, status: {state: ACTIVE}`), "shop"))
		time.Sleep(time.Hour)
		want(2, "the expiry", nil)
		want(3, "a suspension", kube.Tracker().Update(claims, claimWith(t, `spec: {suspended: true}`), "shop"))
		want(4, "the deletion", kube.Tracker().Delete(claims, "shop", "app"))
	})
}

// A pagingClient answers lists itself, because the fake client drops their options.
type pagingClient struct {
	*dynamicfake.FakeDynamicClient

	list func(metav1.ListOptions) (*unstructured.UnstructuredList, error)
}

func (c pagingClient) Resource(r schema.GroupVersionResource) dynamic.NamespaceableResourceInterface {
	return pagingResource{NamespaceableResourceInterface: c.FakeDynamicClient.Resource(r), client: c}
}

type pagingResource struct {
	dynamic.NamespaceableResourceInterface

	client pagingClient
}

func (r pagingResource) List(_ context.Context, o metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	return r.client.list(o)
}

// The API server forgets a list between two pages. No access may then be taken for deleted, or stay unknown.
//
// contract: R17
func TestWatchListsInPages(t *testing.T) {
	const total = 2*pageSize + 1
	// One of the handlers waits for a time on the real clock, which is decades away on synctest's.
	handlers := utilruntime.ErrorHandlers
	utilruntime.ErrorHandlers = nil
	t.Cleanup(func() { utilruntime.ErrorHandlers = handlers })
	for name, expires := range map[string]bool{"Whole": false, "Expired": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				kube := pagingClient{FakeDynamicClient: dynamicfake.NewSimpleDynamicClient(runtime.NewScheme())}
				kube.list = func(o metav1.ListOptions) (*unstructured.UnstructuredList, error) {
					page := &unstructured.UnstructuredList{}
					if o.Limit != pageSize || o.ResourceVersion != "" {
						t.Errorf("a request would get all accesses at once: %+v", o)
					}
					first, _ := strconv.Atoi(o.Continue)
					if first > 0 && expires {
						expires = false
						return nil, kerrors.NewResourceExpired("too old")
					}
					for i := first; i < min(first+pageSize, total); i++ {
						claim := claimWith(t, `spec: {suspended: true}`)
						claim.SetName(strconv.Itoa(i))
						page.Items = append(page.Items, *claim)
					}
					if first+pageSize < total {
						page.SetContinue(strconv.Itoa(first + pageSize))
					}
					return page, nil
				}
				c, heard := NewCache(nil, clock.RealClock{}), &atomic.Int64{}
				c.OnChange(func(Key) { heard.Add(1) })
				run := c.Watch(kube, func(_ context.Context, r schema.GroupVersionResource) bool { return r == AccessResources()[1] }, logr.Discard())
				go func() {
					if err := run(t.Context()); err != nil {
						t.Error(err)
					}
				}()
				if time.Sleep(time.Minute); heard.Load() != total {
					t.Errorf("the listeners have heard of %d of %d accesses", heard.Load(), total)
				}
			})
		})
	}
}
