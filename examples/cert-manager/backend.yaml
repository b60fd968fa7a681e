# Fills the Secret ledger-client and the ConfigMap ledger-ca of ../mutual-tls/backend.yaml. Needs
# cert-manager and trust-manager, with their default namespace cert-manager.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  namespace: cert-manager
  name: ledger-bootstrap
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  namespace: cert-manager
  name: ledger-1
spec:
  isCA: true
  commonName: ledger-1
  secretName: ledger-1
  duration: 43800h
  privateKey:
    rotationPolicy: Never  # The default, Always, ends the trust in the backend at each renewal.
  issuerRef:
    name: ledger-bootstrap
---
apiVersion: trust.cert-manager.io/v1alpha1
kind: Bundle
metadata:
  name: ledger-ca
spec:
  sources:
  - secret: {name: ledger-1, key: tls.crt}
  target:
    configMap:
      key: ca.crt
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: default
---
# Issues the certificates of the backend and of the gateway.
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata:
  name: ledger
spec:
  ca:
    secretName: ledger-1
---
# The gateway's identity. Unlike a CA, it may get a new key at each renewal.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  namespace: default
  name: ledger-client
spec:
  commonName: gateway
  secretName: ledger-client
  usages: [digital signature, client auth]
  issuerRef:
    kind: ClusterIssuer
    name: ledger
