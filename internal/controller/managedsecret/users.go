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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpmanaged "github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

var userKinds = rules.KindsThatAre[v1alpha1.SecretUser]()

// awaitBackends delays a new value while a resource that uses the secret has an upstream change that is not
// applied yet. Otherwise a restart of the gateway would send the new value to the old upstream.
func (a *adapter) awaitBackends(ctx context.Context, mg managed, handle string) error {
	for _, kind := range userKinds {
		l := kind.NewList()
		if err := a.Kube.List(ctx, l, client.InNamespace(mg.GetNamespace())); err != nil {
			return errors.Wrap(err, "cannot list the users of the secret")
		}
		for _, item := range l.GetItems() {
			user, ok := item.(v1alpha1.SecretUser)
			if !ok || !a.mayChange(user) {
				continue
			}
			if err := a.awaitBackend(ctx, handle, gateway.Kind(kind.Kind), user); err != nil {
				return err
			}
		}
	}
	return nil
}

// mayChange reports whether a resource has an artifact at this gateway, and a spec that is yet to be applied.
func (a *adapter) mayChange(user v1alpha1.SecretUser) bool {
	at := user.CommonStatus()
	return *at.Deployed && at.Endpoint == a.Target.Endpoint && !meta.WasDeleted(user) &&
		xpmanaged.NewManagementPoliciesResolver(true, user.GetManagementPolicies()).ShouldUpdate() && !isApplied(user)
}

func (a *adapter) awaitBackend(ctx context.Context, handle string, kind gateway.Kind, user v1alpha1.SecretUser) error {
	observed, err := a.Gateway.GetArtifact(ctx, kind, user.CommonStatus().ID)
	if gateway.IsAbsent(err) {
		return nil
	}
	if err != nil {
		return err
	}
	if _, uses := translate.ReadInputs(observed.Metadata.Annotations).Secrets[handle]; !uses ||
		slices.Equal(desiredBackends(user), backends(observed.Spec.Summary())) {
		return nil
	}
	p := rules.Problemf(v1alpha1.ReasonRefused, "%s: the new value waits until the new upstream of %s %q is applied, because the gateway would send the value to the former upstream; see that resource's conditions, and correct or revert its edit",
		valueField, kind, user.GetName())
	scheduling.RetryAtEachPoll(ctx)
	// If the edit needs a correction, the edited resource fails the deployment.
	return p.Passing()
}

// backends returns the URLs that an artifact's credential can be sent to.
func backends(s gateway.Summary) []string {
	urls := []string{s.Upstream.URL, s.Upstream.Ref}
	for _, d := range s.UpstreamDefinitions {
		for _, target := range d.Upstreams {
			urls = append(urls, target.URL)
		}
	}
	return urls
}

// desiredBackends returns the upstream URLs in a resource's spec, in the same order as backends.
func desiredBackends(user v1alpha1.SecretUser) []string {
	upstream, definitions := user.SecretBackends()
	urls := []string{ptr.Deref(upstream.URL, ""), ptr.Deref(upstream.Ref, "")}
	for _, d := range definitions {
		for _, target := range d.Upstreams {
			urls = append(urls, target.URL)
		}
	}
	return urls
}

// retryWithUsers retries a ManagedSecret that awaitBackends has refused as soon as a resource in its
// namespace that can use secrets gets a new status. Until that retry, the new upstream receives the old value.
func retryWithUsers(k *scheduling.Kind[managed], kube client.Reader) {
	reason := func(mg managed) []string { return []string{string(mg.GetCondition(v1alpha1.TypeApplied).Reason)} }
	for _, kind := range userKinds {
		k.Needs = append(k.Needs, kind.GroupVersionKind)
		k.AddWatchByStatus(kind.New(), reason, func(ctx context.Context, user client.Object) []reconcile.Request {
			return k.Select(ctx, kube, func(mg managed) bool {
				return mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonRefused
			}, client.InNamespace(user.GetNamespace()))
		}, scheduling.ReferenceChanged())
	}
}

func isApplied(user resource.Managed) bool {
	applied := user.GetCondition(v1alpha1.TypeApplied)
	return applied.Status == corev1.ConditionTrue && applied.ObservedGeneration == user.GetGeneration()
}
