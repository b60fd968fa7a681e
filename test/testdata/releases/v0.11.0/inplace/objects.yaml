---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-03T18:14:51Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-11-0-inplace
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
  - lastTransitionTime: "2027-01-03T18:14:55Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:14:55Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-03T18:14:55Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-03T18:14:55Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-03T18:14:56Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-03T18:14:55Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 63
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-03T18:15:24Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:15:24Z"
    crossplane.io/external-name: fda89a3b-cc45-49ca-a0f1-c52feea93372
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"fda89a3b-cc45-49ca-a0f1-c52feea93372","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","formerIds":["3229bc12-8e5f-437d-bdcf-71b91ca0b592"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Lost","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-03T18:15:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: lost
  namespace: release-v0-11-0-inplace
  uid: uid(subscriptionplan/lost)
spec:
  adoptionPolicy: Never
  forProvider:
    planName: Lost
    status: ACTIVE
    stopOnQuotaReach: true
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    createdAt: "2027-01-03T18:15:24Z"
    creationStamp: "2027-01-03T18:15:24.826799Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: fda89a3b-cc45-49ca-a0f1-c52feea93372
    origin: Created
    planName: Lost
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-03T18:15:24Z"
  conditions:
  - lastTransitionTime: "2027-01-03T18:15:23Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-03T18:15:23Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:15:23Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    access.apiplatform.crossplane.io/keep-while-used: "true"
    crossplane.io/external-create-pending: "2027-01-03T18:15:23Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:15:23Z"
    crossplane.io/external-name: kept
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"kept","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-11-0-inplace/kept"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"kept","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-03T18:15:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: kept
  namespace: release-v0-11-0-inplace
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
    createdAt: "2027-01-03T18:15:23Z"
    creationStamp: "2027-01-03T18:15:23.182825Z"
    deployedAt: "2027-01-03T18:15:23Z"
    displayName: kept
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: kept
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-03T18:15:23Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-03T18:15:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:15:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:15:23Z"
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
    crossplane.io/external-create-pending: "2027-01-03T18:15:24Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:15:24Z"
    crossplane.io/external-name: 2bd3f19d-64e8-4655-af80-70c13c528350
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"2bd3f19d-64e8-4655-af80-70c13c528350","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"0c3871c1-7e64-44b2-8afb-c078ce577e4b","fields":{"apiId":"kept","applicationId":"app-token-lost"},"lateInitialized":["status"],"askedAgain":true,"tokenLostAt":"2027-01-03T18:15:24Z"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/token-lost-connection)","key":"token","resourceVersion":"version(secret/token-lost-connection)"}'
  creationTimestamp: "2027-01-03T18:15:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: token-lost
  namespace: release-v0-11-0-inplace
  uid: uid(subscription/token-lost)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: kept
    applicationId: app-token-lost
    status: ACTIVE
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: token-lost-connection
status:
  atProvider:
    apiId: kept
    apiInternalId: 0c3871c1-7e64-44b2-8afb-c078ce577e4b
    applicationId: app-token-lost
    createdAt: "2027-01-03T18:15:24Z"
    creationStamp: "2027-01-03T18:15:24.951958Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: 2bd3f19d-64e8-4655-af80-70c13c528350
    gatewayId: the-gateway
    id: 2bd3f19d-64e8-4655-af80-70c13c528350
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/token-lost-connection)
      uid: uid(secret/token-lost-connection)
    tokenIssuedAt: "2027-01-03T18:15:24Z"
    updatedAt: "2027-01-03T18:15:24.951958Z"
  conditions:
  - lastTransitionTime: "2027-01-03T18:15:25Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-03T18:15:24Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-03T18:15:24Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:15:24Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: token-lost-connection
  deployed: true
  observedGeneration: 2
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-03T18:14:50Z"
  name: gateway
  namespace: release-v0-11-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: a2VwdA==
  subscriptionId: MmJkM2YxOWQtNjRlOC00NjU1LWFmODAtNzBjMTNjNTI4MzUw
  token: S0hIUFJIRTJCUjRFRFczR0M1UFkzNkFLRjZVQzRFTVRXVEZHUFVLU0k0TVpMUk9WWE1OQg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-03T18:15:24.64460036Z"
  creationTimestamp: "2027-01-03T18:15:23Z"
  name: token-lost-connection
  namespace: release-v0-11-0-inplace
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
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-03T18:15:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/token-lost)
  namespace: release-v0-11-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: token-lost
    uid: uid(subscription/token-lost)
  uid: uid(providerconfigusage/1b78cf13-f070-4920-8be5-b64fe42d03bc)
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
  creationTimestamp: "2027-01-03T18:15:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/lost)
  namespace: release-v0-11-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: lost
    uid: uid(subscriptionplan/lost)
  uid: uid(providerconfigusage/b66e15a4-4383-4463-87b6-ecb821f31731)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: SubscriptionPlan
  name: lost
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-03T18:15:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/kept)
  namespace: release-v0-11-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: kept
    uid: uid(restapi/kept)
  uid: uid(providerconfigusage/f166a1e2-3a0a-457a-b227-083844844e74)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: kept
