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

package llmproxy

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// checkReach adds a note or a problem to the desired state for each reason why the proxy's calls would not
// reach its LLM providers. The gateway sends these calls through its own router, and sets the Host header
// for the default provider only.
func (a adapter) checkReach(ctx context.Context, mg managed, d *lifecycle.Desired[body], handles []string, set *gatewaysecrets.Set) error {
	var first *gateway.LLMProvider
	var specs []gateway.LLMProviderSpec
	for n, handle := range handles {
		p, err := a.readProvider(ctx, handle, len(handles) > 1)
		switch {
		case gateway.IsAbsent(err):
			continue
		case err != nil:
			return rules.Unavailable(err)
		case n == 0:
			first = p
		case first != nil && d.Unresolved == nil && translate.OnOtherHosts(first, p):
			d.Unresolved = rules.Problemf(v1alpha1.ReasonRefused, "%s: calls cannot reach the LLM provider %q, because its vhost differs from that of the default provider %q; "+
				"give both the same vhost or none, or use an LlmProxy for each", providerField(n), handle, handles[0])
			scheduling.KeepPolling(ctx)
			// An observe-only resource does not report Unresolved, so add the message as a note too.
			d.Notes = append(d.Notes, d.Unresolved.Message)
		}
		if field := providerField(n) + ".auth"; set.HasScheme(field) && strings.TrimSpace(translate.KeyPrefix(p)) != "" {
			d.Notes = append(d.Notes, fmt.Sprintf("%s sends a scheme such as Bearer, and the gateway adds another scheme, from the valuePrefix of the policy api-key-auth of the LLM provider %q; "+
				"remove this auth's valuePrefix, or the scheme from its value", field, handle))
		}
		specs = append(specs, p.Spec)
		a.CheckCost(ctx, mg, d, d.State.Spec.LLMPolicies, cmp.Or(d.State.Spec.InboundTemplate, p.Spec.Template))
		expired, err := a.expiredKey(ctx, mg, n)
		if err != nil {
			return err
		}
		if why, reason := decideRefusal(d.State.Spec, n, p, expired); why != "" {
			d.Notes = append(d.Notes, why)
			// Only a refusal by the default provider makes the proxy unready. Calls to the default provider
			// still work if an additional provider refuses.
			if reason != "" && n == 0 {
				d.Unusable = &rules.Problem{Reason: reason, Message: why}
			}
		}
	}
	d.Notes = append(d.Notes, specnote.Texts(specnote.OfProxy(d.State.Spec, specs...))...)
	return nil
}

// readProvider reads one of a proxy's LLM providers. The gateway cache can enqueue a proxy for the changes
// of only one provider, so a proxy with several providers reads them live and keeps polling.
func (a adapter) readProvider(ctx context.Context, handle string, several bool) (*gateway.LLMProvider, error) {
	if !several {
		return a.Gateway.ObserveProviderOfProxy(ctx, a.Read, handle)
	}
	scheduling.KeepPolling(ctx)
	return a.Gateway.LLMProviders().Get(ctx, handle)
}

// decideRefusal returns a message if a proxy's nth provider will refuse the proxy's calls. The condition
// reason is empty if calls may still succeed, because a caller or a policy can supply the key. expired is
// the name of the proxy's ApiKey if that key has expired.
func decideRefusal(proxy gateway.LLMProxySpec, n int, p *gateway.LLMProvider, expired string) (why string, reason xpv2.ConditionReason) {
	field, auth, sent := providerField(n)+".auth", proxy.Providers()[n].Auth, translate.HeadersSetBy(proxy.LLMPolicies)
	if auth != nil && auth.Header != "" {
		sent = append(sent, auth.Header)
	}
	place, missing := translate.MissingKey(p.Spec, sent)
	_, demandsKey := translate.MissingKey(p.Spec, nil)
	refuses := fmt.Sprintf("the LLM provider %q refuses this proxy's calls, because it demands a key in %s", p.Metadata.Name, place)
	switch {
	case proxy.DeploymentState == gateway.StateUndeployed:
		return "", ""
	case expired != "" && demandsKey:
		return expiredMessage(field+".apiKeyRef", expired), v1alpha1.ReasonKeyExpired
	case !missing, auth.HasPolicy(): // Only the policy knows which header it sets.
		return "", ""
	case auth != nil && auth.Header == "" && !translate.ReadsOwnKey(proxy, place):
		return fmt.Sprintf("%s sends no key, so a call reaches the LLM provider %q only if its caller or a policy puts a key in %s", field, p.Metadata.Name, place), ""
	case place.InQuery:
		return fmt.Sprintf("%s: %s, and a proxy sends its key in a header; let the provider's policy api-key-auth read a header, and name that header here", field, refuses), v1alpha1.ReasonAuthHeaderMismatch
	case auth != nil && auth.Header != "":
		return fmt.Sprintf("%s.header is %q: %s; name that header", field, auth.Header, refuses), v1alpha1.ReasonAuthHeaderMismatch
	case translate.ReadsOwnKey(proxy, place):
		return fmt.Sprintf("%s has no key: %s; set auth.header and auth.apiKeyRef", field, refuses), v1alpha1.ReasonAuthMissing
	}
	return fmt.Sprintf("%s is not set: %s; set auth.header and auth.apiKeyRef, or auth.type none if callers send the provider's key themselves", field, refuses), v1alpha1.ReasonAuthMissing
}
