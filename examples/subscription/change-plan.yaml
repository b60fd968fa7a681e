# Move the subscription in by-reference.yaml to another plan. Its ID and token stay the
# same. Gateways 1.1.0 and 1.2.0 cannot change the plan, and the Applied condition then
# reports LegacyGateway. See docs/resources.md#change-the-plan.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: mobile-app
spec:
  forProvider:
    externalRefId: books-mobile-app
    apiIdRef:
      name: books-v1
    subscriptionPlanIdRef:
      name: gold
    applicationId: mobile-app
    status: ACTIVE
    subscriptionTokenSecretRef:
      name: mobile-app-token
