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
	"strings"
)

// tlsSettings are the tls block of an upstream definition, which gateways store as it was sent.
type tlsSettings struct {
	Identity       string   `json:"identity"`
	TrustedCAs     []string `json:"trustedCAs"`
	VerifyHostName *bool    `json:"verifyHostName"`
}

func (t tlsSettings) verifiesHostName() bool { return t.VerifyHostName == nil || *t.VerifyHostName }

func (d upstreamDefinition) tlsSettings() tlsSettings {
	settings := recast[tlsSettings](d.TLS)
	settings.Identity = strings.TrimSpace(settings.Identity)
	return settings
}

// upstreamTLS returns the settings of the definition that an upstream refers to.
func upstreamTLS(u upstream, definitions *[]upstreamDefinition) tlsSettings {
	for _, d := range value(definitions) {
		if d.Name == strings.TrimSpace(value(u.Ref)) {
			return d.tlsSettings()
		}
	}
	return tlsSettings{}
}

func tlsField(definition int) string {
	return fmt.Sprintf("spec.upstreamDefinitions[%d].tls", definition)
}

func (r *report) inlineTLS(field string, u upstream) {
	if u.TLS != nil {
		r.add(field+".tls", "only an upstream definition takes tls")
	}
}

// definitionsTLS validates the tls blocks of a REST API or an agent. Those of other kinds are stored unchecked.
func (r *report) definitionsTLS(definitions *[]upstreamDefinition, stored pool) {
	for i, d := range value(definitions) {
		if d.TLS == nil {
			continue
		}
		field := tlsField(i)
		settings := strictly[tlsSettings](r, field, *d.TLS)
		if name := strings.TrimSpace(settings.Identity); name != "" && len(stored.ofUsage(usageIdentity).named(name)) == 0 {
			r.add(field+".identity", "the gateway has no identity named %s", name)
		}
		if _, given := (*d.TLS)["trustedCAs"]; given && len(settings.TrustedCAs) == 0 {
			r.add(field+".trustedCAs", "trustedCAs must not be empty")
		}
		for j, name := range settings.TrustedCAs {
			if len(stored.ofUsage(usageUpstream).named(name)) == 0 {
				r.add(fmt.Sprintf("%s.trustedCAs[%d]", field, j), "the gateway has no certificate named %s with the usage upstream", name)
			}
		}
		for j, target := range d.Upstreams {
			if !strings.HasPrefix(strings.ToLower(target.URL), "https://") {
				r.add(fmt.Sprintf("spec.upstreamDefinitions[%d].upstreams[%d].url", i, j), "a definition with tls needs https:// targets")
			}
		}
	}
}

func (s *store) tlsWarnings(definitions *[]upstreamDefinition) (warnings []warning) {
	for i, d := range value(definitions) {
		settings := d.tlsSettings()
		if !settings.verifiesHostName() {
			warnings = append(warnings, warning{"TLS_VERIFY_HOSTNAME_DISABLED", tlsField(i) + ".verifyHostName", "the backend's host name is not verified"})
		}
		if chain, err := parseCertificates(s.trust.stored.named(settings.Identity).bundle()); err == nil && s.now().After(chain[0].NotAfter) {
			warnings = append(warnings, warning{"TLS_IDENTITY_EXPIRED", tlsField(i) + ".identity", "the identity has expired"})
		}
	}
	return warnings
}
