apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  name: standard
spec:
  forProvider:
    planName: Standard
    throttleLimitCount: 1000
    throttleLimitUnit: Hour
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  name: orders
spec:
  forProvider:
    displayName: Orders
    version: v1.0
    context: /orders
    upstream:
      main:
        # Each overlay sets its own backend. This host does not exist.
        url: http://orders.invalid
    subscriptionPlanRefs:
    - name: standard
    # Without this policy, anyone can call the API without a token.
    policies:
    - name: subscription-validation
      version: v1
    operations:
    - method: GET
      path: /open
