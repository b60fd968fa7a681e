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
    - apiVersion: v1
      kind: ConfigMap
      name: apiplatform-access-f066fac6b6a5
  plan: bronze
  productRef:
    name: books
status:
  conditions:
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: WatchCircuitClosed
    status: "True"
    type: Responsive
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: there is no APIProduct "books" in namespace "default"; name an existing
      product and its namespace in spec.productRef, or ask the platform team to create
      it
    reason: ProductMissing
    status: "False"
    type: Accepted
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: there is no subscription; the condition Accepted says why
    reason: NotAccepted
    status: "False"
    type: Applied
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: there is no subscription, so there is no Secret
    reason: NotAccepted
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
      it
    reason: ProductMissing
    status: "True"
    type: Reconciling
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: 'Unready resources: ProductMissing'
    reason: Creating
    status: "False"
    type: Ready
  message: there is no APIProduct "books" in namespace "default"; name an existing
    product and its namespace in spec.productRef, or ask the platform team to create
    it
  observedGeneration: 0
  reason: ProductMissing
  requestedApi: v1
  requestedPlan: bronze
  requestedProduct: default/books
  summary: 'no access: ProductMissing'
---
apiVersion: v1
data:
  message: there is no APIProduct "books" in namespace "default"; name an existing
    product and its namespace in spec.productRef, or ask the platform team to create
    it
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
