---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-02T03:35:39Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-9-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-02T03:35:40Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:40Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:40Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:40Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:40Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-02T03:35:40Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 5
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-02T03:35:40Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-9-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-02T03:35:41Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:41Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-02T03:35:41Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-02T03:35:41Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-02T03:35:41Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-02T03:35:41Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-name: missing
  creationTimestamp: "2027-01-02T03:35:45Z"
  generation: 1
  name: names-no-api
  namespace: release-v0-9-0-inplace-unanswered
  uid: uid(restapi/names-no-api)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /names-no-api
    deploymentState: undeployed
    displayName: names-no-api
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
  accessCheck:
    digest: 9e46ee4a07076a01
    ended: true
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: 'observe failed: external resource does not exist'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name
    observedGeneration: 1
    reason: ApiMissing
    status: "True"
    type: Reconciling
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-02T03:35:40Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:40Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-9-0-inplace-unanswered/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-02T03:35:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-9-0-inplace-unanswered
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
    createdAt: "2027-01-02T03:35:40Z"
    creationStamp: "2027-01-02T03:35:40.786038Z"
    deployedAt: "2027-01-02T03:35:40Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-02T03:35:40Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:40Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:40Z"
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
    crossplane.io/external-create-pending: "2027-01-02T03:35:41Z"
    crossplane.io/external-create-succeeded: "2027-01-02T03:35:41Z"
    crossplane.io/external-name: uid(subscription/moved)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/moved)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"7cd83452-f8c0-4e4d-a615-1de66f91697d","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-02T03:35:40Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-9-0-inplace-unanswered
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
    apiInternalId: 7cd83452-f8c0-4e4d-a615-1de66f91697d
    applicationId: app-moved
    createdAt: "2027-01-02T03:35:41Z"
    creationStamp: "2027-01-02T03:35:41.310142Z"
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
    updatedAt: "2027-01-02T03:35:41.310142Z"
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the status should be REVOKED, but the gateway has "ACTIVE"
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: 'update failed: cannot update Subscription "uid(subscription/moved)"
      at http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the subscription was updated on the gateway after its token was last
      sent, and may have another token; the token is sent again once the whole spec
      can be applied
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: 'cannot update Subscription "uid(subscription/moved)" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:45Z"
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
  tokenFilledIn: true
  unansweredWrite: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: missing
  creationTimestamp: "2027-01-02T03:35:45Z"
  generation: 1
  name: names-no-subscription
  namespace: release-v0-9-0-inplace-unanswered
  uid: uid(subscription/names-no-subscription)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: taken-over
    applicationId: app-names-no-subscription
    status: REVOKED
  managementPolicies:
  - Observe
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
status:
  accessCheck:
    digest: 9e46ee4a07076a01
    ended: true
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: API "taken-over" has no unowned subscription "missing" that matches spec.forProvider;
      correct the annotation crossplane.io/external-name, or set apiId and applicationId
      to the subscription's values; externalRefId, billingCustomerId and billingSubscriptionId
      must match too, if set
    observedGeneration: 1
    reason: ImmutableField
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: API "taken-over" has no unowned subscription "missing" that matches spec.forProvider;
      correct the annotation crossplane.io/external-name, or set apiId and applicationId
      to the subscription's values; externalRefId, billingCustomerId and billingSubscriptionId
      must match too, if set
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: 'observe failed: API "taken-over" has no unowned subscription "missing"
      that matches spec.forProvider; correct the annotation crossplane.io/external-name,
      or set apiId and applicationId to the subscription''s values; externalRefId,
      billingCustomerId and billingSubscriptionId must match too, if set'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: API "taken-over" has no unowned subscription "missing" that matches spec.forProvider;
      correct the annotation crossplane.io/external-name, or set apiId and applicationId
      to the subscription's values; externalRefId, billingCustomerId and billingSubscriptionId
      must match too, if set
    observedGeneration: 1
    reason: ImmutableField
    status: "True"
    type: Reconciling
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-name: missing
  creationTimestamp: "2027-01-02T03:35:45Z"
  generation: 1
  name: names-no-key
  namespace: release-v0-9-0-inplace-unanswered
  uid: uid(apikey/names-no-key)
spec:
  forProvider:
    parent:
      id: taken-over
      kind: RestApi
  managementPolicies:
  - Observe
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  suspended: true
  writeConnectionSecretToRef:
    name: names-no-key
status:
  accessCheck:
    digest: 22b6fe8efeb25692
    ended: true
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the gateway has no key "missing" of RestApi "taken-over", or another
      resource owns it; if the key was deleted to end access for good, remove this
      ApiKey, and otherwise check the spec and the annotation crossplane.io/external-name,
      or add Create to spec.managementPolicies
    observedGeneration: 1
    reason: KeyMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the gateway has no key "missing" of RestApi "taken-over", or another
      resource owns it; if the key was deleted to end access for good, remove this
      ApiKey, and otherwise check the spec and the annotation crossplane.io/external-name,
      or add Create to spec.managementPolicies
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: 'observe failed: external resource does not exist'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-02T03:35:45Z"
    message: the gateway has no key "missing" of RestApi "taken-over", or another
      resource owns it; if the key was deleted to end access for good, remove this
      ApiKey, and otherwise check the spec and the annotation crossplane.io/external-name,
      or add Create to spec.managementPolicies
    observedGeneration: 1
    reason: KeyMissing
    status: "True"
    type: Reconciling
  observedGeneration: 1
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:39Z"
  name: gateway
  namespace: release-v0-9-0-inplace-unanswered
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-02T03:35:40Z"
  name: moved
  namespace: release-v0-9-0-inplace-unanswered
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:45Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/names-no-subscription)
  namespace: release-v0-9-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: names-no-subscription
    uid: uid(subscription/names-no-subscription)
  uid: uid(providerconfigusage/618d6873-5fc7-4606-b513-643a5cc642a5)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: names-no-subscription
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:40Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-9-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/7e60a80d-ce2d-4066-99fa-22696d623534)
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
  creationTimestamp: "2027-01-02T03:35:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-9-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/ac0ec052-736c-473f-be5f-aa1932c09acf)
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
  creationTimestamp: "2027-01-02T03:35:45Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/names-no-key)
  namespace: release-v0-9-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: names-no-key
    uid: uid(apikey/names-no-key)
  uid: uid(providerconfigusage/c8c8d56c-5680-43b8-8c71-99746cd9e439)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: names-no-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-02T03:35:45Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/names-no-api)
  namespace: release-v0-9-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: names-no-api
    uid: uid(restapi/names-no-api)
  uid: uid(providerconfigusage/cdb6db06-c128-4635-8477-941a6fb25d78)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: names-no-api
