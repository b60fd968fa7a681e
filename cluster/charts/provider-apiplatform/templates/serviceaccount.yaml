{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "provider-apiplatform.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
# The Deployment's pods opt in to the token.
automountServiceAccountToken: false
{{- end }}
