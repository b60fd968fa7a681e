# Takes over the subscription and the generated token of examples/subscription/generated-token.yaml.
# See docs/self-service.md#offer-an-existing-api.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  # The namespace of the former Subscription.
  namespace: default
  name: reports
spec:
  productRef:
    name: library
  api: v1
  # The former Subscription's plan, applicationId and connection Secret.
  plan: bronze
  application: reports
  secretName: reports-connection
