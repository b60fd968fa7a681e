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
      name: web-shop-6f7dcb4727cc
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
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: the managed resource is being created
    reason: Creating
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
    message: the managed resource is being created
    reason: Creating
    status: "True"
    type: Reconciling
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: 'Unready resources: subscription'
    reason: Creating
    status: "False"
    type: Ready
  message: the managed resource is being created
  observedGeneration: 0
  reason: Creating
  secret:
    name: web-shop
    token: Generated
  summary: 'books/v1: Creating (asked for bronze)'
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    access.apiplatform.crossplane.io/access: web-shop
    access.apiplatform.crossplane.io/api: v1
    access.apiplatform.crossplane.io/plan: bronze
    crossplane.io/composition-resource-name: subscription
  generateName: web-shop-
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: web-shop
  name: web-shop-6f7dcb4727cc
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
