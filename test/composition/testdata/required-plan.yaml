# The plan that observed-subscription.yaml has at the gateway.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: books.bronze
status:
  atProvider:
    id: id-of-bronze
