# Callers log in with a client certificate from a CA in the ConfigMap partners-ca.
# ../cert-manager/callers.yaml fills it, from a Bundle and a CA with rotationPolicy: Never.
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
    vhosts:
      main: payments.example.org
    upstream:
      main:
        url: http://payments.internal.example.org:8080
    policies:
    - name: mtls-auth
      params:
        accept:
        - ca: partners  # The Certificate above.
          match:  # Optional: admit only these of the CA's certificates.
            dnsSANs: [shop.example.org]
    operations:
    - method: GET
      path: /status
