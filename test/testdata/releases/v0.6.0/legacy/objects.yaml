---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T02:17:50Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-6-0-legacy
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
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-31T02:17:50Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T02:17:36Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-6-0-legacy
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
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-31T02:17:37Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 48
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-6-0-legacy
  name: release-v0-6-0-legacy
  uid: uid(clusterproviderconfig/release-v0-6-0-legacy)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-6-0-legacy
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 1m0s
    generation: Auto
status:
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 1
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 1
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-31T02:17:37Z"
  observedGeneration: 1
  unownedSubscriptions: 0
  users: 4
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:37Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:37Z"
    crossplane.io/external-name: 3e2c5a4e-8585-4a0d-a059-f13ccbebf6a0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3e2c5a4e-8585-4a0d-a059-f13ccbebf6a0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Adopted","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-6-0-legacy
  uid: uid(subscriptionplan/adopted)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    planName: Adopted
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    billingPlan: BY-HAND
    createdAt: "2026-12-31T02:17:37Z"
    creationStamp: "2026-12-31T02:17:37.570675Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 3e2c5a4e-8585-4a0d-a059-f13ccbebf6a0
    origin: Adopted
    planName: Adopted
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:17:37Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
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
    crossplane.io/external-name: 2907d65a-e345-4a39-9b05-523e319a4ca0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2907d65a-e345-4a39-9b05-523e319a4ca0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","lateInitialized":["billingPlan","stopOnQuotaReach","throttleLimitCount","throttleLimitUnit","expiryTime","status"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Bronze","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: bronze
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:37Z"
    creationStamp: "2026-12-31T02:17:37.569754Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: 2907d65a-e345-4a39-9b05-523e319a4ca0
    origin: Imported
    planName: Bronze
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:17:37Z"
  clearOnRemoval:
  - expiryTime
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:50Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:50Z"
    crossplane.io/external-name: 8dc8d4bd-35fb-4551-a27e-6f3d072887b6
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"8dc8d4bd-35fb-4551-a27e-6f3d072887b6","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Exclusive","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:50Z"
    creationStamp: "2026-12-31T02:17:50.276728Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 8dc8d4bd-35fb-4551-a27e-6f3d072887b6
    origin: Adopted
    planName: Exclusive
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:17:50Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:50Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:37Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:37Z"
    crossplane.io/external-name: 2a668376-fcef-4df5-a414-99e610d05dc6
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2a668376-fcef-4df5-a414-99e610d05dc6","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"expired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-6-0-legacy
  uid: uid(subscriptionplan/expired)
spec:
  adoptionPolicy: Never
  forProvider:
    expiryTime: "2020-01-01T00:00:00Z"
    planName: expired
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-31T02:17:37Z"
    creationStamp: "2026-12-31T02:17:37.923527Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2020-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: 2a668376-fcef-4df5-a414-99e610d05dc6
    origin: Created
    planName: expired
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:17:37Z"
  clearOnRemoval:
  - expiryTime
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    message: 'the expiryTime 2020-01-01T00:00:00Z has passed and is not enforced:
      the gateway only stores it; set status to INACTIVE to keep new subscriptions
      out, and suspend or revoke the existing ones'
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:37Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: 5cbe495e-30a5-43f9-a48a-8580078b62e1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"5cbe495e-30a5-43f9-a48a-8580078b62e1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Gold","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  labels:
    tier: gold
  name: gold
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.079443Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 5cbe495e-30a5-43f9-a48a-8580078b62e1
    origin: Created
    planName: Gold
    status: ACTIVE
    stopOnQuotaReach: true
    throttleLimitCount: 9007199254740992
    throttleLimitUnit: Month
    updatedAt: "2026-12-31T02:17:38Z"
  clearOnRemoval:
  - throttleLimitCount
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-name: df5ad649-aa6c-4e10-a5c6-47736bba624e
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"df5ad649-aa6c-4e10-a5c6-47736bba624e","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Retired","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"refused"}'
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: not-late-initialized
  namespace: release-v0-6-0-legacy
  uid: uid(subscriptionplan/not-late-initialized)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Retired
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
    billingPlan: BY-HAND
    createdAt: "2026-12-31T02:17:37Z"
    creationStamp: "2026-12-31T02:17:37.570221Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: df5ad649-aa6c-4e10-a5c6-47736bba624e
    origin: Imported
    planName: Retired
    status: INACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:17:37Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:37Z"
    creationStamp: "2026-12-31T02:17:37.571087Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-06-30T06:30:00Z"
    gatewayId: the-gateway
    id: d8dde22b-bbd1-41cb-98b0-0abe37a6cee7
    planName: Observed
    status: ACTIVE
    stopOnQuotaReach: false
    throttleLimitCount: 50
    throttleLimitUnit: Min
    updatedAt: "2026-12-31T02:17:37Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T02:17:37Z"
    message: the gateway has a limit of 50 per Min and the expiry time 2099-06-30T06:30:00Z,
      which the spec does not set
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:37Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:37Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: ee3be537-d810-490c-b03a-a5a07f8f197f
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ee3be537-d810-490c-b03a-a5a07f8f197f","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"offset","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: offset
  namespace: release-v0-6-0-legacy
  uid: uid(subscriptionplan/offset)
spec:
  adoptionPolicy: Never
  forProvider:
    expiryTime: "2099-12-31T23:59:59+05:30"
    planName: offset
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.013853Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiryTime: "2099-12-31T18:29:59Z"
    gatewayId: the-gateway
    id: ee3be537-d810-490c-b03a-a5a07f8f197f
    origin: Created
    planName: offset
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:17:38Z"
  clearOnRemoval:
  - expiryTime
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:37Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: 29b21308-9068-4436-9c83-1dae3f1ebefe
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"29b21308-9068-4436-9c83-1dae3f1ebefe","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Silver","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: silver
  namespace: release-v0-6-0-legacy
  uid: uid(subscriptionplan/silver)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Silver
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ClusterProviderConfig
    name: release-v0-6-0-legacy
status:
  atProvider:
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.013079Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 29b21308-9068-4436-9c83-1dae3f1ebefe
    origin: Created
    planName: Silver
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2026-12-31T02:17:38Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:38Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.607405Z"
    deployedAt: "2026-12-31T02:17:38Z"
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
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:38Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: imported-handle
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"imported-handle","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/imported"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"imported-handle","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.315225Z"
    deployedAt: "2026-12-31T02:17:38Z"
    displayName: imported
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: imported-handle
    origin: Imported
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
  creationTimestamp: "2026-12-31T02:17:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.316604Z"
    deployedAt: "2026-12-31T02:17:38Z"
    displayName: observed
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: observed
    origin: Imported
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:38Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: reading-list-v1
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"reading-list-v1","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/reading-list"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"reading-list-v1","preset":true,"absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: reading-list
  namespace: release-v0-6-0-legacy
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
    name: release-v0-6-0-legacy
status:
  atProvider:
    context: /reading-list/v1.0
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.643898Z"
    deployedAt: "2026-12-31T02:17:38Z"
    displayName: Reading List
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: reading-list-v1
    origin: Created
    state: deployed
    subscriptionPlans:
    - Community
    - Gold
    subscriptionValidation: Enforced
    updatedAt: "2026-12-31T02:17:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:38Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.315807Z"
    deployedAt: "2026-12-31T02:17:38Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:38Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:39Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:39Z"
    crossplane.io/external-name: undeployed-api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-api","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/undeployed-api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-api
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:39Z"
    creationStamp: "2026-12-31T02:17:39.752567Z"
    deployedAt: "2026-12-31T02:17:39Z"
    displayName: undeployed-api
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-api
    origin: Created
    state: undeployed
    updatedAt: "2026-12-31T02:17:39Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:39Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:39Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:39Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-d93c508575583a0aeb75-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-6-0-legacy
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
    createdAt: "2026-12-31T02:17:39Z"
    creationStamp: "2026-12-31T02:17:39.524929Z"
    deployedAt: "2026-12-31T02:17:43Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: with-keys
    origin: Created
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:17:43Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:39Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:57Z"
    crossplane.io/external-name: 2543fc06-cb5b-40e8-a0b5-5482a0b14460
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2543fc06-cb5b-40e8-a0b5-5482a0b14460","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-adopted"}}'
  creationTimestamp: "2026-12-31T02:17:57Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: adopted
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-adopted
    billingCustomerId: by-hand
    createdAt: "2026-12-31T02:17:57Z"
    creationStamp: "2026-12-31T02:17:57.437943Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 2543fc06-cb5b-40e8-a0b5-5482a0b14460
    origin: Adopted
    status: ACTIVE
    updatedAt: "2026-12-31T02:17:58.108575Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:58Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:56Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:56Z"
    crossplane.io/external-name: a411758b-a982-4322-80a6-5866157885d9
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a411758b-a982-4322-80a6-5866157885d9","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-by-name"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-name)","key":"token","resourceVersion":"version(secret/by-name)"}'
  creationTimestamp: "2026-12-31T02:17:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-name
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-by-name
    createdAt: "2026-12-31T02:17:56Z"
    creationStamp: "2026-12-31T02:17:56.701692Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: a411758b-a982-4322-80a6-5866157885d9
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 2907d65a-e345-4a39-9b05-523e319a4ca0
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-name)
      uid: uid(secret/by-name)
    updatedAt: "2026-12-31T02:17:56.701692Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:56Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:56Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: by-name-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:55Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:55Z"
    crossplane.io/external-name: 6d5e3790-8c64-4b2e-92b8-f682e4d07395
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"6d5e3790-8c64-4b2e-92b8-f682e4d07395","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-by-reference"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-reference)","key":"token","resourceVersion":"version(secret/by-reference)"}'
  creationTimestamp: "2026-12-31T02:17:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-reference
  namespace: release-v0-6-0-legacy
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
    name: release-v0-6-0-legacy
  replacementPolicy: Never
status:
  atProvider:
    apiId: api
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-by-reference
    createdAt: "2026-12-31T02:17:55Z"
    creationStamp: "2026-12-31T02:17:55.845397Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 6d5e3790-8c64-4b2e-92b8-f682e4d07395
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 5cbe495e-30a5-43f9-a48a-8580078b62e1
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-reference)
      uid: uid(secret/by-reference)
    updatedAt: "2026-12-31T02:17:55.845397Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:55Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:56Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:56Z"
    crossplane.io/external-name: c05ddd36-0082-4082-8c0a-166910dace0b
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c05ddd36-0082-4082-8c0a-166910dace0b","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-by-selector"},"planChoice":"gold"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-selector)","key":"token","resourceVersion":"version(secret/by-selector)"}'
  creationTimestamp: "2026-12-31T02:17:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-selector
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-by-selector
    createdAt: "2026-12-31T02:17:56Z"
    creationStamp: "2026-12-31T02:17:56.306745Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c05ddd36-0082-4082-8c0a-166910dace0b
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 5cbe495e-30a5-43f9-a48a-8580078b62e1
    subscriptionPlanName: Gold
    token:
      key: token
      resourceVersion: version(secret/by-selector)
      uid: uid(secret/by-selector)
    updatedAt: "2026-12-31T02:17:56.306745Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:56Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:56Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:56Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:56Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:55Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:55Z"
    crossplane.io/external-name: 0086a718-f05c-4671-a1c1-aeb4d58b5950
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"0086a718-f05c-4671-a1c1-aeb4d58b5950","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-by-value","billingCustomerId":"customer","externalRefId":"chosen-id"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/by-value)","key":"token","resourceVersion":"version(secret/by-value)"}'
  creationTimestamp: "2026-12-31T02:17:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: by-value
  namespace: release-v0-6-0-legacy
  uid: uid(subscription/by-value)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: api
    applicationId: app-by-value
    billingCustomerId: customer
    externalRefId: chosen-id
    subscriptionPlanId: 2907d65a-e345-4a39-9b05-523e319a4ca0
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-by-value
    billingCustomerId: customer
    createdAt: "2026-12-31T02:17:55Z"
    creationStamp: "2026-12-31T02:17:55.380631Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 0086a718-f05c-4671-a1c1-aeb4d58b5950
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 2907d65a-e345-4a39-9b05-523e319a4ca0
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/by-value)
      uid: uid(secret/by-value)
    updatedAt: "2026-12-31T02:17:55.380631Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:55Z"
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
    crossplane.io/external-name: 17d311ef-b1c2-4ee0-9b87-10ad8743eeb5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"17d311ef-b1c2-4ee0-9b87-10ad8743eeb5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf969be6-ca88-450a-80e3-c73ffa9fa0c4","fields":{"apiId":"taken-over","applicationId":"app-exclusive"}}'
  creationTimestamp: "2026-12-31T02:17:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exclusive
  namespace: release-v0-6-0-legacy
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
    apiInternalId: bf969be6-ca88-450a-80e3-c73ffa9fa0c4
    applicationId: app-exclusive
    createdAt: "2026-12-31T02:17:50Z"
    creationStamp: "2026-12-31T02:17:50.285726Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 17d311ef-b1c2-4ee0-9b87-10ad8743eeb5
    origin: Adopted
    status: ACTIVE
    subscriptionPlanId: 8dc8d4bd-35fb-4551-a27e-6f3d072887b6
    subscriptionPlanName: Exclusive
    token:
      key: token
      resourceVersion: version(secret/exclusive)
      uid: uid(secret/exclusive)
    updatedAt: "2026-12-31T02:17:50.285726Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: exclusive-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:18:00Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:18:00Z"
    crossplane.io/external-name: 5f49222e-b407-45da-bf24-cb7f61c41523
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"5f49222e-b407-45da-bf24-cb7f61c41523","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-expired"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/expired)","key":"token","resourceVersion":"version(secret/expired)"}'
  creationTimestamp: "2026-12-31T02:18:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: expired
  namespace: release-v0-6-0-legacy
  uid: uid(subscription/expired)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-31T01:18:00Z"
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-expired
    createdAt: "2026-12-31T02:18:00Z"
    creationStamp: "2026-12-31T02:18:00.469577Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 5f49222e-b407-45da-bf24-cb7f61c41523
    origin: Created
    status: INACTIVE
    token:
      key: token
      resourceVersion: version(secret/expired)
      uid: uid(secret/expired)
    updatedAt: "2026-12-31T02:18:00.469577Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi; access expired at
      2026-12-31T01:18:00Z; to restore access, set a later spec.expiresAt or remove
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:57Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:57Z"
    crossplane.io/external-name: abf58b0d-32f6-456c-9049-43796d2aa1d5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"abf58b0d-32f6-456c-9049-43796d2aa1d5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-generated"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/generated-connection)","key":"token","resourceVersion":"1709"}'
  creationTimestamp: "2026-12-31T02:17:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: generated
  namespace: release-v0-6-0-legacy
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
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: generated-connection
status:
  atProvider:
    apiId: api
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-generated
    createdAt: "2026-12-31T02:17:57Z"
    creationStamp: "2026-12-31T02:17:57.133735Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: abf58b0d-32f6-456c-9049-43796d2aa1d5
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/generated-connection)
      uid: uid(secret/generated-connection)
    tokenIssuedAt: "2026-12-31T02:17:57Z"
    updatedAt: "2026-12-31T02:17:57.133735Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:57Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:57Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:57Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:57Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: generated-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: f4d261de-cad7-44fb-969d-9cc17db7356d
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"f4d261de-cad7-44fb-969d-9cc17db7356d","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-imported","billingCustomerId":"by-hand"},"lateInitialized":["billingCustomerId","status"]}'
  creationTimestamp: "2026-12-31T02:17:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: imported
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-imported
    billingCustomerId: by-hand
    createdAt: "2026-12-31T02:17:58Z"
    creationStamp: "2026-12-31T02:17:58.218848Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: f4d261de-cad7-44fb-969d-9cc17db7356d
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-31T02:17:58.218848Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    message: the gateway does not reveal tokens, and the provider does not know which
      token it applied last, so it does not publish the token; under the provider
      config's spec.ownership Exclusive it checks the token of an adopted or imported
      subscription
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    message: the subscription is INACTIVE, but calls to API "api" still pass, because
      some or all of its operations lack the policy subscription-validation; add that
      policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:58Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:53Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:53Z"
    crossplane.io/external-name: 022f9495-5ed7-40f1-a919-0b591393ef1e
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"022f9495-5ed7-40f1-a919-0b591393ef1e","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bf969be6-ca88-450a-80e3-c73ffa9fa0c4","fields":{"apiId":"taken-over","applicationId":"app-leaked"},"formerIds":["ed680e59-e244-41fd-aa95-d72a35054dc0"]}'
    gateway.apiplatform.crossplane.io/leaked: c7e7dcc6fbc67a04420c8b0a20ad14749d8724bc2eecc09dd9968eb06fe903b8
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/leaked-connection)","key":"token","resourceVersion":"version(secret/leaked-connection)"}'
  creationTimestamp: "2026-12-31T02:17:51Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked
  namespace: release-v0-6-0-legacy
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
    apiInternalId: bf969be6-ca88-450a-80e3-c73ffa9fa0c4
    applicationId: app-leaked
    createdAt: "2026-12-31T02:17:53Z"
    creationStamp: "2026-12-31T02:17:53.692117Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 022f9495-5ed7-40f1-a919-0b591393ef1e
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/leaked-connection)
      uid: uid(secret/leaked-connection)
    tokenIssuedAt: "2026-12-31T02:17:53Z"
    updatedAt: "2026-12-31T02:17:55.134664Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:55Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: leaked-connection
  deployed: true
  formerIds:
  - ed680e59-e244-41fd-aa95-d72a35054dc0
  leaks:
  - confirmed: true
    located: true
    matched: true
    sha256: c7e7dcc6fbc67a04420c8b0a20ad14749d8724bc2eecc09dd9968eb06fe903b8
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 6c46903f-fe2a-4bcc-8369-677b449c8c7d
  creationTimestamp: "2026-12-31T02:17:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: observed
  namespace: release-v0-6-0-legacy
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
    apiInternalId: e472beb2-cc48-4eb7-b428-9913f2b05e70
    applicationId: app-observed
    billingCustomerId: by-hand
    createdAt: "2026-12-31T02:17:58Z"
    creationStamp: "2026-12-31T02:17:58.688739Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 6c46903f-fe2a-4bcc-8369-677b449c8c7d
    origin: Imported
    status: INACTIVE
    updatedAt: "2026-12-31T02:17:58.688739Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    observedGeneration: 1
    reason: InSync
    status: "False"
    type: Drifted
  - lastTransitionTime: "2026-12-31T02:17:58Z"
    message: the subscription is INACTIVE, but calls to API "observed" still pass,
      because some or all of its operations lack the policy subscription-validation;
      add that policy to spec.forProvider.policies of the API's RestApi
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:58Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:18:04Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:18:04Z"
    crossplane.io/external-name: 3ef564ff-40b9-4fce-b900-183507d80129
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"3ef564ff-40b9-4fce-b900-183507d80129","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-overlap-ended"},"formerIds":["5b8087dc-efe5-48aa-ab14-71add8ec879a"]}'
    gateway.apiplatform.crossplane.io/rotate-token: "1810"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlap-ended-connection)","key":"token","resourceVersion":"1819"}'
  creationTimestamp: "2026-12-31T02:18:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-overlap-ended
    createdAt: "2026-12-31T02:18:05Z"
    creationStamp: "2026-12-31T02:18:05.116196Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: "1810"
    id: 3ef564ff-40b9-4fce-b900-183507d80129
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlap-ended-connection)
      uid: uid(secret/overlap-ended-connection)
    tokenIssuedAt: "2026-12-31T02:18:05Z"
    updatedAt: "2026-12-31T02:18:05.116196Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:18:04Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:18:04Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:18:06Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:18:06Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlap-ended-connection
  deployed: true
  formerIds:
  - 5b8087dc-efe5-48aa-ab14-71add8ec879a
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:18:01Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:18:01Z"
    crossplane.io/external-name: 6a0972a8-7aed-423b-b415-c0b50b2f8d29
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"6a0972a8-7aed-423b-b415-c0b50b2f8d29","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-overlapping"},"replacement":{"secondId":"26be034a-57f8-46bd-8ff8-bcdcc714872d","phase":"Retiring","since":"2026-12-31T02:18:02.781949Z"},"formerIds":["26be034a-57f8-46bd-8ff8-bcdcc714872d"]}'
    gateway.apiplatform.crossplane.io/rotate-token: "1786"
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/overlapping-connection)","key":"token","resourceVersion":"version(secret/overlapping-connection)"}'
  creationTimestamp: "2026-12-31T02:18:00Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-overlapping
    createdAt: "2026-12-31T02:18:01Z"
    creationStamp: "2026-12-31T02:18:01.720858Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: "1786"
    id: 6a0972a8-7aed-423b-b415-c0b50b2f8d29
    origin: Created
    retiring:
      id: 26be034a-57f8-46bd-8ff8-bcdcc714872d
      until: "2026-12-31T03:18:02Z"
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/overlapping-connection)
      uid: uid(secret/overlapping-connection)
    tokenIssuedAt: "2026-12-31T02:18:01Z"
    updatedAt: "2026-12-31T02:18:01.720858Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:18:01Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:18:01Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:18:03Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:18:03Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: overlapping-connection
  deployed: true
  formerIds:
  - 26be034a-57f8-46bd-8ff8-bcdcc714872d
  observedGeneration: 1
  replacement:
    phase: Retiring
    secondCreationStamp: "2026-12-31T02:18:00.925032Z"
    secondId: 26be034a-57f8-46bd-8ff8-bcdcc714872d
    since: "2026-12-31T02:18:02.781949Z"
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:18:08Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:18:08Z"
    crossplane.io/external-name: c0f44164-a710-460c-8172-4966676ab4b3
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c0f44164-a710-460c-8172-4966676ab4b3","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-plan-changed"},"formerIds":["8f04670f-b30e-49ca-940d-f68f5569edd9"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/plan-changed)","key":"token","resourceVersion":"version(secret/plan-changed)"}'
  creationTimestamp: "2026-12-31T02:18:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: plan-changed
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-plan-changed
    createdAt: "2026-12-31T02:18:08Z"
    creationStamp: "2026-12-31T02:18:08.762068Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c0f44164-a710-460c-8172-4966676ab4b3
    origin: Created
    status: ACTIVE
    subscriptionPlanId: 2907d65a-e345-4a39-9b05-523e319a4ca0
    subscriptionPlanName: Bronze
    token:
      key: token
      resourceVersion: version(secret/plan-changed)
      uid: uid(secret/plan-changed)
    updatedAt: "2026-12-31T02:18:08.762068Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:18:08Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:18:08Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:18:09Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:18:09Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  formerIds:
  - 8f04670f-b30e-49ca-940d-f68f5569edd9
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:18:13Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:18:13Z"
    crossplane.io/external-name: 7e3d3951-697a-4ab4-9f81-835414ed9acc
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"7e3d3951-697a-4ab4-9f81-835414ed9acc","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-replacing"},"replacement":{"secondId":"b67d549d-697c-4701-a26c-9028248ff964","phase":"Propagating","since":"2026-12-31T02:18:13.917185Z","routerBacklog":"24.618s","token":{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"version(secret/replacing)"}}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/replacing)","key":"token","resourceVersion":"1852"}'
  creationTimestamp: "2026-12-31T02:18:13Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: replacing
  namespace: release-v0-6-0-legacy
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
    name: release-v0-6-0-legacy
  replacementPolicy: ZeroDowntime
  rotation:
    overlap: 1s
  writeConnectionSecretToRef:
    name: replacing-connection
status:
  atProvider:
    apiId: api
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-replacing
    createdAt: "2026-12-31T02:18:13Z"
    creationStamp: "2026-12-31T02:18:13.458633Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 7e3d3951-697a-4ab4-9f81-835414ed9acc
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: "1852"
      uid: uid(secret/replacing)
    updatedAt: "2026-12-31T02:18:13.458633Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:18:13Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:18:13Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:18:13Z"
    message: the token was changed, and the new token is not in force yet
    observedGeneration: 1
    reason: NotApplied
    status: "False"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:18:13Z"
    message: the new token or plan is being applied; the old token works meanwhile
    observedGeneration: 1
    reason: Replacing
    status: "False"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:18:14Z"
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
    routerBacklog: 24.618s
    secondCreationStamp: "2026-12-31T02:18:13.917034Z"
    secondId: b67d549d-697c-4701-a26c-9028248ff964
    since: "2026-12-31T02:18:13.917185Z"
    token:
      key: token
      resourceVersion: version(secret/replacing)
      uid: uid(secret/replacing)
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:59Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:59Z"
    crossplane.io/external-name: e779a83c-2f1b-466f-a950-e729bb9ca950
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e779a83c-2f1b-466f-a950-e729bb9ca950","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-revoked"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked)","key":"token","resourceVersion":"version(secret/revoked)"}'
  creationTimestamp: "2026-12-31T02:17:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked
  namespace: release-v0-6-0-legacy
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
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-revoked
    createdAt: "2026-12-31T02:17:59Z"
    creationStamp: "2026-12-31T02:17:59.269138Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: e779a83c-2f1b-466f-a950-e729bb9ca950
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked)
      uid: uid(secret/revoked)
    updatedAt: "2026-12-31T02:17:59.632244Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:59Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:59Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:59Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:17:59Z"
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
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:59Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:18:00Z"
    crossplane.io/external-name: c746254e-7872-4705-a955-7add3acb93d0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c746254e-7872-4705-a955-7add3acb93d0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"be5d9cd4-0655-408c-9f71-54b1c6ca5435","fields":{"apiId":"api","applicationId":"app-scheduled"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/scheduled-connection)","key":"token","resourceVersion":"1760"}'
  creationTimestamp: "2026-12-31T02:17:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: scheduled
  namespace: release-v0-6-0-legacy
  uid: uid(subscription/scheduled)
spec:
  adoptionPolicy: IfUnique
  expiresAt: "2026-12-31T03:17:59Z"
  forProvider:
    apiId: api
    applicationId: app-scheduled
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: AllowDowntime
  rotation:
    every: 720h0m0s
  writeConnectionSecretToRef:
    name: scheduled-connection
status:
  atProvider:
    apiId: api
    apiInternalId: be5d9cd4-0655-408c-9f71-54b1c6ca5435
    applicationId: app-scheduled
    createdAt: "2026-12-31T02:18:00Z"
    creationStamp: "2026-12-31T02:18:00.044956Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c746254e-7872-4705-a955-7add3acb93d0
    nextRotationAt: "2027-01-30T02:17:59Z"
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/scheduled-connection)
      uid: uid(secret/scheduled-connection)
    tokenIssuedAt: "2026-12-31T02:17:59Z"
    updatedAt: "2026-12-31T02:18:00.044956Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-31T02:18:00Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: scheduled-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:38Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:38Z"
    crossplane.io/external-name: template
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"template","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/template"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"template","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:38Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: template
  namespace: release-v0-6-0-legacy
  uid: uid(llmprovidertemplate/template)
spec:
  adoptionPolicy: Never
  forProvider:
    displayName: template
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-31T02:17:38Z"
    creationStamp: "2026-12-31T02:17:38.985918Z"
    displayName: template
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    groupId: template
    id: template
    managedBy: organization
    origin: Created
    revision: c180d5b43f1bb149
    updatedAt: "2026-12-31T02:17:38Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:38Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ManagedSecret
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:39Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:39Z"
    crossplane.io/external-name: shared
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"shared","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/shared"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"shared","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: shared
  namespace: release-v0-6-0-legacy
  uid: uid(managedsecret/shared)
spec:
  adoptionPolicy: Never
  forProvider:
    valueSecretRef:
      key: key
      name: vendor
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2026-12-31T02:17:39Z"
    creationStamp: "2026-12-31T02:17:39.237337Z"
    displayName: shared
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: shared
    origin: Created
    updateStamp: "2026-12-31T02:17:43.000920Z"
    updatedAt: "2026-12-31T02:17:43Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:39Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Mcp
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:40Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:40Z"
    crossplane.io/external-name: tools
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"tools","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/tools"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"tools","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-04f51a9f87a56b9f5eb4-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:39Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: tools
  namespace: release-v0-6-0-legacy
  uid: uid(mcp/tools)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /tools
    displayName: tools
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /tools
    createdAt: "2026-12-31T02:17:40Z"
    creationStamp: "2026-12-31T02:17:40.054660Z"
    deployedAt: "2026-12-31T02:17:43Z"
    displayName: tools
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: tools
    origin: Created
    state: deployed
    updatedAt: "2026-12-31T02:17:43Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    message: anybody who reaches the gateway can call the MCP server with this credential;
      add a policy such as mcp-auth to spec.forProvider.policies
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:40Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:40Z"
    crossplane.io/external-name: sharing
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"sharing","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/sharing"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"sharing","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:17:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: sharing
  namespace: release-v0-6-0-legacy
  uid: uid(llmprovider/sharing)
spec:
  adoptionPolicy: Never
  forProvider:
    accessControl:
      mode: allow_all
    context: /sharing
    displayName: sharing
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    template: openai
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueManagedSecretRef:
          name: shared
        valuePrefix: 'Bearer '
      url: https://example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /sharing
    createdAt: "2026-12-31T02:17:40Z"
    creationStamp: "2026-12-31T02:17:40.470568Z"
    deployedAt: "2026-12-31T02:17:43Z"
    displayName: sharing
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: sharing
    origin: Created
    revision: b16783b7cdbe3cfc
    state: deployed
    template: openai
    updatedAt: "2026-12-31T02:17:43Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:40Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:40Z"
    crossplane.io/external-name: undeployed-provider
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"undeployed-provider","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/undeployed-provider"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"undeployed-provider","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-aefdb89a21f47c4728b2-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: undeployed-provider
  namespace: release-v0-6-0-legacy
  uid: uid(llmprovider/undeployed-provider)
spec:
  adoptionPolicy: Never
  forProvider:
    accessControl:
      mode: allow_all
    context: /undeployed-provider
    deploymentState: undeployed
    displayName: undeployed-provider
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    template: openai
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /undeployed-provider
    createdAt: "2026-12-31T02:17:40Z"
    creationStamp: "2026-12-31T02:17:40.662114Z"
    deployedAt: "2026-12-31T02:17:43Z"
    displayName: undeployed-provider
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: undeployed-provider
    origin: Created
    revision: 9398d32433edcc75
    state: undeployed
    template: openai
    updatedAt: "2026-12-31T02:17:43Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:40Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:40Z"
    crossplane.io/external-name: vendor
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"vendor","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/vendor"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"vendor","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-c347dea55dcfd9fc8feb-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: vendor
  namespace: release-v0-6-0-legacy
  uid: uid(llmprovider/vendor)
spec:
  adoptionPolicy: Never
  forProvider:
    accessControl:
      mode: allow_all
    context: /vendor
    displayName: vendor
    globalPolicies:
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
    templateRef:
      name: template
    upstream:
      auth:
        header: Authorization
        type: api-key
        valuePrefix: 'Bearer '
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /vendor
    createdAt: "2026-12-31T02:17:40Z"
    creationStamp: "2026-12-31T02:17:40.348621Z"
    deployedAt: "2026-12-31T02:17:43Z"
    displayName: vendor
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: vendor
    origin: Created
    revision: 529098ce8fa7aed3
    state: deployed
    template: template
    updatedAt: "2026-12-31T02:17:43Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:41Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:41Z"
    crossplane.io/external-name: chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/chat"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-7d1e935f28eaa573380b-2c1f08d8839bca1bb4ec
  creationTimestamp: "2026-12-31T02:17:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: chat
  namespace: release-v0-6-0-legacy
  uid: uid(llmproxy/chat)
spec:
  adoptionPolicy: Never
  forProvider:
    additionalProviders:
    - id: sharing
    context: /chat
    displayName: chat
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    provider:
      auth:
        apiKeyRef:
          name: key-of-chat
        header: X-API-Key
        type: api-key
      idRef:
        name: vendor
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /chat
    createdAt: "2026-12-31T02:17:41Z"
    creationStamp: "2026-12-31T02:17:41.207541Z"
    deployedAt: "2026-12-31T02:17:41Z"
    displayName: chat
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: chat
    origin: Created
    provider: vendor
    state: deployed
    updatedAt: "2026-12-31T02:17:41Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:41Z"
    message: 'spec.forProvider.additionalProviders[0].auth has no key: the LLM provider
      "sharing" refuses this proxy''s calls, because it demands a key in the header
      "X-API-Key"; set auth.header and auth.apiKeyRef'
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Agent
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:48Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:48Z"
    crossplane.io/external-name: planner
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"planner","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/planner"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"planner","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-704db46ddf2b5d0d6dda-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-31T02:17:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: planner
  namespace: release-v0-6-0-legacy
  uid: uid(agent/planner)
spec:
  adoptionPolicy: Never
  forProvider:
    a2a:
      operationConfigs:
        policies:
        - name: api-key-auth
          params:
            in: header
            key: X-Caller
          version: v1
        transports:
        - protocolBinding: JSONRPC
      protocolVersion: "1.0"
    context: /planner
    displayName: Planner
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /planner
    createdAt: "2026-12-31T02:17:48Z"
    creationStamp: "2026-12-31T02:17:48.629271Z"
    deployedAt: "2026-12-31T02:17:48Z"
    displayName: Planner
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: planner
    origin: Created
    state: deployed
    updatedAt: "2026-12-31T02:17:48Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:48Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:48Z"
    crossplane.io/external-name: key-of-agent
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-agent","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:48Z","issuer":"","parent":"Agent/planner"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-agent","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"Agent/planner"}'
  creationTimestamp: "2026-12-31T02:17:48Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-agent
  namespace: release-v0-6-0-legacy
  uid: uid(apikey/key-of-agent)
spec:
  forProvider:
    parent:
      idRef:
        name: planner
      kind: Agent
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-of-agent
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:48.873233Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-agent
    issuedAt: "2026-12-31T02:17:48Z"
    parentId: planner
    parentKind: Agent
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:40Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:40Z"
    crossplane.io/external-name: key-of-chat
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-chat","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:40Z","issuer":"","parent":"LlmProvider/vendor"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-chat","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProvider/vendor"}'
  creationTimestamp: "2026-12-31T02:17:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-chat
  namespace: release-v0-6-0-legacy
  uid: uid(apikey/key-of-chat)
spec:
  forProvider:
    parent:
      idRef:
        name: vendor
      kind: LlmProvider
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-of-chat
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:40.889991Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-chat
    issuedAt: "2026-12-31T02:17:40Z"
    parentId: vendor
    parentKind: LlmProvider
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:40Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:43Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:43Z"
    crossplane.io/external-name: key-of-team
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"key-of-team","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:43Z","issuer":"","parent":"LlmProxy/chat"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"key-of-team","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"LlmProxy/chat"}'
  creationTimestamp: "2026-12-31T02:17:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: key-of-team
  namespace: release-v0-6-0-legacy
  uid: uid(apikey/key-of-team)
spec:
  forProvider:
    parent:
      id: chat
      kind: LlmProxy
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: key-of-team
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:43.571295Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: key-of-team
    issuedAt: "2026-12-31T02:17:43Z"
    parentId: chat
    parentKind: LlmProxy
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:51Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:51Z"
    crossplane.io/external-name: leaked-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"leaked-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:53Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"leaked-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/leaked: cf0e83f841c45d94ed67d5c01c1339c5a880c8be68f386f7778721335a78d6de
  creationTimestamp: "2026-12-31T02:17:51Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked-key
  namespace: release-v0-6-0-legacy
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
    creationStamp: "2026-12-31T02:17:53.182858Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: leaked-key
    issuedAt: "2026-12-31T02:17:53Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:51Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  leaks:
  - confirmed: true
    matched: true
    sha256: cf0e83f841c45d94ed67d5c01c1339c5a880c8be68f386f7778721335a78d6de
    state: Removed
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:45Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:45Z"
    crossplane.io/external-name: overlap-ended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlap-ended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlap-ended-key-r0c41691f","issuedAt":"2026-12-31T02:17:45Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlap-ended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:45Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlap-ended-key
  namespace: release-v0-6-0-legacy
  uid: uid(apikey/overlap-ended-key)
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
  writeConnectionSecretToRef:
    name: overlap-ended-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:45.357728Z"
    currentId: overlap-ended-key-r0c41691f
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlap-ended-key
    issuedAt: "2026-12-31T02:17:45Z"
    nextRotationAt: "2027-01-30T02:17:45Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:45Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:45Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:46Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:43Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:43Z"
    crossplane.io/external-name: overlapping-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"overlapping-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"overlapping-key-rda365b06","issuedAt":"2026-12-31T02:17:44Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"overlapping-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: overlapping-key
  namespace: release-v0-6-0-legacy
  uid: uid(apikey/overlapping-key)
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
    overlap: 1h0m0s
  writeConnectionSecretToRef:
    name: overlapping-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:44.107995Z"
    currentId: overlapping-key-rda365b06
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: overlapping-key
    issuedAt: "2026-12-31T02:17:44Z"
    nextRotationAt: "2027-01-30T02:17:44Z"
    parentId: with-keys
    parentKind: RestApi
    retiring:
      creationStamp: "2026-12-31T02:17:43.952483Z"
      id: overlapping-key
      until: "2026-12-31T03:17:45Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:45Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:43Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:43Z"
    crossplane.io/external-name: own-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"own-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:43Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"own-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
  creationTimestamp: "2026-12-31T02:17:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: own-key
  namespace: release-v0-6-0-legacy
  uid: uid(apikey/own-key)
spec:
  forProvider:
    apiKeySecretRef:
      name: own-key-value
    expiresAt: "2099-01-01T00:00:00Z"
    parent:
      idRef:
        name: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: own-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:43.493294Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2099-01-01T00:00:00Z"
    gatewayId: the-gateway
    id: own-key
    issuedAt: "2026-12-31T02:17:43Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:43Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:43Z"
    crossplane.io/external-name: rotated-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"rotated-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-31T02:17:43Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"rotated-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: rotated-key
  namespace: release-v0-6-0-legacy
  uid: uid(apikey/rotated-key)
spec:
  forProvider:
    expiresIn:
      duration: 90
      unit: days
    parent:
      idRef:
        name: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: rotated-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:17:43.826697Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    expiresAt: "2027-03-31T02:17:43Z"
    gatewayId: the-gateway
    handledRotation: once
    id: rotated-key
    issuedAt: "2026-12-31T02:17:43Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:43Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:46Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:46Z"
    crossplane.io/external-name: suspended-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"suspended-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"current":"suspended-key-r8961fba8","issuedAt":"2026-12-31T02:17:46Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"suspended-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2026-12-31T02:17:46Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: suspended-key
  namespace: release-v0-6-0-legacy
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
    currentId: suspended-key-r8961fba8
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: suspended-key
    issuedAt: "2026-12-31T02:17:46Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:48Z"
    message: the key is suspended; to restore access, remove spec.suspended
    observedGeneration: 2
    reason: Suspended
    status: "False"
    type: Applied
  deployed: true
  observedGeneration: 2
  pastRotations:
  - once
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:49Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:49Z"
    crossplane.io/external-name: backends
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"backends","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/backends"}'
  creationTimestamp: "2026-12-31T02:17:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: backends
  namespace: release-v0-6-0-legacy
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
    id: 6b1e553a-118b-427e-b345-fb098e7fbced
    issuer: CN=backends-1
    name: backends-59d349f62689c7a6-38fd8935029331f2
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 400ed311884c0667
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2026-12-31T02:17:49Z"
      subject: CN=backends-3
    subject: CN=backends-1
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:50Z"
    message: the source has lost 1 CA, so once all APIs are updated, this Certificate
      no longer admits the backends that depend on "CN=backends-3" (key 400ed311884c0667);
      if that is not intended, add the removed certificates to the source again
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:17:49Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:49Z"
    crossplane.io/external-name: from-config-map
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-config-map","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/from-config-map"}'
  creationTimestamp: "2026-12-31T02:17:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-config-map
  namespace: release-v0-6-0-legacy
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
    id: 2ce327ba-22bc-455c-bcc9-8f8eb028babb
    issuer: CN=b
    name: from-config-map-7d4531577c6b1844-6d4c9e86d60185f3
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=b
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:49Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:17:49Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:17:49Z"
    crossplane.io/external-name: from-secret
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-secret","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/from-secret"}'
  creationTimestamp: "2026-12-31T02:17:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-secret
  namespace: release-v0-6-0-legacy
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
    id: bebdc21d-0ec3-472a-addd-9f24699b71eb
    issuer: CN=a
    name: from-secret-11a1d5db0c36897f-1c781d419fbf2cba
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=a
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:17:49Z"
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
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-6-0-legacy/imported-ca","fields":{"importedId":"a3043f66-68c8-4e8f-97d5-64cdb25beed6"}}'
  creationTimestamp: "2026-12-31T02:17:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-6-0-legacy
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
    id: 6595e4ff-b20c-42de-b7f9-76c1e7ea8784
    issuer: CN=d
    name: by-hand-ec3f14a31a266c78-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-31T02:17:49Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-31T02:17:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:17:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 1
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
  creationTimestamp: "2026-12-31T02:17:49Z"
  name: ca
  namespace: release-v0-6-0-legacy
  uid: uid(configmap/ca)
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYWRvcHRlZA==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:57Z"
  name: adopted
  namespace: release-v0-6-0-legacy
  uid: uid(secret/adopted)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:56Z"
  name: by-name
  namespace: release-v0-6-0-legacy
  uid: uid(secret/by-name)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: YTQxMTc1OGItYTk4Mi00MzIyLTgwYTYtNTg2NjE1Nzg4NWQ5
  token: dG9rZW4tb2YtYnktbmFtZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:56Z"
  name: by-name-connection
  namespace: release-v0-6-0-legacy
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
  creationTimestamp: "2026-12-31T02:17:55Z"
  name: by-reference
  namespace: release-v0-6-0-legacy
  uid: uid(secret/by-reference)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktc2VsZWN0b3I=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:56Z"
  name: by-selector
  namespace: release-v0-6-0-legacy
  uid: uid(secret/by-selector)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtYnktdmFsdWU=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:55Z"
  name: by-value
  namespace: release-v0-6-0-legacy
  uid: uid(secret/by-value)
type: Opaque
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDNNSUdxb0FNQ0FRSUNBUUV3QlFZREsyVndNQXd4Q2pBSUJnTlZCQU1UQVdFd0lCY05NREF3TVRBeE1EQXcKTURBd1doZ1BNakV3TURBeE1ERXdNREF3TURCYU1Bd3hDakFJQmdOVkJBTVRBV0V3S2pBRkJnTXJaWEFESVFEcQo0Y2g1TzFXWHhMUDBrT2Rxd3hGeXhEbHBENDdoUVVLN2hScGgrYVNmRHFNdk1DMHdEZ1lEVlIwUEFRSC9CQVFECkFnSUVNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdDZ1lEVlIwT0JBTUVBUUV3QlFZREsyVndBMEVBS2pra0hUZ0UKRkl4MWRra0hueUVpSTI4NjByQ1FMblNDZkdqRGlaaFRTUU9HQzJEaFVIdFc2UGJxN2N1TTdVVGFhUjgveVoxSgpZOFUrOUZKNVZKd29Ddz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:49Z"
  name: ca
  namespace: release-v0-6-0-legacy
  uid: uid(secret/ca)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:50Z"
  name: exclusive
  namespace: release-v0-6-0-legacy
  uid: uid(secret/exclusive)
type: Opaque
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: MTdkMzExZWYtYjFjMi00ZWUwLTliODctMTBhZDg3NDNlZWI1
  token: dG9rZW4tb2YtZXhjbHVzaXZl
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:51Z"
  name: exclusive-connection
  namespace: release-v0-6-0-legacy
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
  creationTimestamp: "2026-12-31T02:18:00Z"
  name: expired
  namespace: release-v0-6-0-legacy
  uid: uid(secret/expired)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:36Z"
  name: gateway
  namespace: release-v0-6-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: YWJmNThiMGQtMzJmNi00NTZjLTkwNDktNDM3OTZkMmFhMWQ1
  token: VVFVRTNOVEVBRDZRUksyUUdFWDNYTkhaUExNN0VPNTIzM1hMUTdRWkpHTDdPRkI0U01QUA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:57.032686921Z"
  creationTimestamp: "2026-12-31T02:17:57Z"
  name: generated-connection
  namespace: release-v0-6-0-legacy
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
  creationTimestamp: "2026-12-31T02:17:58Z"
  name: imported
  namespace: release-v0-6-0-legacy
  uid: uid(secret/imported)
type: Opaque
---
apiVersion: v1
data:
  apiKey: Q1dPUVRGWFZOV1dWU1JYVUVCN09FSVgyVUZaSjZMV0VUVjJDRzNGMklaSERTU0tFRzJQUA==
  header: WC1DYWxsZXI=
  name: a2V5LW9mLWFnZW50
  parentId: cGxhbm5lcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:48Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:48Z"
  creationTimestamp: "2026-12-31T02:17:48Z"
  name: key-of-agent
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-agent
    uid: uid(apikey/key-of-agent)
  uid: uid(secret/key-of-agent)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: Vk1DNE9aRjRVT1YzMjM3NVdCRzdVMlBQQ09LWDJWRERUWkY0R1lTVkFUVTM3VDJESEQ0NQ==
  header: WC1BUEktS2V5
  name: a2V5LW9mLWNoYXQ=
  parentId: dmVuZG9y
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:40Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:40Z"
  creationTimestamp: "2026-12-31T02:17:40Z"
  name: key-of-chat
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-chat
    uid: uid(apikey/key-of-chat)
  uid: uid(secret/key-of-chat)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: TlpNN1pISEo3TkxRUE5ES05OS0JYWlVXRFNJNkg0TEZSVU9OU0xVM01ZUUo0Qk80R0ZKMg==
  header: WC1BUEktS2V5
  name: a2V5LW9mLXRlYW0=
  parentId: Y2hhdA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:43Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:43Z"
  creationTimestamp: "2026-12-31T02:17:43Z"
  name: key-of-team
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-team
    uid: uid(apikey/key-of-team)
  uid: uid(secret/key-of-team)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: MDIyZjk0OTUtNWVkNy00MGYxLWE5MTktMGI1OTEzOTNlZjFl
  token: Rk9XMlNQUUxJR01XV1UyNERVWE9ERjUzMlBYNlFQVDY1WDM2RDNZUkRFN1NDTzQ3U0RYQw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/second-subscription: ed680e59-e244-41fd-aa95-d72a35054dc0
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:53.692679Z"
  creationTimestamp: "2026-12-31T02:17:51Z"
  name: leaked-connection
  namespace: release-v0-6-0-legacy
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
  apiKey: RktENktSRFFXRExZWDZEQTQ1MjdUVlpWMlBFUlZWSzVRWFVNVkxDNlYySkhIM1pFSFVWUw==
  header: WC1BUEktS2V5
  name: bGVha2VkLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:51Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:53Z"
  creationTimestamp: "2026-12-31T02:17:51Z"
  name: leaked-key
  namespace: release-v0-6-0-legacy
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
  token: dG9rZW4tb2Ytb2JzZXJ2ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:58Z"
  name: observed
  namespace: release-v0-6-0-legacy
  uid: uid(secret/observed)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: M2VmNTY0ZmYtNDBiOS00ZmNlLWI5MDAtMTgzNTA3ZDgwMTI5
  token: VlUyNFhQNVZIUVA1N1M1TUJSVkpFUEw1UVRPNU9LVTNRNENLSElZTDVJVUhRVERYVldMVQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "1810"
    gateway.apiplatform.crossplane.io/second-subscription: 5b8087dc-efe5-48aa-ab14-71add8ec879a
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:18:05.116368Z"
  creationTimestamp: "2026-12-31T02:18:04Z"
  name: overlap-ended-connection
  namespace: release-v0-6-0-legacy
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
  apiKey: NzNRQktVWTY2QkEyS1RVVTRCUVYzVkQySzJUTldaNk8zSUVSNjNXMjZZVFhOMkdWUk1KSQ==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcC1lbmRlZC1rZXktcjBjNDE2OTFm
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:45Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2026-12-31T02:17:46.004403647Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:45Z"
  creationTimestamp: "2026-12-31T02:17:45Z"
  name: overlap-ended-key
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlap-ended-key
    uid: uid(apikey/overlap-ended-key)
  uid: uid(secret/overlap-ended-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: YXBp
  previousToken: SkxYSVJLVFE1V1lHSlJDV0pCRlFGQVk3WklFUVhDVE9TRjY1V1UyWVRaU0UzSkNEQ0VITA==
  subscriptionId: NmEwOTcyYTgtN2FlZC00MjNiLWI0MTUtYzBiNTBiMmY4ZDI5
  token: M1FDM0pZVkRUSzdSRkRaTU1XQVpXQ1VYNk9WMk4yU1RXQlVNM1BXTDNYM0s0TVVDUVgzVA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "1786"
    gateway.apiplatform.crossplane.io/second-subscription: 26be034a-57f8-46bd-8ff8-bcdcc714872d
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:18:01.721005Z"
  creationTimestamp: "2026-12-31T02:18:00Z"
  name: overlapping-connection
  namespace: release-v0-6-0-legacy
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
  apiKey: SjU3Skc1NUhYRjNGVFJYUENCUFVCT0FFTE42WU1VWVNIUFRYS0tVNjJaUkVSMzdMTkVQVg==
  header: WC1BUEktS2V5
  name: b3ZlcmxhcHBpbmcta2V5LXJkYTM2NWIwNg==
  parentId: d2l0aC1rZXlz
  previousApiKey: S0tSWEJXUjJZRUszR0NZTDdPNVJaT1ZITVE3QTZSWE80M1U3NldTRVpENVFLQkQ1NFZNRg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:43Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2026-12-31T02:17:45.004934512Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:44Z"
  creationTimestamp: "2026-12-31T02:17:43Z"
  name: overlapping-key
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlapping-key
    uid: uid(apikey/overlapping-key)
  uid: uid(secret/overlapping-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: dGhlLXZhbHVlLW9mLWEta2V5LXRoYXQtaXRzLW93bmVyLWhhcy1jaG9zZW4=
  header: WC1BUEktS2V5
  name: b3duLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:43Z"
  creationTimestamp: "2026-12-31T02:17:43Z"
  name: own-key
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: own-key
    uid: uid(apikey/own-key)
  uid: uid(secret/own-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: dGhlLXZhbHVlLW9mLWEta2V5LXRoYXQtaXRzLW93bmVyLWhhcy1jaG9zZW4=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:43Z"
  name: own-key-value
  namespace: release-v0-6-0-legacy
  uid: uid(secret/own-key-value)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcGxhbi1jaGFuZ2Vk
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:18:07Z"
  name: plan-changed
  namespace: release-v0-6-0-legacy
  uid: uid(secret/plan-changed)
type: Opaque
---
apiVersion: v1
data:
  token: bmV4dC10b2tlbi1vZi1yZXBsYWNpbmc=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:18:13Z"
  name: replacing
  namespace: release-v0-6-0-legacy
  uid: uid(secret/replacing)
type: Opaque
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: N2UzZDM5NTEtNjk3YS00YWI0LTlmODEtODM1NDE0ZWQ5YWNj
  token: dG9rZW4tb2YtcmVwbGFjaW5n
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:18:13Z"
  name: replacing-connection
  namespace: release-v0-6-0-legacy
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
  creationTimestamp: "2026-12-31T02:17:59Z"
  name: revoked
  namespace: release-v0-6-0-legacy
  uid: uid(secret/revoked)
type: Opaque
---
apiVersion: v1
data:
  apiKey: NFdGN1hNR1hDV0lOUDI1RlBMNjY0WFlPQldMVU9BN0JNS1pTTkdHR0JINlEzQ1VTVjRSRg==
  header: WC1BUEktS2V5
  name: cm90YXRlZC1rZXk=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:43Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:43Z"
  creationTimestamp: "2026-12-31T02:17:43Z"
  name: rotated-key
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: rotated-key
    uid: uid(apikey/rotated-key)
  uid: uid(secret/rotated-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: YXBp
  subscriptionId: Yzc0NjI1NGUtNzg3Mi00NzA1LWE5NTUtN2FkZDNhY2I5M2Qw
  token: U0tTWTZIWFpUT0lHQ1VOVVkzTE1EUlpKWjMySEZMNVBLT0hVT0tZTjJUQU1CSlFQRENYSw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:59.868727708Z"
  creationTimestamp: "2026-12-31T02:17:59Z"
  name: scheduled-connection
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: scheduled
    uid: uid(subscription/scheduled)
  uid: uid(secret/scheduled-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: V05WQ0dJVlEzUVA0QlVETU1WNVVJSUczUkJESkdERVI1RFE0RDNBQ1VGNktGNkRZV1dYTA==
  header: WC1BUEktS2V5
  name: c3VzcGVuZGVkLWtleS1yODk2MWZiYTg=
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2026-12-31T02:17:46Z"
    gateway.apiplatform.crossplane.io/overlap-since: "2026-12-31T02:17:47.005622518Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:17:46Z"
  creationTimestamp: "2026-12-31T02:17:46Z"
  name: suspended-key
  namespace: release-v0-6-0-legacy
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
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:17:39Z"
  name: vendor
  namespace: release-v0-6-0-legacy
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/adopted)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: adopted
    uid: uid(subscriptionplan/adopted)
  uid: uid(providerconfigusage/036d8308-8dfc-4a36-bf81-049c5a06ca40)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: adopted
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:18:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/expired)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: expired
    uid: uid(subscription/expired)
  uid: uid(providerconfigusage/0656e840-4a09-477f-a714-6b875da29359)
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
  creationTimestamp: "2026-12-31T02:17:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/generated)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: generated
    uid: uid(subscription/generated)
  uid: uid(providerconfigusage/0f72ce62-be2e-481e-b470-b668484a58c3)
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
  creationTimestamp: "2026-12-31T02:17:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmproxy/chat)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProxy
    name: chat
    uid: uid(llmproxy/chat)
  uid: uid(providerconfigusage/143ec9dd-4f68-4fa5-963d-7d10cd5c1f4c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProxy
  name: chat
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/offset)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: offset
    uid: uid(subscriptionplan/offset)
  uid: uid(providerconfigusage/16c1c5f7-1faa-4a98-8ab5-19b8369243cd)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: offset
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:18:00Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlapping)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlapping
    uid: uid(subscription/overlapping)
  uid: uid(providerconfigusage/16e270e0-dce8-4a0e-a820-c9b45952b63c)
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
  creationTimestamp: "2026-12-31T02:17:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(agent/planner)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Agent
    name: planner
    uid: uid(agent/planner)
  uid: uid(providerconfigusage/19f373cf-c459-4601-b797-72eb15bef4d8)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Agent
  name: planner
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:48Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-agent)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-agent
    uid: uid(apikey/key-of-agent)
  uid: uid(providerconfigusage/245cbe9b-095b-4e3b-990a-f456f86ce1fd)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-of-agent
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/sharing)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: sharing
    uid: uid(llmprovider/sharing)
  uid: uid(providerconfigusage/28766d96-6db1-493f-9295-b4c821ca17f8)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  name: sharing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/observed)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: observed
    uid: uid(subscriptionplan/observed)
  uid: uid(providerconfigusage/29db1a1e-37a7-4f2e-be31-e07b8e02a1d4)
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
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscriptionplan/silver)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: silver
    uid: uid(subscriptionplan/silver)
  uid: uid(providerconfigusage/30afaad2-cc2c-4744-81d9-3c38ab8d7cd3)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: silver
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/imported)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: imported
    uid: uid(restapi/imported)
  uid: uid(providerconfigusage/30ce7412-f1cb-415e-930e-b7577a4776b5)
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
  creationTimestamp: "2026-12-31T02:17:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/33d830a6-6bf0-4a78-9e87-17d27e7d89f7)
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
  creationTimestamp: "2026-12-31T02:18:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/plan-changed)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: plan-changed
    uid: uid(subscription/plan-changed)
  uid: uid(providerconfigusage/3a1ba1e4-0ca8-43b7-b7ff-e90bf05786a2)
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
  creationTimestamp: "2026-12-31T02:17:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-name)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-name
    uid: uid(subscription/by-name)
  uid: uid(providerconfigusage/3cf4b954-651c-4bbf-bc8c-5f7dc8f4cd3b)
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
  creationTimestamp: "2026-12-31T02:18:04Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/overlap-ended)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: overlap-ended
    uid: uid(subscription/overlap-ended)
  uid: uid(providerconfigusage/3da9cc28-dca0-4a97-869c-b4b41ebd1179)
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
  creationTimestamp: "2026-12-31T02:17:51Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/leaked-key)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(providerconfigusage/3e290533-d713-4253-99e3-49702e4d0454)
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
  creationTimestamp: "2026-12-31T02:17:55Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/by-reference)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-reference
    uid: uid(subscription/by-reference)
  uid: uid(providerconfigusage/44751df2-24ac-4e35-9e5c-722dbef39f57)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-reference
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovidertemplate/template)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProviderTemplate
    name: template
    uid: uid(llmprovidertemplate/template)
  uid: uid(providerconfigusage/45e0df39-6a05-4b8f-a566-d03429383e98)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProviderTemplate
  name: template
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/rotated-key)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: rotated-key
    uid: uid(apikey/rotated-key)
  uid: uid(providerconfigusage/48c3ef2d-1e5f-4bcf-966a-aa6acecb5ef0)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: rotated-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/scheduled)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: scheduled
    uid: uid(subscription/scheduled)
  uid: uid(providerconfigusage/57ddb683-16ce-4359-889a-5530613203d6)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: scheduled
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/own-key)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: own-key
    uid: uid(apikey/own-key)
  uid: uid(providerconfigusage/57e40ffe-f821-4eb6-a5c4-030e8fb89212)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: own-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(mcp/tools)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Mcp
    name: tools
    uid: uid(mcp/tools)
  uid: uid(providerconfigusage/60a73f00-70f1-4b8d-8471-dd89dc1c0923)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Mcp
  name: tools
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:45Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlap-ended-key)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlap-ended-key
    uid: uid(apikey/overlap-ended-key)
  uid: uid(providerconfigusage/6106d616-e954-4f1f-bae6-adeb3cf520af)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: overlap-ended-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/vendor)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: vendor
    uid: uid(llmprovider/vendor)
  uid: uid(providerconfigusage/627a6cf6-1fdf-49b6-8aba-17d53b3ee4c3)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  name: vendor
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/adopted)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: adopted
    uid: uid(subscription/adopted)
  uid: uid(providerconfigusage/6329e346-b8f2-44bf-9843-cdd68ff4d21a)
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
  creationTimestamp: "2026-12-31T02:17:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/exclusive)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: exclusive
    uid: uid(subscriptionplan/exclusive)
  uid: uid(providerconfigusage/65e0290f-1a6e-4428-bd0c-be61ffe9ae7e)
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
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/not-late-initialized)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: not-late-initialized
    uid: uid(subscriptionplan/not-late-initialized)
  uid: uid(providerconfigusage/6b40d790-7802-4c60-9f86-3f37c15259eb)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: not-late-initialized
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/imported)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: imported
    uid: uid(subscription/imported)
  uid: uid(providerconfigusage/723325f3-5ffc-40b2-ad4b-72940cb28d73)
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
  creationTimestamp: "2026-12-31T02:17:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-config-map)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-config-map
    uid: uid(certificate/from-config-map)
  uid: uid(providerconfigusage/72ffb5c3-7cd0-4948-9193-30f56de66774)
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
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/bronze)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: bronze
    uid: uid(subscriptionplan/bronze)
  uid: uid(providerconfigusage/7892bc1c-304a-4fdb-a052-0bf0d56fce0f)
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
  creationTimestamp: "2026-12-31T02:17:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/overlapping-key)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: overlapping-key
    uid: uid(apikey/overlapping-key)
  uid: uid(providerconfigusage/7a494503-7af2-40b6-92ab-8e94ff441dfc)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: overlapping-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:18:13Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(subscription/replacing)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: replacing
    uid: uid(subscription/replacing)
  uid: uid(providerconfigusage/7b0e3833-b1f2-4905-8959-8f9e88932ac1)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: replacing
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-secret)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-secret
    uid: uid(certificate/from-secret)
  uid: uid(providerconfigusage/7b39d889-bf7e-491d-922a-109e8b2812ca)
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
  creationTimestamp: "2026-12-31T02:17:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/7d0e3982-f8de-4c3a-9552-77b3759785f5)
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
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/expired)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: expired
    uid: uid(subscriptionplan/expired)
  uid: uid(providerconfigusage/81d391ed-fcbc-430e-94d1-9d7380dfa108)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: expired
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/84f98f52-33c7-4bed-841b-378f8d4d330d)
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
  creationTimestamp: "2026-12-31T02:17:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-chat)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-chat
    uid: uid(apikey/key-of-chat)
  uid: uid(providerconfigusage/854c66df-7887-4e34-a91e-0631b6384163)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-of-chat
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/862b81f8-49c6-4ff8-ba06-8e89c3089f5f)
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
  creationTimestamp: "2026-12-31T02:17:46Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/suspended-key)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: suspended-key
    uid: uid(apikey/suspended-key)
  uid: uid(providerconfigusage/88919157-595a-4d1b-83e4-2ec91a2941a9)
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
  creationTimestamp: "2026-12-31T02:17:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-selector)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-selector
    uid: uid(subscription/by-selector)
  uid: uid(providerconfigusage/8c490fbb-eab0-4d4a-a110-4a24c7ae926d)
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
  creationTimestamp: "2026-12-31T02:17:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/observed)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: observed
    uid: uid(restapi/observed)
  uid: uid(providerconfigusage/8d3a96c3-c0e8-4217-83d1-8c458dcf580e)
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
  creationTimestamp: "2026-12-31T02:17:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/key-of-team)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: key-of-team
    uid: uid(apikey/key-of-team)
  uid: uid(providerconfigusage/9848f7f0-a184-4bb1-a5a5-698e531b6e79)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: key-of-team
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked
    uid: uid(subscription/revoked)
  uid: uid(providerconfigusage/9ab6b55a-6f94-4350-a9e2-2a9146fd9aed)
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
  creationTimestamp: "2026-12-31T02:17:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(managedsecret/shared)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ManagedSecret
    name: shared
    uid: uid(managedsecret/shared)
  uid: uid(providerconfigusage/9b73d5ae-34bb-4e15-9ba5-7cd35348ae28)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ManagedSecret
  name: shared
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-6-0-legacy
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(restapi/reading-list)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: reading-list
    uid: uid(restapi/reading-list)
  uid: uid(providerconfigusage/a85f524f-dd77-41e0-84b3-a06475c8d8f3)
providerConfigRef:
  kind: ClusterProviderConfig
  name: release-v0-6-0-legacy
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: reading-list
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/backends)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: backends
    uid: uid(certificate/backends)
  uid: uid(providerconfigusage/ac29bd69-e7e4-44a0-853a-f9a47eab1069)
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
  creationTimestamp: "2026-12-31T02:17:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: exclusive
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exclusive)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exclusive
    uid: uid(subscription/exclusive)
  uid: uid(providerconfigusage/d4bab380-c263-4901-9a0b-ee1399c3d1d7)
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
  creationTimestamp: "2026-12-31T02:17:39Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/undeployed-api)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: undeployed-api
    uid: uid(restapi/undeployed-api)
  uid: uid(providerconfigusage/dafab47e-dc3d-47d9-aa7b-c005107c1f78)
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
  creationTimestamp: "2026-12-31T02:17:37Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/gold)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: gold
    uid: uid(subscriptionplan/gold)
  uid: uid(providerconfigusage/e43140f1-5f59-440b-ab63-af91d95d3d4c)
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
  creationTimestamp: "2026-12-31T02:17:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/undeployed-provider)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: undeployed-provider
    uid: uid(llmprovider/undeployed-provider)
  uid: uid(providerconfigusage/e9093c90-eac8-4b3c-afb9-ba37295e40e4)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  name: undeployed-provider
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:17:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/observed)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: observed
    uid: uid(subscription/observed)
  uid: uid(providerconfigusage/ee0036c2-9081-4fd8-992b-23db566dc358)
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
  creationTimestamp: "2026-12-31T02:17:51Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/leaked)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(providerconfigusage/ee6e0dc2-6ee9-4246-be51-8f4f1606460d)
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
  creationTimestamp: "2026-12-31T02:17:55Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/by-value)
  namespace: release-v0-6-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: by-value
    uid: uid(subscription/by-value)
  uid: uid(providerconfigusage/f9aa24a0-e185-4127-8172-453e4206c38a)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: by-value
