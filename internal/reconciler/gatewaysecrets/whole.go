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

package gatewaysecrets

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// headerParam matches the field of a header's value in the params of a policy such as set-headers.
var headerParam = regexp.MustCompile(`\.headers\[\d+\]\.value$`)

// whyNotInHeader returns why a header cannot carry a value, or "". Altered are the characters that
// the gateway would change. The text tells nothing of the value, not even which of those it has.
func whyNotInHeader(value gateway.Secret, altered string) string {
	switch {
	case strings.ContainsAny(value.Reveal(), "\r\n"):
		return "it has several lines, which a header cannot carry; use a value of one line"
	case strings.ContainsAny(value.Reveal(), altered):
		return fmt.Sprintf("it contains %s, which the gateway would alter in this auth; use another value, or replace the auth by the policy set-headers with a valueFrom", anyOf(altered))
	default:
		return ""
	}
}

func anyOf(characters string) string { return strings.Join(strings.Split(characters, ""), " or ") }

// checkAuths refuses the auths of a body if a header or value would not reach the upstream whole.
// It runs before any secret is written, since the gateway may fail to start with such a value.
func (s *Set) checkAuths(ctx context.Context, auths map[string]*gateway.Auth) error {
	inText, inSecret := s.env.Gateway.AlteredInAuth(gateway.Kind(s.kind))
	for _, path := range slices.Sorted(maps.Keys(auths)) {
		if strings.ContainsAny(auths[path].Header+auths[path].Value, inText) {
			return rules.Problemf(v1alpha1.ReasonRefused, "%s.%s: header or valuePrefix contains %s, which the gateway would alter; remove the character, or replace the auth by the policy set-headers with a valueFrom",
				forProvider, path, anyOf(inText))
		}
	}
	for _, h := range s.headers {
		if why := whyNotInHeader(h.value, inSecret); why != "" {
			// Nothing announces that the Secret of a ManagedSecret has its former value again.
			scheduling.KeepPolling(ctx)
			return rules.Problemf(v1alpha1.ReasonRefused, "%s: the value would not reach the upstream whole: %s", h.field, why)
		}
	}
	return nil
}

// CheckUsers refuses a new value for a shared secret if the auth of an artifact at the gateway could
// not send it. The gateway would put the value into that artifact at its next start.
func CheckUsers(ctx context.Context, env lifecycle.Env, field, handle string, value gateway.Secret) error {
	why := func(kind gateway.Kind) string {
		_, altered := env.Gateway.AlteredInAuth(kind)
		return whyNotInHeader(value, altered)
	}
	if !slices.ContainsFunc(gateway.RoutedKinds(), func(kind gateway.Kind) bool { return why(kind) != "" }) {
		return nil
	}
	documents, err := env.Gateway.ListDocuments(ctx)
	if err != nil {
		return err
	}
	documents = slices.DeleteFunc(documents, func(d gateway.Document) bool {
		return why(d.Kind) == "" || !slices.ContainsFunc(translate.ReadInputs(d.Metadata.Annotations).Auth, func(a translate.AuthInput) bool { return a.Secret == handle })
	})
	if len(documents) == 0 {
		return nil
	}
	user := slices.MinFunc(documents, func(a, b gateway.Document) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Metadata.Name, b.Metadata.Name))
	})
	scheduling.RetryAtEachPoll(ctx)
	return rules.Problemf(v1alpha1.ReasonRefused, "%s: the auth of %s %q cannot send the new value: %s", field, user.Kind, user.Metadata.Name, why(user.Kind))
}
