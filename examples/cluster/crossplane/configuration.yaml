apiVersion: pkg.crossplane.io/v1
kind: Configuration
metadata:
  name: configuration-apiplatform
spec:
  package: xpkg.crossplane.io/crossplane-contrib/configuration-apiplatform:v0.16.0
