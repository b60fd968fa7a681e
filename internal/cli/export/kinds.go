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

package export

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (e *exporter) secrets() (all []candidate) {
	var narrowedTo []gateway.Document
	if api := e.narrowedAPI(); api != nil {
		spec, _ := json.Marshal(api.Spec) //nolint:errchkjson // The spec was decoded from JSON.
		narrowedTo = []gateway.Document{{Kind: gateway.KindRestAPI, Metadata: api.Metadata, Spec: spec}}
	}
	for _, secret := range e.objects.Secrets {
		if translate.IsRetiredSecret(&secret) {
			continue // For the provider it does not exist.
		}
		p, owner := translate.ManagedSecretParameters(&secret)
		c := byHandle(secret.Name, owner, &secret.Status)
		if strings.HasPrefix(strings.ToLower(secret.Name), translate.OwnSecretPrefix) {
			c.partOf = cmp.Or(owner, "the resource whose credential it holds")
		}
		users, _ := translate.SecretUsers(secret.Name, narrowedTo)
		c.unwanted = e.options.api != "" && len(users) == 0
		c.build = func(d *draft) error {
			d.resource = &v1alpha1.ManagedSecret{Spec: v1alpha1.ManagedSecretSpec{ForProvider: p}}
			d.lacks(secret.Unknown)
			d.needf("the value is not exported; put it into a Secret, and name that in spec.forProvider.valueSecretRef")
			return d.compared(translate.DiffManagedSecret(translate.ManagedSecret(secret.Name, p, "", owner), &secret), nil)
		}
		all = append(all, c)
	}
	return all
}

// narrowedAPI returns the API of --api, or nil.
func (e *exporter) narrowedAPI() *gateway.RestAPI {
	if i := slices.IndexFunc(e.objects.APIs, func(a gateway.RestAPI) bool { return a.Metadata.Name == e.options.api }); i >= 0 {
		return &e.objects.APIs[i]
	}
	return nil
}

func (e *exporter) plans() (all []candidate) {
	used, api := map[string]bool{}, e.narrowedAPI()
	for _, s := range e.objects.Subscriptions {
		used[s.SubscriptionPlanID] = true
	}
	for _, plan := range e.objects.Plans {
		offered := func(name string) bool { return strings.EqualFold(name, plan.PlanName) } // As the gateway compares them.
		all = append(all, candidate{
			id: plan.ID, externalName: plan.ID, title: strconv.Quote(plan.PlanName), name: plan.PlanName, created: plan.CreatedAt, unknown: plan.Unknown,
			unwanted: api != nil && !used[plan.ID] && !slices.ContainsFunc(api.Spec.SubscriptionPlans, offered),
			build: func(d *draft) error {
				p := translate.PlanParameters(&plan)
				d.resource = &v1alpha1.SubscriptionPlan{Spec: v1alpha1.SubscriptionPlanSpec{ForProvider: p}}
				if left := translate.UnspecifiedLimits(p, &plan); len(left) > 0 {
					d.notes = append(d.notes, "the plan keeps "+translate.DescribeLimits(left, &plan)+", which a spec cannot express")
				}
				return d.compared(translate.DiffPlan(p, &plan, true).Paths, nil)
			},
		})
	}
	return all
}

func (e *exporter) subscriptions() (all []candidate) {
	planNames, elsewhere := map[string]string{}, map[string]string{}
	for _, p := range e.objects.Plans {
		planNames[p.ID] = p.PlanName
	}
	for _, a := range e.objects.Artifacts {
		if c := byHandle(a.Metadata.Name, a.Metadata.Annotations[v1alpha1.AnnotationOwner], a.Status); e.cluster.Owner(a.Kind(), c.id, c.created) == nil {
			elsewhere[gateway.APIKeyParent{Kind: a.Kind(), Handle: c.id}.APIName()] = c.owner
		}
	}
	for i := range e.objects.Subscriptions {
		s := &e.objects.Subscriptions[i]
		all = append(all, candidate{
			id: s.ID, externalName: s.ID, title: fmt.Sprintf("%q of API %q", s.ID, s.API),
			name: s.Parent().Handle + "-" + s.ApplicationID, hashed: true, created: s.CreatedAt, partOf: e.partOfSoftDeleted(s.Parent()),
			unknown: s.Unknown,
			build: func(d *draft) error {
				mg := &v1alpha1.Subscription{Spec: v1alpha1.SubscriptionSpec{ForProvider: e.subscriptionParameters(s, planNames)}}
				d.resource = mg
				if owner := elsewhere[s.API]; owner != "" && !e.options.takeOver {
					// A subscription does not name its owner, and two owners would undo each other's writes.
					d.needf("API %q belongs to %s, which was not found in this cluster; check that no other cluster manages its subscriptions, and set spec.writeConnectionSecretToRef", s.API, owner)
				}
				if e.manages(d) {
					// The subscription keeps its token. The Secret gets a token only at a rotation.
					mg.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: d.name}
				}
				return nil
			},
		})
	}
	return all
}

func (e *exporter) subscriptionParameters(s *inventory.Subscription, planNames map[string]string) v1alpha1.SubscriptionParameters {
	kind, handle := translate.APIFields(s.API)
	p := v1alpha1.SubscriptionParameters{
		APIKind:               kind,
		APIIDRef:              e.reference(s.Parent().Kind, handle),
		SubscriptionPlanIDRef: e.reference(gateway.KindSubscriptionPlan, s.SubscriptionPlanID),
		ApplicationID:         optional(strings.TrimSpace(s.ApplicationID)), // As the provider compares it.
		BillingCustomerID:     optional(s.BillingCustomerID),
		BillingSubscriptionID: optional(s.BillingSubscriptionID),
	}
	if p.APIIDRef == nil {
		p.APIID = &handle
	}
	switch name := planNames[s.SubscriptionPlanID]; {
	case p.SubscriptionPlanIDRef != nil:
	case name != "":
		p.SubscriptionPlanName = &name
	default:
		p.SubscriptionPlanID = optional(s.SubscriptionPlanID)
	}
	if s.Status != gateway.SubscriptionActive && s.Status != "" {
		p.Status = new(v1alpha1.SubscriptionStatusValue(s.Status))
	}
	return p
}

func optional(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

func (e *exporter) keys() (all []candidate) {
	newest := newestKeys(e.objects.Keys)
	for _, key := range e.objects.Keys {
		name, owner, partOf := key.Name, translate.ReadAPIKeyRecord(&key.APIKey).Owner, e.partOfSoftDeleted(key.Parent)
		if owner != "" {
			// An ApiKey finds the keys of its rotations by its first name.
			name = gateway.APIKeyFirstName(key.Name)
			if newest[keyOwner{key.Parent, owner, gateway.APIKeyFamily(key.Name)}].Name != key.Name {
				partOf = owner + ", whose rotation has replaced it"
			}
		}
		all = append(all, candidate{
			id: inventory.KeyID(key.Parent, key.Name), externalName: name, title: fmt.Sprintf("%q of %s", key.Name, key.Parent),
			name: key.Parent.Handle + "-" + key.Name, hashed: true, created: key.CreatedAt, owner: owner, partOf: partOf, unknown: key.Unknown,
			build: func(d *draft) error {
				p := v1alpha1.ApiKeyParameters{Parent: v1alpha1.APIKeyParent{Kind: string(key.Parent.Kind), IDRef: e.reference(key.Parent.Kind, key.Parent.Handle)}}
				if former, ok := record.ParseOwner(owner); ok && former.Namespace != e.options.namespace {
					p.Parent.IDRef = nil // The ApiKey works only in its former namespace.
				}
				if p.Parent.IDRef == nil {
					p.Parent.ID = &key.Parent.Handle
				}
				if key.ExpiresAt != nil {
					p.ExpiresAt = &metav1.Time{Time: *key.ExpiresAt}
					if key.ExpiresAt.Before(time.Now()) {
						d.notes = append(d.notes, "the key has expired, so the resource reports Expired")
					}
				}
				d.resource = &v1alpha1.ApiKey{Spec: v1alpha1.ApiKeySpec{ForProvider: p}}
				d.needf("the gateway does not return the key; put it into a Secret, and name that in spec.forProvider.apiKeySecretRef")
				if !translate.IsAPIKeyName(key.Name) {
					return errors.New("the provider does not accept the key's name; replace the key with an ApiKey")
				}
				return d.compared(translate.DiffAPIKey(translate.APIKey(key.Name, p, "", translate.APIKeyRecord{}), &key.APIKey, false), nil)
			},
		})
	}
	return all
}
