# Two Kustomizations for Flux 2.5 or later. Flux waits until the gateway has every resource, and
# fails on an error that needs your action. It needs no rule for that: see docs/health.md.
# The rules below cover only the states that a resource's conditions cannot show.
#
# While Flux waits, it applies no further commit of that Kustomization. Subscriptions, keys and
# accesses therefore have their own, so that a blocked API does not delay a revocation.
#
# Both prune, so check each pull request, as ../ci/github-actions.yml does. See docs/gitops.md.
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
  # Removing a manifest from Git deletes its resource, which ends the calls of an API.
  prune: true
  # By default, deleting this Kustomization would prune all its resources.
  deletionPolicy: Orphan
  wait: true
  healthCheckExprs:
  # Without a rule, a new APIProduct counts as healthy until Crossplane has given it a status,
  # and so does one that Crossplane cannot compose.
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIProduct
    failed: status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True') &&
      !status.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True' || c.type == 'Synced' && c.status != 'True')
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
  # Removing a manifest from Git ends its token or key. Without pruning, that would keep
  # working, and no rename would finish.
  prune: true
  deletionPolicy: Orphan
  wait: true
  healthCheckExprs:
  # The annotation rotate-token does not change metadata.generation, so these two rules wait until
  # a requested token or key is published. They skip the resources that do not handle a request now.
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    failed: status.conditions.exists(c, c.type == 'Stalled')
    current: >-
      !status.conditions.exists(c, c.type == 'Reconciling') &&
      (!has(spec.writeConnectionSecretToRef) || has(spec.forProvider.subscriptionTokenSecretRef) ||
      metadata.?annotations[?'gateway.apiplatform.crossplane.io/rotate-token'].orValue('') in
      ['', status.?atProvider.?handledRotation.orValue('')])
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: ApiKey
    failed: status.conditions.exists(c, c.type == 'Stalled')
    current: >-
      !status.conditions.exists(c, c.type == 'Reconciling') &&
      (has(spec.forProvider.apiKeySecretRef) ||
      status.conditions.exists(c, c.type == 'Applied' && c.reason in ['Expired', 'Suspended', 'Withdrawn']) ||
      !spec.?managementPolicies.orValue(['*']).exists(p, p in ['*', 'Update']) ||
      metadata.?annotations[?'gateway.apiplatform.crossplane.io/rotate-token'].orValue('') in
      ['', status.?atProvider.?handledRotation.orValue('')])
  # Without a rule, a new APIAccess counts as healthy until Crossplane has given it a status.
  # For claims, repeat this with the group legacy.apiplatform.crossplane.io. A claim has no
  # status.observedGeneration, so the rule reads the generation in Ready, and waits for a suspension.
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIAccess
    failed: >-
      status.conditions.exists(c, c.type == 'Ready' && c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
    current: >-
      status.conditions.exists(c, c.type == 'Ready' && c.status == 'True' &&
      c.?observedGeneration.orValue(metadata.generation) == metadata.generation) &&
      !status.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True' || c.type == 'Synced' && c.status != 'True') &&
      !(spec.?suspended.orValue(false) && status.?state.orValue('') == 'ACTIVE')
