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

package remedy

import "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"

// InsteadOfObserving says what replaces the references to an observe-only resource, which does not see an object
// that another resource owns. It is not for a Subscription, which counts as an owner even if it only observes.
func InsteadOfObserving(kind string) string {
	var instead string
	switch kind {
	case v1alpha1.SubscriptionPlanKind:
		instead = "the plan's name in a Subscription's subscriptionPlanName or a RestApi's subscriptionPlans"
	case v1alpha1.RestApiKind:
		instead = "the API's handle in a Subscription's apiId or an ApiKey's parent.id"
	case v1alpha1.LlmProviderKind:
		instead = "the LLM provider's handle in an LlmProxy's provider.id or an ApiKey's parent.id"
	case v1alpha1.LlmProviderTemplateKind:
		instead = "the template's handle in an LlmProvider's template"
	case v1alpha1.ManagedSecretKind, v1alpha1.ApiKeyKind:
		instead = "a valueSecretRef to a Secret that has the value"
	case v1alpha1.CertificateKind:
		return "give the namespace a Certificate of its own, with the same source and all management policies"
	case v1alpha1.McpKind:
		instead = "the MCP proxy's handle in a Subscription's apiId"
	default:
		instead = "its handle in an ApiKey's parent.id"
	}
	return "replace each reference to the observe-only " + kind + " by " + instead + ", and then delete that " + kind
}

// IfObservedIsOwned ends the message of an observe-only resource that sees no object. The words are the same if the
// object is missing, so that a tenant cannot probe for other tenants' objects.
func IfObservedIsOwned(kind string) string {
	return ". If another resource owns it, " + InsteadOfObserving(kind)
}
