{{- $name := include "provider-apiplatform.fullname" . }}
{{- if and .Values.metrics.service.enabled (include "provider-apiplatform.servesMetrics" .) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
  {{- with .Values.metrics.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: ClusterIP
  selector:
    {{- include "provider-apiplatform.selectorLabels" . | nindent 4 }}
  ports:
    - name: metrics
      port: {{ .Values.metrics.service.port }}
      targetPort: metrics
      protocol: TCP
{{- end }}
{{- with .Values.metrics.podMonitor }}
{{- if .enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "provider-apiplatform.labelsWith" (list $ .labels) | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "provider-apiplatform.selectorLabels" $ | nindent 6 }}
  podMetricsEndpoints:
    {{- $endpoint := dict "port" "metrics" "path" "/metrics" }}
    {{- with .interval }}{{ $_ := set $endpoint "interval" . }}{{ end }}
    - {{ include "provider-apiplatform.merged" (list $endpoint .endpointAdditionalProperties) | indent 6 | trim }}
{{- end }}
{{- end }}
{{- with .Values.metrics.prometheusRule }}
{{- if .enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "provider-apiplatform.labelsWith" (list $ .labels) | nindent 4 }}
spec:
  {{- $spec := ($.Files.Get "files/monitoring/alerts.yaml" | fromYaml).spec }}
  {{- if not .unownedSubscriptions }}
  {{- range $group := $spec.groups }}
  {{- $rules := list }}
  {{- range $group.rules }}
  {{- if ne .alert "ApiPlatformSubscriptionsUnowned" }}
  {{- $rules = append $rules . }}
  {{- end }}
  {{- end }}
  {{- $_ := set $group "rules" $rules }}
  {{- end }}
  {{- end }}
  {{- toYaml $spec | nindent 2 }}
{{- end }}
{{- end }}
{{- with .Values.metrics.dashboard }}
{{- if .enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "provider-apiplatform.labelsWith" (list $ .labels) | nindent 4 }}
  {{- with .annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  provider-apiplatform.json: |
    {{- $.Files.Get "files/monitoring/dashboard.json" | trim | nindent 4 }}
{{- end }}
{{- end }}
