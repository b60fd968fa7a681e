---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  name: web-shop
  namespace: default
spec:
  api: v1
  application: web-shop
  crossplane:
    resourceRefs:
    - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
      kind: Subscription
      name: web-shop-1a2b3c
    - apiVersion: v1
      kind: ConfigMap
      name: apiplatform-access-f066fac6b6a5
  plan: bronze
  productRef:
    name: books
status:
  api: v1
  conditions:
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: WatchCircuitClosed
    status: "True"
    type: Responsive
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: there is no APIProduct "books" in namespace "default"; name an existing
      product and its namespace in spec.productRef, or ask the platform team to create
      it; until then, this access keeps API "v1" and plan "bronze"
    reason: ProductMissing
    status: "False"
    type: Accepted
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: the managed resource is about to be updated; if that does not happen,
      the events of this object say why
    reason: Pending
    status: Unknown
    type: Applied
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: Secret "web-shop" does not have token, subscriptionId and apiId yet;
      it is written once the gateway has the subscription. If it is deleted it is
      written again; a new token then replaces the old token, which on a legacy gateway
      needs the product's spec.replacementPolicy
    reason: NotPublished
    status: "False"
    type: SecretPublished
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: the state of the token is not known yet
    reason: Unknown
    status: Unknown
    type: TokenInForce
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: there is no APIProduct "books" in namespace "default"; name an existing
      product and its namespace in spec.productRef, or ask the platform team to create
      it; until then, this access keeps API "v1" and plan "bronze"
    reason: ProductMissing
    status: "True"
    type: Reconciling
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: 'Unready resources: ProductMissing, subscription'
    reason: Creating
    status: "False"
    type: Ready
  message: there is no APIProduct "books" in namespace "default"; name an existing
    product and its namespace in spec.productRef, or ask the platform team to create
    it; until then, this access keeps API "v1" and plan "bronze"
  observedGeneration: 0
  plan: bronze
  reason: ProductMissing
  secret:
    name: web-shop
    token: Generated
  subscription:
    name: web-shop-1a2b3c
  summary: 'bronze on books/v1: Pending (asked for something else: ProductMissing)'
---
apiVersion: v1
data:
  message: there is no APIProduct "books" in namespace "default"; name an existing
    product and its namespace in spec.productRef, or ask the platform team to create
    it; until then, this access keeps API "v1" and plan "bronze"
kind: ConfigMap
metadata:
  annotations:
    crossplane.io/composition-resource-name: ProductMissing
  generateName: apiplatform-access-
  labels:
    crossplane.io/composite: web-shop
  name: apiplatform-access-f066fac6b6a5
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIAccess
    name: web-shop
    uid: a1a6e92a-4880-5f34-95e8-7f887c526a1c
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    access.apiplatform.crossplane.io/access: web-shop
    access.apiplatform.crossplane.io/api: v1
    access.apiplatform.crossplane.io/plan: bronze
    crossplane.io/composition-resource-name: subscription
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: web-shop
  name: web-shop-1a2b3c
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIAccess
    name: web-shop
    uid: a1a6e92a-4880-5f34-95e8-7f887c526a1c
spec:
  adoptionPolicy: IfExclusive
  forProvider:
    apiIdRef:
      name: books.v1
    applicationId: web-shop
    status: ACTIVE
    subscriptionPlanIdRef:
      name: books.bronze
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  writeConnectionSecretToRef:
    name: web-shop
