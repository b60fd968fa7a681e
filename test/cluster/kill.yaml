# Kills the provider in a Pod. The test replaces IMAGE, NODE and POD.
apiVersion: v1
kind: Pod
metadata:
  name: kill
spec:
  nodeName: NODE
  hostPID: true
  restartPolicy: Never
  imagePullSecrets: [{name: registry-login}]
  containers:
  - name: kill
    image: IMAGE
    args: [kill, POD]
    securityContext:
      # To read the environment of another user's process.
      capabilities: {add: [SYS_PTRACE]}
