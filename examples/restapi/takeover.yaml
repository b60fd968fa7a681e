# Adopt and replace an existing API with this handle, even if another cluster owns it. The
# provider never adopts an API that another RestApi in this cluster owns.
# See docs/import.md#adoption.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: payments
spec:
  adoptionPolicy: Takeover
  forProvider:
    displayName: Payments
    version: v2.0
    context: /payments
    upstream:
      main:
        url: https://payments.example.org
    operations:
    - method: POST
      path: /payments
