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
	// KindManagedSecret is the one kind that the gateway names otherwise: Secret.
	KindManagedSecret Kind = "ManagedSecret"
)

// ManagedKinds returns the kinds that have a managed resource of the same name. A kind comes
// after the kinds that it refers to.
func ManagedKinds() []Kind {
	return []Kind{
		KindCertificate, KindManagedSecret,
		KindSubscriptionPlan, KindRestAPI, KindSubscription,
		KindMCP, KindLLMProviderTemplate, KindLLMProvider, KindLLMProxy,
		KindAPIKey,
	}
}

// ShowsGatewayID reports whether objects of the kind contain the ID of their gateway.
func (k Kind) ShowsGatewayID() bool { return k == KindSubscriptionPlan || k == KindSubscription }

// ListsFromMemory reports whether the gateway answers a list of the kind from its memory while its
// database is down, so that a successful list does not show that the gateway works.
func (k Kind) ListsFromMemory() bool {
	return k == KindLLMProviderTemplate || k == KindLLMProvider || k == KindLLMProxy
}
