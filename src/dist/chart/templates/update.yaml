{{- if .Values.jobs.enabled }}
{{- $name := include "synod.name" . }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-update
  labels: {{ include "synod.labels" . }}
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    # PostSync would wait for pods that only this job makes ready.
    argocd.argoproj.io/hook: Sync
spec:
  {{- include "synod.job" (list . "update") | nindent 2 }}
      serviceAccountName: {{ $name }}-update
      initContainers:
        # It listens on the loopback address of this pod only.
        - name: api
          image: {{ .Values.jobs.kubectlImage }}
          args: [proxy, --port=8001]
          restartPolicy: Always
          resources:
            requests: { cpu: 10m, memory: 128Mi }
            limits: { memory: 128Mi }
          {{- include "synod.unprivileged" . | nindent 10 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-update
  labels: {{ include "synod.labels" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-update
  labels: {{ include "synod.labels" . }}
rules:
  - { apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
    resourceNames:
      {{- range until (int .Values.replicas) }}
      - {{ $name }}-{{ add1 . }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-update
  labels: {{ include "synod.labels" . }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-update }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}-update, namespace: {{ quote .Release.Namespace }} }
{{- end }}
