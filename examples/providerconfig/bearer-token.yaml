# A bearer token that another system, such as an external secret store, obtains and
# renews. The provider uses a new token within seconds of a change to the Secret.
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: bearer-token
stringData:
  token: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: bearer-token
spec:
  endpoint: https://gateway.example.org
  credentials:
    source: BearerToken
    bearerToken:
      secretRef:
        namespace: crossplane-system
        name: bearer-token
        key: token
