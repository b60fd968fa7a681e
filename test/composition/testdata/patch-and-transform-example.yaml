# What function-patch-and-transform should make of examples/composition/access.yaml,
# without names and owners.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  annotations:
    crossplane.io/composition-resource-name: subscription
  labels:
    access.apiplatform.crossplane.io/product: books
spec:
  adoptionPolicy: IfExclusive
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  writeConnectionSecretToRef:
    name: tablet-app
  forProvider:
    apiIdRef:
      name: books.v1
    subscriptionPlanIdRef:
      name: books.bronze
    applicationId: tablet-app
    status: ACTIVE
---
apiVersion: protection.crossplane.io/v1beta1
kind: Usage
metadata:
  namespace: default
  annotations:
    crossplane.io/composition-resource-name: usage
spec:
  of:
    apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIProduct
    resourceRef:
      name: books
  by:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    resourceSelector:
      matchControllerRef: true
