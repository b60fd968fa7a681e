# A nightly Velero backup of the provider's resources and their Secrets. A restore undoes later
# revocations unless you follow docs/backup.md#restore-a-backup.
apiVersion: velero.io/v1
kind: Schedule
metadata:
  namespace: velero
  name: apis
spec:
  schedule: 0 3 * * *
  template:
    # Self-service keeps products in the platform's namespace, and accesses and their tokens in
    # the namespace of each team. The backup thus holds every Secret of the cluster: protect its
    # storage, and list the namespaces that it does not need under excludedNamespaces.
    includedNamespaces: ["*"]
    excludedNamespaces: [kube-system, kube-public, kube-node-lease, velero]
    # Without its ClusterProviderConfig, a restored resource cannot send a revocation.
    includeClusterResources: true
    includedResources:
    - namespaces
    - secrets
    - configmaps
    - clusterproviderconfigs.apiplatform.crossplane.io
    - providerconfigs.apiplatform.crossplane.io
    - agents.gateway.apiplatform.crossplane.io
    - apikeys.gateway.apiplatform.crossplane.io
    - certificates.gateway.apiplatform.crossplane.io
    - graphqlapis.gateway.apiplatform.crossplane.io
    - llmproviders.gateway.apiplatform.crossplane.io
    - llmprovidertemplates.gateway.apiplatform.crossplane.io
    - llmproxies.gateway.apiplatform.crossplane.io
    - managedsecrets.gateway.apiplatform.crossplane.io
    - mcps.gateway.apiplatform.crossplane.io
    - restapis.gateway.apiplatform.crossplane.io
    - subscriptionplans.gateway.apiplatform.crossplane.io
    - subscriptions.gateway.apiplatform.crossplane.io
    # Self-service.
    - apiproducts.access.apiplatform.crossplane.io
    - apiaccesses.access.apiplatform.crossplane.io
    - xapiaccesses.legacy.apiplatform.crossplane.io
    - apiaccesses.legacy.apiplatform.crossplane.io
