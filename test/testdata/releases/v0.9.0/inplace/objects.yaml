---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-02T03:35:22Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-9-0-inplace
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
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-02T03:35:22Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-02T03:35:08Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-9-0-inplace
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
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-02T03:35:08Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 60
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-02T03:35:23Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-9-0-inplace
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
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-02T03:35:23Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2027-01-02T03:35:08Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-9-0-inplace
  name: release-v0-9-0-inplace
  uid: uid(clusterproviderconfig/release-v0-9-0-inplace)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-9-0-inplace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:08Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-02T03:35:08Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 0544f903-a995-410b-bd64-99462876c468
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"0544f903-a995-410b-bd64-99462876c468","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2027-01-02T03:35:08Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-9-0-inplace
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
    createdAt: "2027-01-02T03:35:08Z"
    creationStamp: "2027-01-02T03:35:08.917820Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 0544f903-a995-410b-bd64-99462876c468
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-02T03:35:08Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:09Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:22Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:22Z"
    crossplane.io/external-name: 469c2d7b-f9ef-4641-9c29-9319e9039aa5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"469c2d7b-f9ef-4641-9c29-9319e9039aa5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Exclusive","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-9-0-inplace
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
    createdAt: "2027-01-02T03:35:22Z"
    creationStamp: "2027-01-02T03:35:22.781670Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 469c2d7b-f9ef-4641-9c29-9319e9039aa5
    origin: Adopted
    planName: Exclusive
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-02T03:35:22Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:22Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:09Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:09Z"
    crossplane.io/external-name: 6b0d2ba9-b7d7-406d-b4d2-af50d1851732
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"6b0d2ba9-b7d7-406d-b4d2-af50d1851732","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:08Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-9-0-inplace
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
    createdAt: "2027-01-02T03:35:09Z"
    creationStamp: "2027-01-02T03:35:09.394753Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 6b0d2ba9-b7d7-406d-b4d2-af50d1851732
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2027-01-02T03:35:09Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:09Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:09Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:09Z"
    crossplane.io/external-name: 569d75de-a7e9-4a39-95d1-e009b7007a80
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"569d75de-a7e9-4a39-95d1-e009b7007a80","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:08Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-9-0-inplace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-9-0-inplace
status:
  atProvider:
    createdAt: "2027-01-02T03:35:09Z"
    creationStamp: "2027-01-02T03:35:09.376650Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 569d75de-a7e9-4a39-95d1-e009b7007a80
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-02T03:35:09Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:09Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:09Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:09Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-inplace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:09Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-9-0-inplace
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
    createdAt: "2027-01-02T03:35:09Z"
    creationStamp: "2027-01-02T03:35:09.986537Z"
    deployedAt: "2027-01-02T03:35:09Z"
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
    updatedAt: "2027-01-02T03:35:09Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:10Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:10Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:23Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:24Z"
    crossplane.io/external-name: partly-public
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partly-public","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-inplace/partly-public"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"partly-public","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: partly-public
  namespace: release-v0-9-0-inplace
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
    createdAt: "2027-01-02T03:35:24Z"
    creationStamp: "2027-01-02T03:35:24.000208Z"
    deployedAt: "2027-01-02T03:35:24Z"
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
    updatedAt: "2027-01-02T03:35:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:24Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:09Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:09Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-inplace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:09Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-9-0-inplace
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
    createdAt: "2027-01-02T03:35:09Z"
    creationStamp: "2027-01-02T03:35:09.733054Z"
    deployedAt: "2027-01-02T03:35:09Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-02T03:35:09Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:09Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:10Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:25Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:25Z"
    crossplane.io/external-name: dd27b3f3-0b9f-4a05-ab63-ad1c8265d679
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"dd27b3f3-0b9f-4a05-ab63-ad1c8265d679","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-adopted"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/adopted)","key":"token","resourceVersion":"version(secret/adopted)"}'
  creationTimestamp: "2027-01-02T03:35:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2027-01-02T03:35:25Z"
    creationStamp: "2027-01-02T03:35:25.134289Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: dd27b3f3-0b9f-4a05-ab63-ad1c8265d679
    gatewayId: the-gateway
    id: dd27b3f3-0b9f-4a05-ab63-ad1c8265d679
    origin: Adopted
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    updatedAt: "2027-01-02T03:35:25.184801Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:25Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:24Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:24Z"
    crossplane.io/external-name: uid(subscription/by-name)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-name)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-name)","key":"token","resourceVersion":"version(secret/by-name)"}'
  creationTimestamp: "2027-01-02T03:35:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-by-name
    createdAt: "2027-01-02T03:35:24Z"
    creationStamp: "2027-01-02T03:35:24.926985Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-name)
    gatewayId: the-gateway
    id: uid(subscription/by-name)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 0544f903-a995-410b-bd64-99462876c468
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2027-01-02T03:35:24.926985Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:24Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:24Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:24Z"
    crossplane.io/external-name: uid(subscription/by-reference)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-reference)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-reference)","key":"token","resourceVersion":"version(secret/by-reference)"}'
  creationTimestamp: "2027-01-02T03:35:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: release-v0-9-0-inplace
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
    name: release-v0-9-0-inplace
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-by-reference
    createdAt: "2027-01-02T03:35:24Z"
    creationStamp: "2027-01-02T03:35:24.634848Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-reference)
    gatewayId: the-gateway
    id: uid(subscription/by-reference)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 6b0d2ba9-b7d7-406d-b4d2-af50d1851732
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2027-01-02T03:35:24.634848Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:24Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:24Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:24Z"
    crossplane.io/external-name: uid(subscription/by-selector)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-selector)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-selector)","key":"token","resourceVersion":"version(secret/by-selector)"}'
  creationTimestamp: "2027-01-02T03:35:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-by-selector
    createdAt: "2027-01-02T03:35:24Z"
    creationStamp: "2027-01-02T03:35:24.784162Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-selector)
    gatewayId: the-gateway
    id: uid(subscription/by-selector)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 6b0d2ba9-b7d7-406d-b4d2-af50d1851732
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2027-01-02T03:35:24.784162Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:24Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:24Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:24Z"
    crossplane.io/external-name: chosen-id
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chosen-id","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-value)","key":"token","resourceVersion":"version(secret/by-value)"}'
  creationTimestamp: "2027-01-02T03:35:24Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: release-v0-9-0-inplace
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: 0544f903-a995-410b-bd64-99462876c468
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2027-01-02T03:35:24Z"
    creationStamp: "2027-01-02T03:35:24.504328Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: chosen-id
    gatewayId: the-gateway
    id: chosen-id
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 0544f903-a995-410b-bd64-99462876c468
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2027-01-02T03:35:24.504328Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:24Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:29Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:29Z"
    crossplane.io/external-name: uid(subscription/edited)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/edited)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-edited"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/edited)","key":"token","resourceVersion":"1004"}'
  creationTimestamp: "2027-01-02T03:35:29Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: edited
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-edited
    createdAt: "2027-01-02T03:35:29Z"
    creationStamp: "2027-01-02T03:35:29.519489Z"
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
    updatedAt: "2027-01-02T03:35:29.666213Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:29Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:29Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:29Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:29Z"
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
    crossplane.io/external-name: ca8448c4-fa19-4f22-a4db-34156bb65331
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ca8448c4-fa19-4f22-a4db-34156bb65331","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"86b337c4-4762-4fdc-bd2d-42695cb6ad86","fields":{"apiId":"taken-over","applicationId":"app-exclusive"}}'
  creationTimestamp: "2027-01-02T03:35:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 86b337c4-4762-4fdc-bd2d-42695cb6ad86
    applicationId: app-exclusive
    createdAt: "2027-01-02T03:35:22Z"
    creationStamp: "2027-01-02T03:35:22.782411Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: ca8448c4-fa19-4f22-a4db-34156bb65331
    gatewayId: the-gateway
    id: ca8448c4-fa19-4f22-a4db-34156bb65331
    origin: Adopted
    status: ACTIVE
    subscriptionPlanId: 469c2d7b-f9ef-4641-9c29-9319e9039aa5
    subscriptionPlanName: Exclusive
    token:
      key: token
      resourceVersion: version(secret/exclusive)
      uid: uid(secret/exclusive)
    updatedAt: "2027-01-02T03:35:22.782411Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:23Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:25Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:25Z"
    crossplane.io/external-name: uid(subscription/expired)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/expired)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2027-01-02T03:35:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-9-0-inplace
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-02T02:35:25Z"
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-expired
    createdAt: "2027-01-02T03:35:25Z"
    creationStamp: "2027-01-02T03:35:25.882692Z"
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
    updatedAt: "2027-01-02T03:35:25.882692Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-02T02:35:25Z; to restore access, set a later spec.expiresAt or remove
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
    crossplane.io/external-name: d4f6451d-97f2-41e3-936d-78493cd40e75
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"d4f6451d-97f2-41e3-936d-78493cd40e75","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2027-01-02T03:35:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2027-01-02T03:35:25Z"
    creationStamp: "2027-01-02T03:35:25.274071Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: d4f6451d-97f2-41e3-936d-78493cd40e75
    gatewayId: the-gateway
    id: d4f6451d-97f2-41e3-936d-78493cd40e75
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    unprotectedApi: true
    updatedAt: "2027-01-02T03:35:25.346840Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:25Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:23Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:23Z"
    crossplane.io/external-name: uid(subscription/moved)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/moved)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"86b337c4-4762-4fdc-bd2d-42695cb6ad86","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-02T03:35:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 86b337c4-4762-4fdc-bd2d-42695cb6ad86
    applicationId: app-moved
    createdAt: "2027-01-02T03:35:23Z"
    creationStamp: "2027-01-02T03:35:23.871238Z"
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
    updatedAt: "2027-01-02T03:35:23.871238Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:23Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:23Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:29Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:29Z"
    crossplane.io/external-name: uid(subscription/plan-changed)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/plan-changed)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-plan-changed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/plan-changed)","key":"token","resourceVersion":"version(secret/plan-changed)"}'
  creationTimestamp: "2027-01-02T03:35:29Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: plan-changed
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-plan-changed
    createdAt: "2027-01-02T03:35:29Z"
    creationStamp: "2027-01-02T03:35:29.303342Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/plan-changed)
    gatewayId: the-gateway
    id: uid(subscription/plan-changed)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 0544f903-a995-410b-bd64-99462876c468
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/plan-changed)
      uid: uid(secret/plan-changed)
    updatedAt: "2027-01-02T03:35:29.414502Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:29Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:29Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:29Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:29Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:34Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:34Z"
    crossplane.io/external-name: uid(subscription/replacing)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/replacing)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"eac735c4-09cc-b4b5-fa73-877fa059608e","phase":"Propagating","since":"2027-01-02T03:35:34.182375Z","routerBacklog":"38.928s","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"1033"}'
  creationTimestamp: "2027-01-02T03:35:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-9-0-inplace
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
    name: release-v0-9-0-inplace
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-replacing
    createdAt: "2027-01-02T03:35:34Z"
    creationStamp: "2027-01-02T03:35:34.034091Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/replacing)
    gatewayId: the-gateway
    id: uid(subscription/replacing)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "1033"
      uid: uid(secret/replacing)
    updatedAt: "2027-01-02T03:35:34.034091Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:34Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:34Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:34Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:34Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:34Z"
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
    routerBacklog: 38.928s
    secondCreationStamp: "2027-01-02T03:35:34.182213Z"
    secondId: eac735c4-09cc-b4b5-fa73-877fa059608e
    secondStatus: ACTIVE
    since: "2027-01-02T03:35:34.182375Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:25Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:25Z"
    crossplane.io/external-name: uid(subscription/revoked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"5d89c5ba-3f94-4145-90c8-48cd1291b0ea","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2027-01-02T03:35:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 5d89c5ba-3f94-4145-90c8-48cd1291b0ea
    applicationId: app-revoked
    createdAt: "2027-01-02T03:35:25Z"
    creationStamp: "2027-01-02T03:35:25.490336Z"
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
    updatedAt: "2027-01-02T03:35:25.610794Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:25Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:25Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:23Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:24Z"
    crossplane.io/external-name: uid(subscription/revoked-beside-public)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked-beside-public)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"1026b25b-7a08-4ddb-ba67-93e2c558c8e0","fields":{"apiId":"partly-public","applicationId":"app-revoked-beside-public"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-beside-public)","key":"token","resourceVersion":"version(secret/revoked-beside-public)"}'
  creationTimestamp: "2027-01-02T03:35:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked-beside-public
  namespace: release-v0-9-0-inplace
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
    apiInternalId: 1026b25b-7a08-4ddb-ba67-93e2c558c8e0
    applicationId: app-revoked-beside-public
    createdAt: "2027-01-02T03:35:24Z"
    creationStamp: "2027-01-02T03:35:24.011847Z"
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
    updatedAt: "2027-01-02T03:35:24.160166Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:24Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:24Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-inplace/imported-ca","fields":{"importedId":"c150ecf5-ff78-42e7-b8f3-d680ec265f48"}}'
  creationTimestamp: "2027-01-02T03:35:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-9-0-inplace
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
    id: e6136dd5-7a79-4d4a-9431-73614d06c1b3
    issuer: CN=d
    name: by-hand-797ead90ab937ebc-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:22Z"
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
  creationTimestamp: "2027-01-02T03:35:25Z"
  name: adopted
  namespace: release-v0-9-0-inplace
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:24Z"
  name: by-name
  namespace: release-v0-9-0-inplace
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NDAxMzhlNGYtOTAxMC00YTBkLWExOTItMjgxZGJkMDkxYjBm
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:24Z"
  name: by-name-connection
  namespace: release-v0-9-0-inplace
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
  creationTimestamp: "2027-01-02T03:35:24Z"
  name: by-reference
  namespace: release-v0-9-0-inplace
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:24Z"
  name: by-selector
  namespace: release-v0-9-0-inplace
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:24Z"
  name: by-value
  namespace: release-v0-9-0-inplace
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  token: ZWRpdGVkLXRva2Vu
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:29Z"
  name: edited
  namespace: release-v0-9-0-inplace
  uid: uid(secret/edited)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:22Z"
  name: exclusive
  namespace: release-v0-9-0-inplace
  uid: uid(secret/exclusive)
type: Opaque
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: Y2E4NDQ4YzQtZmExOS00ZjIyLWE0ZGItMzQxNTZiYjY1MzMx
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:22Z"
  name: exclusive-connection
  namespace: release-v0-9-0-inplace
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
  creationTimestamp: "2027-01-02T03:35:25Z"
  name: expired
  namespace: release-v0-9-0-inplace
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:06Z"
  name: gateway
  namespace: release-v0-9-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:25Z"
  name: imported
  namespace: release-v0-9-0-inplace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:23Z"
  name: moved
  namespace: release-v0-9-0-inplace
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcGxhbi1jaGFuZ2Vk
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:29Z"
  name: plan-changed
  namespace: release-v0-9-0-inplace
  uid: uid(secret/plan-changed)
type: Opaque
---
apiVersion: v1
data:
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:33Z"
  name: replacing
  namespace: release-v0-9-0-inplace
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: YjI4NDJmNTUtYjE5Mi00NzRmLWE0MjktZWFhNDUwMjU2Yzlj
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:33Z"
  name: replacing-connection
  namespace: release-v0-9-0-inplace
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
  creationTimestamp: "2027-01-02T03:35:25Z"
  name: revoked
  namespace: release-v0-9-0-inplace
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZXNpZGUtcHVibGlj
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:23Z"
  name: revoked-beside-public
  namespace: release-v0-9-0-inplace
  uid: uid(secret/revoked-beside-public)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/06061f56-04e0-404e-89f4-4274e30d7afb)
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
  creationTimestamp: "2027-01-02T03:35:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/partly-public)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: partly-public
    uid: uid(restapi/partly-public)
  uid: uid(providerconfigusage/21cd87fd-f847-4bba-920c-b26e904dc5d7)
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
  creationTimestamp: "2027-01-02T03:35:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/exclusive)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: exclusive
    uid: uid(subscriptionplan/exclusive)
  uid: uid(providerconfigusage/32483855-62f0-40f3-91bc-7838bfaff4d6)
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
  creationTimestamp: "2027-01-02T03:35:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/32ed5ee8-b91d-417f-896a-29ea16079121)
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
  creationTimestamp: "2027-01-02T03:35:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/36be9cb9-451c-4307-9a8c-2ec9d7b29931)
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
  creationTimestamp: "2027-01-02T03:35:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-9-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/3e97eaf9-57e3-49b9-bff3-c254d0bcfb7a)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-9-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/400dc376-d9df-4a19-91fb-a8c516caa5c3)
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
  creationTimestamp: "2027-01-02T03:35:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/40138e4f-9010-4a0d-a192-281dbd091b0f)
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
  creationTimestamp: "2027-01-02T03:35:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/50ff24f2-0292-418f-b26d-47f6a720e6f2)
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
  creationTimestamp: "2027-01-02T03:35:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/517dc0ba-3f38-4c3d-a2d9-d6c06bc1940e)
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
  creationTimestamp: "2027-01-02T03:35:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/63f9b061-fbd8-46b2-8290-79b6a5fb0f37)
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
  creationTimestamp: "2027-01-02T03:35:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/7299d240-2b00-4af9-96b1-264819bd8349)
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
  creationTimestamp: "2027-01-02T03:35:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/8f187f40-88e4-4e05-81f4-b32d637d9966)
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
  creationTimestamp: "2027-01-02T03:35:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-9-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/a4030a43-5976-4aec-9a76-e943d5aea9b5)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-9-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:24Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/aca2c7fb-2a79-44dd-a1a1-0298bb815ee9)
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
  creationTimestamp: "2027-01-02T03:35:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-9-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/b2842f55-b192-474f-a429-eaa450256c9c)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-9-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exclusive)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exclusive
    uid: uid(subscription/exclusive)
  uid: uid(providerconfigusage/b6a48379-a49c-4b8e-a9c8-69e5a99e40cc)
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
  creationTimestamp: "2027-01-02T03:35:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/d137b6e6-c630-4b02-957d-852d71009f45)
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
  creationTimestamp: "2027-01-02T03:35:29Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/plan-changed)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: plan-changed
    uid: uid(subscription/plan-changed)
  uid: uid(providerconfigusage/d5d9ade7-7aa8-4a78-9515-372009718a46)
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
  creationTimestamp: "2027-01-02T03:35:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/e86e8b64-ffb8-45be-8b4d-35309ac8540b)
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
  creationTimestamp: "2027-01-02T03:35:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-beside-public)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-beside-public
    uid: uid(subscription/revoked-beside-public)
  uid: uid(providerconfigusage/f4f2bc73-07af-423c-a6f9-df20f034d2e8)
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
  creationTimestamp: "2027-01-02T03:35:29Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/edited)
  namespace: release-v0-9-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: edited
    uid: uid(subscription/edited)
  uid: uid(providerconfigusage/f9749c68-9566-47ac-b0e7-17957c319ebc)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: edited
