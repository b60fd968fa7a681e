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
	"cmp"
	"context"
	"iter"
	"maps"
	"reflect"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
)

// A product is the part of an APIProduct that the provider reads.
type product struct {
	Spec   grant.Rules `json:"spec"`
	Status struct {
		Plans        []planAtGateway `json:"plans"`
		WaitingCount int             `json:"waitingCount"`
		WaitingSince metav1.Time     `json:"waitingSince"`
	} `json:"status"`
}

// A planAtGateway gives the ID of a plan that the product offers, or keeps for its accesses.
type planAtGateway struct {
	Name string `json:"name"`
	// Object is the name of the SubscriptionPlan.
	Object string `json:"subscriptionPlan"`
	ID     string `json:"id"`
}

func productKey(name types.NamespacedName) Key {
	return Key{grant.Group, grant.KindProduct, name.Namespace, name.Name}
}

// SetProduct adds or replaces an APIProduct. A product that cannot be decoded counts as missing.
func (c *Cache) SetProduct(o *unstructured.Unstructured) error {
	name, next := client.ObjectKeyFromObject(o), product{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &next); err != nil {
		c.Remove(o)
		return errors.Wrapf(err, "cannot decode APIProduct %s; install the same version of the provider and the configuration", name)
	}
	key := productKey(name)
	c.mu.Lock()
	defer c.mu.Unlock()
	before, had := c.products[key]
	c.products[key] = next
	if !had || !reflect.DeepEqual(before.Spec, next.Spec) || !reflect.DeepEqual(before.Status.Plans, next.Status.Plans) {
		// The listeners judge all accesses of the product, which must not delay its next edit.
		go c.announce(key)
	}
	return nil
}

func (c *Cache) allProducts() map[Key]product {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return maps.Clone(c.products)
}

// Waiting yields the requests that wait for approval, for each product that can have any.
func (c *Cache) Waiting(in func(namespace string) bool) iter.Seq[metrics.WaitingRequests] {
	return func(yield func(metrics.WaitingRequests) bool) {
		for key, of := range c.allProducts() {
			if of.Spec.HasManualPlan() && in(key.namespace) &&
				!yield(metrics.WaitingRequests{Namespace: key.namespace, Product: key.name, Count: of.Status.WaitingCount, Oldest: of.Status.WaitingSince.Time}) {
				return
			}
		}
	}
}

// ProductOf returns the product for which a resource was composed.
func ProductOf(o metav1.Object) (types.NamespacedName, bool) {
	a, _, composed := grant.AccessOf(o)
	return productName(a), composed
}

func productName(a grant.Access) types.NamespacedName {
	return types.NamespacedName{Namespace: cmp.Or(a.Product.Namespace, a.Namespace), Name: a.Product.Name}
}

// addProduct adds the product of an access to the facts, and whether that product allows the access's namespace.
func (c *Cache) addProduct(ctx context.Context, f *facts) {
	name := productName(f.Access)
	c.mu.RLock()
	of, known := c.products[productKey(name)]
	c.mu.RUnlock()
	if !known {
		return
	}
	if f.Product = &of; name.Namespace != f.Access.Namespace {
		labels, read := c.labelsOf(ctx, f.Access.Namespace, of.Spec)
		f.Access.Excluded, f.LabelsUnknown = read && !of.Spec.Allows(labels), !read
	}
}

// labelsOf returns the labels of a namespace that a product selects by, if the provider can read them.
func (c *Cache) labelsOf(ctx context.Context, namespace string, rules grant.Rules) (labels map[string]string, read bool) {
	if !rules.NeedsLabels() {
		return map[string]string{corev1.LabelMetadataName: namespace}, true
	}
	ns := &metav1.PartialObjectMetadata{}
	ns.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	if c.namespaces == nil || c.namespaces.Get(ctx, client.ObjectKey{Name: namespace}, ns) != nil {
		return nil, false
	}
	return ns.GetLabels(), true
}
