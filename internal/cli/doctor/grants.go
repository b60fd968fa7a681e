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

package doctor

import (
	"context"
	"maps"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// grants asks products and accesses about their Subscriptions and ApiKeys, as the provider would. While the provider
// is stopped, nothing in those resources shows that an approval has ended, or that a team has suspended its access.
type grants struct {
	reader client.Reader
	cache  *selfservice.Cache
	loaded sets.Set[client.ObjectKey]
	unread unread
}

func newGrants(reader client.Reader, failed unread) *grants {
	namespaces := namespaceLabels{Reader: reader, read: map[string]labelsRead{}, unread: failed}
	return &grants{reader: reader, cache: selfservice.NewCache(namespaces, clock.RealClock{}), loaded: sets.New[client.ObjectKey](), unread: failed}
}

// veto returns the present answer of the product, and of the accesses in the cache. Without them, the answer
// in status.grant stands.
func (g *grants) veto(ctx context.Context, mg gatewayv1alpha1.Managed) selfservice.Veto {
	name, composed := selfservice.ProductOf(mg)
	if !composed || mg.GetDeletionTimestamp() != nil {
		return selfservice.Veto{}
	}
	if !g.loaded.Has(name) {
		g.loaded.Insert(name)
		product := &unstructured.Unstructured{}
		product.SetGroupVersionKind(productKind())
		err := g.reader.Get(ctx, name, product)
		if err == nil {
			err = g.cache.SetProduct(product)
		}
		g.unread.note(Object{Kind: grant.KindProduct, Namespace: name.Namespace, Name: name.Name}, err)
	}
	return g.cache.Judge(ctx, mg)
}

// namespaceLabels reads the labels of each Namespace once, however many accesses it has.
type namespaceLabels struct {
	client.Reader

	read   map[string]labelsRead
	unread unread
}

type labelsRead struct {
	of  metav1.Object
	err error
}

// Get implements client.Reader.
func (n namespaceLabels) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	r, ok := n.read[key.Name]
	if !ok {
		r = labelsRead{o, n.Reader.Get(ctx, key, o, opts...)}
		n.read[key.Name] = r
		n.unread.note(Object{Kind: "Namespace", Name: key.Name}, r.err)
	}
	o.SetLabels(r.of.GetLabels())
	return r.err
}

// unread has the products and Namespaces that could not be read, by the cause.
type unread map[string][]Object

func (u unread) note(o Object, err error) {
	if client.IgnoreNotFound(err) == nil || meta.IsNoMatchError(err) {
		return // An access reports its missing product itself.
	}
	cause := err.Error()
	if kerrors.IsForbidden(err) {
		cause = "you may not read these objects"
	}
	u[cause] = append(u[cause], o)
}

func (u unread) report(out findings) {
	for _, cause := range slices.Sorted(maps.Keys(u)) {
		out.skip("whether APIProducts still grant their accesses", cause, u[cause])
	}
}
