{{- /* The CRDs are templates because Helm never upgrades files under crds/. Annotations
keep Helm and Argo CD from deleting them, which would delete every subscription,
also at the gateways. The annotations are inserted as text, so that the generated
YAML stays unchanged. */ -}}
{{- if .Values.crds.install }}
{{- $annotations := mergeOverwrite (deepCopy .Values.crds.annotations) (dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false") }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $generated := $.Files.Get $path }}
{{- if semverCompare "<1.30.0-0" $.Capabilities.KubeVersion.Version }}
{{- /* Kubernetes 1.29 refuses a CRD with this field. */}}
{{- $generated = regexReplaceAll "    selectableFields:\n(    - jsonPath: .*\n)+" $generated "" }}
{{- end }}
{{- $head := "\nmetadata:\n  annotations:\n" }}
{{- if ne (len (splitList $head $generated)) 2 }}
{{- fail (printf "%s has no metadata.annotations where they are expected" $path) }}
{{- end }}
---
{{ $generated | trimPrefix "---\n" | replace $head (printf "\nmetadata:\n  labels:\n%s\n  annotations:\n%s\n" (include "provider-apiplatform.labels" $ | indent 4) (toYaml $annotations | indent 4)) | trim }}
{{- end }}
{{- end }}
