# The vendor's key and the LLM provider, in the platform team's namespace. Needs ../teams/1-namespaces.yaml.
apiVersion: v1
kind: Secret
metadata:
  namespace: platform
  name: vendor
stringData:
  key: sk-replace-this-with-your-key
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  namespace: platform
  name: gpt
spec:
  forProvider:
    displayName: GPT
    version: v1.0
    context: /gpt
    # By default, the gateway ends a long answer after 60 seconds.
    resilience: {timeout: 10m, idleTimeout: 10m}
    template: openai
    upstream:
      url: https://api.openai.com/v1
      auth:
        header: Authorization
        valuePrefix: "Bearer "
        valueSecretRef: {name: vendor, key: key}
    accessControl:
      mode: deny_all
      exceptions:
      - path: /chat/completions
        methods: [POST]
    # Without this policy, teams could call the provider directly, with no budget.
    globalPolicies:
    - name: api-key-auth
      version: v1
      params: {key: X-API-Key, in: header}
