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

package gatewaysecrets

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// All kinds share the list of secrets with ManagedSecret, where a subscriber has one object. So a
// resource subscribes once for each of its secrets, under the name kind/name/slot.

func subscriberOf(kind string, resource types.NamespacedName, slot int) connection.Subscriber {
	resource.Name = fmt.Sprintf("%s/%s/%d", kind, resource.Name, slot)
	return connection.Subscriber{Kind: gateway.KindManagedSecret, Name: resource}
}

// Route returns an enqueue function that passes the change of a secret on to the resources that use it.
func Route(enqueue connection.EnqueueFunc) connection.EnqueueFunc {
	return func(of gateway.Kind, cause gatewaycache.Cause, names []types.NamespacedName) {
		if of != gateway.KindManagedSecret {
			enqueue(of, cause, names)
			return
		}
		byKind := map[gateway.Kind][]types.NamespacedName{}
		for _, name := range names {
			kind := of
			if parts := strings.Split(name.Name, "/"); len(parts) == 3 {
				kind, name.Name = gateway.Kind(parts[0]), parts[1]
			}
			byKind[kind] = append(byKind[kind], name)
		}
		for kind, names := range byKind {
			enqueue(kind, cause, names)
		}
	}
}

// subscribe returns a secret, or nil, and has the resource enqueued when the secret changes.
func (s *Set) subscribe(ctx context.Context, slot int, handle string) (*gateway.ManagedSecret, error) {
	pool, kind, read := s.env.Options.Gateways, s.kind, s.env.Read
	resource := read.Subscriber
	s.env.Memory.WhenGone("secrets", func() { unsubscribe(pool, kind, resource, 0) })

	read.Subscriber = subscriberOf(kind, resource, slot).Name
	observed, err := s.env.Gateway.ObserveManagedSecret(ctx, read, handle)
	if gateway.IsNotFound(err) {
		return nil, nil //nolint:nilnil // Absence is no error here.
	}
	return observed, err
}

func (s *Set) unsubscribeFrom(slot int) {
	unsubscribe(s.env.Options.Gateways, s.kind, s.env.Read.Subscriber, slot)
}

func unsubscribe(pool *connection.Pool, kind string, resource types.NamespacedName, from int) {
	for slot := from; pool.IsSubscribed(subscriberOf(kind, resource, slot)); slot++ {
		pool.Unsubscribe(subscriberOf(kind, resource, slot))
	}
}
