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

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// A concludingClient calls conclude just before the runtime writes status. The runtime never sets
// status.observedGeneration, and has no hook that sees the condition Synced or a paused resource.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.4.0/pkg/reconciler/managed/reconciler.go
type concludingClient[T resource.ModernManaged] struct {
	client.Client
	conclude func(ctx context.Context, mg T)
}

// Status returns a status writer that concludes first.
func (c concludingClient[T]) Status() client.SubResourceWriter {
	return concludingWriter[T]{SubResourceWriter: c.Client.Status(), conclude: c.conclude}
}

type concludingWriter[T resource.ModernManaged] struct {
	client.SubResourceWriter
	conclude func(ctx context.Context, mg T)
}

// Update concludes, and writes the status.
func (w concludingWriter[T]) Update(ctx context.Context, o client.Object, opts ...client.SubResourceUpdateOption) error {
	if mg, ok := o.(T); ok {
		w.conclude(ctx, mg)
	}
	return w.SubResourceWriter.Update(ctx, o, opts...)
}
