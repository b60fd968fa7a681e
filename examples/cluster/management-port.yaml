# The gateway's management port speaks plain HTTP. This keeps everything but the
# provider from it, where gateway and provider are in one cluster and its network
# plugin enforces policies. It does not keep anybody from listening on the network.
#
# The pod label and the ports are those of the gateway's Helm chart. Put in your gateway's
# namespace. The first peer is the provider as Crossplane installs it, the second as Helm does.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  namespace: default
  name: gateway-management-port
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: controller
  policyTypes: [Ingress]
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: crossplane-system
      podSelector:
        matchLabels:
          pkg.crossplane.io/provider: crossplane-contrib-provider-apiplatform
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: crossplane-system
      podSelector:
        matchLabels:
          app.kubernetes.io/name: provider-apiplatform
    ports:
    - port: 9090
  # The router and other parts of the gateway ask for their configuration here.
  - from:
    - podSelector: {}
    ports:
    - port: 18000
    - port: 18001
  # The gateway's metrics. Put in the namespace of your Prometheus.
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9091
