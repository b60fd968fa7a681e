# A subscription that refers to a RestApi and a SubscriptionPlan. Change
# subscriptionPlanIdRef to change the plan, or remove it to remove the rate limit.
# On gateways before 2026.10.0, both need a replacementPolicy, as in change-plan.yaml.
#
# The examples in this folder need examples/quickstart: the provider config default, the
# API books-v1, and the plans bronze and gold.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: mobile-app-token
stringData:
  token: replace-me-too-with-something-long-and-random
---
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
      name: bronze
    applicationId: mobile-app
    subscriptionTokenSecretRef:
      name: mobile-app-token
