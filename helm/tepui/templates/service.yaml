# Storage nodes forward table management requests to this Service, and Prometheus scrapes /q/metrics.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tepui.fullname" . }}
  namespace: {{ .Release.Namespace }}
  {{- /* The ServiceMonitor selects this Service by the pod selector's labels. */}}
  {{- $labels := mergeOverwrite (dict) (.Values.service.labels | default dict) (include "tepui.selector" . | fromYaml) }}
  {{- include "tepui.metadata" (list . $labels .Values.service.annotations) | nindent 2 }}
spec:
  selector:
    {{- include "tepui.selector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      protocol: TCP
      appProtocol: http
    - name: https
      port: {{ include "tepui.tlsPort" . }}
      targetPort: https
      protocol: TCP
      appProtocol: https
