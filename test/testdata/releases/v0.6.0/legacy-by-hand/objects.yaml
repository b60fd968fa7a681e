# The user has put a new value into the Secret of an ApiKey without rotation. The provider was ended after
# it had tried that value under a second name, and before it deleted either key.
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-31T02:24:48Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-6-0-by-hand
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
  - lastTransitionTime: "2026-12-31T02:24:49Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:24:49Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-31T02:24:49Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-31T02:24:49Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-31T02:24:49Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    lastSeen: "2026-12-31T02:24:49Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-31T02:24:49Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:24:49Z"
    crossplane.io/external-name: api
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"api","endpoint":"http://gateway.example.org:9090/api/management/v1","mark":"the-cluster/release-v0-6-0-by-hand/api"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"api","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-31T02:24:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: api
  namespace: release-v0-6-0-by-hand
  uid: uid(restapi/api)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /api
    displayName: api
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
    context: /api
    createdAt: "2026-12-31T02:24:49Z"
    creationStamp: "2026-12-31T02:24:49.646381Z"
    deployedAt: "2026-12-31T02:24:49Z"
    displayName: api
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: api
    origin: Created
    state: deployed
    subscriptionValidation: Missing
    updatedAt: "2026-12-31T02:24:49Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-31T02:24:49Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:24:49Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:24:49Z"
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
    crossplane.io/external-create-pending: "2026-12-31T02:24:49Z"
    crossplane.io/external-create-succeeded: "2026-12-31T02:24:50Z"
    crossplane.io/external-name: tried-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"tried-key","endpoint":"http://gateway.example.org:9090/api/management/v1","fields":{"issuedAt":"2026-12-31T02:24:49Z","issuer":"","parent":"RestApi/api"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"tried-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/api"}'
  creationTimestamp: "2026-12-31T02:24:49Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: tried-key
  namespace: release-v0-6-0-by-hand
  uid: uid(apikey/tried-key)
spec:
  forProvider:
    apiKeySecretRef:
      name: value
    parent:
      idRef:
        name: api
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: tried-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-31T02:24:50.041452Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: tried-key
    issuedAt: "2026-12-31T02:24:49Z"
    parentId: api
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-31T02:24:50Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T02:24:50Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-31T02:24:50Z"
    message: RestApi "api" does not ask callers for a key; add the policy api-key-auth
      to its spec
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  observedGeneration: 1
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:24:45Z"
  name: gateway
  namespace: release-v0-6-0-by-hand
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiKey: dGhlLW9sZC12YWx1ZS1vZi1hLWtleS10aGF0LWl0cy1vd25lci1oYXMtY2hvc2Vu
  name: dHJpZWQta2V5
  parentId: YXBp
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-31T02:24:49Z"
  creationTimestamp: "2026-12-31T02:24:50Z"
  name: tried-key
  namespace: release-v0-6-0-by-hand
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: tried-key
    uid: uid(apikey/tried-key)
  uid: uid(secret/tried-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: dGhlLW5ldy12YWx1ZS1vZi1hLWtleS10aGF0LWl0cy1vd25lci1oYXMtY2hvc2Vu
kind: Secret
metadata:
  creationTimestamp: "2026-12-31T02:24:49Z"
  name: value
  namespace: release-v0-6-0-by-hand
  uid: uid(secret/value)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-31T02:24:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/api)
  namespace: release-v0-6-0-by-hand
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: api
    uid: uid(restapi/api)
  uid: uid(providerconfigusage/0ce101be-3def-4e5e-9551-6ded59fe6f99)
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
  creationTimestamp: "2026-12-31T02:24:49Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/tried-key)
  namespace: release-v0-6-0-by-hand
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: tried-key
    uid: uid(apikey/tried-key)
  uid: uid(providerconfigusage/2fd36001-fe14-40f9-9f79-5b7d34dd8642)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: tried-key
