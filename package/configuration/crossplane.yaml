apiVersion: meta.pkg.crossplane.io/v1
kind: Configuration
metadata:
  name: configuration-apiplatform
  annotations:
    meta.crossplane.io/maintainer: The Crossplane Authors
    meta.crossplane.io/source: github.com/crossplane-contrib/provider-apiplatform
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: |
      Self-service access to APIs on WSO2 API Platform gateways.
    meta.crossplane.io/readme: |
      A platform team offers APIs and plans as an APIProduct. An application team requests
      access with an APIAccess and receives a Secret with the token, the subscription ID and
      the gateway's URL. APIAccess is also available as a claim, with the same fields.
spec:
  crossplane:
    version: ">=v2.0.0"
  dependsOn:
  - apiVersion: pkg.crossplane.io/v1
    kind: Provider
    package: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform
    version: ">=v0.1.0"
  - apiVersion: pkg.crossplane.io/v1
    kind: Function
    package: xpkg.crossplane.io/crossplane-contrib/function-apiplatform
    version: ">=v0.1.0"
