apiVersion: meta.pkg.crossplane.io/v1
kind: Configuration
metadata:
  name: configuration-apiplatform
  annotations:
    meta.crossplane.io/maintainer: The maintainers of provider-apiplatform, https://github.com/crossplane-contrib/provider-apiplatform/issues
    meta.crossplane.io/source: https://github.com/crossplane-contrib/provider-apiplatform
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: |
      Self-service access to APIs and LLMs on WSO2 API Platform gateways.
    meta.crossplane.io/iconURI: data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA0OCA0OCI+PHRpdGxlPnByb3ZpZGVyLWFwaXBsYXRmb3JtPC90aXRsZT48cmVjdCB3aWR0aD0iNDgiIGhlaWdodD0iNDgiIHJ4PSIxMCIgZmlsbD0iIzM1MzA0ZSIvPjxwYXRoIGQ9Ik0xMSAzN1YyM2ExMyAxMyAwIDAgMSAyNiAwdjE0IiBmaWxsPSJub25lIiBzdHJva2U9IiNmZmYiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTE4IDM3VjI1bTEyIDEyVjI1IiBzdHJva2U9IiNmMmIyMzQiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTggMzdoMzIiIHN0cm9rZT0iI2ZmZiIgc3Ryb2tlLXdpZHRoPSI0IiBzdHJva2UtbGluZWNhcD0icm91bmQiLz48Y2lyY2xlIGN4PSIyNCIgY3k9IjIyIiByPSIzIiBmaWxsPSIjNTFjOWMyIi8+PC9zdmc+
    meta.crossplane.io/readme: |
      A platform team offers APIs or an LLM, with plans, as an `APIProduct`. An application team
      requests access with an `APIAccess` in its own namespace, and receives a Secret with a token
      or key and the URL to call. The product's owner approves and denies requests, and retires
      APIs. `APIAccess` is also available as a Crossplane v1 claim.

      Self-service also needs roles and admission policies, which a package cannot carry. Follow
      [Set up self-service](https://github.com/crossplane-contrib/provider-apiplatform/blob/main/docs/self-service.md).
spec:
  crossplane:
    version: ">=v2.0.0"
  # The build raises these versions to the version of this package.
  dependsOn:
  - apiVersion: pkg.crossplane.io/v1
    kind: Provider
    package: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform
    version: ">=v0.1.0"
  - apiVersion: pkg.crossplane.io/v1
    kind: Function
    package: xpkg.crossplane.io/crossplane-contrib/function-apiplatform
    version: ">=v0.1.0"
