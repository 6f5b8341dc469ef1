{{- if .Values.jobs.enabled }}
# A job, since a rollback renders no templates and 'helm template' does not see the cluster.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "synod.name" . }}-check
  labels: {{ include "synod.labels" . }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-output-log-policy: hook-failed
    argocd.argoproj.io/hook: PreSync
spec:
  backoffLimit: 0
  {{- include "synod.job" (list . "check") | nindent 2 }}
      automountServiceAccountToken: false
{{- end }}
