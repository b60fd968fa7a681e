# What can be set, and what it is if it is not. The comments are the descriptions in
# README.md, which a test makes of them: see docs/install.md for the reasons.

# Name of the objects, instead of the chart's.
nameOverride: ""

# Full name of the objects, instead of that of the release and the chart.
fullnameOverride: ""

# Labels of all objects.
commonLabels: {}

image:
  # Image of the provider. The Crossplane package is one too.
  repository: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform
  # Tag of the image. Default: `v` and the chart's appVersion.
  tag: ""
  # Digest of the image (`sha256:…`), which counts more than the tag.
  digest: ""
  # When the image is pulled: `Always`, `IfNotPresent` or `Never`.
  pullPolicy: IfNotPresent

# Secrets to pull the image with, as `[{name: …}]`.
imagePullSecrets: []

# How many replicas there are. One works at a time, the others wait; more than one need `provider.leaderElection`.
replicas: 1

# The provider's flags: `minPoll` is `--min-poll`. An empty one is not passed on, and has the default that docs/operations.md tells.
provider:
  # The drift interval: a change made at a gateway is noticed, and set back, within this time.
  poll: 30s
  # About how often a managed resource is reconciled although nothing changed.
  resync: 1h
  # The shortest interval that the annotation `crossplane.io/poll-interval` can ask for.
  minPoll: 10s
  # How many reconciles a second all kinds together may do of what nobody waits for, and a fifth of how many requests a second may be made to the API server.
  maxReconcileRate: 100
  # Namespaces whose managed resources are reconciled; all if there are none. They must exist: the provider may write in these and no others. It reads all.
  watchNamespaces: []
  # Name of this cluster in the ownership marks at a gateway. Default: the UID of the namespace kube-system. Carry it over when objects are restored to another cluster.
  clusterId: ""
  # Let one of several replicas work at a time, also while one replaces another.
  leaderElection: true
  # Namespace of the lease for leader election. Default: that of the release.
  leaderElectionNamespace: ""
  # Name of the lease for leader election, which no other release in its namespace may have. Default: the name of what the chart creates, which is that of the release.
  leaderElectionId: ""
  # Where metrics are served; `"0"` serves none.
  metricsBindAddress: :8080
  # Where /healthz and /readyz are served; `"0"` serves neither, and then there are no probes.
  healthProbeBindAddress: :8081
  # Where Go's profiles are served, to anybody: `127.0.0.1:6060` for `kubectl port-forward`; `"0"` serves none.
  pprofBindAddress: "0"
  # Log what is done in detail.
  debug: false
  # Let `spec.managementPolicies` take effect.
  enableManagementPolicies: true
  # Send every change at a gateway to the change log service, a container that you add with `sidecars`.
  enableChangelogs: false
  # Socket of the change log service. A volume that both containers have is mounted there if enableChangelogs is set.
  changelogsSocketPath: /var/run/changelogs/changelogs.sock

# Further arguments, for flags that an image has and this chart does not know.
extraArgs: []

# Environment of the provider, such as `HTTPS_PROXY`, as a list of a container's `env`.
env: []

# Where further environment is from, as a list of a container's `envFrom`.
envFrom: []

crds:
  # Install the custom resource definitions, and upgrade them with the chart. They are never deleted by Helm, whatever is set here.
  install: true
  # Annotations of the custom resource definitions, beside those that keep them.
  annotations: {}

serviceAccount:
  # Create the ServiceAccount that the provider runs as.
  create: true
  # Name of the ServiceAccount. Default: the name of what the chart creates; one that is not created must be named, and must be none that other pods have.
  name: ""
  # Annotations of the ServiceAccount.
  annotations: {}

rbac:
  # Grant the provider what it needs. Without it you do, as templates/rbac.yaml shows.
  create: true

tenantRoles:
  # Create ClusterRoles for people who declare objects in a namespace: view, edit, and admin, who may also write ProviderConfigs. They are for RoleBindings; nobody has them by being created.
  create: true
  # Make these a part of Kubernetes' own roles view, edit and admin: whoever has one of those in a namespace has them too, today and later.
  aggregate: false

# Labels of the pods.
podLabels: {}

# Annotations of the pods.
podAnnotations: {}

# Annotations of the Deployment.
deploymentAnnotations: {}

# How pods are replaced, as a Deployment's `strategy`.
strategy: {}

# How many old ReplicaSets are kept.
revisionHistoryLimit: 3

# Security context of the pods. On OpenShift set `runAsUser` and `runAsGroup` to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault

# Security context of the provider's container.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
    - ALL

# What the provider's container needs and may use. docs/benchmarks.md has what was measured, up to 10,000 subscriptions.
resources:
  requests:
    cpu: 50m
    memory: 128Mi
  limits:
    memory: 512Mi

# Timing of the startup probe, which allows the provider 2 minutes to start.
startupProbe:
  periodSeconds: 2
  failureThreshold: 60

# Timing of the liveness probe.
livenessProbe:
  periodSeconds: 10
  failureThreshold: 3

# Timing of the readiness probe.
readinessProbe:
  periodSeconds: 5
  failureThreshold: 3

# How many seconds a provider that is told to end has to do so. What it has begun at a gateway it finishes, or finds again.
terminationGracePeriodSeconds: 30

# Name of the pods' priority class.
priorityClassName: ""

# Labels of the nodes that the pods may run on.
nodeSelector:
  kubernetes.io/os: linux

# Taints of nodes that the pods tolerate.
tolerations: []

# Affinity of the pods.
affinity: {}

# How the pods are spread. Default: over nodes, where that is possible. Those without a labelSelector get that of the pods.
topologySpreadConstraints:
- maxSkew: 1
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: ScheduleAnyway

# Further containers of the pods, such as a change log service or a proxy that speaks TLS.
sidecars: []

# Further volumes of the pods.
volumes: []

# Where the provider's container has these volumes.
volumeMounts: []

podDisruptionBudget:
  # Let evictions take one pod at a time. It is created only with more than one replica: a single pod must not keep a node from being drained.
  enabled: true

metrics:
  service:
    # Create a Service of the metrics. There is none where `provider.metricsBindAddress` is `"0"` or a loopback address.
    enabled: true
    # Port of the Service.
    port: 8080
    # Annotations of the Service.
    annotations: {}
  podMonitor:
    # Create a PodMonitor, for the Prometheus operator, whose definitions must be there.
    enabled: false
    # Labels of the PodMonitor, by which a Prometheus selects it.
    labels: {}
    # How often metrics are scraped. Default: as often as that Prometheus does.
    interval: ""
  prometheusRule:
    # Create the alerts of cluster/monitoring/alerts.yaml, for the Prometheus operator.
    enabled: false
    # Labels of the PrometheusRule, by which a Prometheus selects it.
    labels: {}
  dashboard:
    # Create a ConfigMap with the Grafana dashboard of cluster/monitoring/dashboard.json.
    enabled: false
    # Labels by which Grafana's sidecar finds it.
    labels:
      grafana_dashboard: "1"
    # Annotations of the ConfigMap, such as one that names a folder.
    annotations: {}

networkPolicy:
  # Let the provider's pods reach nothing but what is listed here, and be reached by nobody but who is listed here.
  enabled: false
  # Gateways, and authorization servers for OAuth2: each a `cidr`, or a `namespace` with optional `podLabels`, and `ports`.
  gateways: []
  apiServer:
    # Addresses of the API server. Default: any, since policies see the addresses behind the Service `kubernetes`, which differ from cluster to cluster.
    cidrs: []
    # Ports of the API server.
    ports: [443, 6443]
  dns:
    # Where DNS servers are, as a list of peers of a NetworkPolicy.
    to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          k8s-app: kube-dns
    # Ports of DNS servers, as pods have them.
    ports: [53]
  # Who may read the metrics, as a list of peers of a NetworkPolicy. Default: nobody.
  metricsFrom: []
  # Further rules of a NetworkPolicy for what may be reached.
  extraEgress: []
  # Further rules of a NetworkPolicy for who may reach the pods.
  extraIngress: []
