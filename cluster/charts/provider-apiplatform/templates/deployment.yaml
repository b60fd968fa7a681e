{{- include "provider-apiplatform.check" . }}
{{- $metrics := include "provider-apiplatform.port" .Values.provider.metricsBindAddress }}
{{- $health := include "provider-apiplatform.port" .Values.provider.healthProbeBindAddress }}
{{- $changelogs := .Values.provider.enableChangelogs }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "provider-apiplatform.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "provider-apiplatform.labels" . | nindent 4 }}
  {{- with .Values.deploymentAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  replicas: {{ .Values.replicas }}
  revisionHistoryLimit: {{ .Values.revisionHistoryLimit }}
  {{- with .Values.strategy }}
  strategy:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "provider-apiplatform.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- /* The selector's labels come last, so that it always finds the pods. */}}
        {{- include "provider-apiplatform.labelsWith" (list . .Values.podLabels (include "provider-apiplatform.selectorLabels" . | fromYaml)) | nindent 8 }}
      annotations:
        {{- include "provider-apiplatform.merged" (list (dict "kubectl.kubernetes.io/default-container" "provider") .Values.podAnnotations) | nindent 8 }}
    spec:
      serviceAccountName: {{ include "provider-apiplatform.serviceAccountName" . }}
      automountServiceAccountToken: true
      enableServiceLinks: false
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      {{- with .Values.hostAliases }}
      hostAliases:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.podDnsConfig }}
      dnsConfig:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ toYaml . | nindent 10 | trim }}
          {{- if not (hasKey . "labelSelector") }}
          labelSelector:
            matchLabels:
              {{- include "provider-apiplatform.selectorLabels" $ | nindent 14 }}
          {{- end }}
        {{- end }}
      {{- end }}
      containers:
        - name: provider
          image: {{ include "provider-apiplatform.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            {{- include "provider-apiplatform.args" . | trim | nindent 12 }}
          {{- with .Values.env }}
          env:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.envFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- if or $metrics $health }}
          ports:
            {{- with $metrics }}
            - name: metrics
              containerPort: {{ . }}
              protocol: TCP
            {{- end }}
            {{- with $health }}
            - name: health
              containerPort: {{ . }}
              protocol: TCP
            {{- end }}
          {{- end }}
          {{- if $health }}
          startupProbe:
            httpGet:
              path: /healthz
              port: health
            {{- toYaml .Values.startupProbe | nindent 12 }}
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            {{- toYaml .Values.livenessProbe | nindent 12 }}
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            {{- toYaml .Values.readinessProbe | nindent 12 }}
          {{- end }}
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.securityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- if or $changelogs .Values.volumeMounts }}
          volumeMounts:
            {{- if $changelogs }}
            - name: changelogs
              mountPath: {{ dir .Values.provider.changelogsSocketPath }}
            {{- end }}
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- end }}
        {{- with .Values.sidecars }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- if or $changelogs .Values.volumes }}
      volumes:
        {{- if $changelogs }}
        - name: changelogs
          emptyDir: {}
        {{- end }}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
