apiVersion: apiextensions.crossplane.io/v1alpha1
kind: ManagedResourceActivationPolicy
metadata:
  name: apiplatform
spec:
  activate:
  - restapis.gateway.apiplatform.crossplane.io
  - subscriptionplans.gateway.apiplatform.crossplane.io
