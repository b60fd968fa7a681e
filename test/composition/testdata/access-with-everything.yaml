# examples/composition/access.yaml with every optional field.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: default
  name: tablet-app
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: once
spec:
  crossplane:
    compositionRef:
      name: apiaccess-patch-and-transform
  productRef:
    name: books
  api: v1
  plan: bronze
  application: tablet-app
  suspended: true
  secretName: the-secret
  externalRefId: the-id
  billingCustomerId: c-1
  billingSubscriptionId: s-1
  tokenSecretRef:
    name: the-token
    key: t
