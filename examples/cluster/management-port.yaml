# Allows only the provider to reach the gateway's management port, which uses plain HTTP.
# Gateway and provider must share a cluster whose network plugin enforces NetworkPolicies.
# The traffic stays unencrypted. See docs/security.md#the-management-port.
#
# The pod label and the ports match the gateway's Helm chart. Set the namespace to your
# gateway's. The first peer is a provider installed by Crossplane, and the second is a
# provider installed by Helm.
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
    - port: 9093  # The same API over TLS, if the gateway has that listener.
  # The router and other gateway components fetch their configuration on these ports.
  - from:
    - podSelector: {}
    ports:
    - port: 18000
    - port: 18001
  # The gateway's metrics. Replace monitoring with the namespace of your Prometheus.
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9091
