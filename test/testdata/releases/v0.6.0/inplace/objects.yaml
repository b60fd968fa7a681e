---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T02:17:17Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-6-0-inplace
  uid: uid(providerconfig/exclusive)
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
  ownership: Exclusive
  timeout: 2s
status:
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-31T02:17:17Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T02:16:49Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-6-0-inplace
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
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-31T02:16:55Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 58
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-31T02:16:55Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-6-0-inplace
  name: release-v0-6-0-inplace
  uid: uid(clusterproviderconfig/release-v0-6-0-inplace)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-6-0-inplace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T02:16:55Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-31T02:16:55Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 4
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:56Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:56Z"
    crossplane.io/external-name: a7ae4e27-5958-4f71-867c-8da15742429c
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a7ae4e27-5958-4f71-867c-8da15742429c","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Adopted","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:55Z"
    creationStamp: "2026-12-31T02:16:55.849278Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: a7ae4e27-5958-4f71-867c-8da15742429c
    origin: Adopted
    planName: Adopted
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:16:56Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: e81fb5d8-15f8-428c-93ea-d88b2c329946
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e81fb5d8-15f8-428c-93ea-d88b2c329946","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-31T02:16:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:55Z"
    creationStamp: "2026-12-31T02:16:55.848104Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: e81fb5d8-15f8-428c-93ea-d88b2c329946
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:16:55Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:17Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:17Z"
    crossplane.io/external-name: 83f7d84f-fe97-47bd-b519-0c215ccb02c4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"83f7d84f-fe97-47bd-b519-0c215ccb02c4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Exclusive","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:17Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-6-0-inplace
  uid: uid(subscriptionplan/exclusive)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Exclusive
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: exclusive
status:
  atProvider:
    createdAt: "2026-12-31T02:17:17Z"
    creationStamp: "2026-12-31T02:17:17.754481Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 83f7d84f-fe97-47bd-b519-0c215ccb02c4
    origin: Adopted
    planName: Exclusive
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:17:17Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:56Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:56Z"
    crossplane.io/external-name: fed6af77-e947-474a-9f33-ca75c73ac540
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"fed6af77-e947-474a-9f33-ca75c73ac540","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"expired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:56Z"
    creationStamp: "2026-12-31T02:16:56.600636Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2020-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: fed6af77-e947-474a-9f33-ca75c73ac540
    origin: Created
    planName: expired
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:16:56Z"
  clearOnRemoval:
  - expiryTime
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    message: 'the expiryTime 2020-01-01T00:00:00Z has passed and is not enforced:
      the gateway only stores it; set status to INACTIVE to keep new subscriptions
      out, and suspend or revoke the existing ones'
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:56Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:56Z"
    crossplane.io/external-name: 00903d03-2df7-41c1-9e4c-f644ad77a7a5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"00903d03-2df7-41c1-9e4c-f644ad77a7a5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:56Z"
    creationStamp: "2026-12-31T02:16:56.826282Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 00903d03-2df7-41c1-9e4c-f644ad77a7a5
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-31T02:16:56Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 4cf9320b-7993-4222-af9f-22465479609f
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"4cf9320b-7993-4222-af9f-22465479609f","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Retired","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-31T02:16:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: not-late-initialized
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:55Z"
    creationStamp: "2026-12-31T02:16:55.848721Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 4cf9320b-7993-4222-af9f-22465479609f
    origin: Imported
    planName: Retired
    status: INACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:16:55Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  creationTimestamp: "2026-12-31T02:16:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:55Z"
    creationStamp: "2026-12-31T02:16:55.849759Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: ff6e40bc-74d0-4017-9bc7-a0d10a8c145e
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:16:55Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:56Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:56Z"
    crossplane.io/external-name: 76ecf5a0-42be-4cd4-a2a3-f4deeafcedc5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"76ecf5a0-42be-4cd4-a2a3-f4deeafcedc5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"offset","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: offset
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:56Z"
    creationStamp: "2026-12-31T02:16:56.585011Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-12-31T18:29:59Z"
    gatewayId: the-gateway
    id: 76ecf5a0-42be-4cd4-a2a3-f4deeafcedc5
    origin: Created
    planName: offset
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:16:56Z"
  clearOnRemoval:
  - expiryTime
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:56Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:56Z"
    crossplane.io/external-name: bb46ae5d-f637-44ea-84c9-91e96828a69a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"bb46ae5d-f637-44ea-84c9-91e96828a69a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-6-0-inplace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-6-0-inplace
status:
  atProvider:
    createdAt: "2026-12-31T02:16:56Z"
    creationStamp: "2026-12-31T02:16:56.592726Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: bb46ae5d-f637-44ea-84c9-91e96828a69a
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:16:56Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:56Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:57Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:57Z"
    creationStamp: "2026-12-31T02:16:57.753848Z"
    deployedAt: "2026-12-31T02:16:57Z"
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
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:16:57Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    message: the gateway lets everybody call the API, or some of its operations, without
      a subscription, because the policy subscription-validation is missing; add that
      policy to spec.forProvider.policies
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:15Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:15Z"
    crossplane.io/external-name: for-partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"for-partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/for-partners"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"for-partners","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:15Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: for-partners
  namespace: release-v0-6-0-inplace
  uid: uid(restapi/for-partners)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /for-partners
    displayName: for-partners
    operations:
    - method: GET
      path: /
    policies:
    - name: mtls-auth
      params:
        accept:
        - ca: partners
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
    context: /for-partners
    createdAt: "2026-12-31T02:17:15Z"
    creationStamp: "2026-12-31T02:17:15.880814Z"
    deployedAt: "2026-12-31T02:17:15Z"
    displayName: for-partners
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: for-partners
    origin: Created
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:15Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:15Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:15Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:15Z"
    message: the API has mtls-auth and no host of its own, so the gateway asks every
      connection for a client certificate, also those to other APIs; set spec.forProvider.vhosts.main
      to a host name that callers send as SNI
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:57Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:57Z"
    creationStamp: "2026-12-31T02:16:57.134230Z"
    deployedAt: "2026-12-31T02:16:57Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: imported-handle
    origin: Imported
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:16:57Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:11Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:11Z"
    crossplane.io/external-name: mutual-tls
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"mutual-tls","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/mutual-tls"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"mutual-tls","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: mutual-tls
  namespace: release-v0-6-0-inplace
  uid: uid(restapi/mutual-tls)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /mutual-tls
    displayName: mutual-tls
    faultPolicies:
    - name: log-message
    operations:
    - method: GET
      path: /
    policies:
    - name: mtls-auth
      params:
        accept:
        - ca: callers
    upstream:
      main:
        ref: ledger
    upstreamDefinitions:
    - name: ledger
      tls:
        identity: identity
      upstreams:
      - url: https://ledger.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /mutual-tls
    createdAt: "2026-12-31T02:17:11Z"
    creationStamp: "2026-12-31T02:17:11.681347Z"
    deployedAt: "2026-12-31T02:17:11Z"
    displayName: mutual-tls
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: mutual-tls
    origin: Created
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:11Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    message: the API has mtls-auth and no host of its own, so the gateway asks every
      connection for a client certificate, also those to other APIs; set spec.forProvider.vhosts.main
      to a host name that callers send as SNI
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-name: observed
  creationTimestamp: "2026-12-31T02:16:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:57Z"
    creationStamp: "2026-12-31T02:16:57.135585Z"
    deployedAt: "2026-12-31T02:16:57Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: observed
    origin: Imported
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:16:57Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:57Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: release-v0-6-0-inplace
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
    name: release-v0-6-0-inplace
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2026-12-31T02:16:57Z"
    creationStamp: "2026-12-31T02:16:57.949464Z"
    deployedAt: "2026-12-31T02:16:57Z"
    displayName: Reading List
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: reading-list-v1
    origin: Created
    state: deployed
    subscriptionPlans:
    - Community
    - Gold
    subscriptionValidation: Enforced
    updatedAt: "2026-12-31T02:16:57Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:58Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:58Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:57Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:57Z"
    creationStamp: "2026-12-31T02:16:57.134914Z"
    deployedAt: "2026-12-31T02:16:57Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:16:57Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:57Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:00Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:00Z"
    crossplane.io/external-name: undeployed-api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/undeployed-api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-api
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:17:00Z"
    creationStamp: "2026-12-31T02:17:00.628664Z"
    deployedAt: "2026-12-31T02:17:00Z"
    displayName: undeployed-api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-api
    origin: Created
    state: undeployed
    updatedAt: "2026-12-31T02:17:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:00Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:00Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:00Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-0fbc0255f33da25d012e-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:17:00Z"
    creationStamp: "2026-12-31T02:17:00.244805Z"
    deployedAt: "2026-12-31T02:17:05Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: with-keys
    origin: Created
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:05Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:00Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:20Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:20Z"
    crossplane.io/external-name: d2a2f96c-1192-4da8-9901-867f40fdd7a5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"d2a2f96c-1192-4da8-9901-867f40fdd7a5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-adopted"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/adopted)","key":"token","resourceVersion":"version(secret/adopted)"}'
  creationTimestamp: "2026-12-31T02:17:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2026-12-31T02:17:20Z"
    creationStamp: "2026-12-31T02:17:20.812236Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: d2a2f96c-1192-4da8-9901-867f40fdd7a5
    gatewayId: the-gateway
    id: d2a2f96c-1192-4da8-9901-867f40fdd7a5
    origin: Adopted
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    updatedAt: "2026-12-31T02:17:20.892620Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:20Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:20Z"
    crossplane.io/external-name: uid(subscription/by-name)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-name)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-name)","key":"token","resourceVersion":"version(secret/by-name)"}'
  creationTimestamp: "2026-12-31T02:17:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-by-name
    createdAt: "2026-12-31T02:17:20Z"
    creationStamp: "2026-12-31T02:17:20.506858Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-name)
    gatewayId: the-gateway
    id: uid(subscription/by-name)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: e81fb5d8-15f8-428c-93ea-d88b2c329946
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2026-12-31T02:17:20.506858Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: by-name-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:20Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:20Z"
    crossplane.io/external-name: uid(subscription/by-reference)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-reference)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-reference)","key":"token","resourceVersion":"version(secret/by-reference)"}'
  creationTimestamp: "2026-12-31T02:17:19Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: release-v0-6-0-inplace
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
    name: release-v0-6-0-inplace
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-by-reference
    createdAt: "2026-12-31T02:17:20Z"
    creationStamp: "2026-12-31T02:17:20.085781Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-reference)
    gatewayId: the-gateway
    id: uid(subscription/by-reference)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 00903d03-2df7-41c1-9e4c-f644ad77a7a5
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2026-12-31T02:17:20.085781Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:20Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:20Z"
    crossplane.io/external-name: uid(subscription/by-selector)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-selector)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-selector)","key":"token","resourceVersion":"version(secret/by-selector)"}'
  creationTimestamp: "2026-12-31T02:17:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-by-selector
    createdAt: "2026-12-31T02:17:20Z"
    creationStamp: "2026-12-31T02:17:20.229470Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-selector)
    gatewayId: the-gateway
    id: uid(subscription/by-selector)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 00903d03-2df7-41c1-9e4c-f644ad77a7a5
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2026-12-31T02:17:20.229470Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:19Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:19Z"
    crossplane.io/external-name: chosen-id
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chosen-id","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-value)","key":"token","resourceVersion":"version(secret/by-value)"}'
  creationTimestamp: "2026-12-31T02:17:19Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: release-v0-6-0-inplace
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: e81fb5d8-15f8-428c-93ea-d88b2c329946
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2026-12-31T02:17:19Z"
    creationStamp: "2026-12-31T02:17:19.835244Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: chosen-id
    gatewayId: the-gateway
    id: chosen-id
    origin: Created
    status: ACTIVE
    subscriptionPlanId: e81fb5d8-15f8-428c-93ea-d88b2c329946
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2026-12-31T02:17:19.835244Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:19Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:19Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:19Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:19Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:25Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:25Z"
    crossplane.io/external-name: uid(subscription/edited)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/edited)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-edited"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/edited)","key":"token","resourceVersion":"943"}'
  creationTimestamp: "2026-12-31T02:17:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: edited
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-edited
    createdAt: "2026-12-31T02:17:25Z"
    creationStamp: "2026-12-31T02:17:25.675031Z"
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
    updatedAt: "2026-12-31T02:17:25.881409Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 7d16b4ca-e05c-48f8-ae8e-9beb1c7dcb47
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"7d16b4ca-e05c-48f8-ae8e-9beb1c7dcb47","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"50243204-f30b-4d28-8141-2ede3271ae60","fields":{"apiId":"taken-over","applicationId":"app-exclusive"}}'
  creationTimestamp: "2026-12-31T02:17:17Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-6-0-inplace
  uid: uid(subscription/exclusive)
spec:
  adoptionPolicy: IfExclusive
  forProvider:
    apiId: taken-over
    applicationId: app-exclusive
    subscriptionPlanIdRef:
      name: exclusive
    subscriptionTokenSecretRef:
      name: exclusive
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: exclusive
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: exclusive-connection
status:
  atProvider:
    apiId: taken-over
    apiInternalId: 50243204-f30b-4d28-8141-2ede3271ae60
    applicationId: app-exclusive
    createdAt: "2026-12-31T02:17:17Z"
    creationStamp: "2026-12-31T02:17:17.754532Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 7d16b4ca-e05c-48f8-ae8e-9beb1c7dcb47
    gatewayId: the-gateway
    id: 7d16b4ca-e05c-48f8-ae8e-9beb1c7dcb47
    origin: Adopted
    status: ACTIVE
    subscriptionPlanId: 83f7d84f-fe97-47bd-b519-0c215ccb02c4
    subscriptionPlanName: Exclusive
    token:
      key: token
      resourceVersion: version(secret/exclusive)
      uid: uid(secret/exclusive)
    updatedAt: "2026-12-31T02:17:17.754532Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: exclusive-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:21Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:21Z"
    crossplane.io/external-name: uid(subscription/expired)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/expired)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2026-12-31T02:17:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-6-0-inplace
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-31T01:17:21Z"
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-expired
    createdAt: "2026-12-31T02:17:21Z"
    creationStamp: "2026-12-31T02:17:21.861926Z"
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
    updatedAt: "2026-12-31T02:17:21.861926Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2026-12-31T01:17:21Z; to restore access, set a later spec.expiresAt or remove
      the field
    observedGeneration: 1
    reason: Expired
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:20Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:20Z"
    crossplane.io/external-name: uid(subscription/generated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/generated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/generated-connection)","key":"token","resourceVersion":"812"}'
  creationTimestamp: "2026-12-31T02:17:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: generated
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-generated
    createdAt: "2026-12-31T02:17:20Z"
    creationStamp: "2026-12-31T02:17:20.718089Z"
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
    tokenIssuedAt: "2026-12-31T02:17:20Z"
    updatedAt: "2026-12-31T02:17:20.718089Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:20Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: generated-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 2b605e1d-e5cf-4b2f-abbf-98ff73dca73c
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2b605e1d-e5cf-4b2f-abbf-98ff73dca73c","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-31T02:17:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-31T02:17:20Z"
    creationStamp: "2026-12-31T02:17:20.951099Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 2b605e1d-e5cf-4b2f-abbf-98ff73dca73c
    gatewayId: the-gateway
    id: 2b605e1d-e5cf-4b2f-abbf-98ff73dca73c
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    updatedAt: "2026-12-31T02:17:21.028156Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:18Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:18Z"
    crossplane.io/external-name: uid(subscription/leaked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/leaked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"50243204-f30b-4d28-8141-2ede3271ae60","fields":{"apiId":"taken-over","applicationId":"app-leaked"}}'
    gateway.apiplatform.crossplane.io/leaked: adcd47867363c77bc3d06d7adee50988dfba31a5298ca4af31c6fbad91c7da25
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/leaked-connection)","key":"token","resourceVersion":"738"}'
  creationTimestamp: "2026-12-31T02:17:18Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked
  namespace: release-v0-6-0-inplace
  uid: uid(subscription/leaked)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: taken-over
    applicationId: app-leaked
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: leaked-connection
status:
  atProvider:
    apiId: taken-over
    apiInternalId: 50243204-f30b-4d28-8141-2ede3271ae60
    applicationId: app-leaked
    createdAt: "2026-12-31T02:17:18Z"
    creationStamp: "2026-12-31T02:17:18.518347Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/leaked)
    gatewayId: the-gateway
    id: uid(subscription/leaked)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/leaked-connection)
      uid: uid(secret/leaked-connection)
    tokenIssuedAt: "2026-12-31T02:17:19Z"
    updatedAt: "2026-12-31T02:17:19.461307Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:19Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:19Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: leaked-connection
  deployed: true
  leaks:
  - confirmed: true
    located: true
    matched: true
    sha256: adcd47867363c77bc3d06d7adee50988dfba31a5298ca4af31c6fbad91c7da25
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: ebf5d04e-7953-4e23-ae1e-b4642e1645b4
  creationTimestamp: "2026-12-31T02:17:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-6-0-inplace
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
    apiInternalId: dc8c5cb0-2dca-4e57-a58f-b2c401e619f1
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-31T02:17:21Z"
    creationStamp: "2026-12-31T02:17:21.116254Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: ebf5d04e-7953-4e23-ae1e-b4642e1645b4
    gatewayId: the-gateway
    id: ebf5d04e-7953-4e23-ae1e-b4642e1645b4
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-31T02:17:21.116254Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    message: the subscription is INACTIVE, but calls to API "observed" still pass,
      because some or all of its operations lack the policy subscription-validation;
      add that policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:23Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:23Z"
    crossplane.io/external-name: uid(subscription/overlap-ended)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/overlap-ended)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-overlap-ended"},"formerIds":["b16a2286-ff3a-4bc1-6e3a-890670a39a87"]}'
    gateway.apiplatform.crossplane.io/rotate-token: "908"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlap-ended-connection)","key":"token","resourceVersion":"902"}'
  creationTimestamp: "2026-12-31T02:17:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-overlap-ended
    createdAt: "2026-12-31T02:17:23Z"
    creationStamp: "2026-12-31T02:17:23.065088Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/overlap-ended)
    gatewayId: the-gateway
    handledRotation: "908"
    id: uid(subscription/overlap-ended)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlap-ended-connection)
      uid: uid(secret/overlap-ended-connection)
    tokenIssuedAt: "2026-12-31T02:17:23Z"
    updatedAt: "2026-12-31T02:17:25.007520Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:23Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlap-ended-connection
  deployed: true
  formerIds:
  - b16a2286-ff3a-4bc1-6e3a-890670a39a87
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:22Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:22Z"
    crossplane.io/external-name: uid(subscription/overlapping)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/overlapping)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-overlapping"},"replacement":{"secondId":"0ae7455d-0ebe-8038-4962-964d40996180","phase":"Bridging","since":"2026-12-31T02:17:22.649007Z"}}'
    gateway.apiplatform.crossplane.io/rotate-token: "884"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlapping-connection)","key":"token","resourceVersion":"878"}'
  creationTimestamp: "2026-12-31T02:17:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-overlapping
    createdAt: "2026-12-31T02:17:22Z"
    creationStamp: "2026-12-31T02:17:22.070022Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/overlapping)
    gatewayId: the-gateway
    handledRotation: "884"
    id: uid(subscription/overlapping)
    origin: Created
    retiring:
      id: 0ae7455d-0ebe-8038-4962-964d40996180
      until: "2026-12-31T03:17:22Z"
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlapping-connection)
      uid: uid(secret/overlapping-connection)
    tokenIssuedAt: "2026-12-31T02:17:22Z"
    updatedAt: "2026-12-31T02:17:22.070022Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:22Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlapping-connection
  deployed: true
  observedGeneration: 1
  replacement:
    phase: Bridging
    secondCreationStamp: "2026-12-31T02:17:22.308926Z"
    secondId: 0ae7455d-0ebe-8038-4962-964d40996180
    since: "2026-12-31T02:17:22.649007Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:25Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:25Z"
    crossplane.io/external-name: uid(subscription/plan-changed)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/plan-changed)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-plan-changed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/plan-changed)","key":"token","resourceVersion":"version(secret/plan-changed)"}'
  creationTimestamp: "2026-12-31T02:17:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: plan-changed
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-plan-changed
    createdAt: "2026-12-31T02:17:25Z"
    creationStamp: "2026-12-31T02:17:25.360975Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/plan-changed)
    gatewayId: the-gateway
    id: uid(subscription/plan-changed)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: e81fb5d8-15f8-428c-93ea-d88b2c329946
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/plan-changed)
      uid: uid(secret/plan-changed)
    updatedAt: "2026-12-31T02:17:25.533965Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:30Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:30Z"
    crossplane.io/external-name: uid(subscription/replacing)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/replacing)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"b74b3e7b-0b92-0f31-ede4-4b6c7c3b37ce","phase":"Propagating","since":"2026-12-31T02:17:30.937051Z","routerBacklog":"31.599s","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"971"}'
  creationTimestamp: "2026-12-31T02:17:30Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-6-0-inplace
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
    name: release-v0-6-0-inplace
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-replacing
    createdAt: "2026-12-31T02:17:30Z"
    creationStamp: "2026-12-31T02:17:30.654272Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/replacing)
    gatewayId: the-gateway
    id: uid(subscription/replacing)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "971"
      uid: uid(secret/replacing)
    updatedAt: "2026-12-31T02:17:30.654272Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:30Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:30Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:30Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:30Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:30Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "True"
    type: Reconciling
  connectionSecretName: replacing-connection
  deployed: true
  observedGeneration: 1
  replacement:
    phase: Propagating
    routerBacklog: 31.599s
    secondCreationStamp: "2026-12-31T02:17:30.936906Z"
    secondId: b74b3e7b-0b92-0f31-ede4-4b6c7c3b37ce
    since: "2026-12-31T02:17:30.937051Z"
    token:
      key: token
      resourceVersion: version(secret/replacing)
      uid: uid(secret/replacing)
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:21Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:21Z"
    crossplane.io/external-name: uid(subscription/revoked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2026-12-31T02:17:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-revoked
    createdAt: "2026-12-31T02:17:21Z"
    creationStamp: "2026-12-31T02:17:21.292587Z"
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
    updatedAt: "2026-12-31T02:17:21.417255Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:25Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:25Z"
    crossplane.io/external-name: uid(subscription/rotated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/rotated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-rotated"}}'
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/rotated-connection)","key":"token","resourceVersion":"955"}'
  creationTimestamp: "2026-12-31T02:17:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated
  namespace: release-v0-6-0-inplace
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-rotated
    createdAt: "2026-12-31T02:17:25Z"
    creationStamp: "2026-12-31T02:17:25.953382Z"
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
    tokenIssuedAt: "2026-12-31T02:17:26Z"
    updatedAt: "2026-12-31T02:17:26.129508Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:26Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:26Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:26Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: rotated-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:21Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:21Z"
    crossplane.io/external-name: uid(subscription/scheduled)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/scheduled)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5bb438b1-21c4-4527-828d-c0145a7a2fef","fields":{"apiId":"api","applicationId":"app-scheduled"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/scheduled-connection)","key":"token","resourceVersion":"858"}'
  creationTimestamp: "2026-12-31T02:17:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: scheduled
  namespace: release-v0-6-0-inplace
  uid: uid(subscription/scheduled)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-31T03:17:21Z"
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
    apiInternalId: 5bb438b1-21c4-4527-828d-c0145a7a2fef
    applicationId: app-scheduled
    createdAt: "2026-12-31T02:17:21Z"
    creationStamp: "2026-12-31T02:17:21.582014Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/scheduled)
    gatewayId: the-gateway
    id: uid(subscription/scheduled)
    nextRotationAt: "2027-01-30T02:17:21Z"
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/scheduled-connection)
      uid: uid(secret/scheduled-connection)
    tokenIssuedAt: "2026-12-31T02:17:21Z"
    updatedAt: "2026-12-31T02:17:21.582014Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:21Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: scheduled-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:59Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:59Z"
    crossplane.io/external-name: template
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"template","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/template"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"template","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: template
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:59Z"
    creationStamp: "2026-12-31T02:16:59.264567Z"
    displayName: template
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    groupId: template
    id: template
    managedBy: organization
    origin: Created
    revision: c180d5b43f1bb149
    updatedAt: "2026-12-31T02:16:59Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:59Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ManagedSecret
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:16:59Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:16:59Z"
    crossplane.io/external-name: shared
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"shared","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/shared"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"shared","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:16:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: shared
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:16:59Z"
    creationStamp: "2026-12-31T02:16:59.870556Z"
    displayName: shared
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: shared
    origin: Created
    updateStamp: "2026-12-31T02:17:05.002310Z"
    updatedAt: "2026-12-31T02:17:05Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:16:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:16:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:16:59Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Mcp
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:01Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:01Z"
    crossplane.io/external-name: tools
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"tools","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/tools"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"tools","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-cbe07e9b9affd7c39fab-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: tools
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:17:01Z"
    creationStamp: "2026-12-31T02:17:01.225544Z"
    deployedAt: "2026-12-31T02:17:05Z"
    displayName: tools
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: tools
    origin: Created
    state: deployed
    updatedAt: "2026-12-31T02:17:05Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:01Z"
    message: anybody who reaches the gateway can call the MCP server with this credential;
      add a policy such as mcp-auth to spec.forProvider.policies
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:02Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:02Z"
    crossplane.io/external-name: sharing
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"sharing","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/sharing"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"sharing","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: sharing
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:17:02Z"
    creationStamp: "2026-12-31T02:17:02.261157Z"
    deployedAt: "2026-12-31T02:17:05Z"
    displayName: sharing
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: sharing
    origin: Created
    revision: b16783b7cdbe3cfc
    state: deployed
    template: openai
    updatedAt: "2026-12-31T02:17:05Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:02Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:02Z"
    crossplane.io/external-name: undeployed-provider
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-provider","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/undeployed-provider"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-provider","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-0e9c49997962f9b4c4b0-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-provider
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:17:02Z"
    creationStamp: "2026-12-31T02:17:02.528229Z"
    deployedAt: "2026-12-31T02:17:05Z"
    displayName: undeployed-provider
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-provider
    origin: Created
    revision: 1f0180f98c840125
    state: undeployed
    template: openai
    updatedAt: "2026-12-31T02:17:05Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:01Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:01Z"
    crossplane.io/external-name: vendor
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"vendor","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/vendor"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"vendor","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-c0d2e03e92271eb61adc-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:01Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: vendor
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:17:01Z"
    creationStamp: "2026-12-31T02:17:01.920956Z"
    deployedAt: "2026-12-31T02:17:05Z"
    displayName: vendor
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: vendor
    origin: Created
    revision: 529098ce8fa7aed3
    state: deployed
    template: template
    updatedAt: "2026-12-31T02:17:05Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:03Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:03Z"
    crossplane.io/external-name: chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/chat"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-87a9f0c8fe2ef6048a19-2c1f08d8839bca1bb4ec
  creationTimestamp: "2026-12-31T02:17:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: chat
  namespace: release-v0-6-0-inplace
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
    createdAt: "2026-12-31T02:17:03Z"
    creationStamp: "2026-12-31T02:17:03.237944Z"
    deployedAt: "2026-12-31T02:17:03Z"
    displayName: chat
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: chat
    origin: Created
    provider: vendor
    state: deployed
    updatedAt: "2026-12-31T02:17:03Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:03Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:03Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:03Z"
    message: 'spec.forProvider.additionalProviders[0].auth has no key: the LLM provider
      "sharing" refuses this proxy''s calls, because it demands a key in the header
      "X-API-Key"; set auth.header and auth.apiKeyRef'
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Agent
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:10Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:10Z"
    crossplane.io/external-name: planner
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"planner","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/planner"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"planner","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-7911d0d0c56cce8a9d7d-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: planner
  namespace: release-v0-6-0-inplace
  uid: uid(agent/planner)
spec:
  adoptionPolicy: Never
  forProvider:
    a2a:
      operationConfigs:
        policies:
        - name: api-key-auth
          params:
            in: header
            key: X-Caller
          version: v1
        transports:
        - protocolBinding: JSONRPC
      protocolVersion: "1.0"
    context: /planner
    displayName: Planner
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
    context: /planner
    createdAt: "2026-12-31T02:17:10Z"
    creationStamp: "2026-12-31T02:17:10.438265Z"
    deployedAt: "2026-12-31T02:17:10Z"
    displayName: Planner
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: planner
    origin: Created
    state: deployed
    updatedAt: "2026-12-31T02:17:10Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: GraphQLApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:10Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:10Z"
    crossplane.io/external-name: countries
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"countries","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/countries"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"countries","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: countries
  namespace: release-v0-6-0-inplace
  uid: uid(graphqlapi/countries)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /countries/$version
    displayName: Countries
    policies:
    - name: api-key-auth
      params:
        in: header
        key: X-Caller
      version: v1
    upstream:
      main:
        url: https://countries.example.org/graphql
    version: v1
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /countries/v1
    createdAt: "2026-12-31T02:17:10Z"
    creationStamp: "2026-12-31T02:17:10.896604Z"
    deployedAt: "2026-12-31T02:17:10Z"
    displayName: Countries
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: countries
    origin: Created
    state: deployed
    updatedAt: "2026-12-31T02:17:10Z"
    version: v1
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: GraphQLApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:10Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:10Z"
    crossplane.io/external-name: former-countries
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"former-countries","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/former-countries"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"former-countries","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: former-countries
  namespace: release-v0-6-0-inplace
  uid: uid(graphqlapi/former-countries)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /countries/$version
    deploymentState: undeployed
    displayName: Former countries
    policies:
    - name: api-key-auth
      params:
        in: header
        key: X-Caller
      version: v1
    upstream:
      main:
        url: https://countries.example.org/graphql
    version: v1
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /countries/v1
    createdAt: "2026-12-31T02:17:10Z"
    creationStamp: "2026-12-31T02:17:10.908274Z"
    deployedAt: "2026-12-31T02:17:10Z"
    displayName: Former countries
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: former-countries
    origin: Created
    state: undeployed
    updatedAt: "2026-12-31T02:17:10Z"
    version: v1
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:10Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:10Z"
    crossplane.io/external-name: key-of-agent
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-agent","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:10Z","issuer":"","parent":"Agent/planner"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-agent","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"Agent/planner"}'
  creationTimestamp: "2026-12-31T02:17:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-agent
  namespace: release-v0-6-0-inplace
  uid: uid(apikey/key-of-agent)
spec:
  forProvider:
    parent:
      idRef:
        name: planner
      kind: Agent
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-of-agent
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:10.546815Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-agent
    issuedAt: "2026-12-31T02:17:10Z"
    parentId: planner
    parentKind: Agent
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:02Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:02Z"
    crossplane.io/external-name: key-of-chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:02Z","issuer":"","parent":"LlmProvider/vendor"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProvider/vendor"}'
  creationTimestamp: "2026-12-31T02:17:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-chat
  namespace: release-v0-6-0-inplace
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
    creationStamp: "2026-12-31T02:17:02.846229Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-chat
    issuedAt: "2026-12-31T02:17:02Z"
    parentId: vendor
    parentKind: LlmProvider
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:02Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:11Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:11Z"
    crossplane.io/external-name: key-of-graphql
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-graphql","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:11Z","issuer":"","parent":"GraphQLApi/countries"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-graphql","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"GraphQLApi/countries"}'
  creationTimestamp: "2026-12-31T02:17:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-graphql
  namespace: release-v0-6-0-inplace
  uid: uid(apikey/key-of-graphql)
spec:
  forProvider:
    parent:
      idRef:
        name: countries
      kind: GraphQLApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-of-graphql
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:11.037107Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-graphql
    issuedAt: "2026-12-31T02:17:11Z"
    parentId: countries
    parentKind: GraphQLApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:05Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:05Z"
    crossplane.io/external-name: key-of-team
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-team","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:05Z","issuer":"","parent":"LlmProxy/chat"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-team","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProxy/chat"}'
  creationTimestamp: "2026-12-31T02:17:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-team
  namespace: release-v0-6-0-inplace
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
    creationStamp: "2026-12-31T02:17:05.489362Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-team
    issuedAt: "2026-12-31T02:17:05Z"
    parentId: chat
    parentKind: LlmProxy
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:18Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:18Z"
    crossplane.io/external-name: leaked-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"leaked-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:19Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"leaked-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/leaked: 1168671a2e82a7a7f0e5261b4af03c7b8fbab4f5c685e650f29918d9973da056
  creationTimestamp: "2026-12-31T02:17:18Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked-key
  namespace: release-v0-6-0-inplace
  uid: uid(apikey/leaked-key)
spec:
  forProvider:
    parent:
      id: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: leaked-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:19.481857Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: leaked-key
    issuedAt: "2026-12-31T02:17:19Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:18Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  leaks:
  - confirmed: true
    matched: true
    sha256: 1168671a2e82a7a7f0e5261b4af03c7b8fbab4f5c685e650f29918d9973da056
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:07Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:07Z"
    crossplane.io/external-name: overlap-ended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlap-ended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlap-ended-key-r0d7965dd","issuedAt":"2026-12-31T02:17:07Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlap-ended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended-key
  namespace: release-v0-6-0-inplace
  uid: uid(apikey/overlap-ended-key)
spec:
  forProvider:
    parent:
      idRef:
        name: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  rotation:
    every: 720h0m0s
    overlap: 1s
  writeConnectionSecretToRef:
    name: overlap-ended-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:07.292638Z"
    currentId: overlap-ended-key-r0d7965dd
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlap-ended-key
    issuedAt: "2026-12-31T02:17:07Z"
    nextRotationAt: "2027-01-30T02:17:07Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:07Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:07Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:08Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:06Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:06Z"
    crossplane.io/external-name: overlapping-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlapping-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlapping-key-reb201f56","issuedAt":"2026-12-31T02:17:06Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlapping-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping-key
  namespace: release-v0-6-0-inplace
  uid: uid(apikey/overlapping-key)
spec:
  forProvider:
    parent:
      idRef:
        name: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  rotation:
    every: 720h0m0s
    overlap: 1h0m0s
  writeConnectionSecretToRef:
    name: overlapping-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:06.354379Z"
    currentId: overlapping-key-reb201f56
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlapping-key
    issuedAt: "2026-12-31T02:17:06Z"
    nextRotationAt: "2027-01-30T02:17:06Z"
    parentId: with-keys
    parentKind: RestApi
    retiring:
      creationStamp: "2026-12-31T02:17:06.142050Z"
      id: overlapping-key
      until: "2026-12-31T03:17:07Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:07Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:05Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:05Z"
    crossplane.io/external-name: own-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"own-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:05Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"own-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
  creationTimestamp: "2026-12-31T02:17:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: own-key
  namespace: release-v0-6-0-inplace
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
    creationStamp: "2026-12-31T02:17:05.409304Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2099-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: own-key
    issuedAt: "2026-12-31T02:17:05Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:05Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:05Z"
    crossplane.io/external-name: rotated-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"rotated-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:05Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"rotated-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated-key
  namespace: release-v0-6-0-inplace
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
    creationStamp: "2026-12-31T02:17:05.853304Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2027-03-31T02:17:05Z"
    gatewayId: the-gateway
    handledRotation: once
    id: rotated-key
    issuedAt: "2026-12-31T02:17:05Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:05Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:08Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:08Z"
    crossplane.io/external-name: suspended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"suspended-key-r3c01e763","issuedAt":"2026-12-31T02:17:08Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"suspended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:08Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: suspended-key
  namespace: release-v0-6-0-inplace
  uid: uid(apikey/suspended-key)
spec:
  forProvider:
    parent:
      idRef:
        name: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  rotation:
    every: 720h0m0s
    overlap: 1s
  suspended: true
  writeConnectionSecretToRef:
    name: suspended-key
status:
  atProvider:
    createdBy: admin
    currentId: suspended-key-r3c01e763
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: suspended-key
    issuedAt: "2026-12-31T02:17:08Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:10Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Suspended
    status: "False"
    type: Applied
  deployed: true
  observedGeneration: 2
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:16Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:16Z"
    crossplane.io/external-name: backends
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"backends","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/backends"}'
  creationTimestamp: "2026-12-31T02:17:16Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: backends
  namespace: release-v0-6-0-inplace
  uid: uid(certificate/backends)
spec:
  forProvider:
    certificate: |
      -----BEGIN CERTIFICATE-----
      MIIBCTCBvKADAgECAgEBMAUGAytlcDAVMRMwEQYDVQQDEwpiYWNrZW5kcy0xMCAX
      DTAwMDEwMTAwMDAwMFoYDzIxMDAwMTAxMDAwMDAwWjAVMRMwEQYDVQQDEwpiYWNr
      ZW5kcy0xMCowBQYDK2VwAyEAnIHXEITHjvBas3BNlL2Pe4ZiX1iXdyz7qJzbAJTh
      WRajLzAtMA4GA1UdDwEB/wQEAwICBDAPBgNVHRMBAf8EBTADAQH/MAoGA1UdDgQD
      BAEBMAUGAytlcANBANa1b3/VRfiB3pbF9AkOxKsGgdkSpAiTZRe4UVVfImoQz6wo
      RUTWHoAzSxrQ5HiX/ojyxY4KXZ2nq8mVld3A4Ak=
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIIBCTCBvKADAgECAgEBMAUGAytlcDAVMRMwEQYDVQQDEwpiYWNrZW5kcy0yMCAX
      DTAwMDEwMTAwMDAwMFoYDzIxMDAwMTAxMDAwMDAwWjAVMRMwEQYDVQQDEwpiYWNr
      ZW5kcy0yMCowBQYDK2VwAyEA/HdHwyZCzwhhNHIp9xRBaJPUSuIuwLC5VDAD2ZSL
      rqWjLzAtMA4GA1UdDwEB/wQEAwICBDAPBgNVHRMBAf8EBTADAQH/MAoGA1UdDgQD
      BAEBMAUGAytlcANBAI1+NY2jsTCCWnTDrUAqUgTeMWpEXU1GAkQU+MEcwUS5G1pP
      Sy9lI2G05nTdetPjA0tiaGT2PWIYl2WXAFeOngA=
      -----END CERTIFICATE-----
    usage: upstream
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    authorities:
    - keyFingerprint: 9781586282735a7e
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=backends-1
    - keyFingerprint: ae3221bf26c032f7
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=backends-2
    count: 2
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: 751e970c-b098-4ef5-bacc-6efa1cf636db
    issuer: CN=backends-1
    name: backends-3460f2ffcd484ff0-38fd8935029331f2
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 400ed311884c0667
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2026-12-31T02:17:16Z"
      subject: CN=backends-3
    subject: CN=backends-1
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    message: the source has lost 1 CA, so once all APIs are updated, this Certificate
      no longer admits the backends that depend on "CN=backends-3" (key 400ed311884c0667);
      if that is not intended, add the removed certificates to the source again
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:11Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:11Z"
    crossplane.io/external-name: callers
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"callers","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/callers"}'
  creationTimestamp: "2026-12-31T02:17:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: callers
  namespace: release-v0-6-0-inplace
  uid: uid(certificate/callers)
spec:
  forProvider:
    certificate: |
      -----BEGIN CERTIFICATE-----
      MIIBAzCBtqADAgECAgEBMAUGAytlcDASMRAwDgYDVQQDEwdjYWxsZXJzMCAXDTAw
      MDEwMTAwMDAwMFoYDzIxMDAwMTAxMDAwMDAwWjASMRAwDgYDVQQDEwdjYWxsZXJz
      MCowBQYDK2VwAyEAVcTVqT0x1whNPUsUVbjUAx2YRdQMQwkXaPlv4Q4qdCqjLzAt
      MA4GA1UdDwEB/wQEAwICBDAPBgNVHRMBAf8EBTADAQH/MAoGA1UdDgQDBAEBMAUG
      AytlcANBAFTfqYfvrAwyKl5E/lDpT3+7WYAx52w+D8Vx9y/Y9B1HRr4IumyB423q
      5CjqrLQgfIy5YZni97svAM4wWacaGwA=
      -----END CERTIFICATE-----
    usage: downstream
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    authorities:
    - keyFingerprint: f9bd15026d0b8e15
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=callers
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: abbcc4e8-8d98-43af-9119-80839af2d46a
    issuer: CN=callers
    name: callers-c29ceaeae28cee28-cbc482930958196f
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=callers
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:16Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:16Z"
    crossplane.io/external-name: from-config-map
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-config-map","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/from-config-map"}'
  creationTimestamp: "2026-12-31T02:17:16Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-config-map
  namespace: release-v0-6-0-inplace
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
    authorities:
    - keyFingerprint: 0c7a9cc8c3fe938d
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=b
    - keyFingerprint: b9ee93f0879f6442
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=c
    count: 2
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: e3aea276-ab41-4289-9907-e12f7f13db3b
    issuer: CN=b
    name: from-config-map-d1f8b18b9fe08ce7-6d4c9e86d60185f3
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=b
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:16Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:16Z"
    crossplane.io/external-name: from-secret
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-secret","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/from-secret"}'
  creationTimestamp: "2026-12-31T02:17:16Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-secret
  namespace: release-v0-6-0-inplace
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
    authorities:
    - keyFingerprint: 6744a64c735f5578
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=a
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: b9f6c1eb-0d7b-46a7-89cd-856088432040
    issuer: CN=a
    name: from-secret-93520cc70a9e51cd-1c781d419fbf2cba
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=a
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:11Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:11Z"
    crossplane.io/external-name: identity
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"identity","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/identity","fields":{"chain":"ca4314c3e95f88e19b0ab0a252423e99","fingerprint":"277759b2802d90dcf84ec101116350593fef9af45bb724f6cbd078d8cb33c903","notAfter":"2100-01-01T00:00:00Z","summary":"f163a88d81bf5b802ffde241df1a0511"}}'
  creationTimestamp: "2026-12-31T02:17:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: identity
  namespace: release-v0-6-0-inplace
  uid: uid(certificate/identity)
spec:
  forProvider:
    tlsSecretRef:
      name: identity
    usage: identity
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    fingerprint: 277759b2802d90dcf84ec101116350593fef9af45bb724f6cbd078d8cb33c903
    id: b564b4d2-42ad-4f70-a29f-8b437e068bbd
    issuer: CN=gateways
    name: identity-0ed854eb087d233f-689f6a627384c7dc
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=the-identity
    usage: identity
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:11Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-name: by-hand
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/imported-ca","fields":{"importedId":"deeb00e2-b1c9-4130-9731-0dd72b282e33"}}'
  creationTimestamp: "2026-12-31T02:17:16Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-6-0-inplace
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
    authorities:
    - keyFingerprint: 3482aa369347cd02
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=d
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: d493273e-8d72-4e4b-9e0e-b468cfb2745b
    issuer: CN=d
    name: by-hand-a65736720d65c650-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:17Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:16Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:11Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:12Z"
    crossplane.io/external-name: partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-inplace/partners"}'
  creationTimestamp: "2026-12-31T02:17:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: partners
  namespace: release-v0-6-0-inplace
  uid: uid(certificate/partners)
spec:
  forProvider:
    certificate: |
      -----BEGIN CERTIFICATE-----
      MIIBCTCBvKADAgECAgEBMAUGAytlcDAVMRMwEQYDVQQDEwpwYXJ0bmVycy0xMCAX
      DTAwMDEwMTAwMDAwMFoYDzIxMDAwMTAxMDAwMDAwWjAVMRMwEQYDVQQDEwpwYXJ0
      bmVycy0xMCowBQYDK2VwAyEABsSjSXMDhQE02snPwvzlz0glVA6M+6crYmdn9+Ez
      qtSjLzAtMA4GA1UdDwEB/wQEAwICBDAPBgNVHRMBAf8EBTADAQH/MAoGA1UdDgQD
      BAEBMAUGAytlcANBAK8BFwiOtQwHd63cPw3cw1WE6dkEqTcAU97LhiU7A+r7q9SQ
      x9KUPuVqryxr+VUJNzpejtTmQeI7oIlC7T3aGw8=
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIIBCTCBvKADAgECAgEBMAUGAytlcDAVMRMwEQYDVQQDEwpwYXJ0bmVycy0yMCAX
      DTAwMDEwMTAwMDAwMFoYDzIxMDAwMTAxMDAwMDAwWjAVMRMwEQYDVQQDEwpwYXJ0
      bmVycy0yMCowBQYDK2VwAyEAOIYZtMOxYFQnw7oNvpOnZix9d//qCO0yXSEyOjMI
      JjSjLzAtMA4GA1UdDwEB/wQEAwICBDAPBgNVHRMBAf8EBTADAQH/MAoGA1UdDgQD
      BAEBMAUGAytlcANBAAbjMwJZ3Ve6NNhpInHoxGW7M1K9M6yYYZ8TBWvtHPlfFjcS
      FA2STbkPXGJMhekSGjEbvzba5dCIjGbZmBa8OwE=
      -----END CERTIFICATE-----
    usage: downstream
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    authorities:
    - keyFingerprint: 3449a762487d111b
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=partners-1
    - keyFingerprint: 40b98ec0aeb131d1
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=partners-2
    count: 2
    endpoint: http://gateway.example.org:9090/api/management/v1
    entries:
    - id: 02d97653-8573-4553-9acf-9c696767c6a8
      name: partners-0084ec19c6057987-25176d75bb22a88d
    - id: fbe098e1-12ca-4e8a-b84d-c2fff6cd4707
      name: partners-0084ec19c6057987-d143d065ad721842
    id: 02d97653-8573-4553-9acf-9c696767c6a8
    issuer: CN=partners-2
    name: partners-0084ec19c6057987-25176d75bb22a88d
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 30abe54475d4db14
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2026-12-31T02:17:12Z"
      subject: CN=partners-3
    subject: CN=partners-2
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:12Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:12Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:15Z"
    message: the source has lost 1 CA, so once all APIs are updated, this Certificate
      no longer admits the callers that depend on "CN=partners-3" (key 30abe54475d4db14);
      if that is not intended, add the removed certificates to the source again
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 2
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
  creationTimestamp: "2026-12-31T02:17:16Z"
  name: ca
  namespace: release-v0-6-0-inplace
  uid: uid(configmap/ca)
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  name: adopted
  namespace: release-v0-6-0-inplace
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  name: by-name
  namespace: release-v0-6-0-inplace
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZTliZTJiNDgtNDY4YS00ZmQ2LTk2ZDAtNTQyYmM1ZTExNDM3
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  name: by-name-connection
  namespace: release-v0-6-0-inplace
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
  creationTimestamp: "2026-12-31T02:17:19Z"
  name: by-reference
  namespace: release-v0-6-0-inplace
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  name: by-selector
  namespace: release-v0-6-0-inplace
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:19Z"
  name: by-value
  namespace: release-v0-6-0-inplace
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDNNSUdxb0FNQ0FRSUNBUUV3QlFZREsyVndNQXd4Q2pBSUJnTlZCQU1UQVdFd0lCY05NREF3TVRBeE1EQXcKTURBd1doZ1BNakV3TURBeE1ERXdNREF3TURCYU1Bd3hDakFJQmdOVkJBTVRBV0V3S2pBRkJnTXJaWEFESVFEcQo0Y2g1TzFXWHhMUDBrT2Rxd3hGeXhEbHBENDdoUVVLN2hScGgrYVNmRHFNdk1DMHdEZ1lEVlIwUEFRSC9CQVFECkFnSUVNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdDZ1lEVlIwT0JBTUVBUUV3QlFZREsyVndBMEVBS2pra0hUZ0UKRkl4MWRra0hueUVpSTI4NjByQ1FMblNDZkdqRGlaaFRTUU9HQzJEaFVIdFc2UGJxN2N1TTdVVGFhUjgveVoxSgpZOFUrOUZKNVZKd29Ddz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:15Z"
  name: ca
  namespace: release-v0-6-0-inplace
  uid: uid(secret/ca)
type: Opaque
---
apiVersion: v1
data:
  token: ZWRpdGVkLXRva2Vu
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:25Z"
  name: edited
  namespace: release-v0-6-0-inplace
  uid: uid(secret/edited)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:17Z"
  name: exclusive
  namespace: release-v0-6-0-inplace
  uid: uid(secret/exclusive)
type: Opaque
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: N2QxNmI0Y2EtZTA1Yy00OGY4LWFlOGUtOWJlYjFjN2RjYjQ3
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:18Z"
  name: exclusive-connection
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exclusive
    uid: uid(subscription/exclusive)
  uid: uid(secret/exclusive-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhwaXJlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:21Z"
  name: expired
  namespace: release-v0-6-0-inplace
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:16:48Z"
  name: gateway
  namespace: release-v0-6-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZjdiYWM1OGUtZjBmYS00MjcwLWJkYzUtMThiMmMyYjUzMTE0
  token: S09LNjZETUoyUklWMzdKVVVXTjdES1lKVFBSVENIQkVCTUU2RjJQUEFKS1NUUU01V0pQVw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:20.676153361Z"
  creationTimestamp: "2026-12-31T02:17:20Z"
  name: generated-connection
  namespace: release-v0-6-0-inplace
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
  tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJKRENCMTZBREFnRUNBZ0VDTUFVR0F5dGxjREFUTVJFd0R3WURWUVFERXdobllYUmxkMkY1Y3pBZ0Z3MHcKTURBeE1ERXdNREF3TURCYUdBOHlNVEF3TURFd01UQXdNREF3TUZvd0Z6RVZNQk1HQTFVRUF4TU1kR2hsTFdsawpaVzUwYVhSNU1Db3dCUVlESzJWd0F5RUFURStJektlcHg5VEdNS0o5MFVqODFGVDVvbkRWbkNIekkvdVdWVnRDCmVoU2pTakJJTUE0R0ExVWREd0VCL3dRRUF3SUhnREFkQmdOVkhTVUVGakFVQmdnckJnRUZCUWNEQWdZSUt3WUIKQlFVSEF3RXdGd1lEVlIwUkJCQXdEb0lNZEdobExXbGtaVzUwYVhSNU1BVUdBeXRsY0FOQkFPMktsWnZ6bjJzOQoySGNvWWhMNG1QblIraDUrNlZHMk9jM2tYb1V1QWtBbFM5S1lrRjNqYXBubkQ0UWR0R2pheFhwMUZZMlVDdEdpCnRXeW9oODk2VGdZPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
  tls.key: LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1DNENBUUF3QlFZREsyVndCQ0lFSUhNR1ZVY3NGdlhjZnVoVk10dHBLUjhFNHRaMUxaN0J5dm41NXR5UERWUDQKLS0tLS1FTkQgUFJJVkFURSBLRVktLS0tLQo=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:11Z"
  name: identity
  namespace: release-v0-6-0-inplace
  uid: uid(secret/identity)
type: kubernetes.io/tls
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  name: imported
  namespace: release-v0-6-0-inplace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  apiKey: NkhFUEpHSVgySDVYNlFDV0dINVJTWjZYSFU0U0lNU0VOVFdKNVdVWU03WVIySU9SVlZYVg==
  header: WC1DYWxsZXI=
  name: a2V5LW9mLWFnZW50
  parentId: cGxhbm5lcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:10Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:10Z"
  creationTimestamp: "2026-12-31T02:17:10Z"
  name: key-of-agent
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-agent
    uid: uid(apikey/key-of-agent)
  uid: uid(secret/key-of-agent)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: M01PTUQ3R0ZYSUdMUzdEVTQzT1FMUFRBT0k1SVhUUFMyS1g3TUJUVTczUUNGWlJNMkpNVw==
  header: WC1BUEktS2V5
  name: a2V5LW9mLWNoYXQ=
  parentId: dmVuZG9y
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:02Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:02Z"
  creationTimestamp: "2026-12-31T02:17:02Z"
  name: key-of-chat
  namespace: release-v0-6-0-inplace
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
  apiKey: N05OUDNINkxOVUs1Qlg2Szc2RVZMQ0c1QUZDUkRBN0s1UFhEUUtSWVlJNjNKV01YQUtKVA==
  header: WC1DYWxsZXI=
  name: a2V5LW9mLWdyYXBocWw=
  parentId: Y291bnRyaWVz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:11Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:11Z"
  creationTimestamp: "2026-12-31T02:17:11Z"
  name: key-of-graphql
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-graphql
    uid: uid(apikey/key-of-graphql)
  uid: uid(secret/key-of-graphql)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: UFdDV0wzWFhXV0hFWU9YWjIyRUFZV0pCVENXRlJOTk1VRFpITFRGWTZNTVczVjVYVUROMg==
  header: WC1BUEktS2V5
  name: a2V5LW9mLXRlYW0=
  parentId: Y2hhdA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:05Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:05Z"
  creationTimestamp: "2026-12-31T02:17:05Z"
  name: key-of-team
  namespace: release-v0-6-0-inplace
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
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: NDIwZjVlNTktZjYwMS00ZjAyLTgzZWYtOTE2YzhiZTI1MGI5
  token: SElYSFJTQ0dXQUFZRTNIVVk3Q1FBMjRUN1dZSDYyU0tQSkYyWUI2N0pYSU1HV1lPVURBTQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:19.165168201Z"
  creationTimestamp: "2026-12-31T02:17:18Z"
  name: leaked-connection
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(secret/leaked-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: NUoyT08zRVhISlpPU05YWkRLWk03RzNDNzQyQTVQVDdBUFVUM1NTVERRUzVUN0lZM1dJTw==
  header: WC1BUEktS2V5
  name: bGVha2VkLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:18Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:19Z"
  creationTimestamp: "2026-12-31T02:17:18Z"
  name: leaked-key
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(secret/leaked-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2Ytb2JzZXJ2ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:21Z"
  name: observed
  namespace: release-v0-6-0-inplace
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZDc0Njg5YzctNTEzZi00OTQ3LWI4MTAtMzFlYTU0ZDdlODQ0
  token: NUhYVENVWEI3U0tCNFRDWjNERTJHWjVQRFk1VEE2M1kyM0JWSEFOQjNPU0xVS0FZS01QWg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "908"
    gateway.apiplatform.crossplane.io/second-subscription: b16a2286-ff3a-4bc1-6e3a-890670a39a87
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:23.298752Z"
  creationTimestamp: "2026-12-31T02:17:22Z"
  name: overlap-ended-connection
  namespace: release-v0-6-0-inplace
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
  apiKey: QVM3WjNDRlBRR0g3QTZMMkw0WDNXSVAzVzc1VjdIS1FRRkZPNFdIQjdIS1hCWkRKVEhXRw==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcC1lbmRlZC1rZXktcjBkNzk2NWRk
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:07Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2026-12-31T02:17:08.012883936Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:07Z"
  creationTimestamp: "2026-12-31T02:17:07Z"
  name: overlap-ended-key
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlap-ended-key
    uid: uid(apikey/overlap-ended-key)
  uid: uid(secret/overlap-ended-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: YXBp
  previousToken: SzdGTzY1S0tGWTYyNUYzNEJWQ1dOVUdWNEhEVzNJWkpEUVJJNEw1TTMzT1dGUk40WUpTSA==
  subscriptionId: MzEzZDk0YmYtMjVkNS00YjQ1LWJhMzgtNWMzMjlmY2Y3ODk1
  token: WDI3VUQ2RUlGTE1WSDQzTDdKMlVEVjJDMzRZU1VIWDZOVE9LUFNSVDdMTTJORkJKVExDTA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "884"
    gateway.apiplatform.crossplane.io/second-subscription: 0ae7455d-0ebe-8038-4962-964d40996180
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:22.309052Z"
  creationTimestamp: "2026-12-31T02:17:22Z"
  name: overlapping-connection
  namespace: release-v0-6-0-inplace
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
  apiKey: TExKU083N1JBWkhNVVhCM01TSDVFMlhJQlNFSUxDWkUzVUZCUzZUQTNXWElNQUxGN0c1WQ==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcHBpbmcta2V5LXJlYjIwMWY1Ng==
  parentId: d2l0aC1rZXlz
  previousApiKey: S0JJQzQ0QUlGTjVDWE5MU0RJRFNSVFFNSzREVU1CWUhRSFZYRDZLT1FCTVhRNUpBQllTNQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:06Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2026-12-31T02:17:07.008764603Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:06Z"
  creationTimestamp: "2026-12-31T02:17:06Z"
  name: overlapping-key
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlapping-key
    uid: uid(apikey/overlapping-key)
  uid: uid(secret/overlapping-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: dGhlLXZhbHVlLW9mLWEta2V5LXRoYXQtaXRzLW93bmVyLWhhcy1jaG9zZW4=
  header: WC1BUEktS2V5
  name: b3duLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:05Z"
  creationTimestamp: "2026-12-31T02:17:05Z"
  name: own-key
  namespace: release-v0-6-0-inplace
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
  creationTimestamp: "2026-12-31T02:17:05Z"
  name: own-key-value
  namespace: release-v0-6-0-inplace
  uid: uid(secret/own-key-value)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcGxhbi1jaGFuZ2Vk
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:25Z"
  name: plan-changed
  namespace: release-v0-6-0-inplace
  uid: uid(secret/plan-changed)
type: Opaque
---
apiVersion: v1
data:
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:30Z"
  name: replacing
  namespace: release-v0-6-0-inplace
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: Yjc1YTJhZjktOTMxNy00YTc0LWI2MzgtNTBjZmJiNTRkNDhk
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:30Z"
  name: replacing-connection
  namespace: release-v0-6-0-inplace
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
  creationTimestamp: "2026-12-31T02:17:21Z"
  name: revoked
  namespace: release-v0-6-0-inplace
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: M2QxMGUzYmEtMWY4NS00NjQ1LWJhNjYtMzIyMzY5MmE1N2Rm
  token: QVpPR1hCQzVKWjNKWEFMTlo1VlA0Wk9ZQU5FVUJHQllNSEVZRkJHM0pTR0ZETTc0S0hYTw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:26.12964441Z"
  creationTimestamp: "2026-12-31T02:17:25Z"
  name: rotated-connection
  namespace: release-v0-6-0-inplace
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
  apiKey: TU1FTUZVS1U2TllOUFpJWUlWWFpDMk5KTVI2WElTTkZCSFpXUUJQSTJSUkFXTkdWTDJLNg==
  header: WC1BUEktS2V5
  name: cm90YXRlZC1rZXk=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:05Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:05Z"
  creationTimestamp: "2026-12-31T02:17:05Z"
  name: rotated-key
  namespace: release-v0-6-0-inplace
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
  subscriptionId: MTg2YjQ5OTItN2I2ZS00YzgyLWE0Y2MtZTQ2ZGEwNWZlOWFl
  token: SVhQTlhMVUVNT09DSjUyNFFLSUdZTEsyU0tNM1RIUE9YQlhBTFZESlVFVERGSjVLN1JMSA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:21.532178174Z"
  creationTimestamp: "2026-12-31T02:17:21Z"
  name: scheduled-connection
  namespace: release-v0-6-0-inplace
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
  apiKey: WFZPTDNXU1hHU0pMTUlUT0hXREtPTlM3V0VQUEJYSkg3NVhORVBIV1VTQk02NlFCWFFLUQ==
  header: WC1BUEktS2V5
  name: c3VzcGVuZGVkLWtleS1yM2MwMWU3NjM=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:08Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2026-12-31T02:17:09.00761111Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:08Z"
  creationTimestamp: "2026-12-31T02:17:08Z"
  name: suspended-key
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-key
    uid: uid(apikey/suspended-key)
  uid: uid(secret/suspended-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:16:59Z"
  name: vendor
  namespace: release-v0-6-0-inplace
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlap-ended-key)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlap-ended-key
    uid: uid(apikey/overlap-ended-key)
  uid: uid(providerconfigusage/035c956d-06d7-4904-9070-7924cac39fb8)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: overlap-ended-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(graphqlapi/countries)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: GraphQLApi
    name: countries
    uid: uid(graphqlapi/countries)
  uid: uid(providerconfigusage/078eeb56-f05f-43c1-ba47-8bbde389dde7)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: GraphQLApi
  name: countries
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:16:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/0969804c-fa90-42b3-a8e7-137ba8e1f689)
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
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/adopted)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: adopted
    uid: uid(subscriptionplan/adopted)
  uid: uid(providerconfigusage/1558599d-dc9b-45a8-a7e6-580fe03001a7)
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
  creationTimestamp: "2026-12-31T02:16:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(managedsecret/shared)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ManagedSecret
    name: shared
    uid: uid(managedsecret/shared)
  uid: uid(providerconfigusage/15f62b4a-29fd-44fe-ab1b-8d55fb91c248)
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
  creationTimestamp: "2026-12-31T02:16:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/16dae429-d2ac-4430-948a-620de34e40e0)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/scheduled)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: scheduled
    uid: uid(subscription/scheduled)
  uid: uid(providerconfigusage/186b4992-7b6e-4c82-a4cc-e46da05fe9ae)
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
  creationTimestamp: "2026-12-31T02:17:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/undeployed-api)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: undeployed-api
    uid: uid(restapi/undeployed-api)
  uid: uid(providerconfigusage/1af4ac00-2ff0-4054-81e2-f9e06179f491)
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
  creationTimestamp: "2026-12-31T02:17:19Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/1d8d96f6-6d2f-4b50-9b1d-3282ea2bd33a)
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
  creationTimestamp: "2026-12-31T02:17:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlapping)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlapping
    uid: uid(subscription/overlapping)
  uid: uid(providerconfigusage/313d94bf-25d5-4b45-ba38-5c329fcf7895)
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
  creationTimestamp: "2026-12-31T02:17:08Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-key)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-key
    uid: uid(apikey/suspended-key)
  uid: uid(providerconfigusage/369c8d58-93d5-4c1b-99ab-2bb5a91016c6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: suspended-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/39fee90e-6e45-4cb3-8086-47fe6d805572)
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
  creationTimestamp: "2026-12-31T02:17:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/3aa83286-3f7b-4258-8cc7-50b96e8b9624)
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
  creationTimestamp: "2026-12-31T02:17:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlapping-key)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlapping-key
    uid: uid(apikey/overlapping-key)
  uid: uid(providerconfigusage/3c252ad4-2d35-41d1-8317-a2babc54827b)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: overlapping-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/rotated)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: rotated
    uid: uid(subscription/rotated)
  uid: uid(providerconfigusage/3d10e3ba-1f85-4645-ba66-3223692a57df)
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
  creationTimestamp: "2026-12-31T02:17:18Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/leaked)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(providerconfigusage/420f5e59-f601-4f02-83ef-916c8be250b9)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: leaked
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:16:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/4ffa7bff-b58e-420e-8722-6288c5703cb6)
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
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/offset)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: offset
    uid: uid(subscriptionplan/offset)
  uid: uid(providerconfigusage/545a86a9-2999-4fd8-8135-6bf21eebf20b)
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
  creationTimestamp: "2026-12-31T02:17:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/5a274d77-d0d3-4efb-8710-2bb131efc0b1)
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
  creationTimestamp: "2026-12-31T02:17:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(agent/planner)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Agent
    name: planner
    uid: uid(agent/planner)
  uid: uid(providerconfigusage/5a781d91-c362-4d02-b855-a84e14e8e367)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Agent
  name: planner
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/identity)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: identity
    uid: uid(certificate/identity)
  uid: uid(providerconfigusage/64288cfb-528a-4907-bc07-20be7c55a012)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: identity
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(graphqlapi/former-countries)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: GraphQLApi
    name: former-countries
    uid: uid(graphqlapi/former-countries)
  uid: uid(providerconfigusage/645ff778-1d64-4d64-8557-02526795f902)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: GraphQLApi
  name: former-countries
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/callers)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: callers
    uid: uid(certificate/callers)
  uid: uid(providerconfigusage/669adf10-1a33-4332-924f-e5773cc13380)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: callers
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/6a712658-8b1d-4402-9a6a-70606e0c3ce3)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/6c5d29c1-5fdd-4467-a4cf-0a70e5f7fb24)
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
  creationTimestamp: "2026-12-31T02:17:16Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/6c94c12e-56dc-4524-b4e2-8995799aff14)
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
  creationTimestamp: "2026-12-31T02:17:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/own-key)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: own-key
    uid: uid(apikey/own-key)
  uid: uid(providerconfigusage/73c2bff3-f541-4339-977c-f651755a74b4)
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
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/7db752da-2596-4543-9610-bfa0f5204a2f)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:17Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/exclusive)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: exclusive
    uid: uid(subscriptionplan/exclusive)
  uid: uid(providerconfigusage/887b3f15-0bcc-4267-a97e-ed425dee4a0e)
providerConfigRef:
  kind: ProviderConfig
  name: exclusive
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: exclusive
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:15Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/for-partners)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: for-partners
    uid: uid(restapi/for-partners)
  uid: uid(providerconfigusage/9054cf8b-d93a-42ee-a44f-01d8c945b11f)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: for-partners
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:03Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmproxy/chat)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProxy
    name: chat
    uid: uid(llmproxy/chat)
  uid: uid(providerconfigusage/9105414c-609c-44cb-9f96-ed6342fdc746)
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
  creationTimestamp: "2026-12-31T02:17:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/edited)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: edited
    uid: uid(subscription/edited)
  uid: uid(providerconfigusage/913fd582-7ada-4acf-830d-36cddaca2ec6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: edited
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:16:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/95e19271-952a-4dae-a3b3-a039c2277f05)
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
  creationTimestamp: "2026-12-31T02:17:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/undeployed-provider)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: undeployed-provider
    uid: uid(llmprovider/undeployed-provider)
  uid: uid(providerconfigusage/96526c0b-7554-49c4-b6a5-373f75735d43)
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
  creationTimestamp: "2026-12-31T02:17:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/partners)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: partners
    uid: uid(certificate/partners)
  uid: uid(providerconfigusage/96eff7e7-4956-4d84-b7b2-f2efe7a01e5a)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: partners
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-chat)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-chat
    uid: uid(apikey/key-of-chat)
  uid: uid(providerconfigusage/9cd04bb9-abb5-4201-ab60-cabc06d4c265)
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
  creationTimestamp: "2026-12-31T02:16:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovidertemplate/template)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProviderTemplate
    name: template
    uid: uid(llmprovidertemplate/template)
  uid: uid(providerconfigusage/9e990e66-c018-41f4-8461-206042f99081)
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
  creationTimestamp: "2026-12-31T02:17:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/a2ab58d5-b152-40ba-892b-f794cb49968a)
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
  creationTimestamp: "2026-12-31T02:17:16Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/backends)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: backends
    uid: uid(certificate/backends)
  uid: uid(providerconfigusage/a7583c96-f3a9-4659-92a0-6752f00fc6e0)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: backends
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/sharing)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: sharing
    uid: uid(llmprovider/sharing)
  uid: uid(providerconfigusage/af7ad749-1ad8-422e-9690-b4dcb718fe44)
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
  creationTimestamp: "2026-12-31T02:17:01Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/vendor)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: vendor
    uid: uid(llmprovider/vendor)
  uid: uid(providerconfigusage/b6a7f912-d87f-4026-98a0-d48d37ee4b43)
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
  creationTimestamp: "2026-12-31T02:17:16Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-config-map)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-config-map
    uid: uid(certificate/from-config-map)
  uid: uid(providerconfigusage/b71f44d1-172e-48ec-830d-dc932c2c2fc9)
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
  creationTimestamp: "2026-12-31T02:17:30Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/b75a2af9-9317-4a74-b638-50cfbb54d48d)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/rotated-key)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: rotated-key
    uid: uid(apikey/rotated-key)
  uid: uid(providerconfigusage/b7b2b9a2-5925-49ac-a194-75a778edb776)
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
  creationTimestamp: "2026-12-31T02:17:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/bb746884-8b9e-48eb-99ed-20bac0a04311)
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
  creationTimestamp: "2026-12-31T02:17:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/be014f6c-1649-4ab7-aaef-c15796278696)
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
  creationTimestamp: "2026-12-31T02:17:18Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/leaked-key)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(providerconfigusage/c1683b89-ec11-4486-a91d-0b7138244952)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: leaked-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/c199918e-ff7a-44f2-9b60-6e21600f57b8)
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
  creationTimestamp: "2026-12-31T02:17:17Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exclusive)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exclusive
    uid: uid(subscription/exclusive)
  uid: uid(providerconfigusage/c3afde46-68f7-471d-b869-1006d7c4223c)
providerConfigRef:
  kind: ProviderConfig
  name: exclusive
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: exclusive
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-agent)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-agent
    uid: uid(apikey/key-of-agent)
  uid: uid(providerconfigusage/c3e32e27-895f-45c6-97f8-24284c786939)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-of-agent
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:16:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/c441f72c-5562-4cc9-ab70-1a4f4da47686)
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
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/not-late-initialized)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: not-late-initialized
    uid: uid(subscriptionplan/not-late-initialized)
  uid: uid(providerconfigusage/c447a484-802c-4ec2-bf74-b7cc40a96fb2)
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
  creationTimestamp: "2026-12-31T02:17:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(mcp/tools)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Mcp
    name: tools
    uid: uid(mcp/tools)
  uid: uid(providerconfigusage/c6d45895-accc-4bb8-908f-ffc52840e3ca)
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
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/expired)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: expired
    uid: uid(subscriptionplan/expired)
  uid: uid(providerconfigusage/c9275d7e-a40d-425c-8b86-592a390f670e)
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
  creationTimestamp: "2026-12-31T02:17:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlap-ended)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlap-ended
    uid: uid(subscription/overlap-ended)
  uid: uid(providerconfigusage/d74689c7-513f-4947-b810-31ea54d7e844)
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
  creationTimestamp: "2026-12-31T02:17:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/df2c2c48-d2cc-408c-a597-b2425921cbe8)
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
  creationTimestamp: "2026-12-31T02:17:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/e9be2b48-468a-4fd6-96d0-542bc5e11437)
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
  creationTimestamp: "2026-12-31T02:17:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/mutual-tls)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: mutual-tls
    uid: uid(restapi/mutual-tls)
  uid: uid(providerconfigusage/eaece7e8-1a16-4e8f-a8d4-1507fd1aa464)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: mutual-tls
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/plan-changed)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: plan-changed
    uid: uid(subscription/plan-changed)
  uid: uid(providerconfigusage/eda71295-e086-4824-893d-11d16c2e0ab3)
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
  creationTimestamp: "2026-12-31T02:17:16Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-secret)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-secret
    uid: uid(certificate/from-secret)
  uid: uid(providerconfigusage/ef1cfbd3-4302-4d71-8453-23c9addcbf00)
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
  creationTimestamp: "2026-12-31T02:17:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-graphql)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-graphql
    uid: uid(apikey/key-of-graphql)
  uid: uid(providerconfigusage/f39941c2-3784-4f6a-962d-61db971a36c3)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-of-graphql
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/generated)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(providerconfigusage/f7bac58e-f0fa-4270-bdc5-18b2c2b53114)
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
  creationTimestamp: "2026-12-31T02:17:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-team)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-team
    uid: uid(apikey/key-of-team)
  uid: uid(providerconfigusage/f91c2c28-b43e-4121-9bed-659176b99aea)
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
  creationTimestamp: "2026-12-31T02:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-6-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/fc08e588-839c-48b3-b378-c780f691d3f7)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: bronze
