# The user has suspended an ApiKey just after its creation. The provider was ended after it had deleted
# the key, and before it posted the placeholder.
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T19:59:31Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-7-0-by-hand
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
kind: ClusterProviderConfig
metadata:
  creationTimestamp: "2026-12-31T19:59:32Z"
  finalizers:
  - in-use.crossplane.io
  generation: 1
  labels:
    test-namespace: release-v0-7-0-by-hand
  name: release-v0-7-0-by-hand
  uid: uid(clusterproviderconfig/release-v0-7-0-by-hand)
spec:
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
        namespace: release-v0-7-0-by-hand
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
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T19:59:33Z"
    crossplane.io/external-create-succeeded: "2026-12-31T19:59:33Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-7-0-by-hand/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T19:59:33Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-7-0-by-hand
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
  namespace: release-v0-7-0-by-hand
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
    name: release-v0-7-0-by-hand
  suspended: true
  writeConnectionSecretToRef:
    name: early-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T19:59:54.300000Z"
    deletedEarly:
    - createdAt: "2026-12-31T19:59:54Z"
      id: early-key
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: early-key
    issuedAt: "2026-12-31T19:59:54Z"
    parentId: taken-over
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T19:59:54Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T19:59:54Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T19:59:54Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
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
  namespace: release-v0-7-0-by-hand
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
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T19:59:31Z"
  name: gateway
  namespace: release-v0-7-0-by-hand
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T19:59:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: release-v0-7-0-by-hand
    crossplane.io/provider-config-kind: ClusterProviderConfig
  name: uid(apikey/early-key)
  namespace: release-v0-7-0-by-hand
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
  name: release-v0-7-0-by-hand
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
  namespace: release-v0-7-0-by-hand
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
