{{- /* 'helm upgrade --reuse-values' leaves out the values that an earlier chart lacked. */}}
{{- $policy := .Values.networkPolicy | default dict }}
{{- if dig "enabled" true $policy }}
{{- $name := include "synod.name" . }}
# Only replicas reach the ports of replicas.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "synod.name" . }}
  labels: {{ include "synod.labels" . }}
spec:
  podSelector:
    matchLabels: {{ include "synod.labels" . }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 7001
      {{- with $policy.clients }}
      from:
        # The console in the pods and in the jobs is a client too.
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [{{ $name }}, {{ $name }}-check, {{ $name }}-update] }
        {{- range . }}
        - {{ toJson . }}
        {{- end }}
      {{- end }}
    {{- if .Values.metrics.enabled }}
    - ports:
        - port: 9100
      {{- with $policy.metrics }}
      from: {{ toJson . }}
      {{- end }}
    {{- end }}
    - ports:
        - port: 2561
        - port: 2551
      from:
        - podSelector:
            matchLabels: {{ include "synod.labels" . }}
{{- end }}
