apiVersion: meta.pkg.crossplane.io/v1
kind: Function
metadata:
  name: function-apiplatform
  annotations:
    meta.crossplane.io/maintainer: The maintainers of provider-apiplatform, https://github.com/crossplane-contrib/provider-apiplatform/issues
    meta.crossplane.io/source: https://github.com/crossplane-contrib/provider-apiplatform
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: |
      Composes APIProduct and APIAccess resources for WSO2 API Platform gateways.
    meta.crossplane.io/iconURI: data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA0OCA0OCI+PHRpdGxlPnByb3ZpZGVyLWFwaXBsYXRmb3JtPC90aXRsZT48cmVjdCB3aWR0aD0iNDgiIGhlaWdodD0iNDgiIHJ4PSIxMCIgZmlsbD0iIzM1MzA0ZSIvPjxwYXRoIGQ9Ik0xMSAzN1YyM2ExMyAxMyAwIDAgMSAyNiAwdjE0IiBmaWxsPSJub25lIiBzdHJva2U9IiNmZmYiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTE4IDM3VjI1bTEyIDEyVjI1IiBzdHJva2U9IiNmMmIyMzQiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTggMzdoMzIiIHN0cm9rZT0iI2ZmZiIgc3Ryb2tlLXdpZHRoPSI0IiBzdHJva2UtbGluZWNhcD0icm91bmQiLz48Y2lyY2xlIGN4PSIyNCIgY3k9IjIyIiByPSIzIiBmaWxsPSIjNTFjOWMyIi8+PC9zdmc+
    meta.crossplane.io/readme: |
      The composition function of `configuration-apiplatform`. It handles no other composite resources.

      | for | it composes |
      |---|---|
      | an `APIProduct` with APIs | a `RestApi` for each API, and a `SubscriptionPlan` for each plan that the product defines |
      | an `APIProduct` with an LLM | an `LlmProxy` for each approval |
      | an `APIAccess` | a `Subscription`, or for an LLM an `ApiKey`, which writes the team's Secret |

      A product also gets Usages that protect it and its APIs, and a ConfigMap that lists its accesses. See
      [Set up self-service](https://github.com/crossplane-contrib/provider-apiplatform/blob/main/docs/self-service.md).
spec:
  crossplane:
    version: ">=v2.0.0"
  capabilities:
  - composition
