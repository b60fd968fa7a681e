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

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// State is what the shims know about one reconcile. The external client's wrapper fills it.
type State struct {
	// Creating is true if the runtime's next write marks a create as pending.
	Creating bool
	// Created is true if Create succeeded.
	Created bool
	// Deleted is true if Delete left nothing at the gateway, for certain.
	Deleted bool
	// HandedOver is true if Delete has left nothing for Hooks.BeforeRemoval to do.
	HandedOver bool
	// Finalizing is true if the runtime is done with the gateway, and has begun to remove its finalizer.
	Finalizing bool

	// OutlastedEdit is true if a write was repeated, because another client has changed the resource meanwhile.
	OutlastedEdit bool

	// read is the managed resource as the runtime read it, and known as the last read or write returned it.
	read  resource.Managed
	known client.Object
	// inherited is true once a response has shown status.deployed, which the reconcile has neither read nor written.
	inherited bool
}

type stateKey struct{}

// WithState returns the context for one reconcile.
func WithState(ctx context.Context, state *State) context.Context {
	return context.WithValue(ctx, stateKey{}, state)
}

// stateFrom returns the context's State, or a throwaway value if the context has none.
func stateFrom(ctx context.Context) *State {
	if state, ok := ctx.Value(stateKey{}).(*State); ok {
		return state
	}
	return &State{}
}

// NewReconciler returns the runtime's managed reconciler with its shims. Call it with a context
// from WithState. It uses only the manager's client and scheme.
//
// The first four options turn off defaults of the runtime:
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/reconciler.go
func NewReconciler[T resource.ModernManaged](mgr manager.Manager, kind schema.GroupVersionKind, hooks Hooks[T], options ...managed.ReconcilerOption) reconcile.Reconciler {
	kube := mgr.GetClient()
	options = append([]managed.ReconcilerOption{
		// It stops for good after a create whose result was not stored. Our records resolve that.
		managed.WithDeterministicExternalName(true),
		// It repairs no deletion for 30 seconds after a create, even if a read has shown the object.
		managed.WithCreationGracePeriod(0),
		// It copies metadata.name into the external name, which here asks for an import.
		managed.WithInitializers(),
		// It puts a finalizer on each ProviderConfigUsage. That costs writes, and a failed one would hold up a revocation.
		managed.WithProviderConfigUsageCleaner(resource.NewNopProviderConfigUsageCleaner()),
		managed.WithCriticalAnnotationUpdater(&annotationUpdater{client: kube}),
		managed.WithFinalizer(&finalizer[T]{client: kube, beforeRemoval: hooks.BeforeRemoval}),
		managed.WithReconcilerSupportedManagementPolicies(supportedPolicies()),
	}, options...)
	wrapped := runtimeManager{Manager: mgr, client: RuntimeClient[T]{Client: kube, Hooks: hooks}}
	return finishDeletions(managed.NewReconciler(wrapped, resource.ManagedKind(kind), options...))
}

// A runtimeManager overrides a manager's client, which is the only way to give the runtime's reconciler another.
type runtimeManager struct {
	manager.Manager

	client client.Client
}

// GetClient returns the client for the runtime's reconciler.
func (m runtimeManager) GetClient() client.Client { return m.client }
