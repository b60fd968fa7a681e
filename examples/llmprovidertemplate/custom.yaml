# A template for an LLM vendor that the gateway has no built-in template for. LLM providers
# on the gateway name it by its handle, acme.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  namespace: default
  name: acme
spec:
  forProvider:
    displayName: Acme AI
    promptTokens: {location: payload, identifier: $.usage.prompt_tokens}
    completionTokens: {location: payload, identifier: $.usage.completion_tokens}
    totalTokens: {location: payload, identifier: $.usage.total_tokens}
    remainingTokens: {location: header, identifier: x-ratelimit-remaining-tokens}
    requestModel: {location: payload, identifier: $.model}
    responseModel: {location: payload, identifier: $.model}
    # This path reports its token counts under other names.
    resourceMappings:
      resources:
      - resource: /responses
        promptTokens: {location: payload, identifier: $.usage.input_tokens}
        completionTokens: {location: payload, identifier: $.usage.output_tokens}
