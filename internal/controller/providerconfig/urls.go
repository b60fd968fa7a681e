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

package providerconfig

import (
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
)

// withURLNotes warns in Ready, the first element of cs, of URLs that an unset template value has left
// incomplete. It only warns, because a provider config that is refused carries no revocations.
func withURLNotes(pc config, cs []xpv2.Condition) []xpv2.Condition {
	var settings v1alpha1.ConnectionSettings
	var tokenURL string
	switch c := pc.(type) {
	case *v1alpha1.ProviderConfig:
		if settings = c.Spec.ConnectionSettings; c.Spec.Credentials.OAuth2 != nil {
			tokenURL = c.Spec.Credentials.OAuth2.TokenURL
		}
	case *v1alpha1.ClusterProviderConfig:
		if settings = c.Spec.ConnectionSettings; c.Spec.Credentials.OAuth2 != nil {
			tokenURL = c.Spec.Credentials.OAuth2.TokenURL
		}
	}
	check := func(field, address string) {
		if note, _ := specnote.UnfinishedURL(field, address); note != (specnote.Note{}) {
			cs[0].Message = strings.TrimPrefix(cs[0].Message+"; "+note.String(), "; ")
		}
	}
	check("spec.endpoint", settings.Endpoint)
	check("spec.credentials.oauth2.tokenURL", tokenURL)
	if settings.Gateway != nil {
		check("spec.gateway.invocationURL", settings.Gateway.InvocationURL)
	}
	return cs
}
