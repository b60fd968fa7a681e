---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-26T21:42:21Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-64af1e2-inplace
  uid: uid(providerconfig/gateway)
spec:
  certificates: Allow
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 100ms
    generation: Auto
  timeout: 2s
status:
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-26T21:42:22Z"
  users: 42
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-64af1e2-inplace
  name: release-64af1e2-inplace
  uid: uid(clusterproviderconfig/release-64af1e2-inplace)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-64af1e2-inplace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-26T21:42:22Z"
  users: 4
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: e60f242c-a333-4f61-b8ee-2b3363d980b8
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e60f242c-a333-4f61-b8ee-2b3363d980b8","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Adopted","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/adopted)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    planName: Adopted
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    billingPlan: BY-HAND
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.249224Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: e60f242c-a333-4f61-b8ee-2b3363d980b8
    origin: Adopted
    planName: Adopted
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T21:42:22Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 16209e87-4e42-4b02-8b1d-6c843151a6a4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"16209e87-4e42-4b02-8b1d-6c843151a6a4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/bronze)
spec:
  adoptionPolicy: Never
  forProvider:
    billingPlan: BY-HAND
    expiryTime: "2099-06-30T06:30:00Z"
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    billingPlan: BY-HAND
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.247789Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 16209e87-4e42-4b02-8b1d-6c843151a6a4
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T21:42:22Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: 9b12fb04-a72c-43aa-a5d8-43ea30b978ea
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"9b12fb04-a72c-43aa-a5d8-43ea30b978ea","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"expired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/expired)
spec:
  adoptionPolicy: Never
  forProvider:
    expiryTime: "2020-01-01T00:00:00Z"
    planName: expired
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.515640Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2020-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: 9b12fb04-a72c-43aa-a5d8-43ea30b978ea
    origin: Created
    planName: expired
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-26T21:42:22Z"
  clearOnRemoval:
  - expiryTime
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    message: 'the expiryTime 2020-01-01T00:00:00Z has passed and is not enforced:
      the gateway only stores it; set status to INACTIVE to keep new subscriptions
      out, and suspend or revoke the existing ones'
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: bf3f7396-12a5-4206-b35e-a72efa6c647b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"bf3f7396-12a5-4206-b35e-a72efa6c647b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/gold)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Gold
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.338491Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: bf3f7396-12a5-4206-b35e-a72efa6c647b
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-26T21:42:22Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: ffeb4785-68f6-4b67-a8ad-81f53e3c0b85
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ffeb4785-68f6-4b67-a8ad-81f53e3c0b85","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Retired","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: not-late-initialized
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/not-late-initialized)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Retired
  managementPolicies:
  - Observe
  - Create
  - Update
  - Delete
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    billingPlan: BY-HAND
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.248572Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: ffeb4785-68f6-4b67-a8ad-81f53e3c0b85
    origin: Imported
    planName: Retired
    status: INACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T21:42:22Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/observed)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Observed
    stopOnQuotaReach: false
  managementPolicies:
  - Observe
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    billingPlan: BY-HAND
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.249808Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 17495f18-481a-4f77-ab5d-4125e946e86a
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T21:42:22Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: a314c6b4-17bb-4039-b3a8-c962bf3a2191
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a314c6b4-17bb-4039-b3a8-c962bf3a2191","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"offset","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: offset
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/offset)
spec:
  adoptionPolicy: Never
  forProvider:
    expiryTime: "2099-12-31T23:59:59+05:30"
    planName: offset
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.562525Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-12-31T18:29:59Z"
    gatewayId: the-gateway
    id: a314c6b4-17bb-4039-b3a8-c962bf3a2191
    origin: Created
    planName: offset
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-26T21:42:22Z"
  clearOnRemoval:
  - expiryTime
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: 3f724be7-9bf5-4743-afa4-2a6fd8bf38f4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3f724be7-9bf5-4743-afa4-2a6fd8bf38f4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-64af1e2-inplace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-64af1e2-inplace
status:
  atProvider:
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.357037Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 3f724be7-9bf5-4743-afa4-2a6fd8bf38f4
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-26T21:42:22Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-64af1e2-inplace
  uid: uid(restapi/api)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /api
    displayName: api
    operations:
    - method: GET
      path: /
    subscriptionPlanRefs:
    - name: gold
    - name: silver
    subscriptionPlans:
    - Bronze
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /api
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.708751Z"
    deployedAt: "2026-12-26T21:42:22Z"
    displayName: api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: api
    origin: Created
    state: deployed
    subscriptionPlans:
    - Bronze
    - Gold
    - Silver
    updatedAt: "2026-12-26T21:42:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    message: 'the gateway lets everybody call it, or some of its operations, with
      or without a subscription: the policy subscription-validation is missing'
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: release-64af1e2-inplace
  uid: uid(restapi/imported)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /imported
    displayName: imported
    operations:
    - method: GET
      path: /
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /imported
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.628980Z"
    deployedAt: "2026-12-26T21:42:22Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: imported-handle
    origin: Imported
    state: deployed
    updatedAt: "2026-12-26T21:42:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-name: observed
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-64af1e2-inplace
  uid: uid(restapi/observed)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /observed
    displayName: observed
    operations:
    - method: GET
      path: /
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - Observe
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /observed
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.630151Z"
    deployedAt: "2026-12-26T21:42:22Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: observed
    origin: Imported
    state: deployed
    updatedAt: "2026-12-26T21:42:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: release-64af1e2-inplace
  uid: uid(restapi/reading-list)
spec:
  adoptionPolicy: Never
  forProvider:
    annotations:
      example.org/owner: books@example.org
    context: /reading-list/$version
    deploymentState: deployed
    displayName: Reading List
    labels:
      team: books
    operations:
    - method: GET
      path: /books
    - method: GET
      path: /books/{id}
      policies:
      - executionCondition: request.metadata[authenticated] != true
        name: set-headers
        params:
          response:
            headers:
            - name: x-anonymous
              value: "true"
        version: v1
      resilience:
        timeout: 5s
    - match:
        headers:
        - name: x-client
          type: RegularExpression
          value: importer-.*
        method: POST
        path:
          type: PathPrefix
          value: /books
    policies:
    - name: subscription-validation
      version: v1
    - name: set-headers
      params:
        request:
          headers:
          - name: x-team
            value: books
      version: v1
    resilience:
      idleTimeout: 1m
      timeout: 15s
    subscriptionPlanRefs:
    - name: gold
    subscriptionPlans:
    - Community
    upstream:
      main:
        hostRewrite: auto
        ref: books
      sandbox:
        url: http://sandbox.example.org:5000
    upstreamDefinitions:
    - basePath: /api/v2
      name: books
      timeout:
        connect: 5s
      upstreams:
      - url: http://books-1.example.org:5000
        weight: 80
      - url: http://books-2.example.org:5000
        weight: 20
    version: v1.0
    vhosts:
      main: api.example.org;*.example.com
      sandbox: sandbox.example.org
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-64af1e2-inplace
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.757741Z"
    deployedAt: "2026-12-26T21:42:22Z"
    displayName: Reading List
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: reading-list-v1
    origin: Created
    state: deployed
    subscriptionPlans:
    - Community
    - Gold
    updatedAt: "2026-12-26T21:42:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-64af1e2-inplace
  uid: uid(restapi/taken-over)
spec:
  adoptionPolicy: Takeover
  forProvider:
    context: /taken-over
    displayName: taken-over
    operations:
    - method: GET
      path: /
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /taken-over
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.629573Z"
    deployedAt: "2026-12-26T21:42:22Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    updatedAt: "2026-12-26T21:42:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:23Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:23Z"
    crossplane.io/external-name: undeployed-api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/undeployed-api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-api
  namespace: release-64af1e2-inplace
  uid: uid(restapi/undeployed-api)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /undeployed-api
    deploymentState: undeployed
    displayName: undeployed-api
    operations:
    - method: GET
      path: /
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /undeployed-api
    createdAt: "2026-12-26T21:42:23Z"
    creationStamp: "2026-12-26T21:42:23.348938Z"
    deployedAt: "2026-12-26T21:42:23Z"
    displayName: undeployed-api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-api
    origin: Created
    state: undeployed
    updatedAt: "2026-12-26T21:42:23Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:23Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:23Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-0f21efd59768f3dd27fb-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-64af1e2-inplace
  uid: uid(restapi/with-keys)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /with-keys
    displayName: with-keys
    operations:
    - method: GET
      path: /
    policies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    - name: set-headers
      params:
        value:
          valueFrom:
            secretKeyRef:
              key: key
              name: vendor
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /with-keys
    createdAt: "2026-12-26T21:42:23Z"
    creationStamp: "2026-12-26T21:42:23.288972Z"
    deployedAt: "2026-12-26T21:42:24Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: with-keys
    origin: Created
    state: deployed
    updatedAt: "2026-12-26T21:42:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:26Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:26Z"
    crossplane.io/external-name: 654ad223-6c02-48be-a644-58a8fada93ac
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"654ad223-6c02-48be-a644-58a8fada93ac","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-adopted"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/adopted)","key":"token","resourceVersion":"version(secret/adopted)"}'
  creationTimestamp: "2026-12-26T21:42:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-64af1e2-inplace
  uid: uid(subscription/adopted)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-adopted
    subscriptionTokenSecretRef:
      name: adopted
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2026-12-26T21:42:25Z"
    creationStamp: "2026-12-26T21:42:25.959207Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 654ad223-6c02-48be-a644-58a8fada93ac
    gatewayId: the-gateway
    id: 654ad223-6c02-48be-a644-58a8fada93ac
    origin: Adopted
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    updatedAt: "2026-12-26T21:42:26.075937Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:25Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:25Z"
    crossplane.io/external-name: uid(subscription/by-name)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-name)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-name)","key":"token","resourceVersion":"version(secret/by-name)"}'
  creationTimestamp: "2026-12-26T21:42:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: release-64af1e2-inplace
  uid: uid(subscription/by-name)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-name
    subscriptionPlanName: Bronze
    subscriptionTokenSecretRef:
      name: by-name
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: by-name-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-by-name
    createdAt: "2026-12-26T21:42:25Z"
    creationStamp: "2026-12-26T21:42:25.732289Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-name)
    gatewayId: the-gateway
    id: uid(subscription/by-name)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 16209e87-4e42-4b02-8b1d-6c843151a6a4
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2026-12-26T21:42:25.732289Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: by-name-connection
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:25Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:25Z"
    crossplane.io/external-name: uid(subscription/by-reference)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-reference)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-reference)","key":"token","resourceVersion":"version(secret/by-reference)"}'
  creationTimestamp: "2026-12-26T21:42:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: release-64af1e2-inplace
  uid: uid(subscription/by-reference)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiIdRef:
      name: api
    applicationId: app-by-reference
    subscriptionPlanIdRef:
      name: gold
    subscriptionTokenSecretRef:
      name: by-reference
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-64af1e2-inplace
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-by-reference
    createdAt: "2026-12-26T21:42:25Z"
    creationStamp: "2026-12-26T21:42:25.474840Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-reference)
    gatewayId: the-gateway
    id: uid(subscription/by-reference)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: bf3f7396-12a5-4206-b35e-a72efa6c647b
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2026-12-26T21:42:25.474840Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:25Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:25Z"
    crossplane.io/external-name: uid(subscription/by-selector)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-selector)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-selector)","key":"token","resourceVersion":"version(secret/by-selector)"}'
  creationTimestamp: "2026-12-26T21:42:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: release-64af1e2-inplace
  uid: uid(subscription/by-selector)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-selector
    subscriptionPlanIdSelector:
      matchLabels:
        tier: gold
    subscriptionTokenSecretRef:
      name: by-selector
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-by-selector
    createdAt: "2026-12-26T21:42:25Z"
    creationStamp: "2026-12-26T21:42:25.571770Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-selector)
    gatewayId: the-gateway
    id: uid(subscription/by-selector)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: bf3f7396-12a5-4206-b35e-a72efa6c647b
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2026-12-26T21:42:25.571770Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:25Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:25Z"
    crossplane.io/external-name: chosen-id
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chosen-id","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-value)","key":"token","resourceVersion":"version(secret/by-value)"}'
  creationTimestamp: "2026-12-26T21:42:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: release-64af1e2-inplace
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: 16209e87-4e42-4b02-8b1d-6c843151a6a4
    subscriptionTokenSecretRef:
      name: by-value
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2026-12-26T21:42:25Z"
    creationStamp: "2026-12-26T21:42:25.347450Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: chosen-id
    gatewayId: the-gateway
    id: chosen-id
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 16209e87-4e42-4b02-8b1d-6c843151a6a4
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2026-12-26T21:42:25.347450Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:31Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:31Z"
    crossplane.io/external-name: uid(subscription/edited)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/edited)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-edited"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/edited)","key":"token","resourceVersion":"664"}'
  creationTimestamp: "2026-12-26T21:42:31Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: edited
  namespace: release-64af1e2-inplace
  uid: uid(subscription/edited)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-edited
    subscriptionTokenSecretRef:
      name: edited
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-edited
    createdAt: "2026-12-26T21:42:31Z"
    creationStamp: "2026-12-26T21:42:31.529961Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/edited)
    gatewayId: the-gateway
    id: uid(subscription/edited)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/edited)
      uid: uid(secret/edited)
    updatedAt: "2026-12-26T21:42:31.592542Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:27Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:27Z"
    crossplane.io/external-name: uid(subscription/expired)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/expired)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2026-12-26T21:42:27Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-64af1e2-inplace
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-26T20:42:27Z"
  forProvider:
    apiId: api
    applicationId: app-expired
    subscriptionTokenSecretRef:
      name: expired
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-expired
    createdAt: "2026-12-26T21:42:27Z"
    creationStamp: "2026-12-26T21:42:27.153312Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/expired)
    gatewayId: the-gateway
    id: uid(subscription/expired)
    origin: Created
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/expired)
      uid: uid(secret/expired)
    updatedAt: "2026-12-26T21:42:27.153312Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:27Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:27Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:27Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:27Z"
    message: access expired at 2026-12-26T20:42:27Z; to restore access, set a later
      spec.expiresAt or remove the field
    observedGeneration: 1
    reason: Expired
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:25Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:25Z"
    crossplane.io/external-name: uid(subscription/generated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/generated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/generated-connection)","key":"token","resourceVersion":"537"}'
  creationTimestamp: "2026-12-26T21:42:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: generated
  namespace: release-64af1e2-inplace
  uid: uid(subscription/generated)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-generated
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: generated-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-generated
    createdAt: "2026-12-26T21:42:25Z"
    creationStamp: "2026-12-26T21:42:25.884643Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/generated)
    gatewayId: the-gateway
    id: uid(subscription/generated)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/generated-connection)
      uid: uid(secret/generated-connection)
    updatedAt: "2026-12-26T21:42:25.884643Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: generated-connection
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 16c8195d-ba48-4426-b8f1-8e58b3857ee6
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"16c8195d-ba48-4426-b8f1-8e58b3857ee6","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-26T21:42:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-64af1e2-inplace
  uid: uid(subscription/imported)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-imported
    billingCustomerId: by-hand
    status: INACTIVE
    subscriptionTokenSecretRef:
      name: imported
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-26T21:42:26Z"
    creationStamp: "2026-12-26T21:42:26.135348Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 16c8195d-ba48-4426-b8f1-8e58b3857ee6
    gatewayId: the-gateway
    id: 16c8195d-ba48-4426-b8f1-8e58b3857ee6
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    updatedAt: "2026-12-26T21:42:26.221036Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 22a5690d-e885-4863-a685-aeb546d67c9f
  creationTimestamp: "2026-12-26T21:42:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-64af1e2-inplace
  uid: uid(subscription/observed)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: observed
    applicationId: app-observed
    status: INACTIVE
    subscriptionTokenSecretRef:
      name: observed
  managementPolicies:
  - Observe
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: observed
    apiInternalId: 4a828cd2-607e-42a6-bd38-0542a9bdfad4
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-26T21:42:26Z"
    creationStamp: "2026-12-26T21:42:26.264878Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 22a5690d-e885-4863-a685-aeb546d67c9f
    gatewayId: the-gateway
    id: 22a5690d-e885-4863-a685-aeb546d67c9f
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-26T21:42:26.264878Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:28Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:28Z"
    crossplane.io/external-name: uid(subscription/overlap-ended)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/overlap-ended)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-overlap-ended"}}'
    gateway.apiplatform.crossplane.io/rotate-token: "632"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlap-ended-connection)","key":"token","resourceVersion":"626"}'
  creationTimestamp: "2026-12-26T21:42:28Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended
  namespace: release-64af1e2-inplace
  uid: uid(subscription/overlap-ended)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-overlap-ended
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: AllowDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: overlap-ended-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-overlap-ended
    createdAt: "2026-12-26T21:42:28Z"
    creationStamp: "2026-12-26T21:42:28.711650Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/overlap-ended)
    gatewayId: the-gateway
    handledRotation: "632"
    id: uid(subscription/overlap-ended)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlap-ended-connection)
      uid: uid(secret/overlap-ended-connection)
    tokenIssuedAt: "2026-12-26T21:42:28Z"
    updatedAt: "2026-12-26T21:42:31.025228Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:28Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:28Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:29Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:29Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlap-ended-connection
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:27Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:27Z"
    crossplane.io/external-name: uid(subscription/overlapping)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/overlapping)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-overlapping"},"replacement":{"secondId":"f65645e9-0bca-9630-272a-0e3cc4c06229","phase":"Bridging","since":"2026-12-26T21:42:28.126577Z"}}'
    gateway.apiplatform.crossplane.io/rotate-token: "609"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlapping-connection)","key":"token","resourceVersion":"602"}'
  creationTimestamp: "2026-12-26T21:42:27Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping
  namespace: release-64af1e2-inplace
  uid: uid(subscription/overlapping)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-overlapping
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: AllowDowntime
  rotation:
    overlap: 1h0m0s
  writeConnectionSecretToRef:
    name: overlapping-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-overlapping
    createdAt: "2026-12-26T21:42:27Z"
    creationStamp: "2026-12-26T21:42:27.385089Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/overlapping)
    gatewayId: the-gateway
    handledRotation: "609"
    id: uid(subscription/overlapping)
    origin: Created
    retiring:
      id: f65645e9-0bca-9630-272a-0e3cc4c06229
      until: "2026-12-26T22:42:28Z"
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlapping-connection)
      uid: uid(secret/overlapping-connection)
    tokenIssuedAt: "2026-12-26T21:42:27Z"
    updatedAt: "2026-12-26T21:42:27.385089Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:27Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:27Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:28Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:28Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlapping-connection
  deployed: true
  replacement:
    phase: Bridging
    secondCreationStamp: "2026-12-26T21:42:27.742979Z"
    secondId: f65645e9-0bca-9630-272a-0e3cc4c06229
    since: "2026-12-26T21:42:28.126577Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:31Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:31Z"
    crossplane.io/external-name: uid(subscription/plan-changed)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/plan-changed)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-plan-changed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/plan-changed)","key":"token","resourceVersion":"version(secret/plan-changed)"}'
  creationTimestamp: "2026-12-26T21:42:31Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: plan-changed
  namespace: release-64af1e2-inplace
  uid: uid(subscription/plan-changed)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-plan-changed
    subscriptionPlanName: Bronze
    subscriptionTokenSecretRef:
      name: plan-changed
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: AllowDowntime
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-plan-changed
    createdAt: "2026-12-26T21:42:31Z"
    creationStamp: "2026-12-26T21:42:31.377173Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/plan-changed)
    gatewayId: the-gateway
    id: uid(subscription/plan-changed)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 16209e87-4e42-4b02-8b1d-6c843151a6a4
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/plan-changed)
      uid: uid(secret/plan-changed)
    updatedAt: "2026-12-26T21:42:31.430441Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:37Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:37Z"
    crossplane.io/external-name: uid(subscription/replacing)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/replacing)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"92812137-0046-c767-c574-f82eb286baa4","phase":"Propagating","since":"2026-12-26T21:42:37.967485Z","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"692"}'
  creationTimestamp: "2026-12-26T21:42:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-64af1e2-inplace
  uid: uid(subscription/replacing)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-replacing
    subscriptionTokenSecretRef:
      name: replacing
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-64af1e2-inplace
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-replacing
    createdAt: "2026-12-26T21:42:37Z"
    creationStamp: "2026-12-26T21:42:37.832666Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/replacing)
    gatewayId: the-gateway
    id: uid(subscription/replacing)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "692"
      uid: uid(secret/replacing)
    updatedAt: "2026-12-26T21:42:37.832666Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:37Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:37Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  connectionSecretName: replacing-connection
  deployed: true
  replacement:
    phase: Propagating
    secondCreationStamp: "2026-12-26T21:42:37.964110Z"
    secondId: 92812137-0046-c767-c574-f82eb286baa4
    since: "2026-12-26T21:42:37.967485Z"
    token:
      key: token
      resourceVersion: version(secret/replacing)
      uid: uid(secret/replacing)
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:26Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:26Z"
    crossplane.io/external-name: uid(subscription/revoked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2026-12-26T21:42:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-64af1e2-inplace
  uid: uid(subscription/revoked)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-revoked
    status: REVOKED
    subscriptionTokenSecretRef:
      name: revoked
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-revoked
    createdAt: "2026-12-26T21:42:26Z"
    creationStamp: "2026-12-26T21:42:26.494317Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/revoked)
    gatewayId: the-gateway
    id: uid(subscription/revoked)
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked)
      uid: uid(secret/revoked)
    updatedAt: "2026-12-26T21:42:26.613003Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:31Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:31Z"
    crossplane.io/external-name: uid(subscription/rotated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/rotated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-rotated"}}'
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/rotated-connection)","key":"token","resourceVersion":"678"}'
  creationTimestamp: "2026-12-26T21:42:31Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated
  namespace: release-64af1e2-inplace
  uid: uid(subscription/rotated)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-rotated
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: rotated-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-rotated
    createdAt: "2026-12-26T21:42:31Z"
    creationStamp: "2026-12-26T21:42:31.726136Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/rotated)
    gatewayId: the-gateway
    handledRotation: once
    id: uid(subscription/rotated)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/rotated-connection)
      uid: uid(secret/rotated-connection)
    tokenIssuedAt: "2026-12-26T21:42:31Z"
    updatedAt: "2026-12-26T21:42:31.949787Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:31Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: rotated-connection
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:26Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:26Z"
    crossplane.io/external-name: uid(subscription/scheduled)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/scheduled)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8a14e7f4-27ef-4fba-b2aa-62a51123f9a3","fields":{"apiId":"api","applicationId":"app-scheduled"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/scheduled-connection)","key":"token","resourceVersion":"583"}'
  creationTimestamp: "2026-12-26T21:42:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: scheduled
  namespace: release-64af1e2-inplace
  uid: uid(subscription/scheduled)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-26T22:42:26Z"
  forProvider:
    apiId: api
    applicationId: app-scheduled
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: AllowDowntime
  rotation:
    every: 720h0m0s
  writeConnectionSecretToRef:
    name: scheduled-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 8a14e7f4-27ef-4fba-b2aa-62a51123f9a3
    applicationId: app-scheduled
    createdAt: "2026-12-26T21:42:26Z"
    creationStamp: "2026-12-26T21:42:26.899399Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/scheduled)
    gatewayId: the-gateway
    id: uid(subscription/scheduled)
    nextRotationAt: "2027-01-25T21:42:26Z"
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/scheduled-connection)
      uid: uid(secret/scheduled-connection)
    tokenIssuedAt: "2026-12-26T21:42:26Z"
    updatedAt: "2026-12-26T21:42:26.899399Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T21:42:26Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: scheduled-connection
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:22Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:22Z"
    crossplane.io/external-name: template
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"template","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/template"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"template","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: template
  namespace: release-64af1e2-inplace
  uid: uid(llmprovidertemplate/template)
spec:
  adoptionPolicy: Never
  forProvider:
    displayName: template
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-26T21:42:22Z"
    creationStamp: "2026-12-26T21:42:22.988430Z"
    displayName: template
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    groupId: template
    id: template
    managedBy: organization
    origin: Created
    revision: c180d5b43f1bb149
    updatedAt: "2026-12-26T21:42:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ManagedSecret
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:23Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:23Z"
    crossplane.io/external-name: shared
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"shared","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/shared"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"shared","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: shared
  namespace: release-64af1e2-inplace
  uid: uid(managedsecret/shared)
spec:
  adoptionPolicy: Never
  forProvider:
    valueSecretRef:
      key: key
      name: vendor
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-26T21:42:23Z"
    creationStamp: "2026-12-26T21:42:23.123423Z"
    displayName: shared
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: shared
    origin: Created
    updateStamp: "2026-12-26T21:42:24.292008Z"
    updatedAt: "2026-12-26T21:42:24Z"
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Mcp
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:23Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:23Z"
    crossplane.io/external-name: tools
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"tools","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/tools"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"tools","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-bc1dbb6cff44b9ce9141-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: tools
  namespace: release-64af1e2-inplace
  uid: uid(mcp/tools)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /tools
    displayName: tools
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /tools
    createdAt: "2026-12-26T21:42:23Z"
    creationStamp: "2026-12-26T21:42:23.473773Z"
    deployedAt: "2026-12-26T21:42:24Z"
    displayName: tools
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: tools
    origin: Created
    state: deployed
    updatedAt: "2026-12-26T21:42:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    message: anybody who reaches the gateway can call the MCP server with this credential;
      add a policy such as mcp-auth to spec.forProvider.policies
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:23Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:23Z"
    crossplane.io/external-name: sharing
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"sharing","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/sharing"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"sharing","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: sharing
  namespace: release-64af1e2-inplace
  uid: uid(llmprovider/sharing)
spec:
  adoptionPolicy: Never
  forProvider:
    accessControl:
      mode: allow_all
    context: /sharing
    displayName: sharing
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    template: openai
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueManagedSecretRef:
          name: shared
        valuePrefix: 'Bearer '
      url: https://example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /sharing
    createdAt: "2026-12-26T21:42:23Z"
    creationStamp: "2026-12-26T21:42:23.740477Z"
    deployedAt: "2026-12-26T21:42:24Z"
    displayName: sharing
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: sharing
    origin: Created
    revision: b16783b7cdbe3cfc
    state: deployed
    template: openai
    updatedAt: "2026-12-26T21:42:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:23Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:23Z"
    crossplane.io/external-name: undeployed-provider
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-provider","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/undeployed-provider"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-provider","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-73354f812638b045ac5f-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-provider
  namespace: release-64af1e2-inplace
  uid: uid(llmprovider/undeployed-provider)
spec:
  adoptionPolicy: Never
  forProvider:
    accessControl:
      mode: allow_all
    context: /undeployed-provider
    deploymentState: undeployed
    displayName: undeployed-provider
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    template: openai
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /undeployed-provider
    createdAt: "2026-12-26T21:42:23Z"
    creationStamp: "2026-12-26T21:42:23.876036Z"
    deployedAt: "2026-12-26T21:42:24Z"
    displayName: undeployed-provider
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-provider
    origin: Created
    revision: 7c735a0b8d112dae
    state: undeployed
    template: openai
    updatedAt: "2026-12-26T21:42:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:23Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:23Z"
    crossplane.io/external-name: vendor
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"vendor","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/vendor"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"vendor","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-1d6a98425d81071939e2-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: vendor
  namespace: release-64af1e2-inplace
  uid: uid(llmprovider/vendor)
spec:
  adoptionPolicy: Never
  forProvider:
    accessControl:
      mode: allow_all
    context: /vendor
    displayName: vendor
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    - name: set-headers
      params:
        value:
          valueFrom:
            secretKeyRef:
              key: key
              name: vendor
    templateRef:
      name: template
    upstream:
      auth:
        header: Authorization
        type: api-key
        valuePrefix: 'Bearer '
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /vendor
    createdAt: "2026-12-26T21:42:23Z"
    creationStamp: "2026-12-26T21:42:23.590536Z"
    deployedAt: "2026-12-26T21:42:24Z"
    displayName: vendor
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: vendor
    origin: Created
    revision: 529098ce8fa7aed3
    state: deployed
    template: template
    updatedAt: "2026-12-26T21:42:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:24Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:24Z"
    crossplane.io/external-name: chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/chat"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-3c63dbe11486827d9785-2c1f08d8839bca1bb4ec
  creationTimestamp: "2026-12-26T21:42:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: chat
  namespace: release-64af1e2-inplace
  uid: uid(llmproxy/chat)
spec:
  adoptionPolicy: Never
  forProvider:
    additionalProviders:
    - id: sharing
    context: /chat
    displayName: chat
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    provider:
      auth:
        apiKeyRef:
          name: key-of-chat
        header: X-API-Key
        type: api-key
      idRef:
        name: vendor
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /chat
    createdAt: "2026-12-26T21:42:24Z"
    creationStamp: "2026-12-26T21:42:24.166169Z"
    deployedAt: "2026-12-26T21:42:24Z"
    displayName: chat
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: chat
    origin: Created
    provider: vendor
    state: deployed
    updatedAt: "2026-12-26T21:42:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:24Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:24Z"
    crossplane.io/external-name: key-of-chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-26T21:42:24Z","issuer":"","parent":"LlmProvider/vendor"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProvider/vendor"}'
  creationTimestamp: "2026-12-26T21:42:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-chat
  namespace: release-64af1e2-inplace
  uid: uid(apikey/key-of-chat)
spec:
  forProvider:
    parent:
      idRef:
        name: vendor
      kind: LlmProvider
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-of-chat
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-26T21:42:24.045456Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-chat
    issuedAt: "2026-12-26T21:42:24Z"
    parentId: vendor
    parentKind: LlmProvider
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:24Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:24Z"
    crossplane.io/external-name: key-of-team
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-team","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-26T21:42:24Z","issuer":"","parent":"LlmProxy/chat"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-team","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProxy/chat"}'
  creationTimestamp: "2026-12-26T21:42:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-team
  namespace: release-64af1e2-inplace
  uid: uid(apikey/key-of-team)
spec:
  forProvider:
    parent:
      id: chat
      kind: LlmProxy
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-of-team
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-26T21:42:24.682512Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-team
    issuedAt: "2026-12-26T21:42:24Z"
    parentId: chat
    parentKind: LlmProxy
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:24Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:24Z"
    crossplane.io/external-name: own-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"own-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-26T21:42:24Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"own-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
  creationTimestamp: "2026-12-26T21:42:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: own-key
  namespace: release-64af1e2-inplace
  uid: uid(apikey/own-key)
spec:
  forProvider:
    apiKeySecretRef:
      name: own-key-value
    expiresAt: "2099-01-01T00:00:00Z"
    parent:
      idRef:
        name: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: own-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-26T21:42:24.654343Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2099-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: own-key
    issuedAt: "2026-12-26T21:42:24Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:24Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:24Z"
    crossplane.io/external-name: rotated-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"rotated-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-26T21:42:24Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"rotated-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-26T21:42:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated-key
  namespace: release-64af1e2-inplace
  uid: uid(apikey/rotated-key)
spec:
  forProvider:
    expiresIn:
      duration: 90
      unit: days
    parent:
      idRef:
        name: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: rotated-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-26T21:42:24.822271Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2027-03-26T21:42:24Z"
    gatewayId: the-gateway
    handledRotation: once
    id: rotated-key
    issuedAt: "2026-12-26T21:42:24Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:24Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:25Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:25Z"
    crossplane.io/external-name: from-config-map
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-config-map","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/from-config-map"}'
  creationTimestamp: "2026-12-26T21:42:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-config-map
  namespace: release-64af1e2-inplace
  uid: uid(certificate/from-config-map)
spec:
  forProvider:
    certificateConfigMapRef:
      key: ca.crt
      name: ca
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    count: 2
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: b90b084d-e932-411b-9c9a-cc053be1871b
    issuer: CN=b
    name: from-config-map-bfee0a2285ed6dae-6d4c9e86d60185f3
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=b
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T21:42:24Z"
    crossplane.io/external-create-succeeded: "2026-12-26T21:42:24Z"
    crossplane.io/external-name: from-secret
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-secret","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/from-secret"}'
  creationTimestamp: "2026-12-26T21:42:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-secret
  namespace: release-64af1e2-inplace
  uid: uid(certificate/from-secret)
spec:
  forProvider:
    certificateSecretRef:
      key: ca.crt
      name: ca
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: ac33354d-bce6-4851-9d28-53afbe1a3032
    issuer: CN=a
    name: from-secret-09f5f45c0e34ce33-1c781d419fbf2cba
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=a
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-name: by-hand
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-64af1e2-inplace/imported-ca","fields":{"importedId":"ca14057f-e151-4659-9420-0c872dc0786e"}}'
  creationTimestamp: "2026-12-26T21:42:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-64af1e2-inplace
  uid: uid(certificate/imported-ca)
spec:
  forProvider:
    certificate: |
      -----BEGIN CERTIFICATE-----
      MIH3MIGqoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMTAWQwIBcNMDAwMTAxMDAw
      MDAwWhgPMjEwMDAxMDEwMDAwMDBaMAwxCjAIBgNVBAMTAWQwKjAFBgMrZXADIQA3
      8ietg9YozOSmBss0nG2USrV0qPmANbDPqqd+faNhv6MvMC0wDgYDVR0PAQH/BAQD
      AgIEMA8GA1UdEwEB/wQFMAMBAf8wCgYDVR0OBAMEAQEwBQYDK2VwA0EAL12Wu2ON
      5hbbMTQ8tS8IwZ9OnY6MQttyQI/jFRSmOguqZvWy3ZM87j5Bo3ASoW+epE03dN85
      EEINHVlToWuQBQ==
      -----END CERTIFICATE-----
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: 76b3ef10-ea13-4e5c-a92d-249a425d4d38
    issuer: CN=d
    name: by-hand-bbcf70c7e57a2afe-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
  conditions:
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T21:42:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: v1
data:
  ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIH3MIGqoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMTAWIwIBcNMDAwMTAxMDAw
    MDAwWhgPMjEwMDAxMDEwMDAwMDBaMAwxCjAIBgNVBAMTAWIwKjAFBgMrZXADIQBi
    fxfYk+VpekuiIIvICwKS5/WNgSDrNTwbVUKducaxlqMvMC0wDgYDVR0PAQH/BAQD
    AgIEMA8GA1UdEwEB/wQFMAMBAf8wCgYDVR0OBAMEAQEwBQYDK2VwA0EAPLQh757a
    n/J6pxt1J9mTPTBnAWInlgjJ5OjQ4fkAQ1uPEq1477O0StAnNYm6A2d5ETlhzOcR
    xuTsrfl/WmFfCQ==
    -----END CERTIFICATE-----
    -----BEGIN CERTIFICATE-----
    MIH3MIGqoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMTAWMwIBcNMDAwMTAxMDAw
    MDAwWhgPMjEwMDAxMDEwMDAwMDBaMAwxCjAIBgNVBAMTAWMwKjAFBgMrZXADIQAi
    BbcCFsD0ykYwGshAKSKdtv1ow0uKrE8NCWbBs5dfK6MvMC0wDgYDVR0PAQH/BAQD
    AgIEMA8GA1UdEwEB/wQFMAMBAf8wCgYDVR0OBAMEAQEwBQYDK2VwA0EAD4v6+a5Y
    Pxe57Up9VN3GfzSvgvNjrPrM6sR8sD5VznStTnFU4oXjx6CcsuKLf+LrscfvCl+E
    OCwskI1zeCGLDQ==
    -----END CERTIFICATE-----
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  name: ca
  namespace: release-64af1e2-inplace
  uid: uid(configmap/ca)
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  name: adopted
  namespace: release-64af1e2-inplace
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  name: by-name
  namespace: release-64af1e2-inplace
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: N2RhMzcwNmQtYzlkMi00OWZiLWFjZGUtNzFhNjM2YWQwNTcx
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  name: by-name-connection
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(secret/by-name-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktcmVmZXJlbmNl
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  name: by-reference
  namespace: release-64af1e2-inplace
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  name: by-selector
  namespace: release-64af1e2-inplace
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  name: by-value
  namespace: release-64af1e2-inplace
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDNNSUdxb0FNQ0FRSUNBUUV3QlFZREsyVndNQXd4Q2pBSUJnTlZCQU1UQVdFd0lCY05NREF3TVRBeE1EQXcKTURBd1doZ1BNakV3TURBeE1ERXdNREF3TURCYU1Bd3hDakFJQmdOVkJBTVRBV0V3S2pBRkJnTXJaWEFESVFEcQo0Y2g1TzFXWHhMUDBrT2Rxd3hGeXhEbHBENDdoUVVLN2hScGgrYVNmRHFNdk1DMHdEZ1lEVlIwUEFRSC9CQVFECkFnSUVNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdDZ1lEVlIwT0JBTUVBUUV3QlFZREsyVndBMEVBS2pra0hUZ0UKRkl4MWRra0hueUVpSTI4NjByQ1FMblNDZkdqRGlaaFRTUU9HQzJEaFVIdFc2UGJxN2N1TTdVVGFhUjgveVoxSgpZOFUrOUZKNVZKd29Ddz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  name: ca
  namespace: release-64af1e2-inplace
  uid: uid(secret/ca)
type: Opaque
---
apiVersion: v1
data:
  token: ZWRpdGVkLXRva2Vu
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:31Z"
  name: edited
  namespace: release-64af1e2-inplace
  uid: uid(secret/edited)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhwaXJlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:27Z"
  name: expired
  namespace: release-64af1e2-inplace
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:19Z"
  name: gateway
  namespace: release-64af1e2-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZTY3YmM5MDgtMWM3Ni00M2FmLTliMGEtMzJkNmQ3MTBmNTEx
  token: S1pDR1FHRjdDT1FTNjdKWEcyV0lFUVBBVUQzTTNGVU9SUEpHSjZVTTVISkVGVkRBWUpWTQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-26T21:42:25.834414586Z"
  creationTimestamp: "2026-12-26T21:42:25Z"
  name: generated-connection
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(secret/generated-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:26Z"
  name: imported
  namespace: release-64af1e2-inplace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  apiKey: SFlBUU00VUhBN1M0V09aRks0WDNTWU9MRFRDUjNRVEdIWFNKNlBYQ0w1M1FCVUY0RUlIQg==
  name: a2V5LW9mLWNoYXQ=
  parentId: dmVuZG9y
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2026-12-26T21:42:24Z"
  name: key-of-chat
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-chat
    uid: uid(apikey/key-of-chat)
  uid: uid(secret/key-of-chat)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: VTY1RllJVFNVTFRDS0xORVJOTU9ZRzQySzYzSkVUNFhNQURORUlOM0xWT1pLTExJQTc0WA==
  name: a2V5LW9mLXRlYW0=
  parentId: Y2hhdA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2026-12-26T21:42:24Z"
  name: key-of-team
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-team
    uid: uid(apikey/key-of-team)
  uid: uid(secret/key-of-team)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2Ytb2JzZXJ2ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:26Z"
  name: observed
  namespace: release-64af1e2-inplace
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: MjE3Y2Y3ZTctOGFkNy00YmQ5LWExN2QtYzk4YmMxNjRlMDFm
  token: WFZORFNHT0paNVVZUEczSkNDSklKRUQzNVRIVlk3N1FIR1dBQlU3N1dUV1c3T08zSVpTQg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-26T21:42:28.954845Z"
  creationTimestamp: "2026-12-26T21:42:28Z"
  name: overlap-ended-connection
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlap-ended
    uid: uid(subscription/overlap-ended)
  uid: uid(secret/overlap-ended-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: YXBp
  previousToken: TkhITkZFSVNYSE1QU1EzUVZPRFFHT05ZRFRWUVUzU0hKSDdLMlZGQkpWU0lZQllKRERMUw==
  subscriptionId: OTg2Mzc5ZjMtZGEzMC00NzY0LThhMGYtZjQwNWQyMTM0ODc5
  token: WU1aSlVJUEFZUVU2UVA3TkdUQ0lNRFBDQkhUSllYSE0yNVVBRE5LU1hGR0pPRVlXVUsyVg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-26T21:42:27.74313Z"
  creationTimestamp: "2026-12-26T21:42:27Z"
  name: overlapping-connection
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlapping
    uid: uid(subscription/overlapping)
  uid: uid(secret/overlapping-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: dGhlLXZhbHVlLW9mLWEta2V5LXRoYXQtaXRzLW93bmVyLWhhcy1jaG9zZW4=
  name: b3duLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  name: own-key
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: own-key
    uid: uid(apikey/own-key)
  uid: uid(secret/own-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: dGhlLXZhbHVlLW9mLWEta2V5LXRoYXQtaXRzLW93bmVyLWhhcy1jaG9zZW4=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  name: own-key-value
  namespace: release-64af1e2-inplace
  uid: uid(secret/own-key-value)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcGxhbi1jaGFuZ2Vk
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:31Z"
  name: plan-changed
  namespace: release-64af1e2-inplace
  uid: uid(secret/plan-changed)
type: Opaque
---
apiVersion: v1
data:
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:37Z"
  name: replacing
  namespace: release-64af1e2-inplace
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: YmQwMTA2YmYtNTU5Ny00MzQzLTk1NTAtYmMzNjE2YmJiMGMx
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:37Z"
  name: replacing-connection
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(secret/replacing-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:26Z"
  name: revoked
  namespace: release-64af1e2-inplace
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZTBhY2JiOWQtZjA1ZC00OWQ1LThlODgtNGY5MWE1NWYxNmQy
  token: TFFKSTJWSUhVN1A3WTQzREZaUUlDN1RZVU9UTUpHM1c0TTZGUktNSkc1WFJOMkFZV1hWTQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-26T21:42:31.949966871Z"
  creationTimestamp: "2026-12-26T21:42:31Z"
  name: rotated-connection
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: rotated
    uid: uid(subscription/rotated)
  uid: uid(secret/rotated-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: N0NTUkJaWTdBNlNURUpDQkk2SjJYWEVFVlhVQkVYTlNDVEtKNjdBQzIzRzZIM1lKTUs1QQ==
  name: cm90YXRlZC1rZXk=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-26T21:42:24Z"
  name: rotated-key
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: rotated-key
    uid: uid(apikey/rotated-key)
  uid: uid(secret/rotated-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NDUxMTE2NDMtNjQwOS00NTEzLWI5OGQtYzI5MTViNWYzOTM4
  token: VlZXUkpTU00ySldBTEg2RUtNN0RaSkVJT0xLQlo2NUJFVjNRR04zUVRFTk5KVVBVRlRBMw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-26T21:42:26.746020581Z"
  creationTimestamp: "2026-12-26T21:42:26Z"
  name: scheduled-connection
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: scheduled
    uid: uid(subscription/scheduled)
  uid: uid(secret/scheduled-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  name: vendor
  namespace: release-64af1e2-inplace
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/05a4a055-f049-4ee6-be92-f3cb110daed7)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: taken-over
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/12166895-f170-4e67-a6fb-e8c9bf807dfe)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: observed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/152ea806-fefd-45d6-a776-2682f730034e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/vendor)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: vendor
    uid: uid(llmprovider/vendor)
  uid: uid(providerconfigusage/1d76964e-59ad-4064-b563-b45f1b80798c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  name: vendor
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:28Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlap-ended)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlap-ended
    uid: uid(subscription/overlap-ended)
  uid: uid(providerconfigusage/217cf7e7-8ad7-4bd9-a17d-c98bc164e01f)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: overlap-ended
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-64af1e2-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/21d94c67-ffa3-4e10-bc34-42b98a14cf76)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-64af1e2-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(mcp/tools)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Mcp
    name: tools
    uid: uid(mcp/tools)
  uid: uid(providerconfigusage/251896a4-0b97-45a3-a979-3141ee188727)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Mcp
  name: tools
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/285dc80d-58ad-4d66-9fcb-e82c6b9c9151)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-value
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/own-key)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: own-key
    uid: uid(apikey/own-key)
  uid: uid(providerconfigusage/379bf4a4-9203-4d35-aa05-13e55bb92475)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: own-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-secret)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-secret
    uid: uid(certificate/from-secret)
  uid: uid(providerconfigusage/38274490-0d02-4614-a157-96538a706ca3)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: from-secret
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-chat)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-chat
    uid: uid(apikey/key-of-chat)
  uid: uid(providerconfigusage/408e3cb3-e259-4943-9f6b-86271673f515)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-of-chat
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/scheduled)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: scheduled
    uid: uid(subscription/scheduled)
  uid: uid(providerconfigusage/45111643-6409-4513-b98d-c2915b5f3938)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: scheduled
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/undeployed-api)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: undeployed-api
    uid: uid(restapi/undeployed-api)
  uid: uid(providerconfigusage/455f9cbb-5b48-4ffc-9c6e-b1329687fc18)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: undeployed-api
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/6ec6c390-bb22-4225-99ed-d11f4238f1b2)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: bronze
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-config-map)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-config-map
    uid: uid(certificate/from-config-map)
  uid: uid(providerconfigusage/7861cb9c-6d55-413c-8b40-51a12fbf024a)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: from-config-map
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:27Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/79237de3-621f-400d-b6ed-9796fcdee8b6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: expired
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/not-late-initialized)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: not-late-initialized
    uid: uid(subscriptionplan/not-late-initialized)
  uid: uid(providerconfigusage/79dde2f3-4506-442d-85c3-4086d129b270)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: not-late-initialized
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/sharing)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: sharing
    uid: uid(llmprovider/sharing)
  uid: uid(providerconfigusage/7b5e6b5a-4f0e-4f55-b040-1718aad97143)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  name: sharing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-64af1e2-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/7c1c2628-f7c5-41dd-a31a-17acf724a25c)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-64af1e2-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/7da3706d-c9d2-49fb-acde-71a636ad0571)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-name
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/7dffb7ea-0c48-4415-a3f5-81d88ea74c1a)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: with-keys
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/82bfdf40-2ad8-4864-84c0-8f0f15e5985c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: adopted
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-team)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-team
    uid: uid(apikey/key-of-team)
  uid: uid(providerconfigusage/85c02699-3478-49fc-b661-eac3d8bbd0c6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-of-team
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/895b9635-bd3d-4d4e-b14e-e8983bde016c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: imported
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/expired)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: expired
    uid: uid(subscriptionplan/expired)
  uid: uid(providerconfigusage/8cc6ff7c-1ba9-4e9d-a815-eb0c5f678e70)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: expired
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/9188c8a1-a682-45f1-8268-881b71c2438c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: imported
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/94210222-5b6f-4ef5-9ecb-e474cbb560d6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: api
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:27Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlapping)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlapping
    uid: uid(subscription/overlapping)
  uid: uid(providerconfigusage/986379f3-da30-4764-8a0f-f405d2134879)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: overlapping
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/9f777366-4f29-4855-8757-c1ff0f9fa59b)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: observed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(managedsecret/shared)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ManagedSecret
    name: shared
    uid: uid(managedsecret/shared)
  uid: uid(providerconfigusage/a0a41744-e1ec-40e3-92d2-451243e63504)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ManagedSecret
  name: shared
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/adopted)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: adopted
    uid: uid(subscriptionplan/adopted)
  uid: uid(providerconfigusage/a587fafe-1113-4038-abdd-a1d648d5ce79)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: adopted
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/af46c15b-7928-4e02-a515-64b2fafbfb85)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: observed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/bbb60f2c-15cf-4e16-87af-cd1080e427aa)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: imported-ca
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-64af1e2-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/bd0106bf-5597-4343-9550-bc3616bbb0c1)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-64af1e2-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/undeployed-provider)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: undeployed-provider
    uid: uid(llmprovider/undeployed-provider)
  uid: uid(providerconfigusage/bdb8c3dd-93e5-49f8-b9bd-1265f55f214b)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  name: undeployed-provider
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovidertemplate/template)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProviderTemplate
    name: template
    uid: uid(llmprovidertemplate/template)
  uid: uid(providerconfigusage/c3f2fc44-2968-4fc3-bb72-9c175d58af4b)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProviderTemplate
  name: template
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/rotated-key)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: rotated-key
    uid: uid(apikey/rotated-key)
  uid: uid(providerconfigusage/cfe5dd0d-2386-417a-85bd-fb39efe465e9)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: rotated-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-64af1e2-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/de3e22a4-f0e8-4766-8bb3-ef59786f6c5d)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-64af1e2-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:31Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/rotated)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: rotated
    uid: uid(subscription/rotated)
  uid: uid(providerconfigusage/e0acbb9d-f05d-49d5-8e88-4f91a55f16d2)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: rotated
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/offset)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: offset
    uid: uid(subscriptionplan/offset)
  uid: uid(providerconfigusage/e18a9398-a846-419b-b6af-4679d46f7f92)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: offset
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/generated)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(providerconfigusage/e67bc908-1c76-43af-9b0a-32d6d710f511)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: generated
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/f007aae9-c768-46fe-b0f6-61c360626f09)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: gold
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmproxy/chat)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProxy
    name: chat
    uid: uid(llmproxy/chat)
  uid: uid(providerconfigusage/f28b889d-879d-4535-90ce-8631058336b8)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProxy
  name: chat
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/f298c8c2-2456-47c0-91f9-56c362ce122c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-selector
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:31Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/plan-changed)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: plan-changed
    uid: uid(subscription/plan-changed)
  uid: uid(providerconfigusage/fa88b9fa-0e2d-4ae1-86df-def6993c5c11)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: plan-changed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T21:42:31Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/edited)
  namespace: release-64af1e2-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: edited
    uid: uid(subscription/edited)
  uid: uid(providerconfigusage/fc6313e5-2b64-4541-baa0-13d6c6d70f9e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: edited
