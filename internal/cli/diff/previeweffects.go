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
	"crypto/rand"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

const fieldArtifactName = "displayName and version"

// expect takes note of the result that an item's plan promises, and checks what the gateway would.
func (p *preview) expect(ctx context.Context, it *item) error {
	r := it.plan.Result
	if r == nil {
		return nil
	}
	if it.result = r; r.Problem != nil {
		it.refusePart(string(r.Problem.Reason), r.Problem.Message)
	}
	for _, u := range r.Takes {
		it.unique = append(it.unique, uniqueValue{it.Kind, u})
	}
	for _, u := range r.Frees {
		it.frees = append(it.frees, uniqueValue{it.Kind, u})
	}
	if a := r.Artifact; a != nil {
		if it.unique = append(it.unique, nameOfArtifact(a.After)); a.Before != nil {
			it.frees = append(it.frees, nameOfArtifact(*a.Before))
		}
		it.noteOperations(opening("after this update, some or all calls of these operations need no token or key"), a.Unchecked)
		it.noteRemovedChecks(a)
		if len(a.Opened) > 0 && it.sameManifest {
			// The outcome stays, because the policy may also be from a kubectl edit that the apply undoes.
			it.note("the manifest is unchanged, and diff runs no admission webhook; if a webhook adds the policy, pipe kubectl apply --dry-run=server -o yaml to diff -f -")
		}
		if err := checkSecrets(ctx, it, r.Document.Spec); err != nil {
			return err
		}
		notePolicies(ctx, it, r.Document.Spec)
	}
	return p.readNames(ctx, it)
}

func nameOfArtifact(a gateway.Routed) uniqueValue {
	return uniqueValue{string(a.Kind), writeplan.Unique{Field: fieldArtifactName, Value: a.Name}}
}

// atGateway names the holder of a unique value, if no predicted write has taken it.
func atGateway(id string) string { return "the object " + id + " at the gateway" }

// readNames lists once the names that the gateway's objects of an item's kind have taken.
func (p *preview) readNames(ctx context.Context, it *item) error {
	names := claim{it.site, uniqueValue{kind: it.Kind}}
	hold := func(name uniqueValue, id string) {
		p.taken[claim{it.site, name}], p.holderIDs[claim{it.site, name}] = atGateway(id), id
	}
	switch kind := gateway.Kind(it.Kind); {
	case p.listed[names]:
	case kind.IsRouted():
		listed, err := it.connection.ListRouted(ctx, kind)
		if err != nil {
			return err
		}
		for _, a := range listed {
			hold(nameOfArtifact(a), a.Metadata.Name)
		}
	case kind == gateway.KindSubscriptionPlan:
		if err := it.site.readPlans(ctx, it.connection.Client); err != nil {
			return err
		}
		for _, other := range it.site.plans {
			hold(uniqueValue{it.Kind, writeplan.Unique{Field: "planName", Value: other.PlanName}}, other.ID)
		}
	}
	p.listed[names] = true
	return nil
}

// showResult makes the cluster and the gateway look to the later stages as they would after an item's write.
func (p *preview) showResult(ctx context.Context, it *item) {
	s, at, created := it.site, it.connection.Location(), it.action() == Create
	p.overlay.put(it.result.Resource)
	if a := it.routes(); a != nil {
		s.routes[routing.IDOf(a.After)] = a.After
	}
	p.showReturn(it)
	if d := it.result.Document; d != nil {
		path := d.Kind.Path() + "/" + url.PathEscape(d.Metadata.Name)
		if !created && it.result.Artifact != nil {
			// An artifact that exists keeps its keys, and has a status and annotations of the gateway, which its plan lacks.
			p.snapshot.showSpec(at, path, d.Spec)
		} else if p.snapshot.show(at, path, d); d.Kind.HasKeys() {
			p.snapshot.show(at, path+"/api-keys", fields{"apiKeys": nil})
		}
	}
	// The checks in previewfacts.go need these three kinds, and an LLM proxy the value of its key.
	switch mg := it.result.Resource.(type) {
	case v1alpha1.SubscribedAPI:
		s.readOffers(ctx, it.connection.Client)
		name := translate.APINameOf(mg)
		s.offered[name] = mg.SubscriptionTerms().Plans
		if created && !s.isShadowed(name) {
			p.snapshot.show(at, "subscriptions?apiId="+url.QueryEscape(mg.CommonStatus().ID), fields{"subscriptions": nil})
		}
	case *v1alpha1.SubscriptionPlan:
		after := mg.Status.AtProvider
		i := slices.IndexFunc(s.plans, func(other gateway.SubscriptionPlan) bool { return other.ID == after.ID })
		if i < 0 {
			i, s.plans = len(s.plans), append(s.plans, gateway.SubscriptionPlan{ID: after.ID})
		}
		s.plans[i].PlanName, s.plans[i].Status, s.plansAt = after.PlanName, after.Status, it.connection
		p.snapshot.show(at, gateway.KindSubscriptionPlan.Path()+"/"+url.PathEscape(after.ID), s.plans[i])
	case *v1alpha1.ManagedSecret:
		s.newSecrets[strings.ToLower(mg.Status.AtProvider.ID)] = true
	case *v1alpha1.ApiKey:
		if name := connectionsecret.Name(mg); name != "" && it.result.Problem == nil {
			// The proxy only has to see that the value is new.
			p.overlay.put(&corev1.Secret{
				ObjectMeta: metav1.ObjectMeta{Namespace: it.Namespace, Name: name}, Data: map[string][]byte{v1alpha1.DefaultAPIKeyKey: []byte(rand.Text())},
			})
		}
	}
}

// showPlans makes the new plans and names appear in the gateways' lists.
func (p *preview) showPlans() {
	for _, s := range p.sites {
		if s.plansAt != nil {
			p.snapshot.show(s.plansAt.Location(), gateway.KindSubscriptionPlan.Path(), fields{"subscriptionPlans": s.plans})
			s.plansAt, p.options.Gateways = nil, p.newPool() // A pool keeps the lists that it has decoded.
		}
	}
}
