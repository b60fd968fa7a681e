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

package access

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

var productKind = schema.GroupVersionKind{Group: grant.Group, Version: grant.Version, Kind: grant.KindProduct}

// A product is an APIProduct with its accesses.
type product struct {
	metav1.ObjectMeta

	rules   grant.Rules
	entries map[list][]entry
	// replacementPolicy says whether a legacy gateway can change a plan.
	replacementPolicy v1alpha1.ReplacementPolicy
	// roster is nil until Crossplane has composed it.
	roster *grant.Roster
}

// A list is a field of a product's spec.
type list string

const (
	approvals list = "approvals"
	denials   list = "denials"
)

// An entry is an approval or a denial.
type entry struct {
	grant.Request

	ExpiresAt string `json:"expiresAt,omitempty"`
	Reason    string `json:"reason,omitempty"`
	By        string `json:"by,omitempty"`
	At        string `json:"at,omitempty"`
	Note      string `json:"note,omitempty"`
}

func (p product) String() string { return grant.KindProduct + " " + p.Namespace + "/" + p.Name }

// find returns the index of a request's entry in a list, or -1.
func (p product) find(in list, r grant.Request) int {
	return slices.IndexFunc(p.entries[in], func(e entry) bool { return e.Request == r })
}

// listings returns the listings of the access that a request names, under any plan.
func (p product) listings(r grant.Request) (found []grant.Listing) {
	if p.roster == nil {
		return nil
	}
	for _, l := range p.roster.Accesses {
		if l.Namespace == r.Namespace && l.Name == r.Name {
			found = append(found, l)
		}
	}
	return found
}

// gap says why the roster may lack an access, or returns "".
func (p product) gap() string {
	switch {
	case p.roster == nil:
		return fmt.Sprintf("%s has no list of its accesses yet; if this lasts, check that Crossplane runs, and that function-apiplatform is as new as this plugin", p)
	case p.roster.Omitted > 0:
		return fmt.Sprintf("%s has %d more accesses than fit into its list; decide on those by editing the product", p, p.roster.Omitted)
	}
	return ""
}

// readProducts returns the product of this name or, without a name, all products of the namespace.
func readProducts(ctx context.Context, cluster client.Reader, namespace, name string) ([]product, error) {
	if name != "" {
		p, err := readProduct(ctx, cluster, client.ObjectKey{Namespace: namespace, Name: name})
		return []product{p}, err
	}
	listed := &unstructured.UnstructuredList{}
	listed.SetGroupVersionKind(productKind.GroupVersion().WithKind(grant.KindProduct + "List"))
	if err := cluster.List(ctx, listed, client.InNamespace(namespace)); err != nil {
		return nil, withRemedy(fmt.Errorf("cannot list the APIProducts in namespace %q: %w", namespace, err))
	}
	if len(listed.Items) == 0 {
		return nil, fmt.Errorf("namespace %q has no APIProduct; pass the product's namespace as -n", namespace)
	}
	products := make([]product, len(listed.Items))
	for i := range listed.Items {
		var err error
		if products[i], err = withRoster(ctx, cluster, &listed.Items[i]); err != nil {
			return nil, err
		}
	}
	return products, nil
}

func readProduct(ctx context.Context, cluster client.Reader, key client.ObjectKey) (product, error) {
	o := emptyProduct(key)
	if err := cluster.Get(ctx, key, o); err != nil {
		return product{}, withRemedy(fmt.Errorf("cannot read APIProduct %s: %w", key, err))
	}
	return withRoster(ctx, cluster, o)
}

func emptyProduct(key client.ObjectKey) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(productKind)
	o.SetNamespace(key.Namespace)
	o.SetName(key.Name)
	return o
}

// withRoster decodes a product, and reads its roster.
func withRoster(ctx context.Context, cluster client.Reader, o *unstructured.Unstructured) (product, error) {
	p, err := decodeProduct(o)
	if err != nil {
		return p, fmt.Errorf("cannot decode APIProduct %s; use the plugin of the Configuration's version: %w", client.ObjectKeyFromObject(o), err)
	}
	key, stored := client.ObjectKey{Namespace: p.Namespace, Name: grant.RosterName(p.Name)}, &corev1.ConfigMap{}
	switch err := cluster.Get(ctx, key, stored); {
	case kerrors.IsNotFound(err):
		return p, nil
	case err != nil:
		return p, withRemedy(fmt.Errorf("cannot read the accesses of %s: %w", p, err))
	}
	if err := json.Unmarshal([]byte(stored.Data[grant.RosterKey]), &p.roster); err != nil {
		return p, fmt.Errorf("ConfigMap %s does not list the accesses of %s; delete it, and Crossplane writes it again: %w", key, p, err)
	}
	return p, nil
}

func decodeProduct(o *unstructured.Unstructured) (product, error) {
	var decoded struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
		Spec     struct {
			Approvals []entry `json:"approvals"`
			Denials   []entry `json:"denials"`

			ReplacementPolicy v1alpha1.ReplacementPolicy `json:"replacementPolicy"`
		} `json:"spec"`
	}
	var deciding struct {
		Spec grant.Rules `json:"spec"`
	}
	raw, err := o.MarshalJSON()
	if err == nil {
		err = json.Unmarshal(raw, &decoded)
	}
	if err == nil {
		err = json.Unmarshal(raw, &deciding)
	}
	return product{
		ObjectMeta: decoded.Metadata, rules: deciding.Spec, replacementPolicy: decoded.Spec.ReplacementPolicy,
		entries: map[list][]entry{approvals: decoded.Spec.Approvals, denials: decoded.Spec.Denials},
	}, err
}

// patch sends a JSON patch, and returns the patched product without its roster.
func patch(ctx context.Context, cluster client.Writer, p product, operations []byte) (product, error) {
	o := emptyProduct(p.key())
	if err := cluster.Patch(ctx, o, client.RawPatch(types.JSONPatchType, operations), client.FieldOwner(fieldmanager.Plugin)); err != nil {
		return product{}, withRemedy(fmt.Errorf("cannot edit %s: %w", p, err))
	}
	return decodeProduct(o)
}

func (p product) key() client.ObjectKey {
	return client.ObjectKey{Namespace: p.Namespace, Name: p.Name}
}

func withRemedy(err error) error {
	if !kerrors.IsForbidden(err) {
		return err
	}
	return fmt.Errorf("%w; pass the product's namespace as -n, where you need the ClusterRole apiplatform-product-owner", err)
}

// userName asks the API server who the user is.
func userName(ctx context.Context, cluster client.Writer) (string, error) {
	review := &unstructured.Unstructured{}
	review.SetGroupVersionKind(schema.GroupVersionKind{Group: "authentication.k8s.io", Version: "v1", Kind: "SelfSubjectReview"})
	if err := cluster.Create(ctx, review); err != nil {
		return "", err
	}
	name, _, err := unstructured.NestedString(review.Object, "status", "userInfo", "username")
	return name, err
}
