---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-03T18:16:53Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-11-0-legacy-unanswered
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
  gateway:
    eventPollInterval: 100ms
    generation: Auto
  timeout: 2s
status:
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:54Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:54Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-03T18:16:54Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-03T18:16:54Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-03T18:16:55Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-03T18:16:54Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 5
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-03T18:16:55Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-11-0-legacy-unanswered
  uid: uid(providerconfig/moved)
spec:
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
  - lastTransitionTime: "2027-01-03T18:16:55Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:55Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-03T18:16:55Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-03T18:16:55Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-03T18:16:56Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-03T18:16:55Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-03T18:16:54Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:55Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-11-0-legacy-unanswered/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-03T18:16:54Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-11-0-legacy-unanswered
  uid: uid(restapi/taken-over)
spec:
  adoptionPolicy: Never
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
    createdAt: "2027-01-03T18:16:55Z"
    creationStamp: "2027-01-03T18:16:55.111277Z"
    deployedAt: "2027-01-03T18:16:55Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-03T18:16:55Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:55Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:55Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:16:55Z"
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
    crossplane.io/external-create-pending: "2027-01-03T18:16:56Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:56Z"
    crossplane.io/external-name: 8f4bdcb4-e1de-4a7a-bb94-49a917c0c8bb
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"8f4bdcb4-e1de-4a7a-bb94-49a917c0c8bb","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"71dca180-6a45-489b-9902-7ea8ba462434","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true,"formerIds":["1f70ab03-33e2-4d65-9daa-a999b4fa7c4e"]}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-03T18:16:55Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-11-0-legacy-unanswered
  uid: uid(subscription/moved)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: taken-over
    applicationId: app-moved
    status: REVOKED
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
    apiInternalId: 71dca180-6a45-489b-9902-7ea8ba462434
    applicationId: app-moved
    createdAt: "2027-01-03T18:16:56Z"
    creationStamp: "2027-01-03T18:16:56.229006Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 8f4bdcb4-e1de-4a7a-bb94-49a917c0c8bb
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    unprotectedApi: true
    updatedAt: "2027-01-03T18:17:00.767260Z"
  conditions:
  - lastTransitionTime: "2027-01-03T18:17:00Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:17:01Z"
    message: 'update failed: cannot update Subscription "8f4bdcb4-e1de-4a7a-bb94-49a917c0c8bb"
      at http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:17:00Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-03T18:17:01Z"
    message: 'cannot update Subscription "8f4bdcb4-e1de-4a7a-bb94-49a917c0c8bb" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked; if this lasts, read the gateway''s log'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-03T18:17:01Z"
    message: 'cannot update Subscription "8f4bdcb4-e1de-4a7a-bb94-49a917c0c8bb" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked; if this lasts, read the gateway''s log; the
      gateway may still accept the token, although spec.forProvider.status is REVOKED'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  deployed: true
  formerIds:
  - 1f70ab03-33e2-4d65-9daa-a999b4fa7c4e
  observedGeneration: 2
  pendingWithdrawal: the gateway may still accept the token, although spec.forProvider.status
    is REVOKED
  tokenFilledIn: true
  unansweredWrite: true
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-03T18:16:53Z"
  name: gateway
  namespace: release-v0-11-0-legacy-unanswered
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-03T18:16:55Z"
  name: moved
  namespace: release-v0-11-0-legacy-unanswered
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-03T18:16:55Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-11-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/378c4fd8-aa25-46fc-8ddd-0d8e9944ed5f)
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
  creationTimestamp: "2027-01-03T18:16:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-11-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/81756e90-c188-44dd-9a39-ff2a067554fc)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: taken-over
