---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:26:05Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-14-0-legacy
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
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-06T07:26:06Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:25:27Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-14-0-legacy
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
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-06T07:25:35Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 65
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-06T07:26:12Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-14-0-legacy
  uid: uid(providerconfig/moved)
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
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:26:14Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-06T07:26:13Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:25:35Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-14-0-legacy
  name: release-v0-14-0-legacy
  uid: uid(clusterproviderconfig/release-v0-14-0-legacy)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-14-0-legacy
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-06T07:25:35Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 3ff03bf3-b6cf-4bd6-a895-98c1184b93b2
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3ff03bf3-b6cf-4bd6-a895-98c1184b93b2","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2027-01-06T07:25:35Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:35Z"
    creationStamp: "2027-01-06T07:25:35.462504Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 3ff03bf3-b6cf-4bd6-a895-98c1184b93b2
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-06T07:25:35Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:36Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:06Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:06Z"
    crossplane.io/external-name: b3483f12-6071-45e4-81f8-1fbc2a89a063
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b3483f12-6071-45e4-81f8-1fbc2a89a063","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Exclusive","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:26:05Z"
    creationStamp: "2027-01-06T07:26:05.903934Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: b3483f12-6071-45e4-81f8-1fbc2a89a063
    origin: Adopted
    planName: Exclusive
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-06T07:26:05Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:06Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:35Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:36Z"
    crossplane.io/external-name: bcbe6aaf-11df-43b6-87e7-3bb15f4762d3
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"bcbe6aaf-11df-43b6-87e7-3bb15f4762d3","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:35Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:36Z"
    creationStamp: "2027-01-06T07:25:36.481667Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: bcbe6aaf-11df-43b6-87e7-3bb15f4762d3
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2027-01-06T07:25:36Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:36Z"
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
  creationTimestamp: "2027-01-06T07:25:35Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:35Z"
    creationStamp: "2027-01-06T07:25:35.474599Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 55598b60-d194-4c36-8f1b-54853d61fa7b
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-06T07:25:35Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-06T07:25:35Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:36Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:35Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:36Z"
    crossplane.io/external-name: 88e1f783-13ba-4931-8f09-a6c7ea9ba68b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"88e1f783-13ba-4931-8f09-a6c7ea9ba68b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:35Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-14-0-legacy
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-14-0-legacy
status:
  atProvider:
    createdAt: "2027-01-06T07:25:36Z"
    creationStamp: "2027-01-06T07:25:36.317339Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 88e1f783-13ba-4931-8f09-a6c7ea9ba68b
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-06T07:25:36Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:36Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:37Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:38Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:38Z"
    creationStamp: "2027-01-06T07:25:38.842528Z"
    deployedAt: "2027-01-06T07:25:38Z"
    displayName: api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: api
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionPlans:
    - Bronze
    - Gold
    - Silver
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:39Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:37Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:37Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.245658Z"
    deployedAt: "2027-01-06T07:25:37Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: imported-handle
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:37Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:38Z"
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
    access.apiplatform.crossplane.io/keep-while-used: "true"
    crossplane.io/external-create-pending: "2027-01-06T07:26:20Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:20Z"
    crossplane.io/external-name: kept
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"kept","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/kept"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"kept","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:19Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: kept
  namespace: release-v0-14-0-legacy
  uid: uid(restapi/kept)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /kept
    displayName: kept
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
    context: /kept
    createdAt: "2027-01-06T07:26:20Z"
    creationStamp: "2027-01-06T07:26:20.386282Z"
    deployedAt: "2027-01-06T07:26:20Z"
    displayName: kept
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: kept
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:26:20Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:20Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:20Z"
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
    crossplane.io/external-name: observed
  creationTimestamp: "2027-01-06T07:25:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.271301Z"
    deployedAt: "2027-01-06T07:25:37Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: observed
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:37Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:38Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-06T07:25:38Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:39Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:15Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:15Z"
    crossplane.io/external-name: partly-public
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partly-public","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/partly-public"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"partly-public","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: partly-public
  namespace: release-v0-14-0-legacy
  uid: uid(restapi/partly-public)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /partly-public
    displayName: partly-public
    operations:
    - method: GET
      path: /
      policies:
      - name: subscription-validation
    - method: GET
      path: /health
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
    context: /partly-public
    createdAt: "2027-01-06T07:26:15Z"
    creationStamp: "2027-01-06T07:26:15.674288Z"
    deployedAt: "2027-01-06T07:26:15Z"
    displayName: partly-public
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: partly-public
    origin: Created
    publicOperations:
    - GET /health
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:26:15Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:16Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:15Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:16Z"
    message: 'the policy subscription-validation has no version, so an upgrade of
      the gateway can switch to a version that enforces no limits of plans; set version:
      v1'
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:24Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:24Z"
    crossplane.io/external-name: preview
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"preview","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/preview"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"preview","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/delete-credentials: "true"
  creationTimestamp: "2027-01-06T07:26:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    stage: preview
  name: preview
  namespace: release-v0-14-0-legacy
  uid: uid(restapi/preview)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /preview
    displayName: preview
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
    context: /preview
    createdAt: "2027-01-06T07:26:24Z"
    creationStamp: "2027-01-06T07:26:24.250539Z"
    deployedAt: "2027-01-06T07:26:24Z"
    displayName: preview
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: preview
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:26:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:24Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:37Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:39Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: release-v0-14-0-legacy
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
      - executionCondition: '!("authorization" in request.Headers)'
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
          value: /books/*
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
    name: release-v0-14-0-legacy
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2027-01-06T07:25:39Z"
    creationStamp: "2027-01-06T07:25:39.663104Z"
    deployedAt: "2027-01-06T07:25:39Z"
    displayName: Reading List
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*.example.com;api.example.org;sandbox.example.org'
    id: reading-list-v1
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionPlans:
    - Community
    - Gold
    subscriptionValidation: Enforced
    updatedAt: "2027-01-06T07:25:39Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:41Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:37Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:38Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.246675Z"
    deployedAt: "2027-01-06T07:25:38Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:39Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:43Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:43Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-95fcd70f4139d0b12c64-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:43Z"
    creationStamp: "2027-01-06T07:25:43.551723Z"
    deployedAt: "2027-01-06T07:25:51Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: with-keys
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:51Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:43Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:36Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:36Z"
    crossplane.io/external-name: cc3c2128-0374-48c2-869f-f4303ae9904b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"cc3c2128-0374-48c2-869f-f4303ae9904b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-adopted"}}'
    gateway.apiplatform.crossplane.io/kept-status: INACTIVE
  creationTimestamp: "2027-01-06T07:26:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-14-0-legacy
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
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2027-01-06T07:26:36Z"
    creationStamp: "2027-01-06T07:26:36.135610Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: cc3c2128-0374-48c2-869f-f4303ae9904b
    origin: Adopted
    seenToken:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:36.135610Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:37Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:37Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      INACTIVE, as it was before this Subscription took over; to let its token pass
      again, set spec.forProvider.status to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  keptStatus: INACTIVE
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:27:02Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:03Z"
    crossplane.io/external-name: 5a70d665-6c5b-4892-ae4c-352ee946fa45
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"5a70d665-6c5b-4892-ae4c-352ee946fa45","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-adopted-revoked"}}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
  creationTimestamp: "2027-01-06T07:27:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted-revoked
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/adopted-revoked)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-adopted-revoked
    subscriptionTokenSecretRef:
      name: adopted-revoked
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-adopted-revoked
    createdAt: "2027-01-06T07:27:02Z"
    creationStamp: "2027-01-06T07:27:02.156311Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 5a70d665-6c5b-4892-ae4c-352ee946fa45
    origin: Adopted
    seenToken:
      key: token
      resourceVersion: version(secret/adopted-revoked)
      uid: uid(secret/adopted-revoked)
    status: REVOKED
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:02.156311Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:03Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:03Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:03Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:03Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as it was before this Subscription took over; to let its token pass
      again, set spec.forProvider.status to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  keptStatus: REVOKED
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:27:04Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:05Z"
    crossplane.io/external-name: 3f5b1087-9171-4789-8cdc-de6767852a53
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3f5b1087-9171-4789-8cdc-de6767852a53","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-adopted-revoked-then-inactive"}}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
  creationTimestamp: "2027-01-06T07:27:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: adopted-revoked-then-inactive
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/adopted-revoked-then-inactive)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-adopted-revoked-then-inactive
    status: INACTIVE
    subscriptionTokenSecretRef:
      name: adopted-revoked-then-inactive
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-adopted-revoked-then-inactive
    createdAt: "2027-01-06T07:27:03Z"
    creationStamp: "2027-01-06T07:27:03.937717Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 3f5b1087-9171-4789-8cdc-de6767852a53
    origin: Adopted
    seenToken:
      key: token
      resourceVersion: version(secret/adopted-revoked-then-inactive)
      uid: uid(secret/adopted-revoked-then-inactive)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:06.602298Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:06Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:06Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:06Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:06Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  keptStatus: REVOKED
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:34Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:34Z"
    crossplane.io/external-name: c6318927-7d30-41e6-a4a5-c98a6ab91663
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c6318927-7d30-41e6-a4a5-c98a6ab91663","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-name)","key":"token","resourceVersion":"version(secret/by-name)"}'
  creationTimestamp: "2027-01-06T07:26:34Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: release-v0-14-0-legacy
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
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-by-name
    createdAt: "2027-01-06T07:26:34Z"
    creationStamp: "2027-01-06T07:26:34.552759Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c6318927-7d30-41e6-a4a5-c98a6ab91663
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 3ff03bf3-b6cf-4bd6-a895-98c1184b93b2
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2027-01-06T07:26:34.552759Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: by-name-connection
  deployed: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:33Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:33Z"
    crossplane.io/external-name: 0275bd66-6a6d-4fd2-921d-da708a6bfbe0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"0275bd66-6a6d-4fd2-921d-da708a6bfbe0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-reference)","key":"token","resourceVersion":"version(secret/by-reference)"}'
  creationTimestamp: "2027-01-06T07:26:32Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: release-v0-14-0-legacy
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
    name: release-v0-14-0-legacy
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-by-reference
    createdAt: "2027-01-06T07:26:33Z"
    creationStamp: "2027-01-06T07:26:33.188533Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 0275bd66-6a6d-4fd2-921d-da708a6bfbe0
    origin: Created
    status: ACTIVE
    subscriptionPlanId: bcbe6aaf-11df-43b6-87e7-3bb15f4762d3
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2027-01-06T07:26:33.188533Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:33Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:33Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:33Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:33Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:33Z"
    crossplane.io/external-name: 7d5d446f-d9bf-4f64-850a-8fb05b1ac37e
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"7d5d446f-d9bf-4f64-850a-8fb05b1ac37e","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-selector)","key":"token","resourceVersion":"version(secret/by-selector)"}'
  creationTimestamp: "2027-01-06T07:26:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: release-v0-14-0-legacy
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
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-by-selector
    createdAt: "2027-01-06T07:26:33Z"
    creationStamp: "2027-01-06T07:26:33.879854Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 7d5d446f-d9bf-4f64-850a-8fb05b1ac37e
    origin: Created
    status: ACTIVE
    subscriptionPlanId: bcbe6aaf-11df-43b6-87e7-3bb15f4762d3
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2027-01-06T07:26:33.879854Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:34Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:32Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:32Z"
    crossplane.io/external-name: bf1f991c-5576-4a25-97ba-ffe2390bd996
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"bf1f991c-5576-4a25-97ba-ffe2390bd996","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-value)","key":"token","resourceVersion":"version(secret/by-value)"}'
  creationTimestamp: "2027-01-06T07:26:32Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: 3ff03bf3-b6cf-4bd6-a895-98c1184b93b2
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
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2027-01-06T07:26:32Z"
    creationStamp: "2027-01-06T07:26:32.829797Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: bf1f991c-5576-4a25-97ba-ffe2390bd996
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 3ff03bf3-b6cf-4bd6-a895-98c1184b93b2
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2027-01-06T07:26:32.829797Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 2dbb4e29-1f08-4602-9b82-2d72d49850d9
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2dbb4e29-1f08-4602-9b82-2d72d49850d9","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bfdfcf71-f449-4cfc-b427-91a5ba3060b4","fields":{"apiId":"taken-over","applicationId":"app-exclusive"}}'
  creationTimestamp: "2027-01-06T07:26:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-14-0-legacy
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
  writeConnectionSecretToRef:
    name: exclusive-connection
status:
  atProvider:
    apiId: taken-over
    apiInternalId: bfdfcf71-f449-4cfc-b427-91a5ba3060b4
    applicationId: app-exclusive
    createdAt: "2027-01-06T07:26:05Z"
    creationStamp: "2027-01-06T07:26:05.903982Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 2dbb4e29-1f08-4602-9b82-2d72d49850d9
    origin: Adopted
    status: ACTIVE
    subscriptionPlanId: b3483f12-6071-45e4-81f8-1fbc2a89a063
    subscriptionPlanName: Exclusive
    token:
      key: token
      resourceVersion: version(secret/exclusive)
      uid: uid(secret/exclusive)
    updatedAt: "2027-01-06T07:26:05.903982Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:07Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:07Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:07Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:07Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: exclusive-connection
  deployed: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:40Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:41Z"
    crossplane.io/external-name: be5bd81d-b8b6-4d55-8513-e3bada4a9acf
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"be5bd81d-b8b6-4d55-8513-e3bada4a9acf","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2027-01-06T07:26:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-06T06:26:40Z"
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
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-expired
    createdAt: "2027-01-06T07:26:41Z"
    creationStamp: "2027-01-06T07:26:41.111716Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: be5bd81d-b8b6-4d55-8513-e3bada4a9acf
    origin: Created
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/expired)
      uid: uid(secret/expired)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:41.111716Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:41Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:41Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-06T06:26:40Z; to restore access, set a later spec.expiresAt or remove
      the field
    observedGeneration: 1
    reason: Expired
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 113feadf-0127-4e25-b67c-0a0c4b0fc17d
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"113feadf-0127-4e25-b67c-0a0c4b0fc17d","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-exported-inactive"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:26:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: exported-inactive
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/exported-inactive)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-exported-inactive
    status: INACTIVE
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: exported-inactive-connection
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-exported-inactive
    createdAt: "2027-01-06T07:26:57Z"
    creationStamp: "2027-01-06T07:26:57.524310Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 113feadf-0127-4e25-b67c-0a0c4b0fc17d
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/exported-inactive-connection)
      uid: uid(secret/exported-inactive-connection)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:57.524310Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:58Z"
    message: the token was set outside the provider; it stays valid, and this legacy
      gateway cannot replace it unless spec.replacementPolicy allows that
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:58Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:58Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:58Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: exported-inactive-connection
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:34Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:35Z"
    crossplane.io/external-name: e07b13fd-01d8-4d29-bef3-8a79f74d8ea5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e07b13fd-01d8-4d29-bef3-8a79f74d8ea5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/generated-connection)","key":"token","resourceVersion":"969"}'
  creationTimestamp: "2027-01-06T07:26:34Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: generated
  namespace: release-v0-14-0-legacy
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
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-generated
    createdAt: "2027-01-06T07:26:35Z"
    creationStamp: "2027-01-06T07:26:35.476221Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: e07b13fd-01d8-4d29-bef3-8a79f74d8ea5
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/generated-connection)
      uid: uid(secret/generated-connection)
    tokenIssuedAt: "2027-01-06T07:26:34Z"
    updatedAt: "2027-01-06T07:26:35.476221Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:35Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:35Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:35Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:35Z"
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
    crossplane.io/external-name: a629696d-3c08-4d1f-b5aa-dd7cbe1a0078
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a629696d-3c08-4d1f-b5aa-dd7cbe1a0078","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2027-01-06T07:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-14-0-legacy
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
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2027-01-06T07:26:37Z"
    creationStamp: "2027-01-06T07:26:37.515937Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: a629696d-3c08-4d1f-b5aa-dd7cbe1a0078
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:37.515937Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:38Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:38Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:38Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:38Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 538aa00a-c785-4eb7-a76b-206f807d65b0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"538aa00a-c785-4eb7-a76b-206f807d65b0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-imported-expired"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:26:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported-expired
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/imported-expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-06T06:26:58Z"
  forProvider:
    apiId: api
    applicationId: app-imported-expired
    status: INACTIVE
    subscriptionTokenSecretRef:
      name: imported-expired
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-imported-expired
    createdAt: "2027-01-06T07:26:58Z"
    creationStamp: "2027-01-06T07:26:58.776575Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 538aa00a-c785-4eb7-a76b-206f807d65b0
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported-expired)
      uid: uid(secret/imported-expired)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:58.776575Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:00Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:00Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-06T06:26:58Z; to restore access, set a later spec.expiresAt or remove
      the field
    observedGeneration: 2
    reason: Expired
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:00Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:00Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 15bd690a-1d56-4b63-a2d8-2ee5580ccbe2
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"15bd690a-1d56-4b63-a2d8-2ee5580ccbe2","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-imported-not-late-initialized"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:27:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-not-late-initialized
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/imported-not-late-initialized)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-imported-not-late-initialized
    subscriptionTokenSecretRef:
      name: imported-not-late-initialized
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
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-imported-not-late-initialized
    createdAt: "2027-01-06T07:27:00Z"
    creationStamp: "2027-01-06T07:27:00.443418Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 15bd690a-1d56-4b63-a2d8-2ee5580ccbe2
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported-not-late-initialized)
      uid: uid(secret/imported-not-late-initialized)
    status: REVOKED
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:00.443418Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:01Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:01Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 1bec997e-f648-4ff5-8426-99bd272872ac
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1bec997e-f648-4ff5-8426-99bd272872ac","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-imported-revoked"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:26:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported-revoked
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/imported-revoked)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-imported-revoked
    status: REVOKED
    subscriptionTokenSecretRef:
      name: imported-revoked
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-imported-revoked
    createdAt: "2027-01-06T07:26:55Z"
    creationStamp: "2027-01-06T07:26:55.984895Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1bec997e-f648-4ff5-8426-99bd272872ac
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported-revoked)
      uid: uid(secret/imported-revoked)
    status: REVOKED
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:55.984895Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:57Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:57Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:57Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:57Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:10Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:10Z"
    crossplane.io/external-name: 1423b896-25f1-4d62-8149-9761086b3fa9
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1423b896-25f1-4d62-8149-9761086b3fa9","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bfdfcf71-f449-4cfc-b427-91a5ba3060b4","fields":{"apiId":"taken-over","applicationId":"app-leaked"},"formerIds":["8084b39e-482a-46a6-bae1-99bbe1614bb5"]}'
    gateway.apiplatform.crossplane.io/leaked: a2932bacd2f97259b87c9fade2bb3c8f0cc56aaf269c595dba39b542e30ae000
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/leaked-connection)","key":"token","resourceVersion":"version(secret/leaked-connection)"}'
  creationTimestamp: "2027-01-06T07:26:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked
  namespace: release-v0-14-0-legacy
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
  writeConnectionSecretToRef:
    name: leaked-connection
status:
  atProvider:
    apiId: taken-over
    apiInternalId: bfdfcf71-f449-4cfc-b427-91a5ba3060b4
    applicationId: app-leaked
    createdAt: "2027-01-06T07:26:10Z"
    creationStamp: "2027-01-06T07:26:10.392311Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1423b896-25f1-4d62-8149-9761086b3fa9
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/leaked-connection)
      uid: uid(secret/leaked-connection)
    tokenIssuedAt: "2027-01-06T07:26:10Z"
    updatedAt: "2027-01-06T07:26:12.210139Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:12Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:08Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:12Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:12Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: leaked-connection
  deployed: true
  formerIds:
  - 8084b39e-482a-46a6-bae1-99bbe1614bb5
  leaks:
  - apiOpen: true
    confirmed: true
    located: true
    matched: true
    sha256: a2932bacd2f97259b87c9fade2bb3c8f0cc56aaf269c595dba39b542e30ae000
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:13Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:14Z"
    crossplane.io/external-name: 9b9e490b-4129-4df4-8a45-cd0f3cd2b57b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"9b9e490b-4129-4df4-8a45-cd0f3cd2b57b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bfdfcf71-f449-4cfc-b427-91a5ba3060b4","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true,"formerIds":["3f51133b-9a26-4a5c-8903-7efd3da01bdc"]}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-06T07:26:12Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/moved)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: taken-over
    applicationId: app-moved
    subscriptionTokenSecretRef:
      name: moved
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: moved
status:
  atProvider:
    apiId: taken-over
    apiInternalId: bfdfcf71-f449-4cfc-b427-91a5ba3060b4
    applicationId: app-moved
    createdAt: "2027-01-06T07:26:14Z"
    creationStamp: "2027-01-06T07:26:14.251300Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 9b9e490b-4129-4df4-8a45-cd0f3cd2b57b
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    updatedAt: "2027-01-06T07:26:14.251300Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:14Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:14Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  formerIds:
  - 3f51133b-9a26-4a5c-8903-7efd3da01bdc
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 68ea7c9d-a7f7-44ba-a110-638f2b10d70a
  creationTimestamp: "2027-01-06T07:26:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-14-0-legacy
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
    apiInternalId: c4a8565e-7af6-4813-8bed-9fee8576eab5
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2027-01-06T07:26:38Z"
    creationStamp: "2027-01-06T07:26:38.347684Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 68ea7c9d-a7f7-44ba-a110-638f2b10d70a
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/observed)
      uid: uid(secret/observed)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:38.347684Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:38Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-06T07:26:38Z"
    message: the subscription is INACTIVE, but calls to API "observed" still pass,
      because some or all of its operations lack the policy subscription-validation;
      add that policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:38Z"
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
    crossplane.io/external-name: f153310c-7380-49e9-b3af-c613a753724d
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"f153310c-7380-49e9-b3af-c613a753724d","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"c7ec72a5-d022-4714-98c0-a9e8e853f4fe","fields":{"apiId":"preview","applicationId":"app-before-rename"},"lateInitialized":["status"],"createdByPredecessor":true}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/before-rename-connection)","key":"token","resourceVersion":"865"}'
  creationTimestamp: "2027-01-06T07:26:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: renamed
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/renamed)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: preview
    applicationId: app-before-rename
    status: ACTIVE
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: before-rename-connection
status:
  atProvider:
    apiId: preview
    apiInternalId: c7ec72a5-d022-4714-98c0-a9e8e853f4fe
    applicationId: app-before-rename
    createdAt: "2027-01-06T07:26:25Z"
    creationStamp: "2027-01-06T07:26:25.475884Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: f153310c-7380-49e9-b3af-c613a753724d
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/before-rename-connection)
      uid: uid(secret/before-rename-connection)
    tokenIssuedAt: "2027-01-06T07:26:25Z"
    updatedAt: "2027-01-06T07:26:25.475884Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  connectionSecretName: before-rename-connection
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:27:24Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:24Z"
    crossplane.io/external-name: d3ef840f-a239-4df2-8d84-14afffe852c4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"d3ef840f-a239-4df2-8d84-14afffe852c4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"eb777c2f-41e2-436d-a9cf-c9714c914ade","phase":"Propagating","since":"2027-01-06T07:27:24.762610Z","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"1206"}'
  creationTimestamp: "2027-01-06T07:27:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-14-0-legacy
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
    name: release-v0-14-0-legacy
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-replacing
    createdAt: "2027-01-06T07:27:23Z"
    creationStamp: "2027-01-06T07:27:23.212233Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: d3ef840f-a239-4df2-8d84-14afffe852c4
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "1206"
      uid: uid(secret/replacing)
    updatedAt: "2027-01-06T07:27:23.212233Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:24Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:24Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:25Z"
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
    secondCreationStamp: "2027-01-06T07:27:24.744335Z"
    secondId: eb777c2f-41e2-436d-a9cf-c9714c914ade
    secondStatus: ACTIVE
    since: "2027-01-06T07:27:24.762610Z"
    token:
      key: token
      resourceVersion: version(secret/replacing)
      uid: uid(secret/replacing)
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:39Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:39Z"
    crossplane.io/external-name: 77acbcc6-6519-439f-9bbc-a555baac80e3
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"77acbcc6-6519-439f-9bbc-a555baac80e3","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2027-01-06T07:26:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-14-0-legacy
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
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-revoked
    createdAt: "2027-01-06T07:26:39Z"
    creationStamp: "2027-01-06T07:26:39.464367Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 77acbcc6-6519-439f-9bbc-a555baac80e3
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked)
      uid: uid(secret/revoked)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:39.971105Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:39Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:39Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:39Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:39Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-failed: "2027-01-06T07:27:10Z"
    crossplane.io/external-create-pending: "2027-01-06T07:27:11Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:12Z"
    crossplane.io/external-name: 36ef922a-945c-4a03-af86-b6c4c34db7de
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"36ef922a-945c-4a03-af86-b6c4c34db7de","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154","fields":{"apiId":"api","applicationId":"app-revoked-before-rename"}}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-before-rename)","key":"token","resourceVersion":"version(secret/revoked-before-rename)"}'
  creationTimestamp: "2027-01-06T07:27:09Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: revoked-and-renamed
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/revoked-and-renamed)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-revoked-before-rename
    subscriptionTokenSecretRef:
      name: revoked-before-rename
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: api
    apiInternalId: b5ab0bc2-512e-4635-9bd0-8f0e9a5f9154
    applicationId: app-revoked-before-rename
    createdAt: "2027-01-06T07:27:12Z"
    creationStamp: "2027-01-06T07:27:12.793144Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 36ef922a-945c-4a03-af86-b6c4c34db7de
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-before-rename)
      uid: uid(secret/revoked-before-rename)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:12.793144Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:13Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as it was before this Subscription took over; to let its token pass
      again, set spec.forProvider.status to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:13Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:13Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:13Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  deployed: true
  keptStatus: REVOKED
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-failed: "2027-01-06T07:26:15Z"
    crossplane.io/external-create-pending: "2027-01-06T07:26:16Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:16Z"
    crossplane.io/external-name: 3c73b864-577c-4045-9ae8-2a29727303cc
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3c73b864-577c-4045-9ae8-2a29727303cc","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"9f230305-9fb0-480f-9e17-08eedc2c559e","fields":{"apiId":"partly-public","applicationId":"app-revoked-beside-public"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-beside-public)","key":"token","resourceVersion":"version(secret/revoked-beside-public)"}'
  creationTimestamp: "2027-01-06T07:26:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked-beside-public
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/revoked-beside-public)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: partly-public
    applicationId: app-revoked-beside-public
    status: REVOKED
    subscriptionTokenSecretRef:
      name: revoked-beside-public
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: partly-public
    apiInternalId: 9f230305-9fb0-480f-9e17-08eedc2c559e
    applicationId: app-revoked-beside-public
    createdAt: "2027-01-06T07:26:16Z"
    creationStamp: "2027-01-06T07:26:16.528125Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 3c73b864-577c-4045-9ae8-2a29727303cc
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-beside-public)
      uid: uid(secret/revoked-beside-public)
    updatedAt: "2027-01-06T07:26:17.439715Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:17Z"
    message: 'the subscription is REVOKED, but these operations of API "partly-public"
      need no subscription: GET /health'
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:17Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:17Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:17Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  deployed: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:25Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:25Z"
    crossplane.io/external-name: 811ec3fc-a5b6-4c04-bcdd-91224e2443ce
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"811ec3fc-a5b6-4c04-bcdd-91224e2443ce","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"c7ec72a5-d022-4714-98c0-a9e8e853f4fe","fields":{"apiId":"preview","applicationId":"app-secret-renamed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/secret-renamed-connection)","key":"token","resourceVersion":"853"}'
  creationTimestamp: "2027-01-06T07:26:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: secret-renamed
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/secret-renamed)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiIdSelector:
      matchLabels:
        stage: preview
    applicationId: app-secret-renamed
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: secret-renamed-new
status:
  apiAddress: '*/preview'
  atProvider:
    apiId: preview
    apiInternalId: c7ec72a5-d022-4714-98c0-a9e8e853f4fe
    applicationId: app-secret-renamed
    createdAt: "2027-01-06T07:26:25Z"
    creationStamp: "2027-01-06T07:26:25.917828Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 811ec3fc-a5b6-4c04-bcdd-91224e2443ce
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/secret-renamed-new)
      uid: uid(secret/secret-renamed-new)
    tokenIssuedAt: "2027-01-06T07:26:25Z"
    updatedAt: "2027-01-06T07:26:25.917828Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: secret-renamed-new
  deployed: true
  formerConnectionSecrets:
  - secret-renamed-connection
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:22Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:23Z"
    crossplane.io/external-name: f6277ae6-65cd-4abe-8fb0-7c722a6aacf8
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"f6277ae6-65cd-4abe-8fb0-7c722a6aacf8","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cfcc20c2-43d1-4fb4-ab6d-8958f1632012","fields":{"apiId":"kept","applicationId":"app-token-lost"},"lateInitialized":["status"],"askedAgain":true,"tokenLostAt":"2027-01-06T07:26:22Z","formerIds":["48a8827b-a501-4c19-8e19-d63a0d4f804b"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/token-lost-connection)","key":"token","resourceVersion":"817"}'
  creationTimestamp: "2027-01-06T07:26:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: token-lost
  namespace: release-v0-14-0-legacy
  uid: uid(subscription/token-lost)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: kept
    applicationId: app-token-lost
    status: ACTIVE
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: token-lost-connection
status:
  atProvider:
    apiId: kept
    apiInternalId: cfcc20c2-43d1-4fb4-ab6d-8958f1632012
    applicationId: app-token-lost
    createdAt: "2027-01-06T07:26:23Z"
    creationStamp: "2027-01-06T07:26:23.155623Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: f6277ae6-65cd-4abe-8fb0-7c722a6aacf8
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/token-lost-connection)
      uid: uid(secret/token-lost-connection)
    tokenIssuedAt: "2027-01-06T07:26:22Z"
    updatedAt: "2027-01-06T07:26:23.155623Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:23Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:23Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:23Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:22Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: token-lost-connection
  deployed: true
  formerIds:
  - 48a8827b-a501-4c19-8e19-d63a0d4f804b
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:41Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:42Z"
    crossplane.io/external-name: template
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"template","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/template"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"template","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: template
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:42Z"
    creationStamp: "2027-01-06T07:25:42.058106Z"
    displayName: template
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    groupId: template
    id: template
    managedBy: organization
    origin: Created
    revision: c180d5b43f1bb149
    updatedAt: "2027-01-06T07:25:42Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:42Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:42Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:42Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:42Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:43Z"
    crossplane.io/external-name: shared
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"shared","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/shared"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"shared","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:42Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: shared
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:43Z"
    creationStamp: "2027-01-06T07:25:43.007717Z"
    displayName: shared
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: shared
    origin: Created
    updateStamp: "2027-01-06T07:25:51.048926Z"
    updatedAt: "2027-01-06T07:25:51Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:43Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:45Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:45Z"
    crossplane.io/external-name: tools
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"tools","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/tools"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"tools","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-0ff581c9ca155506149c-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:44Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: tools
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:45Z"
    creationStamp: "2027-01-06T07:25:45.657076Z"
    deployedAt: "2027-01-06T07:25:51Z"
    displayName: tools
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: tools
    origin: Created
    state: deployed
    updatedAt: "2027-01-06T07:25:51Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:45Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:45Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:45Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:47Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:47Z"
    crossplane.io/external-name: sharing
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"sharing","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/sharing"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"sharing","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: sharing
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:47Z"
    creationStamp: "2027-01-06T07:25:47.382594Z"
    deployedAt: "2027-01-06T07:25:51Z"
    displayName: sharing
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: sharing
    origin: Created
    revision: b16783b7cdbe3cfc
    state: deployed
    template: openai
    updatedAt: "2027-01-06T07:25:51Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:47Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:46Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:46Z"
    crossplane.io/external-name: vendor
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"vendor","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/vendor"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"vendor","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-cf470bdbc89bee42be9c-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: vendor
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:46Z"
    creationStamp: "2027-01-06T07:25:46.632061Z"
    deployedAt: "2027-01-06T07:25:51Z"
    displayName: vendor
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: vendor
    origin: Created
    revision: 529098ce8fa7aed3
    state: deployed
    template: template
    updatedAt: "2027-01-06T07:25:51Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:46Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:46Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:46Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:49Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:49Z"
    crossplane.io/external-name: chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/chat"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-e1ac70cf5889f25a27ef-2c1f08d8839bca1bb4ec
  creationTimestamp: "2027-01-06T07:25:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: chat
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:25:49Z"
    creationStamp: "2027-01-06T07:25:49.647961Z"
    deployedAt: "2027-01-06T07:25:49Z"
    displayName: chat
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: chat
    origin: Created
    provider: vendor
    state: deployed
    updatedAt: "2027-01-06T07:25:49Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:49Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:00Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:01Z"
    crossplane.io/external-name: planner
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"planner","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/planner"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"planner","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-388adf59ee6feb11f2a8-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:26:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: planner
  namespace: release-v0-14-0-legacy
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
    createdAt: "2027-01-06T07:26:01Z"
    creationStamp: "2027-01-06T07:26:01.230010Z"
    deployedAt: "2027-01-06T07:26:01Z"
    displayName: Planner
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: planner
    origin: Created
    state: deployed
    updatedAt: "2027-01-06T07:26:01Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:01Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:18Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:18Z"
    crossplane.io/external-name: early-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"early-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:18Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"early-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
  creationTimestamp: "2027-01-06T07:26:17Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: early-key
  namespace: release-v0-14-0-legacy
  uid: uid(apikey/early-key)
spec:
  forProvider:
    parent:
      id: taken-over
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-14-0-legacy
  suspended: true
  writeConnectionSecretToRef:
    name: early-key
status:
  atProvider:
    createdBy: admin
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: early-key
    issuedAt: "2027-01-06T07:26:18Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:19Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:19Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:19Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Suspended
    status: "False"
    type: Applied
  connectionSecretName: early-key
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:01Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:01Z"
    crossplane.io/external-name: key-of-agent
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-agent","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:01Z","issuer":"","parent":"Agent/planner"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-agent","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"Agent/planner"}'
  creationTimestamp: "2027-01-06T07:26:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-agent
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:26:01.808693Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-agent
    issuedAt: "2027-01-06T07:26:01Z"
    parentId: planner
    parentKind: Agent
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:02Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: key-of-agent
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:48Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:48Z"
    crossplane.io/external-name: key-of-chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:48Z","issuer":"","parent":"LlmProvider/vendor"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProvider/vendor"}'
  creationTimestamp: "2027-01-06T07:25:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-chat
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:25:48.641777Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-chat
    issuedAt: "2027-01-06T07:25:48Z"
    parentId: vendor
    parentKind: LlmProvider
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:48Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: key-of-chat
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:52Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:52Z"
    crossplane.io/external-name: key-of-team
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-team","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:52Z","issuer":"","parent":"LlmProxy/chat"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-team","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProxy/chat"}'
  creationTimestamp: "2027-01-06T07:25:51Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-team
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:25:52.498965Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-team
    issuedAt: "2027-01-06T07:25:52Z"
    parentId: chat
    parentKind: LlmProxy
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: key-of-team
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:25Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:25Z"
    crossplane.io/external-name: key-secret-renamed
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-secret-renamed","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:25Z","issuer":"","parent":"RestApi/preview"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-secret-renamed","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/preview"}'
  creationTimestamp: "2027-01-06T07:26:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: key-secret-renamed
  namespace: release-v0-14-0-legacy
  uid: uid(apikey/key-secret-renamed)
spec:
  forProvider:
    parent:
      idSelector:
        matchLabels:
          stage: preview
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-secret-renamed-new
status:
  apiAddress: '*/preview'
  atProvider:
    createdBy: admin
    creationStamp: "2027-01-06T07:26:25.983456Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-secret-renamed
    issuedAt: "2027-01-06T07:26:25Z"
    parentId: preview
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:32Z"
    message: RestApi "preview" does not ask callers for a key; add the policy api-key-auth
      to its spec
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: key-secret-renamed-new
  deployed: true
  formerConnectionSecrets:
  - key-secret-renamed
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:07Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:08Z"
    crossplane.io/external-name: leaked-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"leaked-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:09Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"leaked-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/leaked: 8acb3536364a473106a81dad2b7ee6f723360cee25ee45c243d907ac144cd1e9
  creationTimestamp: "2027-01-06T07:26:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked-key
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:26:09.996742Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: leaked-key
    issuedAt: "2027-01-06T07:26:09Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:08Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:08Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:08Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: leaked-key
  deployed: true
  leaks:
  - confirmed: true
    matched: true
    sha256: 8acb3536364a473106a81dad2b7ee6f723360cee25ee45c243d907ac144cd1e9
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:13Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:14Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:12Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/moved-at: "2027-01-06T07:26:14Z"
  creationTimestamp: "2027-01-06T07:26:12Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-14-0-legacy
  uid: uid(apikey/moved-key)
spec:
  forProvider:
    parent:
      id: taken-over
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: moved
  writeConnectionSecretToRef:
    name: moved-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2027-01-06T07:26:14.061030Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: moved-key
    issuedAt: "2027-01-06T07:26:12Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:13Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: moved-key
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:55Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:55Z"
    crossplane.io/external-name: overlap-ended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlap-ended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlap-ended-key-r4fe952a8","issuedAt":"2027-01-06T07:25:56Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlap-ended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:25:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended-key
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:25:56.523133Z"
    currentId: overlap-ended-key-r4fe952a8
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlap-ended-key
    issuedAt: "2027-01-06T07:25:56Z"
    nextRotationAt: "2027-02-05T07:25:56Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:57Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlap-ended-key
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:53Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:54Z"
    crossplane.io/external-name: overlapping-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlapping-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlapping-key-r4aed9f91","issuedAt":"2027-01-06T07:25:54Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlapping-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:25:53Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping-key
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:25:54.624668Z"
    currentId: overlapping-key-r4aed9f91
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlapping-key
    issuedAt: "2027-01-06T07:25:54Z"
    nextRotationAt: "2027-02-05T07:25:54Z"
    parentId: with-keys
    parentKind: RestApi
    retiring:
      creationStamp: "2027-01-06T07:25:54.022011Z"
      id: overlapping-key
      until: "2027-01-06T08:25:55Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:54Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:54Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlapping-key
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:52Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:52Z"
    crossplane.io/external-name: own-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"own-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:52Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"own-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
  creationTimestamp: "2027-01-06T07:25:51Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: own-key
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:25:52.507267Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2099-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: own-key
    issuedAt: "2027-01-06T07:25:52Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: own-key
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-name: key-before-rename
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-before-rename","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:25Z","issuer":"","parent":"RestApi/preview"}}'
  creationTimestamp: "2027-01-06T07:26:28Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed-key
  namespace: release-v0-14-0-legacy
  uid: uid(apikey/renamed-key)
spec:
  forProvider:
    parent:
      id: preview
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-before-rename
status:
  atProvider:
    createdBy: admin
    creationStamp: "2027-01-06T07:26:25.647010Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-before-rename
    issuedAt: "2027-01-06T07:26:25Z"
    parentId: preview
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:31Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:31Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:31Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: key-before-rename
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:52Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:52Z"
    crossplane.io/external-name: rotated-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"rotated-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:53Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"rotated-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:25:51Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated-key
  namespace: release-v0-14-0-legacy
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
    creationStamp: "2027-01-06T07:25:53.542057Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2027-04-06T07:25:53Z"
    gatewayId: the-gateway
    handledRotation: once
    id: rotated-key
    issuedAt: "2027-01-06T07:25:53Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: rotated-key
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:57Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:57Z"
    crossplane.io/external-name: suspended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"suspended-key-r49cf369a","issuedAt":"2027-01-06T07:25:58Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"suspended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:25:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: suspended-key
  namespace: release-v0-14-0-legacy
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
    currentId: suspended-key-r49cf369a
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: suspended-key
    issuedAt: "2027-01-06T07:25:58Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Suspended
    status: "False"
    type: Applied
  connectionSecretName: suspended-key
  deployed: true
  observedGeneration: 2
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-name: by-hand
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy/imported-ca","fields":{"importedId":"6427571c-3c97-4aae-9d6e-90d052c88229"}}'
  creationTimestamp: "2027-01-06T07:26:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-14-0-legacy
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
    id: b6d4d529-9021-4e76-96e4-f60701ed7511
    issuer: CN=d
    name: by-hand-e693442cb4e790b8-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:03Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:03Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:03Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:36Z"
  name: adopted
  namespace: release-v0-14-0-legacy
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZC1yZXZva2Vk
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:02Z"
  name: adopted-revoked
  namespace: release-v0-14-0-legacy
  uid: uid(secret/adopted-revoked)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZC1yZXZva2VkLXRoZW4taW5hY3RpdmU=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:03Z"
  name: adopted-revoked-then-inactive
  namespace: release-v0-14-0-legacy
  uid: uid(secret/adopted-revoked-then-inactive)
type: Opaque
---
apiVersion: v1
data:
  apiId: cHJldmlldw==
  subscriptionId: ZjE1MzMxMGMtNzM4MC00OWU5LWIzYWYtYzYxM2E3NTM3MjRk
  token: RlhTQlFGRERYRVpDVUgyUUJTWU83WVBZRzc1Nk9DUk9ZNU1VNUQ0N0FFTE82Nks1Q0w1Ng==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:25.017354791Z"
  creationTimestamp: "2027-01-06T07:26:25Z"
  name: before-rename-connection
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: renamed
    uid: uid(subscription/renamed)
  uid: uid(secret/before-rename-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:34Z"
  name: by-name
  namespace: release-v0-14-0-legacy
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: YzYzMTg5MjctN2QzMC00MWU2LWE0YTUtYzk4YTZhYjkxNjYz
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:34Z"
  name: by-name-connection
  namespace: release-v0-14-0-legacy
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
  creationTimestamp: "2027-01-06T07:26:32Z"
  name: by-reference
  namespace: release-v0-14-0-legacy
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:33Z"
  name: by-selector
  namespace: release-v0-14-0-legacy
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:32Z"
  name: by-value
  namespace: release-v0-14-0-legacy
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  apiKey: SU5PNU5FNElSUFFNQksyWlYyTTU1WUJYN01ST0c1U1hOUkRUWVBBRVk2T1ROVUNWSjZMWg==
  name: ZWFybHkta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:18Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:18Z"
  name: early-key
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: early-key
    uid: uid(apikey/early-key)
  uid: uid(secret/early-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:05Z"
  name: exclusive
  namespace: release-v0-14-0-legacy
  uid: uid(secret/exclusive)
type: Opaque
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: MmRiYjRlMjktMWYwOC00NjAyLTliODItMmQ3MmQ0OTg1MGQ5
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:07Z"
  name: exclusive-connection
  namespace: release-v0-14-0-legacy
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
  creationTimestamp: "2027-01-06T07:26:40Z"
  name: expired
  namespace: release-v0-14-0-legacy
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: MTEzZmVhZGYtMDEyNy00ZTI1LWI2N2MtMGEwYzRiMGZjMTdk
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:58Z"
  name: exported-inactive-connection
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported-inactive
    uid: uid(subscription/exported-inactive)
  uid: uid(secret/exported-inactive-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:25:27Z"
  name: gateway
  namespace: release-v0-14-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZTA3YjEzZmQtMDFkOC00ZDI5LWJlZjMtOGE3OWY3NGQ4ZWE1
  token: WVBCWVdQTkRBSFVPNUZXSUlRUUFaVjQyWUJDUVNRT0FITzdFNVpBNEdZUDNZM0c2WTNYRA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:34.94365129Z"
  creationTimestamp: "2027-01-06T07:26:34Z"
  name: generated-connection
  namespace: release-v0-14-0-legacy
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
  creationTimestamp: "2027-01-06T07:26:37Z"
  name: imported
  namespace: release-v0-14-0-legacy
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtZXhwaXJlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:58Z"
  name: imported-expired
  namespace: release-v0-14-0-legacy
  uid: uid(secret/imported-expired)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtbm90LWxhdGUtaW5pdGlhbGl6ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:00Z"
  name: imported-not-late-initialized
  namespace: release-v0-14-0-legacy
  uid: uid(secret/imported-not-late-initialized)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtcmV2b2tlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:56Z"
  name: imported-revoked
  namespace: release-v0-14-0-legacy
  uid: uid(secret/imported-revoked)
type: Opaque
---
apiVersion: v1
data:
  apiKey: WlVJUVBSRVo3Rko3S1RVWlMzMlU0VFdMRk5UQ1hGSjZMR0hZWTZOVDVaRExURVJIWFZYRA==
  name: a2V5LWJlZm9yZS1yZW5hbWU=
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:25Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:25Z"
  name: key-before-rename
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: renamed-key
    uid: uid(apikey/renamed-key)
  uid: uid(secret/key-before-rename)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: RjRSTlpRTUY1U09LUVQzN0NHQlI3WTVIRDdOMkdGU1ZGMlpMSU5aTUxKWFRNRjIyQjZSTg==
  header: WC1DYWxsZXI=
  name: a2V5LW9mLWFnZW50
  parentId: cGxhbm5lcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:01Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:01Z"
  creationTimestamp: "2027-01-06T07:26:01Z"
  name: key-of-agent
  namespace: release-v0-14-0-legacy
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
  apiKey: VFNHRlVNN0Y3Nzc0RFlPVUlIVUlER1lWU0lHVUxGTExHNFVNSjNUQVUyQkhPWjM3WU4zSQ==
  header: WC1BUEktS2V5
  name: a2V5LW9mLWNoYXQ=
  parentId: dmVuZG9y
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:48Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:48Z"
  creationTimestamp: "2027-01-06T07:25:48Z"
  name: key-of-chat
  namespace: release-v0-14-0-legacy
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
  apiKey: RklVUklSS0JBNFpGRkIyRkNMSURHVVdUV0VGNFRNNzJFVTZMVE1WR1Y2V0ZWRU9ZTTQyNw==
  header: WC1BUEktS2V5
  name: a2V5LW9mLXRlYW0=
  parentId: Y2hhdA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:52Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:52Z"
  creationTimestamp: "2027-01-06T07:25:52Z"
  name: key-of-team
  namespace: release-v0-14-0-legacy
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
  apiKey: TzU0RktJSFdHNEVGNVFERUVPSlhDS0xCN0hVQUdEQ1lKUElER0EzVkhWTE1IT1pRVllCTA==
  name: a2V5LXNlY3JldC1yZW5hbWVk
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:25Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:25Z"
  name: key-secret-renamed
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-secret-renamed
    uid: uid(apikey/key-secret-renamed)
  uid: uid(secret/key-secret-renamed)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: TzU0RktJSFdHNEVGNVFERUVPSlhDS0xCN0hVQUdEQ1lKUElER0EzVkhWTE1IT1pRVllCTA==
  name: a2V5LXNlY3JldC1yZW5hbWVk
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:25Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:32Z"
  name: key-secret-renamed-new
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-secret-renamed
    uid: uid(apikey/key-secret-renamed)
  uid: uid(secret/key-secret-renamed-new)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: MTQyM2I4OTYtMjVmMS00ZDYyLTgxNDktOTc2MTA4NmIzZmE5
  token: UFhaS1dLVVJDR0JKRFE3TUdXQUxUSFdWRk1JQk1IREtVQUNMRlMzRFNVTDdWNUtJVEFNNQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/second-subscription: 8084b39e-482a-46a6-bae1-99bbe1614bb5
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:10.392505Z"
  creationTimestamp: "2027-01-06T07:26:07Z"
  name: leaked-connection
  namespace: release-v0-14-0-legacy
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
  apiKey: SVNaNVU3N0xCWE5WVFpRUFFEVjU2VFk0SFhQQVc0RERIVExQTTNJQ1FQUldON1RCWDRIRw==
  header: WC1BUEktS2V5
  name: bGVha2VkLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:07Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:09Z"
  creationTimestamp: "2027-01-06T07:26:08Z"
  name: leaked-key
  namespace: release-v0-14-0-legacy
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
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:12Z"
  name: moved
  namespace: release-v0-14-0-legacy
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: UFdMR01QTEFMWENURFlBUU03VjZINkNIQ0xIR0lISkFMUTVLWFlRUVZBRklPRjQ1NFc2QQ==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:12Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:12Z"
  name: moved-key
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(secret/moved-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  token: dG9rZW4tb2Ytb2JzZXJ2ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:38Z"
  name: observed
  namespace: release-v0-14-0-legacy
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  apiKey: QUtLTlNMU0FZTEtCVVJWSFhDUDYzTk9KUUlLVFNTT1JORkxIWEZCRkxSVURZRlo1WjNYMw==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcC1lbmRlZC1rZXktcjRmZTk1MmE4
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:55Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-06T07:25:57.003564038Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:56Z"
  creationTimestamp: "2027-01-06T07:25:55Z"
  name: overlap-ended-key
  namespace: release-v0-14-0-legacy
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
  apiKey: Q0hJTTY3N0tKT1A3TU1UVDVLTklINklIS0Q1NjVUWldIMllINDRWR0FNT0s2RkNOQ0RTQw==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcHBpbmcta2V5LXI0YWVkOWY5MQ==
  parentId: d2l0aC1rZXlz
  previousApiKey: SkJUU1hTRUFBTExWN1lHWTMzVFNEWUtWN0hTN1JPMkNZT01FSExNSFI0NzRTUUxVVVNLUw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:53Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-06T07:25:55.042435007Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:54Z"
  creationTimestamp: "2027-01-06T07:25:53Z"
  name: overlapping-key
  namespace: release-v0-14-0-legacy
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
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:52Z"
  creationTimestamp: "2027-01-06T07:25:52Z"
  name: own-key
  namespace: release-v0-14-0-legacy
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
  creationTimestamp: "2027-01-06T07:25:51Z"
  name: own-key-value
  namespace: release-v0-14-0-legacy
  uid: uid(secret/own-key-value)
type: Opaque
---
apiVersion: v1
data:
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:22Z"
  name: replacing
  namespace: release-v0-14-0-legacy
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZDNlZjg0MGYtYTIzOS00ZGYyLThkODQtMTRhZmZmZTg1MmM0
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:22Z"
  name: replacing-connection
  namespace: release-v0-14-0-legacy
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
  creationTimestamp: "2027-01-06T07:26:38Z"
  name: revoked
  namespace: release-v0-14-0-legacy
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZWZvcmUtcmVuYW1l
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:06Z"
  name: revoked-before-rename
  namespace: release-v0-14-0-legacy
  uid: uid(secret/revoked-before-rename)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZXNpZGUtcHVibGlj
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:14Z"
  name: revoked-beside-public
  namespace: release-v0-14-0-legacy
  uid: uid(secret/revoked-beside-public)
type: Opaque
---
apiVersion: v1
data:
  apiKey: RkxaWEdQUFNVTDJSVTNCTFJJTUxLVEVRVTRRS1ZOT1JWNVdOWkpWUk1JV0JTWVhSQjNZQQ==
  header: WC1BUEktS2V5
  name: cm90YXRlZC1rZXk=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:52Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:53Z"
  creationTimestamp: "2027-01-06T07:25:52Z"
  name: rotated-key
  namespace: release-v0-14-0-legacy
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
  apiId: cHJldmlldw==
  subscriptionId: ODExZWMzZmMtYTViNi00YzA0LWJjZGQtOTEyMjRlMjQ0M2Nl
  token: U0RLU0NMSFJXS0FPUFpUQktJSjUzS1NVVkFXS0g2UldIRldSSUI0NjRIRjdRNjVVR1hDNQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:25.242981007Z"
  creationTimestamp: "2027-01-06T07:26:25Z"
  name: secret-renamed-connection
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: secret-renamed
    uid: uid(subscription/secret-renamed)
  uid: uid(secret/secret-renamed-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: cHJldmlldw==
  subscriptionId: ODExZWMzZmMtYTViNi00YzA0LWJjZGQtOTEyMjRlMjQ0M2Nl
  token: U0RLU0NMSFJXS0FPUFpUQktJSjUzS1NVVkFXS0g2UldIRldSSUI0NjRIRjdRNjVVR1hDNQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:25.242981007Z"
  creationTimestamp: "2027-01-06T07:26:32Z"
  name: secret-renamed-new
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: secret-renamed
    uid: uid(subscription/secret-renamed)
  uid: uid(secret/secret-renamed-new)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: VEtWNzY1QUNFUjVVNjI0T0VMNE5LQU5WRFQ2SDJDWVA2WDZXN1NNNUVWVTZHVlAyUk1XNg==
  header: WC1BUEktS2V5
  name: c3VzcGVuZGVkLWtleS1yNDljZjM2OWE=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:57Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-06T07:25:59.026080692Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:58Z"
  creationTimestamp: "2027-01-06T07:25:57Z"
  name: suspended-key
  namespace: release-v0-14-0-legacy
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
  apiId: a2VwdA==
  subscriptionId: ZjYyNzdhZTYtNjVjZC00YWJlLThmYjAtN2M3MjJhNmFhY2Y4
  token: WkUzSEpaVlFVUlFVTENURlpaUkZHNlpBUVBZU0EyNVZIU1NBVzNQU01STDVCUFg1VE5EQg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:22.420665543Z"
  creationTimestamp: "2027-01-06T07:26:22Z"
  name: token-lost-connection
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: token-lost
    uid: uid(subscription/token-lost)
  uid: uid(secret/token-lost-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:25:42Z"
  name: vendor
  namespace: release-v0-14-0-legacy
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:35Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/0280925d-98d0-4c92-9ed8-f4c48844acc1)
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
  creationTimestamp: "2027-01-06T07:25:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/0dff1f07-5046-4f3e-97fc-11c6210cbe4a)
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
  creationTimestamp: "2027-01-06T07:26:19Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/kept)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: kept
    uid: uid(restapi/kept)
  uid: uid(providerconfigusage/117b59a6-e19b-44c9-a04d-71036affaa4c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: kept
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:34Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/11ec04db-8f13-444e-8908-adadc807baf9)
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
  creationTimestamp: "2027-01-06T07:26:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(agent/planner)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Agent
    name: planner
    uid: uid(agent/planner)
  uid: uid(providerconfigusage/13740454-bd72-40d3-9660-18cb10a40f3a)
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
  creationTimestamp: "2027-01-06T07:26:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/14d8cbe8-46cf-4d3c-9664-e0cfe4331b83)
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
  creationTimestamp: "2027-01-06T07:27:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted-revoked-then-inactive)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted-revoked-then-inactive
    uid: uid(subscription/adopted-revoked-then-inactive)
  uid: uid(providerconfigusage/19d9f4d9-cb37-488f-9f21-35ebcbbbd301)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: adopted-revoked-then-inactive
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/leaked)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(providerconfigusage/1ef3ab95-a6e4-4c07-a883-877aa843b932)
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
  creationTimestamp: "2027-01-06T07:26:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported-inactive)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported-inactive
    uid: uid(subscription/exported-inactive)
  uid: uid(providerconfigusage/21a3adf9-f118-4018-bb7d-79783b3f64cf)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: exported-inactive
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/exclusive)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: exclusive
    uid: uid(subscriptionplan/exclusive)
  uid: uid(providerconfigusage/33a9df72-be67-40d5-b18a-62bc04aee6ec)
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
  creationTimestamp: "2027-01-06T07:26:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-agent)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-agent
    uid: uid(apikey/key-of-agent)
  uid: uid(providerconfigusage/3758fc7f-28ae-42e1-92a0-8d5b5981c170)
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
  creationTimestamp: "2027-01-06T07:26:12Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/39691738-3115-4a03-858a-3eb5f59c53cc)
providerConfigRef:
  kind: ProviderConfig
  name: moved
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: moved-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/3bb0ff5c-64ff-4a67-aa0b-01e79a037004)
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
  creationTimestamp: "2027-01-06T07:26:34Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/generated)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(providerconfigusage/43002565-c6a6-40c3-805b-1bb5b6a61ae0)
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
  creationTimestamp: "2027-01-06T07:26:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-beside-public)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-beside-public
    uid: uid(subscription/revoked-beside-public)
  uid: uid(providerconfigusage/47ea5a86-0af2-487b-952e-4570a84788e6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked-beside-public
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/491aa6b5-f17a-43d8-9623-9009908a2ee3)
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
  creationTimestamp: "2027-01-06T07:26:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/secret-renamed)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: secret-renamed
    uid: uid(subscription/secret-renamed)
  uid: uid(providerconfigusage/4ddd638c-93de-4131-845c-9384ddce41f0)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: secret-renamed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/50540d64-0abe-4177-9dc4-e8afef6d5207)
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
  creationTimestamp: "2027-01-06T07:26:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/token-lost)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: token-lost
    uid: uid(subscription/token-lost)
  uid: uid(providerconfigusage/5216ab8e-8eac-439e-ace6-eabfb9da5401)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: token-lost
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/63c1d41a-9590-4475-b2e1-b6e212a6e3c9)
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
  creationTimestamp: "2027-01-06T07:26:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/leaked-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(providerconfigusage/693e803e-43be-423c-bcc4-da8cc81acc8e)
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
  creationTimestamp: "2027-01-06T07:26:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/renamed)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: renamed
    uid: uid(subscription/renamed)
  uid: uid(providerconfigusage/69f28ba2-d3be-4f82-a816-3222fd131853)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: renamed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/73704848-f818-40ce-9cc5-3346a4615563)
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
  creationTimestamp: "2027-01-06T07:25:55Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlap-ended-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlap-ended-key
    uid: uid(apikey/overlap-ended-key)
  uid: uid(providerconfigusage/73ba9bb8-c81f-4b3a-8066-7a995bd711d9)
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
  creationTimestamp: "2027-01-06T07:25:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-key
    uid: uid(apikey/suspended-key)
  uid: uid(providerconfigusage/752ac7e5-9154-40ed-a04e-901160149d90)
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
  creationTimestamp: "2027-01-06T07:25:53Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlapping-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlapping-key
    uid: uid(apikey/overlapping-key)
  uid: uid(providerconfigusage/764bd566-b0f1-4746-8438-68b375feb139)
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
  creationTimestamp: "2027-01-06T07:25:46Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/vendor)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: vendor
    uid: uid(llmprovider/vendor)
  uid: uid(providerconfigusage/7b8ee217-a1f2-4c9e-9d21-51d370bb17b3)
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
  creationTimestamp: "2027-01-06T07:25:35Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/80cca9d8-1582-4f83-a7ee-6053705ae068)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:27:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-not-late-initialized)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-not-late-initialized
    uid: uid(subscription/imported-not-late-initialized)
  uid: uid(providerconfigusage/815aae08-22b3-41e2-8e2d-582669c9d168)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: imported-not-late-initialized
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:27:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/85485550-d36d-41d9-bae3-4f991aec6ba2)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/sharing)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: sharing
    uid: uid(llmprovider/sharing)
  uid: uid(providerconfigusage/89e601cc-5bae-4753-8554-f345e9378ed9)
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
  creationTimestamp: "2027-01-06T07:26:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/8b4f42ae-2f85-4a8b-8d8b-3c39b4168304)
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
  creationTimestamp: "2027-01-06T07:26:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-expired)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-expired
    uid: uid(subscription/imported-expired)
  uid: uid(providerconfigusage/8b6cdd24-a49c-4687-abe8-2d29bcce6f38)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: imported-expired
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/8e584ad0-d778-438d-a9e8-5a89a6474137)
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
  creationTimestamp: "2027-01-06T07:27:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted-revoked)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted-revoked
    uid: uid(subscription/adopted-revoked)
  uid: uid(providerconfigusage/9111d021-f90c-494a-86ba-1b62f3391f07)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: adopted-revoked
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:35Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/91b6c4f1-fef2-4470-a557-0387b5fab948)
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
  creationTimestamp: "2027-01-06T07:26:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exclusive)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exclusive
    uid: uid(subscription/exclusive)
  uid: uid(providerconfigusage/923529c9-58c0-4dde-a2c9-8c1df69a65ce)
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
  creationTimestamp: "2027-01-06T07:26:12Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/93cfef83-fef1-4bcf-86d9-4a9a1dc25914)
providerConfigRef:
  kind: ProviderConfig
  name: moved
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: moved
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:51Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/rotated-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: rotated-key
    uid: uid(apikey/rotated-key)
  uid: uid(providerconfigusage/a5886fe9-ca22-4d1f-a2fa-c5d0f1bd4a43)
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
  creationTimestamp: "2027-01-06T07:25:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmproxy/chat)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProxy
    name: chat
    uid: uid(llmproxy/chat)
  uid: uid(providerconfigusage/a7926a8b-e884-4fcf-908c-3f32419687e5)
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
  creationTimestamp: "2027-01-06T07:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/aa7ea79c-6040-4328-8d2a-3c7078dcbdca)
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
  creationTimestamp: "2027-01-06T07:25:52Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-team)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-team
    uid: uid(apikey/key-of-team)
  uid: uid(providerconfigusage/b3c1f2d8-b03e-4654-964e-097255315904)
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
  creationTimestamp: "2027-01-06T07:26:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/preview)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: preview
    uid: uid(restapi/preview)
  uid: uid(providerconfigusage/b65c3f53-e094-40b4-8a74-e3f3fe49b4af)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: preview
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:32Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/b8dd3883-7ba0-45c3-b9b5-ee6b19c2189e)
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
  creationTimestamp: "2027-01-06T07:26:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/partly-public)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: partly-public
    uid: uid(restapi/partly-public)
  uid: uid(providerconfigusage/c3eacd99-48c1-4670-9680-5fdd3ddbe7ce)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: partly-public
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/c50ed67f-bc8f-499c-9782-a86cda92da6b)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:27:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-and-renamed)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-and-renamed
    uid: uid(subscription/revoked-and-renamed)
  uid: uid(providerconfigusage/c7085475-7365-4796-8cf0-052033de3614)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked-and-renamed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-chat)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-chat
    uid: uid(apikey/key-of-chat)
  uid: uid(providerconfigusage/ca7d3cf1-e74a-4653-85f1-7ef6faa2a552)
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
  creationTimestamp: "2027-01-06T07:25:51Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/own-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: own-key
    uid: uid(apikey/own-key)
  uid: uid(providerconfigusage/cb56f793-8d64-4bfb-8144-0acdcdd5dba0)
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
  creationTimestamp: "2027-01-06T07:25:35Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/d47d0a7c-1dee-4e65-80ed-0f4bdef0d8cf)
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
  creationTimestamp: "2027-01-06T07:25:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/d48c1db0-b156-41b9-ba36-f862652e82cf)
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
  creationTimestamp: "2027-01-06T07:25:44Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(mcp/tools)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Mcp
    name: tools
    uid: uid(mcp/tools)
  uid: uid(providerconfigusage/df8953ae-9bb8-463d-87c1-bb841626a106)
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
  creationTimestamp: "2027-01-06T07:26:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-secret-renamed)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-secret-renamed
    uid: uid(apikey/key-secret-renamed)
  uid: uid(providerconfigusage/e52e5db7-ac8a-48d0-9d17-3838773b0373)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-secret-renamed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-revoked)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-revoked
    uid: uid(subscription/imported-revoked)
  uid: uid(providerconfigusage/ef5a9f06-7b3e-47c7-84c3-b8594110da21)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: imported-revoked
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:42Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(managedsecret/shared)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ManagedSecret
    name: shared
    uid: uid(managedsecret/shared)
  uid: uid(providerconfigusage/f1fddb30-c748-4eb1-af4f-3d3efffe533c)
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
  creationTimestamp: "2027-01-06T07:26:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/f252f420-552f-4374-8a08-93ceedff0a70)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:28Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/renamed-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: renamed-key
    uid: uid(apikey/renamed-key)
  uid: uid(providerconfigusage/f260e47e-eca4-4e7d-9f50-23639413bdbb)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: renamed-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovidertemplate/template)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProviderTemplate
    name: template
    uid: uid(llmprovidertemplate/template)
  uid: uid(providerconfigusage/f63f5722-e182-4dd9-9c6e-7d68d55ed2e1)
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
  creationTimestamp: "2027-01-06T07:25:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/f6e725dc-b16a-41f4-aa77-22175d325b2d)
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
  creationTimestamp: "2027-01-06T07:26:18Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(apikey/early-key)
  namespace: release-v0-14-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: early-key
    uid: uid(apikey/early-key)
  uid: uid(providerconfigusage/fc58bb0f-f937-4804-bdde-ea2413a3b89f)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: early-key
