# The token that API consumers send. Editing it rotates the token.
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
    # The requested subscription ID. Gateways before 2026.10.0 assign their own.
    externalRefId: books-web-shop
    apiIdRef:
      name: books-v1
    subscriptionPlanIdRef:
      name: bronze
    applicationId: web-shop
    # No status: the default is ACTIVE. With "status: ACTIVE" in Git, a GitOps tool would
    # undo a revocation by kubectl.
    subscriptionTokenSecretRef:
      name: web-shop-token
  # Consumers read the token from this Secret, which gets a new token only after the gateway.
  writeConnectionSecretToRef:
    name: web-shop-connection
