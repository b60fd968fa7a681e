{{- define "provider-apiplatform.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 53 | trimSuffix "-" }}
{{- end }}

{{- /* Do not repeat the chart's name if the release's name contains it. */ -}}
{{- define "provider-apiplatform.fullname" -}}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 53 | trimSuffix "-" }}
{{- else if contains (include "provider-apiplatform.name" .) .Release.Name }}
{{- .Release.Name | trunc 53 | trimSuffix "-" }}
{{- else }}
{{- printf "%s-%s" .Release.Name (include "provider-apiplatform.name" .) | trunc 53 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{- define "provider-apiplatform.selectorLabels" -}}
app.kubernetes.io/name: {{ include "provider-apiplatform.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* Takes a list of maps, and prints them as one. A later map replaces the keys of an earlier one,
because kustomize refuses a key that occurs twice. */ -}}
{{- define "provider-apiplatform.merged" -}}
{{- $merged := dict }}
{{- range . }}
{{- range $key, $value := . }}{{ $_ := set $merged $key $value }}{{ end }}
{{- end }}
{{- toYaml $merged }}
{{- end }}

{{- define "provider-apiplatform.labels" -}}
{{- $own := dict
  "helm.sh/chart" (printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-")
  "app.kubernetes.io/version" .Chart.AppVersion
  "app.kubernetes.io/managed-by" .Release.Service
  "app.kubernetes.io/part-of" "provider-apiplatform" }}
{{- include "provider-apiplatform.merged" (list $own (include "provider-apiplatform.selectorLabels" . | fromYaml) .Values.commonLabels) }}
{{- end }}

{{- /* Takes a list of the root, and of an object's further labels. */ -}}
{{- define "provider-apiplatform.labelsWith" -}}
{{- include "provider-apiplatform.merged" (prepend (rest .) (include "provider-apiplatform.labels" (first .) | fromYaml)) }}
{{- end }}

{{- define "provider-apiplatform.serviceAccountName" -}}
{{- default (include "provider-apiplatform.fullname" .) .Values.serviceAccount.name }}
{{- end }}

{{- define "provider-apiplatform.image" -}}
{{- if .Values.image.digest }}
{{- printf "%s@%s" .Values.image.repository .Values.image.digest }}
{{- else }}
{{- printf "%s:%s" .Values.image.repository (default (printf "v%s" .Chart.AppVersion) .Values.image.tag) }}
{{- end }}
{{- end }}

{{- define "provider-apiplatform.leaseNamespace" -}}
{{- default .Release.Namespace .Values.provider.leaderElectionNamespace }}
{{- end }}

{{- define "provider-apiplatform.lease" -}}
{{- default (include "provider-apiplatform.fullname" .) .Values.provider.leaderElectionId }}
{{- end }}

{{- /* Turns each value under provider into a flag, so that a new flag needs no
change here. */ -}}
{{- define "provider-apiplatform.args" -}}
{{- $lease := dict "leaderElectionNamespace" (include "provider-apiplatform.leaseNamespace" .) "leaderElectionId" (include "provider-apiplatform.lease" .) }}
{{- $flags := mergeOverwrite (deepCopy .Values.provider) $lease }}
{{- if not .Values.provider.leaderElection }}{{ $flags = omit $flags "leaderElectionNamespace" "leaderElectionId" }}{{ end }}
{{- range $name, $value := $flags }}
{{- if kindIs "slice" $value }}{{ $value = join "," $value }}{{ end }}
{{- /* Helm would print a large float with an exponent. */}}
{{- if kindIs "float64" $value }}{{ $value = int64 $value }}{{ end }}
{{- if ne (toString $value) "" }}
- {{ printf "--%s=%v" (kebabcase $name) $value | quote }}
{{- end }}
{{- end }}
{{- range .Values.extraArgs }}
- {{ . | quote }}
{{- end }}
{{- end }}

{{- /* The port of a bind address, or empty if the address is "0". */ -}}
{{- define "provider-apiplatform.port" -}}
{{- if ne . "0" }}{{ splitList ":" . | last }}{{ end }}
{{- end }}

{{- define "provider-apiplatform.isLoopback" -}}
{{- if regexMatch `^(127\.|localhost:|\[::1\])` . }}true{{ end }}
{{- end }}

{{- /* Whether other pods can read metrics. */ -}}
{{- define "provider-apiplatform.servesMetrics" -}}
{{- with .Values.provider.metricsBindAddress }}{{ if and (ne . "0") (not (include "provider-apiplatform.isLoopback" .)) }}true{{ end }}{{ end }}
{{- end }}

{{- /* The namespaces in provider.secretNamespaces that the cluster lacks, as a JSON list. A Role
in one of them would fail the whole install or upgrade. The list is empty under helm template,
where lookup finds nothing, not even kube-system. Helm can create the release's namespace later. */ -}}
{{- define "provider-apiplatform.missingSecretNamespaces" -}}
{{- $missing := list }}
{{- if .Values.provider.secretNamespaces }}
{{- if lookup "v1" "Namespace" "" "kube-system" }}
{{- range without .Values.provider.secretNamespaces .Release.Namespace }}
{{- if not (lookup "v1" "Namespace" "" .) }}{{ $missing = append $missing . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $missing }}
{{- end }}

{{- /* Checks across several values, which the schema cannot express. */ -}}
{{- define "provider-apiplatform.check" -}}
{{- if and (not .Values.serviceAccount.create) (not .Values.serviceAccount.name) }}
{{- fail "serviceAccount.create is false, so serviceAccount.name must name a service account for the provider: it can read Secrets, so do not share it with other pods" }}
{{- end }}
{{- if and (ne .Values.provider.metricsBindAddress "0") (eq (include "provider-apiplatform.port" .Values.provider.metricsBindAddress) (include "provider-apiplatform.port" .Values.provider.healthProbeBindAddress)) }}
{{- fail "provider.metricsBindAddress and provider.healthProbeBindAddress have the same port" }}
{{- end }}
{{- if and (gt (int .Values.replicas) 1) (not .Values.provider.leaderElection) }}
{{- fail "replicas is more than 1, so provider.leaderElection must be true: otherwise all replicas reconcile at once" }}
{{- end }}
{{- if include "provider-apiplatform.isLoopback" .Values.provider.healthProbeBindAddress }}
{{- fail "provider.healthProbeBindAddress is a loopback address, which the kubelet cannot reach: give it as :PORT, or as \"0\" to go without probes" }}
{{- end }}
{{- if and .Values.metrics.podMonitor.enabled (not (include "provider-apiplatform.servesMetrics" .)) }}
{{- fail "metrics.podMonitor.enabled is true, but provider.metricsBindAddress is off or a loopback address: give it as :PORT" }}
{{- end }}
{{- with .Values.networkPolicy }}
{{- if and .enabled (not .gateways) (not .extraEgress) }}
{{- fail "networkPolicy.enabled is true, but there are neither networkPolicy.gateways nor networkPolicy.extraEgress: the provider could not reach any gateway" }}
{{- end }}
{{- end }}
{{- end }}

{{/* The plurals of the managed resources as a JSON list, from the names of their CRDs' files.
Takes a dict with root, and optionally a subresource and a plural to leave out (except). */}}
{{- define "provider-apiplatform.managedResources" -}}
{{- $resources := list }}
{{- range $path, $_ := .root.Files.Glob "files/crds/gateway.*.yaml" }}
{{- $plural := $path | trimSuffix ".yaml" | splitList "_" | last }}
{{- if ne $plural (default "" $.except) }}
{{- $resources = append $resources (list $plural $.subresource | compact | join "/") }}
{{- end }}
{{- end }}
{{- toJson $resources }}
{{- end }}
