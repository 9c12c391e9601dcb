{{- if and .Values.prometheusRule.enabled (include "tepui.hasMonitoringKind" (list . "PrometheusRule")) }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "tepui.fullname" . }}
  namespace: {{ .Release.Namespace }}
  {{- include "tepui.metadata" (list . .Values.prometheusRule.labels dict) | nindent 2 }}
spec:
  {{- $rules := .Files.Get "alerts/tepui.yaml" }}
  {{- with .Values.prometheusRule.runbookBaseUrl }}
  {{- $rules = replace "runbook_url: \"" (printf "runbook_url: \"%s/" (trimSuffix "/" .)) $rules }}
  {{- end }}
  {{- $rules | nindent 2 }}
{{- end }}
