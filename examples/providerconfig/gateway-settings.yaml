# Optional settings that describe the gateway.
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
  # An explicit path. If a reverse proxy adds a prefix, put the prefix before /api.
  endpoint: http://gateway.example.org:9090/api/management/v1
  gateway:
    # Auto, the default, detects the generation from any subscription. Legacy gateways
    # (before 2026.10.0) assign subscription IDs and can change only the status. InPlace
    # gateways (2026.10.0 or later) accept a requested ID and can also change plan and
    # token. See docs/connect.md#gateway-versions.
    generation: Legacy
    # The URL that consumers call. Copied to the key url of connection Secrets.
    invocationURL: https://api.example.org
  # Timeout for one request, from 1s to 1m. Defaults to 30s.
  timeout: 10s
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: gateway-settings
        key: password
