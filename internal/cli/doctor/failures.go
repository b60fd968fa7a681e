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

package doctor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// clusterState is the input of the check resources. It needs no gateway.
type clusterState struct {
	failures []failure
	// listed is true if the user may list at least one kind.
	listed bool
	// onlyNamespace is set if the user named no namespace, and may not list all.
	onlyNamespace string
	// unreadable has the kinds that the user may not list.
	unreadable []string
	// unreadGrants has the objects that decide about accesses, and could not be read.
	unreadGrants unread
	// teamGaps say which deletions a user cannot see who may not list Subscriptions and ApiKeys.
	teamGaps []Gap
}

// A scope limits the check to the resources of the gateway that the flags name.
type scope struct {
	// config is the name of a provider config.
	config string
	// isAt recognises the gateway's endpoint, if the gateway was named by --endpoint alone.
	isAt func(endpoint string) bool
}

// readFailures lists the provider's kinds in the namespace of -n, or else in all that the user may list.
func readFailures(ctx context.Context, env *command.Env, in scope, now time.Time) (clusterState, error) {
	reader, err := connect.Cluster(env)
	if err != nil {
		return clusterState{}, err
	}
	state := clusterState{unreadGrants: unread{}}
	granted := newGrants(reader, state.unreadGrants)
	ask := func(mg gatewayv1alpha1.Managed) selfservice.Veto { return granted.veto(ctx, mg) }
	var withdrawn []*unstructured.Unstructured
	accesses := sets.New[credential.Ref]()
	note := func(o *unstructured.Unstructured) {
		if o.GetKind() == grant.KindAccess {
			accesses.Insert(credential.NewRef(o.GroupVersionKind(), o.GetNamespace(), o.GetName()))
			if granted.cache.SetAccess(o); in.includes(o) && hasWithdrawal(o, now) {
				withdrawn = append(withdrawn, o.DeepCopy())
			}
		}
		if !in.includes(o) {
			return
		}
		if f, failing := judge(o, ask, now); failing {
			state.failures = append(state.failures, f)
		}
	}

	// The accesses come first, because their Subscriptions and ApiKeys are judged by them.
	if err := state.list(ctx, env, reader, note, credential.AccessKind, credential.ClaimKind); err != nil {
		return state, err
	}
	err = each(ctx, reader, credential.ClaimKind.GroupVersion().WithKind(grant.KindLegacyAccess), "", func(o *unstructured.Unstructured) {
		if granted.cache.SetAccess(o); in.config == "" && in.isAt == nil {
			state.addUnsyncedClaim(o, env.Namespace, now)
		}
	})
	if err != nil && !kerrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
		return state, fmt.Errorf("cannot list the cluster's resources of kind %s: %w", grant.KindLegacyAccess, err)
	}
	kinds := []schema.GroupVersionKind{v1alpha1.ProviderConfigGroupVersionKind, v1alpha1.ClusterProviderConfigGroupVersionKind}
	for _, kind := range gateway.ManagedKinds() {
		kinds = append(kinds, gatewayv1alpha1.SchemeGroupVersion.WithKind(string(kind)))
	}
	if err := state.list(ctx, env, reader, note, append(kinds, productKind())...); err != nil {
		return state, err
	}

	if state.listed && slices.Contains(state.unreadable, gatewayv1alpha1.SubscriptionKind) {
		team := teamView{reader: reader, in: in, ask: ask, now: now, accesses: accesses, judged: sets.New[client.ObjectKey]()}
		for _, access := range withdrawn {
			team.judged.Insert(client.ObjectKey{Namespace: access.GetNamespace(), Name: credential.Describe(access).ConnectionSecret})
			if f, failing := judgeForTeam(ctx, reader, access, ask, now); failing {
				state.failures = append(state.failures, f)
			}
		}
		team.followSecrets(ctx, connect.Namespace(env), &state)
	}
	return state, nil
}

// list visits the objects of some kinds, and notes the kinds and namespaces that the user may not list.
func (s *clusterState) list(ctx context.Context, env *command.Env, reader client.Reader, visit func(*unstructured.Unstructured), kinds ...schema.GroupVersionKind) error {
	for _, kind := range kinds {
		namespaced := kind != v1alpha1.ClusterProviderConfigGroupVersionKind
		err := each(ctx, reader, kind, env.Namespace, visit)
		if kerrors.IsForbidden(err) && env.Namespace == "" && namespaced {
			if err = each(ctx, reader, kind, connect.Namespace(env), visit); err == nil {
				s.onlyNamespace = connect.Namespace(env)
			}
		}
		switch {
		case err == nil:
			s.listed = true
		case kerrors.IsForbidden(err):
			s.unreadable = append(s.unreadable, labelOf(kind))
		case !meta.IsNoMatchError(err):
			return fmt.Errorf("cannot list the cluster's resources of kind %s: %w", kind.Kind, err)
		}
	}
	return nil
}

func labelOf(kind schema.GroupVersionKind) string {
	if kind == credential.ClaimKind {
		return kind.Kind + " (claim)"
	}
	return kind.Kind
}

// addUnsyncedClaim adds a claim whose composite resource Crossplane cannot reconcile. Crossplane does not
// copy that condition to the claim, and a team may not read it.
func (s *clusterState) addUnsyncedClaim(composite *unstructured.Unstructured, namespace string, now time.Time) {
	f, failing := judge(composite, nil, now)
	if claim, _, _ := unstructured.NestedStringMap(composite.Object, "spec", "claimRef"); claim != nil {
		f.object = Object{Kind: grant.KindAccess, Namespace: claim["namespace"], Name: claim["name"], Claim: true}
	}
	isKnown := func(other failure) bool { return other.object == f.object && other.reason == f.reason }
	if failing && (namespace == "" || namespace == f.object.Namespace) && !slices.ContainsFunc(s.failures, isKnown) {
		s.failures = append(s.failures, f)
	}
}

// each lists page by page, so that a large cluster needs little memory.
func each(ctx context.Context, reader client.Reader, kind schema.GroupVersionKind, namespace string, visit func(*unstructured.Unstructured)) error {
	for next := ""; ; {
		page := &unstructured.UnstructuredList{}
		page.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := reader.List(ctx, page, client.InNamespace(namespace), client.Limit(pageSize), client.Continue(next)); err != nil {
			return err
		}
		for i := range page.Items {
			visit(&page.Items[i])
		}
		if next = page.GetContinue(); next == "" {
			return nil
		}
	}
}

func (s scope) includes(o *unstructured.Unstructured) bool {
	text := func(path ...string) string { v, _, _ := unstructured.NestedString(o.Object, path...); return v }
	switch {
	case s.isAt != nil:
		return s.isAt(text("status", "atProvider", "endpoint"))
	case s.config == "":
		return true
	case o.GroupVersionKind().Group == v1alpha1.Group:
		return o.GetName() == s.config
	case o.GetKind() == grant.KindAccess:
		// An access names no provider config. Its Subscription or ApiKey does.
		return false
	}
	return cmp.Or(text("spec", "providerConfigRef", "name"), connect.DefaultConfig) == s.config
}
