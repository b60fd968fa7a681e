# A model that teams can ask for. See docs/models.md.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  namespace: platform
  name: chat
spec:
  allowedNamespaces:
    matchLabels:
      api-consumer: "true"
  llm:
    providerRef: {name: gpt}
    context: /llm
    # A proxy does not inherit its provider's timeouts.
    resilience: {timeout: 10m, idleTimeout: 10m}
  # After a rotation, a team has a day to read its new key.
  rotation: {overlap: 24h}
  plans:
  # Two chats with the sandbox's vendor spend this budget.
  - name: trial
    approval: Manual
    budget:
      requests: [{count: 100, per: 1h}]
      tokens: [{count: 50, per: 720h}]
  - name: team
    approval: Manual
    budget:
      requests: [{count: 600, per: 1m}]
      tokens: [{count: 2000000, per: 24h}]
      usd: [{amount: 200, per: 720h}]
