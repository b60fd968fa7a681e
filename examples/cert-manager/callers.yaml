# Fills the ConfigMap partners-ca of ../mutual-tls/callers.yaml. Needs cert-manager and
# trust-manager, with their default namespace cert-manager.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  namespace: cert-manager
  name: partners-bootstrap
spec:
  selfSigned: {}
---
# To change the CA's key, copy this Certificate as partners-2, and add it to the Bundle.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  namespace: cert-manager
  name: partners-1
spec:
  isCA: true
  commonName: partners-1
  secretName: partners-1
  duration: 43800h
  privateKey:
    rotationPolicy: Never  # The default, Always, locks out all callers at each renewal.
  issuerRef:
    name: partners-bootstrap
---
apiVersion: trust.cert-manager.io/v1alpha1
kind: Bundle
metadata:
  name: partners-ca
spec:
  sources:
  - secret: {name: partners-1, key: tls.crt}
  target:
    configMap:
      key: ca.crt
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: default
---
# Issues the callers' certificates.
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata:
  name: partners
spec:
  ca:
    secretName: partners-1
