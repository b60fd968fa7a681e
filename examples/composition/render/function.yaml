# For crossplane composition render, which takes only Functions in this file.
# Docker pulls the package, so name the registry and the version that you pushed it to.
apiVersion: pkg.crossplane.io/v1
kind: Function
metadata:
  name: crossplane-contrib-function-apiplatform
spec:
  package: xpkg.crossplane.io/crossplane-contrib/function-apiplatform:v0.16.0
