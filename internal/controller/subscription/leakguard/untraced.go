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

package leakguard

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A user's token can be older than the resource, and belong to another subscription, as after an import of the wrong
// ID. Replacing this resource's subscription then ends nothing. So such a leak is untraced until the gateway has shown
// where the token is, or the API has no other active subscription.

// markUntraced marks the open leaks of a user's tokens, and remembers those tokens.
func (g *Guard) markUntraced(f facts) {
	for i, l := range f.Leaks {
		for _, c := range []secrets.Candidate{f.Published, f.Spec} {
			if f.Generated || l.State == v1alpha1.LeakRemoved || !c.Is(l) {
				continue
			}
			if g.memory.untraced == nil {
				g.memory.untraced = map[string]gateway.Secret{}
			}
			f.Leaks[i].Untraced, g.memory.untraced[l.SHA256] = true, c.Value
		}
	}
}

func (g *Guard) forgetTraced(leaks leak.Record) {
	for i, l := range leaks {
		if l.Located || l.State == v1alpha1.LeakRemoved {
			leaks[i].Untraced = false
			delete(g.memory.untraced, l.SHA256)
		}
	}
}

// strangersHave returns the verdict on the subscriptions that are not the resource's.
func (g *Guard) strangersHave(f facts, l v1alpha1.Leak) verdict.Verdict {
	inSecrets, value := f.holdersOf(l).Strangers, g.memory.untraced[l.SHA256]
	switch {
	case l.Located:
		return verdict.Lacks
	case inSecrets == verdict.Unknown && value != "":
		return g.tokens.StrangersHave(value)
	}
	return inSecrets
}

// describeOthers returns a warning if another active subscription to the API may have an untraced token, or "".
func (g *Guard) describeOthers(ctx context.Context, in spec.Inputs, f facts, l v1alpha1.Leak) string {
	const doubt = "another subscription to the API may have it"
	others, err := g.owners.ListOthers(ctx, in)
	source, _ := spec.TokenSource(g.CR)
	switch value := g.memory.untraced[l.SHA256]; {
	case err != nil:
		return listFailed
	case !slices.ContainsFunc(others, func(s gateway.Subscription) bool { return isActive(&s) }):
		return ""
	case value == "" && f.Generated:
		return doubt + ", and the provider has lost the token in a restart; to have the gateway asked, " +
			"name a Secret with the leaked token in subscriptionTokenSecretRef until this leak is Removed, which does not let that token pass"
	case value == "":
		return fmt.Sprintf("%s, and the provider has lost the token in a restart; to have the gateway asked, put the leaked token into Secret %q until this leak is Removed, "+
			"which does not let that token pass", doubt, source)
	case g.strangersHave(f, l) == verdict.Ask && f.MayAsk:
		g.found.Ask = cmp.Or(g.found.Ask, value)
	}
	if g.found.ClosesOwned && f.Spec.Is(l) {
		return fmt.Sprintf("%s; the gateway shows that once Secret %q has a new token", doubt, source)
	}
	return doubt + ", as after an import of the wrong ID; report the leak on the Subscription that manages it, or delete that subscription"
}
