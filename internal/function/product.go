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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Composition names of an APIProduct's resources.
const (
	prefixAPI      = "api-"
	prefixAPIUsage = "usage-of-api-"
	prefixPlan     = "plan-"
	nameProtection = "protection"
)

// A Usage is Crossplane's protection from deletion.
const (
	usageAPIVersion = "protection.crossplane.io/v1beta1"
	usageKind       = "Usage"
)

// Reasons of an APIProduct's conditions.
const (
	reasonReady       = "Ready"
	reasonNotReady    = "NotReady"
	reasonInUse       = "InUse"
	reasonNothing     = "Nothing"
	reasonAsked       = "Asked"
	reasonUnprotected = "Unprotected"
	reasonOwnPlan     = "OwnPlan"
)

// productFacts are the input of decideProduct.
type productFacts struct {
	Name, Namespace string
	Spec            productSpec
	// Observed holds the composed resources by composition name.
	Observed map[string]*resource
	// Accesses are all Subscriptions of the namespace. They are looked up only while an API or
	// plan is withdrawn.
	Accesses []*unstructured.Unstructured
	LookedUp bool
	// Plans holds the referenced SubscriptionPlans that exist, by their names in the product.
	// PlansLookedUp says which references Crossplane has looked up.
	Plans         map[string]*resource
	PlansLookedUp map[string]bool
}

// A part of a product: an API or a plan.
type part struct {
	name, object string
	ready        bool
	reason       string
	message      string
	// withdrawn says why the part is kept after its removal from the spec.
	withdrawn string
}

// decideProduct returns the desired resources, status and conditions of an APIProduct.
func decideProduct(c productFacts) decision {
	v := decision{Composed: map[string]desiredResource{}}
	withdrawn := c.withdrawn()
	refs := c.planRefs(withdrawn)

	var apis, plans []part
	for _, a := range c.Spec.APIs {
		name, object := prefixAPI+a.Name, objectName(c.Name, a.Name)
		spec := c.managed(a.AdoptionPolicy)
		spec["forProvider"] = with(a.ForProvider, "subscriptionPlanRefs", refs)
		apis = append(apis, v.compose(name, c.Observed[name], c.object(v1alpha1.RestApiKind, object, spec), part{name: a.Name, object: object}))
		c.protect(&v, prefixAPIUsage+a.Name, v1alpha1.SchemeGroupVersion.String(), v1alpha1.RestApiKind, object, apiReason(c.Name))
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
		plans = append(plans, v.compose(name, c.Observed[name], c.object(v1alpha1.SubscriptionPlanKind, object, spec), part{name: p.Name, object: object}))
	}
	for _, name := range slices.Sorted(maps.Keys(withdrawn.apis)) {
		r := c.Observed[name]
		spec := c.observedSpec(r)
		spec["forProvider"] = with(fields(r.Object.Object, "spec", "forProvider"), "subscriptionPlanRefs", refs)
		apis = append(apis, v.compose(name, r, c.object(v1alpha1.RestApiKind, r.Object.GetName(), spec), part{
			name: strings.TrimPrefix(name, prefixAPI), object: r.Object.GetName(), withdrawn: withdrawn.apis[name].why}))
		if !withdrawn.apis[name].deleting {
			c.protect(&v, prefixAPIUsage+strings.TrimPrefix(name, prefixAPI), v1alpha1.SchemeGroupVersion.String(), v1alpha1.RestApiKind, r.Object.GetName(), apiReason(c.Name))
		}
	}
	for _, object := range slices.Sorted(maps.Keys(withdrawn.plans)) {
		entry := part{name: afterLastDot(object), object: object, withdrawn: withdrawn.plans[object], ready: true}
		if name, r := c.composedPlan(object); r != nil {
			spec := c.observedSpec(r)
			spec["forProvider"] = fields(r.Object.Object, "spec", "forProvider")
			entry = v.compose(name, r, c.object(v1alpha1.SubscriptionPlanKind, object, spec), entry)
		}
		plans = append(plans, entry)
	}
	byName := func(a, b part) int {
		return cmp.Or(strings.Compare(a.object, b.object), strings.Compare(a.name, b.name))
	}
	slices.SortFunc(apis, byName)
	slices.SortFunc(plans, byName)

	protected := condition{Type: TypeProtected, Status: isFalse, Reason: reasonUnprotected, Message: "it can be deleted once no access is left"}
	if c.Spec.Protected {
		protected = condition{Type: TypeProtected, Status: isTrue, Reason: reasonAsked, Message: "spec.protected is true; set it to false to be able to delete this product"}
		c.protect(&v, nameProtection, Group+"/"+Version, kindProduct, c.Name, protected.Message)
		if !isReady(c.Observed[nameProtection]) {
			protected = condition{Type: TypeProtected, Status: isUnknown, Reason: reasonPending, Message: "spec.protected is true, but the Usage that blocks the deletion of this product is not ready yet"}
		}
	}
	v.Conditions = []condition{
		summary(TypeAPIsReady, "API", apis),
		summary(TypePlansReady, "plan", plans),
		withdrawnCondition(apis, plans),
		protected,
	}
	v.Status = map[string]any{
		"apis":  statusOf(apis, "restApi"),
		"plans": statusOf(plans, "subscriptionPlan"),
		"summary": fmt.Sprintf("%d of %s, %d of %s ready",
			readyOf(apis), count(len(apis), "API", "APIs"), readyOf(plans), count(len(plans), "plan", "plans")),
	}
	v.Waiting = readyOf(apis) < len(apis) || readyOf(plans) < len(plans) || withdrawn.any()
	avoidInvalidNames(c.Name, v.Composed)
	return v
}

// compose adds a desired resource, and returns p with the resource's readiness and message.
func (v *decision) compose(name string, r *resource, desired map[string]any, p part) part {
	ready, applied := managedState(desired, r)
	v.Composed[name] = desiredResource{Object: desired, Ready: ready}
	// If the resource is applied, its message is a warning.
	p.ready, p.message = ready, inProductsTerms.Replace(planOfAPI.ReplaceAllString(applied.Message, ""))
	if !ready || applied.Status != isTrue {
		p.reason = applied.Reason
	}
	if applied.Reason == string(v1alpha1.ReasonGatewayUnavailable) {
		p.message = fmt.Sprintf("the gateway cannot be asked; what is there stays as it is, and it is tried again by itself; if it lasts, look at %s: %s",
			configName(fields(desired, "spec", "providerConfigRef")), applied.Message)
	}
	return p
}

// planOfAPI matches a RestApi's field path that has no counterpart in a product, whose APIs
// all offer every plan.
var planOfAPI = regexp.MustCompile(`spec\.forProvider\.subscriptionPlanRefs\[\d+\]: `)

// inProductsTerms translates the remedies in messages of a RestApi or SubscriptionPlan to
// edits of the APIProduct.
var inProductsTerms = strings.NewReplacer(
	"choose another one with the annotation crossplane.io/external-name, give this object another name, or delete the RestApi that this object replaces", "give the API or the product another name",
	", or set the annotation crossplane.io/external-name to that API's handle if this object is to replace or import it", "",
	"choose another spec.forProvider.planName", "give the plan another planName",
	"the SubscriptionPlan that this object replaces", "the SubscriptionPlan that it replaces",
	"set spec.adoptionPolicy to", "set its adoptionPolicy to",
	"spec.forProvider", "its forProvider",
	"baseline of this object", "baseline of its RestApi",
)

// object returns a composed resource. Its name must never change, because a RestApi's name is
// its handle.
func (c productFacts) object(kind, name string, spec map[string]any) map[string]any {
	return map[string]any{
		"apiVersion": v1alpha1.SchemeGroupVersion.String(),
		"kind":       kind,
		"metadata": map[string]any{
			"name":      name,
			"namespace": c.Namespace,
			"labels":    map[string]any{LabelProduct: c.Name},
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

// observedSpec returns the same fields as managed, unchanged, for a resource that the product
// no longer defines.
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
	entry = v.compose(name, r, c.object(v1alpha1.SubscriptionPlanKind, entry.object, spec), entry)
	entry.ready, entry.reason = false, reasonOwnPlan
	entry.message = fmt.Sprintf("SubscriptionPlan %q is composed by this product and would be deleted if that only referred to it, so it is kept as it was; give plan %q its forProvider back and drop subscriptionPlanRef. Other products can refer to it all the same", entry.object, strings.TrimPrefix(name, prefixPlan))
	return entry
}

// apiReason is the message with which Crossplane refuses to delete a RestApi.
func apiReason(product string) string {
	return fmt.Sprintf("It is part of APIProduct %q, and its subscriptions would be deleted together with it; take it out of that product's spec.apis instead", product)
}

// withdrawals are the APIs and plans that are kept after their removal from the spec, with the
// reasons. APIs are keyed by composition name, plans by object name.
type withdrawals struct {
	apis  map[string]withdrawnAPI
	plans map[string]string
}

// A withdrawnAPI is an API that is kept. If deleting is set, it is kept only until its Usage
// is gone.
type withdrawnAPI struct {
	why      string
	deleting bool
}

func (w withdrawals) any() bool { return len(w.apis)+len(w.plans) > 0 }

// offered returns the object names of the plans in the spec.
func (c productFacts) offered() map[string]bool {
	names := map[string]bool{}
	for _, p := range c.Spec.Plans {
		names[planObject(c.Name, p)] = true
	}
	return names
}

// removed returns the observed APIs and plans that are no longer in the spec.
func (c productFacts) removed() (apis, plans []string) {
	desired, offered, seen := map[string]bool{}, c.offered(), map[string]bool{}
	for _, a := range c.Spec.APIs {
		desired[prefixAPI+a.Name] = true
	}
	addIfRemoved := func(object string) {
		if object != "" && !offered[object] && !seen[object] {
			seen[object] = true
			plans = append(plans, object)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.Observed)) {
		r := c.Observed[name]
		switch {
		case strings.HasPrefix(name, prefixPlan):
			addIfRemoved(r.Object.GetName())
		case strings.HasPrefix(name, prefixAPI):
			if !desired[name] {
				apis = append(apis, name)
			}
			// A referenced plan is observed only through the APIs that offer it.
			refs, _, _ := unstructured.NestedSlice(r.Object.Object, "spec", "forProvider", "subscriptionPlanRefs")
			for _, ref := range refs {
				if m, ok := ref.(map[string]any); ok {
					addIfRemoved(text(m, "name"))
				}
			}
		}
	}
	return apis, plans
}

// needsAccessLookup reports whether the decision depends on the namespace's Subscriptions.
func (c productFacts) needsAccessLookup() bool {
	apis, plans := c.removed()
	return len(apis)+len(plans) > 0
}

// withdrawn returns the removed APIs and plans that are, or may be, still in use. Deleting an
// API would delete its subscriptions, and a subscription cannot be updated once its API stops
// listing its plan.
func (c productFacts) withdrawn() withdrawals {
	w := withdrawals{apis: map[string]withdrawnAPI{}, plans: map[string]string{}}
	apis, plans := c.removed()
	for _, name := range apis {
		object := c.Observed[name].Object.GetName()
		n := c.users(usesAPI(object))
		switch {
		case n > 0:
			w.apis[name] = withdrawnAPI{why: fmt.Sprintf("%s: have their owners delete them, or put the API back into spec.apis", count(n, "access uses it", "accesses use it"))}
		case !c.LookedUp:
			w.apis[name] = withdrawnAPI{why: "it is not known yet whether an access uses it"}
		case c.Observed[prefixAPIUsage+strings.TrimPrefix(name, prefixAPI)] != nil:
			w.apis[name] = withdrawnAPI{why: "nobody uses it, so it is about to be deleted", deleting: true}
		}
	}
	for _, object := range plans {
		_, composed := c.composedPlan(object)
		n := c.users(usesPlan(object, composed))
		switch {
		case n > 0:
			w.plans[object] = fmt.Sprintf("%s: have their owners choose another plan, or put it back into spec.plans", count(n, "access uses it", "accesses use it"))
		case !c.LookedUp:
			w.plans[object] = "it is not known yet whether an access uses it"
		}
	}
	return w
}

// users counts the Subscriptions that match uses.
func (c productFacts) users(uses func(s map[string]any) bool) int {
	n := 0
	for _, s := range c.Accesses {
		if uses(s.Object) {
			n++
		}
	}
	return n
}

// usesAPI matches Subscriptions that name the API in their spec, at the gateway or in a
// pending create. These can differ, and each would be lost with the API.
func usesAPI(object string) func(s map[string]any) bool {
	return func(s map[string]any) bool {
		return text(s, "spec", "forProvider", "apiIdRef", "name") == object ||
			text(s, "spec", "forProvider", "apiId") == object ||
			text(s, "status", "atProvider", "apiId") == object ||
			text(s, "status", "createAttempt", "apiId") == object
	}
}

// usesPlan matches Subscriptions that have the plan in their spec or at the gateway. The
// plan's ID and name at the gateway are known only if the product composed it, as r.
func usesPlan(object string, r *resource) func(s map[string]any) bool {
	var id, name string
	if r != nil {
		id, name = text(r.Object.Object, "status", "atProvider", "id"), text(r.Object.Object, "status", "atProvider", "planName")
	}
	return func(s map[string]any) bool {
		return text(s, "spec", "forProvider", "subscriptionPlanIdRef", "name") == object ||
			id != "" && text(s, "spec", "forProvider", "subscriptionPlanId") == id ||
			id != "" && text(s, "status", "atProvider", "subscriptionPlanId") == id ||
			name != "" && text(s, "spec", "forProvider", "subscriptionPlanName") == name
	}
}

// composedPlan returns the composition name and resource of a SubscriptionPlan, or nil if the
// product did not compose it.
func (c productFacts) composedPlan(object string) (string, *resource) {
	for _, name := range slices.Sorted(maps.Keys(c.Observed)) {
		if r := c.Observed[name]; strings.HasPrefix(name, prefixPlan) && r.Object.GetName() == object {
			return name, r
		}
	}
	return "", nil
}

// planRefs returns the plans for each of the product's APIs: those offered, and those
// withdrawn but in use.
func (c productFacts) planRefs(w withdrawals) []any {
	names := c.offered()
	for object := range w.plans {
		names[object] = true
	}
	refs := make([]any, 0, len(names))
	for _, n := range slices.Sorted(maps.Keys(names)) {
		refs = append(refs, map[string]any{"name": n})
	}
	return refs
}

// protect composes a Usage that blocks an object's deletion.
func (c productFacts) protect(v *decision, name, apiVersion, kind, object, reason string) {
	v.Composed[name] = desiredResource{
		Object: map[string]any{
			"apiVersion": usageAPIVersion,
			"kind":       usageKind,
			"metadata":   map[string]any{"namespace": c.Namespace},
			"spec": map[string]any{
				"of":     map[string]any{"apiVersion": apiVersion, "kind": kind, "resourceRef": map[string]any{"name": object}},
				"reason": reason,
			},
		},
		Ready: isReady(c.Observed[name]),
	}
}

// summary returns the ApisReady or PlansReady condition.
func summary(t, kind string, parts []part) condition {
	var problems, warnings []string
	for _, p := range parts {
		if !p.ready || p.reason != "" {
			problems = append(problems, fmt.Sprintf("%s %q: %s: %s", kind, p.name, p.reason, p.message))
		} else if p.message != "" {
			warnings = append(warnings, fmt.Sprintf("%s %q: %s", kind, p.name, p.message))
		}
	}
	unavailable := string(v1alpha1.ReasonGatewayUnavailable)
	if len(problems) > 0 && !slices.ContainsFunc(parts, func(p part) bool { return !p.ready || p.reason != "" && p.reason != unavailable }) {
		// All parts were ready before the outage, so one message stands for all.
		return condition{Type: t, Status: isUnknown, Reason: unavailable, Message: problems[0]}
	}
	if len(problems) > 0 {
		return condition{Type: t, Status: isFalse, Reason: reasonNotReady, Message: strings.Join(problems, "; ")}
	}
	return condition{Type: t, Status: isTrue, Reason: reasonReady, Message: strings.Join(warnings, "; ")}
}

// withdrawnCondition lists the APIs and plans that are kept after their removal from the spec.
func withdrawnCondition(apis, plans []part) condition {
	var kept []string
	for _, of := range []struct {
		kind  string
		parts []part
	}{{"API", apis}, {"plan", plans}} {
		for _, p := range of.parts {
			if p.withdrawn != "" {
				kept = append(kept, fmt.Sprintf("%s %q is kept: %s", of.kind, p.name, p.withdrawn))
			}
		}
	}
	if len(kept) == 0 {
		return condition{Type: TypeWithdrawn, Status: isFalse, Reason: reasonNothing}
	}
	return condition{Type: TypeWithdrawn, Status: isTrue, Reason: reasonInUse, Message: strings.Join(kept, "; ")}
}

func readyOf(parts []part) int {
	n := 0
	for _, p := range parts {
		if p.ready {
			n++
		}
	}
	return n
}

// statusOf returns status.apis or status.plans. object is the key for the managed resource's
// name.
func statusOf(parts []part, object string) []any {
	all := make([]any, 0, len(parts))
	for _, p := range parts {
		entry := map[string]any{"name": p.name, "ready": p.ready, object: p.object}
		if p.message != "" {
			entry["message"] = p.message
		}
		if p.withdrawn != "" {
			entry["withdrawn"] = true
		}
		all = append(all, entry)
	}
	return all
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
