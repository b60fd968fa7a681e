{{- with .Values.networkPolicy }}
{{- if .enabled }}
{{- $metrics := include "provider-apiplatform.port" $.Values.provider.metricsBindAddress }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "provider-apiplatform.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "provider-apiplatform.labels" $ | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "provider-apiplatform.selectorLabels" $ | nindent 6 }}
  policyTypes: [Ingress, Egress]
  # The kubelet's probes come from the same node, which is always allowed.
  {{- if or (and $metrics .metricsFrom) .extraIngress }}
  ingress:
    {{- if and $metrics .metricsFrom }}
    - from:
        {{- toYaml .metricsFrom | nindent 8 }}
      ports:
        - port: {{ $metrics }}
          protocol: TCP
    {{- end }}
    {{- with .extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- else }}
  ingress: []
  {{- end }}
  egress:
    # DNS
    - ports:
        {{- range .dns.ports }}
        - port: {{ . }}
          protocol: UDP
        - port: {{ . }}
          protocol: TCP
        {{- end }}
      {{- with .dns.to }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    # The API server
    - ports:
        {{- range .apiServer.ports }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
      {{- with .apiServer.cidrs }}
      to:
        {{- range . }}
        - ipBlock:
            cidr: {{ . | quote }}
        {{- end }}
      {{- end }}
    {{- range .gateways }}
    - ports:
        {{- range .ports }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
      to:
        {{- if .cidr }}
        - ipBlock:
            cidr: {{ .cidr | quote }}
        {{- else }}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ .namespace }}
          {{- with .podLabels }}
          podSelector:
            matchLabels:
              {{- toYaml . | nindent 14 }}
          {{- end }}
        {{- end }}
    {{- end }}
    {{- with .extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
{{- end }}
