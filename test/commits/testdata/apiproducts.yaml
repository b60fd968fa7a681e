# The cluster has no Crossplane. This CRD only stores products, so that diff finds them in a pruned namespace.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: apiproducts.access.apiplatform.crossplane.io
spec:
  group: access.apiplatform.crossplane.io
  names: {kind: APIProduct, plural: apiproducts}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
