---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-09T23:16:53Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-15-0-legacy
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
  - lastTransitionTime: "2027-01-09T23:16:55Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:16:55Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-09T23:16:55Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-09T23:16:55Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-09T23:16:57Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-09T23:16:55Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 68
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2027-01-09T23:16:55Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-15-0-legacy
  name: release-v0-15-0-legacy
  uid: uid(clusterproviderconfig/release-v0-15-0-legacy)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-15-0-legacy
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2027-01-09T23:16:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:16:56Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-09T23:16:56Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-09T23:16:56Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-09T23:16:57Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-09T23:16:56Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: bd03c13a-1382-495a-b1d5-d2068163f1d8
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"bd03c13a-1382-495a-b1d5-d2068163f1d8","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2027-01-09T23:16:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-15-0-legacy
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
    createdAt: "2027-01-09T23:16:56Z"
    creationStamp: "2027-01-09T23:16:56.058293Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: bd03c13a-1382-495a-b1d5-d2068163f1d8
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-09T23:16:56Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-09T23:16:57Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:16:57Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:16:57Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:16:56Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:16:57Z"
    crossplane.io/external-name: 96fdde19-885c-4f8c-b342-44b5f5863a6b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"96fdde19-885c-4f8c-b342-44b5f5863a6b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:16:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-15-0-legacy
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
    createdAt: "2027-01-09T23:16:57Z"
    creationStamp: "2027-01-09T23:16:57.426897Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 96fdde19-885c-4f8c-b342-44b5f5863a6b
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2027-01-09T23:16:57Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-09T23:16:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:16:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:16:57Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:16:57Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:16:57Z"
    crossplane.io/external-name: e2de24a1-5a6e-4e5f-a793-608b8d24a70b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e2de24a1-5a6e-4e5f-a793-608b8d24a70b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:16:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-15-0-legacy
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-15-0-legacy
status:
  atProvider:
    createdAt: "2027-01-09T23:16:57Z"
    creationStamp: "2027-01-09T23:16:57.688707Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: e2de24a1-5a6e-4e5f-a793-608b8d24a70b
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-09T23:16:57Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:16:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:16:58Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:16:58Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:16:59Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:17:00Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:16:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-15-0-legacy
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
    createdAt: "2027-01-09T23:17:00Z"
    creationStamp: "2027-01-09T23:17:00.288570Z"
    deployedAt: "2027-01-09T23:17:00Z"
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
    updatedAt: "2027-01-09T23:17:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:17:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:17:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:17:01Z"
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
    access.apiplatform.crossplane.io/keep-while-used: "true"
    crossplane.io/external-create-pending: "2027-01-09T23:18:05Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:18:06Z"
    crossplane.io/external-name: kept
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"kept","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy/kept"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"kept","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:18:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: kept
  namespace: release-v0-15-0-legacy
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
    createdAt: "2027-01-09T23:18:06Z"
    creationStamp: "2027-01-09T23:18:06.157685Z"
    deployedAt: "2027-01-09T23:18:06Z"
    displayName: kept
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: kept
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:18:06Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:18:06Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:18:10Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:18:10Z"
    crossplane.io/external-name: preview
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"preview","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy/preview"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"preview","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/delete-credentials: "true"
  creationTimestamp: "2027-01-09T23:18:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    stage: preview
  name: preview
  namespace: release-v0-15-0-legacy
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
    createdAt: "2027-01-09T23:18:10Z"
    creationStamp: "2027-01-09T23:18:10.861315Z"
    deployedAt: "2027-01-09T23:18:10Z"
    displayName: preview
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: preview
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:18:10Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:10Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:18:10Z"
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
    crossplane.io/external-name: handle-of-renamed-api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"handle-of-renamed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy/renamed-api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"handle-of-renamed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
    gateway.apiplatform.crossplane.io/former-name: handle-of-renamed-api/v1.0
  creationTimestamp: "2027-01-09T23:18:18Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed-api
  namespace: release-v0-15-0-legacy
  uid: uid(restapi/renamed-api)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /renamed-api
    displayName: renamed-api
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
    context: /renamed-api
    createdAt: "2027-01-09T23:18:18Z"
    creationStamp: "2027-01-09T23:18:18.189110Z"
    deployedAt: "2027-01-09T23:18:20Z"
    displayName: renamed-api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: handle-of-renamed-api
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:18:20Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:20Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:20Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:20Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:17:00Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:17:00Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:16:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-15-0-legacy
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
    createdAt: "2027-01-09T23:16:59Z"
    creationStamp: "2027-01-09T23:16:59.186522Z"
    deployedAt: "2027-01-09T23:17:00Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:17:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:17:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:17:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:17:01Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:17:05Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:17:05Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-86207a69fe6602315b1c-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-09T23:17:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-15-0-legacy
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
    createdAt: "2027-01-09T23:17:05Z"
    creationStamp: "2027-01-09T23:17:05.680289Z"
    deployedAt: "2027-01-09T23:17:17Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: with-keys
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:17:17Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:17:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:17:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:17:05Z"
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
    crossplane.io/external-name: 1999dd21-ea4b-4e50-8e48-29f620c1ba53
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1999dd21-ea4b-4e50-8e48-29f620c1ba53","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cb96f9ff-71af-4689-94e5-e11129276c48","fields":{"apiId":"api","applicationId":"app-exported-inactive"},"lateInitialized":["status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: INACTIVE
  creationTimestamp: "2027-01-09T23:18:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exported-inactive
  namespace: release-v0-15-0-legacy
  uid: uid(subscription/exported-inactive)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-exported-inactive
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
    apiInternalId: cb96f9ff-71af-4689-94e5-e11129276c48
    applicationId: app-exported-inactive
    createdAt: "2027-01-09T23:18:39Z"
    creationStamp: "2027-01-09T23:18:39.988148Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1999dd21-ea4b-4e50-8e48-29f620c1ba53
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/exported-inactive-connection)
      uid: uid(secret/exported-inactive-connection)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-09T23:18:39.988148Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    message: the token was set outside the provider; it stays valid, and this legacy
      gateway cannot replace it unless spec.replacementPolicy allows that
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      INACTIVE, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: exported-inactive-connection
  deployed: true
  keptStatus: INACTIVE
  managesStatus: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 1568cc66-8d94-4dd9-88cf-14b397ca1619
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1568cc66-8d94-4dd9-88cf-14b397ca1619","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cb96f9ff-71af-4689-94e5-e11129276c48","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: INACTIVE
  creationTimestamp: "2027-01-09T23:18:27Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-15-0-legacy
  uid: uid(subscription/imported)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-imported
    billingCustomerId: by-hand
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
    apiInternalId: cb96f9ff-71af-4689-94e5-e11129276c48
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2027-01-09T23:18:27Z"
    creationStamp: "2027-01-09T23:18:27.020900Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1568cc66-8d94-4dd9-88cf-14b397ca1619
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-09T23:18:27.020900Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:27Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:18:27Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      INACTIVE, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:27Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:27Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  keptStatus: INACTIVE
  managesStatus: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 302b61da-3a5c-4cd0-94ae-cbd43e6a9605
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"302b61da-3a5c-4cd0-94ae-cbd43e6a9605","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cb96f9ff-71af-4689-94e5-e11129276c48","fields":{"apiId":"api","applicationId":"app-imported-expired"},"lateInitialized":["status"],"managesStatus":true}'
  creationTimestamp: "2027-01-09T23:18:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-expired
  namespace: release-v0-15-0-legacy
  uid: uid(subscription/imported-expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-09T22:18:40Z"
  forProvider:
    apiId: api
    applicationId: app-imported-expired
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
    apiInternalId: cb96f9ff-71af-4689-94e5-e11129276c48
    applicationId: app-imported-expired
    createdAt: "2027-01-09T23:18:40Z"
    creationStamp: "2027-01-09T23:18:40.616497Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 302b61da-3a5c-4cd0-94ae-cbd43e6a9605
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported-expired)
      uid: uid(secret/imported-expired)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-09T23:18:40.616497Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-09T22:18:40Z; to restore access, set a later spec.expiresAt or remove
      the field
    observedGeneration: 1
    reason: Expired
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  managesStatus: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: f8ec8ac7-ea4d-4e9d-9329-20e0f54fca93
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"f8ec8ac7-ea4d-4e9d-9329-20e0f54fca93","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cb96f9ff-71af-4689-94e5-e11129276c48","fields":{"apiId":"api","applicationId":"app-imported-not-late-initialized"},"lateInitialized":["status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
  creationTimestamp: "2027-01-09T23:18:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-not-late-initialized
  namespace: release-v0-15-0-legacy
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
    apiInternalId: cb96f9ff-71af-4689-94e5-e11129276c48
    applicationId: app-imported-not-late-initialized
    createdAt: "2027-01-09T23:18:41Z"
    creationStamp: "2027-01-09T23:18:41.076359Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: f8ec8ac7-ea4d-4e9d-9329-20e0f54fca93
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported-not-late-initialized)
      uid: uid(secret/imported-not-late-initialized)
    status: REVOKED
    unprotectedApi: true
    updatedAt: "2027-01-09T23:18:41.076359Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:41Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:18:41Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  keptStatus: REVOKED
  managesStatus: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 8f4c0aa7-a5a9-494b-9104-2bdc104be38e
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"8f4c0aa7-a5a9-494b-9104-2bdc104be38e","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cb96f9ff-71af-4689-94e5-e11129276c48","fields":{"apiId":"api","applicationId":"app-imported-revoked"},"lateInitialized":["status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
  creationTimestamp: "2027-01-09T23:18:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-revoked
  namespace: release-v0-15-0-legacy
  uid: uid(subscription/imported-revoked)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-imported-revoked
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
    apiInternalId: cb96f9ff-71af-4689-94e5-e11129276c48
    applicationId: app-imported-revoked
    createdAt: "2027-01-09T23:18:39Z"
    creationStamp: "2027-01-09T23:18:39.545862Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 8f4c0aa7-a5a9-494b-9104-2bdc104be38e
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported-revoked)
      uid: uid(secret/imported-revoked)
    status: REVOKED
    unprotectedApi: true
    updatedAt: "2027-01-09T23:18:39.545862Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:39Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:18:39Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  keptStatus: REVOKED
  managesStatus: true
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 03d2385c-2fb7-47b3-a25e-ce09963b79a3
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"03d2385c-2fb7-47b3-a25e-ce09963b79a3","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f6d236f8-5238-4317-ab9d-58214e2228bd","fields":{"apiId":"preview","applicationId":"app-before-rename"},"lateInitialized":["billingCustomerId","billingSubscriptionId","externalRefId"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/before-rename-connection)","key":"token","resourceVersion":"2302"}'
  creationTimestamp: "2027-01-09T23:18:13Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed
  namespace: release-v0-15-0-legacy
  uid: uid(subscription/renamed)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: preview
    applicationId: app-before-rename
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
    apiInternalId: f6d236f8-5238-4317-ab9d-58214e2228bd
    applicationId: app-before-rename
    createdAt: "2027-01-09T23:18:11Z"
    creationStamp: "2027-01-09T23:18:11.637732Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 03d2385c-2fb7-47b3-a25e-ce09963b79a3
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/before-rename-connection)
      uid: uid(secret/before-rename-connection)
    tokenIssuedAt: "2027-01-09T23:18:11Z"
    updatedAt: "2027-01-09T23:18:11.637732Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:14Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:14Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:14Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:18:14Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  connectionSecretName: before-rename-connection
  deployed: true
  formerNames:
  - before-rename
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-failed: "2027-01-09T23:18:45Z"
    crossplane.io/external-create-pending: "2027-01-09T23:18:45Z"
    crossplane.io/external-name: 24fe4a4b-3d93-4ef1-80e8-10410b5c74dc
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"24fe4a4b-3d93-4ef1-80e8-10410b5c74dc","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cb96f9ff-71af-4689-94e5-e11129276c48","fields":{"apiId":"api","applicationId":"app-revoked-before-rename"},"lateInitialized":["billingCustomerId","billingSubscriptionId","externalRefId"]}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-before-rename)","key":"token","resourceVersion":"version(secret/revoked-before-rename)"}'
  creationTimestamp: "2027-01-09T23:18:45Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: revoked-and-renamed
  namespace: release-v0-15-0-legacy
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
    apiInternalId: cb96f9ff-71af-4689-94e5-e11129276c48
    applicationId: app-revoked-before-rename
    createdAt: "2027-01-09T23:18:44Z"
    creationStamp: "2027-01-09T23:18:44.476239Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 24fe4a4b-3d93-4ef1-80e8-10410b5c74dc
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-before-rename)
      uid: uid(secret/revoked-before-rename)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:18:45.059862Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:46Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:46Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:46Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:18:46Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  deployed: true
  formerNames:
  - revoked-before-rename
  keptStatus: REVOKED
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-failed: "2027-01-09T23:18:47Z"
    crossplane.io/external-create-pending: "2027-01-09T23:18:47Z"
    crossplane.io/external-name: 89db5fb4-8c6c-40c1-9d11-ee8896debe71
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"89db5fb4-8c6c-40c1-9d11-ee8896debe71","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"cb96f9ff-71af-4689-94e5-e11129276c48","fields":{"apiId":"api","applicationId":"app-active-before-rename"},"lateInitialized":["billingCustomerId","billingSubscriptionId","externalRefId"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/active-before-rename)","key":"token","resourceVersion":"version(secret/active-before-rename)"}'
  creationTimestamp: "2027-01-09T23:18:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: revoked-by-rename
  namespace: release-v0-15-0-legacy
  uid: uid(subscription/revoked-by-rename)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-active-before-rename
    status: REVOKED
    subscriptionTokenSecretRef:
      name: active-before-rename
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    apiId: api
    apiInternalId: cb96f9ff-71af-4689-94e5-e11129276c48
    applicationId: app-active-before-rename
    createdAt: "2027-01-09T23:18:46Z"
    creationStamp: "2027-01-09T23:18:46.884409Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 89db5fb4-8c6c-40c1-9d11-ee8896debe71
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/active-before-rename)
      uid: uid(secret/active-before-rename)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:18:48.920807Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:48Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:18:48Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  deployed: true
  formerNames:
  - active-before-rename
  observedGeneration: 1
  statusOfRename: REVOKED
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:18:11Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:18:12Z"
    crossplane.io/external-name: c7da902b-ade4-4013-8bb2-38c0ef82bb1e
    crossplane.io/reconcile-requested-at: "2027-01-09T23:18:17.411451539Z"
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c7da902b-ade4-4013-8bb2-38c0ef82bb1e","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f6d236f8-5238-4317-ab9d-58214e2228bd","fields":{"apiId":"preview","applicationId":"app-secret-renamed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"305eb1ea-1aab-4eb0-88e3-12cea260a8f2","key":"token","resourceVersion":"2309"}'
  creationTimestamp: "2027-01-09T23:18:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: secret-renamed
  namespace: release-v0-15-0-legacy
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
    apiInternalId: f6d236f8-5238-4317-ab9d-58214e2228bd
    applicationId: app-secret-renamed
    createdAt: "2027-01-09T23:18:12Z"
    creationStamp: "2027-01-09T23:18:12.045790Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c7da902b-ade4-4013-8bb2-38c0ef82bb1e
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/secret-renamed-new)
      uid: uid(secret/secret-renamed-new)
    tokenIssuedAt: "2027-01-09T23:18:11Z"
    updatedAt: "2027-01-09T23:18:12.045790Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:16Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:16Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:18:16Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:18:16Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: secret-renamed-new
  deployed: true
  emptyConnectionSecrets:
  - secret-renamed-connection
  lastHandledReconcileAt: "2027-01-09T23:18:17.411451539Z"
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:18:09Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:18:10Z"
    crossplane.io/external-name: 1ea06ab9-f88b-4259-ab47-9fcbbfb54524
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1ea06ab9-f88b-4259-ab47-9fcbbfb54524","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"97f431e7-b1bf-46d4-996d-fd586d942e6e","fields":{"apiId":"kept","applicationId":"app-token-lost"},"lateInitialized":["status"],"askedAgain":true,"managesStatus":true,"tokenLostAt":"2027-01-09T23:18:08Z","formerIds":["26b49cff-a313-454e-a5e0-b295f34d68bb"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/token-lost-connection)","key":"token","resourceVersion":"2274"}'
  creationTimestamp: "2027-01-09T23:18:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: token-lost
  namespace: release-v0-15-0-legacy
  uid: uid(subscription/token-lost)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: kept
    applicationId: app-token-lost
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
    apiInternalId: 97f431e7-b1bf-46d4-996d-fd586d942e6e
    applicationId: app-token-lost
    createdAt: "2027-01-09T23:18:10Z"
    creationStamp: "2027-01-09T23:18:10.123994Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1ea06ab9-f88b-4259-ab47-9fcbbfb54524
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/token-lost-connection)
      uid: uid(secret/token-lost-connection)
    tokenIssuedAt: "2027-01-09T23:18:08Z"
    updatedAt: "2027-01-09T23:18:10.123994Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:10Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:18:07Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:07Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:08Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: token-lost-connection
  deployed: true
  formerIds:
  - 26b49cff-a313-454e-a5e0-b295f34d68bb
  managesStatus: true
  observedGeneration: 1
  tokenLostAt: "2027-01-09T23:18:08Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:18:03Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:18:04Z"
    crossplane.io/external-name: early-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"early-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:18:03Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"early-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
  creationTimestamp: "2027-01-09T23:18:03Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: early-key
  namespace: release-v0-15-0-legacy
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
    name: release-v0-15-0-legacy
  suspended: true
  writeConnectionSecretToRef:
    name: early-key
status:
  atProvider:
    createdBy: admin
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: early-key
    issuedAt: "2027-01-09T23:18:03Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:05Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:05Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:18:05Z"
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
    crossplane.io/external-name: key-before-rename
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-before-rename","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:18:11Z","issuer":"","parent":"RestApi/preview"}}'
  creationTimestamp: "2027-01-09T23:18:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed-key
  namespace: release-v0-15-0-legacy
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
    creationStamp: "2027-01-09T23:18:11.938781Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-before-rename
    issuedAt: "2027-01-09T23:18:11Z"
    parentId: preview
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:15Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:15Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:15Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: key-before-rename
  deployed: true
  formerNames:
  - key-before-rename
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-name: suspended-before-rename
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-before-rename","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:18:20Z","issuer":"","parent":"RestApi/handle-of-renamed-api"}}'
  creationTimestamp: "2027-01-09T23:18:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: suspended-and-renamed
  namespace: release-v0-15-0-legacy
  uid: uid(apikey/suspended-and-renamed)
spec:
  forProvider:
    parent:
      id: handle-of-renamed-api
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  suspended: true
  writeConnectionSecretToRef:
    name: suspended-before-rename
status:
  atProvider:
    createdBy: admin
    endpoint: http://gateway.example.org:9090/api/management/v1
    formerOwners:
    - release-v0-15-0-legacy/suspended-before-rename
    gatewayId: the-gateway
    id: suspended-before-rename
    issuedAt: "2027-01-09T23:18:20Z"
    parentId: handle-of-renamed-api
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:18:23Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 1
    reason: Suspended
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:18:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:18:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: suspended-before-rename
  deployed: true
  formerNames:
  - suspended-before-rename
  observedGeneration: 1
  suspendedByRename: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:17:28Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:17:29Z"
    crossplane.io/external-name: suspended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"suspended-key-r6eb11253","issuedAt":"2027-01-09T23:17:32Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"suspended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-09T23:17:27Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: suspended-key
  namespace: release-v0-15-0-legacy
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
    currentId: suspended-key-r6eb11253
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: suspended-key
    issuedAt: "2027-01-09T23:17:32Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:17:34Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:17:34Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:17:34Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy/imported-ca","fields":{"importedId":"79e2acad-69ea-472f-a0d7-d8ad056b173f"}}'
  creationTimestamp: "2027-01-09T23:17:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-15-0-legacy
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
    id: ad053623-3c2a-4281-8283-39ec16d4efec
    issuer: CN=d
    name: by-hand-b0b9c5b4098f9dca-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:17:39Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:17:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:17:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWN0aXZlLWJlZm9yZS1yZW5hbWU=
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:18:46Z"
  name: active-before-rename
  namespace: release-v0-15-0-legacy
  uid: uid(secret/active-before-rename)
type: Opaque
---
apiVersion: v1
data:
  apiId: cHJldmlldw==
  subscriptionId: MDNkMjM4NWMtMmZiNy00N2IzLWEyNWUtY2UwOTk2M2I3OWEz
  token: NzJKNU9HRzdMWU4zWk41TktOVkM3S1BMRUc1RFJWU0Y0UVlLUk9LUkNCR0VXS0ZEUldONQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:18:11.181978341Z"
  creationTimestamp: "2027-01-09T23:18:11Z"
  name: before-rename-connection
  namespace: release-v0-15-0-legacy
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
  apiKey: REY2RkxPT1c3RU1ZRzVQNjZQNFhVNzNRQlZWWUdBTlpHWElJRzJNQ0tHS1lHWFAzUUYzWQ==
  name: ZWFybHkta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:18:04Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:18:04Z"
  name: early-key
  namespace: release-v0-15-0-legacy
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
  apiId: YXBp
  subscriptionId: MTk5OWRkMjEtZWE0Yi00ZTUwLThlNDgtMjlmNjIwYzFiYTUz
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:18:40Z"
  name: exported-inactive-connection
  namespace: release-v0-15-0-legacy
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
  creationTimestamp: "2027-01-09T23:16:53Z"
  name: gateway
  namespace: release-v0-15-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:18:27Z"
  name: imported
  namespace: release-v0-15-0-legacy
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtZXhwaXJlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:18:40Z"
  name: imported-expired
  namespace: release-v0-15-0-legacy
  uid: uid(secret/imported-expired)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtbm90LWxhdGUtaW5pdGlhbGl6ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:18:41Z"
  name: imported-not-late-initialized
  namespace: release-v0-15-0-legacy
  uid: uid(secret/imported-not-late-initialized)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtcmV2b2tlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:18:39Z"
  name: imported-revoked
  namespace: release-v0-15-0-legacy
  uid: uid(secret/imported-revoked)
type: Opaque
---
apiVersion: v1
data:
  apiKey: SlNNNVpZRUJQNTNRSjZKR1BCNlZRQzUzSVVWR0tPWDRYVFpWWVhYMjQ3U0czVUlHNzdOVg==
  name: a2V5LWJlZm9yZS1yZW5hbWU=
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:18:11Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:18:11Z"
  name: key-before-rename
  namespace: release-v0-15-0-legacy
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
  token: dG9rZW4tb2YtcmV2b2tlZC1iZWZvcmUtcmVuYW1l
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:18:44Z"
  name: revoked-before-rename
  namespace: release-v0-15-0-legacy
  uid: uid(secret/revoked-before-rename)
type: Opaque
---
apiVersion: v1
data:
  apiId: cHJldmlldw==
  subscriptionId: YzdkYTkwMmItYWRlNC00MDEzLThiYjItMzhjMGVmODJiYjFl
  token: RjdJR0xQUkVIRjVNNkxNU1haWkJETVlOVUxVSDJWVFZXR1M3Rk9XSFpDNzdXUDQ2RldFVQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:18:11.35459357Z"
  creationTimestamp: "2027-01-09T23:18:16Z"
  name: secret-renamed-new
  namespace: release-v0-15-0-legacy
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
  apiKey: Vk9QNjRHVEZUU1lINUw1UzM1WEFJTkpIUVJIT1hVUUlYV1FHSTZBTElBV1NHS0hKSlFYRQ==
  name: c3VzcGVuZGVkLWJlZm9yZS1yZW5hbWU=
  parentId: aGFuZGxlLW9mLXJlbmFtZWQtYXBp
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:18:20Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:18:20Z"
  name: suspended-before-rename
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-and-renamed
    uid: uid(apikey/suspended-and-renamed)
  uid: uid(secret/suspended-before-rename)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: RlVONVNUQU42M0dEWExOWEZKMklJNlkzN0Q0MlFTTlRSWFc2VEg1NlBWSk1GRERDUzUzUA==
  header: WC1BUEktS2V5
  name: c3VzcGVuZGVkLWtleS1yNmViMTEyNTM=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:17:29Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-09T23:17:33.081076055Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:17:32Z"
  creationTimestamp: "2027-01-09T23:17:29Z"
  name: suspended-key
  namespace: release-v0-15-0-legacy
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
  subscriptionId: MWVhMDZhYjktZjg4Yi00MjU5LWFiNDctOWZjYmJmYjU0NTI0
  token: TERPS0RUMlhaWFc3QVZaTEJPSE1JVzdYWVNVM0tDREVKV0hUMjVFRFVCQlEySERHSkRKTQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:18:08.604985383Z"
  creationTimestamp: "2027-01-09T23:18:07Z"
  name: token-lost-connection
  namespace: release-v0-15-0-legacy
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
  creationTimestamp: "2027-01-09T23:17:03Z"
  name: vendor
  namespace: release-v0-15-0-legacy
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:18:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/secret-renamed)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: secret-renamed
    uid: uid(subscription/secret-renamed)
  uid: uid(providerconfigusage/03d34849-38e8-45f9-bd5f-b39f35b48c5d)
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
  creationTimestamp: "2027-01-09T23:18:27Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/0af0b23b-3526-4b6d-8033-800553391dc0)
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
  creationTimestamp: "2027-01-09T23:18:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/renamed-key)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: renamed-key
    uid: uid(apikey/renamed-key)
  uid: uid(providerconfigusage/0b4dcfdf-d9f2-4f30-b175-3adb8cc1a0b6)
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
  creationTimestamp: "2027-01-09T23:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-15-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/16957e94-0024-4a48-81f8-c456cccebc68)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-15-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:18:45Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-and-renamed)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-and-renamed
    uid: uid(subscription/revoked-and-renamed)
  uid: uid(providerconfigusage/18c13626-4fe5-4d5f-8bc8-17305650b041)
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
  creationTimestamp: "2027-01-09T23:17:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/1997191f-58c5-4024-8add-cbee29b7b163)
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
  creationTimestamp: "2027-01-09T23:16:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/1ce374f3-2f72-43e7-a9b1-a3cbce386b89)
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
  creationTimestamp: "2027-01-09T23:18:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/preview)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: preview
    uid: uid(restapi/preview)
  uid: uid(providerconfigusage/22733ba1-f91d-4974-9358-22faa58de4d1)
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
  creationTimestamp: "2027-01-09T23:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/256e08fa-631f-4fe0-a279-b06ea0fce9eb)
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
  creationTimestamp: "2027-01-09T23:16:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/2acb5fa1-45fc-4a43-b10b-2214686c917c)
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
  creationTimestamp: "2027-01-09T23:18:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-and-renamed)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-and-renamed
    uid: uid(apikey/suspended-and-renamed)
  uid: uid(providerconfigusage/43770d7d-2974-4f05-ae92-5a6a0171b1c5)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: suspended-and-renamed
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:18:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-expired)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-expired
    uid: uid(subscription/imported-expired)
  uid: uid(providerconfigusage/6c3cadb0-8684-4348-9240-cbcfab1105d1)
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
  creationTimestamp: "2027-01-09T23:16:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/77f5e822-2e99-41b8-836a-c93de5be273b)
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
  creationTimestamp: "2027-01-09T23:18:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/kept)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: kept
    uid: uid(restapi/kept)
  uid: uid(providerconfigusage/8184245b-6023-45ce-8fbe-50b77afbb179)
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
  creationTimestamp: "2027-01-09T23:18:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-revoked)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-revoked
    uid: uid(subscription/imported-revoked)
  uid: uid(providerconfigusage/922ca5f9-dc2f-47ac-9429-ffc389bcdf15)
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
  creationTimestamp: "2027-01-09T23:18:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/token-lost)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: token-lost
    uid: uid(subscription/token-lost)
  uid: uid(providerconfigusage/956743f3-f5c9-4e7b-8c86-1c3c17bdefc9)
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
  creationTimestamp: "2027-01-09T23:18:13Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/renamed)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: renamed
    uid: uid(subscription/renamed)
  uid: uid(providerconfigusage/a48fb7d2-a0af-4ef7-81cd-43fbdc13c807)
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
  creationTimestamp: "2027-01-09T23:18:18Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/renamed-api)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: renamed-api
    uid: uid(restapi/renamed-api)
  uid: uid(providerconfigusage/ab0070da-239c-4e36-8c20-9f9ec6734f7e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: renamed-api
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:18:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-not-late-initialized)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-not-late-initialized
    uid: uid(subscription/imported-not-late-initialized)
  uid: uid(providerconfigusage/b9c276e8-b427-4e89-b3e7-e62d1f7e6a9e)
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
  creationTimestamp: "2027-01-09T23:18:03Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-15-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(apikey/early-key)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: early-key
    uid: uid(apikey/early-key)
  uid: uid(providerconfigusage/d6d883bd-29c3-441d-8b05-5b605c067d97)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-15-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: early-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:17:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/d8f11a6d-df10-4206-8f40-c433df6bf4a9)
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
  creationTimestamp: "2027-01-09T23:18:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported-inactive)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported-inactive
    uid: uid(subscription/exported-inactive)
  uid: uid(providerconfigusage/e2086a14-0caa-4c48-849f-0ad44797c177)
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
  creationTimestamp: "2027-01-09T23:17:27Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-key)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-key
    uid: uid(apikey/suspended-key)
  uid: uid(providerconfigusage/eee0de55-caf1-4eb3-9d58-40529d367c22)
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
  creationTimestamp: "2027-01-09T23:18:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-by-rename)
  namespace: release-v0-15-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-by-rename
    uid: uid(subscription/revoked-by-rename)
  uid: uid(providerconfigusage/f739931d-3fe8-4d91-92eb-15f47133e4da)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked-by-rename
