---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-30T01:21:47Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-5-0-inplace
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
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-30T01:21:48Z"
  unownedSubscriptions: 0
  users: 58
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-30T01:21:48Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-5-0-inplace
  name: release-v0-5-0-inplace
  uid: uid(clusterproviderconfig/release-v0-5-0-inplace)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-5-0-inplace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-30T01:21:48Z"
  unownedSubscriptions: 0
  users: 4
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: d0846479-d389-4aa9-a35d-9346e2428b1b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"d0846479-d389-4aa9-a35d-9346e2428b1b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-30T01:21:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-5-0-inplace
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
    createdAt: "2026-12-30T01:21:48Z"
    creationStamp: "2026-12-30T01:21:48.144264Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: d0846479-d389-4aa9-a35d-9346e2428b1b
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-30T01:21:48Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:48Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:21:48Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:48Z"
    crossplane.io/external-name: 0e785840-946c-42b6-a01c-d858ddd4063a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"0e785840-946c-42b6-a01c-d858ddd4063a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-30T01:21:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-5-0-inplace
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
    createdAt: "2026-12-30T01:21:48Z"
    creationStamp: "2026-12-30T01:21:48.740574Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 0e785840-946c-42b6-a01c-d858ddd4063a
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-30T01:21:48Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:48Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:21:48Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:48Z"
    crossplane.io/external-name: 306367c6-f345-4b52-a106-361c1e2c2fa7
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"306367c6-f345-4b52-a106-361c1e2c2fa7","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-30T01:21:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-5-0-inplace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-5-0-inplace
status:
  atProvider:
    createdAt: "2026-12-30T01:21:48Z"
    creationStamp: "2026-12-30T01:21:48.739652Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 306367c6-f345-4b52-a106-361c1e2c2fa7
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-30T01:21:48Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:48Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:21:49Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:49Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-30T01:21:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-5-0-inplace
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
    createdAt: "2026-12-30T01:21:49Z"
    creationStamp: "2026-12-30T01:21:49.416442Z"
    deployedAt: "2026-12-30T01:21:49Z"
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
    updatedAt: "2026-12-30T01:21:49Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:49Z"
    message: the gateway lets everybody call the API, or some of its operations, without
      a subscription, because the policy subscription-validation is missing; add that
      policy to spec.forProvider.policies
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
    crossplane.io/external-create-pending: "2026-12-30T01:22:04Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:04Z"
    crossplane.io/external-name: for-partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"for-partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/for-partners"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"for-partners","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-30T01:22:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: for-partners
  namespace: release-v0-5-0-inplace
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
    createdAt: "2026-12-30T01:22:04Z"
    creationStamp: "2026-12-30T01:22:04.787259Z"
    deployedAt: "2026-12-30T01:22:04Z"
    displayName: for-partners
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: for-partners
    origin: Created
    state: deployed
    updatedAt: "2026-12-30T01:22:04Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:04Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:04Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:04Z"
    message: the API has mtls-auth and no host of its own, so the gateway asks every
      connection for a client certificate, also those to other APIs; set spec.forProvider.vhosts.main
      to a host name that callers send as SNI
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
    crossplane.io/external-create-pending: "2026-12-30T01:22:00Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:00Z"
    crossplane.io/external-name: mutual-tls
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"mutual-tls","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/mutual-tls"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"mutual-tls","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-30T01:22:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: mutual-tls
  namespace: release-v0-5-0-inplace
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
    createdAt: "2026-12-30T01:22:00Z"
    creationStamp: "2026-12-30T01:22:00.663452Z"
    deployedAt: "2026-12-30T01:22:00Z"
    displayName: mutual-tls
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: mutual-tls
    origin: Created
    state: deployed
    updatedAt: "2026-12-30T01:22:00Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:00Z"
    message: the API has mtls-auth and no host of its own, so the gateway asks every
      connection for a client certificate, also those to other APIs; set spec.forProvider.vhosts.main
      to a host name that callers send as SNI
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-30T01:22:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:49Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:49Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-30T01:21:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-5-0-inplace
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
    createdAt: "2026-12-30T01:21:49Z"
    creationStamp: "2026-12-30T01:21:49.095555Z"
    deployedAt: "2026-12-30T01:21:49Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    updatedAt: "2026-12-30T01:21:49Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:49Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:21:50Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:50Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-4998658ca83e04a32f22-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-30T01:21:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-5-0-inplace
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
    createdAt: "2026-12-30T01:21:50Z"
    creationStamp: "2026-12-30T01:21:50.252195Z"
    deployedAt: "2026-12-30T01:21:54Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: with-keys
    origin: Created
    state: deployed
    updatedAt: "2026-12-30T01:21:54Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:50Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:50Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:50Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:22:06Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:06Z"
    crossplane.io/external-name: uid(subscription/leaked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/leaked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"2d85ea8a-59b9-403b-adb3-2dc3bb178774","fields":{"apiId":"taken-over","applicationId":"app-leaked"}}'
    gateway.apiplatform.crossplane.io/leaked: 57c614fd073d1b50c9ae8604ea6fd493b1b979e9adcb758736a306a54d8cf8bf
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/leaked-connection)","key":"token","resourceVersion":"1571"}'
  creationTimestamp: "2026-12-30T01:22:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked
  namespace: release-v0-5-0-inplace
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
    apiInternalId: 2d85ea8a-59b9-403b-adb3-2dc3bb178774
    applicationId: app-leaked
    createdAt: "2026-12-30T01:22:06Z"
    creationStamp: "2026-12-30T01:22:06.893253Z"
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
    tokenIssuedAt: "2026-12-30T01:22:07Z"
    updatedAt: "2026-12-30T01:22:07.454868Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:07Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:06Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-30T01:22:07Z"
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
    sha256: 57c614fd073d1b50c9ae8604ea6fd493b1b979e9adcb758736a306a54d8cf8bf
    state: Removed
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:22:10Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:10Z"
    crossplane.io/external-name: uid(subscription/overlap-ended)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/overlap-ended)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"73a4f2a5-c0a6-4934-8f33-6a8151f7d55b","fields":{"apiId":"api","applicationId":"app-overlap-ended"},"formerIds":["454957f4-78c5-042b-f73d-b42e224d38fd"]}'
    gateway.apiplatform.crossplane.io/rotate-token: "1740"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlap-ended-connection)","key":"token","resourceVersion":"1733"}'
  creationTimestamp: "2026-12-30T01:22:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended
  namespace: release-v0-5-0-inplace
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
    apiInternalId: 73a4f2a5-c0a6-4934-8f33-6a8151f7d55b
    applicationId: app-overlap-ended
    createdAt: "2026-12-30T01:22:10Z"
    creationStamp: "2026-12-30T01:22:10.539539Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/overlap-ended)
    gatewayId: the-gateway
    handledRotation: "1740"
    id: uid(subscription/overlap-ended)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlap-ended-connection)
      uid: uid(secret/overlap-ended-connection)
    tokenIssuedAt: "2026-12-30T01:22:10Z"
    updatedAt: "2026-12-30T01:22:13.010694Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:10Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:11Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-30T01:22:11Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlap-ended-connection
  deployed: true
  formerIds:
  - 454957f4-78c5-042b-f73d-b42e224d38fd
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:22:06Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:06Z"
    crossplane.io/external-name: leaked-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"leaked-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-30T01:22:07Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"leaked-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/leaked: ad830d96fd2c9c04a8cc8087f0298724dbf1bfd0a48c5662c07bac55ca649764
  creationTimestamp: "2026-12-30T01:22:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked-key
  namespace: release-v0-5-0-inplace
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
    creationStamp: "2026-12-30T01:22:07.418317Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: leaked-key
    issuedAt: "2026-12-30T01:22:07Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:06Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  leaks:
  - confirmed: true
    matched: true
    sha256: ad830d96fd2c9c04a8cc8087f0298724dbf1bfd0a48c5662c07bac55ca649764
    state: Removed
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:22:05Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:05Z"
    crossplane.io/external-name: backends
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"backends","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/backends"}'
  creationTimestamp: "2026-12-30T01:22:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: backends
  namespace: release-v0-5-0-inplace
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
    id: 87c701ca-f3ac-44ec-9540-f4b4426e33bd
    issuer: CN=backends-1
    name: backends-4c33830d1aeb5a22-38fd8935029331f2
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 400ed311884c0667
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2026-12-30T01:22:05Z"
      subject: CN=backends-3
    subject: CN=backends-1
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:06Z"
    message: the source has lost 1 CA, so once all APIs are updated, this Certificate
      no longer admits the backends that depend on "CN=backends-3" (key 400ed311884c0667);
      if that is not intended, add the removed certificates to the source again
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:22:00Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:00Z"
    crossplane.io/external-name: callers
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"callers","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/callers"}'
  creationTimestamp: "2026-12-30T01:22:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: callers
  namespace: release-v0-5-0-inplace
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
    id: 8e9d870d-394a-4961-b158-6a75ed154878
    issuer: CN=callers
    name: callers-26eb2aa1449cee34-cbc482930958196f
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=callers
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:00Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:22:05Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:05Z"
    crossplane.io/external-name: from-config-map
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-config-map","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/from-config-map"}'
  creationTimestamp: "2026-12-30T01:22:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-config-map
  namespace: release-v0-5-0-inplace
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
    id: bcea5833-e20e-4c1a-b146-56c866560504
    issuer: CN=b
    name: from-config-map-cbfd600de8e6c86d-6d4c9e86d60185f3
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=b
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:05Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:22:04Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:05Z"
    crossplane.io/external-name: from-secret
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-secret","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/from-secret"}'
  creationTimestamp: "2026-12-30T01:22:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-secret
  namespace: release-v0-5-0-inplace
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
    id: 5161736e-3b89-496b-a3f1-8ce4f92cfe69
    issuer: CN=a
    name: from-secret-e3aa44c8dc95a3bf-1c781d419fbf2cba
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=a
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:05Z"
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
    crossplane.io/external-create-pending: "2026-12-30T01:22:00Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:00Z"
    crossplane.io/external-name: identity
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"identity","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/identity","fields":{"chain":"ca4314c3e95f88e19b0ab0a252423e99","fingerprint":"277759b2802d90dcf84ec101116350593fef9af45bb724f6cbd078d8cb33c903","notAfter":"2100-01-01T00:00:00Z","summary":"f163a88d81bf5b802ffde241df1a0511"}}'
  creationTimestamp: "2026-12-30T01:22:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: identity
  namespace: release-v0-5-0-inplace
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
    id: 99e97277-0e0f-4af0-a3e8-1a07c1e21228
    issuer: CN=gateways
    name: identity-90c6abfe0460d3dd-689f6a627384c7dc
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=the-identity
    usage: identity
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:00Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/imported-ca","fields":{"importedId":"87a35c6f-c475-40f9-8994-b7e57de361f3"}}'
  creationTimestamp: "2026-12-30T01:22:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-5-0-inplace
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
    id: e4c5567e-3bf0-4884-8ef9-8bdfda2f7499
    issuer: CN=d
    name: by-hand-e2e889c749e590c5-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:22:00Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:22:01Z"
    crossplane.io/external-name: partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-inplace/partners"}'
  creationTimestamp: "2026-12-30T01:22:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: partners
  namespace: release-v0-5-0-inplace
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
    - id: fe06116e-66ab-449a-abb0-6470ad38192a
      name: partners-18ef1dd22e80e8d4-25176d75bb22a88d
    - id: 91ba52e8-a91f-4f75-887f-e75ca4fcf0da
      name: partners-18ef1dd22e80e8d4-d143d065ad721842
    id: fe06116e-66ab-449a-abb0-6470ad38192a
    issuer: CN=partners-2
    name: partners-18ef1dd22e80e8d4-25176d75bb22a88d
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 30abe54475d4db14
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2026-12-30T01:22:01Z"
      subject: CN=partners-3
    subject: CN=partners-2
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:22:01Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:22:01Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:22:04Z"
    message: the source has lost 1 CA, so once all APIs are updated, this Certificate
      no longer admits the callers that depend on "CN=partners-3" (key 30abe54475d4db14);
      if that is not intended, add the removed certificates to the source again
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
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
  creationTimestamp: "2026-12-30T01:22:04Z"
  name: ca
  namespace: release-v0-5-0-inplace
  uid: uid(configmap/ca)
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDNNSUdxb0FNQ0FRSUNBUUV3QlFZREsyVndNQXd4Q2pBSUJnTlZCQU1UQVdFd0lCY05NREF3TVRBeE1EQXcKTURBd1doZ1BNakV3TURBeE1ERXdNREF3TURCYU1Bd3hDakFJQmdOVkJBTVRBV0V3S2pBRkJnTXJaWEFESVFEcQo0Y2g1TzFXWHhMUDBrT2Rxd3hGeXhEbHBENDdoUVVLN2hScGgrYVNmRHFNdk1DMHdEZ1lEVlIwUEFRSC9CQVFECkFnSUVNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdDZ1lEVlIwT0JBTUVBUUV3QlFZREsyVndBMEVBS2pra0hUZ0UKRkl4MWRra0hueUVpSTI4NjByQ1FMblNDZkdqRGlaaFRTUU9HQzJEaFVIdFc2UGJxN2N1TTdVVGFhUjgveVoxSgpZOFUrOUZKNVZKd29Ddz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T01:22:04Z"
  name: ca
  namespace: release-v0-5-0-inplace
  uid: uid(secret/ca)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T01:21:47Z"
  name: gateway
  namespace: release-v0-5-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJKRENCMTZBREFnRUNBZ0VDTUFVR0F5dGxjREFUTVJFd0R3WURWUVFERXdobllYUmxkMkY1Y3pBZ0Z3MHcKTURBeE1ERXdNREF3TURCYUdBOHlNVEF3TURFd01UQXdNREF3TUZvd0Z6RVZNQk1HQTFVRUF4TU1kR2hsTFdsawpaVzUwYVhSNU1Db3dCUVlESzJWd0F5RUFURStJektlcHg5VEdNS0o5MFVqODFGVDVvbkRWbkNIekkvdVdWVnRDCmVoU2pTakJJTUE0R0ExVWREd0VCL3dRRUF3SUhnREFkQmdOVkhTVUVGakFVQmdnckJnRUZCUWNEQWdZSUt3WUIKQlFVSEF3RXdGd1lEVlIwUkJCQXdEb0lNZEdobExXbGtaVzUwYVhSNU1BVUdBeXRsY0FOQkFPMktsWnZ6bjJzOQoySGNvWWhMNG1QblIraDUrNlZHMk9jM2tYb1V1QWtBbFM5S1lrRjNqYXBubkQ0UWR0R2pheFhwMUZZMlVDdEdpCnRXeW9oODk2VGdZPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
  tls.key: LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1DNENBUUF3QlFZREsyVndCQ0lFSUhNR1ZVY3NGdlhjZnVoVk10dHBLUjhFNHRaMUxaN0J5dm41NXR5UERWUDQKLS0tLS1FTkQgUFJJVkFURSBLRVktLS0tLQo=
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T01:22:00Z"
  name: identity
  namespace: release-v0-5-0-inplace
  uid: uid(secret/identity)
type: kubernetes.io/tls
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: ODY5ZWJmZDMtZmQ0Ny00M2FjLWI5YzAtOGM3MjcxNTc2MGVm
  token: TFVYSFdJTDQ2NEFXNVBDTVNOVksyU0EyUkhHQUg3QUtVRlY3VDRURExEMlJOVVpIQURPSw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-30T01:22:07.291894308Z"
  creationTimestamp: "2026-12-30T01:22:06Z"
  name: leaked-connection
  namespace: release-v0-5-0-inplace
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
  apiKey: RTdRM09RV1gyTDdDVEk3S0hQWEJBQTVSWjJFUVlHNjdTNEtYMkQ3QUNIR1NRUkRMR1o2Uw==
  header: WC1BUEktS2V5
  name: bGVha2VkLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-30T01:22:07Z"
  creationTimestamp: "2026-12-30T01:22:06Z"
  name: leaked-key
  namespace: release-v0-5-0-inplace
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
  apiId: YXBp
  subscriptionId: MjMyYzUzNTYtODAwZC00OTY0LWIwOWMtMWU1YThlZWIwOGJj
  token: WFdNWFpCU0JZUllPT1RVS1NTV1ZBWk43UklESzQ3UU1MQUFJUklaQjNXVks2STJFQk1RRA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "1740"
    gateway.apiplatform.crossplane.io/second-subscription: 454957f4-78c5-042b-f73d-b42e224d38fd
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-30T01:22:10.770054Z"
  creationTimestamp: "2026-12-30T01:22:10Z"
  name: overlap-ended-connection
  namespace: release-v0-5-0-inplace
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
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T01:21:49Z"
  name: vendor
  namespace: release-v0-5-0-inplace
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:22:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-secret)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-secret
    uid: uid(certificate/from-secret)
  uid: uid(providerconfigusage/0b0436f5-db3f-4c92-b942-f3b6506050e5)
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
  creationTimestamp: "2026-12-30T01:22:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/for-partners)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: for-partners
    uid: uid(restapi/for-partners)
  uid: uid(providerconfigusage/0e035ab1-6339-4418-ade4-4c5e15baf153)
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
  creationTimestamp: "2026-12-30T01:21:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-5-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/0e5a0ed5-1c16-4ac1-a67a-025a3fc07955)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-5-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:22:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/backends)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: backends
    uid: uid(certificate/backends)
  uid: uid(providerconfigusage/14499bb4-f48e-4700-b07f-4b28635f34ab)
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
  creationTimestamp: "2026-12-30T01:22:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlap-ended)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlap-ended
    uid: uid(subscription/overlap-ended)
  uid: uid(providerconfigusage/232c5356-800d-4964-b09c-1e5a8eeb08bc)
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
  creationTimestamp: "2026-12-30T01:21:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/32ef75d5-11a3-411b-9677-bf67aa9bcf87)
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
  creationTimestamp: "2026-12-30T01:21:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/65059894-c507-4fd5-b55b-1a8be3846f5b)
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
  creationTimestamp: "2026-12-30T01:21:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/7727c18b-d0e3-4389-8704-ebec64d76911)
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
  creationTimestamp: "2026-12-30T01:22:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-config-map)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-config-map
    uid: uid(certificate/from-config-map)
  uid: uid(providerconfigusage/7bd6388f-2ec2-49ae-8cc2-226174052a62)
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
  creationTimestamp: "2026-12-30T01:22:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/leaked)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(providerconfigusage/869ebfd3-fd47-43ac-b9c0-8c72715760ef)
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
  creationTimestamp: "2026-12-30T01:22:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/partners)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: partners
    uid: uid(certificate/partners)
  uid: uid(providerconfigusage/90dfe9b0-cd30-48ee-b20b-0822960d673b)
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
  creationTimestamp: "2026-12-30T01:22:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/leaked-key)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(providerconfigusage/a3d9ac27-d921-4660-bc85-93e33f8f5caa)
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
  creationTimestamp: "2026-12-30T01:21:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/abd0f531-0ecc-4945-89ea-8e07f2127eeb)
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
  creationTimestamp: "2026-12-30T01:21:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/afa786fa-d876-442c-868c-53bc627e49bb)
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
  creationTimestamp: "2026-12-30T01:22:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/mutual-tls)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: mutual-tls
    uid: uid(restapi/mutual-tls)
  uid: uid(providerconfigusage/b30cec56-a87b-4c2e-a2dd-bdc5422a8c71)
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
  creationTimestamp: "2026-12-30T01:22:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/callers)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: callers
    uid: uid(certificate/callers)
  uid: uid(providerconfigusage/c3cac3e1-406d-4578-a356-8343a4899ca7)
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
  creationTimestamp: "2026-12-30T01:22:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/identity)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: identity
    uid: uid(certificate/identity)
  uid: uid(providerconfigusage/da0ce2e4-d8e2-48b7-bfcb-ffbea2ad30ce)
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
  creationTimestamp: "2026-12-30T01:22:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-5-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/e06f6eb1-5deb-433c-aebe-e2eedfa05420)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: imported-ca
