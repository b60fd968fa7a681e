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

// Package irreplaceable finds the subscriptions and keys of an artifact that nobody can create again. The gateway
// deletes them together with the artifact, and never returns their values.
//
// A credential can be created again if a resource manages it and a Secret has its value. Only the resource's status
// counts as evidence, because users can write annotations.
package irreplaceable

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// Credentials are subscriptions and keys of one artifact.
type Credentials struct {
	Subscriptions []gateway.Subscription
	Keys          []gateway.APIKey
}

// IsEmpty reports whether there is no credential.
func (c Credentials) IsEmpty() bool { return len(c.Subscriptions)+len(c.Keys) == 0 }

// String counts the credentials in words.
func (c Credentials) String() string {
	var counts []string
	if n := len(c.Subscriptions); n > 0 {
		counts = append(counts, conditions.Count(n, "subscription"))
	}
	if n := len(c.Keys); n > 0 {
		counts = append(counts, conditions.Count(n, "key"))
	}
	return strings.Join(counts, " and ")
}

// List returns the credentials of an artifact that callers may have. A suspended or revoked subscription counts,
// because its token can be made to work again.
func List(ctx context.Context, gw *connection.Gateway, parent gateway.APIKeyParent) (Credentials, error) {
	return Finder{Gateway: gw}.list(ctx, parent)
}

func (f Finder) list(ctx context.Context, parent gateway.APIKeyParent) (c Credentials, err error) {
	if c.Subscriptions, err = f.Subscriptions(ctx, parent); err != nil {
		return c, err
	}
	if c.Subscriptions = slices.DeleteFunc(c.Subscriptions, isTokenCheck); !parent.Kind.HasKeys() {
		return c, nil
	}
	keys, err := f.Gateway.ListAPIKeys(ctx, parent)
	c.Keys = slices.DeleteFunc(translate.WithoutPlaceholders(keys), func(k gateway.APIKey) bool { return k.Held() != "" })
	return c, err
}

// A Finder compares a gateway with the cluster.
type Finder struct {
	// Kube has the indexes from Watch. Cache has the metadata of Secrets.
	Kube, Cache client.Reader
	Gateway     *connection.Gateway
	// Endpoint is the gateway's, as status has it.
	Endpoint string
	Now      time.Time
	// Read lets the deletions of a burst share a list of subscriptions. Optional.
	Read connection.ReadOptions
}

// A Finding says what the deletion of an artifact would destroy.
type Finding struct {
	// Lost are those of All that nobody can create again.
	All, Lost Credentials
	// Managed is true if a resource manages each lost credential, so that the same commit may be deleting them too.
	// Ending is true if it has deleted such a resource, or its Secret.
	Managed, Ending bool
}

// Find compares the credentials of an artifact with their resources.
func (f Finder) Find(ctx context.Context, parent gateway.APIKeyParent) (found Finding, err error) {
	// Read the cluster first. A resource that is deleted together with the artifact could otherwise disappear after
	// the gateway has listed its credential, which would then look unowned.
	subscriptions, keys := &v1alpha1.SubscriptionList{}, &v1alpha1.ApiKeyList{}
	var lists []client.ObjectList
	if parent.Kind.HasKeys() {
		lists = append(lists, keys)
	}
	if parent.Kind.TakesSubscriptions() {
		lists = append(lists, subscriptions)
	}
	for _, l := range lists {
		if err := f.Kube.List(ctx, l, client.MatchingFields{indexOf(parent.Kind): parent.Handle}); err != nil {
			return found, errors.Wrap(err, "cannot list the Subscriptions and ApiKeys")
		}
	}
	if len(subscriptions.Items) > 0 {
		f.Read = f.Read.Live() // A shared list may be older than these resources' subscriptions.
	}
	if found.All, err = f.list(ctx, parent); err != nil {
		return found, err
	}
	var ofSubscriptions, ofKeys owners
	if found.Lost.Subscriptions, err = f.lostSubscriptions(ctx, found.All.Subscriptions, subscriptions.Items, &ofSubscriptions); err != nil {
		return found, err
	}
	unexpired := slices.DeleteFunc(slices.Clone(found.All.Keys), func(k gateway.APIKey) bool { return k.ExpiresAt != nil && !f.Now.Before(*k.ExpiresAt) })
	found.Lost.Keys, err = f.lostKeys(ctx, unexpired, keys.Items, &ofKeys)
	found.Managed = ofSubscriptions.credentials == len(found.Lost.Subscriptions) && ofKeys.credentials == len(found.Lost.Keys)
	found.Ending = ofSubscriptions.deleted || ofKeys.deleted
	return found, err
}
