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
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// Composition names of the resources of a product with spec.llm.
const (
	prefixProviderKey = "key-of-"
	prefixProxy       = "proxy-for-"
)

// Reasons of the condition ModelReady.
const (
	reasonProviderMissing = string(v1alpha1.ReasonProviderMissing)
	reasonProviderOpen    = "ProviderOpen"
)

// maxProblems bounds the proxies that a condition names.
const maxProblems = 3

// decideModel returns the decision for a product with spec.llm. The gateway cannot count usage for each
// key, so each approval gets its own LlmProxy with its plan's budget. The proxies share one key for the
// LlmProvider, because the gateway allows only ten keys.
func (c productFacts) decideModel() decision {
	v := decision{Composed: map[string]desiredResource{}}
	provider := c.Spec.LLM.ProviderRef.Name
	providerKey := c.providerKey(provider)
	key := text(providerKey, "metadata", "name")
	parts := []part{c.compose(&v, prefixProviderKey+provider, providerKey, part{name: fmt.Sprintf("ApiKey %q", key)})}

	approvals := map[string]grant.Request{}
	for _, a := range c.Spec.Approvals {
		if canBeAccess(a.Request) {
			approvals[prefixProxy+a.Namespace+"/"+a.Name] = a.Request
		}
	}
	for _, name := range slices.Sorted(maps.Keys(approvals)) {
		if c.Taken[prefixProviderKey+provider] != nil && c.Observed[name] == nil {
			// The proxy would send the value of somebody else's ApiKey.
			continue
		}
		if proxy := c.proxy(approvals[name], key, c.Observed[name]); proxy != nil {
			parts = append(parts, c.compose(&v, name, proxy, part{name: fmt.Sprintf("LlmProxy %q", text(proxy, "metadata", "name"))}))
		}
	}

	var plans []part
	var offers []string
	for _, name := range planNames(c.Spec) {
		plan, _ := c.Spec.plan(name)
		plans = append(plans, part{name: name, ready: true, message: plan.Budget.warning()})
		offers = append(offers, fmt.Sprintf("%s (%s, needs approval)", name, plan.Budget))
	}
	model := cmp.Or(c.checkProvider(), new(modelCondition(parts)))
	for name := range c.Observed {
		// After a change of spec.llm.providerRef, keep the old LlmProvider's ApiKey until ModelReady is
		// True. Proxies that are not updated yet still send that key.
		if former, ok := strings.CutPrefix(name, prefixProviderKey); ok && former != provider && model.Status != isTrue {
			v.Composed[name] = desiredResource{Object: c.providerKey(former), Ready: true}
		}
	}
	v.Conditions = []condition{*model, summary(TypePlansReady, "plan", plans)}
	v.Status = map[string]any{
		"plans":     statusOf(plans, "subscriptionPlan", planDetails),
		"catalogue": map[string]any{"apis": provider + " (LLM)", "plans": list(offers)},
		"summary":   fmt.Sprintf("%s, %s", count(len(parts)-1, "proxy", "proxies"), model.Reason),
	}
	v.NotReady, v.Waiting = model.Status == isFalse, model.Status != isTrue
	return v
}

// providerKey returns the ApiKey with which the proxies call an LlmProvider.
func (c productFacts) providerKey(provider string) map[string]any {
	name, spec := keyObjectName(c.Name+"-provider", c.Namespace, c.Name, provider), c.managed("")
	spec["forProvider"] = map[string]any{"parent": map[string]any{"kind": v1alpha1.LlmProviderKind, "idRef": map[string]any{"name": provider}}}
	// With rotation, the old value works until all proxies have the new one.
	spec["rotation"], spec["writeConnectionSecretToRef"] = map[string]any{"overlap": "0s"}, map[string]any{"name": name}
	return c.object(v1alpha1.ApiKeyKind, name, spec)
}

// canBeAccess reports whether an approval's namespace and name are valid for an APIAccess. They become part
// of the proxy's path, where other characters could change the route or form a template expression.
func canBeAccess(r grant.Request) bool {
	return len(validation.IsDNS1123Label(r.Namespace)) == 0 && len(validation.IsDNS1123Subdomain(r.Name)) == 0 && len(r.Name) <= validation.LabelValueMaxLength
}

// proxy returns the LlmProxy for an approval. If the product does not offer the approval's plan, an
// existing proxy keeps its budget, and no new proxy is composed.
func (c productFacts) proxy(r grant.Request, key string, observed *resource) map[string]any {
	plan, offered := c.Spec.plan(r.Plan)
	if !offered && observed == nil {
		return nil
	}
	policies := plan.Budget.policies()
	var had map[string]any
	if observed != nil {
		had = fields(observed.Object.Object, "spec", "forProvider")
	}
	if !offered {
		policies, _ = had["globalPolicies"].([]any)
		r.Plan = observed.Object.GetAnnotations()[grant.AnnotationPlan]
	}

	name, spec := proxyName(c.Namespace, c.Name, r), c.managed("")
	forProvider := map[string]any{
		// The gateway keeps its rate limit counters by display name, so each proxy needs a unique name.
		"displayName": name,
		"version":     "v1.0",
		"context":     fmt.Sprintf("%s/%s/%s", c.Spec.LLM.Context, r.Namespace, r.Name),
		"provider": map[string]any{
			"idRef": map[string]any{"name": c.Spec.LLM.ProviderRef.Name},
			"auth":  map[string]any{"header": c.providerHeader(text(had, "provider", "auth", "header")), "apiKeyRef": map[string]any{"name": key}},
		},
		"globalPolicies": uncompressed(policies),
	}
	if timeouts := c.Spec.LLM.Resilience; len(timeouts) > 0 {
		forProvider["resilience"] = nonEmpty(timeouts)
	}
	spec["forProvider"] = forProvider
	proxy := c.object(v1alpha1.LlmProxyKind, name, spec)
	annotate(proxy, grant.AnnotationPlan, r.Plan)
	return proxy
}

// providerHeader returns the header in which a proxy sends the LlmProvider's key. sent is the header so far, or "".
func (c productFacts) providerHeader(sent string) string {
	if _, applied := managedState(nil, c.Provider); sent != "" && applied.Status != isTrue {
		// The gateway may lack the header in the LlmProvider's spec.
		return sent
	}
	return cmp.Or(keyHeader(c.Provider), sent, "X-API-Key")
}

// keyHeader returns the header in which an LlmProvider demands a key for every call, or "".
func keyHeader(provider *resource) string {
	if provider == nil {
		return ""
	}
	for _, p := range objects(provider.Object.Object, "spec", "forProvider", "globalPolicies") {
		if header := text(p, "params", "key"); text(p, "name") == keyPolicy && text(p, "executionCondition") == "" && text(p, "params", "in") != "query" && validHeader.MatchString(header) {
			return header
		}
	}
	return ""
}

// checkProvider returns ModelReady if the LlmProvider is the problem.
func (c productFacts) checkProvider() *condition {
	name := c.Spec.LLM.ProviderRef.Name
	problem := func(status, reason, format string, a ...any) *condition {
		return &condition{Type: TypeModelReady, Status: status, Reason: reason, Message: fmt.Sprintf(format, a...)}
	}
	ready, applied := managedState(nil, c.Provider)
	drifted := c.Provider != nil && isTrueNow(c.Provider, string(v1alpha1.TypeDrifted))
	switch {
	case !c.ProviderLookedUp:
		return problem(isUnknown, reasonLookingUp, "LlmProvider %q is being looked up", name)
	case c.Provider == nil:
		return problem(isFalse, reasonProviderMissing, "there is no LlmProvider %q in namespace %q; create it, or name another one in spec.llm.providerRef", name, c.Namespace)
	case c.Provider.Object.GetDeletionTimestamp() != nil:
		return problem(isFalse, reasonProviderMissing, "LlmProvider %q is being deleted, and waits for this product's proxies; name another one in spec.llm.providerRef", name)
	case keyHeader(c.Provider) == "":
		return problem(isFalse, reasonProviderOpen, "LlmProvider %q does not demand an API key for every call, so teams may be able to call it directly, without a budget; "+
			"add the policy %s to its globalPolicies, with a header's name in params.key and without an executionCondition", name, keyPolicy)
	case drifted:
		return problem(isFalse, reasonNotReady, "LlmProvider %q has drifted, so the gateway may let everybody call it without a key; see its condition Drifted", name)
	case !ready || applied.Status == isFalse:
		// The gateway may still have an earlier spec, without the key policy.
		return problem(isFalse, reasonNotReady, "LlmProvider %q: %s: %s", name, applied.Reason, applied.Message)
	}
	return nil
}

// modelCondition derives ModelReady from the state of the LlmProvider's ApiKey and of the proxies.
func modelCondition(all []part) condition {
	parts := slices.DeleteFunc(slices.Clone(all), func(p part) bool { return p.ready && p.reason == "" })
	if len(parts) == 0 {
		return modelReady(all)
	}
	c := condition{Type: TypeModelReady, Status: isFalse, Reason: whyNotReady(parts)}
	if !slices.ContainsFunc(parts, func(p part) bool { return !p.ready || p.reason != string(v1alpha1.ReasonGatewayUnavailable) }) {
		c.Status, c.Reason, parts = isUnknown, string(v1alpha1.ReasonGatewayUnavailable), parts[:1]
	}
	var problems []string
	for _, p := range parts[:min(len(parts), maxProblems)] {
		problems = append(problems, fmt.Sprintf("%s: %s: %s", p.name, p.reason, p.message))
	}
	if c.Message = strings.Join(problems, "; "); len(parts) > maxProblems {
		c.Message += "; and more"
	}
	return c
}

// modelReady returns ModelReady when all parts are ready. If a dollar budget is not enforced, the condition
// has the reason CostNotCounted but stays True, because the teams' calls still work. All proxies use the
// same template, so the message names only the first proxy with that reason.
func modelReady(parts []part) condition {
	for _, p := range parts {
		if applied, _ := conditionOf(p.observed.Object, TypeApplied); applied.Reason == string(v1alpha1.ReasonCostNotCounted) {
			return condition{Type: TypeModelReady, Status: isTrue, Reason: applied.Reason, Message: p.name + ": " + p.message}
		}
	}
	return condition{Type: TypeModelReady, Status: isTrue, Reason: reasonReady}
}
