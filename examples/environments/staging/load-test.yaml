# Only staging has this Subscription. The base gives it its providerConfigRef.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  name: load-test
spec:
  forProvider:
    apiIdRef:
      name: orders
    subscriptionPlanIdRef:
      name: standard
    applicationId: load-test
    subscriptionTokenSecretRef:
      name: load-test-token
  writeConnectionSecretToRef:
    name: load-test-connection
