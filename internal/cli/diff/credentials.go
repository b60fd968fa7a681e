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

package diff

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/plan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/savedtext"
)

// The unique values that are credentials, and are never shown.
const (
	fieldToken    = "token for this API"
	fieldKeyValue = "key"
)

// ownCredential returns the Secret and key in which the user supplies a token or an API key.
func ownCredential(mg managedResource) (name, key string) {
	switch mg := mg.(type) {
	case *v1alpha1.Subscription:
		if ref := mg.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
			return ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultTokenKey)
		}
	case *v1alpha1.ApiKey:
		if ref := mg.Spec.ForProvider.APIKeySecretRef; ref != nil {
			return ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultAPIKeyKey)
		}
	}
	return "", ""
}

// credentialIn returns the value under a key of a Secret, or "" if it cannot be read.
func credentialIn(ctx context.Context, kube client.Reader, namespace, name, key string) string {
	s := &corev1.Secret{}
	if name == "" || kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, s) != nil {
		return ""
	}
	value, _ := savedtext.Token(string(s.Data[key]))
	return value
}

// appliedCredential returns the token or key that the gateway has of a stored resource, or "".
func (p *preview) appliedCredential(ctx context.Context, mg managedResource) string {
	if name, key := ownCredential(mg); name != "" && mg.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue {
		return credentialIn(ctx, p.cluster, mg.GetNamespace(), name, key)
	}
	key := v1alpha1.DefaultTokenKey
	if k, ok := mg.(*v1alpha1.ApiKey); ok {
		if k.Status.AtProvider.ID == "" || k.Spec.Suspended {
			return ""
		}
		key = v1alpha1.DefaultAPIKeyKey
	}
	return credentialIn(ctx, p.cluster, mg.GetNamespace(), connectionsecret.Name(mg), key)
}

// A token is unique within its API, and a key at the whole gateway, where api is empty.
func credentialValue(api, value string) uniqueValue {
	if api == "" {
		return uniqueValue{string(gateway.KindAPIKey), plan.Unique{Field: fieldKeyValue, Value: value}}
	}
	return uniqueValue{string(gateway.KindSubscription), plan.Unique{Field: fieldToken, Value: api + "\n" + value}}
}

// sendsCredential reports whether a Subscription or an ApiKey gives the gateway a new token or key.
func (it *item) sendsCredential() bool {
	return it.plan.Has(plan.Create) || slices.ContainsFunc(it.Changes, func(c Change) bool { return c.secret })
}

// checkKey notes the value that an ApiKey takes, or gives up.
func (p *preview) checkKey(ctx context.Context, it *item) {
	if it.sendsCredential() {
		p.claimCredential(ctx, it, "")
	} else if it.Action == Delete {
		p.freeCredential(ctx, it, "")
	}
}

// claimCredential is for a write that sends a token or a key. The gateway shows neither, so only
// those in Secrets that the user may read are known to be taken.
func (p *preview) claimCredential(ctx context.Context, it *item, api string) {
	name, key := ownCredential(it.mg)
	if value := credentialIn(ctx, p.overlay, it.Namespace, name, key); value != "" {
		p.readCredentials(ctx, it, api)
		u := credentialValue(api, value)
		it.unique = append(it.unique, u)
		for _, other := range p.mayHave[claim{it.site, u}] {
			if other != it.String() && p.taken[claim{it.site, u}] == "" {
				it.Action = Unknown
				it.note(other + " names the same " + u.Field + " but is not applied, so the gateway may refuse the value as taken")
			}
		}
	}
	p.freeCredential(ctx, it, api)
}

// freeCredential is for a write that ends the stored resource's token or key.
func (p *preview) freeCredential(ctx context.Context, it *item, api string) {
	if it.stored == nil {
		return
	}
	if value := p.appliedCredential(ctx, it.stored); value != "" {
		it.frees = append(it.frees, credentialValue(api, value))
	}
}

func (p *preview) readCredentials(ctx context.Context, it *item, api string) {
	scope := claim{it.site, credentialValue(api, "")}
	if p.stored == nil || p.listed[scope] {
		return
	}
	p.listed[scope] = true
	for _, r := range p.stored.Resources {
		if s, ok := r.Managed.(*v1alpha1.Subscription); string(r.Kind) != it.Kind || !r.Owns || p.deleted.Has(managedName(it.Kind, r)) || !it.site.has(r) || ok && s.Status.AtProvider.APIID != api {
			continue
		}
		if value := p.appliedCredential(ctx, r.Managed); value != "" {
			p.taken[claim{it.site, credentialValue(api, value)}] = r.String()
		} else if name, key := ownCredential(r.Managed); name != "" {
			c := claim{it.site, credentialValue(api, credentialIn(ctx, p.cluster, r.GetNamespace(), name, key))}
			p.mayHave[c] = append(p.mayHave[c], r.String())
		}
	}
}
