# An LLM proxy with a limit for one application, and the key with which it calls the LLM provider.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  namespace: default
  name: chat-proxy
spec:
  forProvider:
    parent:
      kind: LlmProvider
      idRef: {name: openai}
  # The old value works until the proxy has the new one.
  rotation: {every: 720h}
  writeConnectionSecretToRef:
    name: chat-proxy-key
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata:
  namespace: default
  name: chat
spec:
  forProvider:
    displayName: Chat
    version: v1.0
    context: /chat
    # A proxy does not inherit its provider's timeouts.
    resilience: {timeout: 10m, idleTimeout: 10m}
    provider:
      idRef: {name: openai}
      auth:
        header: X-API-Key
        apiKeyRef: {name: chat-proxy}
    globalPolicies:
    - name: api-key-auth
      version: v1
      params: {key: X-API-Key, in: header}
    - name: basic-ratelimit
      version: v1
      params:
        limits:
        - {requests: 100, duration: 1h}
