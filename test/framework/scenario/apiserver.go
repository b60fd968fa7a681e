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

package scenario

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"reflect"
	"sync"
	"sync/atomic"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

func (e *Env) startAPIServer(index func(client.FieldIndexer) error) {
	e.t.Helper()
	s := runtime.NewScheme()
	framework.Must(e.t, apis.AddToScheme(s))
	framework.Must(e.t, corev1.AddToScheme(s))
	objects := newStore(s)
	framework.Must(e.t, index(objects))
	framework.Must(e.t, scheduling.IndexConfigs(e.t.Context(), objects))
	e.tracker = objects.objects
	e.Kube = interceptor.NewClient(objects.client(), interceptor.Funcs{Create: e.create})

	p := e.provider
	p.clock = e.Clock
	p.base = interceptor.NewClient(e.Kube, interceptor.Funcs{
		Get: p.get, Create: p.create, Update: p.update, Patch: p.patch,
		SubResourceUpdate: p.updateStatus, SubResourcePatch: p.patchStatus,
	})
	p.Client = p.base
}

// create fills in the fields that a real API server would, unless the test has set them.
func (e *Env) create(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	if o.GetUID() == "" {
		o.SetUID(types.UID(fmt.Sprintf("bbbbbbbb-0000-4000-8000-%012d", e.uids.Add(1))))
	}
	if o.GetCreationTimestamp().Time.IsZero() {
		o.SetCreationTimestamp(metav1.NewTime(e.Now()))
	}
	o.SetGeneration(max(o.GetGeneration(), 1))
	if mg, ok := o.(resource.ModernManaged); ok && mg.GetProviderConfigReference() == nil {
		mg.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: v1alpha1.ClusterProviderConfigKind, Name: ConfigName})
	}
	return c.Create(ctx, o, opts...)
}

// Add objects to the API server.
func (e *Env) Add(objects ...client.Object) {
	e.t.Helper()
	for _, o := range objects {
		framework.Must(e.t, e.Kube.Create(e.t.Context(), o))
	}
}

// RefuseWrites has the API server refuse the provider's writes to managed resources while the
// condition holds. The condition is called once for each write; nil allows all writes.
func (e *Env) RefuseWrites(while func() bool) {
	e.provider.mu.Lock()
	defer e.provider.mu.Unlock()
	e.provider.refuseManaged = while
}

// RefuseSecretWrites is RefuseWrites for Secrets.
func (e *Env) RefuseSecretWrites(while func() bool) {
	e.provider.mu.Lock()
	defer e.provider.mu.Unlock()
	e.provider.refuseSecrets = while
}

// ServeStale answers the provider's Get of an object with the given copy, as a lagging cache does,
// until the returned function is called. Lists stay current.
func (e *Env) ServeStale(o client.Object) (catchUp func()) {
	key := staleKey{reflect.TypeOf(o), client.ObjectKeyFromObject(o)}
	e.provider.stale.Store(key, o.DeepCopyObject())
	return func() { e.provider.stale.Delete(key) }
}

// Intercept the provider's calls to the API server, until the returned function is called.
func (e *Env) Intercept(f interceptor.Funcs) (stop func()) {
	e.provider.Client = interceptor.NewClient(e.provider.base, f)
	return func() { e.provider.Client = e.provider.base }
}

// RefuseFinalizerRemoval acts as an admission rule that keeps the provider from removing its finalizer.
func (e *Env) RefuseFinalizerRemoval() {
	e.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		if body, _ := p.Data(o); bytes.Contains(body, []byte(`"finalizers":[]`)) {
			return errors.New("an admission rule refuses the patch")
		}
		return c.Patch(ctx, o, p, opts...)
	}})
}

// A providerClient is the API server as the provider sees it. Kinds keep a pointer to it, so that
// a test can replace the embedded client at any time.
type providerClient struct {
	client.Client

	base  client.WithWatch
	clock *Clock
	stale sync.Map

	// These two are for Manager.During and Env.Interrupt.
	reconciling  atomic.Bool
	interruption atomic.Pointer[interruption]

	// statusConflicted is true if the last update of status met a conflict.
	statusConflicted atomic.Bool

	mu                           sync.Mutex
	refuseManaged, refuseSecrets func() bool
}

type staleKey struct {
	typ reflect.Type
	key client.ObjectKey
}

func (p *providerClient) admit(o client.Object) error {
	p.passMoment()
	var refuse func() bool
	p.mu.Lock()
	switch o.(type) {
	case resource.Managed:
		refuse = p.refuseManaged
	case *corev1.Secret:
		refuse = p.refuseSecrets
	}
	p.mu.Unlock()
	if refuse != nil && refuse() {
		return kerrors.NewServiceUnavailable("the API server is down")
	}
	return nil
}

func (p *providerClient) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	stored, _ := p.stale.Load(staleKey{reflect.TypeOf(o), key})
	if stale, ok := stored.(runtime.Object); ok {
		assign(o, stale.DeepCopyObject())
		return nil
	}
	return c.Get(ctx, key, o, opts...)
}

func (p *providerClient) create(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	if err := p.admit(o); err != nil {
		return err
	}
	return c.Create(ctx, o, opts...)
}

func (p *providerClient) update(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
	if err := p.admit(o); err != nil {
		return err
	}
	return c.Update(ctx, o, opts...)
}

func (p *providerClient) patch(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
	if err := p.admit(o); err != nil {
		return err
	}
	body, err := patch.Data(o)
	if err != nil {
		return err
	}
	return c.Patch(ctx, o, client.RawPatch(patch.Type(), p.clock.redate(body)), opts...)
}

func (p *providerClient) updateStatus(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
	if err := p.admit(o); err != nil {
		return err
	}
	err := c.SubResource(sub).Update(ctx, o, opts...)
	p.statusConflicted.Store(kerrors.IsConflict(err))
	return err
}

func (p *providerClient) patchStatus(ctx context.Context, c client.Client, sub string, o client.Object, patch client.Patch, opts ...client.SubResourcePatchOption) error {
	if err := p.admit(o); err != nil {
		return err
	}
	return c.SubResource(sub).Patch(ctx, o, patch, opts...)
}
