---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2027-01-09T23:05:18Z"
  finalizers:
  - in-use.crossplane.io
  generation: 2
  name: gateway
  namespace: release-v0-15-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-09T23:05:19Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:19Z"
    observedGeneration: 2
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2027-01-09T23:05:19Z"
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2027-01-09T23:05:19Z"
    observedGeneration: 2
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2027-01-09T23:05:19Z"
    observedGeneration: 2
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: InPlace
    id: the-gateway
    lastSeen: "2027-01-09T23:05:19Z"
  observedGeneration: 2
  unownedSubscriptions: 1
  users: 5
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-name: old-shop
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  name: new-shop
  namespace: release-v0-15-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: the handle "old-shop" is taken at the gateway by RestApi "old-shop" in
      the same namespace; choose another one with the annotation crossplane.io/external-name,
      give this object another name, or delete the RestApi that this object replaces,
      which passes the API on if both have the same provider config
    observedGeneration: 1
    reason: Conflict
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: the handle "old-shop" is taken at the gateway by RestApi "old-shop" in
      the same namespace; choose another one with the annotation crossplane.io/external-name,
      give this object another name, or delete the RestApi that this object replaces,
      which passes the API on if both have the same provider config
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: 'observe failed: the handle "old-shop" is taken at the gateway by RestApi
      "old-shop" in the same namespace; choose another one with the annotation crossplane.io/external-name,
      give this object another name, or delete the RestApi that this object replaces,
      which passes the API on if both have the same provider config'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:05:23Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:05:22Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:05:22Z"
    crossplane.io/external-name: old-shop
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-15-0-inplace-terminating/old-shop"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2027-01-09T23:05:22Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-09T23:05:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop
  namespace: release-v0-15-0-inplace-terminating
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
    createdAt: "2027-01-09T23:05:22Z"
    creationStamp: "2027-01-09T23:05:22.813136Z"
    deployedAt: "2027-01-09T23:05:22Z"
    displayName: old-shop
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    hosts: '*'
    id: old-shop
    origin: Created
    state: deployed
    subscriptionKeyHeader: Subscription-Key
    subscriptionValidation: Missing
    updatedAt: "2027-01-09T23:05:22Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2027-01-09T23:05:22Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:22Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:05:22Z"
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
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  name: pruned
  namespace: release-v0-15-0-inplace-terminating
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
    crossplane.io/external-create-pending: "2027-01-09T23:05:20Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:05:21Z"
    crossplane.io/external-name: uid(subscription/customer)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/customer)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f5b6c262-e3b1-4dea-a633-1aef4d90f0ff","fields":{"apiId":"pruned","applicationId":"app-customer"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/customer-connection)","key":"token","resourceVersion":"1868"}'
  creationTimestamp: "2027-01-09T23:05:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: customer
  namespace: release-v0-15-0-inplace-terminating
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
    apiInternalId: f5b6c262-e3b1-4dea-a633-1aef4d90f0ff
    applicationId: app-customer
    createdAt: "2027-01-09T23:05:21Z"
    creationStamp: "2027-01-09T23:05:21.112989Z"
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
    tokenIssuedAt: "2027-01-09T23:05:20Z"
    updatedAt: "2027-01-09T23:05:21.112989Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:05:22Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:21Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:05:21Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:05:22Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:05:22Z"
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
    crossplane.io/external-name: bff67a82-07d5-4ac8-89c6-c1c89b7f6a08
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"bff67a82-07d5-4ac8-89c6-c1c89b7f6a08","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"f5b6c262-e3b1-4dea-a633-1aef4d90f0ff","fields":{"apiId":"pruned","applicationId":"app-exported"},"lateInitialized":["status"],"managesStatus":true}'
  creationTimestamp: "2027-01-09T23:05:20Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: exported
  namespace: release-v0-15-0-inplace-terminating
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
    apiInternalId: f5b6c262-e3b1-4dea-a633-1aef4d90f0ff
    applicationId: app-exported
    createdAt: "2027-01-09T23:05:20Z"
    creationStamp: "2027-01-09T23:05:20.487438Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    externalRefId: bff67a82-07d5-4ac8-89c6-c1c89b7f6a08
    gatewayId: the-gateway
    id: bff67a82-07d5-4ac8-89c6-c1c89b7f6a08
    origin: Imported
    status: ACTIVE
    updatedAt: "2027-01-09T23:05:20.487438Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:05:21Z"
    message: the token was set outside the provider; to manage it, name a Secret with
      that token in spec.forProvider.subscriptionTokenSecretRef. To end it and get
      a new token, set spec.writeConnectionSecretToRef and give the annotation gateway.apiplatform.crossplane.io/rotate-token
      a new value (a value that was already set at the import does not rotate the
      token)
    observedGeneration: 1
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2027-01-09T23:05:22Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: ApiMissing
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:05:22Z"
    message: 'the RestApi of API "pruned" was deleted, so the API is soft-deleted
      and its calls get 404; to bring it back with its tokens and keys, apply its
      manifest again in the same namespace, or give a new RestApi there the annotation
      crossplane.io/external-name: pruned'
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:21Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:05:22Z"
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
    crossplane.io/external-name: uid(subscription/old-shopper)
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  name: new-shopper
  namespace: release-v0-15-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: Subscription "old-shopper" has the same external name; delete it if you
      have renamed it, which hands its subscription over, or else give this Subscription
      another external name
    observedGeneration: 1
    reason: Conflict
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: Subscription "old-shopper" has the same external name; delete it if you
      have renamed it, which hands its subscription over, or else give this Subscription
      another external name
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: 'observe failed: Subscription "old-shopper" has the same external name;
      delete it if you have renamed it, which hands its subscription over, or else
      give this Subscription another external name'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:05:23Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:05:22Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:05:23Z"
    crossplane.io/external-name: uid(subscription/old-shopper)
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"uid(subscription/old-shopper)","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"8f36bc52-379e-42c5-9719-4a2f131868b7","fields":{"apiId":"old-shop","applicationId":"app-shopper"}}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/shopper-connection)","key":"token","resourceVersion":"1929"}'
  creationTimestamp: "2027-01-09T23:05:22Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-09T23:05:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shopper
  namespace: release-v0-15-0-inplace-terminating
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
    apiInternalId: 8f36bc52-379e-42c5-9719-4a2f131868b7
    applicationId: app-shopper
    createdAt: "2027-01-09T23:05:23Z"
    creationStamp: "2027-01-09T23:05:23.024704Z"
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
    tokenIssuedAt: "2027-01-09T23:05:22Z"
    updatedAt: "2027-01-09T23:05:23.024704Z"
  conditions:
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:05:23Z"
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
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  name: pruned-vendor
  namespace: release-v0-15-0-inplace-terminating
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
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  name: new-shop-key
  namespace: release-v0-15-0-inplace-terminating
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
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: ApiKey "old-shop-key" has the same external name; delete it if you have
      renamed it, which hands its key over, or else give this ApiKey another external
      name
    observedGeneration: 1
    reason: Conflict
    status: "False"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: ApiKey "old-shop-key" has the same external name; delete it if you have
      renamed it, which hands its key over, or else give this ApiKey another external
      name
    observedGeneration: 1
    reason: Unavailable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: 'observe failed: ApiKey "old-shop-key" has the same external name; delete
      it if you have renamed it, which hands its key over, or else give this ApiKey
      another external name'
    observedGeneration: 1
    reason: ReconcileError
    status: "False"
    type: Synced
  - lastTransitionTime: "2027-01-09T23:05:23Z"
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
    crossplane.io/external-create-pending: "2027-01-09T23:05:22Z"
    crossplane.io/external-create-succeeded: "2027-01-09T23:05:23Z"
    crossplane.io/external-name: old-shop-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"old-shop-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2027-01-09T23:05:22Z","issuer":"","parent":"RestApi/old-shop"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"old-shop-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/old-shop"}'
  creationTimestamp: "2027-01-09T23:05:22Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-09T23:05:23Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: old-shop-key
  namespace: release-v0-15-0-inplace-terminating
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
    creationStamp: "2027-01-09T23:05:23.012779Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: old-shop-key
    issuedAt: "2027-01-09T23:05:22Z"
    parentId: old-shop
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    message: RestApi "old-shop" does not ask callers for a key; add the policy api-key-auth
      to its spec
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2027-01-09T23:05:23Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T23:05:23Z"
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
  subscriptionId: YzJlOWI5MzAtYWM0MC00OTQ0LTg2ZDItMzhiNmE5ZDlmYWNm
  token: WUZXNVhUQVE0WDJFUUNQVlBaRzczWFZHN1RNUTNZRDRVT0dBVElTTlVYNlpSQTI2SFBBRw==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:05:20.723324228Z"
  creationTimestamp: "2027-01-09T23:05:20Z"
  name: customer-connection
  namespace: release-v0-15-0-inplace-terminating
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
  subscriptionId: YmZmNjdhODItMDdkNS00YWM4LTg5YzYtYzFjODliN2Y2YTA4
kind: Secret
metadata:
  creationTimestamp: "2027-01-09T23:05:21Z"
  name: exported-connection
  namespace: release-v0-15-0-inplace-terminating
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
  creationTimestamp: "2027-01-09T23:05:18Z"
  name: gateway
  namespace: release-v0-15-0-inplace-terminating
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiKey: RjVRRVE3REVQTDRPUk5RTTJTNElGV0RSTEpWRE02V0lYWk9WT0ZZVFg0R1dPNU5JNlZPRg==
  name: b2xkLXNob3Ata2V5
  parentId: b2xkLXNob3A=
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/api-seen-at: "2027-01-09T23:05:22Z"
    gateway.apiplatform.crossplane.io/rotate-token: ""
  creationTimestamp: "2027-01-09T23:05:23Z"
  name: shop-key
  namespace: release-v0-15-0-inplace-terminating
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
  subscriptionId: YTFlYzBiZWMtZjNjMC00Y2ZkLWI2Y2QtNTcxNDA3NmQ1ZTM2
  token: WFYyNUtRU0hBNTVVUVcyTFhUSTRHUEw3S0FVUElWS1VKMjVBVTI1TDdGUk82VExFNEY1Rg==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2027-01-09T23:05:22.956424936Z"
  creationTimestamp: "2027-01-09T23:05:22Z"
  name: shopper-connection
  namespace: release-v0-15-0-inplace-terminating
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
  creationTimestamp: "2027-01-09T23:05:19Z"
  name: vendor
  namespace: release-v0-15-0-inplace-terminating
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/new-shop-key)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: new-shop-key
    uid: uid(apikey/new-shop-key)
  uid: uid(providerconfigusage/0075f0c6-becc-45bd-9482-d1af4bc67641)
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
  creationTimestamp: "2027-01-09T23:05:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/old-shop)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: old-shop
    uid: uid(restapi/old-shop)
  uid: uid(providerconfigusage/369d7acc-97a4-476d-a85d-47bc00645346)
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
  creationTimestamp: "2027-01-09T23:05:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/old-shop-key)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: old-shop-key
    uid: uid(apikey/old-shop-key)
  uid: uid(providerconfigusage/a01d15c7-b74a-4401-b6a5-637313b26362)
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
  creationTimestamp: "2027-01-09T23:05:22Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/old-shopper)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: old-shopper
    uid: uid(subscription/old-shopper)
  uid: uid(providerconfigusage/a1ec0bec-f3c0-4cfd-b6cd-5714076d5e36)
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
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/new-shop)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: new-shop
    uid: uid(restapi/new-shop)
  uid: uid(providerconfigusage/b06d4023-a56a-49d4-9445-ef9499acb330)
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
  creationTimestamp: "2027-01-09T23:05:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/customer)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: customer
    uid: uid(subscription/customer)
  uid: uid(providerconfigusage/c2e9b930-ac40-4944-86d2-38b6a9d9facf)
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
  creationTimestamp: "2027-01-09T23:05:20Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/exported)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: exported
    uid: uid(subscription/exported)
  uid: uid(providerconfigusage/db559025-e8ef-4fa2-8bb3-193c729827af)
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
  creationTimestamp: "2027-01-09T23:05:23Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/new-shopper)
  namespace: release-v0-15-0-inplace-terminating
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: new-shopper
    uid: uid(subscription/new-shopper)
  uid: uid(providerconfigusage/e7851c64-1d95-4472-8f77-c0131ebeda1a)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: new-shopper
