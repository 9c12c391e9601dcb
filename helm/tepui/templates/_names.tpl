{{- /* The operator's name in labels. */ -}}
{{- define "tepui.name" -}}
{{- .Values.nameOverride | default .Values.name -}}
{{- end }}

{{- /* The name of the operator's objects. */ -}}
{{- define "tepui.fullname" -}}
{{- .Values.fullnameOverride | default (include "tepui.name" .) -}}
{{- end }}

{{- /* The name of cluster-scoped objects. It must be unique for each namespace-scoped operator. */ -}}
{{- define "tepui.clusterName" -}}
{{- include "tepui.fullname" . }}{{ if .Values.watchNamespaces }}-{{ .Release.Namespace }}{{ end }}
{{- end }}

{{- /* Never change these labels: the selector of a Deployment is immutable. */ -}}
{{- define "tepui.selector" -}}
app.kubernetes.io/name: {{ include "tepui.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "tepui.labels" -}}
{{ include "tepui.selector" . }}
app.kubernetes.io/component: operator
app.kubernetes.io/part-of: tepui
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{- /* An object's labels and annotations. Takes a list: the root context, extra labels and extra annotations. */ -}}
{{- define "tepui.metadata" -}}
{{- $root := index . 0 -}}
labels:
  {{- mergeOverwrite (include "tepui.labels" $root | fromYaml) ($root.Values.commonLabels | default dict) (index . 1 | default dict) | toYaml | nindent 2 }}
{{- with mergeOverwrite (dict) ($root.Values.commonAnnotations | default dict) (index . 2 | default dict) }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* Pod annotations. Pods do not inherit the annotations of their Deployment or Job. */ -}}
{{- define "tepui.podAnnotations" -}}
{{- with mergeOverwrite (dict) (.Values.commonAnnotations | default dict) (.Values.podAnnotations | default dict) -}}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "tepui.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (include "tepui.fullname" .) -}}
{{- end }}

{{- /* The URL at which storage nodes reach the operator. */ -}}
{{- define "tepui.url" -}}
{{- $port := int .Values.service.port -}}
http://{{ include "tepui.fullname" . }}.{{ .Release.Namespace }}.svc{{ if ne $port 80 }}:{{ $port }}{{ end }}
{{- end }}

{{- /* Falls back to 8443 if the HTTP port has the same number, because a Service rejects duplicate ports. */ -}}
{{- define "tepui.tlsPort" -}}
{{- $port := int (.Values.service.tlsPort | default 443) -}}
{{- ternary 8443 $port (eq $port (int .Values.service.port)) -}}
{{- end }}

{{- /* The URL at which the storage nodes of pools with TLS reach the operator. */ -}}
{{- define "tepui.tlsUrl" -}}
{{- $port := int (include "tepui.tlsPort" .) -}}
https://{{ include "tepui.fullname" . }}.{{ .Release.Namespace }}.svc{{ if ne $port 443 }}:{{ $port }}{{ end }}
{{- end }}

{{- /* The Secret of the certificate authority (CA) that signs the certificates of pools and of the operator. */ -}}
{{- define "tepui.authority" -}}
{{ include "tepui.fullname" . }}-ca
{{- end }}

{{- /* Omits null values, because Helm keeps a null that removes no default. */ -}}
{{- define "tepui.podSecurityContext" -}}
{{- $context := dict }}
{{- range $key, $value := .Values.podSecurityContext }}
{{- if not (kindIs "invalid" $value) }}{{ $_ := set $context $key $value }}{{ end }}
{{- end }}
{{- toYaml $context }}
{{- end }}
