# Credentials for all packages from a private registry. Create the Secret, of type
# kubernetes.io/dockerconfigjson, in Crossplane's namespace.
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: registry-login
spec:
  matchImages:
  - prefix: registry.example.org/platform
  registry:
    authentication:
      pullSecretRef:
        name: registry-login
