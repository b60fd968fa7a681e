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

package managedsecret

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpmanaged "github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/artifact"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// awaitBackends keeps a new value back while a user of the secret has a new backend in its spec and
// not at the gateway. The gateway's next restart would send the value to the former backend. An LLM
// proxy is left out, because its backend is the gateway itself.
func (a *adapter) awaitBackends(ctx context.Context, mg managed, handle string) error {
	for _, l := range userLists() {
		if err := a.Kube.List(ctx, l, client.InNamespace(mg.GetNamespace())); err != nil {
			return errors.Wrap(err, "cannot list the users of the secret")
		}
		for _, user := range l.GetItems() {
			if err := a.awaitUser(ctx, handle, user); err != nil {
				return err
			}
		}
	}
	return nil
}

// userLists returns an empty list of each kind that sends a ManagedSecret upstream.
func userLists() []resource.ManagedList {
	return []resource.ManagedList{&v1alpha1.LlmProviderList{}, &v1alpha1.McpList{}, &v1alpha1.AgentList{}}
}

func (a *adapter) awaitUser(ctx context.Context, handle string, user resource.Managed) error {
	switch u := user.(type) {
	case *v1alpha1.LlmProvider:
		desired, err := convert.LLMProvider(u.Status.AtProvider.ID, u.Spec.ForProvider, "", "")
		if err != nil || !a.mayChange(u, u.Status.Deployed, u.Status.AtProvider.ArtifactObservation) {
			return err
		}
		return awaitBackend(ctx, a, handle, u, desired, func(s gateway.LLMProviderSpec) gateway.Upstream { return s.Upstream.Upstream })
	case *v1alpha1.Mcp:
		desired, err := convert.MCP(u.Status.AtProvider.ID, u.Spec.ForProvider, "")
		if err != nil || !a.mayChange(u, u.Status.Deployed, u.Status.AtProvider) {
			return err
		}
		return awaitBackend(ctx, a, handle, u, desired, func(s gateway.MCPSpec) gateway.Upstream { return s.Upstream.Upstream })
	case *v1alpha1.Agent:
		desired, err := convert.Agent(u.Status.AtProvider.ID, u.Spec.ForProvider, "")
		if err != nil || !a.mayChange(u, u.Status.Deployed, u.Status.AtProvider) {
			return err
		}
		return awaitBackend(ctx, a, handle, u, desired, func(s gateway.AgentSpec) gateway.Upstream { return s.Upstream.Upstream })
	}
	return nil
}

// mayChange reports whether a resource has an artifact at this gateway, and a spec that is yet to be applied.
func (a *adapter) mayChange(user resource.Managed, deployed bool, at v1alpha1.ArtifactObservation) bool {
	return deployed && at.Endpoint == a.Target.Endpoint && !meta.WasDeleted(user) &&
		xpmanaged.NewManagementPoliciesResolver(true, user.GetManagementPolicies()).ShouldUpdate() && !isApplied(user)
}

func awaitBackend[S gateway.ArtifactSpec[S]](ctx context.Context, a *adapter, handle string, user client.Object, desired gateway.ArtifactWrite[S], upstream func(S) gateway.Upstream) error {
	calls := gateway.ArtifactsOf[S](a.Gateway.Client)
	observed, err := calls.Get(ctx, desired.Name)
	if gateway.IsAbsent(err) {
		return nil
	}
	if err != nil {
		return err
	}
	if _, uses := convert.ReadInputs(observed.Metadata.Annotations).Secrets[handle]; !uses ||
		slices.Equal(backends(upstream(desired.Spec), desired.Spec.Summary()), backends(upstream(observed.Spec), observed.Spec.Summary())) {
		return nil
	}
	p := rules.Problemf(v1alpha1.ReasonRefused, "%s: the new value waits until the new upstream of %s %q is applied, because the gateway would send the value to the former upstream; see that resource's conditions, and correct or revert its edit",
		valueField, calls.Kind(), user.GetName())
	p.RetryWithin = a.Options.PollInterval
	return p
}

// backends returns the URLs that an artifact's credential can be sent to.
func backends(u gateway.Upstream, s gateway.Summary) []string {
	urls := []string{u.URL, u.Ref}
	for _, d := range s.UpstreamDefinitions {
		for _, target := range d.Upstreams {
			urls = append(urls, target.URL)
		}
	}
	return urls
}

// retryWithUsers retries a refused ManagedSecret as soon as a possible user in its namespace is
// applied. The new upstream gets the former value until then.
func retryWithUsers(k *scheduling.Kind[managed], kube client.Reader) {
	k.Needs = append(k.Needs, v1alpha1.LlmProviderGroupVersionKind, v1alpha1.McpGroupVersionKind, v1alpha1.AgentGroupVersionKind)
	watch := k.Watch
	k.Watch = func(w scheduling.Watches) {
		if watch != nil {
			watch(w)
		}
		for _, user := range []client.Object{&v1alpha1.LlmProvider{}, &v1alpha1.Mcp{}, &v1alpha1.Agent{}} {
			w.Add(user, handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, user client.Object) []reconcile.Request {
				return artifact.Requests(ctx, kube, k, func(mg managed) bool {
					return mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonRefused
				}, client.InNamespace(user.GetNamespace()))
			}))
		}
	}
	k.InputFingerprint = func(ctx context.Context, mg managed) string {
		var pending []string
		for _, l := range userLists() {
			_ = kube.List(ctx, l, client.InNamespace(mg.GetNamespace()), client.UnsafeDisableDeepCopy) // A failed read only costs a retry.
			for _, user := range l.GetItems() {
				if !isApplied(user) {
					pending = append(pending, fmt.Sprint(user.GetUID(), user.GetGeneration()))
				}
			}
		}
		slices.Sort(pending)
		return strings.Join(pending, ",")
	}
}

func isApplied(user resource.Managed) bool {
	applied := user.GetCondition(v1alpha1.TypeApplied)
	return applied.Status == corev1.ConditionTrue && applied.ObservedGeneration == user.GetGeneration()
}
