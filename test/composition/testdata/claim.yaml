---
apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
kind: XAPIAccess
metadata:
  labels:
    crossplane.io/claim-name: reports
    crossplane.io/claim-namespace: default
  name: reports-x7f3k
spec:
  api: v1
  application: reports
  claimRef:
    apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
    kind: APIAccess
    name: reports
    namespace: default
  plan: gold
  productRef:
    name: books
  resourceRefs:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    name: reports-x7f3k-1608ca308689
    namespace: default
status:
  api: v1
  claimConditionTypes:
  - Accepted
  - Applied
  - SecretPublished
  - TokenInForce
  - Reconciling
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
    message: Secret "reports" does not have token, subscriptionId and apiId yet; it
      is written once the gateway has the subscription. If it is deleted it is written
      again; a new token then replaces the old token, which on a legacy gateway needs
      the product's spec.replacementPolicy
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
  reason: Creating
  secret:
    name: reports
    token: Generated
  summary: 'books/v1: Creating (asked for gold)'
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    access.apiplatform.crossplane.io/access: reports
    access.apiplatform.crossplane.io/api: v1
    access.apiplatform.crossplane.io/plan: gold
    crossplane.io/composition-resource-name: subscription
  generateName: reports-x7f3k-
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/claim-name: reports
    crossplane.io/claim-namespace: default
    crossplane.io/composite: reports-x7f3k
  name: reports-x7f3k-1608ca308689
  namespace: default
  ownerReferences:
  - apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: XAPIAccess
    name: reports-x7f3k
    uid: 8df4f644-fe58-560f-87d3-df5ff45c8be2
spec:
  adoptionPolicy: IfExclusive
  forProvider:
    apiIdRef:
      name: books.v1
    applicationId: reports
    status: ACTIVE
    subscriptionPlanIdRef:
      name: books.gold
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  writeConnectionSecretToRef:
    name: reports
