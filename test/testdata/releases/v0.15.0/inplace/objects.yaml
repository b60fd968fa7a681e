---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-09T23:14:31Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-15-0-inplace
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
  - lastTransitionTime: "2027-01-09T23:14:36Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:36Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-09T23:14:36Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-09T23:14:36Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-09T23:14:37Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-09T23:14:36Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 78
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2027-01-09T23:14:36Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-15-0-inplace
  name: release-v0-15-0-inplace
  uid: uid(clusterproviderconfig/release-v0-15-0-inplace)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-15-0-inplace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:37Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-09T23:14:37Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-09T23:14:37Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-09T23:14:37Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-09T23:14:37Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: c39f820a-3018-4a1d-a745-8d9e809697ba
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c39f820a-3018-4a1d-a745-8d9e809697ba","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2027-01-09T23:14:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:14:36Z"
    creationStamp: "2027-01-09T23:14:36.898605Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: c39f820a-3018-4a1d-a745-8d9e809697ba
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-09T23:14:36Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:38Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:14:38Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:37Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:14:37Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:14:37Z"
    crossplane.io/external-name: de453887-32c4-4617-bf86-84362618787c
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"de453887-32c4-4617-bf86-84362618787c","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:14:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:14:37Z"
    creationStamp: "2027-01-09T23:14:37.880009Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: de453887-32c4-4617-bf86-84362618787c
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2027-01-09T23:14:37Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:14:38Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:14:37Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:14:37Z"
    crossplane.io/external-name: cec18946-05a4-4fd3-9b2f-e8ef8d2add74
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"cec18946-05a4-4fd3-9b2f-e8ef8d2add74","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:14:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-15-0-inplace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-15-0-inplace
status:
  atProvider:
    createdAt: "2027-01-09T23:14:37Z"
    creationStamp: "2027-01-09T23:14:37.878447Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: cec18946-05a4-4fd3-9b2f-e8ef8d2add74
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-09T23:14:37Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:14:38Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:14:39Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:14:39Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:14:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:14:39Z"
    creationStamp: "2027-01-09T23:14:39.801969Z"
    deployedAt: "2027-01-09T23:14:39Z"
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
    updatedAt: "2027-01-09T23:14:39Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:14:39Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:15:05Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:15:05Z"
    crossplane.io/external-name: kept
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"kept","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace/kept"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"kept","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:15:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: kept
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:15:05Z"
    creationStamp: "2027-01-09T23:15:05.646731Z"
    deployedAt: "2027-01-09T23:15:05Z"
    displayName: kept
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: kept
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:15:05Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:15:05Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:15:06Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:15:06Z"
    crossplane.io/external-name: preview
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"preview","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace/preview"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"preview","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/delete-credentials: "true"
  creationTimestamp: "2027-01-09T23:15:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    stage: preview
  name: preview
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:15:06Z"
    creationStamp: "2027-01-09T23:15:06.765702Z"
    deployedAt: "2027-01-09T23:15:06Z"
    displayName: preview
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: preview
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:15:06Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:15:06Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"handle-of-renamed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace/renamed-api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"handle-of-renamed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
    gateway.apiplatform.crossplane.io/former-name: handle-of-renamed-api/v1.0
  creationTimestamp: "2027-01-09T23:15:12Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed-api
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:15:11Z"
    creationStamp: "2027-01-09T23:15:11.912607Z"
    deployedAt: "2027-01-09T23:15:12Z"
    displayName: renamed-api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: handle-of-renamed-api
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:15:12Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:12Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:12Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:12Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:14:39Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:14:39Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:14:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:14:39Z"
    creationStamp: "2027-01-09T23:14:39.143104Z"
    deployedAt: "2027-01-09T23:14:39Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:14:39Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:14:39Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:14:41Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:14:41Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-cd2e2f981b7e07f878cf-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-09T23:14:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-15-0-inplace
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
    createdAt: "2027-01-09T23:14:41Z"
    creationStamp: "2027-01-09T23:14:41.186119Z"
    deployedAt: "2027-01-09T23:14:46Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: with-keys
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:14:46Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:14:41Z"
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
    crossplane.io/external-name: ad84a6e0-28fe-4bdc-852e-391219dd16ed
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ad84a6e0-28fe-4bdc-852e-391219dd16ed","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f98913db-9bd2-47a6-8239-6cc0678516f0","fields":{"apiId":"api","applicationId":"app-exported-inactive"},"lateInitialized":["status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: INACTIVE
  creationTimestamp: "2027-01-09T23:15:28Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exported-inactive
  namespace: release-v0-15-0-inplace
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
    apiInternalId: f98913db-9bd2-47a6-8239-6cc0678516f0
    applicationId: app-exported-inactive
    createdAt: "2027-01-09T23:15:28Z"
    creationStamp: "2027-01-09T23:15:28.202698Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: ad84a6e0-28fe-4bdc-852e-391219dd16ed
    gatewayId: the-gateway
    id: ad84a6e0-28fe-4bdc-852e-391219dd16ed
    origin: Imported
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-09T23:15:28.202698Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    message: the token was set outside the provider; to manage it, name a Secret with
      that token in spec.forProvider.subscriptionTokenSecretRef. To end it and get
      a new token, set spec.writeConnectionSecretToRef and give the annotation gateway.apiplatform.crossplane.io/rotate-token
      a new value (a value that was already set at the import does not rotate the
      token)
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      INACTIVE, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:28Z"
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
    crossplane.io/external-name: 4e2e19cf-3bbb-4b03-b0e8-183db5c96ba2
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"4e2e19cf-3bbb-4b03-b0e8-183db5c96ba2","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f98913db-9bd2-47a6-8239-6cc0678516f0","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: INACTIVE
  creationTimestamp: "2027-01-09T23:15:17Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-15-0-inplace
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
    apiInternalId: f98913db-9bd2-47a6-8239-6cc0678516f0
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2027-01-09T23:15:17Z"
    creationStamp: "2027-01-09T23:15:17.174138Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 4e2e19cf-3bbb-4b03-b0e8-183db5c96ba2
    gatewayId: the-gateway
    id: 4e2e19cf-3bbb-4b03-b0e8-183db5c96ba2
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:15:17.376895Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:17Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:15:17Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      INACTIVE, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:17Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:17Z"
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
    crossplane.io/external-name: 18960667-f373-461a-bd9a-f1a89bcd7a26
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"18960667-f373-461a-bd9a-f1a89bcd7a26","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f98913db-9bd2-47a6-8239-6cc0678516f0","fields":{"apiId":"api","applicationId":"app-imported-expired"},"lateInitialized":["status"],"managesStatus":true}'
  creationTimestamp: "2027-01-09T23:15:28Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-expired
  namespace: release-v0-15-0-inplace
  uid: uid(subscription/imported-expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2027-01-09T22:15:28Z"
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
    apiInternalId: f98913db-9bd2-47a6-8239-6cc0678516f0
    applicationId: app-imported-expired
    createdAt: "2027-01-09T23:15:28Z"
    creationStamp: "2027-01-09T23:15:28.542560Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 18960667-f373-461a-bd9a-f1a89bcd7a26
    gatewayId: the-gateway
    id: 18960667-f373-461a-bd9a-f1a89bcd7a26
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported-expired)
      uid: uid(secret/imported-expired)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:15:28.681487Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2027-01-09T22:15:28Z; to restore access, set a later spec.expiresAt or remove
      the field
    observedGeneration: 1
    reason: Expired
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:28Z"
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
    crossplane.io/external-name: 3306c83c-5c54-405f-8456-6cba12275294
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3306c83c-5c54-405f-8456-6cba12275294","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f98913db-9bd2-47a6-8239-6cc0678516f0","fields":{"apiId":"api","applicationId":"app-imported-not-late-initialized"},"lateInitialized":["status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
  creationTimestamp: "2027-01-09T23:15:28Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-not-late-initialized
  namespace: release-v0-15-0-inplace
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
    apiInternalId: f98913db-9bd2-47a6-8239-6cc0678516f0
    applicationId: app-imported-not-late-initialized
    createdAt: "2027-01-09T23:15:28Z"
    creationStamp: "2027-01-09T23:15:28.747757Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 3306c83c-5c54-405f-8456-6cba12275294
    gatewayId: the-gateway
    id: 3306c83c-5c54-405f-8456-6cba12275294
    origin: Imported
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/imported-not-late-initialized)
      uid: uid(secret/imported-not-late-initialized)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:15:28.987192Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:28Z"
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
    crossplane.io/external-name: ca048b44-bd4f-44d1-a6a5-70ace04409e1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ca048b44-bd4f-44d1-a6a5-70ace04409e1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f98913db-9bd2-47a6-8239-6cc0678516f0","fields":{"apiId":"api","applicationId":"app-imported-revoked"},"lateInitialized":["status"],"managesStatus":true}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
  creationTimestamp: "2027-01-09T23:15:27Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-revoked
  namespace: release-v0-15-0-inplace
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
    apiInternalId: f98913db-9bd2-47a6-8239-6cc0678516f0
    applicationId: app-imported-revoked
    createdAt: "2027-01-09T23:15:27Z"
    creationStamp: "2027-01-09T23:15:27.871242Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: ca048b44-bd4f-44d1-a6a5-70ace04409e1
    gatewayId: the-gateway
    id: ca048b44-bd4f-44d1-a6a5-70ace04409e1
    origin: Imported
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/imported-revoked)
      uid: uid(secret/imported-revoked)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:15:28.081790Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:28Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:28Z"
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
    crossplane.io/external-name: 85ce9bea-fb71-452c-9ef9-e12fd4de1dfd
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"85ce9bea-fb71-452c-9ef9-e12fd4de1dfd","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"41407df9-70b6-49c1-8239-f2341eb7660d","fields":{"apiId":"preview","applicationId":"app-before-rename","externalRefId":"85ce9bea-fb71-452c-9ef9-e12fd4de1dfd"},"lateInitialized":["billingCustomerId","billingSubscriptionId","externalRefId"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/before-rename-connection)","key":"token","resourceVersion":"904"}'
  creationTimestamp: "2027-01-09T23:15:08Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed
  namespace: release-v0-15-0-inplace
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
    apiInternalId: 41407df9-70b6-49c1-8239-f2341eb7660d
    applicationId: app-before-rename
    createdAt: "2027-01-09T23:15:07Z"
    creationStamp: "2027-01-09T23:15:07.334185Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 85ce9bea-fb71-452c-9ef9-e12fd4de1dfd
    gatewayId: the-gateway
    id: 85ce9bea-fb71-452c-9ef9-e12fd4de1dfd
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/before-rename-connection)
      uid: uid(secret/before-rename-connection)
    tokenIssuedAt: "2027-01-09T23:15:07Z"
    updatedAt: "2027-01-09T23:15:09.307737Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:09Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:09Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:09Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:15:09Z"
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
    crossplane.io/external-create-failed: "2027-01-09T23:15:31Z"
    crossplane.io/external-create-pending: "2027-01-09T23:15:31Z"
    crossplane.io/external-name: 0b25677d-3c84-40db-bb69-9607027a2633
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"0b25677d-3c84-40db-bb69-9607027a2633","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f98913db-9bd2-47a6-8239-6cc0678516f0","fields":{"apiId":"api","applicationId":"app-revoked-before-rename","externalRefId":"0b25677d-3c84-40db-bb69-9607027a2633"},"lateInitialized":["billingCustomerId","billingSubscriptionId","externalRefId"]}'
    gateway.apiplatform.crossplane.io/kept-status: REVOKED
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-before-rename)","key":"token","resourceVersion":"version(secret/revoked-before-rename)"}'
  creationTimestamp: "2027-01-09T23:15:31Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: revoked-and-renamed
  namespace: release-v0-15-0-inplace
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
    apiInternalId: f98913db-9bd2-47a6-8239-6cc0678516f0
    applicationId: app-revoked-before-rename
    createdAt: "2027-01-09T23:15:30Z"
    creationStamp: "2027-01-09T23:15:30.444513Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 0b25677d-3c84-40db-bb69-9607027a2633
    gatewayId: the-gateway
    id: 0b25677d-3c84-40db-bb69-9607027a2633
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-before-rename)
      uid: uid(secret/revoked-before-rename)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:15:30.823128Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:32Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; the subscription stays
      REVOKED, as the provider has found it; to let its token pass again, set spec.forProvider.status
      to ACTIVE
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:32Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:32Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:15:32Z"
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
    crossplane.io/external-create-failed: "2027-01-09T23:15:33Z"
    crossplane.io/external-create-pending: "2027-01-09T23:15:33Z"
    crossplane.io/external-name: bbfcb79d-6a65-4b2d-a17a-cb2b3ce09ae6
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"bbfcb79d-6a65-4b2d-a17a-cb2b3ce09ae6","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f98913db-9bd2-47a6-8239-6cc0678516f0","fields":{"apiId":"api","applicationId":"app-active-before-rename","externalRefId":"bbfcb79d-6a65-4b2d-a17a-cb2b3ce09ae6"},"lateInitialized":["billingCustomerId","billingSubscriptionId","externalRefId"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/active-before-rename)","key":"token","resourceVersion":"version(secret/active-before-rename)"}'
  creationTimestamp: "2027-01-09T23:15:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: revoked-by-rename
  namespace: release-v0-15-0-inplace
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
    apiInternalId: f98913db-9bd2-47a6-8239-6cc0678516f0
    applicationId: app-active-before-rename
    createdAt: "2027-01-09T23:15:33Z"
    creationStamp: "2027-01-09T23:15:33.226759Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: bbfcb79d-6a65-4b2d-a17a-cb2b3ce09ae6
    gatewayId: the-gateway
    id: bbfcb79d-6a65-4b2d-a17a-cb2b3ce09ae6
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/active-before-rename)
      uid: uid(secret/active-before-rename)
    unprotectedApi: true
    updatedAt: "2027-01-09T23:15:34.351279Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:34Z"
    message: the subscription is REVOKED, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:34Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:34Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:15:34Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:15:07Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:15:07Z"
    crossplane.io/external-name: uid(subscription/secret-renamed)
    crossplane.io/reconcile-requested-at: "2027-01-09T23:15:11.402416028Z"
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/secret-renamed)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"41407df9-70b6-49c1-8239-f2341eb7660d","fields":{"apiId":"preview","applicationId":"app-secret-renamed"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"9fdc4665-a485-4ada-b84c-efbd615ba536","key":"token","resourceVersion":"910"}'
  creationTimestamp: "2027-01-09T23:15:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: secret-renamed
  namespace: release-v0-15-0-inplace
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
    apiInternalId: 41407df9-70b6-49c1-8239-f2341eb7660d
    applicationId: app-secret-renamed
    createdAt: "2027-01-09T23:15:07Z"
    creationStamp: "2027-01-09T23:15:07.664518Z"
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
    tokenIssuedAt: "2027-01-09T23:15:07Z"
    updatedAt: "2027-01-09T23:15:07.664518Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:11Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:11Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:15:11Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:15:11Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: secret-renamed-new
  deployed: true
  emptyConnectionSecrets:
  - secret-renamed-connection
  lastHandledReconcileAt: "2027-01-09T23:15:11.402416028Z"
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:15:06Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:15:06Z"
    crossplane.io/external-name: f920c5ac-4717-49e4-b5d9-2eaf3d7af916
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"f920c5ac-4717-49e4-b5d9-2eaf3d7af916","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"03f454dd-e86c-49aa-860f-c5302ab28908","fields":{"apiId":"kept","applicationId":"app-token-lost"},"lateInitialized":["status"],"askedAgain":true,"managesStatus":true,"tokenLostAt":"2027-01-09T23:15:06Z"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/token-lost-connection)","key":"token","resourceVersion":"version(secret/token-lost-connection)"}'
  creationTimestamp: "2027-01-09T23:15:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: token-lost
  namespace: release-v0-15-0-inplace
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
    apiInternalId: 03f454dd-e86c-49aa-860f-c5302ab28908
    applicationId: app-token-lost
    createdAt: "2027-01-09T23:15:06Z"
    creationStamp: "2027-01-09T23:15:06.463928Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: f920c5ac-4717-49e4-b5d9-2eaf3d7af916
    gatewayId: the-gateway
    id: f920c5ac-4717-49e4-b5d9-2eaf3d7af916
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/token-lost-connection)
      uid: uid(secret/token-lost-connection)
    tokenIssuedAt: "2027-01-09T23:15:06Z"
    updatedAt: "2027-01-09T23:15:06.463928Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:06Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:15:05Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:05Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: token-lost-connection
  deployed: true
  managesStatus: true
  observedGeneration: 1
  tokenLostAt: "2027-01-09T23:15:06Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:15:05Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:15:05Z"
    crossplane.io/external-name: early-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"early-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:15:05Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"early-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
  creationTimestamp: "2027-01-09T23:15:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: early-key
  namespace: release-v0-15-0-inplace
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
    name: release-v0-15-0-inplace
  suspended: true
  writeConnectionSecretToRef:
    name: early-key
status:
  atProvider:
    createdBy: admin
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: early-key
    issuedAt: "2027-01-09T23:15:05Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:05Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:05Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:15:05Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-before-rename","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:15:07Z","issuer":"","parent":"RestApi/preview"}}'
  creationTimestamp: "2027-01-09T23:15:09Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: renamed-key
  namespace: release-v0-15-0-inplace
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
    creationStamp: "2027-01-09T23:15:07.375804Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-before-rename
    issuedAt: "2027-01-09T23:15:07Z"
    parentId: preview
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:10Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:10Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:10Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-before-rename","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:15:12Z","issuer":"","parent":"RestApi/handle-of-renamed-api"}}'
  creationTimestamp: "2027-01-09T23:15:13Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: suspended-and-renamed
  namespace: release-v0-15-0-inplace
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
    - release-v0-15-0-inplace/suspended-before-rename
    gatewayId: the-gateway
    id: suspended-before-rename
    issuedAt: "2027-01-09T23:15:12Z"
    parentId: handle-of-renamed-api
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:13Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 1
    reason: Suspended
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:15:13Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:15:13Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:14:50Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:14:50Z"
    crossplane.io/external-name: suspended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"suspended-key-re1b13b7d","issuedAt":"2027-01-09T23:14:50Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"suspended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-09T23:14:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: suspended-key
  namespace: release-v0-15-0-inplace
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
    currentId: suspended-key-re1b13b7d
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: suspended-key
    issuedAt: "2027-01-09T23:14:50Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:14:52Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:52Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:14:52Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace/imported-ca","fields":{"importedId":"c00fe0f8-a8d5-42aa-a33c-9cc64f76e34c"}}'
  creationTimestamp: "2027-01-09T23:14:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-15-0-inplace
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
    id: 90a6a1c4-8336-4424-aa08-0d9a99807b0c
    issuer: CN=d
    name: by-hand-1bcc2a25ccf98a71-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:15:00Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:14:59Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:14:59Z"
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
  creationTimestamp: "2027-01-09T23:15:32Z"
  name: active-before-rename
  namespace: release-v0-15-0-inplace
  uid: uid(secret/active-before-rename)
type: Opaque
---
apiVersion: v1
data:
  apiId: cHJldmlldw==
  subscriptionId: ODVjZTliZWEtZmI3MS00NTJjLTllZjktZTEyZmQ0ZGUxZGZk
  token: SU8yVEhHR0JDVlRSVkNMR1U0WUdRSTRZWVpWTk9IQ1JOQ0FaRzUyQkNBUFFZR1VBTVVVTQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:15:07.017805934Z"
  creationTimestamp: "2027-01-09T23:15:07Z"
  name: before-rename-connection
  namespace: release-v0-15-0-inplace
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
  apiKey: M1NYRjIySlhaUjJLT1dWUjZJNDJDN1NFTVRFVllOWFY3WFRRQkgySTc0VFlOQjZPQVhVTg==
  name: ZWFybHkta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:15:05Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:15:05Z"
  name: early-key
  namespace: release-v0-15-0-inplace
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
  subscriptionId: YWQ4NGE2ZTAtMjhmZS00YmRjLTg1MmUtMzkxMjE5ZGQxNmVk
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:15:28Z"
  name: exported-inactive-connection
  namespace: release-v0-15-0-inplace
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
  creationTimestamp: "2027-01-09T23:14:31Z"
  name: gateway
  namespace: release-v0-15-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:15:17Z"
  name: imported
  namespace: release-v0-15-0-inplace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtZXhwaXJlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:15:28Z"
  name: imported-expired
  namespace: release-v0-15-0-inplace
  uid: uid(secret/imported-expired)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtbm90LWxhdGUtaW5pdGlhbGl6ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:15:28Z"
  name: imported-not-late-initialized
  namespace: release-v0-15-0-inplace
  uid: uid(secret/imported-not-late-initialized)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQtcmV2b2tlZA==
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:15:27Z"
  name: imported-revoked
  namespace: release-v0-15-0-inplace
  uid: uid(secret/imported-revoked)
type: Opaque
---
apiVersion: v1
data:
  apiKey: R0g0Q0tFU1NSU1RGU0RDWVlNSUNDUUFNTTdIQUtTNFpLVkFRNUVSWU9RSEhBQzNOREY3Mg==
  name: a2V5LWJlZm9yZS1yZW5hbWU=
  parentId: cHJldmlldw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:15:07Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:15:07Z"
  name: key-before-rename
  namespace: release-v0-15-0-inplace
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
  creationTimestamp: "2027-01-09T23:15:30Z"
  name: revoked-before-rename
  namespace: release-v0-15-0-inplace
  uid: uid(secret/revoked-before-rename)
type: Opaque
---
apiVersion: v1
data:
  apiId: cHJldmlldw==
  subscriptionId: NDk5MDA4ZGEtYTIyYy00ZWU4LTlhYzktZWI0ZjMyNmIzYmQ3
  token: REFONk9aQ081Nzc2RDdJN01XNjNORUxJV1dPWE9aS0o0QkxBTTVPWkI1RzZJVktUWEtXRQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-address: '*/preview'
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:15:07.132528452Z"
  creationTimestamp: "2027-01-09T23:15:10Z"
  name: secret-renamed-new
  namespace: release-v0-15-0-inplace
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
  apiKey: VFE2Q0ZURVFUVFNZNlBMS0sySFlTSFZDVEwyRVZZUjdIUDVERDRVU0NOQlhZUTVRNzVYNg==
  name: c3VzcGVuZGVkLWJlZm9yZS1yZW5hbWU=
  parentId: aGFuZGxlLW9mLXJlbmFtZWQtYXBp
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:15:13Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:15:13Z"
  name: suspended-before-rename
  namespace: release-v0-15-0-inplace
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
  apiKey: RFlNTlY3TEhWVktCWEtRV1NQUkoyQ0QyQ1hGUDVJR1BSTkFQQVBIRFc3QVJVVDRPQkRSWg==
  header: WC1BUEktS2V5
  name: c3VzcGVuZGVkLWtleS1yZTFiMTNiN2Q=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:14:50Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2027-01-09T23:14:51.004852977Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:14:50Z"
  creationTimestamp: "2027-01-09T23:14:50Z"
  name: suspended-key
  namespace: release-v0-15-0-inplace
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
  subscriptionId: ZjkyMGM1YWMtNDcxNy00OWU0LWI1ZDktMmVhZjNkN2FmOTE2
  token: WUxRUDdKVEYzNFA2VU1KNERWUllZSEIzN0hBNVVWUTZXUFJZTVdTRlhOSFUzQ0JBUE5XVw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:15:06.270374676Z"
  creationTimestamp: "2027-01-09T23:15:05Z"
  name: token-lost-connection
  namespace: release-v0-15-0-inplace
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
  creationTimestamp: "2027-01-09T23:14:40Z"
  name: vendor
  namespace: release-v0-15-0-inplace
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:15:27Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-revoked)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-revoked
    uid: uid(subscription/imported-revoked)
  uid: uid(providerconfigusage/01b107a9-4deb-43d6-964e-a64454b838c2)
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
  creationTimestamp: "2027-01-09T23:14:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/03d4d023-3ea8-4836-83ac-b68630671948)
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
  creationTimestamp: "2027-01-09T23:15:08Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/renamed)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: renamed
    uid: uid(subscription/renamed)
  uid: uid(providerconfigusage/10dedcc3-54a8-46e4-b223-3fe6cd721f5d)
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
  creationTimestamp: "2027-01-09T23:15:33Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-by-rename)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-by-rename
    uid: uid(subscription/revoked-by-rename)
  uid: uid(providerconfigusage/1e85f811-5bb7-4cb1-8111-e481c920ba96)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked-by-rename
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:15:28Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-not-late-initialized)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-not-late-initialized
    uid: uid(subscription/imported-not-late-initialized)
  uid: uid(providerconfigusage/2de0c775-15ee-4be3-84ac-bb07d7f7c800)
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
  creationTimestamp: "2027-01-09T23:14:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-key)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-key
    uid: uid(apikey/suspended-key)
  uid: uid(providerconfigusage/32072f56-9a12-4ff6-beda-df0ddb829719)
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
  creationTimestamp: "2027-01-09T23:15:09Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/renamed-key)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: renamed-key
    uid: uid(apikey/renamed-key)
  uid: uid(providerconfigusage/39bea66a-80fc-4d97-8e3d-7481ef0b2cf6)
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
  creationTimestamp: "2027-01-09T23:15:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-15-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(apikey/early-key)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: early-key
    uid: uid(apikey/early-key)
  uid: uid(providerconfigusage/3b7e0659-8937-43db-a60b-1a3c618e058d)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-15-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: early-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:15:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/secret-renamed)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: secret-renamed
    uid: uid(subscription/secret-renamed)
  uid: uid(providerconfigusage/499008da-a22c-4ee8-9ac9-eb4f326b3bd7)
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
  creationTimestamp: "2027-01-09T23:14:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/51c66dd6-6d08-4735-aad5-0ae0236d8f32)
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
  creationTimestamp: "2027-01-09T23:15:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/preview)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: preview
    uid: uid(restapi/preview)
  uid: uid(providerconfigusage/555491b0-ce04-4a96-8116-1c6485202a79)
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
  creationTimestamp: "2027-01-09T23:15:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/token-lost)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: token-lost
    uid: uid(subscription/token-lost)
  uid: uid(providerconfigusage/623bc666-f98d-4f7d-9283-297eeb90ed50)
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
  creationTimestamp: "2027-01-09T23:14:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/6b0e8c27-fec1-496a-acb9-d7d1963ad855)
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
  creationTimestamp: "2027-01-09T23:14:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/73aeed9b-7182-45a2-a267-3430a823956a)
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
  creationTimestamp: "2027-01-09T23:14:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-15-0-inplace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/78b49e6c-8b4f-4e13-b1c8-06c96880c580)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-15-0-inplace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:15:28Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported-expired)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported-expired
    uid: uid(subscription/imported-expired)
  uid: uid(providerconfigusage/890abd27-0797-48ca-bb73-5f52fd8c80d0)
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
  creationTimestamp: "2027-01-09T23:14:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/989bf2d5-59e9-47c3-833d-5437aea271ef)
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
  creationTimestamp: "2027-01-09T23:14:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/9b70e598-59b0-496d-8a4b-6be78b2b2d01)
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
  creationTimestamp: "2027-01-09T23:15:17Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/a66fa157-e0cc-4d3b-bca6-2bdcd1cbfe00)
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
  creationTimestamp: "2027-01-09T23:15:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/kept)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: kept
    uid: uid(restapi/kept)
  uid: uid(providerconfigusage/ae69a8f7-f05f-4efe-9e69-b2f136187bec)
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
  creationTimestamp: "2027-01-09T23:15:12Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/renamed-api)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: renamed-api
    uid: uid(restapi/renamed-api)
  uid: uid(providerconfigusage/c1f7ede4-b4c5-48ba-9dc4-fa8b80338cd4)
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
  creationTimestamp: "2027-01-09T23:15:13Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-and-renamed)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-and-renamed
    uid: uid(apikey/suspended-and-renamed)
  uid: uid(providerconfigusage/cca55c89-6ccd-4833-b502-e41934bb467d)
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
  creationTimestamp: "2027-01-09T23:15:28Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported-inactive)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported-inactive
    uid: uid(subscription/exported-inactive)
  uid: uid(providerconfigusage/dd6e74bc-70bd-4888-893a-bdb516fa3f34)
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
  creationTimestamp: "2027-01-09T23:15:31Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-and-renamed)
  namespace: release-v0-15-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-and-renamed
    uid: uid(subscription/revoked-and-renamed)
  uid: uid(providerconfigusage/e1b5cf03-f93f-471f-88aa-0190c33e5da4)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked-and-renamed
