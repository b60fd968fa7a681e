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
            # Without the probe, a Pod that exits on a mistyped flag replaces a good one.
            readinessProbe:
              httpGet: {path: /readyz, port: 8081}
              periodSeconds: 2
            # Meets the Pod Security Standard "restricted".
            securityContext:
              allowPrivilegeEscalation: false
              capabilities: {drop: [ALL]}
              readOnlyRootFilesystem: true
              runAsNonRoot: true
              seccompProfile: {type: RuntimeDefault}
