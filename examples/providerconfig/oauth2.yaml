# The provider obtains tokens with the OAuth2 client credentials grant, and renews them
# before they expire.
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
