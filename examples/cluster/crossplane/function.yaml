# The Function that self-service needs. The Configuration would install it too, but with a Pod
# that the Pod Security Standard "restricted" refuses. So apply this file first.
apiVersion: pkg.crossplane.io/v1beta1
kind: DeploymentRuntimeConfig
metadata:
  name: function-apiplatform
spec:
  deploymentTemplate:
    spec:
      selector: {}
      template:
        spec:
          containers:
          - name: package-runtime
            resources:
              requests: {cpu: 100m, memory: 256Mi}
            # A gRPC probe would fail, because the function asks for Crossplane's client certificate.
            readinessProbe:
              tcpSocket: {port: 9443}
              periodSeconds: 2
            securityContext:
              allowPrivilegeEscalation: false
              capabilities: {drop: [ALL]}
              readOnlyRootFilesystem: true
              runAsNonRoot: true
              seccompProfile: {type: RuntimeDefault}
---
apiVersion: pkg.crossplane.io/v1
kind: Function
metadata:
  name: crossplane-contrib-function-apiplatform
spec:
  package: xpkg.crossplane.io/crossplane-contrib/function-apiplatform:v0.16.0
  runtimeConfigRef:
    name: function-apiplatform
