# What a plan can have. See docs/gateway.md for how the gateway counts calls.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: gold
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  forProvider:
    planName: Gold
    billingPlan: COMMERCIAL
    throttleLimitCount: 10000
    throttleLimitUnit: Hour
    stopOnQuotaReach: true
    # The gateway stores this and does not enforce it.
    expiryTime: "2030-12-31T23:59:59Z"
    # INACTIVE keeps new subscriptions out; existing ones go on.
    status: ACTIVE
