# A plain Subscription to a product's API from another namespace. There, a product tracks
# only APIAccesses, so add a Usage: Crossplane then refuses to delete the API while this
# Subscription exists.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: another-team
  name: partner-portal
spec:
  forProvider:
    apiId: books.v1
    subscriptionPlanName: books.bronze
    applicationId: partner-portal
  writeConnectionSecretToRef:
    name: partner-portal
---
apiVersion: protection.crossplane.io/v1beta1
kind: Usage
metadata:
  namespace: another-team
  name: partner-portal-uses-books
spec:
  of:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    resourceRef:
      namespace: default
      name: books.v1
  by:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    resourceRef:
      name: partner-portal
