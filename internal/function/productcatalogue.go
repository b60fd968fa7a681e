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
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// The policy that checks tokens, its parameter for the header, and that parameter's default.
const (
	tokenPolicy     = "subscription-validation"
	headerParameter = "subscriptionKeyHeader"
	defaultHeader   = "Subscription-Key"
)

// validHeader matches the names that a Subscription's spec.invocation.header admits.
var validHeader = regexp.MustCompile(`^[-A-Za-z0-9_.]{1,255}$`)

// apiDetails returns the fields of status.apis that accesses read: a RestApi's handle, context path and
// token header, as the gateway has them.
func apiDetails(api map[string]any) map[string]string {
	id, context := text(api, "status", "atProvider", "id"), text(api, "status", "atProvider", "context")
	if id == "" || len(context) > v1alpha1.MaxInvocationPath {
		return map[string]string{"id": id}
	}
	header, observed := fields(api, "status", "atProvider")["subscriptionKeyHeader"].(string)
	if !observed {
		// Up to v0.6.0, status lacks the header. Only an applied spec can stand in for it. Without a context,
		// the accesses keep the path and header that they have.
		if applied, _ := conditionOf(&unstructured.Unstructured{Object: api}, TypeApplied); applied.Status != isTrue {
			return map[string]string{"id": id}
		}
		header = tokenHeader(fields(api, "spec", "forProvider"))
	}
	if !validHeader.MatchString(header) {
		header = ""
	}
	return map[string]string{"id": id, "context": context, "header": header}
}

// tokenHeader returns the header that the API's first token policy reads. It is empty if only
// the gateway can tell, as for a template expression.
func tokenHeader(api map[string]any) string {
	policies := objects(api, "policies")
	for _, operation := range objects(api, "operations") {
		policies = append(policies, objects(operation, "policies")...)
	}
	header := defaultHeader
	if i := slices.IndexFunc(policies, func(p map[string]any) bool { return text(p, "name") == tokenPolicy }); i >= 0 {
		header = cmp.Or(text(policies[i], "params", headerParameter), header)
	}
	if !validHeader.MatchString(header) {
		return ""
	}
	return header
}

// planDetails returns the field of status.plans that accesses read: a SubscriptionPlan's ID.
func planDetails(plan map[string]any) map[string]string {
	return map[string]string{"id": text(plan, "status", "atProvider", "id")}
}

// catalogue returns the product's offer as the columns of kubectl get show it.
func (c productFacts) catalogue(parts []part) map[string]any {
	var plans []string
	for _, name := range planNames(c.Spec) {
		plan, _ := c.Spec.plan(name)
		i := slices.IndexFunc(parts, func(p part) bool { return p.name == name && p.withdrawn == "" })
		terms := limit(parts[i].observed)
		if plan.Approval == grant.ApprovalManual {
			terms += ", needs approval"
		}
		plans = append(plans, fmt.Sprintf("%s (%s)", name, terms))
	}
	apis := apiNames(c.Spec)
	for i, name := range apis {
		if api := c.Spec.api(name); api.Deprecation != nil {
			apis[i] += " (deprecated)"
		}
	}
	return map[string]any{"apis": list(apis), "plans": list(plans)}
}

// limit describes the rate limit that the gateway has for a plan.
func limit(plan *resource) string {
	var at map[string]any
	if plan != nil {
		at = fields(plan.Object.Object, "status", "atProvider")
	}
	n, limited := number(at["throttleLimitCount"])
	switch windows := requestWindows(at); {
	case text(at, "id") == "":
		return "not ready"
	case len(windows) > 0:
		return strings.Join(windows, " and ")
	case !limited:
		return "unlimited"
	default:
		return fmt.Sprintf("%.0f/%s", n, text(at, "throttleLimitUnit"))
	}
}

// requestWindows describes the windows of requests in a plan's status, of which the throttle fields show only one.
func requestWindows(at map[string]any) (windows []string) {
	units := map[string]string{"MINUTE": "Min", "HOUR": "Hour", "DAY": "Day", "MONTH": "Month"}
	conditions, _ := at["conditions"].([]any)
	for _, item := range conditions {
		condition, _ := item.(map[string]any)
		if text(condition, "type") != "request-count" {
			continue
		}
		limits, _ := fields(condition, "params")["limits"].([]any)
		for _, item := range limits {
			w, _ := item.(map[string]any)
			count, _ := number(w["count"])
			length := units[text(w, "timeUnit")]
			if amount, _ := number(w["timeAmount"]); amount > 1 {
				length = fmt.Sprintf("%.0f%s", amount, length)
			}
			windows = append(windows, fmt.Sprintf("%.0f/%s", count, length))
		}
	}
	return windows
}
