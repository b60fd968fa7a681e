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

package scenario

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	jsonpatch "github.com/evanphx/json-patch/v5"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// A store answers the frequent calls in place of controller-runtime's fake client, with the same
// results. The fake client converts an object to JSON and back on every read and up to seven times
// on a write, which was most of a scenario's time. A store does so only on a write.
type store struct {
	scheme  *runtime.Scheme
	builder *fake.ClientBuilder
	objects *watchedTracker
	indexes map[indexKey]client.IndexerFunc

	// writing makes a write's check of the resource version and its change one step.
	writing sync.Mutex
}

type indexKey struct {
	kind  schema.GroupVersionKind
	field string
}

// newStore returns an empty store, in which the scheme's managed resources have a status subresource.
func newStore(scheme *runtime.Scheme) *store {
	// The default tracker keeps managed fields, which doubles the time of a test.
	objects := &watchedTracker{ObjectTracker: clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder())}
	b := fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(jsonTracker{objects})
	for _, typ := range scheme.AllKnownTypes() {
		if reflect.PointerTo(typ).Implements(reflect.TypeFor[resource.Managed]()) {
			b.WithStatusSubresource(reflect.New(typ).Interface().(client.Object)) //nolint:forcetypeassert // It is a managed resource.
		}
	}
	return &store{scheme: scheme, builder: b, objects: objects, indexes: map[indexKey]client.IndexerFunc{}}
}

// IndexField adds an index. Call it before client.
func (s *store) IndexField(_ context.Context, of client.Object, field string, extract client.IndexerFunc) error {
	kind, err := apiutil.GVKForObject(of, s.scheme)
	s.indexes[indexKey{kind, field}] = extract
	s.builder.WithIndex(of, field, extract)
	return err
}

func (s *store) client() client.WithWatch {
	return s.builder.WithInterceptorFuncs(interceptor.Funcs{
		Get: s.get, List: s.list, Update: s.update, Patch: s.patch, Delete: s.delete,
		SubResourceUpdate: s.updateStatus, SubResourcePatch: s.patchStatus,
	}).Build()
}

// kindOf returns the kind of a typed object, or of the items of a typed list. It returns false for
// what only the fake client handles.
func (s *store) kindOf(o runtime.Object) (schema.GroupVersionKind, schema.GroupVersionResource, bool) {
	switch o.(type) {
	case runtime.Unstructured, *metav1.PartialObjectMetadata, *metav1.PartialObjectMetadataList:
		return schema.GroupVersionKind{}, schema.GroupVersionResource{}, false
	}
	kind, err := apiutil.GVKForObject(o, s.scheme)
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	plural, _ := meta.UnsafeGuessKindToResource(kind)
	return kind, plural, err == nil
}

func (s *store) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	_, plural, ok := s.kindOf(o)
	if !ok {
		return c.Get(ctx, key, o, opts...)
	}
	stored, err := s.objects.Get(plural, key.Namespace, key.Name)
	if err == nil {
		assign(o, stored)
	}
	return err
}

func (s *store) list(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(opts)
	kind, plural, ok := s.kindOf(l)
	if !ok || o.LabelSelector != nil {
		return c.List(ctx, l, opts...)
	}
	all, err := s.objects.List(plural, kind, o.Namespace)
	if err != nil {
		return err
	}
	items, err := meta.ExtractList(all)
	if err != nil {
		return err
	}
	if o.FieldSelector != nil {
		for _, r := range o.FieldSelector.Requirements() {
			index := s.indexes[indexKey{kind, r.Field}]
			if index == nil || r.Operator == selection.NotEquals {
				return c.List(ctx, l, opts...)
			}
			items = slices.DeleteFunc(items, func(item runtime.Object) bool {
				return !slices.Contains(index(item.(client.Object)), r.Value) //nolint:forcetypeassert // It was stored as one.
			})
		}
	}
	reflect.ValueOf(l).Elem().SetZero()
	return meta.SetList(l, items)
}

func (s *store) update(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if !isManaged(o) || len((&client.UpdateOptions{}).ApplyOptions(opts).DryRun) > 0 {
		return c.Update(ctx, o, opts...)
	}
	return s.replace(o, func(stored client.Object) (client.Object, error) {
		next := copyOf(o)
		statusOf(next).Set(statusOf(stored))
		return next, throughJSON(next)
	})
}

func (s *store) updateStatus(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	given := (&client.SubResourceUpdateOptions{}).ApplyOptions(opts)
	if !isManaged(o) || sub != "status" || len(given.DryRun) > 0 || given.SubResourceBody != nil {
		return c.SubResource(sub).Update(ctx, o, opts...)
	}
	return s.replace(o, func(stored client.Object) (client.Object, error) {
		next := copyOf(stored)
		next.SetResourceVersion(o.GetResourceVersion())
		if reflect.DeepEqual(statusOf(o).Interface(), statusOf(stored).Interface()) {
			return next, nil
		}
		statusOf(next).Set(statusOf(o))
		return next, throughJSON(next)
	})
}

func (s *store) patch(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if !isManaged(o) || patch.Type() != types.MergePatchType || len((&client.PatchOptions{}).ApplyOptions(opts).DryRun) > 0 {
		return c.Patch(ctx, o, patch, opts...)
	}
	changes, err := patch.Data(o)
	if err != nil {
		return err
	}
	return s.replace(o, func(stored client.Object) (client.Object, error) {
		// The patch cannot change the status, which is half of the JSON.
		next := copyOf(stored)
		statusOf(next).SetZero()
		err := merge(next, changes)
		statusOf(next).Set(statusOf(stored))
		return next, err
	})
}

func (s *store) patchStatus(ctx context.Context, c client.Client, sub string, o client.Object, patch client.Patch, opts ...client.SubResourcePatchOption) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	given := (&client.SubResourcePatchOptions{}).ApplyOptions(opts)
	if !isManaged(o) || sub != "status" || patch.Type() != types.MergePatchType || len(given.DryRun) > 0 || given.SubResourceBody != nil {
		return c.SubResource(sub).Patch(ctx, o, patch, opts...)
	}
	changes, err := patch.Data(o)
	if err != nil {
		return err
	}
	return s.replace(o, func(stored client.Object) (client.Object, error) {
		patched, next := copyOf(stored), copyOf(stored)
		err := merge(patched, changes)
		next.SetResourceVersion(patched.GetResourceVersion())
		statusOf(next).Set(statusOf(patched))
		return next, err
	})
}

// merge applies a JSON merge patch. A patch that removes the resource version is unconditional.
func merge(o client.Object, patch []byte) error {
	version := o.GetResourceVersion()
	text, err := json.Marshal(o)
	if err != nil {
		return err
	}
	if text, err = jsonpatch.MergePatch(text, patch); err != nil {
		return err
	}
	reflect.ValueOf(o).Elem().SetZero()
	if err := json.Unmarshal(text, o); err != nil {
		return err
	}
	o.SetResourceVersion(cmp.Or(o.GetResourceVersion(), version))
	// The patch may have added an empty list or map.
	return throughJSON(o)
}

func (s *store) delete(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	return c.Delete(ctx, o, opts...)
}

// replace stores what change makes of a stored managed resource, and copies the result into o.
func (s *store) replace(o client.Object, change func(stored client.Object) (client.Object, error)) error {
	_, plural, _ := s.kindOf(o)
	found, err := s.objects.Get(plural, o.GetNamespace(), o.GetName())
	if err != nil {
		return err
	}
	stored := found.(client.Object) //nolint:forcetypeassert // It was stored as one.
	next, err := change(stored)
	if err != nil {
		return err
	}
	if next.GetResourceVersion() != stored.GetResourceVersion() {
		return kerrors.NewConflict(plural.GroupResource(), o.GetName(), errors.New("object was modified"))
	}
	if !next.GetDeletionTimestamp().Equal(stored.GetDeletionTimestamp()) {
		return errors.New("metadata.deletionTimestamp is immutable")
	}
	if err := sortFreeForm(reflect.ValueOf(next)); err != nil {
		return err
	}
	version, err := strconv.Atoi(stored.GetResourceVersion())
	if err != nil {
		return err
	}
	next.SetResourceVersion(strconv.Itoa(version + 1))
	next.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	assign(o, next)
	if next.GetDeletionTimestamp() != nil && len(next.GetFinalizers()) == 0 {
		return s.objects.Delete(plural, o.GetNamespace(), o.GetName())
	}
	return s.objects.Update(plural, next, o.GetNamespace())
}

// sortFreeForm rewrites the fields of free form as an API server does, with sorted keys and plain
// numbers.
func sortFreeForm(v reflect.Value) (err error) {
	switch kind := v.Kind(); {
	case kind == reflect.Pointer && !v.IsNil():
		return sortFreeForm(v.Elem())
	case kind == reflect.Slice:
		for i := range v.Len() {
			err = errors.Join(err, sortFreeForm(v.Index(i)))
		}
	case v.Type() == reflect.TypeFor[runtime.RawExtension]():
		raw := v.FieldByName("Raw")
		if raw.Len() == 0 {
			return nil
		}
		var value any
		if err := json.Unmarshal(raw.Bytes(), &value); err != nil {
			return err
		}
		sorted, err := json.Marshal(value)
		raw.SetBytes(sorted)
		return err
	case kind == reflect.Struct:
		for i := range v.NumField() {
			if field := v.Field(i); field.CanSet() {
				err = errors.Join(err, sortFreeForm(field))
			}
		}
	}
	return err
}

// A jsonTracker stores the fake client's writes as a read must return them.
type jsonTracker struct{ clienttesting.ObjectTracker }

func (t jsonTracker) Create(r schema.GroupVersionResource, o runtime.Object, namespace string, opts ...metav1.CreateOptions) error {
	o = o.DeepCopyObject()
	if err := throughJSON(o); err != nil {
		return err
	}
	return t.ObjectTracker.Create(r, o, namespace, opts...)
}

func (t jsonTracker) Update(r schema.GroupVersionResource, o runtime.Object, namespace string, opts ...metav1.UpdateOptions) error {
	o = o.DeepCopyObject()
	if err := throughJSON(o); err != nil {
		return err
	}
	return t.ObjectTracker.Update(r, o, namespace, opts...)
}

func (t jsonTracker) Patch(r schema.GroupVersionResource, o runtime.Object, namespace string, _ ...metav1.PatchOptions) error {
	return t.Update(r, o, namespace)
}

// throughJSON drops from a typed object what does not survive a request, such as fractions of a
// second and empty lists. As a client does, it also drops the kind and the managed fields.
func throughJSON(o runtime.Object) error {
	if _, ok := o.(runtime.Unstructured); ok {
		return nil
	}
	text, err := json.Marshal(o)
	if err != nil {
		return err
	}
	reflect.ValueOf(o).Elem().SetZero()
	if err := json.Unmarshal(text, o); err != nil {
		return err
	}
	if _, ok := o.(*metav1.PartialObjectMetadata); !ok {
		o.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	}
	if m, ok := o.(metav1.Object); ok {
		m.SetManagedFields(nil)
	}
	return nil
}

func isManaged(o client.Object) bool {
	_, ok := o.(resource.Managed)
	return ok
}

func copyOf(o client.Object) client.Object {
	return o.DeepCopyObject().(client.Object) //nolint:forcetypeassert // A copy has the same type.
}

func assign(to, from runtime.Object) { reflect.ValueOf(to).Elem().Set(reflect.ValueOf(from).Elem()) }

func statusOf(mg client.Object) reflect.Value {
	return reflect.ValueOf(mg).Elem().FieldByName("Status")
}
