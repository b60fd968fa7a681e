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
	"cmp"
	"errors"
	"slices"
	"time"
)

// This file has what gateway 2026.09.24 adds to 1.2.0.

func (v Version) newer() bool { return v == Version20260924 || v.since2026100() }

func (v Version) artifactKinds() []*artifactKind {
	return slices.DeleteFunc(slices.Clone(artifactKinds), func(k *artifactKind) bool {
		return k.newer && !v.newer() || k.since2026100 && !v.since2026100()
	})
}

// dropNewer removes the fields that came after 1.2.0, unless the version has them.
func (v Version) dropNewer(spec *artifactSpec) {
	if v.newer() {
		return
	}
	spec.Providers, spec.SpecVersions = nil, nil
	spec.InboundTemplate = ""
	if p := spec.Provider; p != nil {
		p.As, p.Transformer = nil, nil
	}
	for _, slot := range spec.authSlots() {
		if a := *slot.auth; a != nil {
			a.PolicyName, a.PolicyVersion, a.PolicyParams = "", "", nil
		}
	}
}

// newerAuth validates the auth of any kind.
func (r *report) newerAuth(field string, a auth) {
	switch {
	case !slices.Contains([]string{authAPIKey, authOAuth2, authOther, authNone}, a.Type):
		r.add(field+".type", "Auth type must be 'api-key', 'oauth2', 'other', or 'none'")
	case a.Type == authNone:
	case a.Type == authOther && a.PolicyName == "":
		r.add(field+".policyName", "Auth policyName is required when auth type is 'other'")
	case !a.hasParams() && a.Type == authAPIKey:
		r.credential(field, a)
	case !a.hasParams():
		r.add(field+".policyParams", "Auth policyParams is required when auth type is '%s'", a.Type)
	case a.Type == authAPIKey && a.Header+a.Value != "":
		r.add(field+".policyParams", "Auth policyParams cannot be combined with header and value")
	}
}

// loadAuths fails for a stored auth that 1.2.0 accepted, and with which a newer gateway cannot start.
func (v Version) loadAuths(spec artifactSpec) error {
	for _, slot := range spec.authSlots() {
		if a := value(*slot.auth); v.newer() && a.Type == authOther && a.PolicyName == "" {
			return errors.New("an auth of the type other has no policyName")
		}
	}
	return nil
}

// specVersions accepts any date, also of a revision that the gateway does not implement.
func (r *report) specVersions(spec artifactSpec) {
	field, versions := "spec.specVersions", value(spec.SpecVersions)
	switch {
	case spec.SpecVersion != nil && spec.SpecVersions != nil:
		r.add(field, "specVersion cannot be combined with specVersions")
	case spec.SpecVersion != nil:
		field, versions = "spec.specVersion", []string{*spec.SpecVersion}
	case spec.SpecVersions != nil && len(versions) == 0:
		r.add(field, "specVersions must not be empty")
	}
	for _, v := range versions {
		if _, err := time.Parse(time.DateOnly, v); err != nil && !templated(v) {
			r.add(field, "Invalid MCP spec version %q", v)
		}
	}
}

const policyOAuth2 = "oauth2-generator"

// OAuth2Token is the token that the router sends for an auth of the type oauth2. It asks no token
// endpoint, so the token shows the client's credentials.
func OAuth2Token(clientID, clientSecret string) string {
	return "token-of-" + clientID + "-" + clientSecret
}

// policyStep returns the step of an auth that has policyParams.
func (a auth) policyStep() step {
	s := step{name: cmp.Or(a.PolicyName, policySetHeaders), params: *a.PolicyParams}
	if a.Type == authOAuth2 {
		s.name = cmp.Or(a.PolicyName, policyOAuth2)
	}
	if s.name != policyOAuth2 {
		return s
	}
	return setHeader("Authorization", "Bearer "+cmp.Or(s.text("bearerToken"), OAuth2Token(s.text("clientId"), s.text("clientSecret"))))
}

// A listedProvider is an item of an LLM proxy's providers.
type listedProvider struct {
	Alias       *string      `json:"alias,omitempty"`
	Auth        *auth        `json:"auth,omitempty"`
	ID          string       `json:"id"`
	IsPrimary   bool         `json:"isPrimary"`
	Transformer *transformer `json:"transformer,omitempty"`
}

func primaryFirst(listed []listedProvider) (all []proxyProvider) {
	for _, p := range listed {
		at := len(all)
		if p.IsPrimary {
			at = 0
		}
		all = slices.Insert(all, at, proxyProvider{As: p.Alias, Auth: p.Auth, ID: p.ID, Transformer: p.Transformer})
	}
	return all
}
