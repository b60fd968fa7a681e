# Callers log in with a client certificate from the CA in the ConfigMap partners-ca.
# Needs gateway 2026.10.0, and certificates: Allow in the provider config.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  namespace: default
  name: partners
spec:
  forProvider:
    usage: downstream
    certificateConfigMapRef:
      name: partners-ca
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: payments
spec:
  forProvider:
    displayName: Payments
    version: v1.0
    context: /payments
    upstream:
      main:
        url: http://payments.example.org:8080
    policies:
    - name: mtls-auth
      params:
        accept:
        - ca: partners  # The Certificate above.
    operations:
    - method: GET
      path: /status
