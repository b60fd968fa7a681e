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

package function

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// A part of a product: an API or a plan.
type part struct {
	name, object string
	ready        bool
	reason       string
	message      string
	// withdrawn says why the part is kept after its removal from the spec.
	withdrawn string
	// observed is the managed resource, or nil.
	observed *resource
	// failsProduct is true if no managed resource reports the part's problem, so the product's condition gets its reason.
	failsProduct bool
}

// restAPI returns the desired RestApi for an API in the spec.
func (c productFacts) restAPI(a productAPI, planRefs []any) map[string]any {
	name, spec := objectName(c.Name, a.Name), c.managed(a.AdoptionPolicy)
	object := c.object(v1alpha1.RestApiKind, name, spec)
	setHandle(object, a.ExternalName, c.Observed[prefixAPI+a.Name])
	if a.Deprecation != nil {
		since := c.deprecatedAt(c.Observed[prefixAPI+a.Name])
		annotate(object, AnnotationDeprecatedAt, string(since))
		a.ForProvider = c.withDeprecationHeaders(a, since)
	}
	if c.isBack(a) {
		// The entry is back, but Kubernetes cannot undo a deletion. So let the RestApi go without its API. Crossplane
		// then creates it again under the same name, which the API's owner annotation still has.
		spec["managementPolicies"] = []any{string(xpv2.ManagementActionObserve)}
	}
	spec["forProvider"] = with(a.ForProvider, "subscriptionPlanRefs", planRefs)
	return object
}

// decideAPIs returns the decision for a product with spec.apis: its RestApis, SubscriptionPlans, status and
// conditions.
func (c productFacts) decideAPIs() decision {
	v := decision{Composed: map[string]desiredResource{}}
	withdrawn := c.withdrawn()
	refs := c.planRefs(withdrawn)

	var apis, plans []part
	for _, a := range c.Spec.APIs {
		name, object := prefixAPI+a.Name, objectName(c.Name, a.Name)
		entry := part{name: a.Name, object: object}
		if len(refs) == 0 && c.Taken[name] == nil && c.Observed[name] == nil {
			// An API without a list of plans would accept every plan of the gateway.
			entry.reason, entry.message = string(v1alpha1.ReasonPlanMissing), "it waits for a plan; see the condition "+TypePlansReady
			apis = append(apis, entry)
			continue
		}
		entry = checkHandle(a.ExternalName, explainDeprecation(a.Deprecation, c.compose(&v, name, c.restAPI(a, refs), entry)))
		apis, v.NotReady = append(apis, entry), v.NotReady || entry.failsProduct
		if c.Taken[name] != nil {
			continue
		}
		c.protect(&v, prefixAPIUsage+a.Name, v1alpha1.SchemeGroupVersion.String(), v1alpha1.RestApiKind, object, apiReason(c.Name))
		if r := c.Observed[name]; a.ExternalName != "" || c.hasOutsideHandle(r) || waitsForCallers(r) {
			keepWhileUsed(v.Composed[name].Object)
		}
	}
	for _, p := range c.Spec.Plans {
		if p.SubscriptionPlanRef != nil {
			entry := v.keepComposedPlan(c, c.reference(p))
			// Crossplane derives readiness only from composed resources, and this plan is
			// referenced.
			v.NotReady = v.NotReady || !entry.ready
			plans = append(plans, entry)
			continue
		}
		name, object := prefixPlan+p.Name, objectName(c.Name, p.Name)
		spec := c.managed(p.AdoptionPolicy)
		forProvider := maps.Clone(p.ForProvider)
		if forProvider == nil {
			forProvider = map[string]any{}
		}
		if text(forProvider, "planName") == "" {
			forProvider["planName"] = object
		}
		spec["forProvider"] = forProvider
		plans = append(plans, c.compose(&v, name, c.object(v1alpha1.SubscriptionPlanKind, object, spec), part{name: p.Name, object: object}))
	}
	for _, name := range slices.Sorted(maps.Keys(withdrawn.apis)) {
		apis = append(apis, c.keepAPI(&v, name, withdrawn.apis[name], refs))
	}
	for _, object := range slices.Sorted(maps.Keys(withdrawn.plans)) {
		entry := part{name: afterLastDot(object), object: object, withdrawn: withdrawn.plans[object], ready: true}
		if name, r := c.composedPlan(object); r != nil {
			spec := c.observedSpec(r)
			spec["forProvider"] = fields(r.Object.Object, "spec", "forProvider")
			entry = c.compose(&v, name, c.object(v1alpha1.SubscriptionPlanKind, object, spec), entry)
		}
		plans = append(plans, entry)
	}
	byName := func(a, b part) int {
		return cmp.Or(strings.Compare(a.object, b.object), strings.Compare(a.name, b.name))
	}
	slices.SortFunc(apis, byName)
	slices.SortFunc(plans, byName)

	v.Conditions = []condition{
		summary(TypeAPIsReady, "API", apis),
		summary(TypePlansReady, "plan", plans),
		withdrawnCondition(apis, plans),
	}
	v.Status = map[string]any{
		"apis":      statusOf(apis, "restApi", apiDetails),
		"plans":     statusOf(plans, "subscriptionPlan", planDetails),
		"catalogue": c.catalogue(plans),
		"summary": fmt.Sprintf("%d of %s, %d of %s ready",
			readyOf(apis), count(len(apis), "API", "APIs"), readyOf(plans), count(len(plans), "plan", "plans")),
	}
	v.Waiting = readyOf(apis) < len(apis) || readyOf(plans) < len(plans) || withdrawn.any()
	return v
}

// keepAPI composes a removed API as it is, unless the API is left to the provider, and returns its part.
func (c productFacts) keepAPI(v *decision, name string, w withdrawnAPI, planRefs []any) part {
	r := c.Observed[name]
	entry := part{name: strings.TrimPrefix(name, prefixAPI), object: r.Object.GetName(), withdrawn: w.why}
	if w.stage == dropped {
		if c.owesDeleteCredentials(r) {
			c.endKeptAPI(v, name, planRefs)
		}
		entry.ready, entry.observed = true, r
		return entry
	}
	kept := c.removedAPI(r, planRefs)
	if entry = c.compose(v, name, kept, entry); w.keepsWhileUsed {
		keepWhileUsed(kept)
	}
	if w.stage == used {
		c.protect(v, prefixAPIUsage+entry.name, v1alpha1.SchemeGroupVersion.String(), v1alpha1.RestApiKind, entry.object, apiReason(c.Name))
	}
	return entry
}

// removedAPI returns the desired RestApi for an API that the spec no longer has.
func (c productFacts) removedAPI(r *resource, planRefs []any) map[string]any {
	spec := c.observedSpec(r)
	spec["forProvider"] = with(fields(r.Object.Object, "spec", "forProvider"), "subscriptionPlanRefs", planRefs)
	api := c.object(v1alpha1.RestApiKind, r.Object.GetName(), spec)
	if handle := meta.GetExternalName(r.Object); handle != r.Object.GetName() {
		setHandle(api, handle, r)
	}
	return api
}

// compose adds a desired resource, and returns p with the resource's readiness and message.
func (c productFacts) compose(v *decision, name string, desired map[string]any, p part) part {
	if o := c.Taken[name]; o != nil {
		p.reason, p.failsProduct, p.message = reasonConflict, true, explainTaken(o)
		return p
	}
	r := c.Observed[name]
	ready, applied := managedState(desired, r)
	v.Composed[name] = desiredResource{Object: desired, Ready: ready}
	p.observed = r
	// If the resource is applied, its message is a warning.
	p.ready, p.message = ready, inProductsTerms(applied.Message)
	if !ready || applied.Status != isTrue {
		p.reason = applied.Reason
	}
	if applied.Reason == string(v1alpha1.ReasonGatewayUnavailable) {
		// The cause may be in the cluster, such as a missing provider config, so the text claims no outage.
		p.message = fmt.Sprintf("the gateway of %s keeps its last applied state, and the provider retries: %s",
			configName(fields(desired, "spec", "providerConfigRef")), applied.Message)
	}
	return p
}

// planOfAPI matches a RestApi's field path that has no counterpart in a product, whose APIs
// all offer every plan.
var planOfAPI = regexp.MustCompile(`spec\.forProvider\.subscriptionPlanRefs\[\d+\]: `)

// inProductsTerms translates the field paths in a message of a RestApi or SubscriptionPlan to those of an APIProduct.
// The provider has already worded the remedy for the product: see remedy.Reader.
func inProductsTerms(message string) string {
	return strings.ReplaceAll(planOfAPI.ReplaceAllString(message, ""), "spec.forProvider", "its forProvider")
}

// object returns a composed resource. Its name must never change, because a RestApi's name is
// its default handle.
func (c productFacts) object(kind, name string, spec map[string]any) map[string]any {
	return map[string]any{
		"apiVersion": v1alpha1.SchemeGroupVersion.String(),
		"kind":       kind,
		"metadata": map[string]any{
			"name":      name,
			"namespace": c.Namespace,
			"labels":    map[string]any{grant.LabelProduct: c.Name},
		},
		"spec": spec,
	}
}

// managed returns the spec fields that all managed resources of a product share.
func (c productFacts) managed(adoptionPolicy string) map[string]any {
	spec := map[string]any{}
	if len(c.Spec.ProviderConfigRef) > 0 {
		spec["providerConfigRef"] = c.Spec.ProviderConfigRef
	}
	if adoptionPolicy != "" {
		spec["adoptionPolicy"] = adoptionPolicy
	}
	return spec
}

// observedSpec returns the current providerConfigRef and adoptionPolicy of a resource that the product
// keeps, but no longer defines.
func (c productFacts) observedSpec(r *resource) map[string]any {
	spec := map[string]any{}
	if ref := fields(r.Object.Object, "spec", "providerConfigRef"); ref != nil {
		spec["providerConfigRef"] = ref
	}
	if p := text(r.Object.Object, "spec", "adoptionPolicy"); p != "" {
		spec["adoptionPolicy"] = p
	}
	return spec
}

// reference returns the state of a referenced SubscriptionPlan.
func (c productFacts) reference(p productPlan) part {
	entry := part{name: p.Name, object: p.SubscriptionPlanRef.Name}
	r := c.Plans[p.Name]
	entry.observed = r
	switch {
	case !c.PlansLookedUp[p.Name]:
		entry.reason, entry.message = reasonLookingUp, "it is being looked up"
	case r == nil:
		entry.reason = string(v1alpha1.ReasonPlanMissing)
		entry.message = fmt.Sprintf("there is no SubscriptionPlan %q in namespace %q; create it, or name another one in subscriptionPlanRef", entry.object, c.Namespace)
	default:
		var applied condition
		entry.ready, applied = managedState(nil, r)
		if !entry.ready || applied.Status != isTrue {
			entry.reason, entry.message = applied.Reason, applied.Message
		}
	}
	return entry
}

// keepComposedPlan keeps composing a plan that the product used to define and now only refers
// to. Otherwise Crossplane would delete the plan, and it would be lost once its last access
// left.
func (v *decision) keepComposedPlan(c productFacts, entry part) part {
	name, r := c.composedPlan(entry.object)
	if r == nil || slices.ContainsFunc(c.Spec.Plans, func(p productPlan) bool { return p.SubscriptionPlanRef == nil && prefixPlan+p.Name == name }) {
		return entry
	}
	spec := c.observedSpec(r)
	spec["forProvider"] = fields(r.Object.Object, "spec", "forProvider")
	entry = c.compose(v, name, c.object(v1alpha1.SubscriptionPlanKind, entry.object, spec), entry)
	entry.ready, entry.reason = false, reasonOwnPlan
	entry.message = fmt.Sprintf("SubscriptionPlan %q is composed by this product and would be deleted if the product only referred to it, so it is kept unchanged; give plan %q its forProvider back and drop subscriptionPlanRef. Other products can still refer to it", entry.object, strings.TrimPrefix(name, prefixPlan))
	return entry
}

// apiReason is the message with which Crossplane refuses to delete a RestApi.
func apiReason(product string) string {
	return fmt.Sprintf("It is part of APIProduct %q, and its subscriptions would be deleted together with it; take it out of that product's spec.apis instead", product)
}

// planObject returns the name of the SubscriptionPlan behind a product's plan.
func planObject(product string, p productPlan) string {
	if p.SubscriptionPlanRef != nil {
		return p.SubscriptionPlanRef.Name
	}
	return objectName(product, p.Name)
}

func apiNames(s productSpec) []string {
	names := make([]string, 0, len(s.APIs))
	for _, a := range s.APIs {
		names = append(names, a.Name)
	}
	slices.Sort(names)
	return names
}

func planNames(s productSpec) []string {
	names := make([]string, 0, len(s.Plans))
	for _, p := range s.Plans {
		names = append(names, p.Name)
	}
	slices.Sort(names)
	return names
}

// with returns a copy of m in which k is set to v.
func with(m map[string]any, k string, v any) map[string]any {
	c := maps.Clone(m)
	if c == nil {
		c = map[string]any{}
	}
	c[k] = v
	return c
}
