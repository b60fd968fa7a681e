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
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// effects are the predicted writes that other resources can notice. Each site has its own lists.
type effects struct {
	// taken says who has each unique value, for a message.
	taken map[claim]string
	// listed has a claim without a value for each set of values that was read into taken.
	listed map[claim]bool
	// mayHave says whose Secret has a credential that is not known to be at the gateway.
	mayHave map[claim][]string
}

func newEffects() effects {
	return effects{taken: map[claim]string{}, listed: map[claim]bool{}, mayHave: map[claim][]string{}}
}

// deployed puts a copy of a resource into the overlay, with the status that references will find.
func deployed[T managedResource](p *preview, it *item, set func(mg T)) {
	mg, _ := deepCopy(it.mg).(T)
	set(mg)
	p.overlay.put(mg)
}

// show makes a new object appear at the gateway.
func (p *preview) show(it *item, path string, body map[string]any) {
	if it.Action == Create {
		p.snapshot.show(it.connection.Location(), path, body)
	}
}

func named(handle string) map[string]any {
	return map[string]any{"metadata": gateway.Metadata{Name: handle}}
}

func nameOfArtifact(kind string, s gateway.Summary) uniqueValue {
	return uniqueValue{kind, "displayName and version", s.DisplayName + " " + s.Version}
}

func planArtifact[S gateway.ArtifactSpec[S]](ctx context.Context, p *preview, it *item, desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) error {
	if names := (claim{it.site, uniqueValue{kind: it.Kind}}); !p.listed[names] {
		listed, err := gateway.ArtifactsOf[S](it.connection.Client).List(ctx)
		if err != nil {
			return err
		}
		for _, a := range listed {
			p.taken[claim{it.site, nameOfArtifact(it.Kind, a.Spec.Summary())}] = "the object " + a.Metadata.Name + " at the gateway"
		}
		p.listed[names] = true
	}
	if observed != nil {
		it.frees = []uniqueValue{nameOfArtifact(it.Kind, observed.Spec.Summary())}
	}
	it.unique = []uniqueValue{{it.Kind, "handle", desired.Name}, nameOfArtifact(it.Kind, desired.Spec.Summary())}
	it.effect = func(ctx context.Context) error {
		at, path, kind := v1alpha1.ArtifactObservation{ID: desired.Name, Endpoint: it.site.endpoint}, url.PathEscape(desired.Name), gateway.Kind(it.Kind)
		switch spec := any(desired.Spec).(type) {
		case gateway.LLMProviderSpec:
			deployed(p, it, func(mg *v1alpha1.LlmProvider) {
				mg.Status.Deployed, mg.Status.AtProvider.ArtifactObservation = true, at
				mg.Status.AtProvider.Revision = convert.LLMProviderRevision(&gateway.LLMProvider{Metadata: gateway.Metadata{Annotations: desired.Annotations}, Spec: spec})
			})
			p.show(it, "llm-providers/"+path, named(desired.Name))
		case gateway.LLMProxySpec:
			deployed(p, it, func(mg *v1alpha1.LlmProxy) { mg.Status.AtProvider.ArtifactObservation = at })
		default:
			deployed(p, it, func(mg managedResource) {
				status := reflect.ValueOf(mg).Elem().FieldByName("Status").FieldByName("AtProvider")
				status.FieldByName("ID").SetString(at.ID)
				status.FieldByName("Endpoint").SetString(at.Endpoint)
			})
		}
		if kind.HasKeys() {
			p.show(it, kind.ArtifactPath()+"/"+path+"/api-keys", map[string]any{"apiKeys": nil})
		}
		if spec, ok := any(desired.Spec).(gateway.RestAPISpec); ok {
			it.site.readOffers(ctx, it.connection.Client)
			it.site.offered[desired.Name] = spec.SubscriptionPlans
			p.show(it, "subscriptions?apiId="+url.QueryEscape(desired.Name), map[string]any{"subscriptions": nil})
		}
		return nil
	}
	return nil
}

func (p *preview) planTemplate(it *item, desired gateway.LLMProviderTemplateWrite) {
	it.unique = []uniqueValue{{it.Kind, "handle", desired.Name}}
	it.effect = func(context.Context) error {
		deployed(p, it, func(mg *v1alpha1.LlmProviderTemplate) {
			mg.Status.Deployed = true
			mg.Status.AtProvider = v1alpha1.LlmProviderTemplateObservation{
				ID: desired.Name, Endpoint: it.site.endpoint, Revision: convert.TemplateRevision(&gateway.LLMProviderTemplate{Spec: desired.Spec}),
			}
		})
		p.show(it, "llm-provider-templates/"+url.PathEscape(desired.Name), named(desired.Name))
		return nil
	}
}

func (p *preview) planSecret(it *item, desired gateway.ManagedSecretWrite) {
	it.unique = []uniqueValue{{it.Kind, "handle", desired.Name}}
	it.effect = func(context.Context) error {
		deployed(p, it, func(mg *v1alpha1.ManagedSecret) {
			mg.Status.AtProvider = v1alpha1.ManagedSecretObservation{ID: desired.Name, Endpoint: it.site.endpoint, UpdateStamp: new(metav1.NewMicroTime(time.Now()))}
		})
		it.site.newSecrets[strings.ToLower(desired.Name)] = true
		body := named(desired.Name)
		body["spec"] = map[string]string{"description": desired.Description} // It names the owner.
		p.snapshot.show(it.connection.Location(), "secrets/"+url.PathEscape(desired.Name), body)
		return nil
	}
}

// planKey is for a key that gets a new value.
func (p *preview) planKey(it *item, id gateway.APIKeyID) {
	it.unique = []uniqueValue{{it.Kind, "parent and name", id.Parent.Path() + "/" + id.Name}}
	it.effect = func(context.Context) error {
		deployed(p, it, func(mg *v1alpha1.ApiKey) {
			mg.Status.AtProvider = v1alpha1.ApiKeyObservation{ID: id.Name, ParentKind: string(id.Parent.Kind), ParentID: id.Parent.Handle, Endpoint: it.site.endpoint}
		})
		if name := connectionsecret.Name(it.mg); name != "" {
			// A proxy that uses the key only has to see that the value is new.
			p.overlay.put(&corev1.Secret{
				ObjectMeta: metav1.ObjectMeta{Namespace: it.Namespace, Name: name}, Data: map[string][]byte{v1alpha1.DefaultAPIKeyKey: []byte(rand.Text())},
			})
		}
		return nil
	}
}

// planPlan takes the plan at the gateway, or nil.
func (p *preview) planPlan(ctx context.Context, it *item, mg *v1alpha1.SubscriptionPlan, observed *gateway.SubscriptionPlan) error {
	s, nameOf := it.site, func(plan gateway.SubscriptionPlan) uniqueValue {
		return uniqueValue{it.Kind, "planName", plan.PlanName}
	}
	if names := (claim{s, uniqueValue{kind: it.Kind}}); !p.listed[names] {
		if err := s.readPlans(ctx, it.connection.Client); err != nil {
			return err
		}
		for _, other := range s.plans {
			p.taken[claim{s, nameOf(other)}] = "the plan " + other.ID + " at the gateway"
		}
		p.listed[names] = true
	}
	plan := gateway.SubscriptionPlan{ID: "new-" + string(mg.UID)}
	if observed != nil {
		plan, it.frees = *observed, []uniqueValue{nameOf(*observed)}
	}
	if it.Action != Unchanged {
		plan.PlanName = mg.Spec.ForProvider.PlanName
		if status := mg.Spec.ForProvider.Status; status != nil {
			plan.Status = string(*status)
		}
	}
	it.unique = []uniqueValue{nameOf(plan)}
	it.effect = func(context.Context) error {
		s.plans, s.plansAt = append(slices.DeleteFunc(s.plans, func(other gateway.SubscriptionPlan) bool { return other.ID == plan.ID }), plan), it.connection
		deployed(p, it, func(mg *v1alpha1.SubscriptionPlan) {
			mg.Status.AtProvider = v1alpha1.SubscriptionPlanObservation{ID: plan.ID, PlanName: plan.PlanName, Endpoint: s.endpoint}
		})
		return nil
	}
	return nil
}

// showPlans makes the new plans and names appear in the gateways' lists.
func (p *preview) showPlans() {
	for _, s := range p.sites {
		if s.plansAt != nil {
			p.snapshot.show(s.plansAt.Location(), "subscription-plans", map[string]any{"subscriptionPlans": s.plans})
			s.plansAt = nil
		}
	}
}

// planName returns the name of the plan with an ID, or else the ID, or nil for no plan.
func planName(ctx context.Context, it *item, id any) any {
	_ = it.site.readPlans(ctx, it.connection.Client) // The ID will do.
	if i := slices.IndexFunc(it.site.plans, func(plan gateway.SubscriptionPlan) bool { return plan.ID == id }); i >= 0 {
		return it.site.plans[i].PlanName
	}
	return orNil(id)
}
