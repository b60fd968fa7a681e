# Blocks deletion of the Provider while this ClusterUsage exists. Deleting the Provider
# would delete its CRDs and resources with no controller left to finalize them. The
# resources would stay, and block a reinstall, until you remove their finalizers by hand.
# Crossplane's alpha flag --enable-provider-deletion-protection is an alternative.
apiVersion: protection.crossplane.io/v1beta1
kind: ClusterUsage
metadata:
  name: provider-apiplatform-is-in-use
spec:
  of:
    apiVersion: pkg.crossplane.io/v1
    kind: Provider
    resourceRef:
      name: crossplane-contrib-provider-apiplatform
  reason: APIs and subscriptions depend on it; delete or hand over those first.
