# If the gateway already has a plan with this name, adopt the plan and apply this spec.
# The provider never adopts a plan that another SubscriptionPlan owns.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: silver
spec:
  adoptionPolicy: IfUnique
  forProvider:
    planName: Silver
    throttleLimitCount: 1000
    throttleLimitUnit: Hour
