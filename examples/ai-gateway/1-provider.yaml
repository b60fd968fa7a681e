# The vendor's key, and an LLM provider that adds it to each request. The gateway stores the key
# encrypted, and editing the Secret rotates it.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: openai
stringData:
  key: sk-replace-this-with-your-key
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  namespace: default
  name: openai
spec:
  forProvider:
    displayName: OpenAI
    version: v1.0
    context: /openai
    # By default, the gateway ends a long answer after 60 seconds.
    resilience: {timeout: 10m, idleTimeout: 10m}
    template: openai  # Built into the gateway.
    upstream:
      url: https://api.openai.com/v1
      auth:
        header: Authorization
        valuePrefix: "Bearer "
        valueSecretRef: {name: openai, key: key}
    accessControl:
      mode: deny_all
      exceptions:
      - path: /chat/completions
        methods: [POST]
    # Without this policy, anyone can spend the vendor's key.
    globalPolicies:
    - name: api-key-auth
      version: v1
      params: {key: X-API-Key, in: header}
