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

package inventory

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const pageSize = 500

// A Cluster holds the managed resources of a cluster. A nil Cluster has none.
type Cluster struct {
	// Resources are those of all gateways.
	Resources []*Resource
	// OnlyNamespace is set if the user may not list all namespaces, so that only this one was read.
	OnlyNamespace string

	gateway *connect.Gateway
	byID    map[objectID][]*Resource
	byName  map[resourceName]*Resource
}

type objectID struct {
	kind gateway.Kind
	id   string
}

type resourceName struct {
	kind            gateway.Kind
	namespace, name string
}

// A Resource is a managed resource, with the fields that the status of every kind has.
type Resource struct {
	v1alpha1.Managed

	Kind gateway.Kind
	// ID of the object that the resource has observed, or "". See KeyID for a key.
	ID       string
	Endpoint string
	// Owns is false for a resource that has no object yet, or only observes one that others may own.
	Owns bool

	stamp *metav1.MicroTime
}

// String names the resource for a message.
func (r *Resource) String() string {
	return fmt.Sprintf("%s %s/%s", r.Kind, r.GetNamespace(), r.GetName())
}

// KeyID returns the ID under which a key is found, since its name is unique only within its parent.
func KeyID(parent gateway.APIKeyParent, name string) string { return parent.Path() + "/" + name }

// ReadCluster lists the managed resources of all kinds that the cluster serves. An error means that
// owners are unknown, and is connect.ErrNoCluster if there is no kubeconfig.
func ReadCluster(ctx context.Context, env *command.Env, gw *connect.Gateway) (*Cluster, error) {
	reader, err := connect.Cluster(env)
	if err != nil {
		return nil, err
	}
	progress := env.Log.Progress("Listing the cluster's managed resources", len(gateway.ManagedKinds()))
	defer progress.End()
	c := &Cluster{gateway: gw, byID: map[objectID][]*Resource{}, byName: map[resourceName]*Resource{}}
	for _, kind := range gateway.ManagedKinds() {
		err := c.list(ctx, reader, kind)
		if kerrors.IsForbidden(err) && kind.IsOptional() && hasNone(ctx, gw, kind) {
			err = nil // A role from before the kind existed is enough for a gateway without such objects.
		}
		if kerrors.IsForbidden(err) && c.OnlyNamespace == "" {
			c.OnlyNamespace = connect.Namespace(env)
			err = c.list(ctx, reader, kind)
		}
		if err != nil && !meta.IsNoMatchError(err) {
			return nil, fmt.Errorf("cannot list the cluster's resources of kind %s: %w", kind, err)
		}
		progress.Step()
	}
	return c, nil
}

func hasNone(ctx context.Context, gw *connect.Gateway, kind gateway.Kind) bool {
	listed, err := gw.ListRouted(ctx, kind)
	return err == nil && len(listed) == 0 || gateway.LacksKind(err)
}

func (c *Cluster) list(ctx context.Context, reader client.Reader, kind gateway.Kind) error {
	for next := ""; ; {
		empty, err := manifest.Scheme().New(v1alpha1.SchemeGroupVersion.WithKind(string(kind) + "List"))
		page, ok := empty.(client.ObjectList)
		if !ok {
			return fmt.Errorf("the kind has no list: %w", err)
		}
		if err := reader.List(ctx, page, client.InNamespace(c.OnlyNamespace), client.Limit(pageSize), client.Continue(next)); err != nil {
			return err
		}
		err = meta.EachListItem(page, func(o runtime.Object) error {
			if mg, ok := o.(v1alpha1.Managed); ok {
				c.add(kind, mg)
			}
			return nil
		})
		if next = page.GetContinue(); err != nil || next == "" {
			return err
		}
	}
}

func (c *Cluster) add(kind gateway.Kind, mg v1alpha1.Managed) {
	// Managed fields are half of an object's memory, and diff needs them only after a server-side apply.
	var kept []metav1.ManagedFieldsEntry
	if all := mg.GetManagedFields(); slices.ContainsFunc(all, func(e metav1.ManagedFieldsEntry) bool { return e.Operation == metav1.ManagedFieldsOperationApply }) {
		kept = slices.DeleteFunc(all, func(e metav1.ManagedFieldsEntry) bool { return e.Subresource != "" })
	}
	mg.SetManagedFields(kept)
	r := Describe(kind, mg)
	c.Resources = append(c.Resources, &r)
	c.byName[resourceName{kind, mg.GetNamespace(), mg.GetName()}] = &r
	c.byID[objectID{kind, r.ID}] = append(c.byID[objectID{kind, r.ID}], &r)
	if s, ok := mg.(*v1alpha1.Subscription); ok && s.Status.Replacement != nil {
		second, id := r, objectID{kind, s.Status.Replacement.SecondID}
		second.stamp = s.Status.Replacement.SecondCreationStamp
		c.byID[id] = append(c.byID[id], &second)
	}
	if cert, ok := mg.(*v1alpha1.Certificate); ok {
		for _, entry := range cert.Status.AtProvider.Entries {
			if id := (objectID{kind, entry.ID}); entry.ID != r.ID {
				c.byID[id] = append(c.byID[id], &r)
			}
		}
	}
	if key, ok := mg.(*v1alpha1.ApiKey); ok {
		for _, k := range []*v1alpha1.SecondAPIKey{key.Status.AtProvider.Pending, key.Status.AtProvider.Retiring} {
			if k != nil {
				second, id := r, objectID{kind, keyOf(key, k.ID)}
				second.stamp = k.CreationStamp
				c.byID[id] = append(c.byID[id], &second)
			}
		}
	}
}

// Describe returns a managed resource with the fields of its status.
func Describe(kind gateway.Kind, mg v1alpha1.Managed) Resource {
	s := mg.CommonStatus()
	r := Resource{Managed: mg, Kind: kind, ID: s.ID, Endpoint: s.Endpoint, stamp: s.CreationStamp, Owns: *s.Deployed}
	if key, ok := mg.(*v1alpha1.ApiKey); ok {
		r.ID = keyOf(key, cmp.Or(key.Status.AtProvider.CurrentID, s.ID))
	}
	return r
}

// keyOf returns the ID of one of an ApiKey's keys.
func keyOf(key *v1alpha1.ApiKey, name string) string {
	at := key.Status.AtProvider
	return KeyID(gateway.APIKeyParent{Kind: gateway.Kind(at.ParentKind), Handle: at.ParentID}, name)
}

// Get returns the resource with a name, or nil.
func (c *Cluster) Get(kind gateway.Kind, namespace, name string) *Resource {
	if c == nil {
		return nil
	}
	return c.byName[resourceName{kind, namespace, name}]
}

// WithID returns the resources whose status shows an ID, at any gateway.
func (c *Cluster) WithID(kind gateway.Kind, id string) []*Resource {
	if c == nil {
		return nil
	}
	return c.byID[objectID{kind, id}]
}

// Observers returns the resources whose status shows an object of the gateway, owners or not. At
// another address of the gateway, such as a port-forward, the object's creation time identifies it.
func (c *Cluster) Observers(kind gateway.Kind, id string, created time.Time) (found []*Resource) {
	if c == nil {
		return nil
	}
	for _, r := range c.byID[objectID{kind, id}] {
		// A certificate has no creation time, but its ID is random.
		if c.gateway.IsAt(r.Endpoint) || kind == gateway.KindCertificate || (ownerindex.Candidate{ObjectCreatedAt: r.stamp}).HasObserved(created) {
			found = append(found, r)
		}
	}
	return found
}

// Owner returns the resource that owns an object of the gateway, or nil. The second subscription of
// a replacement has an owner too, and so has the second key of a rotation.
func (c *Cluster) Owner(kind gateway.Kind, id string, created time.Time) *Resource {
	for _, r := range c.Observers(kind, id, created) {
		if r.Owns {
			return r
		}
	}
	return nil
}
