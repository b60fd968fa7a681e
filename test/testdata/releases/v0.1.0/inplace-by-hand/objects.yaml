---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: the-namespace
  name: gold
  annotations:
    crossplane.io/external-name: 56469f09-22de-4420-8acb-a0e971debeb9
    crossplane.io/external-create-pending: "2026-11-30T07:31:18Z"
    crossplane.io/external-create-succeeded: "2026-11-30T07:31:19Z"
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"56469f09-22de-4420-8acb-a0e971debeb9","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Gold
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: ["*"]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: the-namespace
  name: books
  annotations:
    crossplane.io/external-name: books
    crossplane.io/external-create-pending: "2026-11-30T07:31:18Z"
    crossplane.io/external-create-succeeded: "2026-11-30T07:31:19Z"
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"books","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"books","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: Never
  forProvider:
    displayName: Books
    version: v1.0
    context: /books
    upstream: {main: {url: "http://books.example.org"}}
    operations: [{method: GET, path: /books}]
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: ["*"]
---
# Deployed, and then its plan was changed.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: the-namespace
  name: deployed
  annotations:
    crossplane.io/external-name: deployed
    crossplane.io/external-create-pending: "2026-11-30T07:31:18Z"
    crossplane.io/external-create-succeeded: "2026-11-30T07:31:19Z"
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"deployed","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"532f6ce0-dd42-4ec3-ac05-f56b0153c427","fields":{"apiId":"books","applicationId":"shop","billingCustomerId":"customer","externalRefId":"deployed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"00000000-0000-0000-0000-000000000001","key":"token","resourceVersion":"7"}'
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: IfUnique
  forProvider:
    externalRefId: deployed
    apiIdRef: {name: books}
    subscriptionPlanIdRef: {name: gold}
    applicationId: shop
    billingCustomerId: customer
    status: ACTIVE
    subscriptionTokenSecretRef: {name: token}
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: ["*"]
status:
  deployed: true
  atProvider:
    id: deployed
    externalRefId: deployed
    apiId: books
    apiInternalId: 532f6ce0-dd42-4ec3-ac05-f56b0153c427
    subscriptionPlanId: 56469f09-22de-4420-8acb-a0e971debeb9
    subscriptionPlanName: Gold
    applicationId: shop
    billingCustomerId: customer
    status: ACTIVE
    gatewayId: the-gateway
    endpoint: http://gateway.example.org:9090/api/management/v1
    createdAt: "2026-11-01T10:00:01Z"
    updatedAt: "2026-11-01T10:00:01.123000Z"
    origin: Created
    token: {uid: 00000000-0000-0000-0000-000000000001, key: token, resourceVersion: "7"}
  conditions:
  - {type: Ready, status: "True", reason: Available, lastTransitionTime: "2026-11-01T10:00:02Z", observedGeneration: 1}
  - {type: Synced, status: "True", reason: ReconcileSuccess, lastTransitionTime: "2026-11-01T10:00:02Z", observedGeneration: 1}
  - {type: Applied, status: "True", reason: Applied, lastTransitionTime: "2026-11-01T10:00:02Z", observedGeneration: 1}
  - {type: TokenInForce, status: "True", reason: InForce, lastTransitionTime: "2026-11-01T10:00:02Z", observedGeneration: 1}
---
# Imported, without its status, as after a restore from a backup.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: the-namespace
  name: imported
  annotations:
    crossplane.io/external-name: imported
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"532f6ce0-dd42-4ec3-ac05-f56b0153c427","fields":{"apiId":"books","applicationId":"shop","billingCustomerId":"customer"},"lateInitialized":["billingCustomerId","status"]}'
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: books
    applicationId: shop
    billingCustomerId: customer
    status: INACTIVE
    subscriptionTokenSecretRef: {name: token-imported}
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: ["*"]
---
# The provider was ended while it waited for the answer to its create.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: the-namespace
  name: unanswered
  annotations:
    crossplane.io/external-create-pending: "2026-11-30T07:31:18Z"
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"unanswered","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"books","applicationId":"shop","known":[],"outcome":"open"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"00000000-0000-0000-0000-000000000001","key":"token","resourceVersion":"7"}'
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: IfUnique
  forProvider:
    externalRefId: unanswered
    apiId: books
    applicationId: shop
    subscriptionTokenSecretRef: {name: token-unanswered}
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: ["*"]
status:
  createAttempt:
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: unanswered
    apiId: books
    applicationId: shop
    time: "2026-11-30T07:31:18Z"
    record: '{"v":1,"askedId":"unanswered","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"books","applicationId":"shop","known":[],"outcome":"open"}'
---
apiVersion: v1
kind: Secret
metadata:
  namespace: the-namespace
  name: token
stringData:
  token: token
---
apiVersion: v1
kind: Secret
metadata:
  namespace: the-namespace
  name: token-imported
stringData:
  token: theirs
---
apiVersion: v1
kind: Secret
metadata:
  namespace: the-namespace
  name: token-unanswered
stringData:
  token: token-unanswered
