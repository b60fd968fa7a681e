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

package scheduling

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// A PreviewInput is the cluster, the gateway and the options with which the plugin's diff runs a controller.
type PreviewInput struct {
	// Kube must discard writes.
	Kube    client.Client
	Gateway *connection.Gateway
	Options Options
}

// Preview prepares a resource as Connect does, and returns an external client of which only Observe may be called.
func (k *Kind[T]) Preview(ctx context.Context, mg T, in PreviewInput) (managed.TypedExternalClient[T], error) {
	ctx = withState(ctx, &reconcileState{})
	c := k.Connector(in.Kube, in.Kube, event.NewNopRecorder(), nil, in.Options)
	c.prepare(ctx, mg)
	env := c.environmentAt(ctx, mg, in.Gateway)
	// A preview's lists are only seconds old. Fresh reads would cost a request for each resource.
	env.Read = connection.ReadOptions{Subscriber: env.Read.Subscriber}
	env.Preview = true
	return k.Client(ctx, mg, env)
}
