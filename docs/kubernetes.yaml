# Five replicas of Synod, in any namespace: see operate/containers.md#without-helm.
# Adapt the name of the image, the size of the volumes, and the memory.
# src/dist/manifest.sh makes this file from the Helm chart.
---
# Only replicas reach the ports of replicas.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: synod
  labels: { app.kubernetes.io/name: synod }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: synod }
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 7001
    - ports:
        - port: 9100
    - ports:
        - port: 2561
        - port: 2551
      from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: synod }
---
# A pod is evicted, by a drain or for an update, only while all others are ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: synod
  labels: { app.kubernetes.io/name: synod }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: synod }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: synod
  labels: { app.kubernetes.io/name: synod }
data:
  # conf/synod.conf explains all settings.
  synod.conf: |
    cluster = synod

    # The initial members of the cluster. Replica N is the pod synod-N.
    replicas = [
      { id = 1, host = "synod-1."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
      { id = 2, host = "synod-2."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
      { id = 3, host = "synod-3."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
      { id = 4, host = "synod-4."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
      { id = 5, host = "synod-5."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
    ]

    # 'kubectl port-forward' connects to the loopback address of a pod.
    listen.host = 0.0.0.0

    # From the secret synod-certificates.
    tls.certificates = "/etc/synod-certificates"

    # Of the heap that SYNOD_JAVA_OPTS sets.
    store.max-memory = 40 %

    # Each pod keeps a copy. Four snapshots a day, and the log between them, have to fit its volume.
    backup.directory = "/var/backups/synod"
    backup.keep = 2 d

    # The container 'metrics' serves this directory.
    metrics.directory = "/metrics"

  # For pods that are added later. They learn until 'member add' makes them members.
  newcomer.conf: |
    include "synod.conf"
    replicas = ${replicas} [
      { id = ${SYNOD_ID}, host = "synod-"${SYNOD_ID}"."${SYNOD_DOMAIN}, artery-port = 2551, link-port = 2561, client-port = 7001 }
    ]
---
# The names of the replicas: synod-N.synod.NAMESPACE.svc.cluster.local.
apiVersion: v1
kind: Service
metadata:
  name: synod
  labels: { app.kubernetes.io/name: synod }
spec:
  clusterIP: None
  # Replicas have to find each other before any of them can serve.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: synod }
  ports:
    - { name: clients, port: 7001 }
    - { name: links, port: 2561 }
    - { name: artery, port: 2551 }
---
# For clients: any replica that serves.
apiVersion: v1
kind: Service
metadata:
  name: synod-client
  labels: { app.kubernetes.io/name: synod }
spec:
  selector: { app.kubernetes.io/name: synod }
  ports:
    - { name: clients, port: 7001 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: synod
  labels: { app.kubernetes.io/name: synod }
spec:
  serviceName: synod
  replicas: 5
  # The first pod is synod-1, since ids begin with 1.
  ordinals: { start: 1 }
  # One replica alone never gets ready, so none waits for another.
  podManagementPolicy: Parallel
  # With Parallel, a rolling update would delete a pod while another one is down, whatever the
  # disruption budget says. The chart's job, or scripts/restart-pods.sh, evicts the pods instead.
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels: { app.kubernetes.io/name: synod }
  template:
    metadata:
      labels: { app.kubernetes.io/name: synod }
      annotations:
        kubectl.kubernetes.io/default-container: synod
        prometheus.io/scrape: "true"
        prometheus.io/port: "9100"
    spec:
      # Other Services would add variables whose names begin with SYNOD_.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      # A leader hands over within 20 s. A graceful stop then writes the state, for at most 25 s.
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          # Each replica has a node of its own, as far as there are enough.
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: synod }
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: synod }
      containers:
        - name: synod
          image: synod:0.9.0
          command: [sh, -c]
          args:
            - |
              # For a restore: no replica runs, and an open port keeps the probes from ending the pod.
              if [ -n "${HOLD:-}" ]; then
                trap exit TERM
                nc -ll -p 7001 -e true & wait
                exit
              fi
              export SYNOD_ID="${HOSTNAME##*-}"
              grep -q "{ id = $SYNOD_ID," "$SYNOD_CONF" ||
                export SYNOD_JOIN=true SYNOD_CONF=/etc/synod/newcomer.conf
              exec synod replica "$SYNOD_ID"
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    # A leader hands over before it stops, so that no client waits for an election. Pods restart in
                    # the order of their numbers, so the first other voter is the most likely to stay.
                    [ -z "${HOLD:-}" ] || exit 0
                    successor=$(timeout 10 synod exec members | awk -v self="${HOSTNAME##*-}" '
                      $1 == self && $3 == "*" { leads = 1 }
                      $2 == "voter" && $3 == "yes" && !first { first = $1 }
                      END { if (leads) print first }')
                    [ -z "$successor" ] || timeout 10 synod exec "lead $successor"
          env:
            - { name: SYNOD_CONF, value: /etc/synod/synod.conf }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - { name: SYNOD_DOMAIN, value: synod.$(NAMESPACE).svc.cluster.local }
            - { name: SYNOD_JAVA_OPTS, value: "-XX:MaxRAMPercentage=50" }
            # The first password of the user 'default'; with the second, the console logs in.
            - name: SYNOD_REQUIREPASS
              valueFrom: { secretKeyRef: { name: synod, key: password } }
            - name: SYNOD_PASSWORD
              valueFrom: { secretKeyRef: { name: synod, key: password } }
          ports:
            - { name: clients, containerPort: 7001 }
            - { name: links, containerPort: 2561 }
            - { name: artery, containerPort: 2551 }
          # The heap is half of the limit. The rest is for the JVM, buffers, the page cache and the console.
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 500m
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
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/synod }
            - { name: backups, mountPath: /var/backups/synod }
            - { name: configuration, mountPath: /etc/synod }
            - { name: certificates, mountPath: /etc/synod-certificates }
            - { name: metrics, mountPath: /metrics }
            - { name: tmp, mountPath: /tmp }
        # Synod speaks no HTTP. The node exporter serves its file of metrics, and nothing else.
        - name: metrics
          image: quay.io/prometheus/node-exporter:v1.8.2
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
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: metrics, mountPath: /metrics, readOnly: true }
      volumes:
        - name: metrics
          emptyDir: { medium: Memory, sizeLimit: 4Mi }
        - name: configuration
          configMap: { name: synod }
        - name: certificates
          secret:
            secretName: synod-certificates
            defaultMode: 0440
        - name: tmp
          emptyDir: { sizeLimit: 16Mi }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 4Gi }
    # A volume of their own: backups that fill it do not stop the store.
    - metadata:
        name: backups
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 8Gi }
