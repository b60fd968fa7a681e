# To offer one plan in several products, create a standalone SubscriptionPlan and refer to
# it from each product.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: silver
spec:
  forProvider:
    planName: Silver
    throttleLimitCount: 1000
    throttleLimitUnit: Hour
---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  namespace: default
  name: authors
spec:
  # Blocks deletion of the product, even when no APIAccess uses it.
  protected: true
  # Rotates generated tokens every 90 days. The old token works for one more day.
  rotation:
    every: 2160h
    overlap: 24h
  apis:
  - name: v1
    forProvider:
      displayName: Authors
      version: v1.0
      context: /authors
      upstream:
        main:
          url: http://authors.example.org:8080
      # Without this policy, anyone can call the API without a token.
      policies:
      - name: subscription-validation
        version: v1
      operations:
      - method: GET
        path: /authors
  plans:
  - name: silver
    subscriptionPlanRef:
      name: silver
