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

package irreplaceable

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

func isTokenCheck(s gateway.Subscription) bool {
	return s.Status == gateway.SubscriptionInactive && strings.HasPrefix(s.ApplicationID, translate.TokenCheckPrefix)
}

// manages is false for a resource that only observes, or that is about to leave its credential at the gateway.
func manages(mg v1alpha1.Managed) bool {
	observes := slices.Equal(mg.GetManagementPolicies(), xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
	return *mg.CommonStatus().Deployed && !observes && (!meta.WasDeleted(mg) || withdrawal.DeletesObject(mg))
}

// isEnding reports whether somebody has asked to end a managed credential, whose Secret may then be gone already. An
// import does not count until it has deleted its credential, because it may be renamed, and pass the credential on.
// Nor does a Subscription that is going to leave its subscription.
func isEnding(mg v1alpha1.Managed) bool {
	s, isSubscription := mg.(*v1alpha1.Subscription)
	return meta.WasDeleted(mg) && mg.CommonStatus().Origin != v1alpha1.OriginImported && (!isSubscription || !withdrawal.LeavesSubscription(s))
}

// owners counts the lost credentials that a resource manages, and notes whether the deletion of one has begun.
type owners struct {
	credentials int
	deleted     bool
}

func (o *owners) add(mg v1alpha1.Managed, credentials int) {
	// A value that the provider has sent first is lost only with its Secret, which a namespace may delete seconds before
	// the resource. A key with the user's value may be an import.
	key, isKey := mg.(*v1alpha1.ApiKey)
	lostSecret := mg.CommonStatus().Origin == v1alpha1.OriginCreated || isKey && key.Spec.ForProvider.APIKeySecretRef == nil
	o.credentials, o.deleted = o.credentials+credentials, o.deleted || meta.WasDeleted(mg) || lostSecret
}

func (f Finder) lostSubscriptions(ctx context.Context, listed []gateway.Subscription, resources []v1alpha1.Subscription, ofLost *owners) ([]gateway.Subscription, error) {
	byID, covered := make(map[string]gateway.Subscription, len(listed)), sets.New[string]()
	for _, s := range listed {
		byID[s.ID] = s
	}
	for i := range resources {
		cr, at := &resources[i], &resources[i].Status.AtProvider
		s, exists := byID[at.ID]
		// Another endpoint may lead to the same gateway.
		isHere := at.Endpoint == f.Endpoint || exists && ownerindex.Candidate{ObjectCreatedAt: at.CreationStamp}.HasObserved(s.CreatedAt)
		if !isHere || !manages(cr) {
			continue
		}
		if r := cr.Status.Replacement; r != nil {
			// A rotation has created this subscription, or is about to end it.
			covered.Insert(r.SecondID)
		}
		if !exists {
			continue
		}
		if has, err := f.hasToken(ctx, cr); err != nil {
			return nil, err
		} else if has {
			covered.Insert(at.ID)
		} else {
			ofLost.add(cr, 1)
		}
	}
	return slices.DeleteFunc(slices.Clone(listed), func(s gateway.Subscription) bool { return covered.Has(s.ID) }), nil
}

// hasToken reports whether a Subscription could send its token again, or needs it no more.
func (f Finder) hasToken(ctx context.Context, cr *v1alpha1.Subscription) (bool, error) {
	source, at := secretKey{cr.Namespace, connectionsecret.Name(cr), v1alpha1.DefaultTokenKey}, &cr.Status.AtProvider
	if ref := cr.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
		source.name, source.key = ref.Name, cmp.Or(ref.Key, source.key)
	}
	switch m := f.metadata(ctx, source); {
	case isEnding(cr):
		return true, nil
	case at.SeenToken != nil && at.SeenToken.Check != "":
		// The Secret was edited after an import, and the gateway has not been shown to have the new token.
		return false, nil
	case m != nil && at.Token != nil && *at.Token == v1alpha1.TokenVersion{UID: string(m.UID), Key: source.key, ResourceVersion: m.ResourceVersion}:
		return true, nil
	}
	value, err := f.read(ctx, source)
	return value != "", err
}

func (f Finder) lostKeys(ctx context.Context, listed []gateway.APIKey, resources []v1alpha1.ApiKey, ofLost *owners) ([]gateway.APIKey, error) {
	families, covered := map[string][]gateway.APIKey{}, sets.New[string]()
	for _, k := range listed {
		family := gateway.APIKeyFamily(k.Name)
		families[family] = append(families[family], k)
	}
	for i := range resources {
		cr, at := &resources[i], &resources[i].Status.AtProvider
		own := slices.DeleteFunc(slices.Clone(families[gateway.APIKeyFamily(at.ID)]), func(k gateway.APIKey) bool { return !(gateway.APIKeyID{Name: at.ID}).Covers(k.Name) })
		isHere := at.Endpoint == f.Endpoint || slices.ContainsFunc(own, func(k gateway.APIKey) bool {
			return ownerindex.Candidate{ObjectCreatedAt: at.CreationStamp}.HasObserved(k.CreatedAt)
		})
		if len(own) == 0 || !isHere || !manages(cr) {
			continue
		}
		has, err := f.hasKey(ctx, cr, own)
		if err != nil {
			return nil, err
		}
		if !has {
			ofLost.add(cr, len(own))
			continue
		}
		// The other keys of an ApiKey belong to a rotation, which has created them or is about to end them.
		for _, k := range own {
			covered.Insert(k.Name)
		}
	}
	return slices.DeleteFunc(slices.Clone(listed), func(k gateway.APIKey) bool { return covered.Has(k.Name) }), nil
}

// hasKey reports whether a Secret has the value of one of an ApiKey's keys, or the ApiKey needs it no more.
func (f Finder) hasKey(ctx context.Context, cr *v1alpha1.ApiKey, own []gateway.APIKey) (bool, error) {
	if isEnding(cr) {
		return true, nil
	}
	sources := []secretKey{{cr.Namespace, connectionsecret.Name(cr), v1alpha1.DefaultAPIKeyKey}}
	sent := slices.ContainsFunc(own, func(k gateway.APIKey) bool { return translate.ReadAPIKeyRecord(&k).Owner != "" })
	if ref := cr.Spec.ForProvider.APIKeySecretRef; ref != nil {
		sources = append(sources, secretKey{cr.Namespace, ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultAPIKeyKey)})
	}
	// The provider publishes each value that it sends. Reading each of those Secrets would delay the end of the calls.
	if m := f.metadata(ctx, sources[0]); sent && m != nil && metav1.IsControlledBy(m, cr) {
		return true, nil
	}
	for _, source := range sources {
		value, err := f.read(ctx, source)
		if err != nil {
			return false, err
		}
		// A value that differs from the one that the provider has sent is an edit, which asks to end the old value.
		if value != "" && sent || slices.ContainsFunc(own, func(k gateway.APIKey) bool { return translate.EndsLikeAPIKey(value, &k) }) {
			return true, nil
		}
	}
	return false, nil
}

// A secretKey names a key of a Secret. The name is empty if a resource has no such Secret.
type secretKey struct{ namespace, name, key string }

// metadata returns the cached metadata of a Secret, or nil.
func (f Finder) metadata(ctx context.Context, s secretKey) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	if s.name == "" || f.Cache.Get(ctx, client.ObjectKey{Namespace: s.namespace, Name: s.name}, m) != nil {
		return nil // The caller reads the Secret instead.
	}
	return m
}

// read returns a credential, or "" if the Secret has none.
func (f Finder) read(ctx context.Context, s secretKey) (gateway.Secret, error) {
	if s.name == "" {
		return "", nil
	}
	secret := &corev1.Secret{}
	if err := f.Kube.Get(ctx, client.ObjectKey{Namespace: s.namespace, Name: s.name}, secret); client.IgnoreNotFound(err) != nil {
		// The cause would name a Secret that may be another tenant's.
		return "", errors.New("cannot read the Secret of a Subscription or ApiKey, whose conditions have the cause")
	}
	value, _ := savedtext.Credential(string(secret.Data[s.key])) // Empty if unusable.
	if savedtext.IsPlaceholder(value) {
		return "", nil
	}
	return gateway.Secret(value), nil
}
