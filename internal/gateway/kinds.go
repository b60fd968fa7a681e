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

package gateway

import (
	"cmp"
	"slices"
)

// Kind is a kind of object at the gateway, named as the gateway names it.
type Kind string

// The kinds this package knows.
const (
	KindRestAPI             Kind = "RestApi"
	KindSubscriptionPlan    Kind = "SubscriptionPlan"
	KindSubscription        Kind = "Subscription"
	KindCertificate         Kind = "Certificate"
	KindLLMProviderTemplate Kind = "LlmProviderTemplate"
	KindLLMProvider         Kind = "LlmProvider"
	KindLLMProxy            Kind = "LlmProxy"
	KindAPIKey              Kind = "ApiKey"
	KindMCP                 Kind = "Mcp"
	KindAgent               Kind = "Agent"
	KindGraphQLAPI          Kind = "GraphQLApi"
	// KindManagedSecret is the one kind that the gateway names otherwise: Secret.
	KindManagedSecret Kind = "ManagedSecret"
)

// managedKinds have a managed resource of the same name. A kind comes after the kinds that it
// refers to.
var managedKinds = []traits{
	{kind: KindCertificate, path: certificates().path},
	{kind: KindManagedSecret, path: managedSecrets().path},
	{kind: KindSubscriptionPlan, path: subscriptionPlans().path},
	{kind: KindRestAPI, artifact: artifactOf[RestAPISpec]{}, hasKeys: true, takesSubscriptions: true, forDevelopers: true},
	{
		kind: KindMCP, artifact: artifactOf[MCPSpec]{}, takesSubscriptions: true, forDevelopers: true,
		storedWhole:   []string{"specVersion", "tools", "resources", "prompts"},
		alteredInAuth: alteredCharacters{inText: "%'"},
		updateNotFound: &trueCause{
			reason: ReasonInvalid,
			message: "the gateway gives this answer, and no reason, to any invalid update; check specVersion, and the names, versions and params of the policies; " +
				"a deployed MCP proxy is served without any policy whose version the gateway's image has lost",
		},
	},
	{kind: KindSubscription, path: subscriptions().path},
	{kind: KindLLMProviderTemplate, path: llmProviderTemplates().path, listsFromMemory: true},
	{kind: KindLLMProvider, artifact: artifactOf[LLMProviderSpec]{}, hasKeys: true, listsFromMemory: true, dnsHandle: true},
	{
		kind: KindLLMProxy, artifact: artifactOf[LLMProxySpec]{}, hasKeys: true, forDevelopers: true, listsFromMemory: true, dnsHandle: true,
		updateNotFound: &trueCause{reason: ReasonMissingDependency, subject: SubjectProvider, message: "one of its LLM providers does not exist"},
	},
	{
		kind: KindAgent, artifact: artifactOf[AgentSpec]{}, hasKeys: true, forDevelopers: true, since: "2026.09.24",
		storedWhole:       []string{"a2a"},
		alteredInAuth:     alteredCharacters{inText: "%'", inSecret: "%'"},
		notFoundOnFailure: true,
		updateNotFound:    &trueCause{reason: ReasonUnavailable},
	},
	{
		kind: KindGraphQLAPI, artifact: artifactOf[GraphQLAPISpec]{}, hasKeys: true, forDevelopers: true, since: "2026.10.0",
		storedWhole:    []string{"upstream", "policies", "subscriptionPlans"},
		singleEndpoint: true,
	},
	{kind: KindAPIKey},
}

// kindWebSubAPI exists in gateway 1.1.0 only.
const kindWebSubAPI Kind = "WebSubApi"

// unmanagedKinds can use secrets, and have no managed resource. Only some gateways have them.
var unmanagedKinds = []artifactRoute{
	{kindWebSubAPI, "websub-apis", "websubApis"}, modelEndpointsRoute, modelsRoute,
}

// traits say how the gateway treats a kind. The methods of Kind explain those without a comment.
type traits struct {
	kind Kind
	// artifact is nil unless the gateway routes requests to objects of the kind.
	artifact artifactKind
	// path is that of the list of a kind that is no artifact.
	path string
	// since is the first gateway with the kind, if some supported gateways lack it.
	since string

	hasKeys, takesSubscriptions, forDevelopers, listsFromMemory, dnsHandle, singleEndpoint bool
	storedWhole                                                                            []string

	// alteredInAuth is set if all gateways paste the kind's auths into YAML; see Client.AlteredInAuth.
	alteredInAuth alteredCharacters
	// notFoundOnFailure makes Artifacts.Get confirm a 404 with a list, because the gateway also
	// answers 404 if its database fails.
	notFoundOnFailure bool
	// updateNotFound is what the 404 of an update means if the artifact exists. If it is nil, that
	// 404 is believed.
	updateNotFound *trueCause
}

type alteredCharacters struct{ inText, inSecret string }

// A trueCause corrects an error. An empty subject or message leaves that of the error.
type trueCause struct {
	reason  Reason
	subject Subject
	message string
}

func (k Kind) traits() traits {
	if i := slices.IndexFunc(managedKinds, func(t traits) bool { return t.kind == k }); i >= 0 {
		return managedKinds[i]
	}
	return traits{kind: k}
}

// ManagedKinds returns the kinds that have a managed resource of the same name. A kind comes
// after the kinds that it refers to.
func ManagedKinds() []Kind {
	kinds := make([]Kind, len(managedKinds))
	for i, t := range managedKinds {
		kinds[i] = t.kind
	}
	return kinds
}

// RoutedKinds returns the kinds of artifact.
func RoutedKinds() []Kind {
	return slices.DeleteFunc(ManagedKinds(), func(k Kind) bool { return !k.IsRouted() })
}

// IsRouted reports whether a kind is one of them.
func (k Kind) IsRouted() bool { return k.traits().artifact != nil }

// HasKeys reports whether objects of the kind can have API keys.
func (k Kind) HasKeys() bool { return k.traits().hasKeys }

// TakesSubscriptions reports whether objects of the kind can have subscriptions, on some gateways.
func (k Kind) TakesSubscriptions() bool { return k.traits().takesSubscriptions }

// HasCredentials reports whether the deletion of an object of the kind can delete keys or subscriptions.
func (k Kind) HasCredentials() bool { return k.HasKeys() || k.TakesSubscriptions() }

// SubscribedKinds returns the kinds that take subscriptions.
func SubscribedKinds() []Kind {
	return slices.DeleteFunc(ManagedKinds(), func(k Kind) bool { return !k.TakesSubscriptions() })
}

// ArtifactPath returns the path of a kind of artifact in the management API, such as rest-apis. It
// returns "" for other kinds.
func (k Kind) ArtifactPath() string {
	if a := k.traits().artifact; a != nil {
		return a.route().path
	}
	return ""
}

// Path returns the path of a kind's list in the management API. It returns "" for API keys, of which each
// parent has a list.
func (k Kind) Path() string { return cmp.Or(k.ArtifactPath(), k.traits().path) }

// ShowsGatewayID reports whether objects of the kind contain the ID of their gateway.
func (k Kind) ShowsGatewayID() bool { return k == KindSubscriptionPlan || k == KindSubscription }

// ListsFromMemory reports whether the gateway answers a list of the kind from its memory while its
// database is down, so that a successful list does not show that the gateway works.
func (k Kind) ListsFromMemory() bool { return k.traits().listsFromMemory }

// IsForDevelopers reports whether the provider can manage the kind without the gateway's role admin.
func (k Kind) IsForDevelopers() bool { return k.traits().forDevelopers }

// NeedsDNSHandle reports whether the handle of an artifact of the kind must be a DNS subdomain.
func (k Kind) NeedsDNSHandle() bool { return k.traits().dnsHandle }

// IsSingleEndpoint reports whether an artifact of the kind takes its calls as POST to exactly its
// context. Its spec has neither operations nor hosts.
func (k Kind) IsSingleEndpoint() bool { return k.traits().singleEndpoint }

// StoresWhole reports whether every gateway with the kind stores one of the kind's own fields of the
// spec, with all below it.
func (k Kind) StoresWhole(field string) bool { return slices.Contains(k.traits().storedWhole, field) }

// SendsKeysAlong reports whether a write of a parent of this kind may bring its keys to the router. That is known
// of REST APIs, and assumed of the kinds whose gateways could not be tried.
func (k Kind) SendsKeysAlong() bool { return k != KindLLMProvider && k != KindLLMProxy }
