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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// softDelete deletes an API with a credential that nobody can make again. Its calls must end, and its resource go.
func (w *world) softDelete(p *parent, value string) {
	w.t.Helper()
	w.awaitStatus(p, value, http.StatusOK)
	framework.Delete(w.t, w.kube, p.manifest())
	w.awaitGone(p.manifest())
	w.awaitStatus(p, value, http.StatusNotFound)
	if _, err := w.client.GetAPIKeyParent(w.ctx, p.APIKeyParent); err != nil {
		w.t.Fatalf("the %s and its credentials are gone: %v", p, err)
	}
}

func (w *world) keepDeletedAPI(kind gateway.Kind, k life.Kind) {
	p := w.addAPI(kind, k)
	byHand, _ := w.addByHand(p, "by-hand", "")
	kept, ended := w.admit(w.newPlain(p)), w.newPlain(p)
	endedValue := w.admit(ended)
	w.softDelete(p, byHand)

	// A withdrawal while the API is undeployed must hold when the API returns.
	w.suspend(ended)
	w.await(func() error { return w.unsettled(ended) })

	w.apply(p.manifest())
	w.wantStatus("the credential that was made by hand", p, byHand, http.StatusOK)
	w.wantStatus("the generated credential", p, kept, http.StatusOK)
	w.wantStatus("the suspended credential", p, endedValue, p.refusal())
}

func (w *world) deleteAPIOfImport() {
	p := w.addAPI(gateway.KindRestAPI, life.Subscriptions)
	c, value := w.newImport(p)
	w.apply(c.manifest())
	w.softDelete(p, value)
	w.apply(p.manifest())
	w.awaitDone(c.manifest())
	w.wantStatus("the imported token", p, value, http.StatusOK)
}

func (w *world) deleteCredentials(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	byHand, _ := w.addByHand(p, "by-hand", "")
	w.softDelete(p, byHand)
	consenting := p.manifest()
	meta.AddAnnotations(consenting, map[string]string{v1alpha1.AnnotationDeleteCredentials: "true"})
	w.apply(consenting)
	framework.Delete(w.t, w.kube, consenting)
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

// renameWithSameDisplayName renames the RestApi of a customer who was made by hand, without the external name.
func (w *world) renameWithSameDisplayName(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	byHand, _ := w.addByHand(p, "by-hand", "")
	next := p.manifest()
	next.SetName(w.newName(w.prefix))
	stop := w.keepStatus("the customer", p, byHand, http.StatusOK)
	w.applyThenPrune(p.manifest(), next)
	w.applyThenPrune(next, p.manifest())
	stop()
}

// renameWithOtherDisplayName soft-deletes the old API. The managed credentials follow the new one, and the revert.
func (w *world) renameWithOtherDisplayName(k life.Kind) {
	p := w.addAPI(gateway.KindRestAPI, k)
	byHand, _ := w.addByHand(p, "by-hand", "")
	consumers, values := []*consumer{w.newPlain(p), w.newOwn(p)}, []string{}
	for _, c := range consumers {
		c.adjust = byReference
		values = append(values, w.admit(c))
	}
	rename := func(from, to *parent) {
		framework.Create(w.t, w.kube, to.manifest())
		for _, c := range consumers {
			before := c.manifest()
			c.parent, c.spec.Parent = to, to.Handle
			framework.Must(w.t, w.kube.Patch(w.ctx, c.manifest(), client.MergeFrom(before)))
		}
		framework.Delete(w.t, w.kube, from.manifest())
		w.awaitGone(from.manifest())
		w.awaitDone(to.manifest())
		for _, c := range consumers {
			w.awaitDone(c.manifest())
		}
	}

	next := w.newParent(gateway.KindRestAPI, k, 1)
	next.former, w.created = p.Handle, append(w.created, next.APIKeyParent)
	rename(p, next)
	for _, value := range values {
		w.awaitStatus(next, value, http.StatusOK)
	}
	w.wantStatus("the credential that was made by hand", next, byHand, next.refusal())
	// The old API must not bring back a credential that has ended since it left.
	w.suspend(consumers[1])
	w.await(func() error { return w.unsettled(consumers[1]) })

	ended := consumers[1]
	consumers = consumers[:1]
	rename(next, p)
	w.awaitStatus(p, values[0], http.StatusOK)
	w.wantStatus("the credential that was made by hand", p, byHand, http.StatusOK)
	w.wantStatus("the suspended credential of "+ended.name, p, values[1], p.refusal())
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
