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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// loadProduct shows the controllers the product that a resource was composed for, as the change leaves it. If that
// product is missing or cannot be read, its last answer in status.grant stands, as it does in the provider.
func (p *preview) loadProduct(ctx context.Context, mg managedResource) {
	key, composed := selfservice.ProductOf(mg)
	name := nameIn(groupAccess, kindProduct, key.Namespace, key.Name)
	if !composed || p.loadedProducts.Has(name) {
		return
	}
	p.loadedProducts.Insert(name)
	product := &unstructured.Unstructured{}
	if i := slices.IndexFunc(p.composites, func(c *composite) bool { return c.name == name && c.action() != Unknown }); i >= 0 {
		product.Object = p.composites[i].observed()
	} else if product, _ = p.readObject(ctx, groupAccess+"/"+v1alpha1.Version, name); product == nil {
		return
	}
	_ = p.options.SelfService.SetProduct(product) // A product that cannot be decoded counts as missing.
}

// loadAccess shows the controllers the access of a resource that is under its team's veto, as the change leaves
// that access. Otherwise the veto would stand, and hide that the change resumes the access.
func (p *preview) loadAccess(mg managedResource) {
	if g := selfservice.ObservedOf(mg).Grant; g == nil || !grant.IsTeamReason(g.Reason) {
		return
	}
	composer, _ := composerOf(mg)
	for _, c := range p.composites {
		if c.composer() == composer && c.action() != Unknown && !c.Pruned {
			p.options.SelfService.SetAccess(&unstructured.Unstructured{Object: c.object})
		}
	}
}

// addVetoed adds the Subscriptions and ApiKeys that the provider may suspend or resume although Crossplane leaves
// their specs alone: those of a paused access, and those that are under a veto now.
func (p *preview) addVetoed() {
	if p.stored == nil {
		return
	}
	byComposer, compared := map[fullName]*composite{}, map[fullName]bool{}
	for _, c := range p.composites {
		byComposer[c.composer()] = c
	}
	for _, it := range p.items {
		compared[it.name()] = true
	}
	for _, r := range p.stored.Resources {
		composer, _ := composerOf(r)
		c, name := byComposer[composer], managedName(string(r.Kind), r)
		if c == nil || c.Kind == kindProduct || compared[name] || meta.WasDeleted(r) {
			continue
		}
		if c.isPaused() || p.endOf(r.Managed) == v1alpha1.ReasonWithdrawn {
			it := p.add(name.objectName, r.Managed, r.Managed)
			it.ComposedBy, it.indirect, it.cause = c.String(), true, "the provider follows the APIProduct without waiting for Crossplane"
		}
	}
}

func (c *composite) isPaused() bool {
	return meta.IsPaused(&unstructured.Unstructured{Object: c.object})
}

// endOf returns why the access of a stored resource has ended or should end, or "".
func (p *preview) endOf(mg managedResource) xpv2.ConditionReason {
	return withdrawal.Judge(mg, p.options.Clock.Now()).End.Reason
}
