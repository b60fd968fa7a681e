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
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// A Connector resolves a managed resource's gateway and builds the kind's external client.
type Connector[T resource.ModernManaged] struct {
	environmentBuilder

	kind  *Kind[T]
	usage resource.ModernTracker
}

// Connector returns the kind's Connector.
func (k *Kind[T]) Connector(kube client.Client, cache client.Reader, recorder event.Recorder, usage resource.ModernTracker, o Options) *Connector[T] {
	log := logging.NewNopLogger()
	if o.Logger != nil {
		log = o.Logger.WithValues("kind", k.GroupVersionKind.Kind)
	}
	return &Connector[T]{environmentBuilder: environmentBuilder{kube: kube, cache: cache, recorder: recorder, log: log, options: o}, kind: k, usage: usage}
}

// Connect returns the external client for a managed resource.
func (c *Connector[T]) Connect(ctx context.Context, mg T) (managed.TypedExternalClient[T], error) {
	if meta.WasDeleted(mg) && (stateFrom(ctx).Deleted || !c.kind.MayOwn(mg)) {
		stateFrom(ctx).deletion.postponed = isDeletionPostponed(mg)
		return noopClient[T]{}, nil
	}
	c.prepare(ctx, mg)
	c.addFinalizerIfLeaked(ctx, mg)
	external, policies, err := c.connect(ctx, mg)
	if end := c.endingDespite(ctx, mg, err); end != nil {
		return nil, reportUnlessHeld(ctx, mg, c.closeExcluded(ctx, mg, *end, err))
	}
	if connection.ProblemOf(err) != "" {
		err = Blocked(err)
	}
	if err != nil {
		// Without a connection, the state at the gateway is unknown.
		conditions.Set(mg, conditions.Unknown(err))
		return nil, reportUnlessHeld(ctx, mg, err)
	}
	return &commonExternal[T]{TypedExternalClient: external, connector: c, policies: policies}, nil
}

// prepare gives a resource the facts that are not in its spec: its veto, and its reported leaks.
// Kind.Preview calls it too, so a step that changes what Observe decides belongs here.
func (c *Connector[T]) prepare(ctx context.Context, mg T) {
	c.options.SelfService.AwaitList(ctx, mg)
	stateFrom(ctx).memory = c.kind.memoryOf(mg, c.options)
	stateFrom(ctx).veto = c.kind.judge(ctx, c.options, mg)
	c.kind.recordVeto(ctx, mg)
	c.recordLeaks(ctx, mg)
}

func (c *Connector[T]) connect(ctx context.Context, mg T) (managed.TypedExternalClient[T], managed.ManagementPoliciesChecker, error) {
	if err := c.trackUsage(ctx, mg); err != nil {
		return nil, nil, err
	}
	env, err := c.Environment(ctx, mg)
	if err != nil {
		return nil, nil, err
	}
	if mg.GetCondition(gatewayv1alpha1.TypeApplied).Reason == gatewayv1alpha1.ReasonGatewayChanged {
		// The original gateway may be back, while the cached list is still the other gateway's.
		env.Read = env.Read.Live()
	}
	c.hurryLogin(ctx, mg, &env)
	external, err := c.kind.Client(ctx, mg, env)
	return external, env.Policies, err
}
