apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: web-shop-1a2b3c
  annotations:
    crossplane.io/composition-resource-name: subscription
    access.apiplatform.crossplane.io/api: v1
    access.apiplatform.crossplane.io/plan: bronze
  labels:
    access.apiplatform.crossplane.io/product: books
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  writeConnectionSecretToRef:
    name: web-shop
  forProvider:
    apiIdRef:
      name: books.v1
    subscriptionPlanIdRef:
      name: books.bronze
    applicationId: web-shop
    status: ACTIVE
status:
  deployed: true
  atProvider:
    subscriptionPlanId: id-of-bronze
  conditions:
  - type: Ready
    status: "True"
    reason: Available
    lastTransitionTime: "2026-12-01T00:00:00Z"
