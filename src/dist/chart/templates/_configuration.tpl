{{/* A replica refuses to start if its file lists other initial members than its data. */}}
{{- define "synod.initialReplicas" -}}
{{- $present := lookup "v1" "ConfigMap" .Release.Namespace (include "synod.name" .) -}}
{{- $listed := regexFindAll "[{] id = [0-9]+," (dig "data" "synod.conf" "" $present) -1 -}}
{{ coalesce (int .Values.initialReplicas) (len $listed) .Values.replicas }}
{{- end }}

{{- define "synod.configuration" -}}
cluster = synod

# The initial members of the cluster. Replica N is the pod synod-N.
replicas = [
  {{- range untilStep 1 (include "synod.initialReplicas" . | add1 | int) 1 }}
  { id = {{ . }}, host = "{{ include "synod.name" $ }}-{{ . }}."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
  {{- end }}
]

# 'kubectl port-forward' connects to the loopback address of a pod.
listen.host = 0.0.0.0

# From the secret {{ include "synod.tlsSecret" . }}.
tls.certificates = "/etc/synod-certificates"
{{- if not .Values.tls.clients }}
tls.clients = off
{{- end }}

# Of the heap that SYNOD_JAVA_OPTS sets.
store.max-memory = 40 %

# Each pod keeps a copy. Four snapshots a day, and the log between them, have to fit its volume.
backup.directory = "/var/backups/synod"
backup.keep = 2 d
{{- if .Values.metrics.enabled }}

# The container 'metrics' serves this directory.
metrics.directory = "/metrics"
{{- end }}
{{- with .Values.settings }}

{{ trim . }}
{{- end }}
{{- end }}
