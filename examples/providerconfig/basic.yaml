# Basic authentication. The gateway's management port uses plain HTTP. If you do not trust
# the network between cluster and gateway, put a TLS proxy in front of the gateway
# (tls-*.yaml). See docs/connect.md#authentication.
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
  # No path is needed for gateway 1.1.0 or later.
  endpoint: http://gateway.example.org:9090
  credentials:
    source: Basic
    basic:
      # The user needs the admin role to manage plans and subscriptions.
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: basic
        key: password
