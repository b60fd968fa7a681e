# Default values. The table in README.md is generated from these comments.
# See docs/install.md for how to install, upgrade and uninstall the chart.

# Ignored by this chart. An umbrella chart can use it as the `condition` of its dependency.
enabled: true

# Replaces the chart's name in the names of the created objects.
nameOverride: ""

# Replaces the whole generated name of the created objects.
fullnameOverride: ""

# Labels added to every object that the chart creates, except for `extraObjects`. They replace the chart's own, but not those that select the pods.
commonLabels: {}

image:
  # Image of the provider. The provider's Crossplane package also works as the image.
  repository: xpkg.crossplane.io/crossplane-contrib/provider-apiplatform
  # Image tag. Default: `v` followed by the chart's appVersion.
  tag: ""
  # Image digest (`sha256:…`). It takes precedence over the tag.
  digest: ""
  # Image pull policy: `Always`, `IfNotPresent` or `Never`.
  pullPolicy: IfNotPresent

# Image pull Secrets, as `[{name: …}]`.
imagePullSecrets: []

# Number of replicas. Only the leader reconciles; the others are standbys. More than one replica requires `provider.leaderElection`.
replicas: 1

# The provider's flags: `minPoll` sets `--min-poll`, and so on. An empty value leaves the flag at its default; see docs/operations.md#flags.
provider:
  # Poll interval. The provider detects and corrects drift at a gateway within this time.
  poll: 30s
  # Approximate interval at which an unchanged managed resource is reconciled.
  resync: 1h
  # Shortest interval that the annotation `crossplane.io/poll-interval` can request.
  minPoll: 10s
  # Interval at which Crossplane's metrics count the managed resources; empty means the poll interval.
  pollStateMetric: ""
  # Limit on background reconciles per second, across all kinds. Requests to the Kubernetes API server are limited to five times this rate.
  maxReconcileRate: 100
  # Namespaces whose managed resources are reconciled; empty means all. The namespaces must exist. The provider can write Secrets and create objects only in these namespaces. It still reads all namespaces, and may patch its own kinds there, so that a deleted namespace can go. To limit its access to Secrets, set `secretNamespaces`.
  watchNamespaces: []
  # Namespaces whose Secrets and ConfigMaps the provider may use; empty means all. The chart then grants a Role in each, and no ClusterRole for them. Include the namespace of the gateways' credentials. See docs/security.md#limit-access-to-secrets.
  secretNamespaces: []
  # ID of this cluster in the owner annotation of APIs at a gateway. Default: the UID of the namespace kube-system. Keep the same ID when you restore resources to another cluster.
  clusterId: ""
  # Use leader election, so that only one pod reconciles at a time, even during a rollout.
  leaderElection: true
  # Namespace of the leader election Lease. Default: the release's namespace.
  leaderElectionNamespace: ""
  # Name of the leader election Lease. Releases that share a Lease namespace need different names. Default: the name of the Deployment.
  leaderElectionId: ""
  # Time after the leader's last renewal of the Lease at which another pod takes over. Default: `15s`.
  leaderElectionLeaseDuration: ""
  # Time for which the leader works on while it cannot renew the Lease. It must be shorter than the Lease's duration. Default: `10s`.
  leaderElectionRenewDeadline: ""
  # Address that serves metrics. `"0"` disables metrics.
  metricsBindAddress: :8080
  # Address that serves /healthz and /readyz. `"0"` disables both, and removes the pod's probes.
  healthProbeBindAddress: :8081
  # Address that serves Go profiles, without authentication. Use `127.0.0.1:6060` with `kubectl port-forward`. `"0"` disables profiling.
  pprofBindAddress: "0"
  # Enable debug logging.
  debug: false
  # Enable support for `spec.managementPolicies`.
  enableManagementPolicies: true
  # Create a ProviderConfigUsage for each managed resource. Usages are for information only; without them, each create and delete costs the API server one write less.
  enableUsages: true
  # Send every change made at a gateway to Crossplane's change log service. Add that service's container with `sidecars`.
  enableChangelogs: false
  # Socket of the change log service. With `enableChangelogs`, the chart mounts the volume `changelogs` at the socket's folder. Mount that volume in the sidecar too.
  changelogsSocketPath: /var/run/changelogs/changelogs.sock

# Extra arguments for the provider, for flags that have no chart value.
extraArgs: []

# Environment variables of the provider's container, such as `HTTPS_PROXY`, in the format of a container's `env`.
env: []

# Sources of more environment variables, in the format of a container's `envFrom`.
envFrom: []

crds:
  # Install the CRDs and upgrade them with the chart. Helm never deletes the CRDs, even if you turn this off later.
  install: true
  # Extra annotations for the CRDs. The annotations that prevent their deletion are always set.
  annotations: {}

serviceAccount:
  # Create the provider's ServiceAccount.
  create: true
  # Name of the ServiceAccount. Default: the name of the Deployment. Required if `create` is false. Do not share the ServiceAccount with other pods.
  name: ""
  # Annotations for the ServiceAccount.
  annotations: {}

rbac:
  # Create the provider's roles and bindings. If false, grant the permissions in templates/rbac.yaml yourself.
  create: true

tenantRoles:
  # Create view, edit and admin ClusterRoles for tenants. Only the admin role can write ProviderConfigs. The roles grant nothing until you bind them with RoleBindings.
  create: true
  # Aggregate the tenant roles into Kubernetes' built-in view, edit and admin roles. Everyone with a built-in role then also has the matching tenant role.
  aggregate: false

# Labels for the pods.
podLabels: {}

# Annotations for the pods.
podAnnotations: {}

# Annotations for the Deployment.
deploymentAnnotations: {}

# The Deployment's update `strategy`.
strategy: {}

# Number of old ReplicaSets to keep.
revisionHistoryLimit: 3

# Security context of the pods. On OpenShift, set `runAsUser` and `runAsGroup` to null.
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

# CPU and memory requests and limits of the provider's container. See docs/performance.md#sizing.
resources:
  requests:
    cpu: 50m
    memory: 128Mi
  limits:
    memory: 512Mi

# Timing of the startup probe. The default gives the provider 2 minutes to start.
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

# Seconds that the provider has to shut down. The next leader recovers any gateway request that was interrupted.
terminationGracePeriodSeconds: 30

# Priority class of the pods.
priorityClassName: ""

# Entries for the pods' /etc/hosts, as `[{ip: …, hostnames: […]}]`.
hostAliases: []

# The pods' `dnsConfig`.
podDnsConfig: {}

# Node selector of the pods.
nodeSelector:
  kubernetes.io/os: linux

# Tolerations of the pods.
tolerations: []

# Affinity of the pods.
affinity: {}

# Topology spread constraints of the pods. The default prefers different nodes. A constraint without a labelSelector selects the provider's pods.
topologySpreadConstraints:
- maxSkew: 1
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: ScheduleAnyway

# Extra containers in the pods, such as a change log service or a TLS proxy.
sidecars: []

# Extra volumes for the pods.
volumes: []

# Extra volume mounts for the provider's container.
volumeMounts: []

# Extra manifests, as strings or objects. Helm renders each as a template. The provider's own kinds need their CRDs first, so add those after the first install.
extraObjects: []

podDisruptionBudget:
  # Create a PodDisruptionBudget that allows one eviction at a time. It is skipped with a single replica, so that it never blocks a node drain.
  enabled: true

metrics:
  service:
    # Create a Service for the metrics. It is skipped if `provider.metricsBindAddress` is `"0"` or a loopback address.
    enabled: true
    # Port of the metrics Service.
    port: 8080
    # Annotations for the metrics Service.
    annotations: {}
  podMonitor:
    # Create a PodMonitor. Requires the Prometheus operator's CRDs.
    enabled: false
    # Labels by which Prometheus selects the PodMonitor.
    labels: {}
    # Scrape interval. Default: the interval configured in Prometheus.
    interval: ""
    # More fields of the PodMonitor's endpoint, such as `relabelings` and `metricRelabelings`.
    endpointAdditionalProperties: {}
  prometheusRule:
    # Create a PrometheusRule with the alerts in cluster/monitoring/alerts.yaml. Requires the Prometheus operator's CRDs.
    enabled: false
    # Labels by which Prometheus selects the PrometheusRule.
    labels: {}
    # Include the alert ApiPlatformSubscriptionsUnowned. Turn it off if other clients also create subscriptions at your gateways.
    unownedSubscriptions: true
  dashboard:
    # Create a ConfigMap with the Grafana dashboard in cluster/monitoring/dashboard.json.
    enabled: false
    # Labels by which Grafana's sidecar finds the dashboard ConfigMap.
    labels:
      grafana_dashboard: "1"
    # Annotations for the dashboard ConfigMap, for example to choose a Grafana folder.
    annotations: {}

networkPolicy:
  # Create a NetworkPolicy that blocks all traffic to and from the provider's pods, except the traffic allowed below.
  enabled: false
  # Gateways, OAuth2 authorization servers and proxies that the provider may reach. Each entry has `ports`, and either a `cidr` or a `namespace` with optional `podLabels`.
  gateways: []
  apiServer:
    # Addresses of the Kubernetes API server. Default: any address. Use the endpoints behind the Service `kubernetes`, not its cluster IP.
    cidrs: []
    # Ports of the Kubernetes API server.
    ports: [443, 6443]
  dns:
    # DNS servers that the provider may reach, as NetworkPolicy peers. Add node-local DNS caches here.
    to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          k8s-app: kube-dns
    # Ports on which the DNS pods listen.
    ports: [53]
  # Clients that may scrape the metrics, as NetworkPolicy peers. Default: none. Set this with `metrics.podMonitor.enabled`, or Prometheus cannot scrape.
  metricsFrom: []
  # Extra egress rules for the NetworkPolicy.
  extraEgress: []
  # Extra ingress rules for the NetworkPolicy.
  extraIngress: []
