# Import an existing subscription. The external-name annotation is its ID on the gateway.
# apiId and applicationId must match the existing subscription. The provider fills in an
# unset plan and billing IDs once, and keeps a status that denies access. See docs/import.md.
#
# To try the import, create a subscription by hand. On gateways before 2026.10.0, copy the
# id from the response into the annotation.
#
#   curl -u admin:admin http://localhost:9090/api/management/v1/subscriptions \
#     -H 'Content-Type: application/json' -d '{
#       "externalRefId": "made-by-hand", "apiId": "books-v1", "applicationId": "handmade",
#       "subscriptionToken": "a-token-of-its-own", "status": "INACTIVE"}'
#
# The gateway never returns a token, so the existing token stays valid and the connection
# Secret has none. To replace the token, set the rotate-token annotation
# (rotate-generated-token.yaml) or subscriptionTokenSecretRef. On gateways before 2026.10.0,
# that replaces the subscription, which gets a new ID.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: handmade
  annotations:
    crossplane.io/external-name: made-by-hand
spec:
  replacementPolicy: ZeroDowntime
  forProvider:
    apiId: books-v1
    applicationId: handmade
  writeConnectionSecretToRef:
    name: handmade-connection
