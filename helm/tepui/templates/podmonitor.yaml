{{- if and .Values.podMonitor.enabled (include "tepui.hasMonitoringKind" (list . "PodMonitor")) }}
# The storage nodes of all pools.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: tepui-storage-nodes
  namespace: {{ .Release.Namespace }}
  {{- include "tepui.metadata" (list . .Values.podMonitor.labels dict) | nindent 2 }}
spec:
  namespaceSelector:
    {{- if .Values.watchNamespaces }}
    matchNames:
      {{- toYaml .Values.watchNamespaces | nindent 6 }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: tepui-storage-node
  podTargetLabels:
    - tepui.dev/pool
    - tepui.dev/zone
  podMetricsEndpoints:
    - port: admin
      path: /metrics
      interval: {{ .Values.podMonitor.interval }}
      # The members of a shared pool reveal their tenants only to a scrape with the key from their pod.
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_annotation_tepui_dev_metrics_key]
          targetLabel: __param_key
{{- end }}
