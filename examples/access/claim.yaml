# An APIAccess as a claim. The product must be in the claim's namespace, and the Secret is
# written there.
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
