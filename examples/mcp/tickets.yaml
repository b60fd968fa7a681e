# An MCP server behind the gateway, at /tickets/mcp. The gateway checks the caller's token, and sends
# its own token to the server.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: tickets-server
stringData:
  token: replace-this-with-your-token
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Mcp
metadata:
  namespace: default
  name: tickets
spec:
  forProvider:
    displayName: Tickets
    version: v1.0
    context: /tickets
    upstream:
      url: http://tickets.example.org:3001/mcp  # The server's whole endpoint. For gateway 1.1.0, leave out /mcp.
      auth:
        header: Authorization
        valuePrefix: "Bearer "
        valueSecretRef: {name: tickets-server, key: token}
    policies:
    - name: mcp-auth
      version: v1
      params:
        issuers: [company-idp]  # A key manager in the gateway's configuration.
