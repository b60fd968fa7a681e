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

package conformance

import "slices"

// leftOut has the parts of the gateway's OpenAPI file that the client does not handle on purpose.
var leftOut = []struct {
	reason string
	parts  []string
}{
	{"The provider makes each key's value itself, so that a lost answer loses no key.", []string{
		"POST /agents/{id}/api-keys/{apiKeyName}/regenerate", "POST /graphql-apis/{id}/api-keys/{apiKeyName}/regenerate",
		"POST /llm-providers/{id}/api-keys/{apiKeyName}/regenerate", "POST /llm-proxies/{id}/api-keys/{apiKeyName}/regenerate",
		"POST /rest-apis/{id}/api-keys/{apiKeyName}/regenerate",
	}},
	{"One unfiltered list serves all resources of a kind.", []string{
		"parameter context", "parameter displayName", "parameter modelName", "parameter status", "parameter version", "parameter vhost",
	}},
	{"The provider sends expiresAt, so that a repeated write does not extend a key's life.", []string{"request APIKeyCreationRequest.expiresIn"}},
	{"It is for a control plane that sends keys as hashes.", []string{"request APIKeyCreationRequest.maskedApiKey"}},
	{"The provider sends provider and additionalProviders, which say the same, and which 1.2.0 takes too.", []string{"request LLMProxyConfigData.providers"}},
	{"The gateway refuses it, and takes TLS settings only in an upstream definition.", []string{"request Upstream.tls", "answer Upstream.tls"}},
	{"The gateway stores only the name of a secret's metadata, and has no warnings for secrets.", []string{
		"request Metadata.annotations", "request Metadata.labels", "answer Metadata.annotations", "answer Metadata.labels", "answer ResourceStatus.warnings",
	}},
	{"The gateway hides them, and the client drops any that it gets, because they hold credentials.", []string{
		"answer LLMUpstreamAuth.policyParams", "answer UpstreamAuth.auth.policyParams",
	}},
	{"The answer repeats the token that was sent, and the client keeps none.", []string{"answer SubscriptionResponse.subscriptionToken"}},
	{"It repeats the request or the HTTP status.", []string{
		"answer body.message", "answer body.status", "answer APIKey.apiId", "answer APIKeyCreationResponse.message", "answer APIKeyCreationResponse.status",
		"answer APIKeyListResponse.status", "answer APIKeyRevocationResponse.message", "answer CertificateListResponse.status",
		"answer CertificateResponse.message", "answer CertificateResponse.status",
		"answer SecretConfigurationResponseCreateUpdate.apiVersion", "answer SecretConfigurationResponseCreateUpdate.kind",
		"answer SecretConfigurationResponseRetrieved.apiVersion", "answer SecretConfigurationResponseRetrieved.kind",
		"answer SecretListItem.apiVersion", "answer SecretListItem.kind", "answer SecretListResponse.status",
	}},
	{"It sums up a list, which has no pages.", []string{
		"answer APIKeyCreationResponse.remainingApiKeyQuota", "answer APIKeyListResponse.totalCount",
		"answer CertificateListResponse.totalBytes", "answer CertificateListResponse.totalCount", "answer body.totalBytes",
	}},
	{"The gateway lists only active keys.", []string{"answer APIKey.status"}},
	{"No request sets it, and no decision needs it.", []string{
		"answer APIKey.displayName", "answer APIKey.source",
		"answer CertificateResponse.chainLength", "answer CertificateResponse.isLeaf", "answer CertificateResponse.keyAlgorithm",
	}},
	{"It is only a number. The refusal of a deletion names the APIs.", []string{"answer CertificateResponse.referencedByApis"}},
	{"Models, model endpoints and budgets still change upstream, so they have no kind, and the client only lists them.", []string{
		"POST /budgets", "GET /budgets/{id}", "PUT /budgets/{id}", "DELETE /budgets/{id}", "GET /budgets/{id}/usage",
		"POST /models", "GET /models/{id}", "PUT /models/{id}", "DELETE /models/{id}",
		"GET /models/{id}/api-keys", "POST /models/{id}/api-keys", "PUT /models/{id}/api-keys/{apiKeyName}",
		"DELETE /models/{id}/api-keys/{apiKeyName}", "POST /models/{id}/api-keys/{apiKeyName}/regenerate",
		"POST /model-endpoints", "GET /model-endpoints/{id}", "PUT /model-endpoints/{id}", "DELETE /model-endpoints/{id}",
		"GET /model-endpoints/{id}/api-keys", "POST /model-endpoints/{id}/api-keys", "PUT /model-endpoints/{id}/api-keys/{apiKeyName}",
		"DELETE /model-endpoints/{id}/api-keys/{apiKeyName}", "POST /model-endpoints/{id}/api-keys/{apiKeyName}/regenerate",
	}},
	{"Of those lists, the client needs only the handles, an endpoint's routes and a Model's LLM providers. It searches whole specs for secrets.", []string{
		"answer Budget.apiVersion", "answer Budget.kind", "answer Budget.spec", "answer Budget.status", "answer BudgetMetadata.labels",
		"answer ModelConfigurationRequest.apiVersion", "answer ModelConfigurationRequest.kind", "answer ModelConfiguration.status",
		"answer ModelConfigData.deploymentState", "answer ModelConfigData.displayName", "answer ModelConfigData.endpoints", "answer ModelConfigData.faultPolicies",
		"answer ModelConfigData.modelName", "answer ModelConfigData.policies", "answer ModelConfigData.routing", "answer ModelConfigData.version",
		"answer ModelTarget.alias", "answer ModelTarget.auth", "answer ModelTarget.name",
		"answer ModelEndpointConfigurationRequest.apiVersion", "answer ModelEndpointConfigurationRequest.kind",
		"answer ModelEndpointConfigData.faultPolicies", "answer ModelEndpointConfigData.transformers",
	}},
	{"Only Models use it. It is reported as an unknown field.", []string{"request LLMUpstreamVersion.apiVersion", "answer LLMUpstreamVersion.apiVersion"}},
	{"They need no login, so only a list shows that the provider can work. The client asks /health only to tell the version.", []string{"GET /health", "GET /ready"}},
}

func isLeftOut(name string) bool {
	for _, group := range leftOut {
		if slices.Contains(group.parts, name) {
			return true
		}
	}
	return false
}
