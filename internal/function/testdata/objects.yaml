# What the cases in the folders beside this file are made from.
access:
  apiVersion: access.apiplatform.crossplane.io/v1alpha1
  kind: APIAccess
  metadata: {name: web-shop, namespace: shop}
  spec:
    productRef: {name: books}
    api: v1
    plan: bronze
    application: web-shop
legacyAccess:
  apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
  kind: XAPIAccess
  metadata: {name: web-shop-x7f3k}
  spec:
    claimRef: {apiVersion: legacy.apiplatform.crossplane.io/v1alpha1, kind: APIAccess, name: web-shop, namespace: shop}
    productRef: {name: books}
    api: v1
    plan: bronze
    application: web-shop
product:
  apiVersion: access.apiplatform.crossplane.io/v1alpha1
  kind: APIProduct
  metadata: {name: books, namespace: shop}
  spec:
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    ownTokens: Allow
    apis:
    - name: v2
      forProvider: {displayName: Books, version: v2.0, context: /books/v2, upstream: {main: {url: http://books}}, operations: [{method: GET, path: /}]}
    - name: v1
      forProvider: {displayName: Books, version: v1.0, context: /books/v1, upstream: {main: {url: http://books}}, operations: [{method: GET, path: /}]}
    plans:
    - name: gold
      forProvider: {throttleLimitCount: 10000, throttleLimitUnit: Hour}
    - name: bronze
      forProvider: {planName: Bronze, throttleLimitCount: 100, throttleLimitUnit: Hour}
  status:
    apis: [{name: v1, ready: true}, {name: v2, ready: true}]
    plans: [{name: bronze, ready: true}, {name: gold, ready: true}]
# As it is once all is in force.
subscription:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  metadata:
    name: web-shop-1a2b3c
    namespace: shop
    generation: 2
    labels: {access.apiplatform.crossplane.io/product: books}
    annotations: {access.apiplatform.crossplane.io/api: v1, access.apiplatform.crossplane.io/plan: bronze}
  spec:
    adoptionPolicy: IfExclusive
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    writeConnectionSecretToRef: {name: web-shop}
    forProvider:
      apiIdRef: {name: books.v1}
      subscriptionPlanIdRef: {name: books.bronze}
      applicationId: web-shop
      status: ACTIVE
  status:
    deployed: true
    atProvider: {id: 11111111-2222, status: ACTIVE, subscriptionPlanId: plan-id-1, subscriptionPlanName: Bronze, token: {uid: secret-1, key: token, resourceVersion: "7"}}
    conditions:
    - {type: Ready, status: "True", reason: Available, observedGeneration: 2}
    - {type: Synced, status: "True", reason: ReconcileSuccess, observedGeneration: 2}
    - {type: Applied, status: "True", reason: Applied, observedGeneration: 2}
    - {type: TokenInForce, status: "True", reason: InForce, observedGeneration: 2}
usage:
  apiVersion: protection.crossplane.io/v1beta1
  kind: Usage
  metadata: {name: apiaccess-web-shop-6e317bcd, namespace: shop, generation: 1}
  status:
    conditions: [{type: Ready, status: "True", reason: Available, observedGeneration: 1}]
apiV1:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  metadata: {name: books.v1, namespace: shop, generation: 1, labels: {access.apiplatform.crossplane.io/product: books}}
  spec:
    adoptionPolicy: Never
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    forProvider:
      displayName: Books
      version: v1.0
      context: /books/v1
      upstream: {main: {url: http://books}}
      operations: [{method: GET, path: /}]
      subscriptionPlanRefs: [{name: books.bronze}, {name: books.gold}]
  status: &ready
    conditions:
    - {type: Ready, status: "True", reason: Available, observedGeneration: 1}
    - {type: Synced, status: "True", reason: ReconcileSuccess, observedGeneration: 1}
    - {type: Applied, status: "True", reason: Applied, observedGeneration: 1}
apiV2:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  metadata: {name: books.v2, namespace: shop, generation: 1, labels: {access.apiplatform.crossplane.io/product: books}}
  spec:
    adoptionPolicy: Never
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    forProvider:
      displayName: Books
      version: v2.0
      context: /books/v2
      upstream: {main: {url: http://books}}
      operations: [{method: GET, path: /}]
      subscriptionPlanRefs: [{name: books.bronze}, {name: books.gold}]
  status: *ready
planBronze:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  metadata: {name: books.bronze, namespace: shop, generation: 1, labels: {access.apiplatform.crossplane.io/product: books}}
  spec:
    adoptionPolicy: Never
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    forProvider: {planName: Bronze, throttleLimitCount: 100, throttleLimitUnit: Hour}
  status: &deployed
    deployed: true
    conditions:
    - {type: Ready, status: "True", reason: Available, observedGeneration: 1}
    - {type: Synced, status: "True", reason: ReconcileSuccess, observedGeneration: 1}
    - {type: Applied, status: "True", reason: Applied, observedGeneration: 1}
planGold:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  metadata: {name: books.gold, namespace: shop, generation: 1, labels: {access.apiplatform.crossplane.io/product: books}}
  spec:
    adoptionPolicy: Never
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    forProvider: {planName: books.gold, throttleLimitCount: 10000, throttleLimitUnit: Hour}
  status: *deployed
# Plans as an access looks them up.
bronzeAtGateway:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  metadata: {name: books.bronze, namespace: shop, labels: {access.apiplatform.crossplane.io/product: books}}
  status: {atProvider: {id: plan-id-1}}
goldAtGateway:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  metadata: {name: books.gold, namespace: shop, labels: {access.apiplatform.crossplane.io/product: books}}
  status: {atProvider: {id: plan-id-2}}
# A product in another namespace, an access to it, and that access's Subscription and namespace.
openProduct:
  apiVersion: access.apiplatform.crossplane.io/v1alpha1
  kind: APIProduct
  metadata: {name: books, namespace: platform}
  spec:
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    allowedNamespaces: {matchLabels: {team: "true"}}
    apis: [{name: v1, forProvider: {}}, {name: v2, forProvider: {}}]
    plans: [{name: bronze}, {name: gold, approval: Manual}]
  status:
    apis:
    - {name: v1, ready: true, restApi: books.v1, id: books.v1, context: /books/v1, header: Subscription-Key}
    - {name: v2, ready: true, restApi: books.v2, id: books.v2, context: /books/v2, header: Subscription-Key}
    plans:
    - {name: bronze, ready: true, subscriptionPlan: books.bronze, id: plan-id-1}
    - {name: gold, ready: true, subscriptionPlan: books.gold, id: plan-id-2}
teamSubscription:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  metadata:
    name: web-shop-1a2b3c
    namespace: shop
    generation: 2
    labels: {access.apiplatform.crossplane.io/product: books, access.apiplatform.crossplane.io/product-namespace: platform}
    annotations:
      access.apiplatform.crossplane.io/api: v1
      access.apiplatform.crossplane.io/plan: bronze
      access.apiplatform.crossplane.io/subscription-plan: books.bronze
  spec:
    adoptionPolicy: IfExclusive
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    writeConnectionSecretToRef: {name: web-shop}
    invocation: {path: /books/v1, header: Subscription-Key}
    forProvider: {apiId: books.v1, subscriptionPlanId: plan-id-1, applicationId: web-shop, status: ACTIVE}
  status:
    deployed: true
    atProvider: {id: 11111111-2222, apiId: books.v1, status: ACTIVE, subscriptionPlanId: plan-id-1}
    conditions:
    - {type: Ready, status: "True", reason: Available, observedGeneration: 2}
    - {type: Applied, status: "True", reason: Applied, observedGeneration: 2}
namespace:
  apiVersion: v1
  kind: Namespace
  metadata: {name: shop, labels: {kubernetes.io/metadata.name: shop, team: "true"}}
# A product that offers a model, its LlmProvider, and the status of any resource that is applied.
modelProduct:
  apiVersion: access.apiplatform.crossplane.io/v1alpha1
  kind: APIProduct
  metadata: {name: chat, namespace: platform}
  spec:
    providerConfigRef: {kind: ClusterProviderConfig, name: default}
    allowedNamespaces: {}
    llm: {providerRef: {name: gpt}, context: /llm}
    plans:
    - name: small
      approval: Manual
      budget: {requests: [{count: 10, per: 1m}], tokens: [{count: 50000000, per: 24h}], usd: [{amount: 2.5, per: 720h}]}
    - {name: large, approval: Manual, budget: {tokens: [{count: 900, per: 1h}]}}
    approvals: [{namespace: shop, name: web-shop, plan: small}]
llmProvider:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  metadata: {name: gpt, namespace: platform}
  spec:
    forProvider:
      globalPolicies: [{name: api-key-auth, version: v1, params: {key: X-Provider-Key, in: header}}]
  status: *ready
settled:
  metadata: {annotations: {crossplane.io/composition-resource-name: any}}
  status:
    deployed: true
    atProvider: {creationStamp: "2020-01-01T00:00:00.000000Z"}
    conditions:
    - {type: Ready, status: "True", reason: Available}
    - {type: Applied, status: "True", reason: Applied}
