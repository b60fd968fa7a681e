# Adopt and replace an existing API with this handle, even if another cluster owns it. The
# provider never adopts an API that another RestApi in this cluster owns.
# See docs/import.md#adoption.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: invoices
spec:
  adoptionPolicy: Takeover
  forProvider:
    displayName: Invoices
    version: v2.0
    context: /invoices
    upstream:
      main:
        url: https://invoices.example.org
    operations:
    - method: POST
      path: /invoices
