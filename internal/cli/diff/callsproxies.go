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

package diff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// An LlmProxy is not Ready only if its default provider refuses every call for a key. This file also finds the
// proxies that lose one path or an additional provider, and those that are not in the files.

// A cutOff is an LLM proxy that sends no credential for some checks of an LLM provider, because of the change.
type cutOff struct {
	site            *site
	proxy, provider string
	checks          []string
	// proxyItem and providerItem are nil unless they update their artifact. At least one of them does.
	proxyItem, providerItem *item
}

func (p *preview) findCutOffProxies(ctx context.Context) (found []cutOff) {
	updates, after := map[*site]map[routing.ID]*item{}, map[*site]map[routing.ID]gateway.AnySpec{}
	for _, it := range p.items {
		a := it.routes()
		if a == nil || a.Before == nil || a.After.Kind != gateway.KindLLMProvider && a.After.Kind != gateway.KindLLMProxy {
			continue
		}
		if updates[it.site] == nil {
			updates[it.site], after[it.site] = map[routing.ID]*item{}, p.specsAfter(ctx, it.site, it.connection.Client)
		}
		updates[it.site][routing.IDOf(a.After)] = it
	}
	for s, specs := range after {
		for proxy := range specs {
			if s.specsBefore[proxy] == nil {
				continue // A new proxy has no callers to lose.
			}
			before := unmetChecks(s.specsBefore, proxy)
			for provider, checks := range unmetChecks(specs, proxy) {
				checks = slices.DeleteFunc(checks, func(name string) bool { return slices.Contains(before[provider], name) })
				c := cutOff{s, proxy.Handle, provider.Handle, checks, updates[s][proxy], updates[s][provider]}
				if len(checks) > 0 && cmp.Or(c.proxyItem, c.providerItem) != nil && !p.followsHeader(c, specs[provider]) {
					found = append(found, c)
				}
			}
		}
	}
	slices.SortFunc(found, func(a, b cutOff) int {
		return cmp.Or(cmp.Compare(a.site.endpoint, b.site.endpoint), cmp.Compare(a.proxy, b.proxy), cmp.Compare(a.provider, b.provider))
	})
	return found
}

// followsHeader reports whether a proxy belongs to an APIProduct, which gives it the provider's new key header.
func (p *preview) followsHeader(c cutOff, provider gateway.AnySpec) bool {
	spec, _ := provider.(gateway.LLMProviderSpec)
	// A product reads only the global policies.
	spec.LLMPolicies = gateway.LLMPolicies{GlobalPolicies: spec.GlobalPolicies}
	place, demandsKey := translate.MissingKey(spec, nil)
	needsOnlyHeader := demandsKey && !place.InQuery && slices.Equal(c.checks, []string{routing.PolicyKey})
	return needsOnlyHeader && slices.ContainsFunc(p.stored.WithID(gateway.KindLLMProxy, c.proxy), func(r *inventory.Resource) bool {
		composer, _ := composerOf(r)
		return composer.kind == kindProduct && c.site.has(r)
	})
}

// unmetChecks returns translate.UnmetChecks for each provider of a deployed LLM proxy, and nil for any other artifact.
func unmetChecks(specs map[routing.ID]gateway.AnySpec, id routing.ID) map[routing.ID][]string {
	proxy, ok := specs[id].(gateway.LLMProxySpec)
	if !ok || proxy.DeploymentState == gateway.StateUndeployed {
		return nil
	}
	unmet := map[routing.ID][]string{}
	for _, link := range proxy.Providers() {
		to := routing.ID{Kind: gateway.KindLLMProvider, Handle: link.ID}
		if provider, ok := specs[to].(gateway.LLMProviderSpec); ok && len(unmet[to]) == 0 {
			unmet[to] = translate.UnmetChecks(provider, proxy, link.Auth)
		}
	}
	return unmet
}

// compareCutOff adds the resources of the proxies that are not in the files. A provider's other proxies stay out,
// so that another team's broken proxy does not fail every edit of the provider.
func (p *preview) compareCutOff(ctx context.Context, all []cutOff) {
	var added []*item
	for _, c := range all {
		for _, r := range p.stored.WithID(gateway.KindLLMProxy, c.proxy) {
			name := managedName(string(r.Kind), r)
			hasOwnResult := p.change.objects[name] != nil || p.change.removes(name) || slices.ContainsFunc(p.items, func(it *item) bool { return it.name() == name })
			if r.Owns && c.site.has(r) && !hasOwnResult && !meta.WasDeleted(r) {
				it := p.add(name.objectName, r.Managed, r.Managed)
				it.indirect, it.cause = true, "it is not in the files, but calls an LLM provider whose checks change"
				added = append(added, it)
			}
		}
	}
	p.compare(ctx, added, func() {})
}

func noteCutOff(all []cutOff) {
	isInDoubt := func(it *item) bool {
		return it != nil && (it.unknowns.has(reachesOthers) || it.unknowns.hasField("headers"))
	}
	for _, c := range all {
		// A proxy that is not Ready afterwards has its controller's message.
		if it := cmp.Or(c.providerItem, c.proxyItem); !isInDoubt(c.proxyItem) && !isInDoubt(c.providerItem) && !it.partlyRefused {
			it.note(fmt.Sprintf(callersRefused+"the LLM proxy %q sends no credential where the LLM provider %q looks for one with %s; "+
				"correct the proxy's auth, unless its callers send that credential themselves", c.proxy, c.provider, joinedByAnd(c.checks)))
		}
	}
}

// recheckProxies checks again whether the proxies send the key that their LLM providers ask for. An LLM provider
// that has to wait for a route is compared after its proxies, so they were checked against its old key policy.
func (p *preview) recheckProxies(ctx context.Context) {
	isAboutKey := func(reason string) bool {
		return reason == string(v1alpha1.ReasonAuthMissing) || reason == string(v1alpha1.ReasonAuthHeaderMismatch)
	}
	for _, it := range p.items {
		if it.Kind != v1alpha1.LlmProxyKind || !it.writes() || it.reason != "" && !isAboutKey(it.reason) {
			continue
		}
		it.reason, it.partlyRefused = "", false
		it.notes = slices.DeleteFunc(it.notes, func(n note) bool { return strings.HasPrefix(n.text, notReadyAfterwards) })
		if problem, ok := errors.AsType[*rules.Problem](p.observeAgain(ctx, it)); ok && isAboutKey(string(problem.Reason)) {
			it.refusePart(string(problem.Reason), problem.Message)
		}
	}
}
