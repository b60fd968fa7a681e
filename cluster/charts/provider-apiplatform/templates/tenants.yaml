{{- /* Roles for users who manage resources in a namespace. None may write status, from
which the provider determines ownership, write ProviderConfigUsages, or access
ClusterProviderConfigs. Grant access to Secrets through other roles. */ -}}
{{- if .Values.tenantRoles.create }}
{{- $name := include "provider-apiplatform.fullname" . }}
{{- range $role := list "view" "edit" "admin" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-tenant-{{ $role }}
  labels:
    {{- $aggregation := dict }}
    {{- if $.Values.tenantRoles.aggregate }}{{ $aggregation = dict (print "rbac.authorization.k8s.io/aggregate-to-" $role) "true" }}{{ end }}
    {{- include "provider-apiplatform.labelsWith" (list $ $aggregation) | nindent 4 }}
rules:
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $) }}
  verbs: [get, list, watch]
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs, providerconfigusages]
  verbs: [get, list, watch]
{{- if ne $role "view" }}
# Every API on a gateway trusts its Certificates, so no tenant may write them.
- apiGroups: [gateway.apiplatform.crossplane.io]
  resources: {{ include "provider-apiplatform.managedResources" (dict "root" $ "except" "certificates") }}
  verbs: [create, update, patch, delete, deletecollection]
{{- end }}
{{- if eq $role "admin" }}
# A ProviderConfig decides where the provider sends requests, so editors may not write it.
- apiGroups: [apiplatform.crossplane.io]
  resources: [providerconfigs]
  verbs: [create, update, patch, delete, deletecollection]
{{- end }}
{{- end }}
{{- end }}
