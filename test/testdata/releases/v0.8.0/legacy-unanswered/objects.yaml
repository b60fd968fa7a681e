---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-01T09:16:04Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-8-0-legacy-unanswered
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
  - lastTransitionTime: "2027-01-01T09:16:05Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:16:05Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-01T09:16:05Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-01T09:16:05Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-01T09:16:06Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-01T09:16:05Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-01T09:16:06Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-8-0-legacy-unanswered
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
  - lastTransitionTime: "2027-01-01T09:16:07Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:16:07Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-01T09:16:07Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-01T09:16:07Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-01T09:16:07Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-01T09:16:07Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-01T09:16:06Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:16:06Z"
    crossplane.io/external-name: retired
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"retired","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-8-0-legacy-unanswered/retired"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"retired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-01T09:16:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: retired
  namespace: release-v0-8-0-legacy-unanswered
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
    createdAt: "2027-01-01T09:16:06Z"
    creationStamp: "2027-01-01T09:16:06.313859Z"
    deployedAt: "2027-01-01T09:16:06Z"
    displayName: retired
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: retired
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-01T09:16:06Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: the gateway differs from the spec in spec.deploymentState, spec.vhosts.main,
      spec.vhosts.sandbox
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'update failed: cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; an update that only ends the deployment
      has failed too; the provider retries, and the gateway''s log has the cause'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-01T09:16:11Z"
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
    crossplane.io/external-create-pending: "2027-01-01T09:16:06Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:16:06Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-8-0-legacy-unanswered/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-01T09:16:05Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-8-0-legacy-unanswered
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
    createdAt: "2027-01-01T09:16:06Z"
    creationStamp: "2027-01-01T09:16:06.301624Z"
    deployedAt: "2027-01-01T09:16:06Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-01T09:16:06Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-01T09:16:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:16:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:16:06Z"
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
    crossplane.io/external-create-pending: "2027-01-01T09:16:07Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:16:07Z"
    crossplane.io/external-name: e2e898e7-f12f-4015-983d-f11e098e2680
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"e2e898e7-f12f-4015-983d-f11e098e2680","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"b1360fd7-57b9-4077-be66-da23c682585d","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-01T09:16:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-8-0-legacy-unanswered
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
    apiInternalId: b1360fd7-57b9-4077-be66-da23c682585d
    applicationId: app-moved
    createdAt: "2027-01-01T09:16:07Z"
    creationStamp: "2027-01-01T09:16:07.295960Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: e2e898e7-f12f-4015-983d-f11e098e2680
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    unprotectedApi: true
    updatedAt: "2027-01-01T09:16:11.462082Z"
  conditions:
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'update failed: cannot update Subscription "e2e898e7-f12f-4015-983d-f11e098e2680"
      at http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'cannot update Subscription "e2e898e7-f12f-4015-983d-f11e098e2680" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'cannot update Subscription "e2e898e7-f12f-4015-983d-f11e098e2680" at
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
    crossplane.io/external-create-pending: "2027-01-01T09:16:07Z"
    crossplane.io/external-create-succeeded: "2027-01-01T09:16:07Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-01T09:16:08Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/leaked: afa756ac9cfe702d4e4b5adc510db31457be45d28d7839e5e74ec89627d3249e
    gateway.apiplatform.crossplane.io/moved-at: "2027-01-01T09:16:07Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-01T09:16:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-8-0-legacy-unanswered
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
    creationStamp: "2027-01-01T09:16:08.170235Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: moved-key
    issuedAt: "2027-01-01T09:16:08Z"
    parentId: taken-over
    parentKind: RestApi
    unansweredDeletes:
    - creationStamp: "2027-01-01T09:16:08.170235Z"
      id: moved-key
      time: "2027-01-01T09:16:11Z"
  conditions:
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: the gateway does not accept the value in the connection Secret; see the
      conditions Applied and Synced
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'update failed: cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-01T09:16:11Z"
    message: 'cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; the gateway may still accept a key that
      has leaked'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  deployed: true
  leaks:
  - issuedAt: "2027-01-01T09:16:08Z"
    matched: true
    sha256: afa756ac9cfe702d4e4b5adc510db31457be45d28d7839e5e74ec89627d3249e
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
  creationTimestamp: "2027-01-01T09:16:04Z"
  name: gateway
  namespace: release-v0-8-0-legacy-unanswered
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-01T09:16:06Z"
  name: moved
  namespace: release-v0-8-0-legacy-unanswered
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: WkFGSlVYS0dETUNDRzRSS0VTSjVYUU5DWFBPR1FaUkJJUElMQ01NSzZQWEdUV0NINU9QUA==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-01T09:16:06Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-01T09:16:08Z"
  creationTimestamp: "2027-01-01T09:16:06Z"
  name: moved-key
  namespace: release-v0-8-0-legacy-unanswered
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
  creationTimestamp: "2027-01-01T09:16:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-8-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/06e72af2-0b7b-43e3-a71f-ba421f652802)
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
  creationTimestamp: "2027-01-01T09:16:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-8-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/74d4dc37-808c-4410-b99d-796b36ddfc39)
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
  creationTimestamp: "2027-01-01T09:16:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-8-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/c4b03c11-405d-47c5-aa3d-802917f323d2)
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
  creationTimestamp: "2027-01-01T09:16:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/retired)
  namespace: release-v0-8-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: retired
    uid: uid(restapi/retired)
  uid: uid(providerconfigusage/e740d849-a351-45e4-958f-7bbe89ec29db)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: retired
