{{- /* With provider.secretNamespaces, these Roles are the provider's only access to Secrets and ConfigMaps. */ -}}
{{- if .Values.rbac.create }}
{{- $name := printf "%s-secrets" (include "provider-apiplatform.fullname" .) }}
{{- $missing := include "provider-apiplatform.missingSecretNamespaces" . | fromJsonArray }}
{{- $watched := .Values.provider.watchNamespaces }}
{{- range $namespace := .Values.provider.secretNamespaces }}
{{- if not (has $namespace $missing) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "provider-apiplatform.labels" $ | nindent 4 }}
rules:
# Tokens, credentials and CA certificates.
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [get, list, watch]
{{- if or (not $watched) (has $namespace $watched) }}
# Connection Secrets. The provider deletes none, but OwnerReferencesPermissionEnforcement
# demands that verb to change a Secret's owner, as in a rename or a restore.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, patch, delete]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "provider-apiplatform.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ include "provider-apiplatform.serviceAccountName" $ }}
  namespace: {{ $.Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
