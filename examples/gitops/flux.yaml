# For Flux 2.5 or later: wait until all is in force at the gateway, and fail at once for
# what a person has to mend. What passes by itself (an API, a plan or a Secret that is
# not there yet, a gateway that does not answer) is waited for until the timeout.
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
  # An object that leaves Git is not deleted, and so nothing at the gateway.
  prune: false
  wait: true
  healthCheckExprs:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    # The last clause of both: revoked in Git, and still ACTIVE at the gateway.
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
      !(spec.forProvider.?status.orValue('ACTIVE') != 'ACTIVE' && status.?atProvider.?status.orValue('') == 'ACTIVE')
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: SubscriptionPlan
    failed: >-
      status.conditions.exists(c, c.type == 'Applied' && c.status == 'False' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      c.reason in ['Conflict', 'AdoptionRefused', 'ImmutableField', 'Refused', 'LegacyGateway', 'AmbiguousAttempt', 'GatewayChanged', 'NewerBaseline'])
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False')
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    failed: >-
      status.conditions.exists(c, c.type == 'Applied' && c.status == 'False' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation &&
      c.reason in ['Conflict', 'AdoptionRefused', 'ImmutableField', 'Refused', 'LegacyGateway', 'AmbiguousAttempt', 'GatewayChanged', 'NewerBaseline'])
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False')
  # For claims, repeat this with the group legacy.apiplatform.crossplane.io.
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIAccess
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type == 'Synced' && c.status == 'False') &&
      !(spec.?suspended.orValue(false) && status.?state.orValue('') == 'ACTIVE')
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ClusterProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
  - apiVersion: apiplatform.crossplane.io/v1alpha1
    kind: ProviderConfig
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
