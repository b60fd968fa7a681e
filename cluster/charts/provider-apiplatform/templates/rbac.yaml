{{- /* The provider's minimal permissions: test/chart compares them with the requests that
the API server received. The provider reads in all namespaces, because ownership of
gateway objects spans namespaces and a ClusterProviderConfig may refer to a Secret
in any. Namespaced writes have a separate role, which provider.watchNamespaces can
restrict. With provider.secretNamespaces, rbac-secrets.yaml has the rules for Secrets and
ConfigMaps instead. */ -}}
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
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $) }}
  verbs: [get, list, watch]
# For the finalizer that protects a ClusterProviderConfig in use.
- apiGroups: [apiplatform.crossplane.io]
  resources: [clusterproviderconfigs]
  verbs: [patch]
- apiGroups: [apiplatform.crossplane.io]
  resources: [clusterproviderconfigs/status]
  verbs: [update]
{{- if .Values.provider.watchNamespaces }}
# Kubernetes deletes a namespace's RoleBindings together with its resources. Without these
# rules the provider could not remove its finalizers then, or say why a deletion waits.
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs]
  verbs: [patch]
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $) }}
  verbs: [patch]
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $ "subresource" "status") }}
  verbs: [update, patch]
{{- end }}
{{- if not .Values.provider.secretNamespaces }}
# Tokens, credentials and CA certificates. The provider watches only metadata, and reads
# the content only if a managed resource or a provider config refers to it.
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [get, list, watch]
{{- end }}
# Namespace labels for spec.allowedNamespaces, and the UID of kube-system, which
# identifies the cluster unless provider.clusterId is set.
- apiGroups: [""]
  resources: [namespaces]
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
# Each controller starts once its CRD exists.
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
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $) }}
  verbs: [patch]
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $ "subresource" "status") }}
  verbs: [update, patch]
# Never written. With OwnerReferencesPermissionEnforcement, as on OpenShift, the provider
# needs this permission to create objects that managed resources own.
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $ "subresource" "finalizers") }}
  verbs: [update]
{{- if not .Values.provider.secretNamespaces }}
# Connection Secrets. The provider deletes none, but OwnerReferencesPermissionEnforcement
# demands that verb to change a Secret's owner, as in a rename or a restore.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, patch, delete]
{{- end }}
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
