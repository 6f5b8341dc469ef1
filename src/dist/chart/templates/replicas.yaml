apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "synod.name" . }}
  labels: {{ include "synod.labels" . }}
spec:
  serviceName: {{ include "synod.name" . }}
  replicas: {{ .Values.replicas }}
  # The first pod is synod-1, since ids begin with 1.
  ordinals: { start: 1 }
  # One replica alone never gets ready, so none waits for another.
  podManagementPolicy: Parallel
  # With Parallel, a rolling update would delete a pod while another one is down, whatever the
  # disruption budget says. The chart's job, or scripts/restart-pods.sh, evicts the pods instead.
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels: {{ include "synod.labels" . }}
  template:
    metadata:
      labels: {{ include "synod.labelsWith" (list .Values.podLabels (include "synod.name" .)) }}
      annotations:
        kubectl.kubernetes.io/default-container: synod
        {{- if .Values.metrics.enabled }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "9100"
        {{- end }}
        {{- if .Values.jobs.enabled }}
        # Each pod has its own copy. From the ConfigMap, an old pod whose container restarts would
        # get the settings of an unfinished upgrade, and keep them after a rollback.
        synod.conf: |
          {{- include "synod.configuration" . | nindent 10 }}
        {{- end }}
        {{- range $key, $value := .Values.podAnnotations }}
        {{ quote $key }}: {{ quote $value }}
        {{- end }}
    spec:
      {{- include "synod.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      # A leader hands over within 20 s. A graceful stop then writes the state, for at most 25 s.
      terminationGracePeriodSeconds: 60
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{ toJson . }}
      {{- end }}
      affinity:
        {{- range $key, $value := .Values.affinity }}
        {{ $key }}: {{ toJson $value }}
        {{- end }}
        {{- if not (hasKey (.Values.affinity | default dict) "podAntiAffinity") }}
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{ include "synod.labels" . }}
          {{- end }}
          # Each replica has a node of its own, as far as there are enough.
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{ include "synod.labels" . }}
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels: {{ include "synod.labels" . }}
        {{- end }}
      containers:
        - name: synod
          image: {{ include "synod.image" . }}
          command: [sh, -c]
          args:
            - |
              {{- .Files.Get "scripts/start.sh" | trim | nindent 14 }}
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    {{- .Files.Get "scripts/hand-over.sh" | trim | nindent 20 }}
          env:
            {{- include "synod.variables" . | nindent 12 }}
            - { name: SYNOD_JAVA_OPTS, value: {{ include "synod.javaOptions" . | quote }} }
            {{- if and (eq (include "synod.initialReplicas" .) "1") (gt (int .Values.replicas) 1) }}
            # After the loss of its volume, replica 1 would otherwise begin a second cluster.
            - { name: SYNOD_JOIN, value: "true" }
            {{- end }}
            # The first password of the user 'default'; with the second, the console logs in.
            - name: SYNOD_REQUIREPASS
              valueFrom: { secretKeyRef: { name: {{ include "synod.passwordSecret" . }}, key: password } }
            - name: SYNOD_PASSWORD
              valueFrom: { secretKeyRef: { name: {{ include "synod.passwordSecret" . }}, key: password } }
          ports:
            - { name: clients, containerPort: 7001 }
            - { name: links, containerPort: 2561 }
            - { name: artery, containerPort: 2551 }
          # The heap is half of the limit. The rest is for the JVM, buffers, the page cache and the console.
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          # Loading a large state takes its time.
          startupProbe:
            tcpSocket: { port: clients }
            periodSeconds: 2
            failureThreshold: 300
          # Whether clients are served here, and whether this replica votes: an update waits for that.
          readinessProbe:
            exec: { command: [synod-ready] }
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 2
          # A replica without a quorum is alive: a restart would not help it.
          livenessProbe:
            tcpSocket: { port: clients }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- include "synod.unprivileged" . | nindent 10 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/synod }
            - { name: backups, mountPath: /var/backups/synod }
            - { name: configuration, mountPath: /etc/synod }
            - { name: certificates, mountPath: /etc/synod-certificates }
            - { name: metrics, mountPath: /metrics }
            - { name: tmp, mountPath: /tmp }
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
        {{- if .Values.metrics.enabled }}
        # Synod speaks no HTTP. The node exporter serves its file of metrics, and nothing else.
        - name: metrics
          image: {{ .Values.metrics.image }}
          args:
            - --collector.disable-defaults
            - --collector.textfile
            - --collector.textfile.directory=/metrics
            - --web.disable-exporter-metrics
          ports:
            - { name: metrics, containerPort: 9100 }
          resources:
            requests: { cpu: 10m, memory: 64Mi }
            limits: { memory: 64Mi }
          {{- include "synod.unprivileged" . | nindent 10 }}
          volumeMounts:
            - { name: metrics, mountPath: /metrics, readOnly: true }
        {{- end }}
      volumes:
        - name: metrics
          emptyDir: { medium: Memory, sizeLimit: 4Mi }
        - name: configuration
          {{- if .Values.jobs.enabled }}
          projected:
            sources:
              - downwardAPI:
                  items:
                    - { path: synod.conf, fieldRef: { fieldPath: "metadata.annotations['synod.conf']" } }
              - configMap:
                  name: {{ include "synod.name" . }}
                  items: [{ key: newcomer.conf, path: newcomer.conf }]
          {{- else }}
          configMap: { name: {{ include "synod.name" . }} }
          {{- end }}
        - name: certificates
          secret: {{- include "synod.certificateFiles" . | nindent 12 }}
        - name: tmp
          emptyDir: { sizeLimit: 16Mi }
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.volumes.data.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ .Values.volumes.data.size }} }
    # A volume of their own: backups that fill it do not stop the store.
    - metadata:
        name: backups
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.volumes.backups.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ .Values.volumes.backups.size }} }
