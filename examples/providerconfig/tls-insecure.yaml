# Skip certificate verification. Use this only for experiments: anyone on the network path
# can impersonate the gateway and read the credentials.
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: tls-insecure
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: tls-insecure
spec:
  endpoint: https://gateway.example.org
  tls:
    insecureSkipVerify: true
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: tls-insecure
        key: password
