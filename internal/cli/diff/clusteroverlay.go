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
	"context"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// An overlay is the cluster as it would be after the apply, for the controllers to read. It has
// the manifests and the cluster's managed resources in memory, and discards all writes.
type overlay struct {
	// Client is nil. It stands for the methods that no Observe calls.
	client.Client
	// below has the objects that were not put into the overlay.
	below  client.Reader
	tables map[reflect.Type]toolscache.Indexer
	// pruned has the Secrets and ConfigMaps that are only below, and that the change deletes.
	pruned sets.Set[objectName]
}

// table returns the objects of one kind.
func (o *overlay) table(t reflect.Type) toolscache.Indexer {
	if o.tables[t] == nil {
		o.tables[t] = toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, toolscache.Indexers{})
	}
	return o.tables[t]
}

// IndexField implements client.FieldIndexer.
func (o *overlay) IndexField(_ context.Context, of client.Object, field string, values client.IndexerFunc) error {
	return o.table(reflect.TypeOf(of)).AddIndexers(toolscache.Indexers{field: func(item any) ([]string, error) {
		return values(asObject(item)), nil
	}})
}

// put stores an object, which must not be changed afterwards.
func (o *overlay) put(object client.Object) {
	_ = o.table(reflect.TypeOf(object)).Add(object) // It fails only for a value without metadata.
}

// get returns a stored object of the same kind as of, or nil.
func (o *overlay) get(of client.Object, key client.ObjectKey) client.Object {
	item, _, _ := o.table(reflect.TypeOf(of)).GetByKey(toolscache.NewObjectName(key.Namespace, key.Name).String())
	return asObject(item)
}

func asObject(item any) client.Object {
	object, _ := item.(client.Object)
	return object
}

// Get implements client.Reader.
func (o *overlay) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	if m, ok := into.(*metav1.PartialObjectMetadata); ok && m.Kind == kindSecret {
		s := &corev1.Secret{}
		err := o.Get(ctx, key, s)
		m.ObjectMeta = s.ObjectMeta
		return err
	}
	if found := o.get(into, key); found != nil {
		copyInto(into, found)
		return nil
	}
	if kind := reflect.TypeOf(into).Elem().Name(); o.pruned.Has(objectName{kind, key}) {
		return kerrors.NewNotFound(schema.GroupResource{Resource: kind}, key.Name)
	}
	return o.below.Get(ctx, key, into)
}

// List implements client.Reader for managed resources, with at most one field selector.
func (o *overlay) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	t := o.table(reflect.PointerTo(reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem()))
	where := (&client.ListOptions{}).ApplyOptions(opts)
	var candidates []any
	if where.FieldSelector == nil {
		candidates = t.List()
	} else {
		field := where.FieldSelector.Requirements()[0]
		var err error
		if candidates, err = t.ByIndex(field.Field, field.Value); err != nil {
			return err
		}
	}
	var items []runtime.Object
	for _, item := range candidates {
		object := asObject(item)
		if (where.Namespace == "" || where.Namespace == object.GetNamespace()) && (where.LabelSelector == nil || where.LabelSelector.Matches(labels.Set(object.GetLabels()))) {
			if !ptr.Deref(where.UnsafeDisableDeepCopy, false) {
				object = deepCopy(object)
			}
			items = append(items, object)
		}
	}
	return apimeta.SetList(list, items)
}

// Create discards the object.
func (*overlay) Create(context.Context, client.Object, ...client.CreateOption) error { return nil }

// Patch discards the patch.
func (*overlay) Patch(context.Context, client.Object, client.Patch, ...client.PatchOption) error {
	return nil
}

// Status returns a writer that discards patches.
func (*overlay) Status() client.SubResourceWriter { return discardStatus{} }

type discardStatus struct{ client.SubResourceWriter }

func (discardStatus) Patch(context.Context, client.Object, client.Patch, ...client.SubResourcePatchOption) error {
	return nil
}

func copyInto(into, from client.Object) {
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(from.DeepCopyObject()).Elem())
}

const (
	kindSecret = "Secret"
	// secretsBeforeList is how many Secrets of a namespace are read one by one.
	secretsBeforeList = 50
)

// A readCache reads Secrets, ConfigMaps and provider configs from the cluster, each once. It has no
// managed resources, since the overlay has them all.
type readCache struct {
	// Reader is nil if there is no cluster.
	client.Reader
	reads map[readKey]read
	// secrets counts the reads of Secrets by namespace, and listed has the namespaces whose Secrets are all known.
	secrets map[string]int
	listed  sets.Set[string]
}

type readKey struct {
	of reflect.Type
	client.ObjectKey
}

type read struct {
	object client.Object
	err    error
}

func newReadCache(cluster client.Reader) *readCache {
	return &readCache{Reader: cluster, reads: map[readKey]read{}, secrets: map[string]int{}, listed: sets.New[string]()}
}

// Get implements client.Reader.
func (c *readCache) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	k := readKey{reflect.TypeOf(into), key}
	_, isSecret := into.(*corev1.Secret)
	_, isManaged := into.(managedResource)
	r, known := c.reads[k]
	switch {
	case known:
	case c.Reader == nil, isManaged, isSecret && c.listed.Has(key.Namespace):
		r.err = kerrors.NewNotFound(schema.GroupResource{Resource: k.of.Elem().Name()}, key.Name)
	default:
		r.object = deepCopy(into)
		r.err = c.Reader.Get(ctx, key, r.object)
		if c.reads[k] = r; isSecret {
			c.countSecret(ctx, key.Namespace)
		}
	}
	if r.err == nil {
		copyInto(into, r.object)
	}
	return r.err
}

// countSecret lists the Secrets of a namespace once many of them were needed, if the user may.
func (c *readCache) countSecret(ctx context.Context, namespace string) {
	all := &corev1.SecretList{}
	if c.secrets[namespace]++; c.secrets[namespace] != secretsBeforeList || c.List(ctx, all, client.InNamespace(namespace)) != nil {
		return
	}
	for i := range all.Items {
		s := &all.Items[i]
		c.reads[readKey{reflect.TypeOf(s), client.ObjectKeyFromObject(s)}] = read{object: s}
	}
	c.listed.Insert(namespace)
}

func deepCopy[T client.Object](o T) T {
	copied, _ := o.DeepCopyObject().(T)
	return copied
}
