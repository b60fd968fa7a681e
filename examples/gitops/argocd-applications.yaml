# Argo CD Applications for your resources. Their health checks are in argocd.yaml.
# See docs/gitops.md.
#
# A file that Argo CD cannot read stops its whole Application. Subscriptions, keys and accesses
# therefore have their own, so that a faulty API does not delay a revocation.
#
# Both prune, so check each pull request, as ../ci/github-actions.yml does. Argo CD prunes before
# it applies, so rename a resource in two commits: add the new manifest, and then remove the old one.
#
# Do not add ServerSideDiff=true, Replace=true or sync waves, and do not ignore differences
# under /spec. Each of them can hold a revocation back, or undo it.
#
# If this cluster alone manages the gateway, set spec.ownership to Exclusive on the provider
# config. A new cluster then takes over plans and subscriptions; see docs/backup.md.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  namespace: argocd
  name: apis
spec:
  project: default
  source:
    repoURL: https://git.example.org/apis.git
    targetRevision: main
    # Everything but Subscriptions, ApiKeys and APIAccesses.
    path: production/apis
    directory:
      recurse: true
  destination:
    server: https://kubernetes.default.svc
    namespace: default
  syncPolicy:
    automated:
      selfHeal: true
      # Removing a manifest from Git deletes its resource, which ends the calls of an API.
      prune: true
    retry:
      # A new commit takes the place of one that fails. By default, it waits for all retries.
      refresh: true
      limit: 5
      backoff:
        duration: 5s
        factor: 2
        maxDuration: 20s
    syncOptions:
    # In the foreground, a pruned Subscription loses its token before its new name inherits it.
    - PrunePropagationPolicy=background
    - ServerSideApply=true
    # Argo CD 3.2 migrates with a client-side apply, which drops the decisions of a product's owner.
    - ClientSideApplyMigration=false
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  namespace: argocd
  name: subscriptions
spec:
  project: default
  source:
    repoURL: https://git.example.org/apis.git
    targetRevision: main
    # Subscriptions, ApiKeys and APIAccesses.
    path: production/subscriptions
    directory:
      recurse: true
  destination:
    server: https://kubernetes.default.svc
    namespace: default
  syncPolicy:
    automated:
      selfHeal: true
      # Removing a manifest from Git ends its token or key. Without pruning, that would keep
      # working, and no rename would finish.
      prune: true
    retry:
      refresh: true
      limit: 5
      backoff:
        duration: 5s
        factor: 2
        maxDuration: 20s
    syncOptions:
    - PrunePropagationPolicy=background
    - ServerSideApply=true
