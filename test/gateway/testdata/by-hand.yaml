# A gateway that was filled by hand, for clitest.Fill. The test adds a certificate, and the kinds of newer gateways.
- path: /secrets
  body: {kind: Secret, metadata: {name: backend-key}, spec: {displayName: Backend, value: hidden-backend}}
- path: /subscription-plans
  body: {planName: Bronze, throttleLimitCount: 100000, throttleLimitUnit: Min}
- path: /subscription-plans
  body: {planName: Gold, stopOnQuotaReach: false}
- path: /rest-apis
  body:
    kind: RestApi
    metadata: {name: Orders_V1, labels: {team: shop}}
    spec:
      displayName: Orders
      version: v1.0
      context: /orders/$version
      # A create stored these hosts while they were the gateway's defaults.
      vhosts: {main: "*", sandbox: "sandbox-*"}
      upstream: {main: {url: "https://orders.example.org/v1", hostRewrite: auto}, sandbox: {url: "http://trial.example.org"}}
      subscriptionPlans: [Gold, Bronze]
      policies:
      - {name: subscription-validation, version: v1, params: {}}
      - {name: set-headers, version: v1, params: {request: {headers: [{name: Authorization, value: 'Bearer {{ secret "backend-key" }}'}, {name: X-Region, value: eu}]}}}
      operations: [{method: GET, path: "/{id}"}, {match: {method: POST, path: {value: /new, type: Exact}}}]
- path: /rest-apis
  body:
    kind: RestApi
    metadata: {name: stock}
    spec:
      displayName: Stock
      version: v2
      context: /stock
      vhosts: {main: stock.example.org}
      upstreamDefinitions: [{name: pool, basePath: /api, upstreams: [{url: "http://stock.internal", weight: 0}]}]
      upstream: {main: {ref: pool, hostRewrite: manual}}
      resilience: {timeout: 5s}
      policies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
      operations: [{method: GET, path: /*}]
- path: /rest-apis
  body:
    kind: RestApi
    metadata: {name: news}
    spec: {displayName: News, version: v1, context: /news, upstream: {main: {url: "http://news.example.org"}}, operations: [{method: GET, path: /}]}
- path: /rest-apis
  body:
    kind: RestApi
    metadata: {name: billing}
    spec:
      displayName: Billing
      version: v1
      context: /billing
      upstream: {main: {url: "https://billing.example.org"}}
      policies:
      - {name: subscription-validation, version: v1, params: {}}
      - {name: set-headers, version: v1, params: {request: {headers: [{name: Authorization, value: Bearer hidden-billing}]}}}
      operations: [{method: GET, path: /invoices}]
- {path: /subscriptions, body: {apiId: billing, applicationId: accounts, subscriptionToken: hidden-accounts}}
- {path: /subscriptions, body: {apiId: Orders_V1, applicationId: Web Shop, subscriptionToken: hidden-web-shop, subscriptionPlanId: $PLAN, billingCustomerId: "42"}}
- {path: /subscriptions, body: {apiId: Orders_V1, applicationId: mobile, subscriptionToken: hidden-mobile, subscriptionPlanId: $PLAN}}
- {path: /subscriptions, body: {apiId: Orders_V1, applicationId: reseller, subscriptionToken: hidden-reseller, subscriptionPlanId: $PLAN}}
- {path: /subscriptions, body: {apiId: Orders_V1, subscriptionToken: hidden-nameless}}
- {path: /subscriptions, body: {apiId: Orders_V1, applicationId: former, subscriptionToken: hidden-former, status: REVOKED}}
- {path: /rest-apis/stock/api-keys, body: {name: partner, apiKey: hidden-partner-0123456789-0123456789, expiresAt: "2130-01-01T00:00:00Z"}}
- {path: /rest-apis/news/api-keys, body: {name: reader}}
- path: /mcp-proxies
  body: {kind: Mcp, metadata: {name: tools}, spec: {displayName: Tools, version: v1.0, context: /tools, specVersion: "2025-06-18", upstream: {url: "http://tools.example.org"}}}
- path: /llm-provider-templates
  body: {kind: LlmProviderTemplate, metadata: {name: acme}, spec: {displayName: Acme, totalTokens: {location: payload, identifier: $.total}}}
- path: /llm-providers
  body:
    kind: LlmProvider
    metadata: {name: vendor}
    spec:
      displayName: Vendor
      version: v1.0
      context: /vendor
      vhost: vendor.internal
      template: acme
      upstream: {url: "https://vendor.example.org", auth: {type: api-key, header: Authorization, value: Bearer hidden-vendor}}
      accessControl: {mode: allow_all}
- path: /llm-proxies
  body:
    kind: LlmProxy
    metadata: {name: chat}
    spec:
      displayName: Chat
      version: v1.0
      context: /chat
      provider: {id: vendor}
      globalPolicies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
- {path: /llm-proxies/chat/api-keys, body: {name: chatbot, apiKey: hidden-chatbot-0123456789-0123456789}}
