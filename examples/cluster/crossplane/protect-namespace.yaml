# Blocks deletion of the namespace platform while this ClusterUsage exists. Deleting the namespace
# would delete its products, even those with spec.protected, and end every team's access to them.
apiVersion: protection.crossplane.io/v1beta1
kind: ClusterUsage
metadata:
  name: namespace-platform-is-in-use
spec:
  of:
    apiVersion: v1
    kind: Namespace
    resourceRef:
      name: platform
  reason: teams use its APIProducts; delete those first.
