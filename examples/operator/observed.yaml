# Observes a plan, an API and a subscription that the gateway's own operator created. The
# provider writes nothing to the gateway. Once the Drifted condition is False, remove
# managementPolicies to start managing them. Follow the steps in
# docs/from-gateway-operator.md.
#
# This Secret must contain the token that consumers already use, from the
# subscriptionToken field of the operator's object.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: orders-shop-token
stringData:
  token: the-token-that-consumers-have
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: silver
  annotations:
    # status.id of the operator's object.
    crossplane.io/external-name: PLAN-ID
spec:
  managementPolicies: [Observe]
  forProvider:
    planName: Silver
    throttleLimitCount: 1000
    throttleLimitUnit: Hour
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: orders
  annotations:
    # metadata.name of the operator's object.
    crossplane.io/external-name: orders-v1
spec:
  managementPolicies: [Observe]
  forProvider:
    displayName: Orders
    version: v1.0
    context: /orders
    upstream:
      main:
        url: http://orders.example.org:8080
    operations:
    - method: GET
      path: /orders
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: orders-shop
  annotations:
    # status.id of the operator's object.
    crossplane.io/external-name: SUBSCRIPTION-ID
spec:
  managementPolicies: [Observe]
  forProvider:
    apiId: orders-v1
    applicationId: shop
    subscriptionPlanIdRef:
      name: silver
    status: ACTIVE
    subscriptionTokenSecretRef:
      name: orders-shop-token
