# Health checks for Flux 2.5 or later. Flux waits until every resource is applied on the
# gateway, and fails at once on an error that needs your action. For temporary errors,
# such as a missing API or an unreachable gateway, and for those that another object of the
# same commit may mend, Flux waits until the timeout. See docs/operations.md#gitops.
#
# If this cluster alone manages the gateway, set spec.ownership to Exclusive on the provider
# config. A new cluster then takes over plans and subscriptions; see docs/backup.md.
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
      !c.reason.endsWith('Missing') && !(c.reason in ['PlanPending', 'Replacing'])) ||
      status.conditions.exists(c, c.type == 'Drifted' && c.status == 'True') &&
      spec.forProvider.?status.orValue('ACTIVE') != 'ACTIVE' && status.?atProvider.?status.orValue('') == 'ACTIVE'
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type in ['Synced', 'Applied'] && c.status == 'False') &&
      !(spec.forProvider.?status.orValue('ACTIVE') != 'ACTIVE' && status.?atProvider.?status.orValue('') == 'ACTIVE')
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: SubscriptionPlan
    failed: &failed >-
      status.conditions.exists(c, c.type == 'Applied' && c.status == 'False' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      !c.reason.endsWith('Missing') && !(c.reason in ['PlanPending', 'Replacing', 'RouteConflict',
      'Expired', 'Suspended', 'CertificateNotYetValid', 'KeyExpired', 'AuthHeaderMismatch']))
    current: &current >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type in ['Synced', 'Applied'] && c.status == 'False')
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: ApiKey
    failed: *failed
    # An expired or suspended key is not Ready. Its access has ended once the gateway lacks
    # the key, or has expired it, unless the router may still accept it.
    current: >-
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False') &&
      !status.conditions.exists(c, c.type == 'Applied' && c.reason == 'Replacing') &&
      status.conditions.exists(c, c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      (c.type == 'Ready' && c.status == 'True' || c.type == 'Applied' && c.reason in ['Expired', 'Suspended'] &&
      !status.conditions.exists(s, s.type == 'StaleAtRouter' && s.status == 'True') &&
      (!status.?atProvider.?creationStamp.hasValue() ||
      has(status.atProvider.expiresAt) && status.atProvider.expiresAt <= c.lastTransitionTime)))
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: ManagedSecret
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Certificate
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Agent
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
    failed: >-
      status.conditions.exists(c, c.type == 'Ready' && c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      status.conditions.exists(c, c.type in ['Accepted', 'Applied'] && c.status == 'False' &&
      !c.reason.endsWith('Missing') && !(c.reason in ['PlanPending', 'ApprovalPending', 'Replacing', 'Deleting',
      'NotAccepted', 'ProductNotReady', 'ApiUnknown', 'PlanUnknown', 'GatewayUnavailable']))
    current: &composite >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type in ['Synced', 'Accepted', 'Applied', 'ApisReady', 'PlansReady', 'ModelReady'] && c.status != 'True') &&
      !(spec.?suspended.orValue(false) && status.?state.orValue('') == 'ACTIVE')
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIProduct
    current: *composite
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ClusterProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
