# The subscription of the tutorial. It needs the plan in ../quickstart/2-plans.yaml.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: kiosk
spec:
  forProvider:
    apiIdRef:
      name: cinema-v1
    subscriptionPlanIdRef:
      name: bronze
    applicationId: kiosk
  rotation:
    overlap: 1h
  writeConnectionSecretToRef:
    name: kiosk-connection
