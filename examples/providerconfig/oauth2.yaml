# The provider obtains tokens with the OAuth2 client credentials grant, and renews them
# before they expire. The gateway must trust the server: see docs/connect.md#oauth2.
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: oauth2
stringData:
  clientSecret: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: oauth2
spec:
  endpoint: https://gateway.example.org
  credentials:
    source: OAuth2ClientCredentials
    oauth2:
      tokenURL: https://login.example.org/oauth2/token
      clientID: crossplane
      clientSecretRef:
        namespace: crossplane-system
        name: oauth2
        key: clientSecret
      scopes: [gateway.admin]
      # The name by which the server knows the gateway. Auth0 needs audience, and a server
      # that follows RFC 8707 may need resource.
      # audience: https://gateway.example.org
      # resource: https://gateway.example.org
