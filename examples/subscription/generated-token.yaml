# The provider generates a token and stores it in the connection Secret before it sends
# the token to the gateway. To read the token:
#
#   kubectl -n default get secret reports-connection -o jsonpath='{.data.token}' | base64 -d
#
# The Secret also has the keys subscriptionId, apiId and, if the provider config sets
# spec.gateway.invocationURL, url.
#
# Without externalRefId, the provider requests this resource's UID as the subscription ID.
# Gateways before 2026.10.0 assign their own ID.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: reports
spec:
  forProvider:
    apiIdRef:
      name: books-v1
    subscriptionPlanIdRef:
      name: bronze
    applicationId: reports
  writeConnectionSecretToRef:
    name: reports-connection
