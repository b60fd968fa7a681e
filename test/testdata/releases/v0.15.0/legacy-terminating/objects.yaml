---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-09T23:07:03Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-15-0-legacy-terminating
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
  - lastTransitionTime: "2027-01-09T23:07:04Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:04Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-09T23:07:04Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-09T23:07:04Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-09T23:07:04Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2027-01-09T23:07:04Z"
  observedGeneration: 2
  unownedSubscriptions: 1
  users: 8
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-name: old-shop
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  name: new-shop
  namespace: release-v0-15-0-legacy-terminating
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
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: the handle "old-shop" is taken at the gateway by RestApi "old-shop" in
      the same namespace; choose another one with the annotation crossplane.io/external-name,
      give this object another name, or delete the RestApi that this object replaces,
      which passes the API on if both have the same provider config
    observedGeneration: 1
    reason: Conflict
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: the handle "old-shop" is taken at the gateway by RestApi "old-shop" in
      the same namespace; choose another one with the annotation crossplane.io/external-name,
      give this object another name, or delete the RestApi that this object replaces,
      which passes the API on if both have the same provider config
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: 'observe failed: the handle "old-shop" is taken at the gateway by RestApi
      "old-shop" in the same namespace; choose another one with the annotation crossplane.io/external-name,
      give this object another name, or delete the RestApi that this object replaces,
      which passes the API on if both have the same provider config'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: the handle "old-shop" is taken at the gateway by RestApi "old-shop" in
      the same namespace; choose another one with the annotation crossplane.io/external-name,
      give this object another name, or delete the RestApi that this object replaces,
      which passes the API on if both have the same provider config
    observedGeneration: 1
    reason: Conflict
    status: "True"
    type: Reconciling
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:07:05Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:07:06Z"
    crossplane.io/external-name: old-shop
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-legacy-terminating/old-shop"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:07:05Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-09T23:07:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop
  namespace: release-v0-15-0-legacy-terminating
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
    createdAt: "2027-01-09T23:07:06Z"
    creationStamp: "2027-01-09T23:07:06.063467Z"
    deployedAt: "2027-01-09T23:07:06Z"
    displayName: old-shop
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: old-shop
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:07:06Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:07:06Z"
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
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  name: pruned
  namespace: release-v0-15-0-legacy-terminating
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
  observedGeneration: -1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:07:05Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:07:05Z"
    crossplane.io/external-name: 5f2d3bfd-4320-4ab1-bc7c-b2b37fdd25d0
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"5f2d3bfd-4320-4ab1-bc7c-b2b37fdd25d0","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"0bb3851f-f0a3-4ca2-92ed-e6e5f7b2b70f","fields":{"apiId":"pruned","applicationId":"app-customer"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/customer-connection)","key":"token","resourceVersion":"3032"}'
  creationTimestamp: "2027-01-09T23:07:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: customer
  namespace: release-v0-15-0-legacy-terminating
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
    apiInternalId: 0bb3851f-f0a3-4ca2-92ed-e6e5f7b2b70f
    applicationId: app-customer
    createdAt: "2027-01-09T23:07:05Z"
    creationStamp: "2027-01-09T23:07:05.330712Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 5f2d3bfd-4320-4ab1-bc7c-b2b37fdd25d0
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/customer-connection)
      uid: uid(secret/customer-connection)
    tokenIssuedAt: "2027-01-09T23:07:05Z"
    updatedAt: "2027-01-09T23:07:05.330712Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: ApiMissing
    status: "True"
    type: Reconciling
  connectionSecretName: customer-connection
  deployed: true
  formerApis:
  - id: pruned
    reference: pruned
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: c08e2cd4-e6da-4d09-875c-b844c5b86ad7
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"c08e2cd4-e6da-4d09-875c-b844c5b86ad7","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"0bb3851f-f0a3-4ca2-92ed-e6e5f7b2b70f","fields":{"apiId":"pruned","applicationId":"app-exported"},"lateInitialized":["status"],"managesStatus":true}'
  creationTimestamp: "2027-01-09T23:07:04Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exported
  namespace: release-v0-15-0-legacy-terminating
  uid: uid(subscription/exported)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: pruned
    applicationId: app-exported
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
    apiInternalId: 0bb3851f-f0a3-4ca2-92ed-e6e5f7b2b70f
    applicationId: app-exported
    createdAt: "2027-01-09T23:07:04Z"
    creationStamp: "2027-01-09T23:07:04.942595Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: c08e2cd4-e6da-4d09-875c-b844c5b86ad7
    origin: Imported
    seenToken:
      key: token
      resourceVersion: version(secret/exported-connection)
      uid: uid(secret/exported-connection)
    status: ACTIVE
    updatedAt: "2027-01-09T23:07:04.942595Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    message: the token was set outside the provider; it stays valid, and this legacy
      gateway cannot replace it unless spec.replacementPolicy allows that
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:07:05Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: ApiMissing
    status: "True"
    type: Reconciling
  connectionSecretName: exported-connection
  deployed: true
  managesStatus: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-name: 1b46607b-b5dd-43d8-a0c1-566ae12d4739
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  name: new-shopper
  namespace: release-v0-15-0-legacy-terminating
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
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: Subscription "old-shopper" has the same external name; delete it if you
      have renamed it, which hands its subscription over, or else give this Subscription
      another external name
    observedGeneration: 1
    reason: Conflict
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: Subscription "old-shopper" has the same external name; delete it if you
      have renamed it, which hands its subscription over, or else give this Subscription
      another external name
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: 'observe failed: Subscription "old-shopper" has the same external name;
      delete it if you have renamed it, which hands its subscription over, or else
      give this Subscription another external name'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: Subscription "old-shopper" has the same external name; delete it if you
      have renamed it, which hands its subscription over, or else give this Subscription
      another external name
    observedGeneration: 1
    reason: Conflict
    status: "True"
    type: Reconciling
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:07:06Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:07:06Z"
    crossplane.io/external-name: 1b46607b-b5dd-43d8-a0c1-566ae12d4739
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"1b46607b-b5dd-43d8-a0c1-566ae12d4739","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"bb1cfe68-c27d-4ac8-8d83-6c3233ebd367","fields":{"apiId":"old-shop","applicationId":"app-shopper"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/shopper-connection)","key":"token","resourceVersion":"3090"}'
  creationTimestamp: "2027-01-09T23:07:05Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-09T23:07:06Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shopper
  namespace: release-v0-15-0-legacy-terminating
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
    apiInternalId: bb1cfe68-c27d-4ac8-8d83-6c3233ebd367
    applicationId: app-shopper
    createdAt: "2027-01-09T23:07:06Z"
    creationStamp: "2027-01-09T23:07:06.419155Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 1b46607b-b5dd-43d8-a0c1-566ae12d4739
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/shopper-connection)
      uid: uid(secret/shopper-connection)
    tokenIssuedAt: "2027-01-09T23:07:06Z"
    updatedAt: "2027-01-09T23:07:06.419155Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  connectionSecretName: shopper-connection
  deployed: true
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata:
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  name: pruned-vendor
  namespace: release-v0-15-0-legacy-terminating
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
  observedGeneration: -1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-name: old-shop-key
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  name: new-shop-key
  namespace: release-v0-15-0-legacy-terminating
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
  accessCheck:
    digest: 4fe084c661946fbe
    ended: true
  atProvider: {}
  conditions:
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: ApiKey "old-shop-key" has the same external name; delete it if you have
      renamed it, which hands its key over, or else give this ApiKey another external
      name
    observedGeneration: 1
    reason: Conflict
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: ApiKey "old-shop-key" has the same external name; delete it if you have
      renamed it, which hands its key over, or else give this ApiKey another external
      name
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: 'observe failed: ApiKey "old-shop-key" has the same external name; delete
      it if you have renamed it, which hands its key over, or else give this ApiKey
      another external name'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: ApiKey "old-shop-key" has the same external name; delete it if you have
      renamed it, which hands its key over, or else give this ApiKey another external
      name
    observedGeneration: 1
    reason: Conflict
    status: "True"
    type: Reconciling
  observedGeneration: 1
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2027-01-09T23:07:06Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:07:06Z"
    crossplane.io/external-name: old-shop-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:07:06Z","issuer":"","parent":"RestApi/old-shop"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/old-shop"}'
  creationTimestamp: "2027-01-09T23:07:05Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-09T23:07:07Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop-key
  namespace: release-v0-15-0-legacy-terminating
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
    creationStamp: "2027-01-09T23:07:06.311783Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: old-shop-key
    issuedAt: "2027-01-09T23:07:06Z"
    parentId: old-shop
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    message: RestApi "old-shop" does not ask callers for a key; add the policy api-key-auth
      to its spec
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:07:06Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  connectionSecretName: shop-key
  deployed: true
  observedGeneration: 1
---
apiVersion: v1
data:
  apiId: cHJ1bmVk
  subscriptionId: NWYyZDNiZmQtNDMyMC00YWIxLWJjN2MtYjJiMzdmZGQyNWQw
  token: UTZVN0lCM1MyWDQyUUZPQjRaV1pYUEJEQVo3UkdIWTNQTlNNQjNIVU1JNVE0MzdWM1pDVw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:07:05.156958797Z"
  creationTimestamp: "2027-01-09T23:07:05Z"
  name: customer-connection
  namespace: release-v0-15-0-legacy-terminating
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
  subscriptionId: YzA4ZTJjZDQtZTZkYS00ZDA5LTg3NWMtYjg0NGM1Yjg2YWQ3
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:07:05Z"
  name: exported-connection
  namespace: release-v0-15-0-legacy-terminating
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
  creationTimestamp: "2027-01-09T23:07:03Z"
  name: gateway
  namespace: release-v0-15-0-legacy-terminating
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiKey: V0hXNzZGTTNCUFNJSERMV1hYRzJBWlZSSk1UUjVKNExVR1hKREJUVkxaSEU0M0pJTDM1UA==
  name: b2xkLXNob3Ata2V5
  parentId: b2xkLXNob3A=
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:07:06Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:07:06Z"
  name: shop-key
  namespace: release-v0-15-0-legacy-terminating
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
  subscriptionId: MWI0NjYwN2ItYjVkZC00M2Q4LWEwYzEtNTY2YWUxMmQ0NzM5
  token: SDREQjNDREc2QUFQTUhOVEhBVUdRWk9IQUczM1lBQTY3VzY3VTdKMllUS0RGSUlMSFJFRQ==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:07:06.211337872Z"
  creationTimestamp: "2027-01-09T23:07:06Z"
  name: shopper-connection
  namespace: release-v0-15-0-legacy-terminating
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
  creationTimestamp: "2027-01-09T23:07:04Z"
  name: vendor
  namespace: release-v0-15-0-legacy-terminating
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/old-shop-key)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: old-shop-key
    uid: uid(apikey/old-shop-key)
  uid: uid(providerconfigusage/2ae7ec82-2bf3-485d-a678-18fa024de784)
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
  creationTimestamp: "2027-01-09T23:07:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/old-shopper)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: old-shopper
    uid: uid(subscription/old-shopper)
  uid: uid(providerconfigusage/544c282a-553d-4f4a-8d76-fea18fceba62)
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
  creationTimestamp: "2027-01-09T23:07:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/customer)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: customer
    uid: uid(subscription/customer)
  uid: uid(providerconfigusage/6f4b9b8d-ad4a-4952-b0bd-ff6b86d0fd3e)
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
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/new-shopper)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: new-shopper
    uid: uid(subscription/new-shopper)
  uid: uid(providerconfigusage/9c7fbdd0-1c20-4760-a849-dc7145755efe)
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
  creationTimestamp: "2027-01-09T23:07:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/old-shop)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: old-shop
    uid: uid(restapi/old-shop)
  uid: uid(providerconfigusage/a18d524b-c774-42b1-bd13-01adfc137c88)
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
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/new-shop)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: new-shop
    uid: uid(restapi/new-shop)
  uid: uid(providerconfigusage/ac56eeef-46cf-4c9e-b57e-ec129e39c307)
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
  creationTimestamp: "2027-01-09T23:07:06Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/new-shop-key)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: new-shop-key
    uid: uid(apikey/new-shop-key)
  uid: uid(providerconfigusage/f0cecdd9-e5b1-4254-be09-28d0a1047fc0)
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
  creationTimestamp: "2027-01-09T23:07:05Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported)
  namespace: release-v0-15-0-legacy-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported
    uid: uid(subscription/exported)
  uid: uid(providerconfigusage/f4d3ccde-4316-4a6d-90a6-e4b78e3a8ab7)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: exported
