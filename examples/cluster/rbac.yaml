# Permissions for a provider that you deploy yourself. The Helm chart grants the same
# permissions, and Crossplane grants its own set to a provider package.
# See docs/security.md#permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  namespace: crossplane-system
  name: provider-apiplatform
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: provider-apiplatform
rules:
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs, clusterproviderconfigs]
  verbs: [get, list, watch, patch]
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs/status, clusterproviderconfigs/status]
  verbs: [update]
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigusages]
  verbs: [get, list, watch, create, update]
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources:
  - agents
  - apikeys
  - certificates
  - graphqlapis
  - llmproviders
  - llmprovidertemplates
  - llmproxies
  - managedsecrets
  - mcps
  - restapis
  - subscriptionplans
  - subscriptions
  verbs: [get, list, watch, patch]
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources:
  - agents/status
  - apikeys/status
  - certificates/status
  - graphqlapis/status
  - llmproviders/status
  - llmprovidertemplates/status
  - llmproxies/status
  - managedsecrets/status
  - mcps/status
  - restapis/status
  - subscriptionplans/status
  - subscriptions/status
  verbs: [update, patch]
# Needed to create owned objects if the API server enables
# OwnerReferencesPermissionEnforcement, as OpenShift does. The provider never writes to
# these subresources.
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources:
  - agents/finalizers
  - apikeys/finalizers
  - certificates/finalizers
  - graphqlapis/finalizers
  - llmproviders/finalizers
  - llmprovidertemplates/finalizers
  - llmproxies/finalizers
  - managedsecrets/finalizers
  - mcps/finalizers
  - restapis/finalizers
  - subscriptionplans/finalizers
  - subscriptions/finalizers
  verbs: [update]
# The provider reads tokens and credentials, and writes connection Secrets. It watches
# only the metadata of Secrets. It deletes none, but OwnerReferencesPermissionEnforcement
# demands that verb to change a Secret's owner, as in a rename or a restore.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch, create, patch, delete]
# For CA certificates, namespace labels and the UID of kube-system, which is the cluster
# ID unless --cluster-id is set.
- apiGroups: [""]
  resources: [configmaps, namespaces]
  verbs: [get, list, watch]
# With self-service, the provider itself suspends a Subscription or ApiKey that its APIProduct
# no longer grants, or that its team has ended, so that a withdrawal does not wait for Crossplane.
# Unused without the XRDs.
- apiGroups: [access.apiplatform.crossplane.io]
  resources: [apiproducts, apiaccesses]
  verbs: [get, list, watch]
- apiGroups: [legacy.apiplatform.crossplane.io]
  resources: [apiaccesses, xapiaccesses]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# Optional. Without this rule, all CRDs must exist when the provider starts.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [get, list, watch]
# Needed only with --leader-election.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: provider-apiplatform
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: provider-apiplatform
subjects:
- kind: ServiceAccount
  namespace: crossplane-system
  name: provider-apiplatform
