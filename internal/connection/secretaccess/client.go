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

package secretaccess

import (
	"context"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Reader returns a reader that gets no Secret or ConfigMap outside the scope.
func (s *Scope) Reader(r client.Reader) client.Reader {
	if s == nil {
		return r
	}
	return scopedReader{Reader: r, scope: s}
}

type scopedReader struct {
	client.Reader

	scope *Scope
}

// Get reads an object, unless the scope denies it.
func (r scopedReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if err := r.scope.check(o, key.Namespace); err != nil {
		return err
	}
	err := r.Reader.Get(ctx, key, o, opts...)
	if k, ok := kindOf(o); ok && kerrors.IsForbidden(err) {
		// The API server authorizes a watch only when it starts, so the watch outlives a deleted Role.
		return &DeniedError{Kind: k.name, Namespace: key.Namespace, Listed: true}
	}
	return err
}

// Client returns a client that gets, creates and patches no Secret or ConfigMap outside the scope. The provider's
// client uses no other verbs on them.
func (s *Scope) Client(c client.Client) client.Client {
	if s == nil {
		return c
	}
	return scopedClient{Client: c, scope: s}
}

type scopedClient struct {
	client.Client

	scope *Scope
}

// Get reads an object, unless the scope denies it.
func (c scopedClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	return c.scope.Reader(c.Client).Get(ctx, key, o, opts...)
}

// Create creates an object, unless the scope denies it.
func (c scopedClient) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	if err := c.scope.check(o, o.GetNamespace()); err != nil {
		return err
	}
	return c.Client.Create(ctx, o, opts...)
}

// Patch patches an object, unless the scope denies it.
func (c scopedClient) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	if err := c.scope.check(o, o.GetNamespace()); err != nil {
		return err
	}
	return c.Client.Patch(ctx, o, p, opts...)
}
