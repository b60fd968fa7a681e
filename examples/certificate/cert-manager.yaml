# Trusts the CA that issued a backend's certificate, from the Secret that cert-manager writes
# and renews. For the Secret of the CA itself, use the key tls.crt.
#
# This is safe only if cert-manager's Certificate of that CA has privateKey.rotationPolicy: Never.
# By default a renewed CA has a new key, and the gateway then refuses the other backends of the CA.
# To change a CA's key, trust both CAs through a Bundle, as in ../cert-manager/backend.yaml.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  namespace: default
  name: backend-ca
spec:
  forProvider:
    certificateSecretRef:
      name: backend-tls
      key: ca.crt
