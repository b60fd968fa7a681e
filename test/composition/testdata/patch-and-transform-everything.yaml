# The same for access-with-everything.yaml.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  annotations:
    crossplane.io/composition-resource-name: subscription
    gateway.apiplatform.crossplane.io/rotate-token: once
  labels:
    access.apiplatform.crossplane.io/product: books
spec:
  adoptionPolicy: IfExclusive
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  writeConnectionSecretToRef:
    name: the-secret
  forProvider:
    apiIdRef:
      name: books.v1
    subscriptionPlanIdRef:
      name: books.bronze
    applicationId: tablet-app
    externalRefId: the-id
    billingCustomerId: c-1
    billingSubscriptionId: s-1
    status: INACTIVE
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
