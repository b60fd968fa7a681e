---
# Only observed. Remove managementPolicies after these steps:
# - the value is not exported; put it into a Secret, and name that in spec.forProvider.valueSecretRef
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ManagedSecret
metadata:
  name: backend-key
  namespace: shop
  annotations:
    crossplane.io/external-name: backend-key
spec:
  managementPolicies:
    - Observe
  forProvider:
    description: For orders
---
# Only observed. Remove managementPolicies after these steps:
# - the value is not exported; put it into a Secret, and name that in spec.forProvider.valueSecretRef
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ManagedSecret
metadata:
  name: unused
  namespace: shop
  annotations:
    crossplane.io/external-name: unused
spec:
  managementPolicies:
    - Observe
  forProvider:
    displayName: Not used
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  name: gold-plan
  namespace: shop
  annotations:
    crossplane.io/external-name: id-1
spec:
  forProvider:
    planName: Gold Plan
    throttleLimitCount: 1000
    throttleLimitUnit: Min
    expiryTime: "2130-01-01T00:00:00Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  name: gold-plan-694055dcb7
  namespace: shop
  annotations:
    crossplane.io/external-name: id-2
spec:
  forProvider:
    planName: gold-plan
    billingPlan: "no"
    stopOnQuotaReach: false
    status: INACTIVE
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  name: orders-v1
  namespace: shop
  annotations:
    crossplane.io/external-name: Orders_V1
spec:
  forProvider:
    displayName: Orders
    version: v1.0
    context: /orders/$version
    upstream:
      main:
        url: https://orders.example.org
    vhosts:
      main: '*'
      sandbox: sandbox-*
    subscriptionPlans:
      - Planned
    subscriptionPlanRefs:
      - name: gold-plan
    policies:
      - name: subscription-validation
        version: v1
      - name: set-headers
        version: v1
        params:
          headers:
            - name: Authorization
              value: Bearer {{ secret "backend-key" }}
          limit: 1000000
          none: []
    operations:
      - method: GET
        path: /{id}
      - match:
          method: POST
          path:
            value: /
    labels:
      team: shop
    annotations:
      note: "007"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  name: stock
  namespace: shop
  annotations:
    crossplane.io/external-name: stock
spec:
  forProvider:
    displayName: Stock
    version: v2
    context: /stock
    upstream:
      main:
        url: http://stock
    vhosts:
      main: stock.example.org
    operations:
      - method: GET
        path: /
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Mcp
metadata:
  name: tools
  namespace: shop
  annotations:
    crossplane.io/external-name: tools
spec:
  forProvider:
    displayName: Tools
    version: v1.0
    context: /tools
    specVersion: "2025-06-18"
    upstream:
      url: http://tools
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  name: orders-v1-web-shop-8a0f517a08
  namespace: shop
  annotations:
    crossplane.io/external-name: id-4
spec:
  writeConnectionSecretToRef:
    name: orders-v1-web-shop-8a0f517a08
  forProvider:
    apiIdRef:
      name: orders-v1
    subscriptionPlanIdRef:
      name: gold-plan
    applicationId: Web Shop
    billingCustomerId: "42"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  name: stock-8c6da9d943
  namespace: shop
  annotations:
    crossplane.io/external-name: id-5
spec:
  writeConnectionSecretToRef:
    name: stock-8c6da9d943
  forProvider:
    apiIdRef:
      name: stock
    status: REVOKED
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  name: acme
  namespace: shop
  annotations:
    crossplane.io/external-name: acme
spec:
  forProvider:
    displayName: Acme
    totalTokens:
      location: payload
      identifier: $.total
---
# Only observed. Remove managementPolicies after these steps:
# - the gateway does not return credentials; put the whole value of the header Authorization into key "upstream" of Secret "vendor-llmprovider"
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  name: vendor
  namespace: shop
  annotations:
    crossplane.io/external-name: vendor
spec:
  managementPolicies:
    - Observe
  forProvider:
    displayName: Vendor
    version: v1.0
    templateRef:
      name: acme
    upstream:
      url: https://vendor.example.org
      auth:
        header: Authorization
        valueSecretRef:
          name: vendor-llmprovider
          key: upstream
    accessControl:
      mode: allow_all
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata:
  name: chat
  namespace: shop
  annotations:
    crossplane.io/external-name: chat
spec:
  forProvider:
    displayName: Chat
    version: v1.0
    context: /chat
    provider:
      idRef:
        name: vendor
---
# Only observed. Remove managementPolicies after these steps:
# - the gateway does not return the key; put it into a Secret, and name that in spec.forProvider.apiKeySecretRef
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  name: orders-v1-partner-a-bf03d5c8a9
  namespace: shop
  annotations:
    crossplane.io/external-name: partner_a
spec:
  managementPolicies:
    - Observe
  forProvider:
    parent:
      kind: RestApi
      idRef:
        name: orders-v1
    expiresAt: "2130-01-01T00:00:00Z"
