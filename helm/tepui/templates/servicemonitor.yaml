{{- if and .Values.serviceMonitor.enabled (include "tepui.hasMonitoringKind" (list . "ServiceMonitor")) }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "tepui.fullname" . }}
  namespace: {{ .Release.Namespace }}
  {{- include "tepui.metadata" (list . .Values.serviceMonitor.labels dict) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "tepui.selector" . | nindent 6 }}
  endpoints:
    - port: http
      path: /q/metrics
      interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
