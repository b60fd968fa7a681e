# Rotate a token that the provider generated (generated-token.yaml): any new value
# of this annotation asks for one rotation. The connection Secret has the new
# token as soon as the gateway has accepted it. A legacy gateway cannot change a
# token: there the old one stays valid.
#
#   kubectl annotate gwsub reports --overwrite gateway.apiplatform.crossplane.io/rotate-token="$(date +%s)"
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: reports
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: "2026-12-01"
spec:
  forProvider:
    apiIdRef:
      name: books-v1
    subscriptionPlanIdRef:
      name: bronze
    applicationId: reports
    status: ACTIVE
  writeConnectionSecretToRef:
    name: reports-connection
