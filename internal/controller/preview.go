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

package controller

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Preview observes the managed resources of one kind. Its functions take only that kind.
type Preview struct {
	Kind string
	New  func() v1alpha1.Managed
	// Index adds the field indexes that Observe needs.
	Index func(ctx context.Context, indexer client.FieldIndexer) error
	// Secrets returns the names of the Secrets that a resource reads.
	Secrets func(mg v1alpha1.Managed) []string
	Connect func(ctx context.Context, mg v1alpha1.Managed, env scheduling.Environment) (External, ObserveFunc, error)
}

// An External is a controller's client for one reconcile. Its Create, Update and Delete are out of reach.
type External interface {
	Disconnect(ctx context.Context) error
}

// An ObserveFunc calls the Observe of an External.
type ObserveFunc func(ctx context.Context) (managed.ExternalObservation, error)

func previewOf[T v1alpha1.Managed](k *scheduling.Kind[T]) Preview {
	return Preview{
		Kind:  k.GroupVersionKind.Kind,
		New:   func() v1alpha1.Managed { return k.New() },
		Index: k.AddIndexes,
		Secrets: func(mg v1alpha1.Managed) []string {
			if typed, ok := mg.(T); ok && k.Secrets != nil {
				return k.Secrets(typed)
			}
			return nil
		},
		Connect: func(ctx context.Context, mg v1alpha1.Managed, env scheduling.Environment) (External, ObserveFunc, error) {
			typed, _ := mg.(T)
			e, err := k.Client(ctx, typed, env)
			return e, func(ctx context.Context) (managed.ExternalObservation, error) { return e.Observe(ctx, typed) }, err
		},
	}
}
