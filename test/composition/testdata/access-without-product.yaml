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
    resourceRefs: []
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
    message: there is no APIProduct "books" in namespace "default"; name an existing product in spec.productRef, or ask the platform team to create it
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
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: Creating
    status: "False"
    type: Ready
  summary: 'no access: ProductMissing'
