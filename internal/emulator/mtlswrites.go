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

package emulator

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// This file has what a gateway does with mtls-auth when a REST API is written.

const apiPoliciesField = "spec.policies"

var (
	thumbprintRule = regexp.MustCompile(`^[0-9a-f]{64}$`)
	loginPolicies  = []string{policyAPIKey, "basic-auth", "jwt-auth", "mcp-auth", "oauth2-auth", "opaque-token-auth"}
)

// An mtlsUse is the place of mtls-auth in a list of policies.
type mtlsUse struct {
	listField string
	list      []policy
	index     int
}

func (u mtlsUse) field() string { return fmt.Sprintf("%s[%d]", u.listField, u.index) }

func (u mtlsUse) policy() *policy { return &u.list[u.index] }

// mtlsUses returns the API's own uses first, and then those of its operations.
func mtlsUses(spec apiSpec) (uses []mtlsUse) {
	search := func(field string, list []policy) {
		for i, p := range list {
			if p.Name == policyMTLS {
				uses = append(uses, mtlsUse{field, list, i})
			}
		}
	}
	search(apiPoliciesField, value(spec.Policies))
	for i, op := range spec.Operations {
		search(fmt.Sprintf("spec.operations[%d].policies", i), value(op.Policies))
	}
	return uses
}

func (r *report) mtlsAuth(spec apiSpec, stored pool) {
	uses, clientCAs := mtlsUses(spec), stored.ofRole(roleClient)
	for i, use := range uses {
		if i > 0 && (uses[0].listField == apiPoliciesField || uses[i-1].listField == use.listField) {
			r.add(use.field(), "mtls-auth would run twice on one operation")
		}
		if !blank(value(use.policy().ExecutionCondition)) {
			r.add(use.field()+".executionCondition", "mtls-auth takes no executionCondition")
		}
		if len(clientCAs) == 0 {
			r.add(use.field(), "mtls-auth needs a certificate with the usage downstream and the role client")
		}
		r.mtlsParams(use.field()+".params", value(use.policy().Params), clientCAs)
	}
}

func (r *report) mtlsParams(field string, sent map[string]any, clientCAs pool) {
	params := strictly[mtlsParams](r, field, sent)
	if !slices.Contains([]string{"", "json", "plain", "minimal"}, params.ErrorMessageFormat) {
		r.add(field+".errorMessageFormat", "errorMessageFormat must be json, plain or minimal")
	}
	if status := params.OnFailureStatusCode; status != 0 && (status < 400 || status > 599) {
		r.add(field+".onFailureStatusCode", "onFailureStatusCode must be the status of an error")
	}
	if _, given := sent["accept"]; given && len(params.Accept) == 0 {
		r.add(field+".accept", "accept must not be empty")
	}
	for i, item := range params.Accept {
		at := fmt.Sprintf("%s.accept[%d]", field, i)
		a := strictly[accept](r, at, item)
		if len(clientCAs.named(a.CA)) == 0 {
			r.add(at+".ca", "the gateway has no client CA named %s", a.CA)
		}
		r.sans(at+".match", a.Match)
		if _, given := item["thumbprints"]; given && len(a.Thumbprints) == 0 {
			r.add(at+".thumbprints", "thumbprints must not be empty")
		}
		for j, t := range a.Thumbprints {
			if !thumbprintRule.MatchString(plainThumbprint(t)) {
				r.add(fmt.Sprintf("%s.thumbprints[%d]", at, j), "a thumbprint must be a SHA-256 hash in hex")
			}
		}
	}
}

// sans validates the match of a relay or of an accept, if there is one.
func (r *report) sans(field string, sent map[string]any) {
	if sent != nil && len(sent) == 0 {
		r.add(field, "match needs dnsSANs or uriSANs")
	}
	check := func(key string, names []string) {
		if _, given := sent[key]; given && (len(names) == 0 || slices.ContainsFunc(names, blank)) {
			r.add(field+"."+key, "neither the list nor a name in it may be empty")
		}
	}
	match := strictly[SANs](r, field, sent)
	check("dnsSANs", match.DNSSANs)
	check("uriSANs", match.URISANs)
}

func blank(s string) bool { return strings.TrimSpace(s) == "" }

// written returns the response to a write of an API. Unlike a GET, it has warnings, spells out an
// absent accept, and has thumbprints in their plain form.
func (s *store) written(a *apiRow) restAPI {
	doc := a.document()
	if !s.version.since2026100() {
		return doc
	}
	doc.Spec = recast[apiSpec](doc.Spec)
	uses := mtlsUses(doc.Spec)
	var warnings []warning
	for _, use := range uses {
		for i, p := range use.list[:use.index] {
			if slices.Contains(loginPolicies, p.Name) {
				warnings = append(warnings, warning{"MTLS_AUTH_NOT_FIRST", fmt.Sprintf("%s[%d]", use.listField, i), p.Name + " runs before mtls-auth"})
			}
		}
		p := use.policy()
		if p.Params == nil {
			p.Params = &map[string]any{}
		}
		accepts, remarks := s.trust.stored.spellOut(use.field()+".params.accept", acceptsOf(*p.Params))
		(*p.Params)["accept"], warnings = accepts, append(warnings, remarks...)
	}
	if len(uses) > 0 && !isServerName(withoutPort(unlessBlank(value(doc.Spec.Vhosts).Main, defaultHost))) {
		warnings = append(warnings, warning{"MTLS_HOSTNAME_NOT_SCOPED", "spec.vhosts.main", "the API has no host of its own, so every caller is asked for a certificate"})
	}
	doc.Status.Warnings = slices.Concat(warnings, s.tlsWarnings(a.built.UpstreamDefinitions))
	return doc
}

func (p pool) spellOut(field string, accepts []accept) (_ []accept, warnings []warning) {
	if accepts == nil {
		if accepts = p.acceptAll(); len(accepts) > 1 {
			warnings = []warning{{"MTLS_ACCEPT_INHERITS_POOL", field, "the API accepts every client CA"}}
		}
		return accepts, warnings
	}
	for i, a := range accepts {
		at := fmt.Sprintf("%s[%d]", field, i)
		if a.Match == nil && a.Thumbprints == nil {
			warnings = append(warnings, warning{"MTLS_ACCEPT_UNNARROWED", at, "the API accepts every certificate of the CA"})
		}
		if slices.ContainsFunc(p.ofRole(roleRelay), func(relay Certificate) bool { return relay.PEM == p.named(a.CA).bundle() }) {
			warnings = append(warnings, warning{"MTLS_ACCEPT_NAMES_RELAY_AUTHORITY", at + ".ca", "the CA is also that of a relay"})
		}
		for j, sent := range a.Thumbprints {
			if a.Thumbprints[j] = plainThumbprint(sent); a.Thumbprints[j] != sent {
				warnings = append(warnings, warning{"MTLS_THUMBPRINT_NORMALISED", fmt.Sprintf("%s.thumbprints[%d]", at, j), "read as " + a.Thumbprints[j]})
			}
		}
	}
	return accepts, warnings
}
