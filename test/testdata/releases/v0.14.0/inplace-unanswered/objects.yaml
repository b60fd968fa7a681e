---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T06:57:48Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-14-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-06T06:57:50Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:50Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T06:57:50Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T06:57:50Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T06:57:50Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-06T06:57:50Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 5
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-06T06:57:51Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-14-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-06T06:57:52Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:52Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T06:57:52Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T06:57:52Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T06:57:52Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-06T06:57:52Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-name: missing
  creationTimestamp: "2027-01-06T06:57:56Z"
  generation: 1
  name: names-no-api
  namespace: release-v0-14-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name. If another resource
      owns it, replace each reference to the observe-only RestApi by the API's handle
      in a Subscription's apiId or an ApiKey's parent.id, and then delete that RestApi
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name. If another resource
      owns it, replace each reference to the observe-only RestApi by the API's handle
      in a Subscription's apiId or an ApiKey's parent.id, and then delete that RestApi
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: 'observe failed: external resource does not exist'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name. If another resource
      owns it, replace each reference to the observe-only RestApi by the API's handle
      in a Subscription's apiId or an ApiKey's parent.id, and then delete that RestApi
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
    crossplane.io/external-create-pending: "2027-01-06T06:57:50Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:57:50Z"
    crossplane.io/external-name: retired
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"retired","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace-unanswered/retired"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"retired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T06:57:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: retired
  namespace: release-v0-14-0-inplace-unanswered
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
    createdAt: "2027-01-06T06:57:50Z"
    creationStamp: "2027-01-06T06:57:50.726435Z"
    deployedAt: "2027-01-06T06:57:50Z"
    displayName: retired
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: retired
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T06:57:50Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: the gateway differs from the spec in spec.deploymentState, spec.vhosts.main,
      spec.vhosts.sandbox
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: 'update failed: cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; an update that only ends the deployment
      has failed too; the provider retries, and the gateway''s log has the cause'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: 'cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; if this lasts, check that the gateway runs,
      and that the provider can reach the provider config''s spec.endpoint'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: 'cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; if this lasts, check that the gateway runs,
      and that the provider can reach the provider config''s spec.endpoint; the gateway
      may still serve calls, although spec.forProvider.deploymentState is undeployed'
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
    crossplane.io/external-create-pending: "2027-01-06T06:57:50Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:57:50Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace-unanswered/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T06:57:50Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-14-0-inplace-unanswered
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
    createdAt: "2027-01-06T06:57:50Z"
    creationStamp: "2027-01-06T06:57:50.678295Z"
    deployedAt: "2027-01-06T06:57:50Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: taken-over
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T06:57:50Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T06:57:50Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:50Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:57:50Z"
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
    crossplane.io/external-create-pending: "2027-01-06T06:57:52Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:57:52Z"
    crossplane.io/external-name: uid(subscription/moved)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/moved)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"7bb4daf6-8971-49cf-8f75-76cae1b42afc","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-06T06:57:51Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-14-0-inplace-unanswered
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
status:
  atProvider:
    apiId: taken-over
    apiInternalId: 7bb4daf6-8971-49cf-8f75-76cae1b42afc
    applicationId: app-moved
    createdAt: "2027-01-06T06:57:52Z"
    creationStamp: "2027-01-06T06:57:52.491207Z"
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
    updatedAt: "2027-01-06T06:57:52.491207Z"
  conditions:
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: the status should be REVOKED, but the gateway has "ACTIVE"
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: 'update failed: cannot update Subscription "uid(subscription/moved)"
      at http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: the subscription was updated on the gateway after its token was last
      sent, and may have another token; the token is sent again once the whole spec
      can be applied
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: 'cannot update Subscription "uid(subscription/moved)" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked; if this lasts, read the gateway''s log'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T06:57:57Z"
    message: 'cannot update Subscription "uid(subscription/moved)" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked; if this lasts, read the gateway''s log; the
      gateway may still accept the token, although spec.forProvider.status is REVOKED'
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
  creationTimestamp: "2027-01-06T06:57:56Z"
  generation: 1
  name: names-no-subscription
  namespace: release-v0-14-0-inplace-unanswered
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
status:
  accessCheck:
    digest: 9e46ee4a07076a01
    ended: true
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-06T06:57:56Z"
    message: 'subscription "missing" is missing: API "taken-over" has no unowned subscription
      with that ID that matches spec.forProvider; if it was deleted at the gateway,
      delete this Subscription; if you have renamed a Subscription and kept its API,
      application and IDs, delete the old one, which hands the subscription over;
      otherwise correct the annotation crossplane.io/external-name, or set apiId and
      applicationId to the subscription''s values; externalRefId, billingCustomerId
      and billingSubscriptionId must match too, if set. To get a new subscription
      with other values, remove the annotation crossplane.io/external-name'
    observedGeneration: 1
    reason: ImmutableField
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T06:57:56Z"
    message: 'subscription "missing" is missing: API "taken-over" has no unowned subscription
      with that ID that matches spec.forProvider; if it was deleted at the gateway,
      delete this Subscription; if you have renamed a Subscription and kept its API,
      application and IDs, delete the old one, which hands the subscription over;
      otherwise correct the annotation crossplane.io/external-name, or set apiId and
      applicationId to the subscription''s values; externalRefId, billingCustomerId
      and billingSubscriptionId must match too, if set. To get a new subscription
      with other values, remove the annotation crossplane.io/external-name'
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:56Z"
    message: 'observe failed: subscription "missing" is missing: API "taken-over"
      has no unowned subscription with that ID that matches spec.forProvider; if it
      was deleted at the gateway, delete this Subscription; if you have renamed a
      Subscription and kept its API, application and IDs, delete the old one, which
      hands the subscription over; otherwise correct the annotation crossplane.io/external-name,
      or set apiId and applicationId to the subscription''s values; externalRefId,
      billingCustomerId and billingSubscriptionId must match too, if set. To get a
      new subscription with other values, remove the annotation crossplane.io/external-name'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:57:56Z"
    message: 'subscription "missing" is missing: API "taken-over" has no unowned subscription
      with that ID that matches spec.forProvider; if it was deleted at the gateway,
      delete this Subscription; if you have renamed a Subscription and kept its API,
      application and IDs, delete the old one, which hands the subscription over;
      otherwise correct the annotation crossplane.io/external-name, or set apiId and
      applicationId to the subscription''s values; externalRefId, billingCustomerId
      and billingSubscriptionId must match too, if set. To get a new subscription
      with other values, remove the annotation crossplane.io/external-name'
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
    crossplane.io/external-create-pending: "2027-01-06T06:57:52Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:57:52Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T06:57:53Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/leaked: eb938696da54c098a401683fa993a2a98e42e0787c47ac2288b68a3858b71d54
    gateway.apiplatform.crossplane.io/moved-at: "2027-01-06T06:57:52Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T06:57:51Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-14-0-inplace-unanswered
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
    creationStamp: "2027-01-06T06:57:53.299122Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: moved-key
    issuedAt: "2027-01-06T06:57:53Z"
    parentId: taken-over
    parentKind: RestApi
    unansweredDeletes:
    - creationStamp: "2027-01-06T06:57:53.299122Z"
      id: moved-key
      time: "2027-01-06T06:57:58Z"
  conditions:
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: the gateway does not accept the value in the connection Secret; see the
      conditions Applied and Synced
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: 'update failed: cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: 'cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; if this lasts, check that the gateway runs,
      and that the provider can reach the provider config''s spec.endpoint'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T06:57:58Z"
    message: 'cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; if this lasts, check that the gateway runs,
      and that the provider can reach the provider config''s spec.endpoint; the gateway
      may still accept a key that has leaked'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  connectionSecretName: moved-key
  deployed: true
  leaks:
  - issuedAt: "2027-01-06T06:57:53Z"
    matched: true
    sha256: eb938696da54c098a401683fa993a2a98e42e0787c47ac2288b68a3858b71d54
    state: Reported
  observedGeneration: 1
  pastRotations:
  - once
  pendingWithdrawal: the gateway may still accept a key that has leaked
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-name: missing
  creationTimestamp: "2027-01-06T06:57:56Z"
  generation: 1
  name: names-no-key
  namespace: release-v0-14-0-inplace-unanswered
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
  - lastTransitionTime: "2027-01-06T06:57:56Z"
    message: the gateway has no key "missing" of RestApi "taken-over", or another
      resource owns it; if the key was deleted to end access for good, remove this
      ApiKey, and otherwise check the spec and the annotation crossplane.io/external-name,
      or add Create to spec.managementPolicies
    observedGeneration: 1
    reason: KeyMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T06:57:56Z"
    message: the gateway has no key "missing" of RestApi "taken-over", or another
      resource owns it; if the key was deleted to end access for good, remove this
      ApiKey, and otherwise check the spec and the annotation crossplane.io/external-name,
      or add Create to spec.managementPolicies
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:57:56Z"
    message: 'observe failed: external resource does not exist'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:57:56Z"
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
  creationTimestamp: "2027-01-06T06:57:48Z"
  name: gateway
  namespace: release-v0-14-0-inplace-unanswered
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T06:57:51Z"
  name: moved
  namespace: release-v0-14-0-inplace-unanswered
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: RVgyQjVDRFJTM1hLS0VJQ0dETklCWTNMSEtWWEQySVFQWkdVSkdYS0JENVdDWFVJV0lPUg==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T06:57:51Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T06:57:53Z"
  creationTimestamp: "2027-01-06T06:57:51Z"
  name: moved-key
  namespace: release-v0-14-0-inplace-unanswered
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
  creationTimestamp: "2027-01-06T06:57:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/names-no-api)
  namespace: release-v0-14-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: names-no-api
    uid: uid(restapi/names-no-api)
  uid: uid(providerconfigusage/0969033d-b0b8-4fd6-a7d0-96008fe0c8fa)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: names-no-api
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T06:57:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/names-no-subscription)
  namespace: release-v0-14-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: names-no-subscription
    uid: uid(subscription/names-no-subscription)
  uid: uid(providerconfigusage/29e5e417-da3a-4443-b107-6ecd4c18e60f)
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
  creationTimestamp: "2027-01-06T06:57:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-14-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/4daf8f7b-310c-43f0-a6a4-4edba6bbc3f7)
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
  creationTimestamp: "2027-01-06T06:57:56Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/names-no-key)
  namespace: release-v0-14-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: names-no-key
    uid: uid(apikey/names-no-key)
  uid: uid(providerconfigusage/5bc6b7a4-5454-455f-b2f9-9f69964adcaa)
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
  creationTimestamp: "2027-01-06T06:57:51Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-14-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/801e5524-7e79-4d5c-98be-a1b21557f315)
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
  creationTimestamp: "2027-01-06T06:57:51Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-14-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/e199e4bf-165a-4076-b888-218b2af5dd4f)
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
  creationTimestamp: "2027-01-06T06:57:50Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/retired)
  namespace: release-v0-14-0-inplace-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: retired
    uid: uid(restapi/retired)
  uid: uid(providerconfigusage/ec8fc897-01d1-4320-a8ef-5cc948672b29)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: retired
