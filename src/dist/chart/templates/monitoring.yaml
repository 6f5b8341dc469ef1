{{- $name := include "synod.name" . }}
{{- if (.Values.metrics.podMonitor).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ include "synod.labelsWith" (list .Values.metrics.podMonitor.labels $name) }}
spec:
  selector:
    matchLabels: {{ include "synod.labels" . }}
  podMetricsEndpoints:
    # The alarms need this interval or a shorter one.
    - { port: metrics, interval: 30s }
{{- end }}
{{- if (.Values.metrics.prometheusRule).enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ include "synod.labelsWith" (list .Values.metrics.prometheusRule.labels $name) }}
spec: {{- .Files.Get "synod-alarms.yml" | nindent 2 }}
{{- end }}
