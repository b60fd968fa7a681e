{{- /* For people who declare objects in a namespace. None of them may write status, by
which the provider knows what is whose, or records of use; or read or write a
ClusterProviderConfig. Secrets are a matter of other roles. */ -}}
{{- if .Values.tenantRoles.create }}
{{- $name := include "provider-apiplatform.fullname" . }}
{{- range $role := list "view" "edit" "admin" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-tenant-{{ $role }}
  labels:
    {{- include "provider-apiplatform.labels" $ | nindent 4 }}
    {{- if $.Values.tenantRoles.aggregate }}
    rbac.authorization.k8s.io/aggregate-to-{{ $role }}: "true"
    {{- end }}
rules:
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: [llmprovidertemplates, restapis, subscriptionplans, subscriptions]
  verbs: [get, list, watch]
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs, providerconfigusages]
  verbs: [get, list, watch]
{{- if ne $role "view" }}
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: [llmprovidertemplates, restapis, subscriptionplans, subscriptions]
  verbs: [create, update, patch, delete, deletecollection]
{{- end }}
{{- if eq $role "admin" }}
# It says where the provider sends requests to, so it is not for everybody who edits.
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs]
  verbs: [create, update, patch, delete, deletecollection]
{{- end }}
{{- end }}
{{- end }}
