# Mutual TLS: present a client certificate to the proxy in front of the gateway. The
# Secret has the type kubernetes.io/tls, which cert-manager writes. The provider uses a
# renewed certificate within seconds.
#
#   kubectl -n crossplane-system create secret tls gateway-client --cert=tls.crt --key=tls.key
#   kubectl -n crossplane-system create secret generic gateway-ca --from-file=ca.crt
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: tls-client-certificate
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: tls-client-certificate
spec:
  endpoint: https://gateway.example.org
  tls:
    clientCertSecretRef:
      namespace: crossplane-system
      name: gateway-client
    caSecretRef:
      namespace: crossplane-system
      name: gateway-ca
      key: ca.crt
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: tls-client-certificate
        key: password
