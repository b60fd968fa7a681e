apiVersion: pkg.crossplane.io/v1
kind: Provider
metadata:
  name: crossplane-contrib-provider-apiplatform
spec:
  package: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform:v0.16.0
  runtimeConfigRef:
    name: provider-apiplatform
