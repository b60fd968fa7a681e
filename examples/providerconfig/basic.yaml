# User and password. The gateway's management port speaks plain HTTP: use this
# where the network between cluster and gateway is trusted, else put a proxy
# with TLS before it (tls-*.yaml).
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: basic
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: basic
spec:
  # Without a path, the provider finds the management path of gateway 1.1.0 or later.
  endpoint: http://gateway.example.org:9090
  credentials:
    source: Basic
    basic:
      # A user with the role admin: the gateway lets nobody else manage plans and
      # subscriptions.
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: basic
        key: password
