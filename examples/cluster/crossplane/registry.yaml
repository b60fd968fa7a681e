# Makes Crossplane pull this project's three packages from your own registry, also when
# they are dependencies. Other packages are not affected. Push them first:
#
#   make xpkg-push REGISTRY=registry.example.org/platform VERSION=v0.16.0
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: provider-apiplatform
spec:
  matchImages:
  - prefix: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform
  rewriteImage:
    prefix: registry.example.org/platform/provider-apiplatform
---
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: function-apiplatform
spec:
  matchImages:
  - prefix: xpkg.crossplane.io/crossplane-contrib/function-apiplatform
  rewriteImage:
    prefix: registry.example.org/platform/function-apiplatform
---
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: configuration-apiplatform
spec:
  matchImages:
  - prefix: xpkg.crossplane.io/crossplane-contrib/configuration-apiplatform
  rewriteImage:
    prefix: registry.example.org/platform/configuration-apiplatform
