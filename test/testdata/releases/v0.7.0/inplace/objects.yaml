---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T19:58:45Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-7-0-inplace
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
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-31T19:58:46Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 58
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2026-12-31T19:59:06Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-7-0-inplace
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
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-31T19:59:07Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-7-0-inplace
  name: release-v0-7-0-inplace
  uid: uid(clusterproviderconfig/release-v0-7-0-inplace)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-7-0-inplace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-31T19:58:46Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: edf74623-26fe-4645-8cc3-033fee00ee21
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"edf74623-26fe-4645-8cc3-033fee00ee21","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:46Z"
    creationStamp: "2026-12-31T19:58:46.357982Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: edf74623-26fe-4645-8cc3-033fee00ee21
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T19:58:46Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:46Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:46Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:46Z"
    crossplane.io/external-name: b5c6f367-f9a4-4f29-ba9b-0da53fe5fc97
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b5c6f367-f9a4-4f29-ba9b-0da53fe5fc97","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:46Z"
    creationStamp: "2026-12-31T19:58:46.754050Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: b5c6f367-f9a4-4f29-ba9b-0da53fe5fc97
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-31T19:58:46Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:46Z"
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
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:46Z"
    creationStamp: "2026-12-31T19:58:46.359460Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 0c03e7ed-761f-45f0-b9c8-f0abd8e692ef
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T19:58:46Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:58:46Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:46Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:46Z"
    crossplane.io/external-name: 5ce1a24c-1310-43f4-98d7-10d0501157d0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"5ce1a24c-1310-43f4-98d7-10d0501157d0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-7-0-inplace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-7-0-inplace
status:
  atProvider:
    createdAt: "2026-12-31T19:58:46Z"
    creationStamp: "2026-12-31T19:58:46.752129Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 5ce1a24c-1310-43f4-98d7-10d0501157d0
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T19:58:46Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:46Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:46Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:47Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:47Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:47Z"
    creationStamp: "2026-12-31T19:58:47.145759Z"
    deployedAt: "2026-12-31T19:58:47Z"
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
    updatedAt: "2026-12-31T19:58:47Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:47Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:01Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:01Z"
    crossplane.io/external-name: for-partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"for-partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/for-partners"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"for-partners","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:01Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: for-partners
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:59:01Z"
    creationStamp: "2026-12-31T19:59:01.925377Z"
    deployedAt: "2026-12-31T19:59:01Z"
    displayName: for-partners
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: for-partners
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:59:01Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:01Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:47Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:47Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:46Z"
    creationStamp: "2026-12-31T19:58:46.902466Z"
    deployedAt: "2026-12-31T19:58:47Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: imported-handle
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:58:47Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:47Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:57Z"
    crossplane.io/external-name: mutual-tls
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"mutual-tls","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/mutual-tls"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"mutual-tls","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: mutual-tls
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:57Z"
    creationStamp: "2026-12-31T19:58:57.755053Z"
    deployedAt: "2026-12-31T19:58:57Z"
    displayName: mutual-tls
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: mutual-tls
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:58:57Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:57Z"
    message: the API has mtls-auth and no host of its own, so the gateway asks every
      connection for a client certificate, also those to other APIs; set spec.forProvider.vhosts.main
      to a host name that callers send as SNI
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:58:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:57Z"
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
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:46Z"
    creationStamp: "2026-12-31T19:58:46.903555Z"
    deployedAt: "2026-12-31T19:58:46Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: observed
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:58:46Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:58:47Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:47Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:47Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: release-v0-7-0-inplace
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
    name: release-v0-7-0-inplace
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2026-12-31T19:58:47Z"
    creationStamp: "2026-12-31T19:58:47.135557Z"
    deployedAt: "2026-12-31T19:58:47Z"
    displayName: Reading List
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: reading-list-v1
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionPlans:
    - Community
    - Gold
    subscriptionValidation: Enforced
    updatedAt: "2026-12-31T19:58:47Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:47Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:47Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:47Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:46Z"
    creationStamp: "2026-12-31T19:58:46.903028Z"
    deployedAt: "2026-12-31T19:58:47Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:58:47Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:47Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:47Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:47Z"
    crossplane.io/external-name: undeployed-api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/undeployed-api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:58:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-api
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:47Z"
    creationStamp: "2026-12-31T19:58:47.939973Z"
    deployedAt: "2026-12-31T19:58:48Z"
    displayName: undeployed-api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-api
    origin: Created
    state: undeployed
    subscriptionKeyHeader: Subscription-Key
    updatedAt: "2026-12-31T19:58:48Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:48Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:47Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:47Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-0629a8846b5aef56a8e9-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T19:58:47Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-7-0-inplace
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
    createdAt: "2026-12-31T19:58:47Z"
    creationStamp: "2026-12-31T19:58:47.820956Z"
    deployedAt: "2026-12-31T19:58:51Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: with-keys
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:58:51Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:47Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:47Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:11Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:11Z"
    crossplane.io/external-name: uid(subscription/expired)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/expired)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"1c9cb74c-933c-434d-b971-c682484b6531","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2026-12-31T19:59:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-7-0-inplace
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-31T18:59:11Z"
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
    apiInternalId: 1c9cb74c-933c-434d-b971-c682484b6531
    applicationId: app-expired
    createdAt: "2026-12-31T19:59:11Z"
    creationStamp: "2026-12-31T19:59:11.862341Z"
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
    updatedAt: "2026-12-31T19:59:11.862341Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:11Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:11Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:11Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:11Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2026-12-31T18:59:11Z; to restore access, set a later spec.expiresAt or remove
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
    crossplane.io/external-name: e138cad9-d246-4dab-8b02-f1163083e8c9
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e138cad9-d246-4dab-8b02-f1163083e8c9","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"1c9cb74c-933c-434d-b971-c682484b6531","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-31T19:59:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-7-0-inplace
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
    apiInternalId: 1c9cb74c-933c-434d-b971-c682484b6531
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-31T19:59:10Z"
    creationStamp: "2026-12-31T19:59:10.220268Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: e138cad9-d246-4dab-8b02-f1163083e8c9
    gatewayId: the-gateway
    id: e138cad9-d246-4dab-8b02-f1163083e8c9
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    unprotectedApi: true
    updatedAt: "2026-12-31T19:59:10.343448Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:10Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:07Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:07Z"
    crossplane.io/external-name: uid(subscription/moved)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/moved)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"69771311-29dc-4efb-be9f-144017944cea","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2026-12-31T19:59:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved
  namespace: release-v0-7-0-inplace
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
    apiInternalId: 69771311-29dc-4efb-be9f-144017944cea
    applicationId: app-moved
    createdAt: "2026-12-31T19:59:07Z"
    creationStamp: "2026-12-31T19:59:07.699191Z"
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
    updatedAt: "2026-12-31T19:59:07.699191Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:06Z"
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
    crossplane.io/external-name: 2cf57e0f-6503-4007-840e-61dbb77cee03
  creationTimestamp: "2026-12-31T19:59:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-7-0-inplace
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
    apiInternalId: 7f4b0f9f-8e15-4982-8b23-da6943ffdc90
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-31T19:59:10Z"
    creationStamp: "2026-12-31T19:59:10.451548Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 2cf57e0f-6503-4007-840e-61dbb77cee03
    gatewayId: the-gateway
    id: 2cf57e0f-6503-4007-840e-61dbb77cee03
    origin: Imported
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2026-12-31T19:59:10.451548Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    message: the subscription is INACTIVE, but calls to API "observed" still pass,
      because some or all of its operations lack the policy subscription-validation;
      add that policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:10Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:12Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:12Z"
    crossplane.io/external-name: uid(subscription/overlapping)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/overlapping)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"1c9cb74c-933c-434d-b971-c682484b6531","fields":{"apiId":"api","applicationId":"app-overlapping"},"replacement":{"secondId":"8d0fdb29-a819-3916-02cf-4289e8166760","phase":"Bridging","since":"2026-12-31T19:59:12.952862Z"}}'
    gateway.apiplatform.crossplane.io/rotate-token: "935"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlapping-connection)","key":"token","resourceVersion":"928"}'
  creationTimestamp: "2026-12-31T19:59:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping
  namespace: release-v0-7-0-inplace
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
    apiInternalId: 1c9cb74c-933c-434d-b971-c682484b6531
    applicationId: app-overlapping
    createdAt: "2026-12-31T19:59:12Z"
    creationStamp: "2026-12-31T19:59:12.218811Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/overlapping)
    gatewayId: the-gateway
    handledRotation: "935"
    id: uid(subscription/overlapping)
    origin: Created
    retiring:
      id: 8d0fdb29-a819-3916-02cf-4289e8166760
      until: "2026-12-31T20:59:12Z"
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlapping-connection)
      uid: uid(secret/overlapping-connection)
    tokenIssuedAt: "2026-12-31T19:59:12Z"
    updatedAt: "2026-12-31T19:59:12.218811Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:12Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:12Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:13Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:13Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlapping-connection
  deployed: true
  observedGeneration: 1
  replacement:
    phase: Bridging
    secondCreationStamp: "2026-12-31T19:59:12.666885Z"
    secondId: 8d0fdb29-a819-3916-02cf-4289e8166760
    secondStatus: ACTIVE
    since: "2026-12-31T19:59:12.952862Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T19:59:21Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:21Z"
    crossplane.io/external-name: uid(subscription/replacing)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/replacing)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"1c9cb74c-933c-434d-b971-c682484b6531","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"969b8ad1-406f-3403-9898-43e5fdb458de","phase":"Propagating","since":"2026-12-31T19:59:21.859406Z","routerBacklog":"29.266s","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"1020"}'
  creationTimestamp: "2026-12-31T19:59:21Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-7-0-inplace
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
    name: release-v0-7-0-inplace
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: 1c9cb74c-933c-434d-b971-c682484b6531
    applicationId: app-replacing
    createdAt: "2026-12-31T19:59:21Z"
    creationStamp: "2026-12-31T19:59:21.548663Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/replacing)
    gatewayId: the-gateway
    id: uid(subscription/replacing)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "1020"
      uid: uid(secret/replacing)
    updatedAt: "2026-12-31T19:59:21.548663Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:21Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:21Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:21Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:21Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:21Z"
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
    routerBacklog: 29.266s
    secondCreationStamp: "2026-12-31T19:59:21.857161Z"
    secondId: 969b8ad1-406f-3403-9898-43e5fdb458de
    secondStatus: ACTIVE
    since: "2026-12-31T19:59:21.859406Z"
    token:
      key: token
      resourceVersion: version(secret/replacing)
      uid: uid(secret/replacing)
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T19:59:10Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:10Z"
    crossplane.io/external-name: uid(subscription/revoked)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"1c9cb74c-933c-434d-b971-c682484b6531","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2026-12-31T19:59:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-7-0-inplace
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
    apiInternalId: 1c9cb74c-933c-434d-b971-c682484b6531
    applicationId: app-revoked
    createdAt: "2026-12-31T19:59:10Z"
    creationStamp: "2026-12-31T19:59:10.625464Z"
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
    updatedAt: "2026-12-31T19:59:10.993376Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:10Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:10Z"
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
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T19:59:08Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:08Z"
    crossplane.io/external-name: early-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"early-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T19:59:08Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"early-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
  creationTimestamp: "2026-12-31T19:59:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: early-key
  namespace: release-v0-7-0-inplace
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
    name: release-v0-7-0-inplace
  suspended: true
  writeConnectionSecretToRef:
    name: early-key
status:
  atProvider:
    createdBy: admin
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: early-key
    issuedAt: "2026-12-31T19:59:08Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:08Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:08Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:08Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Suspended
    status: "False"
    type: Applied
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T19:59:07Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:07Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T19:59:06Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
  creationTimestamp: "2026-12-31T19:59:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-7-0-inplace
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
    creationStamp: "2026-12-31T19:59:07.489841Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: moved-key
    issuedAt: "2026-12-31T19:59:06Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:07Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:07Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:57Z"
    crossplane.io/external-name: callers
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"callers","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/callers"}'
  creationTimestamp: "2026-12-31T19:58:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: callers
  namespace: release-v0-7-0-inplace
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
    id: add9473f-fc3d-4265-92e6-66cfbd0bda93
    issuer: CN=callers
    name: callers-3ac0e31831be8770-cbc482930958196f
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=callers
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:57Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:57Z"
    crossplane.io/external-name: identity
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"identity","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/identity","fields":{"chain":"ca4314c3e95f88e19b0ab0a252423e99","fingerprint":"277759b2802d90dcf84ec101116350593fef9af45bb724f6cbd078d8cb33c903","notAfter":"2100-01-01T00:00:00Z","summary":"f163a88d81bf5b802ffde241df1a0511"}}'
  creationTimestamp: "2026-12-31T19:58:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: identity
  namespace: release-v0-7-0-inplace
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
    id: 565a7d98-7384-4ef5-b141-4c70b63ae47b
    issuer: CN=gateways
    name: identity-e1252f87ee6d8cae-689f6a627384c7dc
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=the-identity
    usage: identity
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:58:57Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/imported-ca","fields":{"importedId":"bb235811-0d11-412e-bf92-c296dbbec5d1"}}'
  creationTimestamp: "2026-12-31T19:59:02Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-7-0-inplace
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
    id: 4f7b106d-5385-4678-ba1f-597f9ab43222
    issuer: CN=d
    name: by-hand-89e32f16ea45aa2c-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:03Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:02Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:02Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:58:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:58:58Z"
    crossplane.io/external-name: partners
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partners","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-inplace/partners"}'
  creationTimestamp: "2026-12-31T19:58:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: partners
  namespace: release-v0-7-0-inplace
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
    - id: 72758b3b-1360-4303-ac43-318fef001a15
      name: partners-68ad3f09ab0b0e25-25176d75bb22a88d
    - id: 8460c24f-4dd7-4307-ba62-c71cc86f84ef
      name: partners-68ad3f09ab0b0e25-d143d065ad721842
    id: 72758b3b-1360-4303-ac43-318fef001a15
    issuer: CN=partners-2
    name: partners-68ad3f09ab0b0e25-25176d75bb22a88d
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 30abe54475d4db14
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2026-12-31T19:58:58Z"
      subject: CN=partners-3
    subject: CN=partners-2
    usage: downstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:58:58Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:58:58Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:01Z"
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
  apiKey: S1paQklaN1RXV1NQWVVKN01ENUE2WEJJS1FOWEU3UENSV0VHTENBT01QSDdZS1YzTUNKUw==
  name: ZWFybHkta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T19:59:08Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2026-12-31T19:59:08Z"
  name: early-key
  namespace: release-v0-7-0-inplace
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
  token: dG9rZW4tb2YtZXhwaXJlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:11Z"
  name: expired
  namespace: release-v0-7-0-inplace
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:58:43Z"
  name: gateway
  namespace: release-v0-7-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJKRENCMTZBREFnRUNBZ0VDTUFVR0F5dGxjREFUTVJFd0R3WURWUVFERXdobllYUmxkMkY1Y3pBZ0Z3MHcKTURBeE1ERXdNREF3TURCYUdBOHlNVEF3TURFd01UQXdNREF3TUZvd0Z6RVZNQk1HQTFVRUF4TU1kR2hsTFdsawpaVzUwYVhSNU1Db3dCUVlESzJWd0F5RUFURStJektlcHg5VEdNS0o5MFVqODFGVDVvbkRWbkNIekkvdVdWVnRDCmVoU2pTakJJTUE0R0ExVWREd0VCL3dRRUF3SUhnREFkQmdOVkhTVUVGakFVQmdnckJnRUZCUWNEQWdZSUt3WUIKQlFVSEF3RXdGd1lEVlIwUkJCQXdEb0lNZEdobExXbGtaVzUwYVhSNU1BVUdBeXRsY0FOQkFPMktsWnZ6bjJzOQoySGNvWWhMNG1QblIraDUrNlZHMk9jM2tYb1V1QWtBbFM5S1lrRjNqYXBubkQ0UWR0R2pheFhwMUZZMlVDdEdpCnRXeW9oODk2VGdZPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
  tls.key: LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1DNENBUUF3QlFZREsyVndCQ0lFSUhNR1ZVY3NGdlhjZnVoVk10dHBLUjhFNHRaMUxaN0J5dm41NXR5UERWUDQKLS0tLS1FTkQgUFJJVkFURSBLRVktLS0tLQo=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:58:57Z"
  name: identity
  namespace: release-v0-7-0-inplace
  uid: uid(secret/identity)
type: kubernetes.io/tls
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:10Z"
  name: imported
  namespace: release-v0-7-0-inplace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:06Z"
  name: moved
  namespace: release-v0-7-0-inplace
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: UUxaMjc3R1NURjJYMzVUQ0xQT1FUNkJFSzVCNkQ1VEtBS1FVSkFCN0pWRVlGRkNKM1hNQg==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T19:59:06Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2026-12-31T19:59:06Z"
  name: moved-key
  namespace: release-v0-7-0-inplace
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
  creationTimestamp: "2026-12-31T19:59:10Z"
  name: observed
  namespace: release-v0-7-0-inplace
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  previousToken: R08yN1RPVEk3UUtBSkJRVEozV0ZMV1hFSzZaVUFRVDVINFpIQ09BSjc2MlhUQjZLVkZUVQ==
  subscriptionId: MDdjZWQ4MmEtODVlMC00NThkLWJkMzgtMjMxMWUzMmE0NDIz
  token: VEIzTzZYMlY0UVpBVVBRWVhRWFVPVE5aWUpGVk42R0hQTkFKT0hPNEZDWlBTVFJNTDRMUg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "935"
    gateway.apiplatform.crossplane.io/second-subscription: 8d0fdb29-a819-3916-02cf-4289e8166760
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T19:59:12.667017Z"
  creationTimestamp: "2026-12-31T19:59:12Z"
  name: overlapping-connection
  namespace: release-v0-7-0-inplace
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
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:21Z"
  name: replacing
  namespace: release-v0-7-0-inplace
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: MjlmZGMzNzctYTU5NS00YTFhLTk0OTctYzA4MzQ0NzRiMTMy
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:21Z"
  name: replacing-connection
  namespace: release-v0-7-0-inplace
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
  creationTimestamp: "2026-12-31T19:59:10Z"
  name: revoked
  namespace: release-v0-7-0-inplace
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:58:47Z"
  name: vendor
  namespace: release-v0-7-0-inplace
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:58:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/identity)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: identity
    uid: uid(certificate/identity)
  uid: uid(providerconfigusage/071d724a-2eaa-4e2b-a4ae-1d1d2d8149cc)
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
  creationTimestamp: "2026-12-31T19:59:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/07656639-e07e-45fd-aa1b-005a3ff865a4)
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
  creationTimestamp: "2026-12-31T19:59:12Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlapping)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlapping
    uid: uid(subscription/overlapping)
  uid: uid(providerconfigusage/07ced82a-85e0-458d-bd38-2311e32a4423)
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
  creationTimestamp: "2026-12-31T19:59:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/13bcb526-1153-4a51-b3c9-fbbf236c665e)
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
  creationTimestamp: "2026-12-31T19:58:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/partners)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: partners
    uid: uid(certificate/partners)
  uid: uid(providerconfigusage/17fbc650-fc27-4aa8-86cd-bfb8dfbaf548)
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
  creationTimestamp: "2026-12-31T19:59:21Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/29fdc377-a595-4a1a-9497-c0834474b132)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:58:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/mutual-tls)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: mutual-tls
    uid: uid(restapi/mutual-tls)
  uid: uid(providerconfigusage/4507fcb1-914e-45d3-b22e-bee87f2a8c2a)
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
  creationTimestamp: "2026-12-31T19:59:01Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/for-partners)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: for-partners
    uid: uid(restapi/for-partners)
  uid: uid(providerconfigusage/51015dd3-d721-47d4-b2c0-b1df727eb5f7)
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
  creationTimestamp: "2026-12-31T19:58:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/undeployed-api)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: undeployed-api
    uid: uid(restapi/undeployed-api)
  uid: uid(providerconfigusage/5d42665a-ada4-4098-9c03-58bd2a63eb50)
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
  creationTimestamp: "2026-12-31T19:58:46Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/634a177b-f194-4b88-a758-65824c1a2654)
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
  creationTimestamp: "2026-12-31T19:58:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/71a54d3f-3d61-4094-ae6e-09572ff2201b)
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
  creationTimestamp: "2026-12-31T19:59:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(apikey/early-key)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: early-key
    uid: uid(apikey/early-key)
  uid: uid(providerconfigusage/76b4729e-d6e3-4080-a03d-539e8b6ef43d)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: early-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:58:46Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/77e675ce-6621-4b4e-9409-ce08dcf63ed1)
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
  creationTimestamp: "2026-12-31T19:59:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/818d505e-916b-40fd-a794-d1c8ad435e49)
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
  creationTimestamp: "2026-12-31T19:58:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/callers)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: callers
    uid: uid(certificate/callers)
  uid: uid(providerconfigusage/92a54547-481a-4b46-821c-9f1981330a8f)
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
  creationTimestamp: "2026-12-31T19:59:02Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/934cac5c-6064-4f68-957b-121a1a906d87)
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
  creationTimestamp: "2026-12-31T19:58:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/a3a4abe5-e44b-44f7-9bc6-5d839cbd2f91)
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
  creationTimestamp: "2026-12-31T19:58:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/b1009d09-edf3-4903-adf7-f38fef71e530)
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
  creationTimestamp: "2026-12-31T19:59:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/c2108e5a-a092-479e-983c-a523121bf835)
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
  creationTimestamp: "2026-12-31T19:58:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/c312ae38-2ae1-4309-ae09-e1b4bde77e44)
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
  creationTimestamp: "2026-12-31T19:59:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/d8930d01-16a6-4485-9a2d-acb8244cded8)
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
  creationTimestamp: "2026-12-31T19:59:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/ec579380-7901-4167-82f5-89f4660392c0)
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
  creationTimestamp: "2026-12-31T19:58:46Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/ecabdbdf-4c36-408a-8972-4e1b2698339d)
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
  creationTimestamp: "2026-12-31T19:58:46Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/f5071f7d-b1d9-41df-a2c1-9bf6b8d8e8ec)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:58:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/fcb67d95-b13f-4066-a406-038a825f6a2d)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:58:47Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: release-v0-7-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/ff442d42-0463-455c-adec-7c76514da4fd)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: imported
