---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T19:59:31Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-7-0-legacy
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
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-31T19:59:32Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 48
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2026-12-31T19:59:53Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-7-0-legacy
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
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T19:59:54Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-31T19:59:53Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-31T19:59:32Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-7-0-legacy
  name: release-v0-7-0-legacy
  uid: uid(clusterproviderconfig/release-v0-7-0-legacy)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-7-0-legacy
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-31T19:59:32Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 2cc7d206-0840-4bf3-9284-3ccd3db1888d
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2cc7d206-0840-4bf3-9284-3ccd3db1888d","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-31T19:59:32Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:32Z"
    creationStamp: "2026-12-31T19:59:32.235739Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 2cc7d206-0840-4bf3-9284-3ccd3db1888d
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T19:59:32Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:32Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:32Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:32Z"
    crossplane.io/external-name: 7a3eef69-c09b-453a-9f17-a71973370666
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"7a3eef69-c09b-453a-9f17-a71973370666","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:32Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:32Z"
    creationStamp: "2026-12-31T19:59:32.905221Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 7a3eef69-c09b-453a-9f17-a71973370666
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-31T19:59:32Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:33Z"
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
  creationTimestamp: "2026-12-31T19:59:32Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:32Z"
    creationStamp: "2026-12-31T19:59:32.262149Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: bad0e8f8-37da-467e-8c30-6ced8d9b3cdf
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T19:59:32Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T19:59:32Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:32Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:32Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:32Z"
    crossplane.io/external-name: 1fac9e47-777c-49cf-84a0-ab83281170b4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1fac9e47-777c-49cf-84a0-ab83281170b4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:32Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-7-0-legacy
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-7-0-legacy
status:
  atProvider:
    createdAt: "2026-12-31T19:59:32Z"
    creationStamp: "2026-12-31T19:59:32.889055Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1fac9e47-777c-49cf-84a0-ab83281170b4
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T19:59:32Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:33Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:33Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:33Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-legacy/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:33Z"
    creationStamp: "2026-12-31T19:59:33.685320Z"
    deployedAt: "2026-12-31T19:59:33Z"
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
    updatedAt: "2026-12-31T19:59:33Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:33Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:33Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:33Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-legacy/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:33Z"
    creationStamp: "2026-12-31T19:59:33.354961Z"
    deployedAt: "2026-12-31T19:59:33Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: imported-handle
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:59:33Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:33Z"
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
  creationTimestamp: "2026-12-31T19:59:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:33Z"
    creationStamp: "2026-12-31T19:59:33.358685Z"
    deployedAt: "2026-12-31T19:59:33Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: observed
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:59:33Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:33Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:33Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:33Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-legacy/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: release-v0-7-0-legacy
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
    name: release-v0-7-0-legacy
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2026-12-31T19:59:33Z"
    creationStamp: "2026-12-31T19:59:33.873148Z"
    deployedAt: "2026-12-31T19:59:33Z"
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
    updatedAt: "2026-12-31T19:59:33Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:33Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:33Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:33Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-legacy/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:33Z"
    creationStamp: "2026-12-31T19:59:33.356708Z"
    deployedAt: "2026-12-31T19:59:33Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:59:33Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:33Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:33Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:35Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:35Z"
    crossplane.io/external-name: undeployed-api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-legacy/undeployed-api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:35Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-api
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:35Z"
    creationStamp: "2026-12-31T19:59:35.793607Z"
    deployedAt: "2026-12-31T19:59:35Z"
    displayName: undeployed-api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-api
    origin: Created
    state: undeployed
    subscriptionKeyHeader: Subscription-Key
    updatedAt: "2026-12-31T19:59:35Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:35Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:35Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:35Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:35Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:35Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-legacy/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-071167997bcb981f95a2-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T19:59:34Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-7-0-legacy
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
    createdAt: "2026-12-31T19:59:35Z"
    creationStamp: "2026-12-31T19:59:35.361925Z"
    deployedAt: "2026-12-31T19:59:40Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: with-keys
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T19:59:40Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:35Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:35Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:35Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:58Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:58Z"
    crossplane.io/external-name: d4c6d7e2-1221-406f-b11f-1986bda5e2d8
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"d4c6d7e2-1221-406f-b11f-1986bda5e2d8","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"e20c544c-5080-4270-a965-430e2f8e4fdf","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2026-12-31T19:59:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-7-0-legacy
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-31T18:59:57Z"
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
    apiInternalId: e20c544c-5080-4270-a965-430e2f8e4fdf
    applicationId: app-expired
    createdAt: "2026-12-31T19:59:58Z"
    creationStamp: "2026-12-31T19:59:58.224256Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: d4c6d7e2-1221-406f-b11f-1986bda5e2d8
    origin: Created
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/expired)
      uid: uid(secret/expired)
    unprotectedApi: true
    updatedAt: "2026-12-31T19:59:58.224256Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:58Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:58Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:58Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2026-12-31T18:59:57Z; to restore access, set a later spec.expiresAt or remove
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
    crossplane.io/external-name: 294d5c16-4245-42b7-b4ad-c978e5ff2f35
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"294d5c16-4245-42b7-b4ad-c978e5ff2f35","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"e20c544c-5080-4270-a965-430e2f8e4fdf","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-31T19:59:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-7-0-legacy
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
    apiInternalId: e20c544c-5080-4270-a965-430e2f8e4fdf
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-31T19:59:56Z"
    creationStamp: "2026-12-31T19:59:56.762190Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 294d5c16-4245-42b7-b4ad-c978e5ff2f35
    origin: Imported
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2026-12-31T19:59:56.762190Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:57Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:54Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:54Z"
    crossplane.io/external-name: f96dfcab-19a6-4360-8701-e2ad341214a1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"f96dfcab-19a6-4360-8701-e2ad341214a1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"dc944162-d5d4-4fa4-92bd-29309e0d32c0","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2026-12-31T19:59:53Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved
  namespace: release-v0-7-0-legacy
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
    apiInternalId: dc944162-d5d4-4fa4-92bd-29309e0d32c0
    applicationId: app-moved
    createdAt: "2026-12-31T19:59:54Z"
    creationStamp: "2026-12-31T19:59:54.194318Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: f96dfcab-19a6-4360-8701-e2ad341214a1
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    updatedAt: "2026-12-31T19:59:54.194318Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:53Z"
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
    crossplane.io/external-name: 2186c6cf-fea7-4906-87c7-3f6222a471d9
  creationTimestamp: "2026-12-31T19:59:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-7-0-legacy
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
    apiInternalId: b4dfa519-894a-4280-b880-009bffa625ca
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-31T19:59:57Z"
    creationStamp: "2026-12-31T19:59:57.192648Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 2186c6cf-fea7-4906-87c7-3f6222a471d9
    origin: Imported
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2026-12-31T19:59:57.192648Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    message: the subscription is INACTIVE, but calls to API "observed" still pass,
      because some or all of its operations lack the policy subscription-validation;
      add that policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:57Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:58Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:58Z"
    crossplane.io/external-name: c17666dc-0e5d-48ce-8175-5d131a8677cd
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c17666dc-0e5d-48ce-8175-5d131a8677cd","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"e20c544c-5080-4270-a965-430e2f8e4fdf","fields":{"apiId":"api","applicationId":"app-overlapping"},"replacement":{"secondId":"78bd6af8-e413-4972-9ae7-9c1be6322cbf","phase":"Retiring","since":"2026-12-31T19:59:59.157408Z"},"formerIds":["78bd6af8-e413-4972-9ae7-9c1be6322cbf"]}'
    gateway.apiplatform.crossplane.io/rotate-token: "1908"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlapping-connection)","key":"token","resourceVersion":"version(secret/overlapping-connection)"}'
  creationTimestamp: "2026-12-31T19:59:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping
  namespace: release-v0-7-0-legacy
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
    apiInternalId: e20c544c-5080-4270-a965-430e2f8e4fdf
    applicationId: app-overlapping
    createdAt: "2026-12-31T19:59:58Z"
    creationStamp: "2026-12-31T19:59:58.807662Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: "1908"
    id: c17666dc-0e5d-48ce-8175-5d131a8677cd
    origin: Created
    retiring:
      id: 78bd6af8-e413-4972-9ae7-9c1be6322cbf
      until: "2026-12-31T20:59:59Z"
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlapping-connection)
      uid: uid(secret/overlapping-connection)
    tokenIssuedAt: "2026-12-31T19:59:58Z"
    updatedAt: "2026-12-31T19:59:58.807662Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:58Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:59Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:59Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlapping-connection
  deployed: true
  formerIds:
  - 78bd6af8-e413-4972-9ae7-9c1be6322cbf
  observedGeneration: 1
  replacement:
    phase: Retiring
    secondCreationStamp: "2026-12-31T19:59:58.485606Z"
    secondId: 78bd6af8-e413-4972-9ae7-9c1be6322cbf
    secondStatus: ACTIVE
    since: "2026-12-31T19:59:59.157408Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T20:00:08Z"
    crossplane.io/external-create-succeeded: "2026-12-31T20:00:08Z"
    crossplane.io/external-name: 277a3e5e-26dc-4ca8-a4c4-83a8e6de4787
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"277a3e5e-26dc-4ca8-a4c4-83a8e6de4787","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"e20c544c-5080-4270-a965-430e2f8e4fdf","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"7d196d7b-fd8d-4bfb-8ba5-c750e656de7e","phase":"Propagating","since":"2026-12-31T20:00:08.418736Z","routerBacklog":"26.944s","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"1976"}'
  creationTimestamp: "2026-12-31T20:00:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-7-0-legacy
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
    name: release-v0-7-0-legacy
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: e20c544c-5080-4270-a965-430e2f8e4fdf
    applicationId: app-replacing
    createdAt: "2026-12-31T20:00:07Z"
    creationStamp: "2026-12-31T20:00:07.952905Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 277a3e5e-26dc-4ca8-a4c4-83a8e6de4787
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "1976"
      uid: uid(secret/replacing)
    updatedAt: "2026-12-31T20:00:07.952905Z"
  conditions:
  - lastTransitionTime: "2026-12-31T20:00:08Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T20:00:08Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T20:00:08Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T20:00:08Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2026-12-31T20:00:08Z"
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
    routerBacklog: 26.944s
    secondCreationStamp: "2026-12-31T20:00:08.418572Z"
    secondId: 7d196d7b-fd8d-4bfb-8ba5-c750e656de7e
    secondStatus: ACTIVE
    since: "2026-12-31T20:00:08.418736Z"
    token:
      key: token
      resourceVersion: version(secret/replacing)
      uid: uid(secret/replacing)
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T19:59:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:57Z"
    crossplane.io/external-name: 8d9dea91-8347-45e0-9160-36cbe1a91a5d
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"8d9dea91-8347-45e0-9160-36cbe1a91a5d","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"e20c544c-5080-4270-a965-430e2f8e4fdf","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2026-12-31T19:59:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-7-0-legacy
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
    apiInternalId: e20c544c-5080-4270-a965-430e2f8e4fdf
    applicationId: app-revoked
    createdAt: "2026-12-31T19:59:57Z"
    creationStamp: "2026-12-31T19:59:57.476298Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 8d9dea91-8347-45e0-9160-36cbe1a91a5d
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked)
      uid: uid(secret/revoked)
    unprotectedApi: true
    updatedAt: "2026-12-31T19:59:57.677851Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:57Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T19:59:57Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:54Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:54Z"
    crossplane.io/external-name: early-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"early-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T19:59:54Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"early-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
  creationTimestamp: "2026-12-31T19:59:54Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: early-key
  namespace: release-v0-7-0-legacy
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
    name: release-v0-7-0-legacy
  suspended: true
  writeConnectionSecretToRef:
    name: early-key
status:
  atProvider:
    createdBy: admin
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: early-key
    issuedAt: "2026-12-31T19:59:54Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:54Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:54Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:54Z"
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
    crossplane.io/external-create-pending: "2026-12-31T19:59:54Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:54Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T19:59:53Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
  creationTimestamp: "2026-12-31T19:59:53Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-7-0-legacy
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
    creationStamp: "2026-12-31T19:59:54.085319Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: moved-key
    issuedAt: "2026-12-31T19:59:53Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:53Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:53Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-legacy/imported-ca","fields":{"importedId":"5520c81e-0923-483e-ba40-ffe432b12a85"}}'
  creationTimestamp: "2026-12-31T19:59:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-7-0-legacy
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
    id: e4b2ba83-cbed-40b4-b35a-f7a4151d5568
    issuer: CN=d
    name: by-hand-30e2576b259e7ed0-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:49Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T19:59:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: v1
data:
  apiKey: SDJENlVNU0dIUjdaNFA1Nkg3RjRSTVVGR1ZCTk1VUExHVFBIT1pNQlhMT1BPMlRKUjdPTQ==
  name: ZWFybHkta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T19:59:54Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2026-12-31T19:59:54Z"
  name: early-key
  namespace: release-v0-7-0-legacy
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
  creationTimestamp: "2026-12-31T19:59:57Z"
  name: expired
  namespace: release-v0-7-0-legacy
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:31Z"
  name: gateway
  namespace: release-v0-7-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:56Z"
  name: imported
  namespace: release-v0-7-0-legacy
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:53Z"
  name: moved
  namespace: release-v0-7-0-legacy
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: VUoyTjNINkFTWUE0NUlYTzZCQ0lTVlVETUI0NUpaVEpBQldQRkdYT0RKSFRCSFZWQkJKTg==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T19:59:53Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2026-12-31T19:59:53Z"
  name: moved-key
  namespace: release-v0-7-0-legacy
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
  creationTimestamp: "2026-12-31T19:59:57Z"
  name: observed
  namespace: release-v0-7-0-legacy
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  previousToken: V1ZBRk9SMk1XUFFMNzZaNENaRU5CSlZJVVJYNTNSSE9MNVJCU0pIN0hTVVE2NkpDVEQ1Tw==
  subscriptionId: YzE3NjY2ZGMtMGU1ZC00OGNlLTgxNzUtNWQxMzFhODY3N2Nk
  token: TUVDRUJPS00zVUJNS05QSURDVUVDMjdZS0FPUkpSNFBXTjJESllRQ0NTWFZEUkZPN0pRRQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "1908"
    gateway.apiplatform.crossplane.io/second-subscription: 78bd6af8-e413-4972-9ae7-9c1be6322cbf
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T19:59:58.807854Z"
  creationTimestamp: "2026-12-31T19:59:58Z"
  name: overlapping-connection
  namespace: release-v0-7-0-legacy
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
  creationTimestamp: "2026-12-31T20:00:07Z"
  name: replacing
  namespace: release-v0-7-0-legacy
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: Mjc3YTNlNWUtMjZkYy00Y2E4LWE0YzQtODNhOGU2ZGU0Nzg3
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T20:00:07Z"
  name: replacing-connection
  namespace: release-v0-7-0-legacy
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
  creationTimestamp: "2026-12-31T19:59:57Z"
  name: revoked
  namespace: release-v0-7-0-legacy
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:34Z"
  name: vendor
  namespace: release-v0-7-0-legacy
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:59:32Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/0efe1589-3dcc-4759-a8f5-9e239ed24ebc)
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
  creationTimestamp: "2026-12-31T19:59:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlapping)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlapping
    uid: uid(subscription/overlapping)
  uid: uid(providerconfigusage/102a50ca-bca7-4fb8-a2df-3944214408aa)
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
  creationTimestamp: "2026-12-31T20:00:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/1659f27b-30ab-4b83-900c-307dc81389a6)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:59:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/1d2b4498-ee99-4708-8983-6e45e181a42c)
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
  creationTimestamp: "2026-12-31T19:59:53Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/28593b16-e73f-45e7-b305-27242d5b45ac)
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
  creationTimestamp: "2026-12-31T19:59:32Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/36e53ef8-9878-4961-b0e3-2e7c72b587e8)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:59:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/47dda561-b6b2-4a60-808f-fde503c40d72)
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
  creationTimestamp: "2026-12-31T19:59:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(apikey/early-key)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: early-key
    uid: uid(apikey/early-key)
  uid: uid(providerconfigusage/506ceda8-5ae8-4576-8bef-dc4cbe0a0442)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: early-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:59:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/8ec3ec23-5bb7-4b62-93f4-dd7895fe67c4)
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
  creationTimestamp: "2026-12-31T19:59:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/96c82910-9169-4924-b559-508c42dd7ef6)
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
  creationTimestamp: "2026-12-31T19:59:53Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/a2c2d606-527c-4f8e-9e22-860cd7e936bc)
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
  creationTimestamp: "2026-12-31T19:59:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/a2daf71d-7b41-46e7-bb16-929f5ab2230e)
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
  creationTimestamp: "2026-12-31T19:59:32Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/ba2ecd7f-5403-4c85-b9b9-9d1f32ab7ed9)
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
  creationTimestamp: "2026-12-31T19:59:34Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/c67eddc5-e613-4c2b-9202-b34578502ef5)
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
  creationTimestamp: "2026-12-31T19:59:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/d3b8bf26-017b-46a1-aefe-4097c6c6a877)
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
  creationTimestamp: "2026-12-31T19:59:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/d804cf33-03fe-47b8-b808-deb21637a423)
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
  creationTimestamp: "2026-12-31T19:59:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/e2939104-a179-4705-9b22-90c9d53a8279)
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
  creationTimestamp: "2026-12-31T19:59:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/e3bc9ccf-9dd4-4bfb-85b4-e8047ac55992)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-7-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:59:35Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/undeployed-api)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: undeployed-api
    uid: uid(restapi/undeployed-api)
  uid: uid(providerconfigusage/eb602f48-1dbc-4410-8ca7-70898e3821b2)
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
  creationTimestamp: "2026-12-31T19:59:32Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/f98ca8aa-72e5-4621-bff2-24b2cfe0e923)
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
  creationTimestamp: "2026-12-31T19:59:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-7-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/ff839a42-2f65-474b-9a53-66a973b04b82)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: api
