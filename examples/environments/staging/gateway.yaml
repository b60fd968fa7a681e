apiVersion: v1
kind: Namespace
metadata:
  name: staging
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  name: gateway
spec:
  endpoint: http://gateway.staging.example.org:9090
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        name: gateway-login
        key: password
