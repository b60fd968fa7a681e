---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:25:50Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-14-0-legacy-terminating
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
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:25:52Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:25:53Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-06T07:25:52Z"
  observedGeneration: 2
  unownedSubscriptions: 1
  users: 10
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-failed: "2027-01-06T07:25:59Z"
    crossplane.io/external-create-pending: "2027-01-06T07:25:59Z"
    crossplane.io/external-name: old-shop
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"open"}'
  creationTimestamp: "2027-01-06T07:25:58Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: new-shop
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(restapi/new-shop)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /old-shop
    displayName: old-shop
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
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: 'cannot update RestApi "old-shop" at http://gateway.example.org:9090/api/management/v1:
      the gateway answered 500 Internal Server Error: database is locked; if this
      lasts, read the gateway''s log'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    observedGeneration: 1
    reason: Creating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    message: 'create failed: cannot update RestApi "old-shop" at http://gateway.example.org:9090/api/management/v1:
      the gateway answered 500 Internal Server Error: database is locked'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    message: 'cannot update RestApi "old-shop" at http://gateway.example.org:9090/api/management/v1:
      the gateway answered 500 Internal Server Error: database is locked; if this
      lasts, read the gateway''s log'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: "True"
    type: Reconciling
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:57Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:57Z"
    crossplane.io/external-name: old-shop
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy-terminating/old-shop"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:57Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(restapi/old-shop)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /old-shop
    displayName: old-shop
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
    context: /old-shop
    createdAt: "2027-01-06T07:25:57Z"
    creationStamp: "2027-01-06T07:25:57.805677Z"
    deployedAt: "2027-01-06T07:25:57Z"
    displayName: old-shop
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: old-shop
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:57Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: 'delete failed: the API''s deletion waits until RestApi "new-shop", which
      names the same API, has taken it over; correct any problem that its conditions
      report, or delete it too to have the API deleted'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: the API's deletion waits until RestApi "new-shop", which names the same
      API, has taken it over; correct any problem that its conditions report, or delete
      it too to have the API deleted
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: the API's deletion waits until RestApi "new-shop", which names the same
      API, has taken it over; correct any problem that its conditions report, or delete
      it too to have the API deleted; the gateway may still serve calls, although
      the resource is being deleted
    observedGeneration: 2
    reason: Deleting
    status: "True"
    type: Reconciling
  deployed: true
  observedGeneration: 2
  pendingWithdrawal: the gateway may still serve calls, although the resource is being
    deleted
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:53Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:53Z"
    crossplane.io/external-name: pruned
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"pruned","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy-terminating/pruned"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"pruned","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:52Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: pruned
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(restapi/pruned)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /pruned
    displayName: pruned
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
    context: /pruned
    createdAt: "2027-01-06T07:25:53Z"
    creationStamp: "2027-01-06T07:25:53.499060Z"
    deployedAt: "2027-01-06T07:25:56Z"
    displayName: pruned
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: pruned
    origin: Created
    state: undeployed
    subscriptionKeyHeader: Subscription-Key
    updatedAt: "2027-01-06T07:25:56Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    message: 'delete failed: the API''s deletion waits, because it would destroy 2
      subscriptions that nobody can create again; the provider undeploys it meanwhile.
      To bring it back with its callers, set spec.managementPolicies of RestApi "pruned"
      to [Observe], and then apply the manifest again. After a rename, give the new
      RestApi the same provider config and the annotation crossplane.io/external-name:
      pruned instead. To delete it and end those tokens and keys for good, run kubectl
      annotate restapi.gateway.apiplatform.crossplane.io pruned -n release-v0-14-0-legacy-terminating
      --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    message: 'the API''s deletion waits, because it would destroy 2 subscriptions
      that nobody can create again; the provider undeploys it meanwhile. To bring
      it back with its callers, set spec.managementPolicies of RestApi "pruned" to
      [Observe], and then apply the manifest again. After a rename, give the new RestApi
      the same provider config and the annotation crossplane.io/external-name: pruned
      instead. To delete it and end those tokens and keys for good, run kubectl annotate
      restapi.gateway.apiplatform.crossplane.io pruned -n release-v0-14-0-legacy-terminating
      --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    message: 'the API''s deletion waits, because it would destroy 2 subscriptions
      that nobody can create again; the provider undeploys it meanwhile. To bring
      it back with its callers, set spec.managementPolicies of RestApi "pruned" to
      [Observe], and then apply the manifest again. After a rename, give the new RestApi
      the same provider config and the annotation crossplane.io/external-name: pruned
      instead. To delete it and end those tokens and keys for good, run kubectl annotate
      restapi.gateway.apiplatform.crossplane.io pruned -n release-v0-14-0-legacy-terminating
      --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: Deleting
    status: "True"
    type: Reconciling
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:54Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:55Z"
    crossplane.io/external-name: 28a66d8c-97d4-471e-b183-e6bf328849fa
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"28a66d8c-97d4-471e-b183-e6bf328849fa","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"4a57d978-05c8-43e9-9f86-86de0126fdaf","fields":{"apiId":"pruned","applicationId":"app-customer"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/customer-connection)","key":"token","resourceVersion":"487"}'
  creationTimestamp: "2027-01-06T07:25:54Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: customer
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(subscription/customer)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiIdRef:
      name: pruned
    applicationId: app-customer
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: customer-connection
status:
  atProvider:
    apiId: pruned
    apiInternalId: 4a57d978-05c8-43e9-9f86-86de0126fdaf
    applicationId: app-customer
    createdAt: "2027-01-06T07:25:55Z"
    creationStamp: "2027-01-06T07:25:55.444255Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 28a66d8c-97d4-471e-b183-e6bf328849fa
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/customer-connection)
      uid: uid(secret/customer-connection)
    tokenIssuedAt: "2027-01-06T07:25:54Z"
    updatedAt: "2027-01-06T07:25:55.444255Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: customer-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 568ed1f1-091e-40c3-8cdd-43c9ea40c686
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"568ed1f1-091e-40c3-8cdd-43c9ea40c686","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"4a57d978-05c8-43e9-9f86-86de0126fdaf","fields":{"apiId":"pruned","applicationId":"app-exported"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:25:54Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: exported
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(subscription/exported)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: pruned
    applicationId: app-exported
    status: ACTIVE
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: exported-connection
status:
  atProvider:
    apiId: pruned
    apiInternalId: 4a57d978-05c8-43e9-9f86-86de0126fdaf
    applicationId: app-exported
    createdAt: "2027-01-06T07:25:54Z"
    creationStamp: "2027-01-06T07:25:54.223603Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 568ed1f1-091e-40c3-8cdd-43c9ea40c686
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/exported-connection)
      uid: uid(secret/exported-connection)
    status: ACTIVE
    updatedAt: "2027-01-06T07:25:54.223603Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    message: the token was set outside the provider; it stays valid, and this legacy
      gateway cannot replace it unless spec.replacementPolicy allows that
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:55Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: exported-connection
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 56ca12a6-3e67-485a-826d-4c9d421616a0
  creationTimestamp: "2027-01-06T07:25:59Z"
  generation: 1
  name: new-shopper
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(subscription/new-shopper)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiIdRef:
      name: new-shop
    applicationId: app-shopper
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: shopper-connection
status:
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: waiting for RestApi "new-shop" in namespace "release-v0-14-0-legacy-terminating"
      to be deployed; if this lasts, check its conditions
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: waiting for RestApi "new-shop" in namespace "release-v0-14-0-legacy-terminating"
      to be deployed; if this lasts, check its conditions
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: 'observe failed: waiting for RestApi "new-shop" in namespace "release-v0-14-0-legacy-terminating"
      to be deployed; if this lasts, check its conditions'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: waiting for RestApi "new-shop" in namespace "release-v0-14-0-legacy-terminating"
      to be deployed; if this lasts, check its conditions
    observedGeneration: 1
    reason: ApiMissing
    status: "True"
    type: Reconciling
  connectionSecretName: shopper-connection
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:58Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:58Z"
    crossplane.io/external-name: 56ca12a6-3e67-485a-826d-4c9d421616a0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"56ca12a6-3e67-485a-826d-4c9d421616a0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"a0a9f122-7daf-4ec1-8ca9-164bb17c8d85","fields":{"apiId":"old-shop","applicationId":"app-shopper"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/shopper-connection)","key":"token","resourceVersion":"543"}'
  creationTimestamp: "2027-01-06T07:25:57Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shopper
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(subscription/old-shopper)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiIdRef:
      name: old-shop
    applicationId: app-shopper
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: shopper-connection
status:
  atProvider:
    apiId: old-shop
    apiInternalId: a0a9f122-7daf-4ec1-8ca9-164bb17c8d85
    applicationId: app-shopper
    createdAt: "2027-01-06T07:25:58Z"
    creationStamp: "2027-01-06T07:25:58.383181Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 56ca12a6-3e67-485a-826d-4c9d421616a0
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/shopper-connection)
      uid: uid(secret/shopper-connection)
    tokenIssuedAt: "2027-01-06T07:25:57Z"
    updatedAt: "2027-01-06T07:25:58.383181Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: subscription "56ca12a6-3e67-485a-826d-4c9d421616a0" stays at the gateway,
      because Subscription "new-shopper" names it in the annotation crossplane.io/external-name
      and has not imported it yet; correct the problem that the conditions of "new-shopper"
      show, or delete "new-shopper" too, which ends the token
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: 'delete failed: subscription "56ca12a6-3e67-485a-826d-4c9d421616a0" stays
      at the gateway, because Subscription "new-shopper" names it in the annotation
      crossplane.io/external-name and has not imported it yet; correct the problem
      that the conditions of "new-shopper" show, or delete "new-shopper" too, which
      ends the token'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:58Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: subscription "56ca12a6-3e67-485a-826d-4c9d421616a0" stays at the gateway,
      because Subscription "new-shopper" names it in the annotation crossplane.io/external-name
      and has not imported it yet; correct the problem that the conditions of "new-shopper"
      show, or delete "new-shopper" too, which ends the token; the gateway may still
      accept the token, although the resource is being deleted
    observedGeneration: 2
    reason: Deleting
    status: "True"
    type: Reconciling
  connectionSecretName: shopper-connection
  deployed: true
  observedGeneration: 2
  pendingWithdrawal: the gateway may still accept the token, although the resource
    is being deleted
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:53Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:53Z"
    crossplane.io/external-name: pruned-vendor
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"pruned-vendor","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-legacy-terminating/pruned-vendor"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"pruned-vendor","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-da9714c2c3d8eb756699-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:52Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:56Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: pruned-vendor
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(llmprovider/pruned-vendor)
spec:
  adoptionPolicy: Never
  forProvider:
    accessControl:
      mode: allow_all
    context: /pruned-vendor
    displayName: pruned-vendor
    globalPolicies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    template: openai
    upstream:
      auth:
        header: Authorization
        type: api-key
        valueSecretRef:
          key: key
          name: vendor
      url: https://vendor.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /pruned-vendor
    createdAt: "2027-01-06T07:25:53Z"
    creationStamp: "2027-01-06T07:25:53.814455Z"
    deployedAt: "2027-01-06T07:25:56Z"
    displayName: pruned-vendor
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: pruned-vendor
    origin: Created
    revision: 2c91eed059b2a3bf
    state: undeployed
    template: openai
    updatedAt: "2027-01-06T07:25:56Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    message: 'delete failed: the LLM provider''s deletion waits, because it would
      destroy 1 key that nobody can create again; the provider undeploys it meanwhile.
      To bring it back with its callers, set spec.managementPolicies of LlmProvider
      "pruned-vendor" to [Observe], and then apply the manifest again. After a rename,
      give the new LlmProvider the same provider config and the annotation crossplane.io/external-name:
      pruned-vendor instead. To delete it and end those tokens and keys for good,
      run kubectl annotate llmprovider.gateway.apiplatform.crossplane.io pruned-vendor
      -n release-v0-14-0-legacy-terminating --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    message: 'the LLM provider''s deletion waits, because it would destroy 1 key that
      nobody can create again; the provider undeploys it meanwhile. To bring it back
      with its callers, set spec.managementPolicies of LlmProvider "pruned-vendor"
      to [Observe], and then apply the manifest again. After a rename, give the new
      LlmProvider the same provider config and the annotation crossplane.io/external-name:
      pruned-vendor instead. To delete it and end those tokens and keys for good,
      run kubectl annotate llmprovider.gateway.apiplatform.crossplane.io pruned-vendor
      -n release-v0-14-0-legacy-terminating --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:56Z"
    message: 'the LLM provider''s deletion waits, because it would destroy 1 key that
      nobody can create again; the provider undeploys it meanwhile. To bring it back
      with its callers, set spec.managementPolicies of LlmProvider "pruned-vendor"
      to [Observe], and then apply the manifest again. After a rename, give the new
      LlmProvider the same provider config and the annotation crossplane.io/external-name:
      pruned-vendor instead. To delete it and end those tokens and keys for good,
      run kubectl annotate llmprovider.gateway.apiplatform.crossplane.io pruned-vendor
      -n release-v0-14-0-legacy-terminating --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: Deleting
    status: "True"
    type: Reconciling
  deployed: true
  observedGeneration: 2
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-name: old-shop-key
  creationTimestamp: "2027-01-06T07:25:59Z"
  generation: 1
  name: new-shop-key
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(apikey/new-shop-key)
spec:
  forProvider:
    parent:
      idRef:
        name: new-shop
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: shop-key
status:
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: waiting for RestApi "new-shop" to be deployed; see its condition Applied
    observedGeneration: 1
    reason: ParentMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: waiting for RestApi "new-shop" to be deployed; see its condition Applied
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: 'observe failed: waiting for RestApi "new-shop" to be deployed; see its
      condition Applied'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    message: waiting for RestApi "new-shop" to be deployed; see its condition Applied
    observedGeneration: 1
    reason: ParentMissing
    status: "True"
    type: Reconciling
  connectionSecretName: shop-key
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-06T07:25:57Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:58Z"
    crossplane.io/external-name: old-shop-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:57Z","issuer":"","parent":"RestApi/old-shop"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/old-shop"}'
  creationTimestamp: "2027-01-06T07:25:57Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:59Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop-key
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(apikey/old-shop-key)
spec:
  forProvider:
    parent:
      idRef:
        name: old-shop
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: shop-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2027-01-06T07:25:58.199933Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: old-shop-key
    issuedAt: "2027-01-06T07:25:57Z"
    parentId: old-shop
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:58Z"
    message: RestApi "old-shop" does not ask callers for a key; add the policy api-key-auth
      to its spec
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:59Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    message: 'observe failed: waiting for the renamed ApiKey to take over the key;
      if this lasts, see its conditions, or delete it too, which ends the key'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:26:00Z"
    message: 'observe failed: waiting for the renamed ApiKey to take over the key;
      if this lasts, see its conditions, or delete it too, which ends the key; the
      gateway may still accept the key, although the resource is being deleted'
    observedGeneration: 2
    reason: Deleting
    status: "True"
    type: Reconciling
  connectionSecretName: shop-key
  deployed: true
  observedGeneration: 2
  pendingWithdrawal: the gateway may still accept the key, although the resource is
    being deleted
---
apiVersion: v1
data:
  apiId: cHJ1bmVk
  subscriptionId: MjhhNjZkOGMtOTdkNC00NzFlLWIxODMtZTZiZjMyODg0OWZh
  token: WUZDM0FZNUU1RkNVTlZBS1pTSFNIQVhEQVQ2RFBIN1FaVlA0SVlEQTZJNUU0NE1BQk1RTQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:54.731224007Z"
  creationTimestamp: "2027-01-06T07:25:54Z"
  name: customer-connection
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: customer
    uid: uid(subscription/customer)
  uid: uid(secret/customer-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: cHJ1bmVk
  subscriptionId: NTY4ZWQxZjEtMDkxZS00MGMzLThjZGQtNDNjOWVhNDBjNjg2
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:25:55Z"
  name: exported-connection
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported
    uid: uid(subscription/exported)
  uid: uid(secret/exported-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:25:50Z"
  name: gateway
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiKey: U0JaRkJUVVNKN0lERElDTENBWUtBUFg2NEc2M0dFVzNQNlIzTjVJTlFVMktRQk1DVVJFRA==
  name: b2xkLXNob3Ata2V5
  parentId: b2xkLXNob3A=
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:58Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:25:58Z"
  name: shop-key
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: old-shop-key
    uid: uid(apikey/old-shop-key)
  uid: uid(secret/shop-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiId: b2xkLXNob3A=
  subscriptionId: NTZjYTEyYTYtM2U2Ny00ODVhLTgyNmQtNGM5ZDQyMTYxNmEw
  token: UldMWElXTUtSSVFKNlZUVk5TVjJONjVNUFNSS1lQWE0yVVhJSDI1TlpUTFVaRVlaRldIUw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:57.992106246Z"
  creationTimestamp: "2027-01-06T07:25:58Z"
  name: shopper-connection
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: old-shopper
    uid: uid(subscription/old-shopper)
  uid: uid(secret/shopper-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  key: dmVuZG9yLWtleQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:25:52Z"
  name: vendor
  namespace: release-v0-14-0-legacy-terminating
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:58Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/new-shop)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: new-shop
    uid: uid(restapi/new-shop)
  uid: uid(providerconfigusage/054d1a84-d5f3-4f0a-abe1-fa43db70b5d7)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: new-shop
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:53Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/pruned)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: pruned
    uid: uid(restapi/pruned)
  uid: uid(providerconfigusage/3c4fc878-20a0-4f1b-9340-b189d92ecf5a)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: pruned
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/customer)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: customer
    uid: uid(subscription/customer)
  uid: uid(providerconfigusage/3f5a1c2e-3bc3-4ffb-af10-6c62c4850b1e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: customer
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/new-shopper)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: new-shopper
    uid: uid(subscription/new-shopper)
  uid: uid(providerconfigusage/5044f49c-f905-420b-8b6d-53e354d0471c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: new-shopper
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:54Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported
    uid: uid(subscription/exported)
  uid: uid(providerconfigusage/7d90d4ce-756f-4f5f-ac44-b7b7ca5226d4)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: exported
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:59Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/new-shop-key)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: new-shop-key
    uid: uid(apikey/new-shop-key)
  uid: uid(providerconfigusage/80aa1263-1ffe-4fd9-bc77-e8a3ed0ad19c)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: new-shop-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:53Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/pruned-vendor)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: pruned-vendor
    uid: uid(llmprovider/pruned-vendor)
  uid: uid(providerconfigusage/a2e5c0ab-cc34-4b21-b981-f5a7a6e08e04)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: LlmProvider
  name: pruned-vendor
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/old-shop)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: old-shop
    uid: uid(restapi/old-shop)
  uid: uid(providerconfigusage/aefeca0c-2478-490c-a2d0-568d35955f03)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: old-shop
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/old-shopper)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: old-shopper
    uid: uid(subscription/old-shopper)
  uid: uid(providerconfigusage/b600e529-52bc-4408-b913-ab6cf9e1e5e7)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: old-shopper
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:57Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/old-shop-key)
  namespace: release-v0-14-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: old-shop-key
    uid: uid(apikey/old-shop-key)
  uid: uid(providerconfigusage/f3e7a41a-5f1d-45e5-a891-7ea506d8f31f)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: old-shop-key
