---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-02T03:35:57Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-9-0-legacy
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
  - lastTransitionTime: "2027-01-02T03:35:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:57Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:57Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:57Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:58Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-02T03:35:57Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-02T03:35:46Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-9-0-legacy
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
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-02T03:35:47Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 50
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-02T03:35:58Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-9-0-legacy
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
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-02T03:35:59Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2027-01-02T03:35:47Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-9-0-legacy
  name: release-v0-9-0-legacy
  uid: uid(clusterproviderconfig/release-v0-9-0-legacy)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-9-0-legacy
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-02T03:35:47Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 7921b6f7-c4d6-4cce-874b-c0eee2eec858
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"7921b6f7-c4d6-4cce-874b-c0eee2eec858","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2027-01-02T03:35:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-9-0-legacy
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
    createdAt: "2027-01-02T03:35:47Z"
    creationStamp: "2027-01-02T03:35:47.308914Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 7921b6f7-c4d6-4cce-874b-c0eee2eec858
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-02T03:35:47Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:47Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:58Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:58Z"
    crossplane.io/external-name: 575a10f4-27cc-4b66-85cc-430a41e24f78
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"575a10f4-27cc-4b66-85cc-430a41e24f78","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Exclusive","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-9-0-legacy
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
    createdAt: "2027-01-02T03:35:57Z"
    creationStamp: "2027-01-02T03:35:57.964846Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 575a10f4-27cc-4b66-85cc-430a41e24f78
    origin: Adopted
    planName: Exclusive
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-02T03:35:57Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:58Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:58Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:47Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:47Z"
    crossplane.io/external-name: acd03b4a-a079-4ced-84a0-6887d6a45621
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"acd03b4a-a079-4ced-84a0-6887d6a45621","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-9-0-legacy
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
    createdAt: "2027-01-02T03:35:47Z"
    creationStamp: "2027-01-02T03:35:47.706364Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: acd03b4a-a079-4ced-84a0-6887d6a45621
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2027-01-02T03:35:47Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:47Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:47Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:47Z"
    crossplane.io/external-name: 5390bdb6-6510-4e26-b729-61d248d8dc93
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"5390bdb6-6510-4e26-b729-61d248d8dc93","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-9-0-legacy
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-9-0-legacy
status:
  atProvider:
    createdAt: "2027-01-02T03:35:47Z"
    creationStamp: "2027-01-02T03:35:47.648306Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 5390bdb6-6510-4e26-b729-61d248d8dc93
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-02T03:35:47Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:47Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:48Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:48Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-legacy/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-9-0-legacy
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
    createdAt: "2027-01-02T03:35:48Z"
    creationStamp: "2027-01-02T03:35:48.141057Z"
    deployedAt: "2027-01-02T03:35:48Z"
    displayName: api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: api
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionPlans:
    - Bronze
    - Gold
    - Silver
    subscriptionValidation: Missing
    updatedAt: "2027-01-02T03:35:48Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:48Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:59Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:59Z"
    crossplane.io/external-name: partly-public
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partly-public","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-legacy/partly-public"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"partly-public","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: partly-public
  namespace: release-v0-9-0-legacy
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
    createdAt: "2027-01-02T03:35:59Z"
    creationStamp: "2027-01-02T03:35:59.526438Z"
    deployedAt: "2027-01-02T03:35:59Z"
    displayName: partly-public
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: partly-public
    origin: Created
    publicOperations:
    - GET /health
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-02T03:35:59Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:59Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:48Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:48Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-legacy/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-9-0-legacy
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
    createdAt: "2027-01-02T03:35:47Z"
    creationStamp: "2027-01-02T03:35:47.870149Z"
    deployedAt: "2027-01-02T03:35:48Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-02T03:35:48Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:48Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:36:00Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:00Z"
    crossplane.io/external-name: 0dcdc73d-0cac-4ac6-97a6-53eaf366383a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"0dcdc73d-0cac-4ac6-97a6-53eaf366383a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-adopted"}}'
  creationTimestamp: "2027-01-02T03:36:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-9-0-legacy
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2027-01-02T03:36:00Z"
    creationStamp: "2027-01-02T03:36:00.572367Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 0dcdc73d-0cac-4ac6-97a6-53eaf366383a
    origin: Adopted
    status: ACTIVE
    updatedAt: "2027-01-02T03:36:00.687057Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:00Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:36:00Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:00Z"
    crossplane.io/external-name: 732b1856-f17e-46b2-996d-0ca4df6074e4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"732b1856-f17e-46b2-996d-0ca4df6074e4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-name)","key":"token","resourceVersion":"version(secret/by-name)"}'
  creationTimestamp: "2027-01-02T03:36:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: release-v0-9-0-legacy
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-by-name
    createdAt: "2027-01-02T03:36:00Z"
    creationStamp: "2027-01-02T03:36:00.361757Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 732b1856-f17e-46b2-996d-0ca4df6074e4
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 7921b6f7-c4d6-4cce-874b-c0eee2eec858
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2027-01-02T03:36:00.361757Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:00Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:36:00Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:00Z"
    crossplane.io/external-name: 22db45c1-c460-4a28-9894-a646c20dda19
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"22db45c1-c460-4a28-9894-a646c20dda19","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-reference)","key":"token","resourceVersion":"version(secret/by-reference)"}'
  creationTimestamp: "2027-01-02T03:36:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: release-v0-9-0-legacy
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
    name: release-v0-9-0-legacy
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-by-reference
    createdAt: "2027-01-02T03:36:00Z"
    creationStamp: "2027-01-02T03:36:00.113171Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 22db45c1-c460-4a28-9894-a646c20dda19
    origin: Created
    status: ACTIVE
    subscriptionPlanId: acd03b4a-a079-4ced-84a0-6887d6a45621
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2027-01-02T03:36:00.113171Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:00Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:36:00Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:00Z"
    crossplane.io/external-name: b5b3f0ff-b800-4180-bbbe-e346d8de203b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b5b3f0ff-b800-4180-bbbe-e346d8de203b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-selector)","key":"token","resourceVersion":"version(secret/by-selector)"}'
  creationTimestamp: "2027-01-02T03:36:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: release-v0-9-0-legacy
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-by-selector
    createdAt: "2027-01-02T03:36:00Z"
    creationStamp: "2027-01-02T03:36:00.266624Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: b5b3f0ff-b800-4180-bbbe-e346d8de203b
    origin: Created
    status: ACTIVE
    subscriptionPlanId: acd03b4a-a079-4ced-84a0-6887d6a45621
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2027-01-02T03:36:00.266624Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:00Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:59Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:59Z"
    crossplane.io/external-name: b7b7a411-f48d-4226-ad7b-ab4bb3d6d498
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b7b7a411-f48d-4226-ad7b-ab4bb3d6d498","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-value)","key":"token","resourceVersion":"version(secret/by-value)"}'
  creationTimestamp: "2027-01-02T03:35:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: release-v0-9-0-legacy
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: 7921b6f7-c4d6-4cce-874b-c0eee2eec858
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2027-01-02T03:35:59Z"
    creationStamp: "2027-01-02T03:35:59.980285Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: b7b7a411-f48d-4226-ad7b-ab4bb3d6d498
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 7921b6f7-c4d6-4cce-874b-c0eee2eec858
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2027-01-02T03:35:59.980285Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:59Z"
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
    crossplane.io/external-name: 2e5d37d9-853f-4ce9-a307-779ac19cd3fe
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2e5d37d9-853f-4ce9-a307-779ac19cd3fe","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"333efdde-2283-41f5-9a1a-c9cd909b96ab","fields":{"apiId":"taken-over","applicationId":"app-exclusive"}}'
  creationTimestamp: "2027-01-02T03:35:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-9-0-legacy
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
    apiInternalId: 333efdde-2283-41f5-9a1a-c9cd909b96ab
    applicationId: app-exclusive
    createdAt: "2027-01-02T03:35:57Z"
    creationStamp: "2027-01-02T03:35:57.964911Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 2e5d37d9-853f-4ce9-a307-779ac19cd3fe
    origin: Adopted
    status: ACTIVE
    subscriptionPlanId: 575a10f4-27cc-4b66-85cc-430a41e24f78
    subscriptionPlanName: Exclusive
    token:
      key: token
      resourceVersion: version(secret/exclusive)
      uid: uid(secret/exclusive)
    updatedAt: "2027-01-02T03:35:57.964911Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:58Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:58Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:58Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:36:01Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:01Z"
    crossplane.io/external-name: 4da69d8e-0975-482b-a7c4-cfe2fc5c5c3a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"4da69d8e-0975-482b-a7c4-cfe2fc5c5c3a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2027-01-02T03:36:01Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-9-0-legacy
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-02T02:36:01Z"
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-expired
    createdAt: "2027-01-02T03:36:01Z"
    creationStamp: "2027-01-02T03:36:01.339830Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 4da69d8e-0975-482b-a7c4-cfe2fc5c5c3a
    origin: Created
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/expired)
      uid: uid(secret/expired)
    unprotectedApi: true
    updatedAt: "2027-01-02T03:36:01.339830Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:01Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:01Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-02T02:36:01Z; to restore access, set a later spec.expiresAt or remove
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
    crossplane.io/external-name: 13ef4447-f55e-46bf-8d9d-38e966139e01
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"13ef4447-f55e-46bf-8d9d-38e966139e01","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2027-01-02T03:36:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-9-0-legacy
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2027-01-02T03:36:00Z"
    creationStamp: "2027-01-02T03:36:00.711485Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 13ef4447-f55e-46bf-8d9d-38e966139e01
    origin: Imported
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-02T03:36:00.711485Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:36:00Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:00Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:59Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:59Z"
    crossplane.io/external-name: a654f77a-6a98-4cff-9a14-af50f46f79f2
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a654f77a-6a98-4cff-9a14-af50f46f79f2","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"333efdde-2283-41f5-9a1a-c9cd909b96ab","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-02T03:35:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved
  namespace: release-v0-9-0-legacy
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
  replacementPolicy: Never
status:
  atProvider:
    apiId: taken-over
    apiInternalId: 333efdde-2283-41f5-9a1a-c9cd909b96ab
    applicationId: app-moved
    createdAt: "2027-01-02T03:35:59Z"
    creationStamp: "2027-01-02T03:35:59.363965Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: a654f77a-6a98-4cff-9a14-af50f46f79f2
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    updatedAt: "2027-01-02T03:35:59.363965Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:59Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:36:04Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:04Z"
    crossplane.io/external-name: 1efae4fe-e6cb-4b63-8e29-09e695e4538b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1efae4fe-e6cb-4b63-8e29-09e695e4538b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-plan-changed"},"formerIds":["5c246baa-badc-4024-a61a-e87f35b89fc4"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/plan-changed)","key":"token","resourceVersion":"version(secret/plan-changed)"}'
  creationTimestamp: "2027-01-02T03:36:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: plan-changed
  namespace: release-v0-9-0-legacy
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-plan-changed
    createdAt: "2027-01-02T03:36:04Z"
    creationStamp: "2027-01-02T03:36:04.549341Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1efae4fe-e6cb-4b63-8e29-09e695e4538b
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 7921b6f7-c4d6-4cce-874b-c0eee2eec858
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/plan-changed)
      uid: uid(secret/plan-changed)
    updatedAt: "2027-01-02T03:36:04.549341Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:04Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:04Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:04Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:04Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  formerIds:
  - 5c246baa-badc-4024-a61a-e87f35b89fc4
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-02T03:36:09Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:09Z"
    crossplane.io/external-name: e167077f-6be9-495a-812d-09b0b98d53ee
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e167077f-6be9-495a-812d-09b0b98d53ee","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"ba1b9b00-bef5-4b00-bc5f-ca88b4909739","phase":"Propagating","since":"2027-01-02T03:36:09.304122Z","routerBacklog":"39.991s","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"2145"}'
  creationTimestamp: "2027-01-02T03:36:09Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-9-0-legacy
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
    name: release-v0-9-0-legacy
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-replacing
    createdAt: "2027-01-02T03:36:09Z"
    creationStamp: "2027-01-02T03:36:09.148466Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: e167077f-6be9-495a-812d-09b0b98d53ee
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "2145"
      uid: uid(secret/replacing)
    updatedAt: "2027-01-02T03:36:09.148466Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:09Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:09Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:09Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:09Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:36:09Z"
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
    routerBacklog: 39.991s
    secondCreationStamp: "2027-01-02T03:36:09.303467Z"
    secondId: ba1b9b00-bef5-4b00-bc5f-ca88b4909739
    secondStatus: ACTIVE
    since: "2027-01-02T03:36:09.304122Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:36:00Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:36:00Z"
    crossplane.io/external-name: cf20e3d7-742a-4a60-8874-b006461c5712
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"cf20e3d7-742a-4a60-8874-b006461c5712","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"95f0af13-4569-4ee1-8090-99af99a19bde","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2027-01-02T03:36:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-9-0-legacy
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
    apiInternalId: 95f0af13-4569-4ee1-8090-99af99a19bde
    applicationId: app-revoked
    createdAt: "2027-01-02T03:36:00Z"
    creationStamp: "2027-01-02T03:36:00.984397Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: cf20e3d7-742a-4a60-8874-b006461c5712
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked)
      uid: uid(secret/revoked)
    unprotectedApi: true
    updatedAt: "2027-01-02T03:36:01.091046Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:36:01Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:36:01Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:36:01Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:36:01Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:59Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:59Z"
    crossplane.io/external-name: 2e03a885-d4d0-45cd-b5f1-a3dd1a135ad5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2e03a885-d4d0-45cd-b5f1-a3dd1a135ad5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"60d06792-7504-4eb7-af7b-4ecce64a64f3","fields":{"apiId":"partly-public","applicationId":"app-revoked-beside-public"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-beside-public)","key":"token","resourceVersion":"version(secret/revoked-beside-public)"}'
  creationTimestamp: "2027-01-02T03:35:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked-beside-public
  namespace: release-v0-9-0-legacy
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
  replacementPolicy: Never
status:
  atProvider:
    apiId: partly-public
    apiInternalId: 60d06792-7504-4eb7-af7b-4ecce64a64f3
    applicationId: app-revoked-beside-public
    createdAt: "2027-01-02T03:35:59Z"
    creationStamp: "2027-01-02T03:35:59.535787Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 2e03a885-d4d0-45cd-b5f1-a3dd1a135ad5
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-beside-public)
      uid: uid(secret/revoked-beside-public)
    updatedAt: "2027-01-02T03:35:59.631263Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:59Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:59Z"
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
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-name: by-hand
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-legacy/imported-ca","fields":{"importedId":"c6d9ecda-cd36-4980-885e-1edf5379eaa6"}}'
  creationTimestamp: "2027-01-02T03:35:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-9-0-legacy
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
    id: 11d9c75e-5090-40cf-82d5-4bb0fdf1c032
    issuer: CN=d
    name: by-hand-e05b3e4ebf71de6a-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:57Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:57Z"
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  name: adopted
  namespace: release-v0-9-0-legacy
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:36:00Z"
  name: by-name
  namespace: release-v0-9-0-legacy
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NzMyYjE4NTYtZjE3ZS00NmIyLTk5NmQtMGNhNGRmNjA3NGU0
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:36:00Z"
  name: by-name-connection
  namespace: release-v0-9-0-legacy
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  name: by-reference
  namespace: release-v0-9-0-legacy
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:36:00Z"
  name: by-selector
  namespace: release-v0-9-0-legacy
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:59Z"
  name: by-value
  namespace: release-v0-9-0-legacy
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:57Z"
  name: exclusive
  namespace: release-v0-9-0-legacy
  uid: uid(secret/exclusive)
type: Opaque
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: MmU1ZDM3ZDktODUzZi00Y2U5LWEzMDctNzc5YWMxOWNkM2Zl
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:58Z"
  name: exclusive-connection
  namespace: release-v0-9-0-legacy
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
  creationTimestamp: "2027-01-02T03:36:01Z"
  name: expired
  namespace: release-v0-9-0-legacy
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:46Z"
  name: gateway
  namespace: release-v0-9-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:36:00Z"
  name: imported
  namespace: release-v0-9-0-legacy
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:58Z"
  name: moved
  namespace: release-v0-9-0-legacy
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcGxhbi1jaGFuZ2Vk
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:36:04Z"
  name: plan-changed
  namespace: release-v0-9-0-legacy
  uid: uid(secret/plan-changed)
type: Opaque
---
apiVersion: v1
data:
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:36:09Z"
  name: replacing
  namespace: release-v0-9-0-legacy
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: ZTE2NzA3N2YtNmJlOS00OTVhLTgxMmQtMDliMGI5OGQ1M2Vl
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:36:09Z"
  name: replacing-connection
  namespace: release-v0-9-0-legacy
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  name: revoked
  namespace: release-v0-9-0-legacy
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZXNpZGUtcHVibGlj
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:59Z"
  name: revoked-beside-public
  namespace: release-v0-9-0-legacy
  uid: uid(secret/revoked-beside-public)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/exclusive)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: exclusive
    uid: uid(subscriptionplan/exclusive)
  uid: uid(providerconfigusage/0543ed93-6fcf-42d9-822a-e3a6e6d4b60c)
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
  creationTimestamp: "2027-01-02T03:36:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/plan-changed)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: plan-changed
    uid: uid(subscription/plan-changed)
  uid: uid(providerconfigusage/0f4672cf-d37e-4dff-bdc6-2074901194a2)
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
  creationTimestamp: "2027-01-02T03:35:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/1050e92b-198e-4598-a790-461da293ca4e)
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/140c9347-2276-470f-94d0-009035850adb)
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
  creationTimestamp: "2027-01-02T03:35:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/partly-public)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: partly-public
    uid: uid(restapi/partly-public)
  uid: uid(providerconfigusage/2a88b962-c80f-496e-9558-d3948285ccc1)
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
  creationTimestamp: "2027-01-02T03:35:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/2cff771a-c346-4e18-8058-0f0f5b5f2060)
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
  creationTimestamp: "2027-01-02T03:35:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/32ad086f-cef8-412e-a9bc-7fde72f493de)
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/78e41102-5414-453c-b280-7676a7d00c62)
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
  creationTimestamp: "2027-01-02T03:35:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-9-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/a07263a7-bce3-48ad-b810-78184936bf4c)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-9-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-beside-public)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-beside-public
    uid: uid(subscription/revoked-beside-public)
  uid: uid(providerconfigusage/a9ad5420-4185-4873-8ccb-98ef0ead14d5)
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
  creationTimestamp: "2027-01-02T03:35:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/aa5a57be-b2fd-49a5-a946-9a80854b7321)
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
  creationTimestamp: "2027-01-02T03:35:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/aeeed96d-d096-490f-be7d-6e7bc47828be)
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-9-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/b2fcae9a-42c8-4301-8f44-e09faea51c57)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-9-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/b8ed4959-8020-4ccb-8c52-22d08eaaaf2c)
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
  creationTimestamp: "2027-01-02T03:35:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/b91f001c-33dc-49aa-aabf-31c9b9da39e6)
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/bc95c9a3-d58d-49c6-935e-ea7031e71cf2)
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
  creationTimestamp: "2027-01-02T03:36:01Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/d449cd8c-5f99-464d-8381-81d9c7e19bf7)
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
  creationTimestamp: "2027-01-02T03:36:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/e7ff0b95-3f4c-474a-abba-af6de118353c)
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
  creationTimestamp: "2027-01-02T03:35:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exclusive)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exclusive
    uid: uid(subscription/exclusive)
  uid: uid(providerconfigusage/ee0d03c8-3efc-4044-afb4-8ac94c24ed8d)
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
  creationTimestamp: "2027-01-02T03:36:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-9-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/f64d2974-17b5-4f4f-8c88-891488fa8e66)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-9-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:36:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: release-v0-9-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/fc3aaa0c-3249-4d98-bda7-e48c545b2265)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-name
