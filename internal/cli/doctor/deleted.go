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
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// This file shows a team the tokens and keys of its deleted accesses. An access is gone at once, while its
// Subscription or ApiKey stays until the gateway has the deletion. A team may get that resource, but may not list
// it. So only the connection Secret, which stays as long as the resource, still leads there.

// A teamView is what is known before the Secrets are followed.
type teamView struct {
	reader client.Reader
	in     scope
	ask    askVeto
	now    time.Time
	// accesses are those that exist, and judged has the Secrets of those whose withdrawal is judged already.
	accesses sets.Set[credential.Ref]
	judged   sets.Set[client.ObjectKey]
}

// followSecrets adds to a state the writers of a namespace's Secrets whose token or key should have ended.
func (v teamView) followSecrets(ctx context.Context, namespace string, state *clusterState) {
	subject := fmt.Sprintf("whether the tokens and keys of deleted accesses in the namespace %q have ended", namespace)
	writers, err := v.writers(ctx, namespace)
	if err != nil {
		state.teamGaps = append(state.teamGaps, Gap{Subject: subject, Cause: causeOfGap("list the Secrets", err)})
		return
	}
	failed := unread{}
	for _, o := range writers {
		name := objectOf(o)
		switch err := v.reader.Get(ctx, client.ObjectKeyFromObject(o), o); {
		case kerrors.IsNotFound(err):
			// The provider has let the resource go, and Kubernetes has yet to collect the Secret.
		case err != nil:
			cause := causeOfGap("read these resources", err)
			failed[cause] = append(failed[cause], name)
		case v.in.includes(o):
			if v.awaitsCollection(o, state) {
				o.SetDeletionTimestamp(&metav1.Time{Time: v.now}) // Kubernetes is about to delete it.
			}
			if f, failing := judge(o, v.ask, v.now); failing && (f.rank == accessNotEnded || f.reason == reasonUnowned) {
				state.failures = append(state.failures, f)
			}
		}
	}
	for _, cause := range slices.Sorted(maps.Keys(failed)) {
		state.teamGaps = append(state.teamGaps, Gap{Subject: subject, Cause: cause, Objects: failed[cause]})
	}
	state.teamGaps = append(state.teamGaps, Gap{Subject: "a deleted access whose Secret was deleted by hand", Cause: "only that Secret leads to its Subscription or ApiKey"})
}

// writers returns the Subscriptions and ApiKeys that control a Secret, each with only its kind and name.
func (v teamView) writers(ctx context.Context, namespace string) (writers []*unstructured.Unstructured, err error) {
	for next := ""; ; {
		// The Secrets' values are of no use here, so they are not read.
		page := &metav1.PartialObjectMetadataList{}
		page.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("SecretList"))
		if err := v.reader.List(ctx, page, client.InNamespace(namespace), client.Limit(pageSize), client.Continue(next)); err != nil {
			return nil, err
		}
		for i := range page.Items {
			secret := &page.Items[i]
			if ref := metav1.GetControllerOf(secret); isHolder(ref) && !v.judged.Has(client.ObjectKeyFromObject(secret)) {
				o := &unstructured.Unstructured{}
				o.SetGroupVersionKind(gatewayv1alpha1.SchemeGroupVersion.WithKind(ref.Kind))
				o.SetNamespace(namespace)
				o.SetName(ref.Name)
				writers = append(writers, o)
			}
		}
		if next = page.GetContinue(); next == "" {
			return writers, nil
		}
	}
}

func isHolder(ref *metav1.OwnerReference) bool {
	return ref != nil && ref.APIVersion == gatewayv1alpha1.SchemeGroupVersion.String() &&
		(ref.Kind == gatewayv1alpha1.SubscriptionKind || ref.Kind == gatewayv1alpha1.ApiKeyKind)
}

// awaitsCollection reports whether the access that controls a resource is gone, and the resource is not deleted yet.
func (v teamView) awaitsCollection(o *unstructured.Unstructured, state *clusterState) bool {
	access, _, composed := grant.AccessOf(o)
	kind := credential.AccessKind
	if grant.IsOfClaim(o) {
		kind = credential.ClaimKind
	}
	isGone := !slices.Contains(state.unreadable, labelOf(kind)) && !v.accesses.Has(credential.NewRef(kind, access.Namespace, access.Name))
	return composed && isGone && metav1.GetControllerOf(o) != nil && o.GetDeletionTimestamp() == nil
}

func causeOfGap(action string, err error) string {
	if kerrors.IsForbidden(err) {
		return "you may not " + action + "; ask the platform team to run this command"
	}
	return err.Error()
}
