# Observe an existing API without changing it. The Drifted condition lists the fields in
# which the spec differs from the gateway. Once Drifted is False, remove
# managementPolicies to start managing the API. See docs/import.md.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: legacy-orders
  annotations:
    crossplane.io/external-name: orders-v1
spec:
  managementPolicies: [Observe]
  forProvider:
    displayName: Orders
    version: v1.0
    context: /orders
    upstream:
      main:
        url: http://orders.example.org:8080
    operations:
    - method: GET
      path: /orders
