# Blocks deletion of the self-service Configuration while this ClusterUsage exists.
# Deleting the Configuration would delete the APIProduct and APIAccess definitions, and
# with them every team's access.
apiVersion: protection.crossplane.io/v1beta1
kind: ClusterUsage
metadata:
  name: configuration-apiplatform-is-in-use
spec:
  of:
    apiVersion: pkg.crossplane.io/v1
    kind: Configuration
    resourceRef:
      name: configuration-apiplatform
  reason: teams have accesses by it; delete those first.
