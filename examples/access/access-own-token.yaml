# An APIAccess with the team's own token and a requested subscription ID. The Secret
# mobile-app-access receives a copy of the token, with the subscription ID and the URL.
# Editing the Secret mobile-app-own-token rotates the token. Gateways before 2026.10.0 assign
# their own ID.
#
# The product must allow own tokens first:
#   kubectl patch apiproduct books --type merge -p '{"spec":{"ownTokens":"Allow"}}'
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: mobile-app-own-token
stringData:
  token: replace-me-with-something-long-and-random
---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: default
  name: mobile-app
spec:
  productRef:
    name: books
  api: v2
  plan: gold
  application: mobile-app
  externalRefId: shelf-mobile-app
  tokenSecretRef:
    name: mobile-app-own-token
  secretName: mobile-app-access
