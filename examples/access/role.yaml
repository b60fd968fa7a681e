# What a team needs for the access web-shop, be it a composite resource or a claim: to see what
# is offered, to ask for access, to edit its own one, and to read the Secret that it gets. Each
# access needs a Role of its own, with its name for web-shop.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  namespace: default
  name: web-shop-team
rules:
- apiGroups: [access.apiplatform.crossplane.io]
  resources: [apiproducts]
  verbs: [get, list, watch]
- apiGroups: [access.apiplatform.crossplane.io, legacy.apiplatform.crossplane.io]
  resources: [apiaccesses]
  verbs: [get, list, watch, create]
- apiGroups: [access.apiplatform.crossplane.io, legacy.apiplatform.crossplane.io]
  resources: [apiaccesses]
  resourceNames: [web-shop]
  verbs: [update, patch, delete]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [web-shop]
  verbs: [get]
# For kubectl describe. These are the events of all in the namespace.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  namespace: default
  name: web-shop-team
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: web-shop-team
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: web-shop
