apiVersion: meta.pkg.crossplane.io/v1
kind: Configuration
metadata:
  name: configuration-apiplatform
  annotations:
    meta.crossplane.io/maintainer: The Crossplane Authors
    meta.crossplane.io/source: github.com/crossplane-contrib/provider-apiplatform
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: |
      Self-service access to APIs and LLMs on WSO2 API Platform gateways.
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
  dependsOn:
  - apiVersion: pkg.crossplane.io/v1
    kind: Provider
    package: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform
    version: ">=v0.1.0"
  - apiVersion: pkg.crossplane.io/v1
    kind: Function
    package: xpkg.crossplane.io/crossplane-contrib/function-apiplatform
    version: ">=v0.1.0"
