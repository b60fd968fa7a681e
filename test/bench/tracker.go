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

package main

import (
	"context"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A state that a watch can show an object in.
type state string

const (
	stateReady     state = "Ready"
	stateRevoked   state = "revoked"
	stateSuspended state = "spec says INACTIVE"
	stateEdited    state = "edited"
	stateGone      state = "gone"
)

type objectState struct {
	key   string
	state state
}

// A tracker records when a watch first shows a Subscription, ApiKey or RestApi in each state.
type tracker struct {
	cache cache.Cache

	mu    sync.Mutex
	first map[objectState]time.Time
	// conditions explain a timeout.
	conditions map[string]string
	// reasons are those of the latest condition Applied.
	reasons map[string]xpv2.ConditionReason
}

// newTracker watches until the context ends.
func newTracker(ctx context.Context, cfg *rest.Config, scheme *runtime.Scheme) (*tracker, error) {
	c, err := cache.New(cfg, cache.Options{Scheme: scheme, DefaultTransform: cache.TransformStripManagedFields()})
	if err != nil {
		return nil, errors.Wrap(err, "cannot create a cache")
	}
	t := &tracker{cache: c, first: map[objectState]time.Time{}, conditions: map[string]string{}, reasons: map[string]xpv2.ConditionReason{}}
	for _, kind := range []client.Object{&v1alpha1.Subscription{}, &v1alpha1.ApiKey{}, &v1alpha1.RestApi{}} {
		if err := t.watch(ctx, kind); err != nil {
			return nil, err
		}
	}
	go func() {
		// Start returns only when the context ends.
		_ = c.Start(ctx)
	}()
	if !c.WaitForCacheSync(ctx) {
		return nil, errors.New("the watches did not start")
	}
	return t, nil
}

func (t *tracker) watch(ctx context.Context, kind client.Object) error {
	informer, err := t.cache.GetInformer(ctx, kind)
	if err == nil {
		_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
			AddFunc: t.changed, UpdateFunc: func(_, o any) { t.changed(o) }, DeleteFunc: t.deleted,
		})
	}
	return errors.Wrapf(err, "cannot watch %T", kind)
}

func (t *tracker) changed(o any) {
	if u, ok := o.(*unstructured.Unstructured); ok {
		t.operatorChanged(u)
		return
	}
	mg, ok := o.(resource.Managed)
	if !ok {
		return
	}
	key := client.ObjectKeyFromObject(mg).String()
	ready, synced := mg.GetCondition(xpv2.TypeReady), mg.GetCondition(xpv2.TypeSynced)
	if ready.Status == corev1.ConditionTrue {
		t.record(key, stateReady)
	}
	if mg.GetGeneration() > 1 {
		t.record(key, stateEdited)
	}
	if s, ok := o.(*v1alpha1.Subscription); ok {
		if s.Status.AtProvider.Status == gateway.SubscriptionRevoked {
			t.record(key, stateRevoked)
		}
		if desired := s.Spec.ForProvider.Status; desired != nil && *desired == gateway.SubscriptionInactive {
			t.record(key, stateSuspended)
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.reasons[key] = mg.GetCondition(v1alpha1.TypeApplied).Reason
	t.conditions[key] = "Ready: " + string(ready.Reason) + " " + ready.Message + "; Synced: " + string(synced.Reason) + " " + synced.Message
}

func (t *tracker) deleted(o any) {
	if key, err := toolscache.DeletionHandlingMetaNamespaceKeyFunc(o); err == nil {
		t.record(key, stateGone)
	}
}

func (t *tracker) record(key string, s state) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if at := (objectState{key, s}); t.first[at].IsZero() {
		t.first[at] = time.Now()
	}
}

// forget drops the times of all objects.
func (t *tracker) forget() {
	t.mu.Lock()
	defer t.mu.Unlock()
	clear(t.first)
}

// reached returns when an object was first in a state, or the zero time.
func (t *tracker) reached(key string, s state) time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.first[objectState{key, s}]
}

// checkReasons returns an error if an object's condition Applied has another reason now.
func (t *tracker) checkReasons(want map[string]xpv2.ConditionReason) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for key, reason := range want {
		if t.reasons[key] != reason {
			return errors.Errorf("%s reports %q, not %s (%s)", key, t.reasons[key], reason, t.conditions[key])
		}
	}
	return nil
}

func (t *tracker) conditionsOf(key string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.conditions[key]
}
