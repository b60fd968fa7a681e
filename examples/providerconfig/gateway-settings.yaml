# What can be said about the gateway itself. All of it is optional.
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: gateway-settings
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: gateway-settings
spec:
  # A path of its own, for a reverse proxy.
  endpoint: http://gateway.example.org:9090/api/management/v1
  gateway:
    # Auto (the default) learns it from any subscription that is read.
    # Legacy gateways choose the ID of a subscription themselves, and can change
    # nothing of it but its status; InPlace ones take the ID that is asked for,
    # and change plan and token in place.
    generation: Legacy
    # Where consumers call the APIs. Handed out as key url of connection Secrets.
    invocationURL: https://api.example.org
  # Of one request, 1s to 1m; 30s if absent.
  timeout: 10s
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: gateway-settings
        key: password
