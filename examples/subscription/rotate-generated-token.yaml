# Rotate the generated token of generated-token.yaml. Each new value of the annotation
# triggers one rotation. The connection Secret gets the new token once the gateway accepts
# it. On gateways before 2026.10.0, the provider replaces the subscription, which gets a new ID.
# See docs/subscriptions.md#rotate-a-token.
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
  writeConnectionSecretToRef:
    name: reports-connection
