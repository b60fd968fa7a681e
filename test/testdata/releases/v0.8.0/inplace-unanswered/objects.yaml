---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-01T09:15:21Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-8-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-01T09:15:22Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:15:22Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-01T09:15:22Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-01T09:15:22Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-01T09:15:22Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-01T09:15:22Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-01T09:15:22Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-8-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-01T09:15:23Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:15:23Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-01T09:15:23Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-01T09:15:23Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-01T09:15:23Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-01T09:15:23Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-01T09:15:22Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:15:22Z"
    crossplane.io/external-name: retired
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"retired","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-8-0-inplace-unanswered/retired"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"retired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-01T09:15:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: retired
  namespace: release-v0-8-0-inplace-unanswered
  uid: uid(restapi/retired)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /retired
    deploymentState: undeployed
    displayName: retired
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
    context: /retired
    createdAt: "2027-01-01T09:15:22Z"
    creationStamp: "2027-01-01T09:15:22.795590Z"
    deployedAt: "2027-01-01T09:15:22Z"
    displayName: retired
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: retired
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-01T09:15:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: the gateway differs from the spec in spec.deploymentState, spec.vhosts.main,
      spec.vhosts.sandbox
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'update failed: cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; an update that only ends the deployment
      has failed too; the provider retries, and the gateway''s log has the cause'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; the gateway may still serve calls, although
      spec.forProvider.deploymentState is undeployed'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  deployed: true
  observedGeneration: 2
  pendingWithdrawal: the gateway may still serve calls, although spec.forProvider.deploymentState
    is undeployed
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-01T09:15:22Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:15:22Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-8-0-inplace-unanswered/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-01T09:15:22Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-8-0-inplace-unanswered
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
    createdAt: "2027-01-01T09:15:22Z"
    creationStamp: "2027-01-01T09:15:22.778547Z"
    deployedAt: "2027-01-01T09:15:22Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-01T09:15:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-01T09:15:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:15:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:15:22Z"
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
    crossplane.io/external-create-pending: "2027-01-01T09:15:23Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:15:23Z"
    crossplane.io/external-name: uid(subscription/moved)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/moved)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"c6ab487c-807a-4f82-b41f-11fa80851ae2","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-01T09:15:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-8-0-inplace-unanswered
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
    apiInternalId: c6ab487c-807a-4f82-b41f-11fa80851ae2
    applicationId: app-moved
    createdAt: "2027-01-01T09:15:23Z"
    creationStamp: "2027-01-01T09:15:23.878222Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/moved)
    gatewayId: the-gateway
    id: uid(subscription/moved)
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    unprotectedApi: true
    updatedAt: "2027-01-01T09:15:23.878222Z"
  conditions:
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: the status should be REVOKED, but the gateway has "ACTIVE"
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'update failed: cannot update Subscription "uid(subscription/moved)"
      at http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: the subscription was updated on the gateway after its token was last
      sent, and may have another token; the token is sent again once the whole spec
      can be applied
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'cannot update Subscription "uid(subscription/moved)" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'cannot update Subscription "uid(subscription/moved)" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked; the gateway may still accept the token, although
      spec.forProvider.status is REVOKED'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  deployed: true
  observedGeneration: 2
  pendingWithdrawal: the gateway may still accept the token, although spec.forProvider.status
    is REVOKED
  unansweredWrite: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-01T09:15:23Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:15:23Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-01T09:15:25Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/leaked: 1fc47c6027b52b705e373c19e870ff82220f44d99ff3aabec910ad635d2ff1ac
    gateway.apiplatform.crossplane.io/moved-at: "2027-01-01T09:15:24Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-01T09:15:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-8-0-inplace-unanswered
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
    creationStamp: "2027-01-01T09:15:25.074743Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: moved-key
    issuedAt: "2027-01-01T09:15:25Z"
    parentId: taken-over
    parentKind: RestApi
    unansweredDeletes:
    - creationStamp: "2027-01-01T09:15:25.074743Z"
      id: moved-key
      time: "2027-01-01T09:15:28Z"
  conditions:
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: the gateway does not accept the value in the connection Secret; see the
      conditions Applied and Synced
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'update failed: cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-01T09:15:28Z"
    message: 'cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; the gateway may still accept a key that
      has leaked'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  deployed: true
  leaks:
  - issuedAt: "2027-01-01T09:15:25Z"
    matched: true
    sha256: 1fc47c6027b52b705e373c19e870ff82220f44d99ff3aabec910ad635d2ff1ac
    state: Reported
  observedGeneration: 1
  pastRotations:
  - once
  pendingWithdrawal: the gateway may still accept a key that has leaked
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-01T09:15:21Z"
  name: gateway
  namespace: release-v0-8-0-inplace-unanswered
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-01T09:15:22Z"
  name: moved
  namespace: release-v0-8-0-inplace-unanswered
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: SEJVSFVWRUtPQ0tNV0FJVE9NRTRXNDVNN1hWN0tORUtUWUxDTkk0RjREQ0JZUzY1U0s2VQ==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-01T09:15:23Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-01T09:15:25Z"
  creationTimestamp: "2027-01-01T09:15:23Z"
  name: moved-key
  namespace: release-v0-8-0-inplace-unanswered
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
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-01T09:15:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-8-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/7b377fe4-28e1-49c4-815a-8f8fc892a731)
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
  creationTimestamp: "2027-01-01T09:15:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-8-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/8dab2a3d-c53a-4475-831f-584ff3020c4d)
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
  creationTimestamp: "2027-01-01T09:15:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-8-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/bf3f2bbe-ca4b-4a44-952d-ef9e37bd3b86)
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
  creationTimestamp: "2027-01-01T09:15:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/retired)
  namespace: release-v0-8-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: retired
    uid: uid(restapi/retired)
  uid: uid(providerconfigusage/c047e858-dbbd-4032-9fd2-fd0fb3b47fac)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: retired
