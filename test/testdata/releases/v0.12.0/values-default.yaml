affinity: {}
commonLabels: {}
crds:
  annotations: {}
  install: true
deploymentAnnotations: {}
enabled: true
env: []
envFrom: []
extraArgs: []
extraObjects: []
fullnameOverride: ""
hostAliases: []
image:
  digest: ""
  pullPolicy: IfNotPresent
  repository: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform
  tag: ""
imagePullSecrets: []
livenessProbe:
  failureThreshold: 3
  periodSeconds: 10
metrics:
  dashboard:
    annotations: {}
    enabled: false
    labels:
      grafana_dashboard: "1"
  podMonitor:
    enabled: false
    endpointAdditionalProperties: {}
    interval: ""
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}
    unownedSubscriptions: true
  service:
    annotations: {}
    enabled: true
    port: 8080
nameOverride: ""
networkPolicy:
  apiServer:
    cidrs: []
    ports:
    - 443
    - 6443
  dns:
    ports:
    - 53
    to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  enabled: false
  extraEgress: []
  extraIngress: []
  gateways: []
  metricsFrom: []
nodeSelector:
  kubernetes.io/os: linux
podAnnotations: {}
podDisruptionBudget:
  enabled: true
podDnsConfig: {}
podLabels: {}
podSecurityContext:
  runAsGroup: 65532
  runAsNonRoot: true
  runAsUser: 65532
  seccompProfile:
    type: RuntimeDefault
priorityClassName: ""
provider:
  changelogsSocketPath: /var/run/changelogs/changelogs.sock
  clusterId: ""
  debug: false
  enableChangelogs: false
  enableManagementPolicies: true
  enableUsages: true
  healthProbeBindAddress: :8081
  leaderElection: true
  leaderElectionId: ""
  leaderElectionLeaseDuration: ""
  leaderElectionNamespace: ""
  leaderElectionRenewDeadline: ""
  maxReconcileRate: 100
  metricsBindAddress: :8080
  minPoll: 10s
  poll: 30s
  pollStateMetric: ""
  pprofBindAddress: "0"
  resync: 1h
  secretNamespaces: []
  watchNamespaces: []
rbac:
  create: true
readinessProbe:
  failureThreshold: 3
  periodSeconds: 5
replicas: 1
resources:
  limits:
    memory: 512Mi
  requests:
    cpu: 50m
    memory: 128Mi
revisionHistoryLimit: 3
securityContext:
  allowPrivilegeEscalation: false
  capabilities:
    drop:
    - ALL
  readOnlyRootFilesystem: true
serviceAccount:
  annotations: {}
  create: true
  name: ""
sidecars: []
startupProbe:
  failureThreshold: 60
  periodSeconds: 2
strategy: {}
tenantRoles:
  aggregate: false
  create: true
terminationGracePeriodSeconds: 30
tolerations: []
topologySpreadConstraints:
- maxSkew: 1
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: ScheduleAnyway
volumeMounts: []
volumes: []
