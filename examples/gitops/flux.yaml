# Health checks for Flux 2.5 or later. Flux waits until every resource is applied on the
# gateway, and fails at once on an error that needs your action. For temporary errors,
# such as a missing API or an unreachable gateway, and for those that another object of the
# same commit may mend, Flux waits until the timeout. See docs/gitops.md.
#
# While Flux waits, it applies no further commit of that Kustomization. Subscriptions, keys and
# accesses therefore have their own, so that a blocked API does not delay a revocation.
#
# Never set force: true. Flux would delete a live subscription over a typing mistake.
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
  retryInterval: 1m
  timeout: 1m
  sourceRef:
    kind: GitRepository
    name: apis
  # Everything but Subscriptions, ApiKeys and APIAccesses.
  path: ./production/apis
  # Removing a manifest from Git deletes neither the resource nor its gateway object.
  prune: false
  wait: true
  healthCheckExprs:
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
  # The other kinds have the same checks.
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Agent
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Certificate
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: GraphQLApi
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: LlmProvider
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: LlmProviderTemplate
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: LlmProxy
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: ManagedSecret
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Mcp
    failed: *failed
    current: *current
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    failed: *failed
    current: *current
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIProduct
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type in ['Synced', 'Accepted', 'Applied', 'ApisReady', 'PlansReady', 'ModelReady'] && c.status != 'True')
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ClusterProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  namespace: flux-system
  name: subscriptions
spec:
  # Do not add dependsOn: Flux would apply no revocation while the APIs are unhealthy. The
  # provider itself waits for a missing API or plan.
  interval: 10m
  # Without this, a failed apply is repeated only after the interval.
  retryInterval: 30s
  # A blocked subscription delays the next commit by this time. Flux allows no shorter timeout.
  timeout: 30s
  sourceRef:
    kind: GitRepository
    name: apis
  # Subscriptions, ApiKeys and APIAccesses, and the Secrets with your own tokens and keys.
  path: ./production/subscriptions
  prune: false
  wait: true
  healthCheckExprs:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    # Both expressions end with two cases that the conditions do not show: the subscription is
    # revoked in Git but still ACTIVE on the gateway, or a requested token is not published yet.
    failed: >-
      status.conditions.exists(c, c.type == 'Applied' && c.status == 'False' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      !c.reason.endsWith('Missing') && !(c.reason in ['PlanPending', 'Replacing'])) ||
      status.conditions.exists(c, c.type == 'Drifted' && c.status == 'True') &&
      (spec.forProvider.?status.orValue('ACTIVE') != 'ACTIVE' && status.?atProvider.?status.orValue('') == 'ACTIVE' ||
      has(spec.writeConnectionSecretToRef) && !has(spec.forProvider.subscriptionTokenSecretRef) &&
      !(metadata.?annotations[?'gateway.apiplatform.crossplane.io/rotate-token'].orValue('') in
      ['', status.?atProvider.?handledRotation.orValue('')]))
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type in ['Synced', 'Applied'] && c.status == 'False') &&
      !(spec.forProvider.?status.orValue('ACTIVE') != 'ACTIVE' && status.?atProvider.?status.orValue('') == 'ACTIVE') &&
      (!has(spec.writeConnectionSecretToRef) || has(spec.forProvider.subscriptionTokenSecretRef) ||
      metadata.?annotations[?'gateway.apiplatform.crossplane.io/rotate-token'].orValue('') in
      ['', status.?atProvider.?handledRotation.orValue('')])
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: ApiKey
    failed: >-
      status.conditions.exists(c, c.type == 'Applied' && c.status == 'False' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      !c.reason.endsWith('Missing') && !(c.reason in ['PlanPending', 'Replacing', 'RouteConflict',
      'Expired', 'Suspended', 'Withdrawn', 'CertificateNotYetValid', 'KeyExpired', 'AuthHeaderMismatch']))
    # A generated key that may be updated waits until a requested value is published.
    inProgress: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True') &&
      !status.conditions.exists(c, c.type == 'Applied' && c.status == 'False') &&
      !has(spec.forProvider.apiKeySecretRef) && spec.?managementPolicies.orValue(['*']).exists(p, p in ['*', 'Update']) &&
      !(metadata.?annotations[?'gateway.apiplatform.crossplane.io/rotate-token'].orValue('') in
      ['', status.?atProvider.?handledRotation.orValue('')])
    # An expired, suspended or withdrawn key is not Ready. Its access has ended once the gateway
    # lacks the key, or has expired it, unless the router may still accept it.
    current: >-
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False') &&
      !status.conditions.exists(c, c.type == 'Applied' && c.reason == 'Replacing') &&
      status.conditions.exists(c, c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      (c.type == 'Ready' && c.status == 'True' || c.type == 'Applied' && c.reason in ['Expired', 'Suspended', 'Withdrawn'] &&
      !status.conditions.exists(s, s.type == 'StaleAtRouter' && s.status == 'True') &&
      (!status.?atProvider.?creationStamp.hasValue() ||
      has(status.atProvider.expiresAt) && status.atProvider.expiresAt <= c.lastTransitionTime)))
  # For claims, repeat this with the group legacy.apiplatform.crossplane.io.
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIAccess
    failed: >-
      status.conditions.exists(c, c.type == 'Ready' && c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      status.conditions.exists(c, c.type in ['Accepted', 'Applied'] && c.status == 'False' &&
      !c.reason.endsWith('Missing') && !(c.reason in ['PlanPending', 'ApprovalPending', 'Replacing', 'Deleting',
      'NotAccepted', 'ProductNotReady', 'ApiUnknown', 'PlanUnknown', 'GatewayUnavailable']))
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type in ['Synced', 'Accepted', 'Applied'] && c.status != 'True') &&
      !(spec.?suspended.orValue(false) && status.?state.orValue('') == 'ACTIVE')
