{{/*
The spec of a job that runs scripts/SCRIPT.sh in the image of Synod: (list . SCRIPT). It ends within
the spec of the pod. All that it mounts is optional, since the check also runs before the first
installation.
*/}}
{{- define "synod.job" -}}
{{- $script := last . -}}
{{- with first . -}}
activeDeadlineSeconds: {{ int .Values.jobs.deadlineSeconds }}
ttlSecondsAfterFinished: 86400
template:
  metadata:
    # With the label of the replicas, this pod would count for their disruption budget.
    labels: {{ include "synod.labelsWith" (list .Values.jobs.podLabels (printf "%s-%s" (include "synod.name" .) $script)) }}
    annotations: {{ include "synod.strings" .Values.jobs.podAnnotations }}
  spec:
    {{- include "synod.pod" . | nindent 4 }}
    restartPolicy: Never
    # The shell ignores SIGTERM as process 1, and must not go on beside the job of a rollback.
    terminationGracePeriodSeconds: 1
    containers:
      - name: {{ $script }}
        image: {{ include "synod.image" . }}
        command: [sh, -c]
        args:
          - |
            {{- .Files.Get (printf "scripts/%s.sh" $script) | trim | nindent 12 }}
        env:
          {{- include "synod.variables" . | nindent 10 }}
          - { name: NAME, value: {{ include "synod.name" . }} }
          - { name: REPLICAS, value: {{ quote .Values.replicas }} }
          {{- if eq $script "check" }}
          - { name: SECRETS, value: {{ include "synod.secrets" . }} }
          - { name: CERTIFICATES, value: /etc/synod-certificates }
          # The memory of a replica's pod, and not of this one.
          {{- $limit := dig "limits" "memory" "" (.Values.resources | default dict) | toString }}
          {{- $memory := regexFind "^[0-9]+[kKMGT]?i?$" $limit | trimSuffix "i" | default "2G" }}
          - name: OPTIONS
            value: {{ printf "-XX:MaxRAM=%s %s" $memory (include "synod.javaOptions" .) | quote }}
          - name: SETTINGS
            value: {{ include "synod.configuration" . | replace "$" "$$" | quote }}
          {{- end }}
          - name: SYNOD_PASSWORD
            valueFrom:
              secretKeyRef: { name: {{ include "synod.passwordSecret" . }}, key: password, optional: true }
        resources:
          requests: { cpu: 100m, memory: 256Mi }
          limits: { memory: 256Mi }
        {{- include "synod.unprivileged" . | nindent 8 }}
        volumeMounts:
          - { name: configuration, mountPath: /etc/synod }
          - { name: certificates, mountPath: /etc/synod-certificates }
          - { name: tmp, mountPath: /tmp }
    volumes:
      - name: configuration
        configMap: { name: {{ include "synod.name" . }}, optional: true }
      - name: certificates
        secret:
          optional: true
          {{- include "synod.certificateFiles" . | nindent 10 }}
      - name: tmp
        emptyDir: { sizeLimit: 16Mi }
{{- end }}
{{- end }}
