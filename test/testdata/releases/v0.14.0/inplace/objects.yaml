---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:26:20Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-14-0-inplace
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
  - lastTransitionTime: "2027-01-06T07:26:21Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:21Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:26:21Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:26:21Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:26:22Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-06T07:26:21Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:25:29Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-14-0-inplace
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
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-06T07:25:36Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 75
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-06T07:26:26Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-14-0-inplace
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
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:26:28Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-06T07:26:28Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:25:36Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-14-0-inplace
  name: release-v0-14-0-inplace
  uid: uid(clusterproviderconfig/release-v0-14-0-inplace)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-14-0-inplace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-06T07:25:36Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: fad2dcd0-601c-4680-b82d-ac9fb308dbdd
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"fad2dcd0-601c-4680-b82d-ac9fb308dbdd","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2027-01-06T07:25:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:36Z"
    creationStamp: "2027-01-06T07:25:36.195268Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: fad2dcd0-601c-4680-b82d-ac9fb308dbdd
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-06T07:25:36Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:37Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:21Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:21Z"
    crossplane.io/external-name: e45a28d8-775c-40ae-a2c0-0c5f5f8b468a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e45a28d8-775c-40ae-a2c0-0c5f5f8b468a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Exclusive","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:26:20Z"
    creationStamp: "2027-01-06T07:26:20.496431Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: e45a28d8-775c-40ae-a2c0-0c5f5f8b468a
    origin: Adopted
    planName: Exclusive
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-06T07:26:20Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:21Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:22Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:36Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:37Z"
    crossplane.io/external-name: 8c795f2d-af57-40c5-89f7-0c5d295c3df6
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"8c795f2d-af57-40c5-89f7-0c5d295c3df6","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.559305Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 8c795f2d-af57-40c5-89f7-0c5d295c3df6
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2027-01-06T07:25:37Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:37Z"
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
  creationTimestamp: "2027-01-06T07:25:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:36Z"
    creationStamp: "2027-01-06T07:25:36.212405Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 89fd0660-d304-4d3b-81df-f2cf0a0db1e5
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-06T07:25:36Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:37Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:36Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:37Z"
    crossplane.io/external-name: 0da3ffd7-30ae-442e-9058-669d4af0f0d4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"0da3ffd7-30ae-442e-9058-669d4af0f0d4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-14-0-inplace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-14-0-inplace
status:
  atProvider:
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.254906Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 0da3ffd7-30ae-442e-9058-669d4af0f0d4
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-06T07:25:37Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:37Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:39Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:40Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:40Z"
    creationStamp: "2027-01-06T07:25:40.323226Z"
    deployedAt: "2027-01-06T07:25:40Z"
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
    updatedAt: "2027-01-06T07:25:40Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:40Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:14Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:14Z"
    crossplane.io/external-name: for-partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"for-partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/for-partners"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"for-partners","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:13Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: for-partners
  namespace: release-v0-14-0-inplace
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
    acceptedCAs:
    - partners
    context: /for-partners
    createdAt: "2027-01-06T07:26:14Z"
    creationStamp: "2027-01-06T07:26:14.423517Z"
    deployedAt: "2027-01-06T07:26:14Z"
    displayName: for-partners
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: for-partners
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:26:14Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:14Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:14Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:14Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:40Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:40Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:39Z"
    creationStamp: "2027-01-06T07:25:39.201299Z"
    deployedAt: "2027-01-06T07:25:40Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: imported-handle
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:40Z"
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
    access.apiplatform.crossplane.io/keep-while-used: "true"
    crossplane.io/external-create-pending: "2027-01-06T07:26:31Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:31Z"
    crossplane.io/external-name: kept
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"kept","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/kept"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"kept","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:31Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: kept
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:26:31Z"
    creationStamp: "2027-01-06T07:26:31.739837Z"
    deployedAt: "2027-01-06T07:26:31Z"
    displayName: kept
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: kept
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:26:31Z"
    version: v1.0
  conditions:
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
  - lastTransitionTime: "2027-01-06T07:26:31Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:08Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:09Z"
    crossplane.io/external-name: mutual-tls
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"mutual-tls","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/mutual-tls"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"mutual-tls","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: mutual-tls
  namespace: release-v0-14-0-inplace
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
    acceptedCAs:
    - callers
    context: /mutual-tls
    createdAt: "2027-01-06T07:26:08Z"
    creationStamp: "2027-01-06T07:26:08.978397Z"
    deployedAt: "2027-01-06T07:26:08Z"
    displayName: mutual-tls
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: mutual-tls
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:26:08Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:09Z"
    message: the API has mtls-auth and no host of its own, so the gateway asks every
      connection for a client certificate, also those to other APIs; set spec.forProvider.vhosts.main
      to a host name that callers send as SNI
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:09Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:09Z"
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
  creationTimestamp: "2027-01-06T07:25:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:39Z"
    creationStamp: "2027-01-06T07:25:39.289251Z"
    deployedAt: "2027-01-06T07:25:39Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: observed
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:39Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:40Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:29Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:29Z"
    crossplane.io/external-name: partly-public
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partly-public","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/partly-public"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"partly-public","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:29Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: partly-public
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:26:29Z"
    creationStamp: "2027-01-06T07:26:29.813239Z"
    deployedAt: "2027-01-06T07:26:29Z"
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
    updatedAt: "2027-01-06T07:26:29Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:30Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:29Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:30Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:32Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:33Z"
    crossplane.io/external-name: preview
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"preview","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/preview"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"preview","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/delete-credentials: "true"
  creationTimestamp: "2027-01-06T07:26:32Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    stage: preview
  name: preview
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:26:33Z"
    creationStamp: "2027-01-06T07:26:33.007200Z"
    deployedAt: "2027-01-06T07:26:33Z"
    displayName: preview
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: preview
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:26:33Z"
    version: v1.0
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:40Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:40Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: release-v0-14-0-inplace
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
    name: release-v0-14-0-inplace
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2027-01-06T07:25:40Z"
    creationStamp: "2027-01-06T07:25:40.454479Z"
    deployedAt: "2027-01-06T07:25:40Z"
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
    updatedAt: "2027-01-06T07:25:40Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:40Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:40Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:40Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:39Z"
    creationStamp: "2027-01-06T07:25:39.244202Z"
    deployedAt: "2027-01-06T07:25:40Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:40Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:41Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:43Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:43Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-d966ab6ff8e904c915bc-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:25:43.822580Z"
    deployedAt: "2027-01-06T07:25:53Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: with-keys
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:53Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:44Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:48Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:49Z"
    crossplane.io/external-name: 4d036812-ef6c-4ece-b565-d36ed5241db5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"4d036812-ef6c-4ece-b565-d36ed5241db5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-adopted"}}'
    gateway.apiplatform.crossplane.io/kept-status: INACTIVE
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/adopted)","key":"token","resourceVersion":"version(secret/adopted)"}'
  creationTimestamp: "2027-01-06T07:26:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2027-01-06T07:26:47Z"
    creationStamp: "2027-01-06T07:26:47.906126Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 4d036812-ef6c-4ece-b565-d36ed5241db5
    gatewayId: the-gateway
    id: 4d036812-ef6c-4ece-b565-d36ed5241db5
    origin: Adopted
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:48.750837Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:49Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:49Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:27:28Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:29Z"
    crossplane.io/external-name: 6c534d09-a932-480b-ac9a-47aa99129573
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"6c534d09-a932-480b-ac9a-47aa99129573","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-adopted-revoked"}}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/adopted-revoked)","key":"token","resourceVersion":"version(secret/adopted-revoked)"}'
  creationTimestamp: "2027-01-06T07:27:28Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted-revoked
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-adopted-revoked
    createdAt: "2027-01-06T07:27:28Z"
    creationStamp: "2027-01-06T07:27:28.477669Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 6c534d09-a932-480b-ac9a-47aa99129573
    gatewayId: the-gateway
    id: 6c534d09-a932-480b-ac9a-47aa99129573
    origin: Adopted
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/adopted-revoked)
      uid: uid(secret/adopted-revoked)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:29.625205Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:30Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:29Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:30Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:30Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:27:31Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:31Z"
    crossplane.io/external-name: 97db038e-a784-4801-95ef-615ae1ebe90f
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"97db038e-a784-4801-95ef-615ae1ebe90f","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-adopted-revoked-then-inactive"}}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/adopted-revoked-then-inactive)","key":"token","resourceVersion":"version(secret/adopted-revoked-then-inactive)"}'
  creationTimestamp: "2027-01-06T07:27:30Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: adopted-revoked-then-inactive
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-adopted-revoked-then-inactive
    createdAt: "2027-01-06T07:27:30Z"
    creationStamp: "2027-01-06T07:27:30.482348Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 97db038e-a784-4801-95ef-615ae1ebe90f
    gatewayId: the-gateway
    id: 97db038e-a784-4801-95ef-615ae1ebe90f
    origin: Adopted
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/adopted-revoked-then-inactive)
      uid: uid(secret/adopted-revoked-then-inactive)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:33.318955Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:33Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:33Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:33Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:33Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:44Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:45Z"
    crossplane.io/external-name: uid(subscription/by-name)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-name)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-name)","key":"token","resourceVersion":"version(secret/by-name)"}'
  creationTimestamp: "2027-01-06T07:26:44Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-by-name
    createdAt: "2027-01-06T07:26:44Z"
    creationStamp: "2027-01-06T07:26:44.995296Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-name)
    gatewayId: the-gateway
    id: uid(subscription/by-name)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: fad2dcd0-601c-4680-b82d-ac9fb308dbdd
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2027-01-06T07:26:44.995296Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:45Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:45Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:45Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:45Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:42Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:42Z"
    crossplane.io/external-name: uid(subscription/by-reference)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-reference)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-reference)","key":"token","resourceVersion":"version(secret/by-reference)"}'
  creationTimestamp: "2027-01-06T07:26:42Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: release-v0-14-0-inplace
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
    name: release-v0-14-0-inplace
status:
  atProvider:
    apiId: api
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-by-reference
    createdAt: "2027-01-06T07:26:42Z"
    creationStamp: "2027-01-06T07:26:42.828238Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-reference)
    gatewayId: the-gateway
    id: uid(subscription/by-reference)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 8c795f2d-af57-40c5-89f7-0c5d295c3df6
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2027-01-06T07:26:42.828238Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:43Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:43Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:43Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:43Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:44Z"
    crossplane.io/external-name: uid(subscription/by-selector)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-selector)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-selector)","key":"token","resourceVersion":"version(secret/by-selector)"}'
  creationTimestamp: "2027-01-06T07:26:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-by-selector
    createdAt: "2027-01-06T07:26:44Z"
    creationStamp: "2027-01-06T07:26:44.095105Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-selector)
    gatewayId: the-gateway
    id: uid(subscription/by-selector)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 8c795f2d-af57-40c5-89f7-0c5d295c3df6
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2027-01-06T07:26:44.095105Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:44Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:44Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:44Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:44Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:41Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:41Z"
    crossplane.io/external-name: chosen-id
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chosen-id","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-value)","key":"token","resourceVersion":"version(secret/by-value)"}'
  creationTimestamp: "2027-01-06T07:26:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: release-v0-14-0-inplace
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: fad2dcd0-601c-4680-b82d-ac9fb308dbdd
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2027-01-06T07:26:41Z"
    creationStamp: "2027-01-06T07:26:41.779490Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: chosen-id
    gatewayId: the-gateway
    id: chosen-id
    origin: Created
    status: ACTIVE
    subscriptionPlanId: fad2dcd0-601c-4680-b82d-ac9fb308dbdd
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2027-01-06T07:26:41.779490Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:27:17Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:17Z"
    crossplane.io/external-name: uid(subscription/edited)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/edited)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-edited"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/edited)","key":"token","resourceVersion":"1165"}'
  creationTimestamp: "2027-01-06T07:27:16Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: edited
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-edited
    createdAt: "2027-01-06T07:27:17Z"
    creationStamp: "2027-01-06T07:27:17.907526Z"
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
    updatedAt: "2027-01-06T07:27:18.930559Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:18Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:18Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:18Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:18Z"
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
    crossplane.io/external-name: 71701b6d-0413-4748-95a6-b13c2e541148
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"71701b6d-0413-4748-95a6-b13c2e541148","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"22c3e153-09be-4121-9301-fabfa7f3ccf2","fields":{"apiId":"taken-over","applicationId":"app-exclusive"}}'
  creationTimestamp: "2027-01-06T07:26:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 22c3e153-09be-4121-9301-fabfa7f3ccf2
    applicationId: app-exclusive
    createdAt: "2027-01-06T07:26:20Z"
    creationStamp: "2027-01-06T07:26:20.546373Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 71701b6d-0413-4748-95a6-b13c2e541148
    gatewayId: the-gateway
    id: 71701b6d-0413-4748-95a6-b13c2e541148
    origin: Adopted
    status: ACTIVE
    subscriptionPlanId: e45a28d8-775c-40ae-a2c0-0c5f5f8b468a
    subscriptionPlanName: Exclusive
    token:
      key: token
      resourceVersion: version(secret/exclusive)
      uid: uid(secret/exclusive)
    updatedAt: "2027-01-06T07:26:20.546373Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:22Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:23Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:58Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:58Z"
    crossplane.io/external-name: uid(subscription/expired)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/expired)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2027-01-06T07:26:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-14-0-inplace
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-06T06:26:58Z"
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-expired
    createdAt: "2027-01-06T07:26:58Z"
    creationStamp: "2027-01-06T07:26:58.935172Z"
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
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:58.935172Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:59Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:59Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-06T06:26:58Z; to restore access, set a later spec.expiresAt or remove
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
    crossplane.io/external-name: 93bd0036-15b0-4273-9f0a-099dfa83c5e4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"93bd0036-15b0-4273-9f0a-099dfa83c5e4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-exported-inactive"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:27:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: exported-inactive
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-exported-inactive
    createdAt: "2027-01-06T07:27:23Z"
    creationStamp: "2027-01-06T07:27:23.964842Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 93bd0036-15b0-4273-9f0a-099dfa83c5e4
    gatewayId: the-gateway
    id: 93bd0036-15b0-4273-9f0a-099dfa83c5e4
    origin: Imported
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:23.964842Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:25Z"
    message: the token was set outside the provider; to manage it, name a Secret with
      that token in spec.forProvider.subscriptionTokenSecretRef. To end it and get
      a new token, set spec.writeConnectionSecretToRef and give the annotation gateway.apiplatform.crossplane.io/rotate-token
      a new value (a value that was already set at the import does not rotate the
      token)
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:25Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:25Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:25Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:46Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:46Z"
    crossplane.io/external-name: uid(subscription/generated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/generated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/generated-connection)","key":"token","resourceVersion":"1033"}'
  creationTimestamp: "2027-01-06T07:26:45Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: generated
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-generated
    createdAt: "2027-01-06T07:26:46Z"
    creationStamp: "2027-01-06T07:26:46.744507Z"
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
    tokenIssuedAt: "2027-01-06T07:26:46Z"
    updatedAt: "2027-01-06T07:26:46.744507Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:47Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:47Z"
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
    crossplane.io/external-name: 443fd4e4-e65e-4498-841c-62f2b98b45b9
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"443fd4e4-e65e-4498-841c-62f2b98b45b9","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2027-01-06T07:26:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2027-01-06T07:26:49Z"
    creationStamp: "2027-01-06T07:26:49.866444Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 443fd4e4-e65e-4498-841c-62f2b98b45b9
    gatewayId: the-gateway
    id: 443fd4e4-e65e-4498-841c-62f2b98b45b9
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:51.315137Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:51Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:51Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:51Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:51Z"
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
    crossplane.io/external-name: ebe6bb26-ea48-4f66-8b39-eb9058d7b52b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ebe6bb26-ea48-4f66-8b39-eb9058d7b52b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-imported-expired"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:27:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported-expired
  namespace: release-v0-14-0-inplace
  uid: uid(subscription/imported-expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-06T06:27:25Z"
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-imported-expired
    createdAt: "2027-01-06T07:27:25Z"
    creationStamp: "2027-01-06T07:27:25.478368Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: ebe6bb26-ea48-4f66-8b39-eb9058d7b52b
    gatewayId: the-gateway
    id: ebe6bb26-ea48-4f66-8b39-eb9058d7b52b
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported-expired)
      uid: uid(secret/imported-expired)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:26.645100Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:26Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:26Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-06T06:27:25Z; to restore access, set a later spec.expiresAt or remove
      the field
    observedGeneration: 2
    reason: Expired
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:26Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:26Z"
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
    crossplane.io/external-name: 351a050f-81cf-48a9-bf82-77c412253171
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"351a050f-81cf-48a9-bf82-77c412253171","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-imported-not-late-initialized"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:27:27Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-not-late-initialized
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-imported-not-late-initialized
    createdAt: "2027-01-06T07:27:26Z"
    creationStamp: "2027-01-06T07:27:26.996215Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 351a050f-81cf-48a9-bf82-77c412253171
    gatewayId: the-gateway
    id: 351a050f-81cf-48a9-bf82-77c412253171
    origin: Imported
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/imported-not-late-initialized)
      uid: uid(secret/imported-not-late-initialized)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:28.062551Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:28Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:28Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:28Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:28Z"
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
    crossplane.io/external-name: 10e92dcc-6dbe-4212-97a5-f4e91fb0c822
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"10e92dcc-6dbe-4212-97a5-f4e91fb0c822","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-imported-revoked"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:27:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported-revoked
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-imported-revoked
    createdAt: "2027-01-06T07:27:22Z"
    creationStamp: "2027-01-06T07:27:22.568038Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 10e92dcc-6dbe-4212-97a5-f4e91fb0c822
    gatewayId: the-gateway
    id: 10e92dcc-6dbe-4212-97a5-f4e91fb0c822
    origin: Imported
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/imported-revoked)
      uid: uid(secret/imported-revoked)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:23.499199Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:23Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:23Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:23Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:23Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:23Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:23Z"
    crossplane.io/external-name: uid(subscription/leaked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/leaked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"22c3e153-09be-4121-9301-fabfa7f3ccf2","fields":{"apiId":"taken-over","applicationId":"app-leaked"}}'
    gateway.apiplatform.crossplane.io/leaked: a407f6c00d54514d696d00f4d3d201a5da1eff7347cb8e780a8f53bb2857e0ec
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/leaked-connection)","key":"token","resourceVersion":"744"}'
  creationTimestamp: "2027-01-06T07:26:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 22c3e153-09be-4121-9301-fabfa7f3ccf2
    applicationId: app-leaked
    createdAt: "2027-01-06T07:26:23Z"
    creationStamp: "2027-01-06T07:26:23.844428Z"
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
    tokenIssuedAt: "2027-01-06T07:26:25Z"
    updatedAt: "2027-01-06T07:26:25.791745Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:23Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:25Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: leaked-connection
  deployed: true
  leaks:
  - apiOpen: true
    confirmed: true
    located: true
    matched: true
    sha256: a407f6c00d54514d696d00f4d3d201a5da1eff7347cb8e780a8f53bb2857e0ec
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:28Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:28Z"
    crossplane.io/external-name: uid(subscription/moved)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/moved)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"22c3e153-09be-4121-9301-fabfa7f3ccf2","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-06T07:26:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 22c3e153-09be-4121-9301-fabfa7f3ccf2
    applicationId: app-moved
    createdAt: "2027-01-06T07:26:28Z"
    creationStamp: "2027-01-06T07:26:28.948850Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/moved)
    gatewayId: the-gateway
    id: uid(subscription/moved)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    updatedAt: "2027-01-06T07:26:28.948850Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:29Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:27Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:29Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:27Z"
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
    crossplane.io/external-name: 44b36b30-7747-4ee4-99fa-e5e85abde4bb
  creationTimestamp: "2027-01-06T07:26:52Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-14-0-inplace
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
    apiInternalId: ab3f5544-414b-46e2-b7cc-2865f2ab35f9
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2027-01-06T07:26:51Z"
    creationStamp: "2027-01-06T07:26:51.861840Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 44b36b30-7747-4ee4-99fa-e5e85abde4bb
    gatewayId: the-gateway
    id: 44b36b30-7747-4ee4-99fa-e5e85abde4bb
    origin: Imported
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:51.861840Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:52Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:52Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-06T07:26:52Z"
    message: the subscription is INACTIVE, but calls to API "observed" still pass,
      because some or all of its operations lack the policy subscription-validation;
      add that policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:53Z"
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
    crossplane.io/external-name: b092c862-1e73-4e24-a2c7-0c2f690e4dd1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b092c862-1e73-4e24-a2c7-0c2f690e4dd1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cd7893d5-f650-48a1-ae8c-2f327f063071","fields":{"apiId":"preview","applicationId":"app-before-rename"},"lateInitialized":["status"],"createdByPredecessor":true}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/before-rename-connection)","key":"token","resourceVersion":"929"}'
  creationTimestamp: "2027-01-06T07:26:34Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: renamed
  namespace: release-v0-14-0-inplace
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
    apiInternalId: cd7893d5-f650-48a1-ae8c-2f327f063071
    applicationId: app-before-rename
    createdAt: "2027-01-06T07:26:33Z"
    creationStamp: "2027-01-06T07:26:33.637019Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: b092c862-1e73-4e24-a2c7-0c2f690e4dd1
    gatewayId: the-gateway
    id: b092c862-1e73-4e24-a2c7-0c2f690e4dd1
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/before-rename-connection)
      uid: uid(secret/before-rename-connection)
    tokenIssuedAt: "2027-01-06T07:26:33Z"
    updatedAt: "2027-01-06T07:26:33.637019Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:35Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:35Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:35Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:35Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:27:47Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:47Z"
    crossplane.io/external-name: uid(subscription/replacing)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/replacing)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"81a985b1-bbd5-a754-e11e-5a3ae1ff2813","phase":"Propagating","since":"2027-01-06T07:27:47.318421Z","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"1289"}'
  creationTimestamp: "2027-01-06T07:27:45Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-14-0-inplace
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
    name: release-v0-14-0-inplace
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-replacing
    createdAt: "2027-01-06T07:27:46Z"
    creationStamp: "2027-01-06T07:27:46.444407Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/replacing)
    gatewayId: the-gateway
    id: uid(subscription/replacing)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "1289"
      uid: uid(secret/replacing)
    updatedAt: "2027-01-06T07:27:46.444407Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:46Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:46Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:46Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:46Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:47Z"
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
    secondCreationStamp: "2027-01-06T07:27:47.318248Z"
    secondId: 81a985b1-bbd5-a754-e11e-5a3ae1ff2813
    secondStatus: ACTIVE
    since: "2027-01-06T07:27:47.318421Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:54Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:54Z"
    crossplane.io/external-name: uid(subscription/revoked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2027-01-06T07:26:53Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-revoked
    createdAt: "2027-01-06T07:26:54Z"
    creationStamp: "2027-01-06T07:26:54.839591Z"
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
    unprotectedApi: true
    updatedAt: "2027-01-06T07:26:55.804136Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:55Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:55Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:55Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:55Z"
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
    crossplane.io/external-create-failed: "2027-01-06T07:27:36Z"
    crossplane.io/external-create-pending: "2027-01-06T07:27:37Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:37Z"
    crossplane.io/external-name: uid(subscription/revoked-and-renamed)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked-and-renamed)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-revoked-before-rename"}}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-before-rename)","key":"token","resourceVersion":"version(secret/revoked-before-rename)"}'
  creationTimestamp: "2027-01-06T07:27:35Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: revoked-and-renamed
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-revoked-before-rename
    createdAt: "2027-01-06T07:27:37Z"
    creationStamp: "2027-01-06T07:27:37.723545Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/revoked-and-renamed)
    gatewayId: the-gateway
    id: uid(subscription/revoked-and-renamed)
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-before-rename)
      uid: uid(secret/revoked-before-rename)
    unprotectedApi: true
    updatedAt: "2027-01-06T07:27:37.723545Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:37Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as it was before this Subscription took over; to let its token pass
      again, set spec.forProvider.status to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:27:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:37Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:29Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:29Z"
    crossplane.io/external-name: uid(subscription/revoked-beside-public)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked-beside-public)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"4f6e161e-9d34-4dbb-a7ec-dd887c33d812","fields":{"apiId":"partly-public","applicationId":"app-revoked-beside-public"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-beside-public)","key":"token","resourceVersion":"version(secret/revoked-beside-public)"}'
  creationTimestamp: "2027-01-06T07:26:29Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked-beside-public
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 4f6e161e-9d34-4dbb-a7ec-dd887c33d812
    applicationId: app-revoked-beside-public
    createdAt: "2027-01-06T07:26:29Z"
    creationStamp: "2027-01-06T07:26:29.829494Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/revoked-beside-public)
    gatewayId: the-gateway
    id: uid(subscription/revoked-beside-public)
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-beside-public)
      uid: uid(secret/revoked-beside-public)
    updatedAt: "2027-01-06T07:26:30.426821Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:30Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:30Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:30Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:30Z"
    message: 'the subscription is REVOKED, but these operations of API "partly-public"
      need no subscription: GET /health'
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
    crossplane.io/external-create-pending: "2027-01-06T07:27:18Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:27:20Z"
    crossplane.io/external-name: uid(subscription/rotated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/rotated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5cb2550e-a595-46e0-92f6-8af166cdcf8d","fields":{"apiId":"api","applicationId":"app-rotated"}}'
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/rotated-connection)","key":"token","resourceVersion":"1177"}'
  creationTimestamp: "2027-01-06T07:27:18Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 5cb2550e-a595-46e0-92f6-8af166cdcf8d
    applicationId: app-rotated
    createdAt: "2027-01-06T07:27:20Z"
    creationStamp: "2027-01-06T07:27:20.063926Z"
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
    tokenIssuedAt: "2027-01-06T07:27:22Z"
    updatedAt: "2027-01-06T07:27:22.022236Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:27:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:27:20Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:27:20Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:27:20Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:33Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:33Z"
    crossplane.io/external-name: uid(subscription/secret-renamed)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/secret-renamed)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cd7893d5-f650-48a1-ae8c-2f327f063071","fields":{"apiId":"preview","applicationId":"app-secret-renamed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/secret-renamed-connection)","key":"token","resourceVersion":"917"}'
  creationTimestamp: "2027-01-06T07:26:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: secret-renamed
  namespace: release-v0-14-0-inplace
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
    apiInternalId: cd7893d5-f650-48a1-ae8c-2f327f063071
    applicationId: app-secret-renamed
    createdAt: "2027-01-06T07:26:33Z"
    creationStamp: "2027-01-06T07:26:33.843817Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/secret-renamed)
    gatewayId: the-gateway
    id: uid(subscription/secret-renamed)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/secret-renamed-new)
      uid: uid(secret/secret-renamed-new)
    tokenIssuedAt: "2027-01-06T07:26:33Z"
    updatedAt: "2027-01-06T07:26:33.843817Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:40Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:40Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:40Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:26:40Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:32Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:32Z"
    crossplane.io/external-name: ac0bd402-5643-41f4-b0f6-660d072ab673
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ac0bd402-5643-41f4-b0f6-660d072ab673","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"54f4298a-88f6-49e4-a208-f363e39e0f0a","fields":{"apiId":"kept","applicationId":"app-token-lost"},"lateInitialized":["status"],"askedAgain":true,"tokenLostAt":"2027-01-06T07:26:32Z"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/token-lost-connection)","key":"token","resourceVersion":"version(secret/token-lost-connection)"}'
  creationTimestamp: "2027-01-06T07:26:31Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: token-lost
  namespace: release-v0-14-0-inplace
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
    apiInternalId: 54f4298a-88f6-49e4-a208-f363e39e0f0a
    applicationId: app-token-lost
    createdAt: "2027-01-06T07:26:32Z"
    creationStamp: "2027-01-06T07:26:32.680574Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: ac0bd402-5643-41f4-b0f6-660d072ab673
    gatewayId: the-gateway
    id: ac0bd402-5643-41f4-b0f6-660d072ab673
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/token-lost-connection)
      uid: uid(secret/token-lost-connection)
    tokenIssuedAt: "2027-01-06T07:26:32Z"
    updatedAt: "2027-01-06T07:26:32.680574Z"
  conditions:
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
  connectionSecretName: token-lost-connection
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:41Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:41Z"
    crossplane.io/external-name: template
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"template","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/template"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"template","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: template
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:41Z"
    creationStamp: "2027-01-06T07:25:41.960801Z"
    displayName: template
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    groupId: template
    id: template
    managedBy: organization
    origin: Created
    revision: c180d5b43f1bb149
    updatedAt: "2027-01-06T07:25:41Z"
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
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:42Z"
    crossplane.io/external-name: shared
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"shared","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/shared"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"shared","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:42Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: shared
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:42Z"
    creationStamp: "2027-01-06T07:25:42.428869Z"
    displayName: shared
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: shared
    origin: Created
    updateStamp: "2027-01-06T07:25:53.018596Z"
    updatedAt: "2027-01-06T07:25:53Z"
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
kind: Mcp
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:46Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:47Z"
    crossplane.io/external-name: tools
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"tools","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/tools"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"tools","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-5d7875bbe76c0fb55337-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: tools
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:47Z"
    creationStamp: "2027-01-06T07:25:47.224517Z"
    deployedAt: "2027-01-06T07:25:53Z"
    displayName: tools
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: tools
    origin: Created
    state: deployed
    updatedAt: "2027-01-06T07:25:53Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:48Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:48Z"
    crossplane.io/external-name: sharing
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"sharing","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/sharing"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"sharing","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: sharing
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:48Z"
    creationStamp: "2027-01-06T07:25:48.715275Z"
    deployedAt: "2027-01-06T07:25:53Z"
    displayName: sharing
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: sharing
    origin: Created
    revision: b16783b7cdbe3cfc
    state: deployed
    template: openai
    updatedAt: "2027-01-06T07:25:53Z"
    version: v1.0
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
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:47Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:48Z"
    crossplane.io/external-name: vendor
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"vendor","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/vendor"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"vendor","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-cde4453c3d1cc509a64f-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: vendor
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:48Z"
    creationStamp: "2027-01-06T07:25:48.108039Z"
    deployedAt: "2027-01-06T07:25:53Z"
    displayName: vendor
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: vendor
    origin: Created
    revision: 529098ce8fa7aed3
    state: deployed
    template: template
    updatedAt: "2027-01-06T07:25:53Z"
    version: v1.0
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
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:50Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:51Z"
    crossplane.io/external-name: chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/chat"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-7122edf04a666f583698-2c1f08d8839bca1bb4ec
  creationTimestamp: "2027-01-06T07:25:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: chat
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:25:51Z"
    creationStamp: "2027-01-06T07:25:51.043695Z"
    deployedAt: "2027-01-06T07:25:51Z"
    displayName: chat
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: chat
    origin: Created
    provider: vendor
    state: deployed
    updatedAt: "2027-01-06T07:25:51Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:51Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:51Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:51Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:03Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:04Z"
    crossplane.io/external-name: planner
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"planner","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/planner"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"planner","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-446548047f074e2c69be-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:26:03Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: planner
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:26:04Z"
    creationStamp: "2027-01-06T07:26:04.174270Z"
    deployedAt: "2027-01-06T07:26:04Z"
    displayName: Planner
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: planner
    origin: Created
    state: deployed
    updatedAt: "2027-01-06T07:26:04Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:04Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:04Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:04Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:05Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:05Z"
    crossplane.io/external-name: countries
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"countries","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/countries"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"countries","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:26:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: countries
  namespace: release-v0-14-0-inplace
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
    createdAt: "2027-01-06T07:26:05Z"
    creationStamp: "2027-01-06T07:26:05.794590Z"
    deployedAt: "2027-01-06T07:26:05Z"
    displayName: Countries
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: countries
    origin: Created
    state: deployed
    updatedAt: "2027-01-06T07:26:05Z"
    version: v1
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:05Z"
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
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:31Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:31Z"
    crossplane.io/external-name: early-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"early-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:30Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"early-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
  creationTimestamp: "2027-01-06T07:26:30Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: early-key
  namespace: release-v0-14-0-inplace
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
    name: release-v0-14-0-inplace
  suspended: true
  writeConnectionSecretToRef:
    name: early-key
status:
  atProvider:
    createdBy: admin
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: early-key
    issuedAt: "2027-01-06T07:26:30Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:31Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:31Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:31Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:04Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:04Z"
    crossplane.io/external-name: key-of-agent
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-agent","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:04Z","issuer":"","parent":"Agent/planner"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-agent","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"Agent/planner"}'
  creationTimestamp: "2027-01-06T07:26:03Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-agent
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:26:04.632875Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-agent
    issuedAt: "2027-01-06T07:26:04Z"
    parentId: planner
    parentKind: Agent
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:04Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:04Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:04Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:50Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:50Z"
    crossplane.io/external-name: key-of-chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:50Z","issuer":"","parent":"LlmProvider/vendor"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProvider/vendor"}'
  creationTimestamp: "2027-01-06T07:25:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-chat
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:25:50.254158Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-chat
    issuedAt: "2027-01-06T07:25:50Z"
    parentId: vendor
    parentKind: LlmProvider
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:50Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:50Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:50Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:06Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:06Z"
    crossplane.io/external-name: key-of-graphql
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-graphql","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:06Z","issuer":"","parent":"GraphQLApi/countries"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-graphql","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"GraphQLApi/countries"}'
  creationTimestamp: "2027-01-06T07:26:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-graphql
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:26:06.472755Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-graphql
    issuedAt: "2027-01-06T07:26:06Z"
    parentId: countries
    parentKind: GraphQLApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:06Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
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
  connectionSecretName: key-of-graphql
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:54Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:54Z"
    crossplane.io/external-name: key-of-team
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-team","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:54Z","issuer":"","parent":"LlmProxy/chat"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-team","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProxy/chat"}'
  creationTimestamp: "2027-01-06T07:25:54Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-team
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:25:54.864586Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-team
    issuedAt: "2027-01-06T07:25:54Z"
    parentId: chat
    parentKind: LlmProxy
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
  - lastTransitionTime: "2027-01-06T07:25:55Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:33Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:34Z"
    crossplane.io/external-name: key-secret-renamed
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-secret-renamed","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:33Z","issuer":"","parent":"RestApi/preview"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-secret-renamed","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/preview"}'
  creationTimestamp: "2027-01-06T07:26:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: key-secret-renamed
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:26:34.229756Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-secret-renamed
    issuedAt: "2027-01-06T07:26:33Z"
    parentId: preview
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:41Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:41Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:41Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:23Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:23Z"
    crossplane.io/external-name: leaked-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"leaked-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:25Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"leaked-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/leaked: 96c93090c1f598f0f80e2b73c6930bbff572b12c21c55c11f0abd97d45fadf8d
  creationTimestamp: "2027-01-06T07:26:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked-key
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:26:25.555357Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: leaked-key
    issuedAt: "2027-01-06T07:26:25Z"
    parentId: with-keys
    parentKind: RestApi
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
  connectionSecretName: leaked-key
  deployed: true
  leaks:
  - confirmed: true
    matched: true
    sha256: 96c93090c1f598f0f80e2b73c6930bbff572b12c21c55c11f0abd97d45fadf8d
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:26:28Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:28Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:27Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/moved-at: "2027-01-06T07:26:29Z"
  creationTimestamp: "2027-01-06T07:26:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:26:28.418959Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: moved-key
    issuedAt: "2027-01-06T07:26:27Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:29Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:27Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:27Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:58Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:58Z"
    crossplane.io/external-name: overlap-ended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlap-ended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlap-ended-key-r889ed28c","issuedAt":"2027-01-06T07:25:58Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlap-ended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:25:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended-key
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:25:58.800737Z"
    currentId: overlap-ended-key-r889ed28c
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlap-ended-key
    issuedAt: "2027-01-06T07:25:58Z"
    nextRotationAt: "2027-02-05T07:25:58Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:58Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:00Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:56Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:56Z"
    crossplane.io/external-name: overlapping-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlapping-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlapping-key-r34027363","issuedAt":"2027-01-06T07:25:57Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlapping-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:25:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping-key
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:25:57.330645Z"
    currentId: overlapping-key-r34027363
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlapping-key
    issuedAt: "2027-01-06T07:25:57Z"
    nextRotationAt: "2027-02-05T07:25:57Z"
    parentId: with-keys
    parentKind: RestApi
    retiring:
      creationStamp: "2027-01-06T07:25:56.816383Z"
      id: overlapping-key
      until: "2027-01-06T08:25:58Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:58Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:54Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:54Z"
    crossplane.io/external-name: own-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"own-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:54Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"own-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
  creationTimestamp: "2027-01-06T07:25:53Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: own-key
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:25:54.775198Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2099-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: own-key
    issuedAt: "2027-01-06T07:25:54Z"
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
  - lastTransitionTime: "2027-01-06T07:25:55Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-before-rename","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:26:33Z","issuer":"","parent":"RestApi/preview"}}'
  creationTimestamp: "2027-01-06T07:26:35Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed-key
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:26:33.613083Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-before-rename
    issuedAt: "2027-01-06T07:26:33Z"
    parentId: preview
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:39Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:39Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:54Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:54Z"
    crossplane.io/external-name: rotated-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"rotated-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:55Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"rotated-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:25:53Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated-key
  namespace: release-v0-14-0-inplace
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
    creationStamp: "2027-01-06T07:25:56.053333Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2027-04-06T07:25:55Z"
    gatewayId: the-gateway
    handledRotation: once
    id: rotated-key
    issuedAt: "2027-01-06T07:25:55Z"
    parentId: with-keys
    parentKind: RestApi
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
  - lastTransitionTime: "2027-01-06T07:25:54Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:00Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:00Z"
    crossplane.io/external-name: suspended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"suspended-key-r5d18f93e","issuedAt":"2027-01-06T07:26:01Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"suspended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T07:26:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: suspended-key
  namespace: release-v0-14-0-inplace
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
    currentId: suspended-key-r5d18f93e
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: suspended-key
    issuedAt: "2027-01-06T07:26:01Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:03Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:03Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:03Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:07Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:07Z"
    crossplane.io/external-name: callers
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"callers","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/callers"}'
  creationTimestamp: "2027-01-06T07:26:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: callers
  namespace: release-v0-14-0-inplace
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
    id: 24e58142-1927-4c70-a013-d57f6e191b38
    issuer: CN=callers
    name: callers-3bb87e8b6eb42049-cbc482930958196f
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=callers
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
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
  - lastTransitionTime: "2027-01-06T07:26:07Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:07Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:07Z"
    crossplane.io/external-name: identity
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"identity","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/identity","fields":{"chain":"ca4314c3e95f88e19b0ab0a252423e99","fingerprint":"277759b2802d90dcf84ec101116350593fef9af45bb724f6cbd078d8cb33c903","notAfter":"2100-01-01T00:00:00Z","summary":"f163a88d81bf5b802ffde241df1a0511"}}'
  creationTimestamp: "2027-01-06T07:26:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: identity
  namespace: release-v0-14-0-inplace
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
    id: 3e8c35d4-7d29-465b-8339-bfd894f8fd09
    issuer: CN=gateways
    name: identity-064e3ae7bb8abb56-689f6a627384c7dc
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=the-identity
    usage: identity
    validUntil: "2100-01-01T00:00:00Z"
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
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-name: by-hand
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/imported-ca","fields":{"importedId":"35c13e65-d0ab-490b-b781-2059be47fafd"}}'
  creationTimestamp: "2027-01-06T07:26:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-14-0-inplace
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
    id: 7ae2e7c3-aa5d-4f4d-a272-e1932569f3f3
    issuer: CN=d
    name: by-hand-40f7f60802a967ba-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:17Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:16Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:16Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:26:09Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:26:09Z"
    crossplane.io/external-name: partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace/partners"}'
  creationTimestamp: "2027-01-06T07:26:09Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: partners
  namespace: release-v0-14-0-inplace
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
    - id: b7741e63-28cc-4e73-8226-87332a10631a
      name: partners-d0e31734eb7a5afc-25176d75bb22a88d
    - id: 70af25ea-f338-4669-b246-cf6dfdcaf541
      name: partners-d0e31734eb7a5afc-d143d065ad721842
    id: b7741e63-28cc-4e73-8226-87332a10631a
    issuer: CN=partners-2
    name: partners-d0e31734eb7a5afc-25176d75bb22a88d
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 30abe54475d4db14
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2027-01-06T07:26:10Z"
      subject: CN=partners-3
    subject: CN=partners-2
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:26:10Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:10Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:14Z"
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
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:47Z"
  name: adopted
  namespace: release-v0-14-0-inplace
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZC1yZXZva2Vk
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:28Z"
  name: adopted-revoked
  namespace: release-v0-14-0-inplace
  uid: uid(secret/adopted-revoked)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZC1yZXZva2VkLXRoZW4taW5hY3RpdmU=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:30Z"
  name: adopted-revoked-then-inactive
  namespace: release-v0-14-0-inplace
  uid: uid(secret/adopted-revoked-then-inactive)
type: Opaque
---
apiVersion: v1
data:
  apiId: cHJldmlldw==
  subscriptionId: YjA5MmM4NjItMWU3My00ZTI0LWEyYzctMGMyZjY5MGU0ZGQx
  token: Mk1ZNlVKNU9LVkJGQk1aUjc3SUo2TDIyVlo2SDJES0pMMlBNM1MzUUpSUk5DNFdLS1JXTQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:33.335871664Z"
  creationTimestamp: "2027-01-06T07:26:33Z"
  name: before-rename-connection
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:26:44Z"
  name: by-name
  namespace: release-v0-14-0-inplace
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NjMyNjZjNjQtZGRlMy00YWUyLTkzNGItODBiMTZmZjUwODZj
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:44Z"
  name: by-name-connection
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:26:42Z"
  name: by-reference
  namespace: release-v0-14-0-inplace
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:43Z"
  name: by-selector
  namespace: release-v0-14-0-inplace
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:40Z"
  name: by-value
  namespace: release-v0-14-0-inplace
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  apiKey: MlNBTEVZV1pZUUg1WlZYS0lUVkZQWFlHTktUTk9HRFg2V01KN05MWFU0MkxZS1dPVE1FWQ==
  name: ZWFybHkta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:31Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:31Z"
  name: early-key
  namespace: release-v0-14-0-inplace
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
  token: ZWRpdGVkLXRva2Vu
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:16Z"
  name: edited
  namespace: release-v0-14-0-inplace
  uid: uid(secret/edited)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:20Z"
  name: exclusive
  namespace: release-v0-14-0-inplace
  uid: uid(secret/exclusive)
type: Opaque
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: NzE3MDFiNmQtMDQxMy00NzQ4LTk1YTYtYjEzYzJlNTQxMTQ4
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:22Z"
  name: exclusive-connection
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:26:58Z"
  name: expired
  namespace: release-v0-14-0-inplace
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: OTNiZDAwMzYtMTViMC00MjczLTlmMGEtMDk5ZGZhODNjNWU0
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:24Z"
  name: exported-inactive-connection
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:25:28Z"
  name: gateway
  namespace: release-v0-14-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: YTNlYzg0ZDktMDQ0OC00MGQxLWI2NmYtNzJiZjQyNTkyNDEx
  token: T1NGM05DM0ZNWTYzWUZRRFFCVVhURFlPUk1RN0JNUjI3SElGR0VaSTRLTDVaQ1hTSUNNTw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:46.003222722Z"
  creationTimestamp: "2027-01-06T07:26:46Z"
  name: generated-connection
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:26:06Z"
  name: identity
  namespace: release-v0-14-0-inplace
  uid: uid(secret/identity)
type: kubernetes.io/tls
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:49Z"
  name: imported
  namespace: release-v0-14-0-inplace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtZXhwaXJlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:25Z"
  name: imported-expired
  namespace: release-v0-14-0-inplace
  uid: uid(secret/imported-expired)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtbm90LWxhdGUtaW5pdGlhbGl6ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:27Z"
  name: imported-not-late-initialized
  namespace: release-v0-14-0-inplace
  uid: uid(secret/imported-not-late-initialized)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtcmV2b2tlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:22Z"
  name: imported-revoked
  namespace: release-v0-14-0-inplace
  uid: uid(secret/imported-revoked)
type: Opaque
---
apiVersion: v1
data:
  apiKey: Q1FCN1dSWFI2T0FTSk5QNDVCWERERk1VUEEySVJXS0FUVEVNVkFIV1hXREVYRlAyQ0IyWg==
  name: a2V5LWJlZm9yZS1yZW5hbWU=
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:33Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:33Z"
  name: key-before-rename
  namespace: release-v0-14-0-inplace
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
  apiKey: U0daQlU3SkFXNlhYTFBYRTVSR0JOVFZXSUNYSFdWU1VWQkRHVjJPTEEzRklORlFUTFhZWQ==
  header: WC1DYWxsZXI=
  name: a2V5LW9mLWFnZW50
  parentId: cGxhbm5lcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:04Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:04Z"
  creationTimestamp: "2027-01-06T07:26:04Z"
  name: key-of-agent
  namespace: release-v0-14-0-inplace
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
  apiKey: WVFFSktDTUZTNURVUFlUWUVWVU03SEVTU01VUVlCVzI3STM2WlZGWEdYQ0JBSFQzVUk2SQ==
  header: WC1BUEktS2V5
  name: a2V5LW9mLWNoYXQ=
  parentId: dmVuZG9y
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:50Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:50Z"
  creationTimestamp: "2027-01-06T07:25:50Z"
  name: key-of-chat
  namespace: release-v0-14-0-inplace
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
  apiKey: S0pIVkJEREpRUDdZU1BKRk9ONTY2WUQzQ01RRUJINEEzNEFZRDdITTZMRFhHTlNVSTZFSA==
  header: WC1DYWxsZXI=
  name: a2V5LW9mLWdyYXBocWw=
  parentId: Y291bnRyaWVz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:06Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:06Z"
  creationTimestamp: "2027-01-06T07:26:06Z"
  name: key-of-graphql
  namespace: release-v0-14-0-inplace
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
  apiKey: SjdUM1E2QzdLQ0tBNVQyS1VMMkRUREtHRUMySzVKM1dDM0E1TVBaMkdKWEJCUkJTS0czTg==
  header: WC1BUEktS2V5
  name: a2V5LW9mLXRlYW0=
  parentId: Y2hhdA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:54Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:54Z"
  creationTimestamp: "2027-01-06T07:25:54Z"
  name: key-of-team
  namespace: release-v0-14-0-inplace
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
  apiKey: TUtLVE1ON0xGR0FWWElMQjRCT0RLNTQ2RkQyQ0pOTENGN082Q08zTk5PVDJLWEQzM0haVA==
  name: a2V5LXNlY3JldC1yZW5hbWVk
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:33Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:33Z"
  name: key-secret-renamed
  namespace: release-v0-14-0-inplace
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
  apiKey: TUtLVE1ON0xGR0FWWElMQjRCT0RLNTQ2RkQyQ0pOTENGN082Q08zTk5PVDJLWEQzM0haVA==
  name: a2V5LXNlY3JldC1yZW5hbWVk
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:33Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:40Z"
  name: key-secret-renamed-new
  namespace: release-v0-14-0-inplace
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
  subscriptionId: ZGI4OWJhYjItNjE1Ny00Mzc5LWFkOWQtM2EwOTIyN2IwZDBi
  token: U0Q0VlhVTlFZV01GUENFQUU2QzJNSzI3SExQQjJWNEtKMjZTRDVFWjU2REtHNTdSVDROTg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:25.124771613Z"
  creationTimestamp: "2027-01-06T07:26:23Z"
  name: leaked-connection
  namespace: release-v0-14-0-inplace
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
  apiKey: M1hZVktMTjZXQktHUVlIVFRTRFZLU0NWWEVVN0dHNlVISE5PNExMNVdJMkZQQjcyUkdJNQ==
  header: WC1BUEktS2V5
  name: bGVha2VkLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:23Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:25Z"
  creationTimestamp: "2027-01-06T07:26:23Z"
  name: leaked-key
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:26:26Z"
  name: moved
  namespace: release-v0-14-0-inplace
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: STVJTEhIVUhFSE1GQUM3REUyWU8yUURDWlFXTTQ3WktTTEVaUVU2M1dLUjY1UUk2S01QNw==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:27Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:26:27Z"
  name: moved-key
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:26:52Z"
  name: observed
  namespace: release-v0-14-0-inplace
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  apiKey: U1dJVjNGRk83N01YNE1ZTVRFSFU2VDJCV0dDU1I0RkFIN1pHV0xPRDZPWFFPN1BVQ083VA==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcC1lbmRlZC1rZXktcjg4OWVkMjhj
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:58Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-06T07:26:00.008692679Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:58Z"
  creationTimestamp: "2027-01-06T07:25:58Z"
  name: overlap-ended-key
  namespace: release-v0-14-0-inplace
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
  apiKey: TFNVWE03NVFaNUtCUVIzSVZYSjJMTVU3WVhKUVZIWVUyT1pJRFc3WlJYSzVaNldQVVNXVw==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcHBpbmcta2V5LXIzNDAyNzM2Mw==
  parentId: d2l0aC1rZXlz
  previousApiKey: TjZaVEYzVDVHR0k0NkI2UVdITlhORTNDNUJLUUVNVVlDRUc0SkxMNFZMRzc3SFNLNE1BTg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:56Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-06T07:25:58.019223769Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:57Z"
  creationTimestamp: "2027-01-06T07:25:56Z"
  name: overlapping-key
  namespace: release-v0-14-0-inplace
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
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:54Z"
  creationTimestamp: "2027-01-06T07:25:55Z"
  name: own-key
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:25:53Z"
  name: own-key-value
  namespace: release-v0-14-0-inplace
  uid: uid(secret/own-key-value)
type: Opaque
---
apiVersion: v1
data:
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:45Z"
  name: replacing
  namespace: release-v0-14-0-inplace
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: MjYxYzI4MWQtZmRmNS00NDRlLThiODUtNmIwN2VjOWVmZDFm
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:46Z"
  name: replacing-connection
  namespace: release-v0-14-0-inplace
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
  creationTimestamp: "2027-01-06T07:26:53Z"
  name: revoked
  namespace: release-v0-14-0-inplace
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZWZvcmUtcmVuYW1l
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:27:33Z"
  name: revoked-before-rename
  namespace: release-v0-14-0-inplace
  uid: uid(secret/revoked-before-rename)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZXNpZGUtcHVibGlj
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:26:29Z"
  name: revoked-beside-public
  namespace: release-v0-14-0-inplace
  uid: uid(secret/revoked-beside-public)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: YThmZjdhMjctYjEzZi00YzUwLTk3YjAtZWQ5N2UxOTc0YzVh
  token: VkZZNU9VTFNPREpSRFdQTEdET09WVk9PSVA1WTUzVDVYRlZJV1hGV0lLTllEQjY0Tzc2Qg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:27:22.039177896Z"
  creationTimestamp: "2027-01-06T07:27:18Z"
  name: rotated-connection
  namespace: release-v0-14-0-inplace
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
  apiKey: T1E2UkNQS0RYV1Q0RExUT1BaWVVZUTM2WTdKRUtRSVBQRlhCMlNCQzQzT1lRRVRRVExKWQ==
  header: WC1BUEktS2V5
  name: cm90YXRlZC1rZXk=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:54Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:55Z"
  creationTimestamp: "2027-01-06T07:25:54Z"
  name: rotated-key
  namespace: release-v0-14-0-inplace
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
  subscriptionId: MWI3ZTM4NDItYzdlOS00NzM2LWI5ZTktMWNhN2JkMWJlZjg3
  token: V09HU1ZSMk9BREFDR1RKTEVKVlk2RVVGSTM0TVhRVkxJN1hQVUVPM0JTS1JNWlZaNVQzMg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:33.594403099Z"
  creationTimestamp: "2027-01-06T07:26:33Z"
  name: secret-renamed-connection
  namespace: release-v0-14-0-inplace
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
  subscriptionId: MWI3ZTM4NDItYzdlOS00NzM2LWI5ZTktMWNhN2JkMWJlZjg3
  token: V09HU1ZSMk9BREFDR1RKTEVKVlk2RVVGSTM0TVhRVkxJN1hQVUVPM0JTS1JNWlZaNVQzMg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:33.594403099Z"
  creationTimestamp: "2027-01-06T07:26:40Z"
  name: secret-renamed-new
  namespace: release-v0-14-0-inplace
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
  apiKey: UjJYNUxNMldSWFJJTURET1kyWVhHNDVWRFFPQUJJTkEyV1ZIQURLN0o0QVZTMzY1TUU1Mw==
  header: WC1BUEktS2V5
  name: c3VzcGVuZGVkLWtleS1yNWQxOGY5M2U=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:26:00Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-06T07:26:02.02850978Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:01Z"
  creationTimestamp: "2027-01-06T07:26:00Z"
  name: suspended-key
  namespace: release-v0-14-0-inplace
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
  subscriptionId: YWMwYmQ0MDItNTY0My00MWY0LWIwZjYtNjYwZDA3MmFiNjcz
  token: UTVUTjU0Q0YyQ0ZZRTRJS1ZEQ0tJQzQ2RUQzM0JSNjJWR0c3UDY1SzVRTUxUTVZCRk5GQQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:26:32.347751635Z"
  creationTimestamp: "2027-01-06T07:26:32Z"
  name: token-lost-connection
  namespace: release-v0-14-0-inplace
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
  namespace: release-v0-14-0-inplace
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/partners)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: partners
    uid: uid(certificate/partners)
  uid: uid(providerconfigusage/069224b7-a532-4a80-bf8b-79136df3ea2f)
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
  creationTimestamp: "2027-01-06T07:27:17Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/edited)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: edited
    uid: uid(subscription/edited)
  uid: uid(providerconfigusage/0743f112-8745-42a1-9053-902f08232594)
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
  creationTimestamp: "2027-01-06T07:25:46Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(mcp/tools)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Mcp
    name: tools
    uid: uid(mcp/tools)
  uid: uid(providerconfigusage/07a5daa0-05b0-4cba-9666-e188abae9757)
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
  creationTimestamp: "2027-01-06T07:27:27Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-not-late-initialized)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-not-late-initialized
    uid: uid(subscription/imported-not-late-initialized)
  uid: uid(providerconfigusage/0924f505-f765-42cd-88bb-a2a5b4106b55)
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
  creationTimestamp: "2027-01-06T07:25:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlap-ended-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlap-ended-key
    uid: uid(apikey/overlap-ended-key)
  uid: uid(providerconfigusage/12b3d489-f531-41d9-b230-1c2af181a93b)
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
  creationTimestamp: "2027-01-06T07:26:52Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/13dc9e8a-5de0-4134-b7af-165329718de0)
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
  creationTimestamp: "2027-01-06T07:25:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/vendor)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: vendor
    uid: uid(llmprovider/vendor)
  uid: uid(providerconfigusage/1a112df3-a0e4-4c94-82a1-72150b8f989c)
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
  creationTimestamp: "2027-01-06T07:26:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/secret-renamed)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: secret-renamed
    uid: uid(subscription/secret-renamed)
  uid: uid(providerconfigusage/1b7e3842-c7e9-4736-b9e9-1ca7bd1bef87)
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
  creationTimestamp: "2027-01-06T07:25:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/208f15da-14d2-4641-8c36-d09d0814de45)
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
  creationTimestamp: "2027-01-06T07:26:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/228476f1-f2c1-43b4-8372-474987a62fbb)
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
  creationTimestamp: "2027-01-06T07:26:32Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/preview)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: preview
    uid: uid(restapi/preview)
  uid: uid(providerconfigusage/25b789a6-b24d-4d97-8f07-d8e8fc9ddad2)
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
  creationTimestamp: "2027-01-06T07:27:45Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/261c281d-fdf5-444e-8b85-6b07ec9efd1f)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:27:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported-inactive)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported-inactive
    uid: uid(subscription/exported-inactive)
  uid: uid(providerconfigusage/31ad3880-5744-488a-b8e9-26798d937d58)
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
  creationTimestamp: "2027-01-06T07:25:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/3e9e1ce5-e815-490a-86a0-6ee3f4c69725)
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
  creationTimestamp: "2027-01-06T07:26:29Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/partly-public)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: partly-public
    uid: uid(restapi/partly-public)
  uid: uid(providerconfigusage/44cdf1a7-9e05-46e5-ba81-b711294a8a11)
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
  creationTimestamp: "2027-01-06T07:26:31Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/token-lost)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: token-lost
    uid: uid(subscription/token-lost)
  uid: uid(providerconfigusage/4a16719d-0ca7-4a06-9628-af85f9dd895d)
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
  creationTimestamp: "2027-01-06T07:26:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/4aa83cb5-8e70-4611-8bcb-985c456ee5be)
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
  creationTimestamp: "2027-01-06T07:27:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-expired)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-expired
    uid: uid(subscription/imported-expired)
  uid: uid(providerconfigusage/5010008a-58ff-44f3-a4f6-5000a81ab11f)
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
  creationTimestamp: "2027-01-06T07:26:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/51cfb013-457e-4d09-842d-e889bb331661)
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
  creationTimestamp: "2027-01-06T07:26:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/callers)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: callers
    uid: uid(certificate/callers)
  uid: uid(providerconfigusage/599b9087-e3c7-428b-95fa-86dffd62f737)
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
  creationTimestamp: "2027-01-06T07:25:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/6034b1da-004f-44ea-b483-2f87880095e0)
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
  creationTimestamp: "2027-01-06T07:26:44Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/63266c64-dde3-4ae2-934b-80b16ff5086c)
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
  creationTimestamp: "2027-01-06T07:26:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/for-partners)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: for-partners
    uid: uid(restapi/for-partners)
  uid: uid(providerconfigusage/65739542-3400-4775-963d-cc22fe93df70)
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
  creationTimestamp: "2027-01-06T07:26:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/leaked-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(providerconfigusage/684aba68-91dc-4a37-ad63-27610658b839)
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
  creationTimestamp: "2027-01-06T07:25:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/6bf76551-1e59-4e3b-9434-eecc010ccc56)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/70d33ee6-08d2-48b7-9c67-c8813d88d203)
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
  creationTimestamp: "2027-01-06T07:27:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-revoked)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-revoked
    uid: uid(subscription/imported-revoked)
  uid: uid(providerconfigusage/78424654-0351-4273-b4e9-bb3c0bd43613)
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
  creationTimestamp: "2027-01-06T07:27:30Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted-revoked-then-inactive)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted-revoked-then-inactive
    uid: uid(subscription/adopted-revoked-then-inactive)
  uid: uid(providerconfigusage/7a273a33-60b1-4f1d-92cf-0fcdd6c1b656)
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
  creationTimestamp: "2027-01-06T07:25:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/own-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: own-key
    uid: uid(apikey/own-key)
  uid: uid(providerconfigusage/7a56de0b-d768-4972-9834-e099d11f017e)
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
  creationTimestamp: "2027-01-06T07:26:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exclusive)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exclusive
    uid: uid(subscription/exclusive)
  uid: uid(providerconfigusage/7ca61bf4-175f-4b76-aab5-2354ea34c3d8)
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
  creationTimestamp: "2027-01-06T07:25:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlapping-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlapping-key
    uid: uid(apikey/overlapping-key)
  uid: uid(providerconfigusage/7f05264a-30d2-4e1c-b094-07134114ce59)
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
  creationTimestamp: "2027-01-06T07:26:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/81becd27-bc68-4c61-8edb-ddba3470bccc)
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
  creationTimestamp: "2027-01-06T07:25:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/86ce513d-bf3d-4bb3-a7be-bdde84828190)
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
  creationTimestamp: "2027-01-06T07:26:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/89c26638-4c72-4c57-b95a-fd4d691740e2)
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
  creationTimestamp: "2027-01-06T07:26:42Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/89de50e8-01d2-4fc5-a41c-7900e13f070f)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:53Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/rotated-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: rotated-key
    uid: uid(apikey/rotated-key)
  uid: uid(providerconfigusage/8e0cef43-0a8c-445f-9807-74a4e7ddb944)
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
  creationTimestamp: "2027-01-06T07:26:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-key
    uid: uid(apikey/suspended-key)
  uid: uid(providerconfigusage/93cf3c39-5372-47e4-a8f1-bd07f73bdd63)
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
  creationTimestamp: "2027-01-06T07:26:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/9825d7a8-f564-47e4-8e4f-e9f01db53c1c)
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
  creationTimestamp: "2027-01-06T07:26:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/identity)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: identity
    uid: uid(certificate/identity)
  uid: uid(providerconfigusage/9c2ad677-8e26-4315-9e41-d7b3abfb35ae)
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
  creationTimestamp: "2027-01-06T07:26:45Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/generated)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(providerconfigusage/a3ec84d9-0448-40d1-b66f-72bf42592411)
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
  creationTimestamp: "2027-01-06T07:25:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovidertemplate/template)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProviderTemplate
    name: template
    uid: uid(llmprovidertemplate/template)
  uid: uid(providerconfigusage/a458d7ac-3faa-4774-a11e-fc2246a8e39f)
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
  creationTimestamp: "2027-01-06T07:26:34Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/renamed)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: renamed
    uid: uid(subscription/renamed)
  uid: uid(providerconfigusage/a5c243db-28e2-45c3-a8d5-1b588a268edb)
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
  creationTimestamp: "2027-01-06T07:26:03Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(agent/planner)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Agent
    name: planner
    uid: uid(agent/planner)
  uid: uid(providerconfigusage/a63b0872-fb37-4cde-8804-b1bb9e6497d9)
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
  creationTimestamp: "2027-01-06T07:27:18Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/rotated)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: rotated
    uid: uid(subscription/rotated)
  uid: uid(providerconfigusage/a8ff7a27-b13f-4c50-97b0-ed97e1974c5a)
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
  creationTimestamp: "2027-01-06T07:25:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/ac4cc3dc-3a97-47a0-b8aa-20e64f049244)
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
  creationTimestamp: "2027-01-06T07:26:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(graphqlapi/countries)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: GraphQLApi
    name: countries
    uid: uid(graphqlapi/countries)
  uid: uid(providerconfigusage/ad57110b-00ef-4258-b7cb-710d1f76bf85)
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
  creationTimestamp: "2027-01-06T07:26:29Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-beside-public)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-beside-public
    uid: uid(subscription/revoked-beside-public)
  uid: uid(providerconfigusage/b04a3760-f3f4-4609-bd9c-62c1aee44014)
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
  creationTimestamp: "2027-01-06T07:25:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/b3a1875c-23ae-46d7-a075-e024062c5be0)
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
  creationTimestamp: "2027-01-06T07:26:31Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/kept)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: kept
    uid: uid(restapi/kept)
  uid: uid(providerconfigusage/b59d4db0-9341-49ae-8193-730b3d7d514b)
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
  creationTimestamp: "2027-01-06T07:26:35Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/renamed-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: renamed-key
    uid: uid(apikey/renamed-key)
  uid: uid(providerconfigusage/b7442820-84da-4964-83ee-42edb834a42c)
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
  creationTimestamp: "2027-01-06T07:25:42Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(managedsecret/shared)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ManagedSecret
    name: shared
    uid: uid(managedsecret/shared)
  uid: uid(providerconfigusage/b86c5ca5-1f47-48ba-9600-2adab2929c25)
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
  creationTimestamp: "2027-01-06T07:26:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-graphql)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-graphql
    uid: uid(apikey/key-of-graphql)
  uid: uid(providerconfigusage/c26c6f94-7cf0-48d1-80df-cfb170493794)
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
  creationTimestamp: "2027-01-06T07:26:30Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(apikey/early-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: early-key
    uid: uid(apikey/early-key)
  uid: uid(providerconfigusage/c5e91b83-1f41-45c9-a122-15ac3ce013bc)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: early-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:26:03Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-agent)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-agent
    uid: uid(apikey/key-of-agent)
  uid: uid(providerconfigusage/c87b8bdb-df61-461d-8d8a-34ed196e8073)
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
  creationTimestamp: "2027-01-06T07:26:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/cbce8665-c0c7-4bdd-bb3d-73272cefd2d1)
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
  creationTimestamp: "2027-01-06T07:27:35Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-and-renamed)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-and-renamed
    uid: uid(subscription/revoked-and-renamed)
  uid: uid(providerconfigusage/ce85106a-d83f-4797-8d54-599630679d0e)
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
  creationTimestamp: "2027-01-06T07:25:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-chat)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-chat
    uid: uid(apikey/key-of-chat)
  uid: uid(providerconfigusage/d483c02c-ad7a-4d1f-b3e3-37b89d4d6bbf)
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
  creationTimestamp: "2027-01-06T07:25:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/sharing)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: sharing
    uid: uid(llmprovider/sharing)
  uid: uid(providerconfigusage/d555a02a-e6cd-4302-9af4-de305f47cb44)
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
  creationTimestamp: "2027-01-06T07:26:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/leaked)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(providerconfigusage/db89bab2-6157-4379-ad9d-3a09227b0d0b)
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
  creationTimestamp: "2027-01-06T07:26:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/mutual-tls)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: mutual-tls
    uid: uid(restapi/mutual-tls)
  uid: uid(providerconfigusage/df89db60-9407-4484-a099-b519092f6932)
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
  creationTimestamp: "2027-01-06T07:25:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-team)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-team
    uid: uid(apikey/key-of-team)
  uid: uid(providerconfigusage/dfd4e311-aee0-4678-a23d-57ee480978fa)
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
  creationTimestamp: "2027-01-06T07:25:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-14-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/e06700c0-bc57-41cf-be23-d1004277cd78)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-14-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/e15c820c-0b85-45e8-b915-54a0ff460a0d)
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
  creationTimestamp: "2027-01-06T07:26:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/exclusive)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: exclusive
    uid: uid(subscriptionplan/exclusive)
  uid: uid(providerconfigusage/e4d22f4f-8610-4b7d-bdd0-9e566abf2998)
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
  creationTimestamp: "2027-01-06T07:26:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-secret-renamed)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-secret-renamed
    uid: uid(apikey/key-secret-renamed)
  uid: uid(providerconfigusage/e8259c82-e852-430f-9688-f9326e449d1d)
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
  creationTimestamp: "2027-01-06T07:25:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/e8c90ab9-dcf4-47bd-9cd8-42b4aa109086)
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
  creationTimestamp: "2027-01-06T07:27:28Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted-revoked)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted-revoked
    uid: uid(subscription/adopted-revoked)
  uid: uid(providerconfigusage/e8ee7105-025e-429e-82a5-e1204a01b7be)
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
  creationTimestamp: "2027-01-06T07:25:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmproxy/chat)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProxy
    name: chat
    uid: uid(llmproxy/chat)
  uid: uid(providerconfigusage/e96de40e-121c-400b-8ec2-558c783621d6)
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
  creationTimestamp: "2027-01-06T07:26:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-14-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/fe0ba0eb-8afd-405c-88e1-1bc67ae0d0b6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: imported-ca
