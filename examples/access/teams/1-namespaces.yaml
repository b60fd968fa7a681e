# A platform team's namespace and two teams' namespaces. Each team has Kubernetes' edit in
# its own namespace, and may browse all products. The group owners decides who may use the products
# in the namespace platform. Needs ../roles.yaml, ../policy.yaml and ../owner.yaml.
apiVersion: v1
kind: Namespace
metadata:
  name: platform
---
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels:
    api-consumer: "true"
---
apiVersion: v1
kind: Namespace
metadata:
  name: mobile
  labels:
    api-consumer: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  namespace: shop
  name: team
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: shop}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  namespace: mobile
  name: team
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: mobile}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: apiplatform-catalogue
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: apiplatform-catalogue}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: shop}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: mobile}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  namespace: platform
  name: owners
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: apiplatform-product-owner}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
