# Values with which Crossplane's own chart meets the Pod Security Standard "restricted".
imagePullSecrets: [crossplane-login]
securityContextCrossplane: &restricted
  runAsNonRoot: true
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
securityContextRBACManager: *restricted
