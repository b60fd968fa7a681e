# Trusts the CA that issued a backend's certificate, from the Secret that cert-manager writes
# and renews. For the Secret of the CA itself, use the key tls.crt.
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
