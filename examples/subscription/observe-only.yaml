# Observe a subscription without writing to the gateway. status.atProvider shows its
# state, and the Drifted condition lists differences from the spec. Deleting this resource
# leaves the subscription on the gateway. See docs/import.md#observe-only.
#
# Use this mode if the gateway is connected to a WSO2 control plane, which deletes plans
# and subscriptions that it does not know.
#
# To try it, create a subscription by hand as in import.yaml, with the ID watched-by-hand,
# the application watched and a different token.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: watched
  annotations:
    crossplane.io/external-name: watched-by-hand
spec:
  forProvider:
    apiId: books-v1
    applicationId: watched
    status: ACTIVE
  managementPolicies: [Observe]
