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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// deleteAndWait deletes an API with a credential that nobody can make again. Its calls must end, and the deletion wait.
func (w *world) deleteAndWait(p *parent, value string) {
	w.t.Helper()
	w.awaitStatus(p, value, http.StatusOK)
	api := p.manifest()
	framework.Delete(w.t, w.kube, api)
	w.awaitStatus(p, value, http.StatusNotFound)
	if _, err := w.client.GetAPIKeyParent(w.ctx, p.APIKeyParent); err != nil {
		w.t.Fatalf("the %s and its credentials are gone: %v", p, err)
	}
	w.awaitResource(api, "waiting with both ways out", func() bool {
		said := conditionsOf(api)
		return strings.Contains(said, "Observe") && strings.Contains(said, v1alpha1.AnnotationDeleteCredentials)
	})
}

// bringBack takes the message's first way out.
func (w *world) bringBack(p *parent) {
	w.t.Helper()
	framework.Edit(w.t, w.kube, p.manifest(), func(o v1alpha1.Managed) {
		o.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
	})
	w.awaitGone(p.manifest())
	w.apply(p.manifest())
}

func (w *world) keepDeletedAPI(kind gateway.Kind, k life.Kind) {
	p := w.addAPI(kind, k)
	byHand, _ := w.addByHand(p, "by-hand", "")
	kept, ended := w.admit(w.newPlain(p)), w.newPlain(p)
	endedValue := w.admit(ended)
	w.deleteAndWait(p, byHand)

	// A withdrawal while the API is undeployed must hold when the API returns.
	w.suspend(ended)
	w.await(func() error { return w.unsettled(ended) })

	w.bringBack(p)
	w.wantStatus("the credential that was made by hand", p, byHand, http.StatusOK)
	w.wantStatus("the generated credential", p, kept, http.StatusOK)
	w.wantStatus("the suspended credential", p, endedValue, p.refusal())
}

func (w *world) deleteAPIOfImport() {
	p := w.addAPI(gateway.KindRestAPI, life.Subscriptions)
	c, value := w.newImport(p)
	w.apply(c.manifest())
	w.deleteAndWait(p, value)
	w.bringBack(p)
	w.awaitDone(c.manifest())
	w.wantStatus("the imported token", p, value, http.StatusOK)
}

func (w *world) deleteCredentials(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	byHand, _ := w.addByHand(p, "by-hand", "")
	w.deleteAndWait(p, byHand)
	framework.Edit(w.t, w.kube, p.manifest(), func(o v1alpha1.Managed) {
		meta.AddAnnotations(o, map[string]string{v1alpha1.AnnotationDeleteCredentials: "true"})
	})
	w.awaitGone(p.manifest())
	w.apply(p.manifest())
	w.wantStatus("the deleted credential", p, byHand, p.refusal())
}

func (w *world) deleteAPIWithoutLoss(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	var values []string
	for _, c := range []*consumer{w.newPlain(p), w.newOwn(p)} {
		c.adjust = byReference
		values = append(values, w.admit(c))
	}
	framework.Delete(w.t, w.kube, p.manifest())
	w.awaitGone(p.manifest())
	w.wantStatus("a call", p, values[0], http.StatusNotFound)
	w.apply(p.manifest())
	for _, value := range values {
		w.awaitStatus(p, value, http.StatusOK)
	}
}

// byReference makes a consumer name its API's resource, so that it need not wait for its next poll.
func byReference(o resource.ModernManaged) {
	switch o := o.(type) {
	case *v1alpha1.Subscription:
		p := &o.Spec.ForProvider
		p.APIID, p.APIIDRef = nil, &v1alpha1.Reference{Name: *p.APIID}
	case *v1alpha1.ApiKey:
		p := &o.Spec.ForProvider.Parent
		p.ID, p.IDRef = nil, &v1alpha1.Reference{Name: *p.ID}
	}
}
