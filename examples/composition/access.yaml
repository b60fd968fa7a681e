# An APIAccess that selects the Composition in patch-and-transform.yaml.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: default
  name: tablet-app
spec:
  crossplane:
    compositionRef:
      name: apiaccess-patch-and-transform
  productRef:
    name: books
  api: v1
  plan: bronze
  application: tablet-app
  suspended: false
