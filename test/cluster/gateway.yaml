# The emulated gateway. The test replaces IMAGE, and creates the namespace and the Secret.
apiVersion: v1
kind: Pod
metadata:
  name: gateway
  labels: {app: gateway}
spec:
  imagePullSecrets: [{name: registry-login}]
  containers:
  - name: gateway
    image: IMAGE
    args: [gateway]
    readinessProbe:
      tcpSocket: {port: 8080}
      periodSeconds: 1
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
spec:
  selector: {app: gateway}
  ports:
  - {name: management, port: 9090}
  - {name: router, port: 8080}
