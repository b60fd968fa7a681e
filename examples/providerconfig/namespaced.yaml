# A ProviderConfig serves only the managed resources in its own namespace, and reads only
# Secrets in that namespace. Refer to it in a managed resource's spec:
#
#   providerConfigRef:
#     kind: ProviderConfig
#     name: team-gateway
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: team-gateway
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  namespace: default
  name: team-gateway
spec:
  endpoint: http://gateway.example.org:9090
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        name: team-gateway
        key: password
