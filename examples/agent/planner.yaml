# An A2A agent behind the gateway, at /planner, and a key for one caller. Needs gateway 2026.09.24.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: planner-backend
stringData:
  token: replace-this-with-your-token
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Agent
metadata:
  namespace: default
  name: planner
spec:
  forProvider:
    displayName: Planner
    version: v1.0
    context: /planner
    upstream:
      url: http://planner.example.org:9000
      auth:
        header: Authorization
        valuePrefix: "Bearer "
        valueSecretRef: {name: planner-backend, key: token}
    a2a:
      protocolVersion: "1.0"
      operationConfigs:
        transports:
        - protocolBinding: JSONRPC
        - {protocolBinding: HTTP+JSON, pathPrefix: /v1}
        policies:
        - name: api-key-auth
          version: v1
          params: {key: X-API-Key, in: header}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  namespace: default
  name: planner-travel
spec:
  forProvider:
    parent:
      kind: Agent
      idRef: {name: planner}
  writeConnectionSecretToRef:
    name: planner-travel
