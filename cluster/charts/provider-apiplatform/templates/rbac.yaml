{{- /* What the provider may do, and nothing more: test/chart compares it with what the
API server was asked for. Who holds what at a gateway is known for all namespaces, and a
ClusterProviderConfig reads Secrets of any, so it reads in all of them. What it writes in
a namespace is a role of its own, which provider.watchNamespaces can confine. */ -}}
{{- if .Values.rbac.create }}
{{- $name := include "provider-apiplatform.fullname" . }}
{{- $lease := include "provider-apiplatform.lease" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
rules:
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs, clusterproviderconfigs, providerconfigusages]
  verbs: [get, list, watch]
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: [llmprovidertemplates, restapis, subscriptionplans, subscriptions]
  verbs: [get, list, watch]
# A finalizer keeps it while it is used.
- apiGroups: [apiplatform.crossplane.io]
  resources: [clusterproviderconfigs]
  verbs: [patch]
- apiGroups: [apiplatform.crossplane.io]
  resources: [clusterproviderconfigs/status]
  verbs: [update]
# Tokens, credentials and CA certificates. They are watched by their metadata alone, and
# the content is read of those that an object or a configuration refers to.
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [get, list, watch]
# Their labels, for spec.allowedNamespaces; and the UID of kube-system, which names the
# cluster unless provider.clusterId does.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list, watch]
# Each kind is looked after once its definition is there.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-writer
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
rules:
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs]
  verbs: [patch]
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs/status]
  verbs: [update]
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigusages]
  verbs: [create, update]
# Only v0.1.0 needs update here; later versions patch.
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: [llmprovidertemplates, restapis, subscriptionplans, subscriptions]
  verbs: [update, patch]
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: [llmprovidertemplates/status, restapis/status, subscriptionplans/status, subscriptions/status]
  verbs: [update, patch]
# Nothing is written there. Where the API server has OwnerReferencesPermissionEnforcement,
# as OpenShift's has, it is what it takes to create what they own.
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: [llmprovidertemplates/finalizers, restapis/finalizers, subscriptionplans/finalizers, subscriptions/finalizers]
  verbs: [update]
# Connection Secrets.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, patch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ include "provider-apiplatform.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
{{- range $namespace := default (list "") .Values.provider.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
{{- if $namespace }}
kind: RoleBinding
metadata:
  name: {{ $name }}-writer
  namespace: {{ $namespace }}
{{- else }}
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}-writer
{{- end }}
  labels:
    {{- include "provider-apiplatform.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}-writer
subjects:
- kind: ServiceAccount
  name: {{ include "provider-apiplatform.serviceAccountName" $ }}
  namespace: {{ $.Release.Namespace }}
{{- end }}
{{- if .Values.provider.leaderElection }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "provider-apiplatform.fullname" . }}-leader-election
  namespace: {{ include "provider-apiplatform.leaseNamespace" . }}
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ $lease }}]
  verbs: [get, update]
- apiGroups: [""]
  resources: [events]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "provider-apiplatform.fullname" . }}-leader-election
  namespace: {{ include "provider-apiplatform.leaseNamespace" . }}
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "provider-apiplatform.fullname" . }}-leader-election
subjects:
- kind: ServiceAccount
  name: {{ include "provider-apiplatform.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
