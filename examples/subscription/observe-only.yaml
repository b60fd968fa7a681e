# Watch a subscription that somebody else manages, without ever writing to the
# gateway: its state is in status.atProvider, and if it differs from what is given
# here the condition Drifted says in what. Deleting this object leaves it there.
#
# Use this under a control plane, which removes plans and subscriptions that it
# does not know. To try it, create a subscription by hand as for import.yaml, with
# the ID watched-by-hand, the application watched and another token.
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
