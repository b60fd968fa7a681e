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

package gateway

import (
	"net/http"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A bundle is a composite with one API, and two consumers that select it: by their controller, and by labels alone.
type bundle struct {
	*world

	owners  []metav1.OwnerReference
	labels  map[string]string
	catalog *parent
	values  map[*consumer]string
}

func (w *world) addBundle(k life.Kind) *bundle {
	b := &bundle{world: w, owners: []metav1.OwnerReference{w.addComposite()}, labels: map[string]string{"bundle": w.prefix}, values: map[*consumer]string{}}
	b.catalog = b.newAPI(k)
	w.apply(b.composed(b.catalog))
	for _, selector := range []*v1alpha1.Selector{{MatchControllerRef: new(true)}, {MatchLabels: b.labels}} {
		c := w.newPlain(b.catalog)
		c.adjust = func(o resource.ModernManaged) {
			o.SetOwnerReferences(b.owners)
			switch o := o.(type) {
			case *v1alpha1.Subscription:
				o.Spec.ForProvider.APIID, o.Spec.ForProvider.APIIDSelector = nil, selector
			case *v1alpha1.ApiKey:
				o.Spec.ForProvider.Parent.ID, o.Spec.ForProvider.Parent.IDSelector = nil, selector
			}
		}
		b.values[c] = w.admit(c)
	}
	return b
}

func (b *bundle) newAPI(k life.Kind) *parent {
	p := b.newParent(gateway.KindRestAPI, k, 1)
	b.created = append(b.created, p.APIKeyParent)
	return p
}

func (b *bundle) composed(p *parent) v1alpha1.Managed {
	api := p.manifest()
	api.SetLabels(b.labels)
	api.SetOwnerReferences(b.owners)
	return api
}

func (b *bundle) remove(p *parent) {
	framework.Delete(b.t, b.kube, p.manifest())
	b.awaitGone(p.manifest())
}

// wantClosed waits until each consumer has either followed its selector to an API, or says why it does not.
func (b *bundle) wantClosed(other *parent) {
	for c, value := range b.values {
		o := c.manifest()
		b.awaitResource(o, "aware of the other API", func() bool {
			applied := o.GetCondition(v1alpha1.TypeApplied)
			return apiOf(o) == other.Handle || applied.Status == corev1.ConditionFalse && strings.Contains(applied.Message, `"`+other.Handle+`"`)
		})
		b.wantStatus("the credential of another API", other, value, other.refusal())
	}
	if found := b.list(other); len(found) > 0 {
		b.t.Errorf("the %s has %d credentials that nobody asked for", other, len(found))
	}
}

func (b *bundle) wantOpen(p *parent) {
	for c, value := range b.values {
		o := c.manifest()
		b.awaitResource(o, "Applied on "+p.String(), func() bool {
			return apiOf(o) == p.Handle && o.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue
		})
		b.wantStatus("the first credential", p, value, http.StatusOK)
	}
}

func apiOf(o resource.ModernManaged) string {
	switch o := o.(type) {
	case *v1alpha1.Subscription:
		return o.Status.AtProvider.APIID
	case *v1alpha1.ApiKey:
		return o.Status.AtProvider.ParentID
	}
	return ""
}

func (w *world) removeSelectedAPI(k life.Kind) {
	b := w.addBundle(k)
	payroll := b.newAPI(k)
	w.apply(b.composed(payroll))
	b.remove(b.catalog)
	b.wantClosed(payroll)

	// The commit is reverted.
	w.apply(b.composed(b.catalog))
	b.wantOpen(b.catalog)
}

func (w *world) swapSelectedAPI(k life.Kind) {
	b := w.addBundle(k)
	b.remove(b.catalog)
	payroll := b.newAPI(k)
	w.apply(b.composed(payroll))
	b.wantClosed(payroll)
}

func (w *world) renameSelectedAPI(k life.Kind) {
	b := w.addBundle(k)
	renamed := b.newAPI(k)
	renamed.former = b.catalog.Handle
	w.applyThenPrune(b.catalog.manifest(), b.composed(renamed))
	b.wantOpen(renamed)
}
