apiVersion: v1
kind: Namespace
metadata:
  name: production
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  name: gateway
spec:
  endpoint: http://gateway.production.example.org:9090
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        name: gateway-login
        key: password
