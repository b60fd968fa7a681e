# Stops the provider, so that you can uninstall it without changing anything on a gateway.
# If the Provider already has a DeploymentRuntimeConfig, set replicas to 0 there instead.
# See docs/uninstall.md.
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
