---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: gateway
  namespace: the-namespace
  uid: uid(providerconfig/gateway)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  timeout: 2s
status:
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-25T06:26:36Z"
  users: 14
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: the-namespace
  name: the-namespace
  uid: uid(clusterproviderconfig/contract-kvtpw)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: the-namespace
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
status:
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2026-12-25T06:26:36Z"
  users: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: 9194a6f1-9f38-44b7-b7d5-3970423c9949
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"9194a6f1-9f38-44b7-b7d5-3970423c9949","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["stopOnQuotaReach","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: the-namespace
  uid: uid(subscriptionplan/bronze)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: true
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-25T06:26:36Z"
    creationStamp: "2026-12-25T06:26:36.427237Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 9194a6f1-9f38-44b7-b7d5-3970423c9949
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-25T06:26:36Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:36Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:36Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:36Z"
    crossplane.io/external-name: 52ca8fbf-e5c6-4174-addb-55254ad81fff
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"52ca8fbf-e5c6-4174-addb-55254ad81fff","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: the-namespace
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
    createdAt: "2026-12-25T06:26:36Z"
    creationStamp: "2026-12-25T06:26:36.890842Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 52ca8fbf-e5c6-4174-addb-55254ad81fff
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-25T06:26:36Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:36Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:36Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:36Z"
    crossplane.io/external-name: 92f894f4-3050-4ebb-8661-f1baf2a4bb9d
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"92f894f4-3050-4ebb-8661-f1baf2a4bb9d","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: the-namespace
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-25T06:26:36Z"
    creationStamp: "2026-12-25T06:26:36.899113Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 92f894f4-3050-4ebb-8661-f1baf2a4bb9d
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-25T06:26:36Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:36Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:36Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:36Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: the-namespace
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
    createdAt: "2026-12-25T06:26:36Z"
    creationStamp: "2026-12-25T06:26:36.939893Z"
    deployedAt: "2026-12-25T06:26:36Z"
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
    updatedAt: "2026-12-25T06:26:36Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    message: 'the gateway lets everybody call it, or some of its operations, with
      or without a subscription: the policy subscription-validation is missing'
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:36Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:36Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:36Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/other"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: other
  namespace: the-namespace
  uid: uid(restapi/other)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /other
    displayName: Other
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
    context: /other
    createdAt: "2026-12-25T06:26:36Z"
    creationStamp: "2026-12-25T06:26:36.427665Z"
    deployedAt: "2026-12-25T06:26:36Z"
    displayName: Other
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Imported
    state: deployed
    updatedAt: "2026-12-25T06:26:36Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:36Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:36Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:37Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:37Z"
    crossplane.io/external-name: c6e92c6a-268b-4a13-8ee4-79fe666ed78b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c6e92c6a-268b-4a13-8ee4-79fe666ed78b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-adopted"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/adopted)","uid":"uid(secret/adopted)"}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: the-namespace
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
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.199019Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c6e92c6a-268b-4a13-8ee4-79fe666ed78b
    origin: Adopted
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/adopted)
      uid: uid(secret/adopted)
    updatedAt: "2026-12-25T06:26:37.241000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:37Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:37Z"
    crossplane.io/external-name: uid(subscription/by-name)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-name)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-name)","uid":"uid(secret/by-name)"}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: the-namespace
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
status:
  atProvider:
    apiId: api
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-by-name
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.136427Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-name)
    gatewayId: the-gateway
    id: uid(subscription/by-name)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 9194a6f1-9f38-44b7-b7d5-3970423c9949
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2026-12-25T06:26:37.136000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:37Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:37Z"
    crossplane.io/external-name: uid(subscription/by-reference)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-reference)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-reference)","uid":"uid(secret/by-reference)"}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: the-namespace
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
    name: the-namespace
status:
  atProvider:
    apiId: api
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-by-reference
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.042274Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-reference)
    gatewayId: the-gateway
    id: uid(subscription/by-reference)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 52ca8fbf-e5c6-4174-addb-55254ad81fff
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2026-12-25T06:26:37.042000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:37Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:37Z"
    crossplane.io/external-name: uid(subscription/by-selector)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/by-selector)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-selector)","uid":"uid(secret/by-selector)"}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: the-namespace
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
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-by-selector
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.087183Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/by-selector)
    gatewayId: the-gateway
    id: uid(subscription/by-selector)
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 52ca8fbf-e5c6-4174-addb-55254ad81fff
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2026-12-25T06:26:37.087000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:36Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:36Z"
    crossplane.io/external-name: chosen-id
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chosen-id","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-value)","uid":"uid(secret/by-value)"}'
  creationTimestamp: "2026-12-25T06:26:36Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: the-namespace
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    status: REVOKED
    subscriptionPlanId: 9194a6f1-9f38-44b7-b7d5-3970423c9949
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
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2026-12-25T06:26:36Z"
    creationStamp: "2026-12-25T06:26:36.992227Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: chosen-id
    gatewayId: the-gateway
    id: chosen-id
    origin: Created
    status: REVOKED
    subscriptionPlanId: 9194a6f1-9f38-44b7-b7d5-3970423c9949
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2026-12-25T06:26:36.992000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:37Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:37Z"
    crossplane.io/external-name: uid(subscription/edited)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/edited)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-edited"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"342","uid":"uid(secret/edited)"}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: edited
  namespace: the-namespace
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
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-edited
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.387590Z"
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
    updatedAt: "2026-12-25T06:26:37.428000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:37Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:37Z"
    crossplane.io/external-name: uid(subscription/generated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/generated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"312","uid":"uid(secret/generated-connection)"}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: generated
  namespace: the-namespace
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
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-generated
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.168098Z"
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
    updatedAt: "2026-12-25T06:26:37.168000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: generated-connection
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: a21ea45a-6490-49de-bdb2-cae57d6545eb
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a21ea45a-6490-49de-bdb2-cae57d6545eb","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: the-namespace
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
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.289299Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: a21ea45a-6490-49de-bdb2-cae57d6545eb
    origin: Imported
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/imported)
      uid: uid(secret/imported)
    updatedAt: "2026-12-25T06:26:37.314000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: cded8d75-810e-42c2-86f8-9220ff6d3c11
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: the-namespace
  uid: uid(subscription/observed)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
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
    apiId: api
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.338779Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: cded8d75-810e-42c2-86f8-9220ff6d3c11
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-25T06:26:37.338000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-25T06:26:37Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:37Z"
    crossplane.io/external-name: uid(subscription/rotated)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/rotated)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf7c0a33-47c4-451b-b9f2-a15411c7f581","fields":{"apiId":"api","applicationId":"app-rotated"}}'
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"357","uid":"uid(secret/rotated-connection)"}'
  creationTimestamp: "2026-12-25T06:26:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated
  namespace: the-namespace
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
    apiInternalId: bf7c0a33-47c4-451b-b9f2-a15411c7f581
    applicationId: app-rotated
    createdAt: "2026-12-25T06:26:37Z"
    creationStamp: "2026-12-25T06:26:37.454524Z"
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
    updatedAt: "2026-12-25T06:26:37.489000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:37Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: rotated-connection
  deployed: true
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: adopted
  namespace: the-namespace
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: by-name
  namespace: the-namespace
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktcmVmZXJlbmNl
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: by-reference
  namespace: the-namespace
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: by-selector
  namespace: the-namespace
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:36Z"
  name: by-value
  namespace: the-namespace
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  token: ZWRpdGVkLXRva2Vu
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: edited
  namespace: the-namespace
  uid: uid(secret/edited)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:34Z"
  name: gateway
  namespace: the-namespace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZ2VuZXJhdGVk
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: generated
  namespace: the-namespace
  uid: uid(secret/generated)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NDhlZTIzZWUtYTEwYy00YTljLTlmMGQtYjJhNmJhNGE5N2Yw
  token: VFQzU0FFQUtaUllDVjVFVVk2VFBUUUNZN1JVU1JUUVdOTzQzSlVaUFNOTVZURzRLQTRUTg==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: generated-connection
  namespace: the-namespace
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
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: imported
  namespace: the-namespace
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2Ytb2JzZXJ2ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: observed
  namespace: the-namespace
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2Ytcm90YXRlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: rotated
  namespace: the-namespace
  uid: uid(secret/rotated)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NjE1YjM2YjMtYzU1Yy00NTRmLTgxNGYtZDRmMTc2OTM2YWE4
  token: QjQ2U0I0MzM2VU5JS1VPS09PMldIT1ZUQTRaNTQyRVY2R1VaRVJRTDNKQTROQkc3TTNVNQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  name: rotated-connection
  namespace: the-namespace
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
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/edited)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: edited
    uid: uid(subscription/edited)
  uid: uid(providerconfigusage/051fa1cd-1f76-4b07-9b3a-e7ff12fa886b)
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
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/generated)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(providerconfigusage/48ee23ee-a10c-4a9c-9f0d-b2a6ba4a97f0)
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
  creationTimestamp: "2026-12-25T06:26:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/49ccf970-f50e-48cf-b4d4-758743eb674d)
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
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/51666c4e-d59a-4193-b8f6-5787c89bb72e)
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
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: the-namespace
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/5e60099a-7b72-47fd-92e9-225b0fc18164)
providerConfigRef:
  kind: ClusterProviderConfig
  name: the-namespace
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/rotated)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: rotated
    uid: uid(subscription/rotated)
  uid: uid(providerconfigusage/615b36b3-c55c-454f-814f-d4f176936aa8)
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
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/6ad43b1b-32d7-4405-adae-7565d8c4002d)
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
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/775ec3d8-283d-4097-b72f-3db7c11d1b6b)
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
  creationTimestamp: "2026-12-25T06:26:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/8e6d395c-673e-4be5-a16c-67c27dd35367)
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
  creationTimestamp: "2026-12-25T06:26:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/a2c3f9fb-ae11-4d8a-be28-bfdd03cc4f51)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-25T06:26:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/a5eb4b26-85eb-4f6d-8f57-4530f86f287c)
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
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/b835bc28-ac04-44b3-b7c8-a6447def35a4)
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
  creationTimestamp: "2026-12-25T06:26:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/bb829843-2d35-4ac3-b2d4-0490b5c517d6)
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
  creationTimestamp: "2026-12-25T06:26:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/other)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: other
    uid: uid(restapi/other)
  uid: uid(providerconfigusage/bead6e7c-d8d0-42da-9ddf-cd48d4fa322b)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: other
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-25T06:26:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: the-namespace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/fb65a77f-ffa0-442b-8679-f15ffbc3f016)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: adopted
