---
kind: SubscriptionPlan
metadata: {name: the-plan}
spec:
  forProvider: {planName: Gold, throttleLimitCount: 100000, throttleLimitUnit: Hour}
---
kind: RestApi
metadata: {name: the-api}
spec:
  forProvider:
    displayName: Books
    version: v1.0
    context: /books
    upstream: {main: {url: "https://books.example.org"}}
    subscriptionPlanRefs: [{name: the-plan}]
    policies:
    - {name: subscription-validation, version: v1}
    - name: set-headers
      version: v1
      params: {request: {headers: [{name: X-Backend, value: {valueFrom: {secretKeyRef: {name: values, key: backend}}}}]}}
    operations: [{method: GET, path: /}]
---
kind: Subscription
metadata: {name: the-shop}
spec:
  forProvider:
    apiIdRef: {name: the-api}
    subscriptionPlanIdRef: {name: the-plan}
    applicationId: shop
  replacementPolicy: ZeroDowntime
  rotation: {overlap: 1h}
  writeConnectionSecretToRef: {name: shop}
---
kind: Subscription
metadata: {name: the-partner}
spec:
  forProvider:
    apiIdRef: {name: the-api}
    subscriptionPlanIdRef: {name: the-plan}
    applicationId: partner
    subscriptionTokenSecretRef: {name: values, key: token}
---
kind: ManagedSecret
metadata: {name: the-secret}
spec:
  forProvider:
    valueSecretRef: {name: values, key: tools}
---
kind: Mcp
metadata: {name: the-mcp}
spec:
  forProvider:
    displayName: Tools
    version: v1.0
    context: /tools
    upstream:
      url: https://tools.example.org
      auth: {header: Authorization, valueManagedSecretRef: {name: the-secret}}
---
kind: LlmProviderTemplate
metadata: {name: the-template}
spec:
  forProvider: {displayName: Acme}
---
kind: LlmProvider
metadata: {name: the-vendor}
spec:
  forProvider:
    displayName: Vendor
    version: v1.0
    context: /vendor
    templateRef: {name: the-template}
    upstream:
      url: https://vendor.example.org
      auth: {header: Authorization, valueSecretRef: {name: values, key: vendor}}
    accessControl: {mode: allow_all}
    globalPolicies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
---
kind: ApiKey
metadata: {name: the-link}
spec:
  forProvider:
    parent: {kind: LlmProvider, idRef: {name: the-vendor}}
  rotation: {overlap: 1h}
  writeConnectionSecretToRef: {name: link}
---
kind: LlmProxy
metadata: {name: the-proxy}
spec:
  forProvider:
    displayName: Chat
    version: v1.0
    context: /chat
    provider:
      idRef: {name: the-vendor}
      auth: {header: X-API-Key, apiKeyRef: {name: the-link}}
    globalPolicies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
---
kind: ApiKey
metadata: {name: the-team}
spec:
  forProvider:
    parent: {kind: LlmProxy, idRef: {name: the-proxy}}
  rotation: {overlap: 1h}
  writeConnectionSecretToRef: {name: team}
---
kind: ApiKey
metadata: {name: the-bot}
spec:
  forProvider:
    parent: {kind: LlmProvider, idRef: {name: the-vendor}}
    apiKeySecretRef: {name: values, key: apiKey}
---
kind: Agent
metadata: {name: the-agent}
spec:
  forProvider:
    displayName: Planner
    version: v1.0
    context: /planner
    upstream:
      url: https://planner.example.org
      auth: {header: Authorization, valueSecretRef: {name: values, key: planner}}
    a2a:
      protocolVersion: "1.0"
      operationConfigs:
        transports: [{protocolBinding: JSONRPC}]
        policies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
---
kind: ApiKey
metadata: {name: the-traveller}
spec:
  forProvider:
    parent: {kind: Agent, idRef: {name: the-agent}}
    apiKeySecretRef: {name: values, key: agentKey}
---
kind: GraphQLApi
metadata: {name: the-graph}
spec:
  forProvider:
    displayName: Countries
    version: v1.0
    context: /countries
    upstream: {main: {url: "https://countries.example.org/graphql"}}
---
kind: Certificate
metadata: {name: the-ca}
spec:
  forProvider:
    certificateSecretRef: {name: values, key: ca}
