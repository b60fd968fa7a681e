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
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// The checks in this file are those of the API server and the gateway. The provider learns of them
// only from the response to a write, so no Observe makes them.

// applyNamespace puts a Namespace into the overlay, since a provider config can select its labels.
func (p *preview) applyNamespace(ctx context.Context, m manifest) {
	if after, _, err := p.readNamespace(ctx, m.key.Name); err == nil {
		next := namespaceMetadata()
		next.Name, next.Labels = m.key.Name, after.GetLabels()
		p.overlay.put(next)
	}
}

// checkNamespace refuses a new resource whose namespace is neither in the cluster nor in the files.
func (p *preview) checkNamespace(ctx context.Context, it *item) error {
	if p.stored == nil || it.stored != nil || it.Namespace == metav1.NamespaceDefault ||
		!kerrors.IsNotFound(p.overlay.Get(ctx, client.ObjectKey{Name: it.Namespace}, namespaceMetadata())) {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonRefused, "the cluster has no namespace %q; add its Namespace to the files, or correct metadata.namespace", it.Namespace)
}

// detectGeneration is for a plan that may lose a limit, which a legacy gateway cannot clear. A new resource
// may, if it takes over the plan of a pruned resource. Only a subscription shows the generation, and those
// are compared after the plans.
func detectGeneration(ctx context.Context, it *item) {
	plan, ok := it.mg.(*v1alpha1.SubscriptionPlan)
	if ok && it.connection.Generation() == connection.GenerationUnknown &&
		(!plan.Status.Deployed || slices.ContainsFunc(plan.Status.ClearOnRemoval, func(field string) bool { return parametersOf(plan)[field] == nil })) {
		_, _ = it.connection.ListSubscriptions(ctx, gateway.SubscriptionFilter{}) // The generation then stays unknown.
	}
}

// readPlans lists the gateway's plans once.
func (s *site) readPlans(ctx context.Context, at *gateway.Client) error {
	if s.plans != nil {
		return nil
	}
	listed, err := at.ListSubscriptionPlans(ctx)
	if err == nil {
		s.plansBefore, s.plans = listed, append([]gateway.SubscriptionPlan{}, listed...)
	}
	return err
}

// readOffers lists the plans of the gateway's APIs once.
func (s *site) readOffers(ctx context.Context, at *gateway.Client) {
	if s.offered != nil {
		return
	}
	s.offered = map[string][]string{}
	for _, kind := range gateway.SubscribedKinds() {
		listed, _ := at.ListArtifacts(ctx, kind) // A user may be allowed to read only subscriptions.
		for _, api := range listed {
			s.offered[gateway.APIKeyParent{Kind: kind, Handle: api.Metadata.Name}.APIName()] = gateway.OfferedPlans(api.Spec)
		}
	}
	s.offeredBefore = maps.Clone(s.offered)
}

// isShadowed reports whether the name is that of an MCP proxy whose handle a REST API has too. It needs readOffers.
func (s *site) isShadowed(name string) bool {
	api := gateway.ParseAPIName(name)
	_, isTaken := s.offered[api.Handle]
	return api.Kind == gateway.KindMCP && isTaken
}

// listSubscribers returns the subscriptions of an API, or the problem with which a create for that API would fail.
func (it *item) listSubscribers(ctx context.Context, name string) ([]gateway.Subscription, *rules.Problem) {
	listed, err := it.connection.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: name})
	switch api := gateway.ParseAPIName(name); {
	case gateway.IsAPIMissing(err) && api.Kind == gateway.KindMCP:
		return nil, rules.Problemf(v1alpha1.ReasonAPIMissing, "the gateway has no MCP proxy %q, or is older than 2.0.0-alpha and takes no subscriptions to it; "+
			"add its Mcp to the files, correct spec.forProvider.apiId, or upgrade the gateway", api.Handle)
	case gateway.IsAPIMissing(err):
		return nil, rules.Problemf(v1alpha1.ReasonAPIMissing, "the gateway has no API %q; add its RestApi to the files, or correct spec.forProvider.apiId", name)
	case api.Kind == gateway.KindMCP && len(listed) == 0:
		if it.site.readOffers(ctx, it.connection.Client); it.site.isShadowed(name) {
			return nil, rules.Problemf(v1alpha1.ReasonRefused, "%s", gateway.ShadowedMCP(api.Handle))
		}
	}
	return listed, nil
}

// planName returns the name of the plan with an ID, or else the ID.
func planName(ctx context.Context, it *item, id any) any {
	_ = it.site.readPlans(ctx, it.connection.Client) // The ID will do.
	if i := slices.IndexFunc(it.site.plans, func(plan gateway.SubscriptionPlan) bool { return plan.ID == id }); i >= 0 {
		return it.site.plans[i].PlanName
	}
	return id
}

// checkSubscription adds what the gateway would answer to the write of a subscription.
func (p *preview) checkSubscription(ctx context.Context, it *item, s *writeplan.Subscription) error {
	creates, id := it.plan.Has(writeplan.Create), it.plan.ID
	var listed []gateway.Subscription
	if creates {
		var refusal *rules.Problem
		if listed, refusal = it.listSubscribers(ctx, s.API); refusal != nil {
			return refusal
		}
		it.unique = append(it.unique, uniqueValue{it.Kind, writeplan.Unique{Field: "ID", Value: id}})
		if s.Immutable != nil {
			it.refusePart(string(s.Immutable.Reason), s.Immutable.Message)
		}
	}
	if err := checkPlan(ctx, it, s.API, s.NewPlan); err != nil {
		return err
	}
	// A resource without a subscription has no API in its plan, and only checks a leaked token.
	if it.sendsCredential() && s.API != "" {
		p.claimCredential(ctx, it, s.API)
	}
	isOwned := func(id string) bool {
		return slices.ContainsFunc(p.stored.WithID(gateway.KindSubscription, id), func(r *inventory.Resource) bool { return r.Owns && it.site.has(r) })
	}
	switch {
	case !creates:
	case s.IDTaken && (isOwned(id) || !s.MayAdopt):
		return rules.Problemf(v1alpha1.ReasonConflict, "the ID %q is taken at the gateway; choose another spec.forProvider.externalRefId", id)
	case s.IDTaken:
		it.doubt.write = true
		it.note("the gateway has a subscription with this ID, which the provider adopts if it matches; to see the changes, set the annotation crossplane.io/external-name to " + id)
	case len(s.Siblings) > 0:
		// The IDs are from the list, because a create records only a time in place of very many siblings.
		var unowned []string
		for _, other := range listed {
			if strings.TrimSpace(other.ApplicationID) == s.Application && !isOwned(other.ID) {
				unowned = append(unowned, other.ID)
			}
		}
		it.noteUnowned(s.Application, unowned)
	}
	return nil
}

// noteUnowned names the subscriptions that a new Subscription may be meant to import.
func (it *item) noteUnowned(application string, ids []string) {
	if len(ids) == 0 {
		return
	}
	candidates, certain := remedy.Candidates(application, ids)
	toImport := "Make sure that a subscription is this customer's before you import it by the annotation crossplane.io/external-name"
	if certain {
		toImport = "To import it, set the annotation crossplane.io/external-name to its ID"
	}
	it.note(fmt.Sprintf("no resource owns %s; unless the token is the same, this creates another subscription to this API for %s. %s",
		candidates, cmp.Or(application, "callers without an application"), toImport))
}

// checkPlan refuses a plan that the gateway would not give to a subscription of an API.
func checkPlan(ctx context.Context, it *item, api, planID string) error {
	s := it.site
	if planID == "" {
		return nil
	}
	if err := s.readPlans(ctx, it.connection.Client); gateway.IsHidden(err) {
		return nil
	} else if err != nil {
		return err
	}
	i := slices.IndexFunc(s.plans, func(plan gateway.SubscriptionPlan) bool { return plan.ID == planID })
	if i < 0 {
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "the gateway has no plan with the ID %q; correct spec.forProvider.subscriptionPlanId", planID)
	}
	s.readOffers(ctx, it.connection.Client)
	offer := offerOf(s.plans[i], api, s.offered)
	switch why := offer.WhyClosed(); {
	case why == "":
		return nil
	case offer.PlanStatus == string(v1alpha1.SubscriptionPlanInactive):
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "%s, so it takes no new subscriptions; make it ACTIVE, or choose another plan", why)
	default:
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "%s, only %s; add the plan to the API, or choose one of those", why, strings.Join(offer.Offered, ", "))
	}
}

// checkSecrets refuses a spec whose expressions name a secret that the gateway will not have.
func checkSecrets(ctx context.Context, it *item, spec []byte) error {
	s := it.site
	handles, _, _ := translate.SecretsOf(gateway.Document{Spec: spec})
	for _, handle := range handles {
		// The provider writes its own secrets with the artifact. Some databases ignore case.
		if strings.HasPrefix(handle, translate.OwnSecretPrefix) || s.newSecrets[strings.ToLower(handle)] {
			continue
		}
		if s.secrets == nil {
			listed, err := it.connection.ListManagedSecrets(ctx)
			if gateway.IsHidden(err) {
				return nil
			} else if err != nil {
				return err
			}
			s.secrets = map[string]bool{}
			for _, secret := range listed {
				s.secrets[strings.ToLower(secret.Name)] = true
			}
		}
		if !s.secrets[strings.ToLower(handle)] {
			return rules.Problemf(v1alpha1.ReasonRefused, "the gateway has no secret %q; add a ManagedSecret of that name to the files, or correct the expression", handle)
		}
	}
	return nil
}

type policy struct{ name, version string }

// policiesIn returns the policies in the spec of an artifact of any kind.
func policiesIn(spec []byte) (found []policy) {
	var visit func(value any, isPolicy bool)
	visit = func(value any, isPolicy bool) {
		switch v := value.(type) {
		case []any:
			for _, item := range v {
				visit(item, isPolicy)
			}
		case fields:
			if name, ok := v["name"].(string); ok && isPolicy {
				version, _ := v["version"].(string)
				found = append(found, policy{name, version})
				return
			}
			for key, item := range v {
				if !translate.IsParams(key) {
					visit(item, strings.HasSuffix(strings.ToLower(key), "policies"))
				}
			}
		}
	}
	var value any
	_ = json.Unmarshal(spec, &value) // A spec that is no JSON has no policies.
	visit(value, false)
	slices.SortFunc(found, func(a, b policy) int { return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.version, b.version)) })
	return slices.Compact(found)
}

// notePolicies names the policies that may be misspelt. The gateway does not list the policies that
// it has, so its objects are the only evidence.
func notePolicies(ctx context.Context, it *item, spec []byte) {
	s := it.site
	for _, wanted := range policiesIn(spec) {
		if s.policies == nil {
			documents, err := it.connection.ListDocuments(ctx)
			if err != nil {
				return
			}
			s.policies = map[policy]bool{}
			for _, d := range documents {
				for _, used := range policiesIn(d.Spec) {
					s.policies[used], s.policies[policy{name: used.name}] = true, true // No version stands for any.
				}
			}
		}
		// The provider fills in that version by itself, and every gateway with the policy has it.
		if wanted == (policy{routing.PolicySubscription, translate.SubscriptionV1}) && s.policies[policy{name: wanted.name}] {
			continue
		}
		if !s.policies[wanted] && !it.unknowns.isIn(wanted.name) && !it.unknowns.isIn(wanted.version) {
			it.note(fmt.Sprintf("no object at the gateway uses the policy %s; check its name and version, since the gateway refuses a policy that it lacks",
				strings.TrimSpace(strconv.Quote(wanted.name)+" "+wanted.version)))
		}
	}
}
