---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-02T23:07:12Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-10-0-inplace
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
  - lastTransitionTime: "2027-01-02T23:07:14Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T23:07:14Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T23:07:14Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T23:07:14Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T23:07:15Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-02T23:07:14Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 60
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-02T23:07:41Z"
    crossplane.io/external-create-succeeded: "2027-01-02T23:07:41Z"
    crossplane.io/external-name: partly-public
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partly-public","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-10-0-inplace/partly-public"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"partly-public","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T23:07:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: partly-public
  namespace: release-v0-10-0-inplace
  uid: uid(restapi/partly-public)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /partly-public
    displayName: partly-public
    operations:
    - method: GET
      path: /
      policies:
      - name: subscription-validation
    - method: GET
      path: /health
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
    context: /partly-public
    createdAt: "2027-01-02T23:07:41Z"
    creationStamp: "2027-01-02T23:07:41.365870Z"
    deployedAt: "2027-01-02T23:07:41Z"
    displayName: partly-public
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: partly-public
    origin: Created
    publicOperations:
    - GET /health
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-02T23:07:41Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T23:07:41Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T23:07:41Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T23:07:41Z"
    message: 'the policy subscription-validation has no version, so an upgrade of
      the gateway can switch to a version that enforces no limits of plans; set version:
      v1'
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
    crossplane.io/external-create-failed: "2027-01-02T23:07:41Z"
    crossplane.io/external-create-pending: "2027-01-02T23:07:41Z"
    crossplane.io/external-create-succeeded: "2027-01-02T23:07:41Z"
    crossplane.io/external-name: uid(subscription/revoked-beside-public)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/revoked-beside-public)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"05a40941-c253-42fb-bac0-55048e5c4e8d","fields":{"apiId":"partly-public","applicationId":"app-revoked-beside-public"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-beside-public)","key":"token","resourceVersion":"version(secret/revoked-beside-public)"}'
  creationTimestamp: "2027-01-02T23:07:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked-beside-public
  namespace: release-v0-10-0-inplace
  uid: uid(subscription/revoked-beside-public)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: partly-public
    applicationId: app-revoked-beside-public
    status: REVOKED
    subscriptionTokenSecretRef:
      name: revoked-beside-public
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  atProvider:
    apiId: partly-public
    apiInternalId: 05a40941-c253-42fb-bac0-55048e5c4e8d
    applicationId: app-revoked-beside-public
    createdAt: "2027-01-02T23:07:41Z"
    creationStamp: "2027-01-02T23:07:41.589152Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/revoked-beside-public)
    gatewayId: the-gateway
    id: uid(subscription/revoked-beside-public)
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-beside-public)
      uid: uid(secret/revoked-beside-public)
    updatedAt: "2027-01-02T23:07:41.741320Z"
  conditions:
  - lastTransitionTime: "2027-01-02T23:07:41Z"
    message: 'the subscription is REVOKED, but these operations of API "partly-public"
      need no subscription: GET /health'
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-02T23:07:41Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T23:07:41Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T23:07:41Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  deployed: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T23:07:10Z"
  name: gateway
  namespace: release-v0-10-0-inplace
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZXNpZGUtcHVibGlj
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T23:07:41Z"
  name: revoked-beside-public
  namespace: release-v0-10-0-inplace
  uid: uid(secret/revoked-beside-public)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T23:07:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-beside-public)
  namespace: release-v0-10-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-beside-public
    uid: uid(subscription/revoked-beside-public)
  uid: uid(providerconfigusage/a63cb9f4-20bc-4baa-a2c6-1ca8e208a44e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked-beside-public
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T23:07:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/partly-public)
  namespace: release-v0-10-0-inplace
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: partly-public
    uid: uid(restapi/partly-public)
  uid: uid(providerconfigusage/ec74f786-8341-44bc-b30f-48dad20fed62)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: partly-public
