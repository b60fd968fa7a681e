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
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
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
	if name, key := ownCredential(mg); name != "" && (mg.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue || p.tokenIsApplied(ctx, mg)) {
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

// tokenIsApplied reports whether a Subscription's status names the present version of its token's Secret. The
// gateway then has that token, even if it refuses another part of the spec.
func (p *preview) tokenIsApplied(ctx context.Context, mg managedResource) bool {
	name, key := ownCredential(mg)
	s, ok := mg.(*v1alpha1.Subscription)
	secret := &corev1.Secret{}
	return ok && s.Status.AtProvider.Token != nil && p.cluster.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: name}, secret) == nil &&
		*s.Status.AtProvider.Token == v1alpha1.TokenVersion{UID: string(secret.UID), Key: key, ResourceVersion: secret.ResourceVersion}
}

// unreadKey stands for the value of a resource's key, if no Secret shows that value.
func unreadKey(resource string) uniqueValue { return credentialValue("", "\n"+resource) }

// A token is unique within its API, and a key at the whole gateway, where api is empty.
func credentialValue(api, value string) uniqueValue {
	if api == "" {
		return uniqueValue{string(gateway.KindAPIKey), writeplan.Unique{Field: fieldKeyValue, Value: value}}
	}
	return uniqueValue{string(gateway.KindSubscription), writeplan.Unique{Field: fieldToken, Value: api + "\n" + value}}
}

// sendsCredential reports whether a Subscription or an ApiKey sends a token or key that may be new to the gateway.
func (it *item) sendsCredential() bool {
	return it.plan.Has(writeplan.Create) || slices.ContainsFunc(it.Changes, func(c Change) bool { return c.secret }) ||
		slices.ContainsFunc(it.plan.Steps, func(s writeplan.Step) bool { return s.Reason == writeplan.Unverified })
}

// checkKey notes the value that an ApiKey takes, or gives up.
func (p *preview) checkKey(ctx context.Context, it *item) {
	if it.sendsCredential() {
		p.claimCredential(ctx, it, "")
	} else if it.action() == Delete {
		p.freeCredential(ctx, it, "")
	}
	if key := it.plan.Key; key != nil && key.DeletesFirst {
		for _, u := range it.frees {
			if c := (claim{it.site, u}); p.taken[c] == it.String() {
				delete(p.taken, c)
			}
		}
	}
}

// swappingKeys returns the ApiKeys that wait for each other's values.
func swappingKeys(stage []*item) (swapping []*item) {
	keys := slices.DeleteFunc(slices.Clone(stage), func(it *item) bool { return it.plan.Key == nil || !it.plan.Key.MaySwap })
	freedBy, waitsFor := map[claim]*item{}, map[*item]*item{}
	for _, it := range keys {
		for _, u := range it.frees {
			freedBy[claim{it.site, u}] = it
		}
	}
	for _, it := range keys {
		for _, u := range it.unique {
			waitsFor[it] = cmp.Or(waitsFor[it], freedBy[claim{it.site, u}])
		}
	}
	for _, it := range keys {
		next := waitsFor[it]
		for i := 0; i < len(keys) && next != nil && next != it; i++ {
			next = waitsFor[next]
		}
		if next == it {
			swapping = append(swapping, it)
		}
	}
	return swapping
}

// claimCredential is for a write that sends a token or a key. The gateway shows neither, so a value is
// known to be taken only from a Secret that the user may read, or from the digest in a key's record.
func (p *preview) claimCredential(ctx context.Context, it *item, api string) {
	name, key := ownCredential(it.mg)
	if value := credentialIn(ctx, p.overlay, it.Namespace, name, key); value != "" {
		p.readCredentials(ctx, it, api)
		u := credentialValue(api, value)
		if c := (claim{it.site, u}); it.plan.Has(writeplan.Create) && p.taken[c] == it.String() {
			// A restored status says that the resource has the value, but the gateway has lost it.
			delete(p.taken, c)
		}
		it.unique = append(it.unique, u)
		for c, record := range p.unread {
			if c.site == it.site && api == "" && record.IsOf(gateway.Secret(value)) {
				it.unique = append(it.unique, c.uniqueValue)
			}
		}
		for _, other := range p.mayHave[claim{it.site, u}] {
			if other != it.String() && p.taken[claim{it.site, u}] == "" {
				it.doubt.write = true
				it.note(other + " names the same " + u.Field + " but is not applied, so the gateway may refuse the value as taken")
			}
		}
	}
	p.freeCredential(ctx, it, api)
}

// freeCredential is for a write that ends the stored resource's token or key.
func (p *preview) freeCredential(ctx context.Context, it *item, api string) {
	if it.stored == nil || it.plan.Has(writeplan.Create) {
		return
	}
	if value := p.appliedCredential(ctx, it.stored); value != "" {
		it.frees = append(it.frees, credentialValue(api, value))
	} else if api == "" {
		it.frees = append(it.frees, unreadKey(it.String()))
	}
}

func (p *preview) readCredentials(ctx context.Context, it *item, api string) {
	scope := claim{it.site, credentialValue(api, "")}
	if p.stored == nil || p.listed[scope] {
		return
	}
	p.listed[scope] = true
	// A key must be unique at the gateway, and a token only among those of its API.
	others := p.stored.Resources
	if it.Kind == v1alpha1.SubscriptionKind {
		others = p.storedByAPI[gateway.ParseAPIName(api)]
	}
	for _, r := range others {
		if string(r.Kind) == it.Kind && r.Owns && !p.deleted.Has(managedName(it.Kind, r)) && it.site.has(r) {
			p.readCredential(ctx, it, r, api)
		}
	}
}

// readCredential records the token or key that the gateway has of a stored resource.
func (p *preview) readCredential(ctx context.Context, it *item, r *inventory.Resource, api string) {
	if api != "" && r.GetCondition(v1alpha1.TypeApplied).Status != corev1.ConditionTrue {
		// Status keeps the ID of a subscription that was deleted with its API.
		if _, err := it.connection.GetSubscription(ctx, r.CommonStatus().ID); gateway.IsNotFound(err) {
			return
		}
	}
	name, key := ownCredential(r.Managed)
	if value := p.appliedCredential(ctx, r.Managed); value != "" {
		p.taken[claim{it.site, credentialValue(api, value)}] = r.String()
		return
	} else if name == "" {
		return
	}
	if k, ok := r.Managed.(*v1alpha1.ApiKey); ok {
		if record, err := recordOfKey(ctx, it.connection.Client, k.Status.AtProvider); err == nil || gateway.ReasonOf(err) == gateway.ReasonMissingDependency {
			c := claim{it.site, unreadKey(r.String())}
			p.taken[c], p.unread[c] = r.String(), record
			return
		}
	}
	c := claim{it.site, credentialValue(api, credentialIn(ctx, p.cluster, r.GetNamespace(), name, key))}
	p.mayHave[c] = append(p.mayHave[c], r.String())
}

// recordOfKey returns the record that the provider has stored with a key. It is zero if the gateway lacks the key.
func recordOfKey(ctx context.Context, gw *gateway.Client, at v1alpha1.ApiKeyObservation) (translate.APIKeyRecord, error) {
	keys, err := gw.ListAPIKeys(ctx, gateway.APIKeyParent{Kind: gateway.Kind(at.ParentKind), Handle: at.ParentID})
	for i := range keys {
		if keys[i].Name == cmp.Or(at.CurrentID, at.ID) {
			return translate.ReadAPIKeyRecord(&keys[i]), nil
		}
	}
	return translate.APIKeyRecord{}, err
}
