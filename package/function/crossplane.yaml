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
      The composition function that configuration-apiplatform uses. For an APIProduct, it
      composes a RestApi for each API and a SubscriptionPlan for each plan. For an APIAccess,
      it composes a Subscription, which writes the requesting team's Secret. The function
      does not handle other composite resources.
spec:
  crossplane:
    version: ">=v2.0.0"
  capabilities:
  - composition
