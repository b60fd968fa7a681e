# Observes a template that comes with the gateway. The resource is Ready while the template
# exists. Its condition Drifted names the settings that this spec leaves out.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  namespace: default
  name: openai
spec:
  managementPolicies: [Observe]
  forProvider:
    displayName: OpenAI
