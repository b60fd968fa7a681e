# A ClusterProviderConfig that only namespaces with a label may use. It also denies
# template expressions, which would let those namespaces read the gateway's environment
# variables and secrets.
#
#   kubectl label namespace default gateway.example.org/tier=production
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: production
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: production
spec:
  allowedNamespaces:
    matchLabels:
      gateway.example.org/tier: production
  endpoint: http://gateway.example.org:9090
  templateExpressions: Deny
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: production
        key: password
