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
	"net/http"
	"net/url"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// reasonCurrent is the reason of the condition Deprecated after a deprecation is taken back.
const reasonCurrent = "Current"

// checkDeprecation refuses a new access to a deprecated API. An access whose Subscription was
// deleted is not new.
func (c accessFacts) checkDeprecation(t target, current *target) *condition {
	api := c.Product.Spec.api(t.API)
	if api.Deprecation == nil || current == nil && c.Status.API == t.API || current != nil && current.Product == t.Product && current.API == t.API {
		return nil
	}
	return refusal(reasonAPIDeprecated, "APIProduct %s gives no new access: %s",
		t.Product, c.Product.Spec.rules().Retirement(t.API, api.Deprecation.End(), c.Now))
}

// showDeprecation sets the condition Deprecated of an access.
func (c accessFacts) showDeprecation(v *decision, t target, p grant.Permission) {
	var spec productSpec
	if of := c.productOf(t); of != nil && !of.Excluded {
		spec = of.Spec
	}
	switch api := spec.api(t.API); {
	case api.Deprecation != nil || p.Sunset != "":
		reason, message := reasonAPIDeprecated, spec.rules().Retirement(t.API, p.Sunset, c.Now)
		if p.Sunset.HasPassed(c.Now) {
			reason = grant.ReasonSunset
		} else {
			v.Status["summary"] = text(v.Status, "summary") + " (deprecated)"
		}
		v.Conditions = append(v.Conditions, condition{Type: TypeDeprecated, Status: isTrue, Reason: reason, Message: message})
		// Record one event for each announcement. The stored message may also quote the owner's contact.
		if !strings.HasPrefix(c.Status.Conditions.message(TypeDeprecated), message) {
			v.Events = append(v.Events, event{Reason: reason, Message: message})
		}
	case c.Status.Conditions.has(TypeDeprecated):
		v.Conditions = append(v.Conditions, condition{Type: TypeDeprecated, Status: isFalse, Reason: reasonCurrent})
	}
}

// deprecationIn returns the condition Deprecated if it is True, and otherwise the zero value.
func deprecationIn(conditions []condition) condition {
	for _, c := range conditions {
		if c.Type == TypeDeprecated && c.Status == isTrue {
			return c
		}
	}
	return condition{}
}

// deprecatedAt returns when an API was deprecated. The spec does not say, so the RestApi records it.
func (c productFacts) deprecatedAt(observed *resource) grant.Instant {
	if observed == nil {
		return grant.InstantOf(c.Now)
	}
	return cmp.Or(grant.ParseInstant(observed.Object.GetAnnotations()[AnnotationDeprecatedAt]), grant.InstantOf(c.Now))
}

// withDeprecationHeaders returns the forProvider of a deprecated API, with policies that add the response
// headers of RFC 9745 and RFC 8594. These policies come first: responses pass the policies in reverse
// order, so the API's own policies cannot overwrite the headers.
func (c productFacts) withDeprecationHeaders(a productAPI, since grant.Instant) map[string]any {
	sunset := a.Deprecation.End()
	headers := []any{header("Deprecation", fmt.Sprintf("@%d", grant.Earliest(since, sunset).Time().Unix()))}
	if sunset != "" {
		headers = append(headers, header("Sunset", sunset.Time().Format(http.TimeFormat)))
	}
	policies := []any{policy(headersPolicy, map[string]any{"response": map[string]any{"headers": headers}})}

	var links []string
	if a.Deprecation.Link != "" {
		links = append(links, fmt.Sprintf(`<%s>; rel="deprecation"`, a.Deprecation.Link))
	}
	successor := c.Spec.api(a.Deprecation.Successor)
	// Link to the successor only if its path is known and on the same host. Only the gateway can evaluate a
	// template expression.
	if path := strings.ReplaceAll(text(successor.ForProvider, "context"), "$version", text(successor.ForProvider, "version")); strings.HasPrefix(path, "/") &&
		!strings.Contains(path, "{{") && text(successor.ForProvider, "vhosts", "main") == text(a.ForProvider, "vhosts", "main") {
		links = append(links, fmt.Sprintf(`<%s>; rel="successor-version"`, (&url.URL{Path: path}).EscapedPath()))
	}
	if len(links) > 0 {
		// Append to the backend's own Link header, which callers may need for pagination.
		policies = append(policies, policy(headersPolicy, map[string]any{"mode": "append", "response": map[string]any{"headers": []any{header("Link", list(links))}}}))
	}

	own, _ := a.ForProvider["policies"].([]any)
	return with(a.ForProvider, "policies", append(policies, own...))
}

// explainDeprecation replaces the gateway's validation error with a remedy if the gateway refuses the
// policy for the header Link. That policy needs mode: append to keep the backend's own Link header, and
// set-headers on gateway 1.1.0 has no mode.
func explainDeprecation(d *grant.Deprecation, p part) part {
	if d != nil && d.Link+d.Successor != "" && strings.Contains(p.message, "Additional property mode is not allowed") {
		p.message = "the gateway refuses the API, because its policy set-headers cannot append the header Link, as on gateway 1.1.0; " +
			"remove deprecation.link and deprecation.successor, or upgrade the gateway to 1.2.0"
	}
	return p
}

func header(name, value string) map[string]any {
	return map[string]any{"name": name, "value": value}
}

// policy returns an entry of a list of policies. params may be nil.
func policy(name string, params map[string]any) map[string]any {
	p := map[string]any{"name": name, "version": "v1"}
	if params != nil {
		p["params"] = params
	}
	return p
}
