---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-03T18:16:05Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-11-0-legacy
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
  - lastTransitionTime: "2027-01-03T18:16:06Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:06Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-03T18:16:06Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-03T18:16:06Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-03T18:16:07Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-03T18:16:06Z"
  observedGeneration: 3
  unownedSubscriptions: 0
  users: 53
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-03T18:16:23Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-11-0-legacy
  uid: uid(providerconfig/moved)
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
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-03T18:16:24Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-03T18:16:27Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:27Z"
    crossplane.io/external-name: 152bdb84-3059-4f06-8c65-e0d80a574727
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"152bdb84-3059-4f06-8c65-e0d80a574727","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","formerIds":["76473924-e79f-4ce7-8357-cddb2d9f3a81"]}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"Lost","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-03T18:16:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: lost
  namespace: release-v0-11-0-legacy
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
    createdAt: "2027-01-03T18:16:27Z"
    creationStamp: "2027-01-03T18:16:27.726197Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 152bdb84-3059-4f06-8c65-e0d80a574727
    origin: Created
    planName: Lost
    status: ACTIVE
    stopOnQuotaReach: true
    updatedAt: "2027-01-03T18:16:27Z"
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:27Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-03T18:16:27Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:27Z"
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
    crossplane.io/external-create-pending: "2027-01-03T18:16:26Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:26Z"
    crossplane.io/external-name: kept
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"kept","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-11-0-legacy/kept"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"kept","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-03T18:16:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: kept
  namespace: release-v0-11-0-legacy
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
    createdAt: "2027-01-03T18:16:26Z"
    creationStamp: "2027-01-03T18:16:26.814531Z"
    deployedAt: "2027-01-03T18:16:26Z"
    displayName: kept
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: kept
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-03T18:16:26Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:26Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:26Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:16:26Z"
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
    crossplane.io/external-create-pending: "2027-01-03T18:16:25Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:25Z"
    crossplane.io/external-name: partly-public
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"partly-public","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-11-0-legacy/partly-public"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"partly-public","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-03T18:16:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: partly-public
  namespace: release-v0-11-0-legacy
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
    createdAt: "2027-01-03T18:16:25Z"
    creationStamp: "2027-01-03T18:16:25.574798Z"
    deployedAt: "2027-01-03T18:16:25Z"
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
    updatedAt: "2027-01-03T18:16:25Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:25Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:25Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:16:25Z"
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
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-03T18:16:08Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:08Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-11-0-legacy/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-03T18:16:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-11-0-legacy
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
    createdAt: "2027-01-03T18:16:07Z"
    creationStamp: "2027-01-03T18:16:07.816740Z"
    deployedAt: "2027-01-03T18:16:08Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-03T18:16:08Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:08Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:08Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:16:08Z"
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
    crossplane.io/external-create-pending: "2027-01-03T18:16:24Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:24Z"
    crossplane.io/external-name: cea047ee-ddb7-41f5-911a-2818123c4aae
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"cea047ee-ddb7-41f5-911a-2818123c4aae","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"9b2150bc-7825-4fe4-b5d5-78fd2be6367a","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true,"formerIds":["ca8da706-3b20-4cd1-ad35-8eae7f7fe0c0"]}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-03T18:16:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved
  namespace: release-v0-11-0-legacy
  uid: uid(subscription/moved)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: taken-over
    applicationId: app-moved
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
    apiInternalId: 9b2150bc-7825-4fe4-b5d5-78fd2be6367a
    applicationId: app-moved
    createdAt: "2027-01-03T18:16:24Z"
    creationStamp: "2027-01-03T18:16:24.972580Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: cea047ee-ddb7-41f5-911a-2818123c4aae
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    updatedAt: "2027-01-03T18:16:24.972580Z"
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-03T18:16:24Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  formerIds:
  - ca8da706-3b20-4cd1-ad35-8eae7f7fe0c0
  observedGeneration: 1
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-failed: "2027-01-03T18:16:25Z"
    crossplane.io/external-create-pending: "2027-01-03T18:16:25Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:25Z"
    crossplane.io/external-name: 10b63fae-c601-4984-9c85-5997ab298cc6
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"10b63fae-c601-4984-9c85-5997ab298cc6","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"71b1213d-3117-4127-862d-49f5a3e62c30","fields":{"apiId":"partly-public","applicationId":"app-revoked-beside-public"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/revoked-beside-public)","key":"token","resourceVersion":"version(secret/revoked-beside-public)"}'
  creationTimestamp: "2027-01-03T18:16:25Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: revoked-beside-public
  namespace: release-v0-11-0-legacy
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
    apiInternalId: 71b1213d-3117-4127-862d-49f5a3e62c30
    applicationId: app-revoked-beside-public
    createdAt: "2027-01-03T18:16:25Z"
    creationStamp: "2027-01-03T18:16:25.829036Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 10b63fae-c601-4984-9c85-5997ab298cc6
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/revoked-beside-public)
      uid: uid(secret/revoked-beside-public)
    updatedAt: "2027-01-03T18:16:26.044334Z"
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:26Z"
    message: 'the subscription is REVOKED, but these operations of API "partly-public"
      need no subscription: GET /health'
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-03T18:16:26Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:26Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-03T18:16:26Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  deployed: true
  observedGeneration: 2
  tokenFilledIn: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-03T18:16:27Z"
    crossplane.io/external-create-succeeded: "2027-01-03T18:16:28Z"
    crossplane.io/external-name: 85191481-1b1a-4d68-bba3-79a1a05ce3ec
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"85191481-1b1a-4d68-bba3-79a1a05ce3ec","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"419402ec-9312-4392-ac9d-a8bb84186f7b","fields":{"apiId":"kept","applicationId":"app-token-lost"},"lateInitialized":["status"],"askedAgain":true,"tokenLostAt":"2027-01-03T18:16:27Z","formerIds":["f3ff87ac-54e7-43bf-a2db-dffe97438f3c"]}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/token-lost-connection)","key":"token","resourceVersion":"2102"}'
  creationTimestamp: "2027-01-03T18:16:26Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: token-lost
  namespace: release-v0-11-0-legacy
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
    apiInternalId: 419402ec-9312-4392-ac9d-a8bb84186f7b
    applicationId: app-token-lost
    createdAt: "2027-01-03T18:16:28Z"
    creationStamp: "2027-01-03T18:16:28.138188Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 85191481-1b1a-4d68-bba3-79a1a05ce3ec
    origin: Imported
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/token-lost-connection)
      uid: uid(secret/token-lost-connection)
    tokenIssuedAt: "2027-01-03T18:16:27Z"
    updatedAt: "2027-01-03T18:16:28.138188Z"
  conditions:
  - lastTransitionTime: "2027-01-03T18:16:28Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-03T18:16:27Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-03T18:16:27Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T18:16:27Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: token-lost-connection
  deployed: true
  formerIds:
  - f3ff87ac-54e7-43bf-a2db-dffe97438f3c
  observedGeneration: 2
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-03T18:16:05Z"
  name: gateway
  namespace: release-v0-11-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-03T18:16:23Z"
  name: moved
  namespace: release-v0-11-0-legacy
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtcmV2b2tlZC1iZXNpZGUtcHVibGlj
kind: Secret
metadata:
  creationTimestamp: "2027-01-03T18:16:25Z"
  name: revoked-beside-public
  namespace: release-v0-11-0-legacy
  uid: uid(secret/revoked-beside-public)
type: Opaque
---
apiVersion: v1
data:
  apiId: a2VwdA==
  subscriptionId: ODUxOTE0ODEtMWIxYS00ZDY4LWJiYTMtNzlhMWEwNWNlM2Vj
  token: MktMUFc0VUpYV1BXV1VPR0RLTFlCM0czQkJKUkFRSTdVU1ZUVVNDQVFCSFlGRTNNRzVaRA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-03T18:16:27.835822761Z"
  creationTimestamp: "2027-01-03T18:16:27Z"
  name: token-lost-connection
  namespace: release-v0-11-0-legacy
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
  creationTimestamp: "2027-01-03T18:16:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/partly-public)
  namespace: release-v0-11-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: partly-public
    uid: uid(restapi/partly-public)
  uid: uid(providerconfigusage/15d922ed-e37c-4dbe-9cf1-a0b53086b590)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: partly-public
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-03T18:16:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-11-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/34e8405c-f717-4eb4-95d2-a7f3db8452af)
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
  creationTimestamp: "2027-01-03T18:16:27Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/token-lost)
  namespace: release-v0-11-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: token-lost
    uid: uid(subscription/token-lost)
  uid: uid(providerconfigusage/38aa54eb-a2e4-41a7-a595-310602e49ec4)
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
  creationTimestamp: "2027-01-03T18:16:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/kept)
  namespace: release-v0-11-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: kept
    uid: uid(restapi/kept)
  uid: uid(providerconfigusage/559e467f-d5dd-4f4e-b582-3a5929adfbd9)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: kept
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-03T18:16:26Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscriptionplan/lost)
  namespace: release-v0-11-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: SubscriptionPlan
    name: lost
    uid: uid(subscriptionplan/lost)
  uid: uid(providerconfigusage/b4255814-dd70-475a-b1a0-9dc93785f32a)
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
  creationTimestamp: "2027-01-03T18:16:07Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-11-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/be7ae393-8a92-4693-9f91-162c4ddd8b83)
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
  creationTimestamp: "2027-01-03T18:16:25Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/revoked-beside-public)
  namespace: release-v0-11-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: revoked-beside-public
    uid: uid(subscription/revoked-beside-public)
  uid: uid(providerconfigusage/caa26e10-6f07-43dc-be06-1d05728ee35d)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: revoked-beside-public
