# Requests that fill a gateway with objects of every kind but Certificate. $PLAN is the first plan's ID.
- path: /secrets
  body: {kind: Secret, metadata: {name: backend-key}, spec: {displayName: backend-key, description: For orders, value: hidden-1}}
- path: /secrets
  body: {kind: Secret, metadata: {name: unused}, spec: {displayName: Not used, value: hidden-2}}
- path: /subscription-plans
  body: {planName: Gold Plan, throttleLimitCount: 1000, throttleLimitUnit: Min, expiryTime: "2130-01-01T05:30:00.5+05:30"}
- path: /subscription-plans
  body: {planName: gold-plan, stopOnQuotaReach: false, status: INACTIVE, billingPlan: "no"}
- path: /rest-apis
  body:
    kind: RestApi
    metadata:
      name: Orders_V1
      labels: {team: shop}
      annotations: {gateway.api-platform.wso2.com/artifact-id: 019d953f-d386-7a64-4444-000000000001, note: "007"}
    spec:
      displayName: Orders
      version: v1.0
      context: /orders/$version
      deploymentState: deployed
      upstream: {main: {url: "https://orders.example.org", hostRewrite: auto}}
      subscriptionPlans: [Gold Plan, Planned]
      policies:
      - {name: subscription-validation, version: v1, params: {}}
      - {name: set-headers, version: v1, params: {headers: [{name: Authorization, value: 'Bearer {{ secret "backend-key" }}'}], limit: 1000000, none: []}}
      operations: [{method: GET, path: "/{id}"}, {match: {method: POST, path: {value: /, type: Exact}}}]
- path: /rest-apis
  body:
    kind: RestApi
    metadata: {name: stock}
    spec: {displayName: Stock, version: v2, context: /stock, vhosts: {main: stock.example.org}, upstream: {main: {url: "http://stock"}}, operations: [{method: GET, path: /}]}
- path: /subscriptions
  body: {apiId: Orders_V1, applicationId: Web Shop, subscriptionToken: hidden-3, subscriptionPlanId: $PLAN, billingCustomerId: "42"}
- path: /subscriptions
  body: {apiId: stock, subscriptionToken: hidden-4, status: REVOKED}
- path: /rest-apis/Orders_V1/api-keys
  body: {name: partner_a, apiKey: hidden-5-hidden-5-hidden-5-hidden-5-hidden-5, expiresAt: "2130-01-01T00:00:00Z"}
- path: /llm-provider-templates
  body: {kind: LlmProviderTemplate, metadata: {name: acme}, spec: {displayName: Acme, totalTokens: {location: payload, identifier: $.total}}}
- path: /mcp-proxies
  body:
    kind: Mcp
    metadata: {name: tools}
    spec: {displayName: Tools, version: v1.0, context: /tools, specVersion: "2025-06-18", upstream: {url: "http://tools"}}
- path: /llm-providers
  body:
    kind: LlmProvider
    metadata: {name: vendor}
    spec:
      displayName: Vendor
      version: v1.0
      template: acme
      upstream: {url: "https://vendor.example.org", auth: {type: api-key, header: Authorization, value: Bearer hidden-6}}
      accessControl: {mode: allow_all}
- path: /llm-proxies
  body: {kind: LlmProxy, metadata: {name: chat}, spec: {displayName: Chat, version: v1.0, context: /chat, provider: {id: vendor}}}
