# Lets a provider that Crossplane installed read namespaces. Only spec.allowedNamespaces
# of a ClusterProviderConfig needs this permission. Without it, a config that sets the
# field allows no namespace. The binding covers all ServiceAccounts in crossplane-system,
# because the name of the provider's ServiceAccount changes with each version.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: provider-apiplatform-namespaces
rules:
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: provider-apiplatform-namespaces
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: provider-apiplatform-namespaces
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: system:serviceaccounts:crossplane-system
