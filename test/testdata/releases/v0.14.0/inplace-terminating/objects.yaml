---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-06T07:25:28Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-14-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-06T07:25:36Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-06T07:25:36Z"
  observedGeneration: 2
  unownedSubscriptions: 1
  users: 10
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-failed: "2027-01-06T07:25:44Z"
    crossplane.io/external-create-pending: "2027-01-06T07:25:44Z"
    crossplane.io/external-name: old-shop
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop","preset":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","outcome":"open"}'
  creationTimestamp: "2027-01-06T07:25:43Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: new-shop
  namespace: release-v0-14-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: 'cannot update RestApi "old-shop" at http://gateway.example.org:9090/api/management/v1:
      the gateway answered 500 Internal Server Error: database is locked; if this
      lasts, read the gateway''s log'
    observedGeneration: 1
    reason: GatewayUnavailable
    status: Unknown
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:45Z"
    observedGeneration: 1
    reason: Creating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:45Z"
    message: 'create failed: cannot update RestApi "old-shop" at http://gateway.example.org:9090/api/management/v1:
      the gateway answered 500 Internal Server Error: database is locked'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:45Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:42Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:42Z"
    crossplane.io/external-name: old-shop
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace-terminating/old-shop"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:41Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:44Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop
  namespace: release-v0-14-0-inplace-terminating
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
    createdAt: "2027-01-06T07:25:42Z"
    creationStamp: "2027-01-06T07:25:42.273171Z"
    deployedAt: "2027-01-06T07:25:42Z"
    displayName: old-shop
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: old-shop
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-06T07:25:42Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: 'delete failed: the API''s deletion waits until RestApi "new-shop", which
      names the same API, has taken it over; correct any problem that its conditions
      report, or delete it too to have the API deleted'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: the API's deletion waits until RestApi "new-shop", which names the same
      API, has taken it over; correct any problem that its conditions report, or delete
      it too to have the API deleted
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:44Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:36Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:37Z"
    crossplane.io/external-name: pruned
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"pruned","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace-terminating/pruned"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"pruned","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-06T07:25:36Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: pruned
  namespace: release-v0-14-0-inplace-terminating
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
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.204572Z"
    deployedAt: "2027-01-06T07:25:41Z"
    displayName: pruned
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: pruned
    origin: Created
    state: undeployed
    subscriptionKeyHeader: Subscription-Key
    updatedAt: "2027-01-06T07:25:41Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    message: 'delete failed: the API''s deletion waits, because it would destroy 2
      subscriptions that nobody can create again; the provider undeploys it meanwhile.
      To bring it back with its callers, set spec.managementPolicies of RestApi "pruned"
      to [Observe], and then apply the manifest again. After a rename, give the new
      RestApi the same provider config and the annotation crossplane.io/external-name:
      pruned instead. To delete it and end those tokens and keys for good, run kubectl
      annotate restapi.gateway.apiplatform.crossplane.io pruned -n release-v0-14-0-inplace-terminating
      --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    message: 'the API''s deletion waits, because it would destroy 2 subscriptions
      that nobody can create again; the provider undeploys it meanwhile. To bring
      it back with its callers, set spec.managementPolicies of RestApi "pruned" to
      [Observe], and then apply the manifest again. After a rename, give the new RestApi
      the same provider config and the annotation crossplane.io/external-name: pruned
      instead. To delete it and end those tokens and keys for good, run kubectl annotate
      restapi.gateway.apiplatform.crossplane.io pruned -n release-v0-14-0-inplace-terminating
      --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    message: 'the API''s deletion waits, because it would destroy 2 subscriptions
      that nobody can create again; the provider undeploys it meanwhile. To bring
      it back with its callers, set spec.managementPolicies of RestApi "pruned" to
      [Observe], and then apply the manifest again. After a rename, give the new RestApi
      the same provider config and the annotation crossplane.io/external-name: pruned
      instead. To delete it and end those tokens and keys for good, run kubectl annotate
      restapi.gateway.apiplatform.crossplane.io pruned -n release-v0-14-0-inplace-terminating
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:38Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:39Z"
    crossplane.io/external-name: uid(subscription/customer)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/customer)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"63b1545e-ca48-4f0b-83f6-180380dc308b","fields":{"apiId":"pruned","applicationId":"app-customer"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/customer-connection)","key":"token","resourceVersion":"287"}'
  creationTimestamp: "2027-01-06T07:25:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: customer
  namespace: release-v0-14-0-inplace-terminating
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
    apiInternalId: 63b1545e-ca48-4f0b-83f6-180380dc308b
    applicationId: app-customer
    createdAt: "2027-01-06T07:25:39Z"
    creationStamp: "2027-01-06T07:25:39.735496Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/customer)
    gatewayId: the-gateway
    id: uid(subscription/customer)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/customer-connection)
      uid: uid(secret/customer-connection)
    tokenIssuedAt: "2027-01-06T07:25:38Z"
    updatedAt: "2027-01-06T07:25:39.735496Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:39Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:25:40Z"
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
    crossplane.io/external-name: a52ea14b-6ea5-4f25-851c-bc865bbac2b7
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"a52ea14b-6ea5-4f25-851c-bc865bbac2b7","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"63b1545e-ca48-4f0b-83f6-180380dc308b","fields":{"apiId":"pruned","applicationId":"app-exported"},"lateInitialized":["status"]}'
  creationTimestamp: "2027-01-06T07:25:37Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: exported
  namespace: release-v0-14-0-inplace-terminating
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
    apiInternalId: 63b1545e-ca48-4f0b-83f6-180380dc308b
    applicationId: app-exported
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.690629Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: a52ea14b-6ea5-4f25-851c-bc865bbac2b7
    gatewayId: the-gateway
    id: a52ea14b-6ea5-4f25-851c-bc865bbac2b7
    origin: Imported
    status: ACTIVE
    updatedAt: "2027-01-06T07:25:37.690629Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    message: the token was set outside the provider; to manage it, name a Secret with
      that token in spec.forProvider.subscriptionTokenSecretRef. To end it and get
      a new token, set spec.writeConnectionSecretToRef and give the annotation gateway.apiplatform.crossplane.io/rotate-token
      a new value (a value that was already set at the import does not rotate the
      token)
    observedGeneration: 2
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:40Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:40Z"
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
    crossplane.io/external-name: uid(subscription/old-shopper)
  creationTimestamp: "2027-01-06T07:25:43Z"
  generation: 1
  name: new-shopper
  namespace: release-v0-14-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    message: waiting for RestApi "new-shop" in namespace "release-v0-14-0-inplace-terminating"
      to be deployed; if this lasts, check its conditions
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    message: waiting for RestApi "new-shop" in namespace "release-v0-14-0-inplace-terminating"
      to be deployed; if this lasts, check its conditions
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    message: 'observe failed: waiting for RestApi "new-shop" in namespace "release-v0-14-0-inplace-terminating"
      to be deployed; if this lasts, check its conditions'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    message: waiting for RestApi "new-shop" in namespace "release-v0-14-0-inplace-terminating"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:42Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:42Z"
    crossplane.io/external-name: uid(subscription/old-shopper)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/old-shopper)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"d8752dd4-72ba-4531-9596-afeeb09311fd","fields":{"apiId":"old-shop","applicationId":"app-shopper"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/shopper-connection)","key":"token","resourceVersion":"344"}'
  creationTimestamp: "2027-01-06T07:25:41Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:44Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shopper
  namespace: release-v0-14-0-inplace-terminating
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
    apiInternalId: d8752dd4-72ba-4531-9596-afeeb09311fd
    applicationId: app-shopper
    createdAt: "2027-01-06T07:25:42Z"
    creationStamp: "2027-01-06T07:25:42.979509Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: uid(subscription/old-shopper)
    gatewayId: the-gateway
    id: uid(subscription/old-shopper)
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/shopper-connection)
      uid: uid(secret/shopper-connection)
    tokenIssuedAt: "2027-01-06T07:25:42Z"
    updatedAt: "2027-01-06T07:25:42.979509Z"
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: subscription "uid(subscription/old-shopper)" stays at the gateway,
      because Subscription "new-shopper" names it in the annotation crossplane.io/external-name
      and has not imported it yet; correct the problem that the conditions of "new-shopper"
      show, or delete "new-shopper" too, which ends the token
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: 'delete failed: subscription "uid(subscription/old-shopper)" stays
      at the gateway, because Subscription "new-shopper" names it in the annotation
      crossplane.io/external-name and has not imported it yet; correct the problem
      that the conditions of "new-shopper" show, or delete "new-shopper" too, which
      ends the token'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: subscription "uid(subscription/old-shopper)" stays at the gateway,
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:36Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:37Z"
    crossplane.io/external-name: pruned-vendor
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"pruned-vendor","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-14-0-inplace-terminating/pruned-vendor"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"pruned-vendor","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-38fea5ddadfa23a5f332-c5729a4fd496b71c6549
  creationTimestamp: "2027-01-06T07:25:36Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:41Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: pruned-vendor
  namespace: release-v0-14-0-inplace-terminating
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
    createdAt: "2027-01-06T07:25:37Z"
    creationStamp: "2027-01-06T07:25:37.040183Z"
    deployedAt: "2027-01-06T07:25:41Z"
    displayName: pruned-vendor
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: pruned-vendor
    origin: Created
    revision: 72dd0e0d6ab552db
    state: undeployed
    template: openai
    updatedAt: "2027-01-06T07:25:41Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    message: 'delete failed: the LLM provider''s deletion waits, because it would
      destroy 1 key that nobody can create again; the provider undeploys it meanwhile.
      To bring it back with its callers, set spec.managementPolicies of LlmProvider
      "pruned-vendor" to [Observe], and then apply the manifest again. After a rename,
      give the new LlmProvider the same provider config and the annotation crossplane.io/external-name:
      pruned-vendor instead. To delete it and end those tokens and keys for good,
      run kubectl annotate llmprovider.gateway.apiplatform.crossplane.io pruned-vendor
      -n release-v0-14-0-inplace-terminating --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    message: 'the LLM provider''s deletion waits, because it would destroy 1 key that
      nobody can create again; the provider undeploys it meanwhile. To bring it back
      with its callers, set spec.managementPolicies of LlmProvider "pruned-vendor"
      to [Observe], and then apply the manifest again. After a rename, give the new
      LlmProvider the same provider config and the annotation crossplane.io/external-name:
      pruned-vendor instead. To delete it and end those tokens and keys for good,
      run kubectl annotate llmprovider.gateway.apiplatform.crossplane.io pruned-vendor
      -n release-v0-14-0-inplace-terminating --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:41Z"
    message: 'the LLM provider''s deletion waits, because it would destroy 1 key that
      nobody can create again; the provider undeploys it meanwhile. To bring it back
      with its callers, set spec.managementPolicies of LlmProvider "pruned-vendor"
      to [Observe], and then apply the manifest again. After a rename, give the new
      LlmProvider the same provider config and the annotation crossplane.io/external-name:
      pruned-vendor instead. To delete it and end those tokens and keys for good,
      run kubectl annotate llmprovider.gateway.apiplatform.crossplane.io pruned-vendor
      -n release-v0-14-0-inplace-terminating --overwrite gateway.apiplatform.crossplane.io/delete-credentials=true'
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
  creationTimestamp: "2027-01-06T07:25:43Z"
  generation: 1
  name: new-shop-key
  namespace: release-v0-14-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: waiting for RestApi "new-shop" to be deployed; see its condition Applied
    observedGeneration: 1
    reason: ParentMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: waiting for RestApi "new-shop" to be deployed; see its condition Applied
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:44Z"
    message: 'observe failed: waiting for RestApi "new-shop" to be deployed; see its
      condition Applied'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:44Z"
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
    crossplane.io/external-create-pending: "2027-01-06T07:25:42Z"
    crossplane.io/external-create-succeeded: "2027-01-06T07:25:42Z"
    crossplane.io/external-name: old-shop-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-06T07:25:42Z","issuer":"","parent":"RestApi/old-shop"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/old-shop"}'
  creationTimestamp: "2027-01-06T07:25:42Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-06T07:25:44Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop-key
  namespace: release-v0-14-0-inplace-terminating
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
    creationStamp: "2027-01-06T07:25:42.784717Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: old-shop-key
    issuedAt: "2027-01-06T07:25:42Z"
    parentId: old-shop
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-06T07:25:43Z"
    message: RestApi "old-shop" does not ask callers for a key; add the policy api-key-auth
      to its spec
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-06T07:25:45Z"
    observedGeneration: 2
    reason: Deleting
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-06T07:25:45Z"
    message: 'observe failed: waiting for the renamed ApiKey to take over the key;
      if this lasts, see its conditions, or delete it too, which ends the key'
    observedGeneration: 2
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-06T07:25:45Z"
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
  subscriptionId: MGQ4YTYwZjItYzM2My00N2E4LWIyNzUtOGNhNzEyMDhiZmUx
  token: V0k0T0Q3RkVLVEU2SDNCRFZRVkJVVVVJNFVBWkZFQ0hTUTRPWlhCUFBHQjdYUVJaUlVLNQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:38.620239264Z"
  creationTimestamp: "2027-01-06T07:25:38Z"
  name: customer-connection
  namespace: release-v0-14-0-inplace-terminating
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
  subscriptionId: YTUyZWExNGItNmVhNS00ZjI1LTg1MWMtYmM4NjViYmFjMmI3
kind: Secret
metadata:
  creationTimestamp: "2027-01-06T07:25:39Z"
  name: exported-connection
  namespace: release-v0-14-0-inplace-terminating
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
  creationTimestamp: "2027-01-06T07:25:27Z"
  name: gateway
  namespace: release-v0-14-0-inplace-terminating
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiKey: REFKTk5aQ1EyUFZPSUY2RDdITlkyMzdYS01MT0pTTFZMQTdFTkNHS1pVUkdPRUpOSjVERQ==
  name: b2xkLXNob3Ata2V5
  parentId: b2xkLXNob3A=
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-06T07:25:42Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-06T07:25:42Z"
  name: shop-key
  namespace: release-v0-14-0-inplace-terminating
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
  subscriptionId: NGQ2ZTUwY2YtMjFmNS00YzBkLWEzOTctMzljZTkxNmUyMmM0
  token: RVFFMzczTlpJSDZYNUpMSUJYVDNNS1ZCQ0xaNkIzQk5GSEdEVlNUTUZZMlpVM1lHTUkzTg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-06T07:25:42.53543501Z"
  creationTimestamp: "2027-01-06T07:25:42Z"
  name: shopper-connection
  namespace: release-v0-14-0-inplace-terminating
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
  creationTimestamp: "2027-01-06T07:25:36Z"
  name: vendor
  namespace: release-v0-14-0-inplace-terminating
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/customer)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: customer
    uid: uid(subscription/customer)
  uid: uid(providerconfigusage/0d8a60f2-c363-47a8-b275-8ca71208bfe1)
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
  creationTimestamp: "2027-01-06T07:25:38Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported
    uid: uid(subscription/exported)
  uid: uid(providerconfigusage/1777098a-1587-4c8a-a192-4d5ba86eaaf7)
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
  creationTimestamp: "2027-01-06T07:25:44Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/new-shop-key)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: new-shop-key
    uid: uid(apikey/new-shop-key)
  uid: uid(providerconfigusage/2ea26b19-7197-41df-82a6-0095f66a3c5d)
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
  creationTimestamp: "2027-01-06T07:25:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/new-shopper)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: new-shopper
    uid: uid(subscription/new-shopper)
  uid: uid(providerconfigusage/3fc4b75a-e68b-4cf4-9245-6279b7561b0d)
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
  creationTimestamp: "2027-01-06T07:25:42Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/old-shopper)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: old-shopper
    uid: uid(subscription/old-shopper)
  uid: uid(providerconfigusage/4d6e50cf-21f5-4c0d-a397-39ce916e22c4)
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
  creationTimestamp: "2027-01-06T07:25:43Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/new-shop)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: new-shop
    uid: uid(restapi/new-shop)
  uid: uid(providerconfigusage/5ca5acf1-d574-4148-aa7b-a176eddd1ac6)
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
  creationTimestamp: "2027-01-06T07:25:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/pruned)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: pruned
    uid: uid(restapi/pruned)
  uid: uid(providerconfigusage/86034891-dc92-4685-b20b-e82081818996)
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
  creationTimestamp: "2027-01-06T07:25:42Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/old-shop-key)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: old-shop-key
    uid: uid(apikey/old-shop-key)
  uid: uid(providerconfigusage/a9c5b4b4-651a-4306-a899-bd1f73f5e67f)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: old-shop-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-06T07:25:36Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(llmprovider/pruned-vendor)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: LlmProvider
    name: pruned-vendor
    uid: uid(llmprovider/pruned-vendor)
  uid: uid(providerconfigusage/c2036122-a6ff-435a-84e5-62d5e172b214)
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
  creationTimestamp: "2027-01-06T07:25:41Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/old-shop)
  namespace: release-v0-14-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: old-shop
    uid: uid(restapi/old-shop)
  uid: uid(providerconfigusage/ff5216ec-3e8f-402d-81f8-d45c30e0fdf0)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: old-shop
