# Trust a private CA whose certificate is in a ConfigMap, for example from trust-manager.
# The provider uses a renewed certificate within seconds.
#
#   kubectl -n crossplane-system create configmap gateway-ca --from-file=ca.crt
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: tls-ca-configmap
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: tls-ca-configmap
spec:
  endpoint: https://gateway.example.org
  tls:
    # These certificates replace the system's CAs.
    caConfigMapRef:
      namespace: crossplane-system
      name: gateway-ca
      key: ca.crt
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: tls-ca-configmap
        key: password
