# The roles for self-service. Apply this file, policy.yaml and owner.yaml once per cluster: a Crossplane
# package cannot carry them. Do not give teams Crossplane's own crossplane-edit instead, which
# can also write products, managed resources and status. See docs/self-service.md.
#
# With Kubernetes' edit or admin in its namespace, a team can request access, change the
# plan, rotate the token, suspend and delete. Those two roles also read the Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apiplatform-access-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
- apiGroups: [access.apiplatform.crossplane.io, legacy.apiplatform.crossplane.io]
  resources: [apiaccesses]
  verbs: [get, list, watch, create, update, patch, delete, deletecollection]
# The plugin's leaked and doctor read there whether a token has ended, while Crossplane is busy or down.
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: [subscriptions, apikeys]
  verbs: [get]
---
# With Kubernetes' view, a team can read its accesses, but not their tokens.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apiplatform-access-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [access.apiplatform.crossplane.io, legacy.apiplatform.crossplane.io]
  resources: [apiaccesses]
  verbs: [get, list, watch]
---
# Lets teams browse products. Readers see each whole APIProduct, with its upstream URLs,
# policy parameters and approvals, even if their namespace may not request it. So this role
# is not aggregated. Bind it for all namespaces, as teams/1-namespaces.yaml does, or only in the
# products' namespace, where teams then browse with kubectl -n platform get apiproducts:
#
#   kubectl -n platform create rolebinding catalogue --clusterrole=apiplatform-catalogue --group=shop --group=mobile
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apiplatform-catalogue
rules:
- apiGroups: [access.apiplatform.crossplane.io]
  resources: [apiproducts]
  verbs: [get, list, watch]
---
# Lets Crossplane read the labels by which a product's spec.allowedNamespaces selects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apiplatform-crossplane-namespaces
  labels:
    rbac.crossplane.io/aggregate-to-crossplane: "true"
rules:
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list, watch]
---
# Lets a provider that Crossplane installed read products, accesses and the labels of namespaces,
# which a package cannot ask for. The provider then suspends an access itself when its product or its
# team ends it. Otherwise a withdrawal waits for Crossplane, which is slow and can be stalled.
# A provider that could not read namespaces before reloads itself once. The Helm chart grants the same.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: provider-apiplatform-products
rules:
- apiGroups: [access.apiplatform.crossplane.io]
  resources: [apiproducts, apiaccesses]
  verbs: [get, list, watch]
- apiGroups: [legacy.apiplatform.crossplane.io]
  resources: [apiaccesses, xapiaccesses]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list, watch]
---
# The binding covers all ServiceAccounts in crossplane-system, because the name of the provider's
# ServiceAccount changes with each version. If Crossplane runs in another namespace, name that.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: provider-apiplatform-products
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: provider-apiplatform-products
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: system:serviceaccounts:crossplane-system
