# Ten kinds as the operator has them, in no useful order.
apiVersion: gateway.api-platform.wso2.com/v1
kind: ApiKey
metadata: {name: till, namespace: shop}
spec:
  parentRef: {kind: LlmProxy, name: helper}
  displayName: Till
  apiKey: {value: hunter2-hunter2-hunter2-hunter2-hunter2}
  expiresAt: 2099-01-01 01:00:00+0100
  expiresIn: {duration: 1, unit: days}
---
apiVersion: gateway.api-platform.wso2.com/v1alpha1
kind: Subscription
metadata:
  name: till
  namespace: shop
  uid: 5a0e0c1e-0000-4000-8000-000000000001
  finalizers: [gateway.api-platform.wso2.com/subscription-finalizer]
  labels: {team: till, app.kubernetes.io/instance: old-app}
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"value":"hunter2"}'
spec:
  apiId: orders
  applicationId: till
  subscriptionPlanId: silver
  status: active
  subscriptionToken: {value: hunter2}
status: {id: 5a0e0c1e-0000-4000-8000-000000000002}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: SubscriptionPlan
metadata: {name: silver, namespace: shop}
spec: {planName: Silver, throttleLimitCount: "100", throttleLimitUnit: minutes, expiryTime: 2099-01-01T00:00:00Z}
status: {id: 5a0e0c1e-0000-4000-8000-000000000003}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: RestApi
metadata: {name: orders, namespace: shop, labels: {team: orders}}
spec:
  displayName: Orders
  version: 1.10
  context: /orders
  upstream: {main: {url: "http://orders:8080"}}
  policies:
  - name: set-headers
    version: v1.2.0
    params:
      enabled: yes
      region: {valueFrom: {configMapKeyRef: {name: settings, key: region}}}
      salt: {valueFrom: {secretKeyRef: {name: vault, key: salt, namespace: shop}}}
  operations:
  - {method: get, path: /orders, description: Lists orders}
  - {method: POST, path: /orders, description: Adds an order}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: shop}
data: {region: north}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: Certificate
metadata: {name: ca, namespace: shop}
spec: {displayName: shop-ca, certificate: {valueFrom: {name: vault, key: ca.pem}}}
status: {id: 5a0e0c1e-0000-4000-8000-000000000004}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: ManagedSecret
metadata: {name: vendor, namespace: shop}
spec: {displayName: Vendor, value: {valueFrom: {name: vault, key: vendor, optional: true}}}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: Mcp
metadata: {name: tools, namespace: shop}
spec:
  displayName: Tools
  version: v1.0
  context: /tools
  specVersion: 2025-06-18
  upstream: {url: "http://tools:3000", auth: {type: api-key, header: X-Key, value: {valueFrom: {name: vault, key: tools}}}}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: LlmProviderTemplate
metadata: {name: acme, namespace: shop}
spec: {displayName: Acme, totalTokens: {location: payload, identifier: $.total}}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: LlmProvider
metadata: {name: acme, namespace: shop}
spec:
  displayName: Acme
  version: v1.0
  template: acme
  upstream: {url: "https://acme.example.org", auth: {type: api-key, header: Authorization, value: {value: 'Bearer {{ secret "vendor" }}'}}}
  accessControl: {mode: allow_all}
---
apiVersion: gateway.api-platform.wso2.com/v1
kind: LlmProxy
metadata: {name: helper, namespace: shop}
spec:
  displayName: Helper
  version: v1.0
  provider: {id: acme, auth: {type: api-key, header: X-Key, value: {value: hunter2-first}}}
  additionalProviders:
  - {id: elsewhere, auth: {type: api-key, header: X-Key, value: {value: hunter2-second}}}
