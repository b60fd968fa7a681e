# For teams that share a namespace; roles.yaml is for teams with their own. Both need policy.yaml.
# The provider needs the role provider-apiplatform-products and its binding from roles.yaml in either case.
# Permissions for the team that owns the APIAccess web-shop, as a composite resource or a
# claim. The team can list products, request access, edit its own APIAccess and read its
# Secret. Create one Role per APIAccess, and replace web-shop with its name.
# Unlike with roles.yaml, the plugin's leaked and doctor need Crossplane to confirm that a token has ended.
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
# For kubectl describe. This shows the events of every object in the namespace.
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
