---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-04T09:19:14Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-12-0-legacy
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
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-04T09:19:14Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 53
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2027-01-04T09:19:14Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-12-0-legacy
  name: release-v0-12-0-legacy
  uid: uid(clusterproviderconfig/release-v0-12-0-legacy)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-12-0-legacy
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-04T09:19:14Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 340625cf-4e8e-4f24-a8e1-7fcd216a493a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"340625cf-4e8e-4f24-a8e1-7fcd216a493a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2027-01-04T09:19:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-12-0-legacy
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
    createdAt: "2027-01-04T09:19:14Z"
    creationStamp: "2027-01-04T09:19:14.693757Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 340625cf-4e8e-4f24-a8e1-7fcd216a493a
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-04T09:19:14Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:15Z"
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
    crossplane.io/external-create-pending: "2027-01-04T09:19:14Z"
    crossplane.io/external-create-succeeded: "2027-01-04T09:19:15Z"
    crossplane.io/external-name: c03bbef2-dc7e-4c91-a20c-b9168cf8c9a6
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c03bbef2-dc7e-4c91-a20c-b9168cf8c9a6","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-04T09:19:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-12-0-legacy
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
    createdAt: "2027-01-04T09:19:15Z"
    creationStamp: "2027-01-04T09:19:15.084113Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c03bbef2-dc7e-4c91-a20c-b9168cf8c9a6
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2027-01-04T09:19:15Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-04T09:19:15Z"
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
  creationTimestamp: "2027-01-04T09:19:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-12-0-legacy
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
    createdAt: "2027-01-04T09:19:14Z"
    creationStamp: "2027-01-04T09:19:14.696479Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 0bd92ce2-9ffe-42d7-b98f-0e0035e65248
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2027-01-04T09:19:14Z"
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-04T09:19:14Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-04T09:19:15Z"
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
    crossplane.io/external-create-pending: "2027-01-04T09:19:14Z"
    crossplane.io/external-create-succeeded: "2027-01-04T09:19:15Z"
    crossplane.io/external-name: b0fc652f-d526-4d44-b7eb-2c54f6ba4217
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b0fc652f-d526-4d44-b7eb-2c54f6ba4217","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-04T09:19:14Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-12-0-legacy
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-12-0-legacy
status:
  atProvider:
    createdAt: "2027-01-04T09:19:15Z"
    creationStamp: "2027-01-04T09:19:15.044181Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: b0fc652f-d526-4d44-b7eb-2c54f6ba4217
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-04T09:19:15Z"
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-04T09:19:15Z"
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
    crossplane.io/external-create-pending: "2027-01-04T09:19:15Z"
    crossplane.io/external-create-succeeded: "2027-01-04T09:19:15Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-12-0-legacy/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-04T09:19:15Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-12-0-legacy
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
    createdAt: "2027-01-04T09:19:15Z"
    creationStamp: "2027-01-04T09:19:15.469134Z"
    deployedAt: "2027-01-04T09:19:15Z"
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
    updatedAt: "2027-01-04T09:19:15Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-04T09:19:15Z"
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
    crossplane.io/external-name: observed
  creationTimestamp: "2027-01-04T09:19:15Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-12-0-legacy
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
    createdAt: "2027-01-04T09:19:15Z"
    creationStamp: "2027-01-04T09:19:15.203383Z"
    deployedAt: "2027-01-04T09:19:15Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: observed
    origin: Imported
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-04T09:19:15Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-04T09:19:15Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-04T09:19:15Z"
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
    crossplane.io/external-create-pending: "2027-01-04T09:19:25Z"
    crossplane.io/external-create-succeeded: "2027-01-04T09:19:25Z"
    crossplane.io/external-name: da5b0a10-87ab-4738-a55e-ee43da3d7ba1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"da5b0a10-87ab-4738-a55e-ee43da3d7ba1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"d85105d0-3e1d-4817-a425-bc967bd512c2","fields":{"apiId":"api","applicationId":"app-adopted"}}'
  creationTimestamp: "2027-01-04T09:19:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-12-0-legacy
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
    apiInternalId: d85105d0-3e1d-4817-a425-bc967bd512c2
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2027-01-04T09:19:25Z"
    creationStamp: "2027-01-04T09:19:25.825820Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: da5b0a10-87ab-4738-a55e-ee43da3d7ba1
    origin: Adopted
    seenToken:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    status: ACTIVE
    updatedAt: "2027-01-04T09:19:25.877193Z"
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-04T09:19:25Z"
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
    crossplane.io/external-name: 82cc7afc-725f-4434-a858-e26f15933c75
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"82cc7afc-725f-4434-a858-e26f15933c75","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"d85105d0-3e1d-4817-a425-bc967bd512c2","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2027-01-04T09:19:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-12-0-legacy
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
    apiInternalId: d85105d0-3e1d-4817-a425-bc967bd512c2
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2027-01-04T09:19:25Z"
    creationStamp: "2027-01-04T09:19:25.888707Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 82cc7afc-725f-4434-a858-e26f15933c75
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-04T09:19:25.888707Z"
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:25Z"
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
    crossplane.io/external-name: e1e3a017-8128-44ec-9cd9-af82d808efc6
  creationTimestamp: "2027-01-04T09:19:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-12-0-legacy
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
    apiInternalId: d9606dbc-b27b-4cd8-8864-407c055633d3
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2027-01-04T09:19:25Z"
    creationStamp: "2027-01-04T09:19:25.954308Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: e1e3a017-8128-44ec-9cd9-af82d808efc6
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/observed)
      uid: uid(secret/observed)
    status: INACTIVE
    unprotectedApi: true
    updatedAt: "2027-01-04T09:19:25.954308Z"
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    message: the subscription is INACTIVE, but calls to API "observed" still pass,
      because some or all of its operations lack the policy subscription-validation;
      add that policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-04T09:19:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-name: by-hand
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-12-0-legacy/imported-ca","fields":{"importedId":"e9d1e1f9-ebeb-4173-884b-556ae991db52"}}'
  creationTimestamp: "2027-01-04T09:19:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-12-0-legacy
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
    id: 0861e390-5f7f-4287-b339-f022b8f1c62d
    issuer: CN=d
    name: by-hand-1624750e1a1875d5-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2027-01-04T09:19:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-04T09:19:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T09:19:23Z"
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
  creationTimestamp: "2027-01-04T09:19:25Z"
  name: adopted
  namespace: release-v0-12-0-legacy
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-04T09:19:14Z"
  name: gateway
  namespace: release-v0-12-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtaW1wb3J0ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-04T09:19:25Z"
  name: imported
  namespace: release-v0-12-0-legacy
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2Ytb2JzZXJ2ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-04T09:19:25Z"
  name: observed
  namespace: release-v0-12-0-legacy
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-04T09:19:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/4e51320e-ff29-476d-b285-1e5b81bac074)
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
  creationTimestamp: "2027-01-04T09:19:15Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/54a48b88-07b3-47f6-9394-8d1c5b515c85)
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
  creationTimestamp: "2027-01-04T09:19:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-12-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/625338fe-37f1-4a82-9d17-c06f607fdce0)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-12-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-04T09:19:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/651cbc08-12a5-4d39-9f0e-eeb9932059f0)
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
  creationTimestamp: "2027-01-04T09:19:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/924f46bf-7c28-49d1-87ef-9cd7cfb9d6f2)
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
  creationTimestamp: "2027-01-04T09:19:15Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/9adb0e8e-7201-44fb-8673-d5b0c44fff1c)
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
  creationTimestamp: "2027-01-04T09:19:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/a5f641c9-7d4d-426a-aec2-05289bb822bd)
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
  creationTimestamp: "2027-01-04T09:19:14Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/a8d182f3-d185-42d5-8410-2b5cb008e347)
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
  creationTimestamp: "2027-01-04T09:19:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/c31dcfce-810c-4731-b364-03202422721c)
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
  creationTimestamp: "2027-01-04T09:19:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-v0-12-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/fa46dc3d-be9c-4322-9da1-5e54b3af1962)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: observed
