# Health checks for Flux 2.5 or later. Flux waits until every resource is applied on the
# gateway, and fails at once on an error that needs your action. For temporary errors,
# such as a missing API, plan or Secret or an unreachable gateway, Flux waits until the
# timeout. See docs/operations.md#gitops.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  namespace: flux-system
  name: apis
spec:
  interval: 10m
  timeout: 3m
  sourceRef:
    kind: GitRepository
    name: apis
  path: ./production
  # Removing a manifest from Git deletes neither the resource nor its gateway object.
  prune: false
  wait: true
  healthCheckExprs:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    # The last clause of each expression detects a subscription that is revoked in Git but
    # still ACTIVE on the gateway.
    failed: >-
      status.conditions.exists(c, c.type == 'Applied' && c.status == 'False' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      c.reason in ['Conflict', 'AdoptionRefused', 'ImmutableField', 'Refused', 'LegacyGateway', 'AmbiguousAttempt', 'GatewayChanged', 'NewerBaseline']) ||
      status.conditions.exists(c, c.type == 'Drifted' && c.status == 'True') &&
      spec.forProvider.?status.orValue('ACTIVE') != 'ACTIVE' && status.?atProvider.?status.orValue('') == 'ACTIVE'
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False') &&
      !status.conditions.exists(c, c.type == 'Applied' && c.reason == 'Replacing') &&
      !(spec.forProvider.?status.orValue('ACTIVE') != 'ACTIVE' && status.?atProvider.?status.orValue('') == 'ACTIVE')
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: SubscriptionPlan
    failed: &failed >-
      status.conditions.exists(c, c.type == 'Applied' && c.status == 'False' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      c.reason in ['Conflict', 'AdoptionRefused', 'ImmutableField', 'Refused', 'LegacyGateway', 'AmbiguousAttempt', 'GatewayChanged', 'NewerBaseline',
      'QuotaExceeded', 'CertificateExpired'])
    current: &current >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False')
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: ApiKey
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: ManagedSecret
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Certificate
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Mcp
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: LlmProviderTemplate
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: LlmProvider
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: LlmProxy
    failed: *failed
    current: *current
  # For claims, repeat this with the group legacy.apiplatform.crossplane.io.
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIAccess
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False') &&
      !status.conditions.exists(c, c.type == 'Applied' && c.reason == 'Replacing') &&
      !(spec.?suspended.orValue(false) && status.?state.orValue('') == 'ACTIVE')
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ClusterProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
