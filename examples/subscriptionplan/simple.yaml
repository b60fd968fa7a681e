# A plan without a rate limit. Only planName is required.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: community
spec:
  forProvider:
    planName: Community
