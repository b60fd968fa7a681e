# A plan with every field set. docs/reference/subscriptionplan.md explains how the gateway
# counts requests.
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
    # The gateway stores this time but does not enforce it.
    expiryTime: "2030-12-31T23:59:59Z"
    # INACTIVE rejects new subscriptions. Existing subscriptions keep working.
    status: ACTIVE
