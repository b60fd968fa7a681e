# Move the subscription in by-reference.yaml to another plan. Its token stays the same.
# On gateways before 2026.10.0, the provider deletes the subscription and creates it again
# with a new ID, so calls can be refused for a few seconds.
# See docs/resources.md#change-the-plan.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: mobile-app
spec:
  # Gateways before 2026.10.0 need this to change a plan, which can refuse calls for a few
  # seconds. There it also lets a lost or overwritten connection Secret end the callers' token.
  replacementPolicy: AllowDowntime
  forProvider:
    externalRefId: books-mobile-app
    apiIdRef:
      name: books-v1
    subscriptionPlanIdRef:
      name: gold
    applicationId: mobile-app
    subscriptionTokenSecretRef:
      name: mobile-app-token
