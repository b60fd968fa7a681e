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

package translate

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// SubscriptionHeader returns the header that an API's first policy subscription-validation reads. It is
// empty if only the gateway can tell.
func SubscriptionHeader(s gateway.RestAPISpec) string {
	const byDefault = "Subscription-Key"
	policies := slices.Clone(s.Policies)
	for _, o := range s.Operations {
		policies = append(policies, o.Policies...)
	}
	i := slices.IndexFunc(policies, func(p gateway.Policy) bool { return p.Name == subscriptionPolicy })
	if i < 0 || len(policies[i].Params) == 0 {
		return byDefault
	}
	var params struct{ SubscriptionKeyHeader string }
	if json.Unmarshal(policies[i].Params, &params) != nil {
		return "" // The header comes from a Secret.
	}
	return literalOnly(cmp.Or(params.SubscriptionKeyHeader, byDefault))
}

// Invocations say how to call a RestApi by its spec, and by its status. An empty value is unknown.
type Invocations struct{ Desired, Served v1alpha1.Invocation }

// InvocationsOf returns all that InvocationAt reads of a RestApi.
func InvocationsOf(api *v1alpha1.RestApi) Invocations {
	p := api.Spec.ForProvider
	desired := v1alpha1.Invocation{Path: gateway.RestAPISpec{Context: p.Context, Version: p.Version}.ResolvedContext()}
	if body, err := RestAPI(api.GetName(), p, nil, ""); err == nil {
		desired.Header = SubscriptionHeader(body.Spec)
	}
	return Invocations{Desired: desired, Served: servedBy(api)}
}

func servedBy(api *v1alpha1.RestApi) v1alpha1.Invocation {
	at := api.Status.AtProvider
	served := v1alpha1.Invocation{Path: literalOnly(at.Context)}
	if at.SubscriptionKeyHeader != nil {
		served.Header = *at.SubscriptionKeyHeader
	}
	return served
}

// A ServedInvocation is the path and header to publish for a Subscription.
type ServedInvocation struct {
	v1alpha1.Invocation

	// PathUnproven and HeaderUnproven are true if the value follows the RestApi's spec, and the RestApi's status
	// does not show what the gateway has. Such a value must not replace a published one.
	PathUnproven, HeaderUnproven bool
}

// InvocationAt returns a Subscription's spec.invocation without the edits that the gateway lacks: a path or header
// that follows the RestApi's spec is replaced by that of its status. Any other value stays, because a proxy in
// front of the gateway may rewrite it.
func InvocationAt(api *v1alpha1.RestApi, asked v1alpha1.Invocation) ServedInvocation {
	served, result := servedBy(api), ServedInvocation{Invocation: asked}
	if asked == served {
		return result // The usual case needs no look at the policies.
	}
	desired := InvocationsOf(api).Desired

	rest, followsSpec := cutContext(asked.Path, desired.Path)
	restOfServed, followsGateway := cutContext(asked.Path, served.Path)
	switch {
	case !followsSpec:
	case served.Path == "":
		result.PathUnproven = true
	case !followsGateway, len(rest) < len(restOfServed): // Of /books and /books/v2, the longer context is meant.
		result.Path = cmp.Or(strings.TrimSuffix(served.Path, "/")+rest, "/")
		// But the path may also be an operation below the served context, which the Secret has already.
		result.PathUnproven = followsGateway
	}

	switch {
	case asked.Header == "", !strings.EqualFold(asked.Header, desired.Header):
	case served.Header == "":
		result.HeaderUnproven = true
	case !strings.EqualFold(asked.Header, served.Header):
		result.Header = served.Header
	}
	return result
}

// cutContext reports whether a path is a context or lies below it, and returns the rest of the path.
func cutContext(path, context string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix("/"+strings.TrimPrefix(path, "/"), strings.TrimSuffix(context, "/"))
	return rest, path != "" && ok && (rest == "" || rest[0] == '/')
}
