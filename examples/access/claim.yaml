# An APIAccess as a claim. The Secret is written to the claim's namespace.
apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: default
  name: reports
spec:
  productRef:
    name: books
  api: v1
  plan: gold
  application: reports
