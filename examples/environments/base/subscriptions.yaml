# The provider generates a separate token in each environment.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  name: shop
spec:
  forProvider:
    apiIdRef:
      name: orders
    subscriptionPlanIdRef:
      name: standard
    applicationId: shop
  writeConnectionSecretToRef:
    name: shop-connection
