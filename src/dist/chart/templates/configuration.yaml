apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "synod.name" . }}
  labels: {{ include "synod.labels" . }}
  {{- if .Values.jobs.enabled }}
  annotations:
    # It stays with the volumes, and tells the next installation their members. With a longer list,
    # the new pods could begin an empty cluster.
    helm.sh/resource-policy: keep
  {{- end }}
data:
  # conf/synod.conf explains all settings.
  synod.conf: |
    {{- include "synod.configuration" . | nindent 4 }}

  # For pods that are added later. They learn until 'member add' makes them members.
  newcomer.conf: |
    include "synod.conf"
    replicas = ${replicas} [
      { id = ${SYNOD_ID}, host = "{{ include "synod.name" . }}-"${SYNOD_ID}"."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
    ]
  {{- if .Values.jobs.enabled }}

  # For the check before the next upgrade.
  pods: {{ quote .Values.replicas }}
  secrets: {{ include "synod.secrets" . }}
  {{- end }}
