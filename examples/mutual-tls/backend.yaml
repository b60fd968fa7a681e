# The gateway logs in to a backend with the Secret ledger-client, and trusts the backend
# through the ConfigMap ledger-ca. ../cert-manager/backend.yaml fills both, from a Bundle and a CA
# with rotationPolicy: Never.
# Needs gateway 2026.10.0, and certificates: Allow in the provider config.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  namespace: default
  name: ledger-client
spec:
  forProvider:
    usage: identity
    tlsSecretRef:
      name: ledger-client
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  namespace: default
  name: ledger-ca
spec:
  forProvider:
    certificateConfigMapRef:
      name: ledger-ca
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: ledger
spec:
  forProvider:
    displayName: Ledger
    version: v1.0
    context: /ledger
    upstreamDefinitions:
    - name: ledger
      upstreams:
      - url: https://ledger.example.org
      tls:
        identity: ledger-client
        trustedCAs: [ledger-ca]  # Optional: trust only this CA for this backend.
    upstream:
      main:
        ref: ledger
    operations:
    - method: GET
      path: /entries
