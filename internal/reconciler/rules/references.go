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

package rules

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// anyName stands for a selector in the index of references. No resource can have this name.
const anyName = "*"

// A Reference declares that managed resources refer to another kind in their namespace. It sets
// either Names or NameOrSelector. A kind has one Reference for each kind that it refers to.
type Reference[M resource.ModernManaged] struct {
	GroupVersionKind schema.GroupVersionKind
	New              func() client.Object

	// Names returns the names in a list of references.
	Names func(mg M) []string

	// NameOrSelector returns a pair of fields such as apiIdRef and apiIdSelector, for Resolve. The
	// name takes precedence. A selector needs NewList.
	NameOrSelector func(mg M) (*v1alpha1.Reference, *v1alpha1.Selector)
	NewList        func() resource.ManagedList
}

// AddReferences gives a kind the indexes and watches that follow from its references.
func AddReferences[M resource.ModernManaged](k *scheduling.Kind[M], kube client.Reader, references ...Reference[M]) {
	for _, r := range references {
		k.Needs = append(k.Needs, r.GroupVersionKind)
		AddIndex(k, r.index(), r.indexKeys)
		k.AddWatch(r.New(), func(ctx context.Context, o client.Object) []reconcile.Request {
			return r.referrers(ctx, kube, k, o)
		}, scheduling.ReferenceChanged())
	}
}

// Resolve returns the resource that mg names or selects, or nil. R is the type that r.New returns.
// A selector keeps the resource that chosenBefore accepts for as long as that resource matches,
// and otherwise takes the lowest name. It takes a deleted resource only if no other matches.
func Resolve[M resource.ModernManaged, R client.Object](ctx context.Context, kube client.Reader, r Reference[M], mg M, chosenBefore func(R) bool) (R, error) {
	var chosen R
	candidates, err := r.read(ctx, kube, mg)
	for i, o := range candidates {
		candidate, ok := o.(R)
		switch {
		case !ok:
			return chosen, errors.Errorf("cannot use a %T as a %T", o, chosen)
		case chosenBefore(candidate):
			return candidate, nil
		case i == 0:
			chosen = candidate
		}
	}
	return chosen, err
}

// targets returns the names that a resource refers to, or else its selector, if any.
func (r Reference[M]) targets(mg M) ([]string, *v1alpha1.Selector) {
	if r.NameOrSelector == nil {
		return r.Names(mg), nil
	}
	ref, selector := r.NameOrSelector(mg)
	if ref != nil {
		return []string{ref.Name}, nil
	}
	return nil, selector
}

// read returns the named resources that exist, or the selected resources, the best first.
func (r Reference[M]) read(ctx context.Context, kube client.Reader, mg M) (found []client.Object, err error) {
	names, selector := r.targets(mg)
	if selector != nil {
		return r.selected(ctx, kube, mg, selector)
	}
	for _, name := range names {
		o := r.New()
		switch err := kube.Get(ctx, types.NamespacedName{Namespace: mg.GetNamespace(), Name: name}, o); {
		case err == nil:
			found = append(found, o)
		case client.IgnoreNotFound(err) != nil:
			return nil, errors.Wrapf(err, "cannot read the %s", r.GroupVersionKind.Kind)
		}
	}
	return found, nil
}

func (r Reference[M]) selected(ctx context.Context, kube client.Reader, mg M, s *v1alpha1.Selector) (found []client.Object, err error) {
	l := r.NewList()
	if err := kube.List(ctx, l, client.InNamespace(mg.GetNamespace()), client.MatchingLabels(s.MatchLabels)); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot read the %s", r.GroupVersionKind.Kind)
	}
	for _, o := range l.GetItems() {
		if !ptr.Deref(s.MatchControllerRef, false) || meta.HaveSameController(mg, o) {
			found = append(found, o)
		}
	}
	slices.SortFunc(found, func(a, b client.Object) int {
		switch {
		case meta.WasDeleted(a) == meta.WasDeleted(b):
			return cmp.Compare(a.GetName(), b.GetName())
		case meta.WasDeleted(a):
			// A deleted resource may wait for its last user, and its successor has the same labels.
			return 1
		}
		return -1
	})
	return found, nil
}

func (r Reference[M]) index() string { return "references." + r.GroupVersionKind.Kind }

func (r Reference[M]) indexKeys(mg M) (keys []string) {
	names, selector := r.targets(mg)
	if selector != nil {
		names = []string{anyName}
	}
	for _, name := range names {
		keys = append(keys, mg.GetNamespace()+"/"+name)
	}
	return keys
}

// referrers returns requests for the resources that name an object, or select its labels.
func (r Reference[M]) referrers(ctx context.Context, kube client.Reader, k *scheduling.Kind[M], o client.Object) []reconcile.Request {
	selects := func(mg M) bool {
		_, selector := r.targets(mg)
		return HasLabels(o, selector)
	}
	return append(
		k.Find(ctx, kube, r.index(), o.GetNamespace()+"/"+o.GetName()),
		k.Select(ctx, kube, selects, client.MatchingFields{r.index(): o.GetNamespace() + "/" + anyName})...)
}

// HasLabels reports whether an object has the labels of a selector, which may be nil.
func HasLabels(o client.Object, s *v1alpha1.Selector) bool {
	return s != nil && labels.SelectorFromValidatedSet(s.MatchLabels).Matches(labels.Set(o.GetLabels()))
}

// AddIndex adds a field index to those that a kind has.
func AddIndex[M resource.ModernManaged](k *scheduling.Kind[M], name string, values func(mg M) []string) {
	others := k.Index
	k.Index = func(ctx context.Context, indexer client.FieldIndexer) error {
		if others != nil {
			if err := others(ctx, indexer); err != nil {
				return err
			}
		}
		return errors.Wrapf(indexer.IndexField(ctx, k.New(), name, func(o client.Object) []string {
			if mg, ok := o.(M); ok {
				return values(mg)
			}
			return nil
		}), "cannot add the index %s", name)
	}
}
