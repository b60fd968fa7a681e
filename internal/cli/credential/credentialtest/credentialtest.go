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

// Package credentialtest has the cluster on which the commands for credentials are tested.
package credentialtest

import (
	"context"
	"errors"
	"slices"
	"strings"

	xpresource "github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// Cluster returns a cluster in which every token and key has "s3cret" in it.
func Cluster() client.WithWatch {
	partner := subscription("default", "partner")
	partner.Status.AtProvider.Retiring = &v1alpha1.Retiring{}
	partner.Status.Leaks = []v1alpha1.Leak{{SHA256: leak.Fingerprint("s3cret-ended"), State: v1alpha1.LeakRemoved, Matched: true}}

	// It names the Secret of partner, which the provider refuses.
	intruder := subscription("default", "intruder")
	intruder.Spec.WriteConnectionSecretToReference.Name = "partner"

	own := subscription("default", "own")
	own.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: "mine"}

	key := &v1alpha1.ApiKey{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "key", UID: "key"}}
	key.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	key.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "key"}
	key.Status.AtProvider = v1alpha1.ApiKeyObservation{ParentID: "books", CreationStamp: ptr.To(metav1.NowMicro())}

	jukebox, jukeboxAccess := composed("shop", "jukebox", credential.AccessKind, grant.KindAccess)
	player, playerClaim := composed("mobile", "player", credential.ClaimKind, "XAPIAccess")

	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		panic(err)
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithReturnManagedFields().WithObjects(
		partner, connection(partner, "token", "s3cret-current", "previousToken", "s3cret-previous", "apiId", "books"), intruder,
		own, connection(own, "token", "Bearer s3cret:own"),
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "mine"}, Data: map[string][]byte{"token": []byte("\ufeffs3cret-edited\r\n")}},
		key, connection(key, "apiKey", "s3cret-key", "nextApiKey", "s3cret-next"),
		jukebox, jukeboxAccess, connection(jukebox, "token", "s3cret-jukebox"),
		player, playerClaim, connection(player, "token", "s3cret-player"),
	).Build()
}

func subscription(namespace, name string) *v1alpha1.Subscription {
	s := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(name)}}
	s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: name}
	s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	s.Status.AtProvider = v1alpha1.SubscriptionObservation{APIID: "books", SubscriptionPlanName: "Bronze", Status: "ACTIVE"}
	return s
}

func composed(namespace, name string, kind schema.GroupVersionKind, composite string) (*v1alpha1.Subscription, *unstructured.Unstructured) {
	s := subscription(namespace, name+"-x1")
	s.Spec.WriteConnectionSecretToReference.Name = name
	s.Labels = map[string]string{grant.LabelProduct: "music", grant.LabelProductNamespace: "platform"}
	s.Annotations = map[string]string{grant.AnnotationAccess: name, grant.AnnotationPlan: "bronze"}
	s.OwnerReferences = []metav1.OwnerReference{{Kind: composite, Name: name, Controller: ptr.To(true)}}
	access := &unstructured.Unstructured{Object: map[string]any{
		"metadata": map[string]any{"namespace": namespace, "name": name},
		"spec":     map[string]any{"productRef": map[string]any{"namespace": "platform", "name": "music"}},
		"status": map[string]any{
			"api": "v1", "plan": "bronze", "state": "ACTIVE",
			"secret": map[string]any{"name": name}, "subscription": map[string]any{"name": s.Name},
		},
	}}
	access.SetGroupVersionKind(kind)
	return s, access
}

func connection(mg v1alpha1.Managed, pairs ...string) *corev1.Secret {
	s := xpresource.LocalConnectionSecretFor(mg, v1alpha1.SchemeGroupVersion.WithKind(credential.Describe(mg).Kind))
	for i := 0; i+1 < len(pairs); i += 2 {
		s.Data[pairs[i]] = []byte(pairs[i+1])
	}
	return s
}

// A Role reports whether a request is allowed. The namespace is empty for a list of all namespaces.
type Role func(verb, kind, namespace string) bool

// Team may edit the accesses of its namespace, and get its Secrets, Subscriptions and ApiKeys.
func Team(own string) Role {
	return func(verb, kind, namespace string) bool {
		return namespace == own && (kind == grant.KindAccess || verb == "get" && slices.Contains([]string{"Secret", v1alpha1.SubscriptionKind, v1alpha1.ApiKeyKind}, kind))
	}
}

// As returns a client that is refused what the role does not allow.
func As(cluster client.WithWatch, allows Role) client.WithWatch {
	check := func(verb string, o runtime.Object, namespace string, do func() error) error {
		gvk, _ := cluster.GroupVersionKindFor(o)
		if kind := strings.TrimSuffix(gvk.Kind, "List"); !allows(verb, kind, namespace) {
			return kerrors.NewForbidden(schema.GroupResource{Resource: kind}, "", errors.New("no role allows it"))
		}
		return do()
	}
	return interceptor.NewClient(cluster, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			return check("get", o, key.Namespace, func() error { return c.Get(ctx, key, o, opts...) })
		},
		List: func(ctx context.Context, c client.WithWatch, o client.ObjectList, opts ...client.ListOption) error {
			return check("list", o, (&client.ListOptions{}).ApplyOptions(opts).Namespace, func() error { return c.List(ctx, o, opts...) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return check("patch", o, o.GetNamespace(), func() error { return c.Patch(ctx, o, p, opts...) })
		},
	})
}
