# Alarms for Prometheus: name this file under `rule_files` in prometheus.yml.
#
# A replica that has died leaves its last metrics behind. So most rules ask first whether its
# `synod_alive_timestamp_seconds` still changes, which no wrong clock can feign. They need a scrape interval of at
# most 30 s. The annotations say what to do, and docs/operate/monitoring.md says more about them.
#
# Clusters may have the same name, so three labels of their targets also tell them apart. All
# replicas of a cluster must agree in these. A PodMonitor gives each release its own `job`, and a
# scrape by annotations gives it `namespace` and `app_kubernetes_io_name`.
groups:
  - name: synod
    rules:
      # Holds for a day after the last metrics, so that it does not end when all machines are gone.
      - alert: SynodNoQuorum
        expr: |
          group by (cluster_name, job, namespace, app_kubernetes_io_name) (last_over_time(synod_leading[1d]))
            unless on (cluster_name, job, namespace, app_kubernetes_io_name)
          (synod_leading == 1 and changes(synod_alive_timestamp_seconds[2m]) > 0)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The store {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} does not serve
          description: >-
            No replica leads, so no command is answered. Type 'synod status': it says which replicas
            are missing, and how to bring them back. See docs/operate/monitoring.md#alarms

      # Most of the other replicas have to miss it: one that is cut off itself misses everybody.
      - alert: SynodReplicaDown
        expr: |
          avg by (cluster_name, job, namespace, app_kubernetes_io_name, peer) (
            synod_peer_reached and ignoring (peer) changes(synod_alive_timestamp_seconds[2m]) > 0
          ) < 0.5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Replica {{ $labels.peer }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} does not answer the others
          description: >-
            Start it again, or repair its network; the end of its log says why it has ended. If its disk or
            machine is lost, replace it. See docs/operate/monitoring.md#alarms

      - alert: SynodStatesDiffer
        expr: |
          (synod_diverged == 1 or synod_differing_replicas > 0)
            and changes(synod_alive_timestamp_seconds[2m]) > 0
        labels:
          severity: critical
        annotations:
          summary: Replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} and another one have different states
          description: >-
            Type 'synod status': it names the replica whose state is wrong. 'repair N' in the console gives that
            one the state of the others. See docs/operate/monitoring.md#alarms

      - alert: SynodNoMetrics
        expr: |
          max by (cluster_name, job, namespace, app_kubernetes_io_name, peer) (
            synod_peer_reached and ignoring (peer) changes(synod_alive_timestamp_seconds[2m]) > 0
          ) == 1
            unless on (cluster_name, job, namespace, app_kubernetes_io_name, peer)
          label_replace(changes(synod_alive_timestamp_seconds[2m]) > 0, "peer", "$1", "replica_id", "(.*)")
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: There are no fresh metrics of replica {{ $labels.peer }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }}
          description: >-
            The replica runs, but nothing watches its disk and memory. Check its node exporter and its setting
            'metrics.directory'. See docs/operate/monitoring.md#alarms

      - alert: SynodReplicaBehind
        expr: |
          synod_catching_up == 1
            and changes(synod_alive_timestamp_seconds[2m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} does not catch up
          description: >-
            Until it has caught up, one more failure can stop the store. Its disk or network is too slow: 'synod
            status' names the reason, and says when it will have caught up.
            See docs/operate/monitoring.md#alarms

      - alert: SynodBottleneck
        expr: |
          synod_bottleneck == 1
            and ignoring (kind) changes(synod_alive_timestamp_seconds[2m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} is limited by its {{ $labels.kind }}
          description: >-
            Type 'synod status': it gives the figures, and says whether the whole cluster waits for this replica.
            See docs/operate/monitoring.md#alarms

      - alert: SynodDiskAlmostFull
        expr: |
          synod_disk_free_bytes < 1.5 * synod_disk_reserve_bytes
            and changes(synod_alive_timestamp_seconds[2m]) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The disk of replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} is almost full
          description: >-
            {{ $value | humanize1024 }}B are left. Soon the replica refuses to store more. Enlarge the disk, or
            delete files that are not Synod's: 'status' names them.
            See docs/operate/monitoring.md#alarms

      - alert: SynodMemoryAlmostFull
        expr: |
          (synod_data_memory_bytes - synod_cache_memory_bytes or synod_data_memory_bytes)
            / synod_data_memory_limit_bytes > 0.8
            and changes(synod_alive_timestamp_seconds[2m]) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The memory of replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} is almost full
          description: >-
            The keys outside caches take {{ $value | humanizePercentage }} of the limit. At 100% the replica
            refuses to store more. Delete keys, or give all replicas a larger heap.
            See docs/operate/monitoring.md#alarms

      # An idle cluster chooses a slot at least once a minute.
      - alert: SynodBackupsStale
        expr: |
          (synod_restorable_age_seconds > 120 or synod_backup_failing == 1)
            and changes(synod_alive_timestamp_seconds[2m]) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: The backups of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} at replica {{ $labels.replica_id }} are not current
          description: >-
            Recent writes may be missing in a restore. Type 'synod status': it says why. The backups go on by
            themselves when the directory works again. See docs/operate/monitoring.md#alarms

      - alert: SynodCertificateExpires
        expr: synod_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The certificate of replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} expires
          description: >-
            It is valid for {{ $value | humanizeDuration }} more. Then no replica and no client can connect to this one.
            Put new certificates in place: they need no restart.
            See docs/operate/monitoring.md#alarms

      - alert: SynodClocksApart
        expr: |
          synod_clock_wrong == 1
            and changes(synod_alive_timestamp_seconds[2m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The clock of replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} is wrong
          description: >-
            Absolute times such as EXPIREAT may be refused. Correct the clock of the machine, and see whether its NTP
            service runs. See docs/operate/monitoring.md#alarms

      - alert: SynodClockRatesApart
        expr: |
          synod_clock_rate_wrong == 1
            and changes(synod_alive_timestamp_seconds[2m]) > 0
        labels:
          severity: warning
        annotations:
          summary: The clock of replica {{ $labels.replica_id }} of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} runs apart from another
          description: >-
            Locks and keys can end early. The command status names the clocks. With chrony, set maxslewrate 1000.
            See docs/operate/monitoring.md#alarms

      # One alarm for the cluster, so that the restart of a replica does not begin the day anew.
      - alert: SynodUpgradeUnfinished
        expr: |
          min by (cluster_name, job, namespace, app_kubernetes_io_name) (
            synod_upgrade_unfinished and changes(synod_alive_timestamp_seconds[2m]) > 0
          ) == 1
        for: 1d
        labels:
          severity: warning
        annotations:
          summary: The upgrade of {{ $labels.cluster_name }}{{ with $labels.namespace }} in {{ . }}{{ end }} is unfinished
          description: >-
            Some fixes and features are off. When all replicas run the new version, type 'upgrade finish' in the
            console. See docs/operate/monitoring.md#alarms
