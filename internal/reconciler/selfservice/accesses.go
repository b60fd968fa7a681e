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

package selfservice

import (
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// An access is the part of an APIAccess, a claim or a claim's composite resource that the provider reads.
type access struct {
	grant.TeamWithdrawal

	uid types.UID
	// composite is the name of a claim's composite resource.
	composite string
	paused    bool
	// orphaning is true once a deletion has asked to keep the composed resources.
	orphaning bool
}

func accessOf(o *unstructured.Unstructured) access {
	composite, _, _ := unstructured.NestedString(o.Object, "spec", "resourceRef", "name")
	a := access{TeamWithdrawal: grant.TeamWithdrawalOf(o), uid: o.GetUID(), composite: composite, paused: meta.IsPaused(o)}
	// A claim's deletion orphans nothing, because Crossplane deletes the composite resource all the same.
	a.orphaning = meta.WasDeleted(o) && !a.Deleted && composite == ""
	return a
}

// trimAccess keeps only the fields that accessOf reads, because an informer stores each of thousands of accesses.
func trimAccess(o *unstructured.Unstructured) {
	spec, _ := o.Object["spec"].(map[string]any)
	annotations := o.GetAnnotations()
	trimmed := &unstructured.Unstructured{Object: map[string]any{
		"spec": map[string]any{"suspended": spec["suspended"], "expiresAt": spec["expiresAt"], "resourceRef": spec["resourceRef"]},
	}}
	trimmed.SetGroupVersionKind(o.GroupVersionKind())
	trimmed.SetNamespace(o.GetNamespace())
	trimmed.SetName(o.GetName())
	trimmed.SetUID(o.GetUID())
	trimmed.SetResourceVersion(o.GetResourceVersion())
	trimmed.SetDeletionTimestamp(o.GetDeletionTimestamp())
	trimmed.SetFinalizers(o.GetFinalizers())
	for _, key := range []string{v1alpha1.AnnotationLeaked, meta.AnnotationKeyReconciliationPaused} {
		if value := annotations[key]; value != "" {
			meta.AddAnnotations(trimmed, map[string]string{key: value})
		}
	}
	o.Object = trimmed.Object
}

// SetAccess adds or replaces an APIAccess, a claim or a claim's composite resource.
func (c *Cache) SetAccess(o *unstructured.Unstructured) {
	key, next := keyOf(o), accessOf(o)
	c.mu.Lock()
	before := c.accesses[key]
	if before.uid == next.uid && before.orphaning {
		// The garbage collector removes the finalizer orphan once it has removed the owner references. The
		// provider's cache may still show them.
		next.Deleted, next.orphaning = false, true
	}
	c.accesses[key] = next
	c.mu.Unlock()
	if next != before {
		c.announce(key)
	}
}

// accessKeysOf returns the APIAccess that controls a resource, or else its claim and the claim's composite resource.
// The composite resource counts too, because Crossplane lets a deleted claim go without waiting for it.
func accessKeysOf(o metav1.Object) []Key {
	switch owner := metav1.GetControllerOfNoCopy(o); {
	case owner == nil:
		// An orphaned or restored resource may belong to another access of the same name.
		return nil
	case owner.Kind == grant.KindAccess:
		return []Key{{grant.Group, grant.KindAccess, o.GetNamespace(), owner.Name}}
	default:
		claim, _, _ := grant.AccessOf(o)
		return []Key{{grant.LegacyGroup, grant.KindAccess, o.GetNamespace(), claim.Name}, {grant.LegacyGroup, owner.Kind, "", owner.Name}}
	}
}

func (c *Cache) teamFactsOf(mg v1alpha1.Managed, now time.Time) teamFacts {
	t := teamFacts{EndedBySpec: withdrawal.IsEndedBySpec(mg, now), Orphans: !withdrawal.DeletesObject(mg)}
	owner := metav1.GetControllerOfNoCopy(mg)
	c.mu.RLock()
	defer c.mu.RUnlock()
	for _, key := range accessKeysOf(mg) {
		a, ok := c.accesses[key]
		switch {
		case !ok, a.uid != owner.UID && a.composite != owner.Name:
			// An access that was created again under the same name says nothing about the former one's resource.
		case key.kind == grant.KindAccess:
			t.add(a)
			t.Known, t.Paused = true, a.paused
		case !a.paused:
			t.add(a)
		}
	}
	return t
}
