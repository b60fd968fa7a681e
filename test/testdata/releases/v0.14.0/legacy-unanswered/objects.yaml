---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T06:59:09Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-14-0-legacy-unanswered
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
  - lastTransitionTime: "2027-01-06T06:59:10Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:10Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T06:59:10Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T06:59:10Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T06:59:11Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-06T06:59:10Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 5
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  annotations:
    apiplatform.crossplane.io/accept-gateway: http://gateway.example.org:9090
  creationTimestamp: "2027-01-06T06:59:11Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-14-0-legacy-unanswered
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
  - lastTransitionTime: "2027-01-06T06:59:12Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:12Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T06:59:12Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T06:59:12Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T06:59:12Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-06T06:59:12Z"
  observedGeneration: 2
  unownedSubscriptions: 0
  users: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-name: missing
  creationTimestamp: "2027-01-06T06:59:16Z"
  generation: 1
  name: names-no-api
  namespace: release-v0-14-0-legacy-unanswered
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
  - lastTransitionTime: "2027-01-06T06:59:16Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name. If another resource
      owns it, replace each reference to the observe-only RestApi by the API's handle
      in a Subscription's apiId or an ApiKey's parent.id, and then delete that RestApi
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T06:59:16Z"
    message: the gateway has no API "missing", or another resource owns it; check
      the spec and the annotation crossplane.io/external-name. If another resource
      owns it, replace each reference to the observe-only RestApi by the API's handle
      in a Subscription's apiId or an ApiKey's parent.id, and then delete that RestApi
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:16Z"
    message: 'observe failed: external resource does not exist'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:59:16Z"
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
    crossplane.io/external-create-pending: "2027-01-06T06:59:10Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:59:11Z"
    crossplane.io/external-name: retired
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"retired","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy-unanswered/retired"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"retired","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T06:59:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: retired
  namespace: release-v0-14-0-legacy-unanswered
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
    createdAt: "2027-01-06T06:59:11Z"
    creationStamp: "2027-01-06T06:59:11.087509Z"
    deployedAt: "2027-01-06T06:59:11Z"
    displayName: retired
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: retired
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T06:59:11Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: the gateway differs from the spec in spec.deploymentState, spec.vhosts.main,
      spec.vhosts.sandbox
    observedGeneration: 2
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: 'update failed: cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; an update that only ends the deployment
      has failed too; the provider retries, and the gateway''s log has the cause'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: 'cannot update RestApi "retired" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; if this lasts, check that the gateway runs,
      and that the provider can reach the provider config''s spec.endpoint'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T06:59:17Z"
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
    crossplane.io/external-create-pending: "2027-01-06T06:59:10Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:59:11Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy-unanswered/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T06:59:10Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-14-0-legacy-unanswered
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
    createdAt: "2027-01-06T06:59:11Z"
    creationStamp: "2027-01-06T06:59:11.130011Z"
    deployedAt: "2027-01-06T06:59:11Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: taken-over
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T06:59:11Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T06:59:11Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:11Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:59:11Z"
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
    crossplane.io/external-create-pending: "2027-01-06T06:59:12Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:59:12Z"
    crossplane.io/external-name: ba145131-a0c9-4cc6-8258-518c506bfab8
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"ba145131-a0c9-4cc6-8258-518c506bfab8","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8cbbb0a1-55c1-4cdd-aba6-bb84b2bd9c2b","fields":{"apiId":"taken-over","applicationId":"app-moved"},"askedAgain":true,"formerIds":["f8f53052-f29d-4a43-a766-a089b58624af"]}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/moved)","key":"token","resourceVersion":"version(secret/moved)"}'
  creationTimestamp: "2027-01-06T06:59:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: moved
  namespace: release-v0-14-0-legacy-unanswered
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
    apiInternalId: 8cbbb0a1-55c1-4cdd-aba6-bb84b2bd9c2b
    applicationId: app-moved
    createdAt: "2027-01-06T06:59:12Z"
    creationStamp: "2027-01-06T06:59:12.619460Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: ba145131-a0c9-4cc6-8258-518c506bfab8
    origin: Created
    status: REVOKED
    token:
      key: token
      resourceVersion: version(secret/moved)
      uid: uid(secret/moved)
    unprotectedApi: true
    updatedAt: "2027-01-06T06:59:16.842133Z"
  conditions:
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: 'update failed: cannot update Subscription "ba145131-a0c9-4cc6-8258-518c506bfab8"
      at http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:59:16Z"
    observedGeneration: 2
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: 'cannot update Subscription "ba145131-a0c9-4cc6-8258-518c506bfab8" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked; if this lasts, read the gateway''s log'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: 'cannot update Subscription "ba145131-a0c9-4cc6-8258-518c506bfab8" at
      http://gateway.example.org:9090/api/management/v1: the gateway answered 500 Internal
      Server Error: database is locked; if this lasts, read the gateway''s log; the
      gateway may still accept the token, although spec.forProvider.status is REVOKED'
    observedGeneration: 2
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  deployed: true
  formerIds:
  - f8f53052-f29d-4a43-a766-a089b58624af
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
  creationTimestamp: "2027-01-06T06:59:16Z"
  generation: 1
  name: names-no-subscription
  namespace: release-v0-14-0-legacy-unanswered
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
  - lastTransitionTime: "2027-01-06T06:59:16Z"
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
  - lastTransitionTime: "2027-01-06T06:59:16Z"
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
  - lastTransitionTime: "2027-01-06T06:59:16Z"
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
  - lastTransitionTime: "2027-01-06T06:59:16Z"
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
    crossplane.io/external-create-pending: "2027-01-06T06:59:12Z"
    crossplane.io/external-create-succeeded: "2027-01-06T06:59:12Z"
    crossplane.io/external-name: moved-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"moved-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T06:59:13Z","issuer":"","parent":"RestApi/taken-over"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"moved-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/taken-over"}'
    gateway.apiplatform.crossplane.io/former-gateways: http://former-gateway.example.org:9090/api/management/v1
    gateway.apiplatform.crossplane.io/leaked: f5acfd37b10fa45182a661dbaf90c5addc8b2a667aaf546dc5aa7bc252d2e3ce
    gateway.apiplatform.crossplane.io/moved-at: "2027-01-06T06:59:12Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
  creationTimestamp: "2027-01-06T06:59:11Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: moved-key
  namespace: release-v0-14-0-legacy-unanswered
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
    creationStamp: "2027-01-06T06:59:13.260363Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    handledRotation: once
    id: moved-key
    issuedAt: "2027-01-06T06:59:13Z"
    parentId: taken-over
    parentKind: RestApi
    unansweredDeletes:
    - creationStamp: "2027-01-06T06:59:13.260363Z"
      id: moved-key
      time: "2027-01-06T06:59:17Z"
  conditions:
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: the gateway does not accept the value in the connection Secret; see the
      conditions Applied and Synced
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: 'update failed: cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:59:17Z"
    message: 'cannot delete ApiKey "moved-key" at http://gateway.example.org:9090/api/management/v1:
      connection closed before an answer; if this lasts, check that the gateway runs,
      and that the provider can reach the provider config''s spec.endpoint'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T06:59:17Z"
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
  - issuedAt: "2027-01-06T06:59:13Z"
    matched: true
    sha256: f5acfd37b10fa45182a661dbaf90c5addc8b2a667aaf546dc5aa7bc252d2e3ce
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
  creationTimestamp: "2027-01-06T06:59:16Z"
  generation: 1
  name: names-no-key
  namespace: release-v0-14-0-legacy-unanswered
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
  - lastTransitionTime: "2027-01-06T06:59:16Z"
    message: the gateway has no key "missing" of RestApi "taken-over", or another
      resource owns it; if the key was deleted to end access for good, remove this
      ApiKey, and otherwise check the spec and the annotation crossplane.io/external-name,
      or add Create to spec.managementPolicies
    observedGeneration: 1
    reason: KeyMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T06:59:16Z"
    message: the gateway has no key "missing" of RestApi "taken-over", or another
      resource owns it; if the key was deleted to end access for good, remove this
      ApiKey, and otherwise check the spec and the annotation crossplane.io/external-name,
      or add Create to spec.managementPolicies
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T06:59:16Z"
    message: 'observe failed: external resource does not exist'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T06:59:16Z"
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
  creationTimestamp: "2027-01-06T06:59:09Z"
  name: gateway
  namespace: release-v0-14-0-legacy-unanswered
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  token: dG9rZW4tb2YtbW92ZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T06:59:11Z"
  name: moved
  namespace: release-v0-14-0-legacy-unanswered
  uid: uid(secret/moved)
type: Opaque
---
apiVersion: v1
data:
  apiKey: RVFUUDczQVZWQTNESEZEQ1UyNUtHQkNKSk1RSjUzV0pURFFBRENRNTJBRlZHWERRMjRJTA==
  name: bW92ZWQta2V5
  parentId: dGFrZW4tb3Zlcg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T06:59:11Z"
    gateway.apiplatform.crossplane.io/rotate-token: once
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T06:59:13Z"
  creationTimestamp: "2027-01-06T06:59:11Z"
  name: moved-key
  namespace: release-v0-14-0-legacy-unanswered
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
  creationTimestamp: "2027-01-06T06:59:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/retired)
  namespace: release-v0-14-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: retired
    uid: uid(restapi/retired)
  uid: uid(providerconfigusage/17a60ac2-dafe-4594-80fa-9c60dd083e1f)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: retired
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T06:59:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/moved-key)
  namespace: release-v0-14-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: moved-key
    uid: uid(apikey/moved-key)
  uid: uid(providerconfigusage/417df247-aafb-4ad1-847b-c827fe155d12)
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
  creationTimestamp: "2027-01-06T06:59:16Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/names-no-subscription)
  namespace: release-v0-14-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: names-no-subscription
    uid: uid(subscription/names-no-subscription)
  uid: uid(providerconfigusage/4f0378b8-90e3-4a91-bbf2-4593a6acce08)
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
  creationTimestamp: "2027-01-06T06:59:10Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-14-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/563a92ca-bd79-4f95-bfba-898a491e747a)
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
  creationTimestamp: "2027-01-06T06:59:16Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/names-no-api)
  namespace: release-v0-14-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: names-no-api
    uid: uid(restapi/names-no-api)
  uid: uid(providerconfigusage/6e1d3685-c17b-4d0d-a0f5-6a46ad4f9b97)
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
  creationTimestamp: "2027-01-06T06:59:16Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/names-no-key)
  namespace: release-v0-14-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: names-no-key
    uid: uid(apikey/names-no-key)
  uid: uid(providerconfigusage/c2dbf585-0843-4a94-be8e-c4792407dd55)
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
  creationTimestamp: "2027-01-06T06:59:11Z"
  generation: 1
  labels:
    crossplane.io/provider-config: moved
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/moved)
  namespace: release-v0-14-0-legacy-unanswered
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: moved
    uid: uid(subscription/moved)
  uid: uid(providerconfigusage/e3a0be4a-306c-4a94-86a3-89b1152d62e0)
providerConfigRef:
  kind: ProviderConfig
  name: moved
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: moved
