# Import an existing plan by its ID on the gateway. planName must match the plan's name.
# The provider fills in unset fields from the gateway once.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: trial
  annotations:
    crossplane.io/external-name: 5f1c2a9e-6d6b-4f0c-9a5e-0d9c7a1b2c3d
spec:
  forProvider:
    planName: Trial
