# The token that API consumers send. Editing it rotates the token, except on gateways
# 1.1.0 and 1.2.0, where the old token stays valid.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: web-shop-token
stringData:
  token: replace-me-with-something-long-and-random
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: web-shop
spec:
  forProvider:
    # The requested subscription ID. Gateways 1.1.0 and 1.2.0 assign their own.
    externalRefId: books-web-shop
    apiIdRef:
      name: books-v1
    subscriptionPlanIdRef:
      name: bronze
    applicationId: web-shop
    status: ACTIVE
    subscriptionTokenSecretRef:
      name: web-shop-token
