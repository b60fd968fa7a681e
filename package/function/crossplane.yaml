apiVersion: meta.pkg.crossplane.io/v1
kind: Function
metadata:
  name: function-apiplatform
  annotations:
    meta.crossplane.io/maintainer: The Crossplane Authors
    meta.crossplane.io/source: github.com/crossplane-contrib/provider-apiplatform
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: |
      Composes APIProduct and APIAccess resources for WSO2 API Platform gateways.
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
