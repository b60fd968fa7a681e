# A generated token that is rotated on a schedule, for an access that expires.
# See docs/rotation.md#rotate-on-a-schedule.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: partner
spec:
  rotation:
    # Rotate every 30 days.
    every: 720h
    # The old token works for another day, and is in the Secret as previousToken.
    overlap: 24h
  # From this time the subscription is INACTIVE. The provider must be running to suspend it.
  expiresAt: "2099-12-31T00:00:00Z"
  forProvider:
    apiIdRef:
      name: books-v1
    subscriptionPlanIdRef:
      name: bronze
    applicationId: partner
  writeConnectionSecretToRef:
    name: partner-connection
