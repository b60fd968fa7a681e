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
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
)

func productNamed(t *testing.T, name, fields string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(`{apiVersion: access.apiplatform.crossplane.io/v1alpha1, kind: APIProduct, metadata: {namespace: platform, name: `+name+`}, `+fields+`}`), o); err != nil {
		t.Fatal(err)
	}
	return o
}

func set(t *testing.T, p *Cache, name, fields string) {
	t.Helper()
	if err := p.SetProduct(productNamed(t, name, fields)); err != nil {
		t.Fatal(err)
	}
}

// Listeners hear of an edit and of an expiry, and not of a status that changes no answer.
func TestOnChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, heard := NewCache(nil, clock.RealClock{}), &atomic.Int64{}
		p.OnChange(func(Key) { heard.Add(1) })
		want := func(n int64, after string) {
			t.Helper()
			if synctest.Wait(); heard.Load() != n {
				t.Errorf("after %s: want %d calls, got %d", after, n, heard.Load())
			}
		}
		spec := `spec: {approvals: [{name: app, expiresAt: "` + time.Now().Add(time.Hour).UTC().Format(time.RFC3339) + `"}]}`
		set(t, p, "books", spec)
		want(1, "the product's arrival")
		set(t, p, "books", spec+`, status: {accessCount: 7}`)
		want(1, "a new count")
		time.Sleep(48 * time.Hour)
		want(2, "the expiry")
		set(t, p, "books", `spec: {}`)
		want(3, "an edit")
	})
}

func TestWaiting(t *testing.T) {
	p := NewCache(nil, clock.RealClock{})
	set(t, p, "books", `spec: {plans: [{name: gold, approval: Manual}]}, status: {waitingCount: 30, waitingSince: "2027-01-01T00:00:00Z"}`)
	set(t, p, "films", `spec: {plans: [{name: bronze}]}`)
	want := []metrics.WaitingRequests{{Namespace: "platform", Product: "books", Count: 30, Oldest: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)}}
	if diff := cmp.Diff(want, slices.Collect(p.Waiting(func(string) bool { return true }))); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

// The XRD may be installed and removed while the provider runs, and neither is an error.
func TestWatchFollowsTheXRD(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, served, events := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme(), productNamed(t, "books", `spec: {}`)), &atomic.Bool{}, watch.NewFake()
		gone := kerrors.NewNotFound(ProductResource().GroupResource(), "")
		c.PrependReactor("list", "*", func(clienttesting.Action) (bool, runtime.Object, error) { return !served.Load(), nil, gone })
		c.PrependWatchReactor("*", func(clienttesting.Action) (bool, watch.Interface, error) {
			if !served.Load() {
				return true, nil, gone
			}
			return true, events, nil
		})
		p, log := NewCache(nil, clock.RealClock{}), funcr.New(func(_, line string) { t.Errorf("logged %s", line) }, funcr.Options{Verbosity: -1})
		run := p.Watch(c, func(_ context.Context, r schema.GroupVersionResource) bool {
			return r == ProductResource() && served.Load()
		}, log)
		go func() {
			if err := run(t.Context()); err != nil {
				t.Error(err)
			}
		}()
		want := func(n int, when string) {
			t.Helper()
			time.Sleep(time.Minute)
			if got := len(p.allProducts()); got != n {
				t.Errorf("%s: want %d products, got %d", when, n, got)
			}
		}
		want(0, "without the XRD")
		served.Store(true)
		want(1, "with the XRD")
		served.Store(false)
		events.Stop()
		want(0, "after its removal")
	})
}
