# Sets the cluster ID, which the provider writes into the owner annotation of each API on
# a gateway. Refer to this config in the Provider's spec.runtimeConfigRef.
# See docs/install.md#set-the-cluster-id.
apiVersion: pkg.crossplane.io/v1beta1
kind: DeploymentRuntimeConfig
metadata:
  name: provider-apiplatform
spec:
  deploymentTemplate:
    spec:
      selector: {}
      template:
        spec:
          containers:
          - name: package-runtime
            args: [--cluster-id=my-cluster]
