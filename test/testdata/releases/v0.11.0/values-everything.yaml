affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
      - matchExpressions:
        - key: zone
          operator: Exists
commonLabels:
  team: gateways
crds:
  annotations:
    example.org/owner: gateways
    helm.sh/resource-policy: delete
deploymentAnnotations:
  example.org/deployment: "yes"
env:
- name: HTTPS_PROXY
  value: http://proxy:3128
envFrom:
- configMapRef:
    name: environment
extraArgs:
- --some-flag=a b
hostAliases:
- hostnames:
  - gateway.example.org
  ip: 192.0.2.1
image:
  digest: sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  pullPolicy: Always
  repository: registry.example.org/provider
imagePullSecrets:
- name: registry
metrics:
  dashboard:
    annotations:
      folder: Gateways
    enabled: true
  podMonitor:
    enabled: true
    endpointAdditionalProperties:
      relabelings:
      - replacement: prod
        targetLabel: cluster
    interval: 15s
    labels:
      prometheus: main
  prometheusRule:
    enabled: true
    labels:
      prometheus: main
  service:
    annotations:
      prometheus.io/scrape: "true"
    port: 9000
networkPolicy:
  apiServer:
    cidrs:
    - 10.0.0.1/32
    ports:
    - 6443
  enabled: true
  extraEgress:
  - to:
    - ipBlock:
        cidr: 192.0.2.7/32
  extraIngress:
  - from:
    - podSelector: {}
  gateways:
  - cidr: 10.1.2.0/24
    ports:
    - 9090
  - namespace: gateways
    podLabels:
      app: gateway
    ports:
    - 9090
    - 9091
  metricsFrom:
  - namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: monitoring
nodeSelector:
  disk: ssd
podAnnotations:
  example.org/note: "yes"
podDnsConfig:
  options:
  - name: ndots
    value: "2"
podLabels:
  example.org/pod: "yes"
priorityClassName: system-cluster-critical
provider:
  clusterId: prod-eu-1
  debug: true
  enableChangelogs: true
  enableManagementPolicies: false
  leaderElectionNamespace: leases
  watchNamespaces:
  - team-a
  - team-b
replicas: 2
serviceAccount:
  annotations:
    example.org/role: gateways
  name: other
sidecars:
- image: changelogs:v1
  name: changelogs
  volumeMounts:
  - mountPath: /var/run/changelogs
    name: changelogs
strategy:
  type: Recreate
tenantRoles:
  aggregate: true
tolerations:
- key: dedicated
  operator: Exists
topologySpreadConstraints:
- maxSkew: 1
  topologyKey: zone
  whenUnsatisfiable: DoNotSchedule
- labelSelector:
    matchLabels:
      a: b
  maxSkew: 1
  topologyKey: host
  whenUnsatisfiable: DoNotSchedule
volumeMounts:
- mountPath: /more
  name: more
volumes:
- emptyDir: {}
  name: more
