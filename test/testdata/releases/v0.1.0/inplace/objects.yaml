---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: gateway
  namespace: the-namespace
  uid: uid(providerconfig/gateway)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  timeout: 2s
status:
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-26T04:13:59Z"
  users: 21
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: the-namespace
  name: the-namespace
  uid: uid(clusterproviderconfig/contract-5zcx8)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: the-namespace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
status:
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-26T04:13:59Z"
  users: 3
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T04:13:59Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:13:59Z"
    crossplane.io/external-name: e9e6e3c5-a012-465b-89f6-832d13b66712
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e9e6e3c5-a012-465b-89f6-832d13b66712","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Adopted","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.177156Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: e9e6e3c5-a012-465b-89f6-832d13b66712
    origin: Adopted
    planName: Adopted
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    message: the plan has a throttle limit that is not in the spec and that the gateway
      cannot clear; the plan has an expiry time that is not in the spec and that the
      gateway cannot clear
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
    crossplane.io/external-name: 6a527aca-92ee-4baa-a833-fa264a75b7ab
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"6a527aca-92ee-4baa-a833-fa264a75b7ab","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.176854Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 6a527aca-92ee-4baa-a833-fa264a75b7ab
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:13:59Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:13:59Z"
    crossplane.io/external-name: 43af35d3-4ca3-4ea4-a060-14474aa2264a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"43af35d3-4ca3-4ea4-a060-14474aa2264a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"expired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.684720Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2020-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: 43af35d3-4ca3-4ea4-a060-14474aa2264a
    origin: Created
    planName: expired
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:13:59Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:13:59Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:13:59Z"
    crossplane.io/external-name: fc2754cb-3736-430e-a38b-166cb61efabd
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"fc2754cb-3736-430e-a38b-166cb61efabd","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.731244Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: fc2754cb-3736-430e-a38b-166cb61efabd
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:13:59Z"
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
    crossplane.io/external-name: 3ca5da3a-1b4f-4d36-89cc-1f16b8dcb585
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3ca5da3a-1b4f-4d36-89cc-1f16b8dcb585","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Retired","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: not-late-initialized
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.177012Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 3ca5da3a-1b4f-4d36-89cc-1f16b8dcb585
    origin: Imported
    planName: Retired
    status: INACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    message: the plan has a throttle limit that is not in the spec and that the gateway
      cannot clear; the plan has an expiry time that is not in the spec and that the
      gateway cannot clear
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.177255Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 6f62ea2b-f06f-4c68-af3f-d084748082d5
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    message: the plan has a throttle limit that is not in the spec and that the gateway
      cannot clear; the plan has an expiry time that is not in the spec and that the
      gateway cannot clear
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T04:13:59Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:13:59Z"
    crossplane.io/external-name: 4ba4abba-6997-40c7-8b80-2ab1e87762ec
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"4ba4abba-6997-40c7-8b80-2ab1e87762ec","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"offset","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: offset
  namespace: the-namespace
  uid: uid(subscriptionplan/offset)
spec:
  adoptionPolicy: Never
  forProvider:
    expiryTime: "2099-12-31T18:29:59Z"
    planName: offset
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.732481Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-12-31T18:29:59Z"
    gatewayId: the-gateway
    id: 4ba4abba-6997-40c7-8b80-2ab1e87762ec
    origin: Created
    planName: offset
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T04:13:59Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:13:59Z"
    crossplane.io/external-name: a5e7391d-d46d-4b0c-b73f-f9ee115d4d91
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a5e7391d-d46d-4b0c-b73f-f9ee115d4d91","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: the-namespace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: the-namespace
status:
  atProvider:
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.646329Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: a5e7391d-d46d-4b0c-b73f-f9ee115d4d91
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-26T04:13:59Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:13:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:13:59Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:00Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:00Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:14:00Z"
    creationStamp: "2026-12-26T04:14:00.142209Z"
    deployedAt: "2026-12-26T04:14:00Z"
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
    updatedAt: "2026-12-26T04:14:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:00Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:00Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:00Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.949952Z"
    deployedAt: "2026-12-26T04:14:00Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: imported-handle
    origin: Imported
    state: deployed
    updatedAt: "2026-12-26T04:14:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:00Z"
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
  creationTimestamp: "2026-12-26T04:14:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.950345Z"
    deployedAt: "2026-12-26T04:13:59Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: observed
    origin: Imported
    state: deployed
    updatedAt: "2026-12-26T04:13:59Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T04:14:00Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:00Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:13:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: the-namespace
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
    name: the-namespace
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2026-12-26T04:14:00Z"
    creationStamp: "2026-12-26T04:14:00.218236Z"
    deployedAt: "2026-12-26T04:14:00Z"
    displayName: Reading List
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: reading-list-v1
    origin: Created
    state: deployed
    subscriptionPlans:
    - Community
    - Gold
    updatedAt: "2026-12-26T04:14:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:00Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:00Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:00Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-26T04:14:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: the-namespace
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
    createdAt: "2026-12-26T04:13:59Z"
    creationStamp: "2026-12-26T04:13:59.950158Z"
    deployedAt: "2026-12-26T04:14:00Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    updatedAt: "2026-12-26T04:14:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:00Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:01Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:01Z"
    crossplane.io/external-name: 3e5a41fb-abfa-448e-a28b-a97c78789804
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3e5a41fb-abfa-448e-a28b-a97c78789804","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-adopted"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/adopted)","uid":"uid(secret/adopted)"}'
  creationTimestamp: "2026-12-26T04:14:01Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: the-namespace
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
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2026-12-26T04:14:01Z"
    creationStamp: "2026-12-26T04:14:01.666576Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 3e5a41fb-abfa-448e-a28b-a97c78789804
    origin: Adopted
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    updatedAt: "2026-12-26T04:14:01.805000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:01Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:01Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:01Z"
    crossplane.io/external-name: uid(subscription/by-name)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-name)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-name)","uid":"uid(secret/by-name)"}'
  creationTimestamp: "2026-12-26T04:14:01Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: the-namespace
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
  writeConnectionSecretToRef:
    name: by-name-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-by-name
    createdAt: "2026-12-26T04:14:01Z"
    creationStamp: "2026-12-26T04:14:01.280697Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-name)
    gatewayId: the-gateway
    id: uid(subscription/by-name)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 6a527aca-92ee-4baa-a833-fa264a75b7ab
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2026-12-26T04:14:01.280000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:01Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:00Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:00Z"
    crossplane.io/external-name: uid(subscription/by-reference)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-reference)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-reference)","uid":"uid(secret/by-reference)"}'
  creationTimestamp: "2026-12-26T04:14:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: the-namespace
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
    name: the-namespace
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-by-reference
    createdAt: "2026-12-26T04:14:00Z"
    creationStamp: "2026-12-26T04:14:00.832167Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-reference)
    gatewayId: the-gateway
    id: uid(subscription/by-reference)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: fc2754cb-3736-430e-a38b-166cb61efabd
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2026-12-26T04:14:00.832000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:00Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:01Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:01Z"
    crossplane.io/external-name: uid(subscription/by-selector)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-selector)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-selector)","uid":"uid(secret/by-selector)"}'
  creationTimestamp: "2026-12-26T04:14:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: the-namespace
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
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-by-selector
    createdAt: "2026-12-26T04:14:01Z"
    creationStamp: "2026-12-26T04:14:01.052231Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-selector)
    gatewayId: the-gateway
    id: uid(subscription/by-selector)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: fc2754cb-3736-430e-a38b-166cb61efabd
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2026-12-26T04:14:01.052000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:01Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:00Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:00Z"
    crossplane.io/external-name: chosen-id
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chosen-id","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-value)","uid":"uid(secret/by-value)"}'
  creationTimestamp: "2026-12-26T04:14:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: the-namespace
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: 6a527aca-92ee-4baa-a833-fa264a75b7ab
    subscriptionTokenSecretRef:
      name: by-value
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2026-12-26T04:14:00Z"
    creationStamp: "2026-12-26T04:14:00.579968Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: chosen-id
    gatewayId: the-gateway
    id: chosen-id
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 6a527aca-92ee-4baa-a833-fa264a75b7ab
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2026-12-26T04:14:00.579000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:00Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:00Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:02Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:02Z"
    crossplane.io/external-name: uid(subscription/edited)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/edited)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-edited"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"406","uid":"uid(secret/edited)"}'
  creationTimestamp: "2026-12-26T04:14:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: edited
  namespace: the-namespace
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
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-edited
    createdAt: "2026-12-26T04:14:02Z"
    creationStamp: "2026-12-26T04:14:02.902049Z"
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
    updatedAt: "2026-12-26T04:14:03.188000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:03Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:02Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:01Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:01Z"
    crossplane.io/external-name: uid(subscription/generated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/generated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"363","uid":"uid(secret/generated-connection)"}'
  creationTimestamp: "2026-12-26T04:14:01Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: generated
  namespace: the-namespace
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
  writeConnectionSecretToRef:
    name: generated-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-generated
    createdAt: "2026-12-26T04:14:01Z"
    creationStamp: "2026-12-26T04:14:01.527287Z"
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
    updatedAt: "2026-12-26T04:14:01.527000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:01Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:01Z"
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
    crossplane.io/external-name: 3eced32d-4cba-4fd8-87a9-c68beaeb757f
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3eced32d-4cba-4fd8-87a9-c68beaeb757f","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-26T04:14:01Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: the-namespace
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
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-26T04:14:01Z"
    creationStamp: "2026-12-26T04:14:01.928853Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 3eced32d-4cba-4fd8-87a9-c68beaeb757f
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    updatedAt: "2026-12-26T04:14:02.068000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:02Z"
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
    crossplane.io/external-name: 48e9c553-7ce7-4325-8b88-4c2cf3a58f6d
  creationTimestamp: "2026-12-26T04:14:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: the-namespace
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
status:
  atProvider:
    apiId: observed
    apiInternalId: afedf8d1-bb04-47f8-9afe-c2911e4b9f39
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-26T04:14:02Z"
    creationStamp: "2026-12-26T04:14:02.118128Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 48e9c553-7ce7-4325-8b88-4c2cf3a58f6d
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-26T04:14:02.118000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-26T04:14:02Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:02Z"
    crossplane.io/external-name: uid(subscription/revoked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/revoked)","uid":"uid(secret/revoked)"}'
  creationTimestamp: "2026-12-26T04:14:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: the-namespace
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
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-revoked
    createdAt: "2026-12-26T04:14:02Z"
    creationStamp: "2026-12-26T04:14:02.352626Z"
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
    updatedAt: "2026-12-26T04:14:02.493000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:02Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:02Z"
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
    crossplane.io/external-create-pending: "2026-12-26T04:14:03Z"
    crossplane.io/external-create-succeeded: "2026-12-26T04:14:03Z"
    crossplane.io/external-name: uid(subscription/rotated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/rotated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"26b3a238-0698-4f79-b49f-004e887dceab","fields":{"apiId":"api","applicationId":"app-rotated"}}'
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"421","uid":"uid(secret/rotated-connection)"}'
  creationTimestamp: "2026-12-26T04:14:03Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated
  namespace: the-namespace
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
  writeConnectionSecretToRef:
    name: rotated-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 26b3a238-0698-4f79-b49f-004e887dceab
    applicationId: app-rotated
    createdAt: "2026-12-26T04:14:03Z"
    creationStamp: "2026-12-26T04:14:03.473735Z"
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
    updatedAt: "2026-12-26T04:14:03.715000Z"
  conditions:
  - lastTransitionTime: "2026-12-26T04:14:03Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T04:14:03Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-26T04:14:03Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-26T04:14:03Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: rotated-connection
  deployed: true
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:01Z"
  name: adopted
  namespace: the-namespace
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:01Z"
  name: by-name
  namespace: the-namespace
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NTVjYTViYmMtYzFlNi00MzkzLThlYmItZDJkMWVmNjI1MjY2
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:01Z"
  name: by-name-connection
  namespace: the-namespace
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
  creationTimestamp: "2026-12-26T04:14:00Z"
  name: by-reference
  namespace: the-namespace
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:00Z"
  name: by-selector
  namespace: the-namespace
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:00Z"
  name: by-value
  namespace: the-namespace
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  token: ZWRpdGVkLXRva2Vu
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:02Z"
  name: edited
  namespace: the-namespace
  uid: uid(secret/edited)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:13:57Z"
  name: gateway
  namespace: the-namespace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ODUwZDRmOTgtZTEyZS00NzI5LWE5MDYtNWE2ZTNhYTg2YzQy
  token: U1lCTlhTWDNBWFQ3RzVKSUpNWUFGU043MlVPVVdUTEhTUVgzSUFNUEpMM1dBRTZTUUNQVA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:01Z"
  name: generated-connection
  namespace: the-namespace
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
  creationTimestamp: "2026-12-26T04:14:01Z"
  name: imported
  namespace: the-namespace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2Ytb2JzZXJ2ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:02Z"
  name: observed
  namespace: the-namespace
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:02Z"
  name: revoked
  namespace: the-namespace
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: Mzg1OWVlZjMtNTA4My00OGJlLWI2M2UtMTRlMDU1ZjhjMzkx
  token: S0Q1M09ZV0EzVVlJTUI3RU9VMjJJQ0xSN00zTUhEWFhWTFBZVkI2VTRDS0lVM0tZWDQ1Wg==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:14:03Z"
  name: rotated-connection
  namespace: the-namespace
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
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T04:14:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/0a187fa8-92b1-41cb-ab8a-7b8ab22c9f8e)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: the-namespace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/2e1f86b3-cc44-45e1-9483-d0e9f81b9254)
providerConfigRef:
  kind: ClusterProviderConfig
  name: the-namespace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T04:14:03Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/rotated)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: rotated
    uid: uid(subscription/rotated)
  uid: uid(providerconfigusage/3859eef3-5083-48be-b63e-14e055f8c391)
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
  creationTimestamp: "2026-12-26T04:14:01Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/3ff45b50-c048-4fd9-bec7-ab146abdbcb0)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/42fefd83-400a-4939-813c-b984fc8e3798)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/4d6e55e5-f951-4a37-8e02-aea094d59135)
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
  creationTimestamp: "2026-12-26T04:14:01Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/55ca5bbc-c1e6-4393-8ebb-d2d1ef625266)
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
  creationTimestamp: "2026-12-26T04:14:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/6e3b4c52-1675-440e-a8e9-e18f3cef014b)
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
  creationTimestamp: "2026-12-26T04:14:01Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/727183ee-4ec0-4c7c-8ffc-212fe7f0d5f8)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/offset)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: offset
    uid: uid(subscriptionplan/offset)
  uid: uid(providerconfigusage/801479be-9822-4473-9c13-cb0604f538fb)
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
  creationTimestamp: "2026-12-26T04:14:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/edited)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: edited
    uid: uid(subscription/edited)
  uid: uid(providerconfigusage/81635f15-c40e-4c1e-a286-ef0c7b5c7a31)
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
  creationTimestamp: "2026-12-26T04:14:01Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/generated)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(providerconfigusage/850d4f98-e12e-4729-a906-5a6e3aa86c42)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/expired)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: expired
    uid: uid(subscriptionplan/expired)
  uid: uid(providerconfigusage/86c480af-8970-41b2-b6f4-070c87cdea48)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/995cc2da-11bc-46d4-b251-8344b4a7d12b)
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
  creationTimestamp: "2026-12-26T04:14:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/9ae8a7c0-30a8-411a-8fea-4cdc6fe62d36)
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
  creationTimestamp: "2026-12-26T04:14:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/b3187bd5-b65c-4d1e-9585-75febcba3821)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/adopted)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: adopted
    uid: uid(subscriptionplan/adopted)
  uid: uid(providerconfigusage/bd8ba0fe-5409-43a2-8a91-e50dc560a0a3)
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
  creationTimestamp: "2026-12-26T04:14:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/c2d3f28d-70f4-463b-80cf-254f3fcac83c)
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
  creationTimestamp: "2026-12-26T04:14:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/c3a6adb1-5ba3-4e77-b01b-a08d421b9044)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: the-namespace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/c6477e3f-1cc2-40cf-8e60-edda249a1d18)
providerConfigRef:
  kind: ClusterProviderConfig
  name: the-namespace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-26T04:14:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/c9f9455a-18d7-49b6-9796-b3f1dd33cdc1)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/not-late-initialized)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: not-late-initialized
    uid: uid(subscriptionplan/not-late-initialized)
  uid: uid(providerconfigusage/e583ca69-8daf-4327-8bb3-ae407800151c)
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
  creationTimestamp: "2026-12-26T04:13:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/ed8f5c81-f17a-4dab-9767-2d6e81c200a4)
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
  creationTimestamp: "2026-12-26T04:14:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: the-namespace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/f3beb25a-3ff1-4a3a-bfcc-cf0326c39c5a)
providerConfigRef:
  kind: ClusterProviderConfig
  name: the-namespace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
