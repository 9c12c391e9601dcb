{{- if and .Values.dashboards.enabled (include "tepui.hasMonitoringKind" (list . "ServiceMonitor")) }}
{{- range $path, $content := .Files.Glob "dashboards/*.json" }}
{{- $file := base $path }}
---
# Grafana's sidecar discovers this ConfigMap by its labels.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tepui.fullname" $ }}-dashboard-{{ trimSuffix ".json" $file }}
  namespace: {{ $.Release.Namespace }}
  {{- include "tepui.metadata" (list $ $.Values.dashboards.labels $.Values.dashboards.annotations) | nindent 2 }}
data:
  tepui-{{ $file }}: |
    {{- $.Files.Get $path | nindent 4 }}
{{- end }}
{{- end }}
