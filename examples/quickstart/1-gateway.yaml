# The gateway's endpoint and credentials. Managed resources that do not set
# providerConfigRef use the ClusterProviderConfig named default.
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: gateway-admin
stringData:
  password: admin
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: default
spec:
  endpoint: http://localhost:9090
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: gateway-admin
        key: password
