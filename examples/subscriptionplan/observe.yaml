# Observe a plan that is managed elsewhere. The provider finds the plan by its name.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: platinum
spec:
  managementPolicies: [Observe]
  forProvider:
    planName: Platinum
