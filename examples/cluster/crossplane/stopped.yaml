# Stops the provider, for a restore, a move or an uninstallation. See docs/operations.md#stop-the-provider.
#
#   kubectl patch provider.pkg.crossplane.io NAME --type merge -p '{"spec":{"runtimeConfigRef":{"name":"stopped"}}}'
apiVersion: pkg.crossplane.io/v1beta1
kind: DeploymentRuntimeConfig
metadata:
  name: stopped
spec:
  deploymentTemplate:
    spec:
      replicas: 0
      selector: {}
      template: {}
