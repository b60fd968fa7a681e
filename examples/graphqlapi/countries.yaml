# A GraphQL server behind the gateway, and a key for one caller. Needs gateway 2026.10.0.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: GraphQLApi
metadata:
  namespace: default
  name: countries
spec:
  forProvider:
    displayName: Countries
    version: v1.0
    context: /countries/graphql
    upstream:
      main:
        url: http://countries.example.org:4000/graphql
    policies:
    - name: api-key-auth
      version: v1
      params: {key: X-API-Key, in: header}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  namespace: default
  name: countries-atlas
spec:
  forProvider:
    parent:
      kind: GraphQLApi
      idRef: {name: countries}
  writeConnectionSecretToRef:
    name: countries-atlas
