---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-25T06:26:41Z"
  users: 12
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-25T06:26:41Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: the-namespace
  name: the-namespace
  uid: uid(clusterproviderconfig/contract-g6w7v)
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
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-25T06:26:41Z"
  users: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-name: b3323142-15b0-41cb-a32c-9886f54cb94c
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b3323142-15b0-41cb-a32c-9886f54cb94c","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["stopOnQuotaReach","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-25T06:26:41Z"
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
    createdAt: "2026-12-25T06:26:41Z"
    creationStamp: "2026-12-25T06:26:41.272334Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: b3323142-15b0-41cb-a32c-9886f54cb94c
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-25T06:26:41Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:41Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:41Z"
    crossplane.io/external-name: aead939f-335d-4fdb-a581-76ba300504f1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"aead939f-335d-4fdb-a581-76ba300504f1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:41Z"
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
    createdAt: "2026-12-25T06:26:41Z"
    creationStamp: "2026-12-25T06:26:41.739503Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: aead939f-335d-4fdb-a581-76ba300504f1
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-25T06:26:41Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:41Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:41Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:41Z"
    crossplane.io/external-name: 30c84185-1df1-4675-ab71-ea1b2d758c7c
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"30c84185-1df1-4675-ab71-ea1b2d758c7c","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:41Z"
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
    createdAt: "2026-12-25T06:26:41Z"
    creationStamp: "2026-12-25T06:26:41.735562Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 30c84185-1df1-4675-ab71-ea1b2d758c7c
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-25T06:26:41Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:41Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:41Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:41Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:41Z"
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
    createdAt: "2026-12-25T06:26:41Z"
    creationStamp: "2026-12-25T06:26:41.797147Z"
    deployedAt: "2026-12-25T06:26:41Z"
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
    updatedAt: "2026-12-25T06:26:41Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    message: 'the gateway lets everybody call it, or some of its operations, with
      or without a subscription: the policy subscription-validation is missing'
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:41Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:41Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/the-namespace/other"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-25T06:26:41Z"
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
    createdAt: "2026-12-25T06:26:41Z"
    creationStamp: "2026-12-25T06:26:41.272638Z"
    deployedAt: "2026-12-25T06:26:41Z"
    displayName: Other
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Imported
    state: deployed
    updatedAt: "2026-12-25T06:26:41Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:41Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:42Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:42Z"
    crossplane.io/external-name: 34b29b76-9c7b-4447-9b9a-0675a1addd20
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"34b29b76-9c7b-4447-9b9a-0675a1addd20","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b9edf8ad-aab5-4b3b-851c-bdbc1444e18e","fields":{"apiId":"api","applicationId":"app-adopted"}}'
  creationTimestamp: "2026-12-25T06:26:42Z"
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2026-12-25T06:26:42Z"
    creationStamp: "2026-12-25T06:26:42.194776Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 34b29b76-9c7b-4447-9b9a-0675a1addd20
    origin: Adopted
    status: ACTIVE
    updatedAt: "2026-12-25T06:26:42.270000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    message: the gateway does not tell which token is in force, and it is not known
      which one was applied last
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:42Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:42Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:42Z"
    crossplane.io/external-name: 4154acf5-493d-40f9-8286-85b18fd14d87
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"4154acf5-493d-40f9-8286-85b18fd14d87","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b9edf8ad-aab5-4b3b-851c-bdbc1444e18e","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-name)","uid":"uid(secret/by-name)"}'
  creationTimestamp: "2026-12-25T06:26:42Z"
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-by-name
    createdAt: "2026-12-25T06:26:42Z"
    creationStamp: "2026-12-25T06:26:42.095470Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 4154acf5-493d-40f9-8286-85b18fd14d87
    origin: Created
    status: ACTIVE
    subscriptionPlanId: b3323142-15b0-41cb-a32c-9886f54cb94c
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2026-12-25T06:26:42.095000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:42Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:41Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:41Z"
    crossplane.io/external-name: 1bac8c36-5944-4c0d-a4ce-43c8f3dd2da0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1bac8c36-5944-4c0d-a4ce-43c8f3dd2da0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b9edf8ad-aab5-4b3b-851c-bdbc1444e18e","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-reference)","uid":"uid(secret/by-reference)"}'
  creationTimestamp: "2026-12-25T06:26:41Z"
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-by-reference
    createdAt: "2026-12-25T06:26:41Z"
    creationStamp: "2026-12-25T06:26:41.978057Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1bac8c36-5944-4c0d-a4ce-43c8f3dd2da0
    origin: Created
    status: ACTIVE
    subscriptionPlanId: aead939f-335d-4fdb-a581-76ba300504f1
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2026-12-25T06:26:41.978000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:41Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:42Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:42Z"
    crossplane.io/external-name: 36b80528-fbc6-4227-880d-36e4a5d927e4
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"36b80528-fbc6-4227-880d-36e4a5d927e4","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b9edf8ad-aab5-4b3b-851c-bdbc1444e18e","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-selector)","uid":"uid(secret/by-selector)"}'
  creationTimestamp: "2026-12-25T06:26:42Z"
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-by-selector
    createdAt: "2026-12-25T06:26:42Z"
    creationStamp: "2026-12-25T06:26:42.043625Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 36b80528-fbc6-4227-880d-36e4a5d927e4
    origin: Created
    status: ACTIVE
    subscriptionPlanId: aead939f-335d-4fdb-a581-76ba300504f1
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2026-12-25T06:26:42.043000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:42Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:41Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:41Z"
    crossplane.io/external-name: 8d74169e-996a-403a-9107-f1fe09e3cc1b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"8d74169e-996a-403a-9107-f1fe09e3cc1b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b9edf8ad-aab5-4b3b-851c-bdbc1444e18e","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"version(secret/by-value)","uid":"uid(secret/by-value)"}'
  creationTimestamp: "2026-12-25T06:26:41Z"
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
    subscriptionPlanId: b3323142-15b0-41cb-a32c-9886f54cb94c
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2026-12-25T06:26:41Z"
    creationStamp: "2026-12-25T06:26:41.866879Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 8d74169e-996a-403a-9107-f1fe09e3cc1b
    origin: Created
    status: REVOKED
    subscriptionPlanId: b3323142-15b0-41cb-a32c-9886f54cb94c
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2026-12-25T06:26:41.866000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:41Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:41Z"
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
    crossplane.io/external-create-pending: "2026-12-25T06:26:42Z"
    crossplane.io/external-create-succeeded: "2026-12-25T06:26:42Z"
    crossplane.io/external-name: 533493db-9041-4a7f-9043-06f0a11ec3bb
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"533493db-9041-4a7f-9043-06f0a11ec3bb","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b9edf8ad-aab5-4b3b-851c-bdbc1444e18e","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"key":"token","resourceVersion":"461","uid":"uid(secret/generated-connection)"}'
  creationTimestamp: "2026-12-25T06:26:42Z"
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-generated
    createdAt: "2026-12-25T06:26:42Z"
    creationStamp: "2026-12-25T06:26:42.156708Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 533493db-9041-4a7f-9043-06f0a11ec3bb
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/generated-connection)
      uid: uid(secret/generated-connection)
    updatedAt: "2026-12-25T06:26:42.156000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:42Z"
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
    crossplane.io/external-name: 8bee3bda-f38e-41db-b8df-3641e396df37
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"8bee3bda-f38e-41db-b8df-3641e396df37","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b9edf8ad-aab5-4b3b-851c-bdbc1444e18e","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-25T06:26:42Z"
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-25T06:26:42Z"
    creationStamp: "2026-12-25T06:26:42.284366Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 8bee3bda-f38e-41db-b8df-3641e396df37
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-25T06:26:42.284000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    message: the gateway does not tell which token is in force, and it is not known
      which one was applied last
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:42Z"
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
    crossplane.io/external-name: 4f69294c-703c-454c-be17-e0fcf44aa8cc
  creationTimestamp: "2026-12-25T06:26:42Z"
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
    apiInternalId: b9edf8ad-aab5-4b3b-851c-bdbc1444e18e
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-25T06:26:42Z"
    creationStamp: "2026-12-25T06:26:42.336534Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 4f69294c-703c-454c-be17-e0fcf44aa8cc
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-25T06:26:42.336000Z"
  conditions:
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-25T06:26:42Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  creationTimestamp: "2026-12-25T06:26:41Z"
  name: by-value
  namespace: the-namespace
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  creationTimestamp: "2026-12-25T06:26:42Z"
  name: generated
  namespace: the-namespace
  uid: uid(secret/generated)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: NTMzNDkzZGItOTA0MS00YTdmLTkwNDMtMDZmMGExMWVjM2Ji
  token: SVZWV05PU0VZSFVER1FBN1NRRVdPSzZXU1pNRFdXV1RXTjZGNDZQUzY0REFWN0czVEwzQQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  creationTimestamp: "2026-12-25T06:26:42Z"
  name: observed
  namespace: the-namespace
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  uid: uid(providerconfigusage/00d4eab9-64e5-4e6d-b3b7-de295a7dbdd9)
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
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  uid: uid(providerconfigusage/2f36bd80-f3f3-4a8d-96fc-fa9aefda6e6b)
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
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  uid: uid(providerconfigusage/46fbb235-9da2-434f-93c3-6b2ee72084ab)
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  uid: uid(providerconfigusage/5aa673fe-993d-4321-92f3-56d55934d147)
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
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  uid: uid(providerconfigusage/a51da393-9d1f-49dd-afa7-6f4f548a1a1a)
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  uid: uid(providerconfigusage/b2656f18-ff4b-4fff-99ee-069f769403c6)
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
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  uid: uid(providerconfigusage/c17ba910-8455-4748-ab4d-c46a1946e794)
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  uid: uid(providerconfigusage/ca46d0b4-0420-4ffa-97f9-15b5f60abd85)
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  uid: uid(providerconfigusage/cb9768ab-526c-4123-8ca9-b8f7b7eaba79)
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
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  uid: uid(providerconfigusage/d58e0555-f25d-4c19-9056-6ef219e5b1b4)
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  uid: uid(providerconfigusage/dc165aee-726b-4138-b68c-a04e40735e62)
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
  creationTimestamp: "2026-12-25T06:26:42Z"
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
  uid: uid(providerconfigusage/deb46397-6665-4f6a-9e9b-aa8585f9a282)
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
  creationTimestamp: "2026-12-25T06:26:41Z"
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
  uid: uid(providerconfigusage/f251bd12-d5a1-4899-972d-0d2d6373f6e5)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: other
