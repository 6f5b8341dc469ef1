package synod.server.monitoring;

import static synod.server.monitoring.MetricsText.Type.COUNTER;
import static synod.server.monitoring.MetricsText.Type.GAUGE;
import static synod.server.monitoring.MetricsText.Type.HISTOGRAM;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import synod.base.Level;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.diagnostics.BackupState;
import synod.diagnostics.Durations;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.diagnostics.Upkeep;
import synod.heap.Accounts;
import synod.paxos.Event;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;
import synod.replica.api.Diagnostics;
import synod.server.call.CommandSpec;
import synod.server.call.CommandStats;
import synod.server.call.CommandTable;
import synod.server.call.Connections;
import synod.server.call.ServerStats;
import synod.transport.Clock;

/**
 * The metrics of one replica. {@link #ALL} is the one table of them: {@code docs/reference/info.md}
 * repeats it. They are read from counters that exist anyway, only when somebody asks, and without
 * waiting for a role or a disk.
 */
public final class Metrics {
  /** The histogram of commands begins at 0.5 ms and ends at 4 s. */
  private static final int[] COMMANDS = {9, 22};

  /** That of syncs begins at 0.1 ms and ends at 1 s. */
  private static final int[] SYNCS = {7, 20};

  private static final String LOCAL = "local";
  private static final double MILLIS = 1000;
  private static final double MICROS = 1_000_000;

  private final String cluster;
  private final Clock clock;
  private final Diagnostics replica;
  private final ServerStats stats;
  private final Connections connections;
  private final Accounts memory;
  private final CommandTable commands;

  public Metrics(
      String cluster,
      Diagnostics replica,
      ServerStats stats,
      Connections connections,
      Accounts memory,
      CommandTable commands,
      Clock clock) {
    this.clock = clock;
    this.cluster = cluster;
    this.replica = replica;
    this.stats = stats;
    this.connections = connections;
    this.memory = memory;
    this.commands = commands;
  }

  /** A metric, and how its samples are read. */
  record Metric(
      String name, MetricsText.Type type, String help, BiConsumer<Reading, MetricsText> samples) {}

  /** What most metrics read, taken once for all of them. */
  record Reading(Metrics of, Status status, Upkeep upkeep, Figures figures) {
    Diagnostics replica() {
      return of.replica;
    }

    private boolean isLeading() {
      return status.leader().equals(Optional.of(status.self()))
          && status.stateOf(RoleName.PROPOSER).equals("leading");
    }

    private boolean isCatchingUp() {
      return List.of("catching-up", "receiving").contains(status.stateOf(RoleName.LEARNER));
    }

    private double ahead() {
      return replica()
          .flightRecorder()
          .last(Event.ClockCompared.class)
          .map(last -> ((Event.ClockCompared) last.event()).aheadMs() / MILLIS)
          .orElse(0.0);
    }
  }

  // ---------------------------------------------------------------- the table

  private static final List<Metric> GENERAL =
      List.of(
          gauge(
              "synod_alive_timestamp_seconds",
              "When this replica last reported its metrics. An old time means that the replica is"
                  + " dead, hung or paused",
              now -> now.of.clock.timeOfDayMs() / MILLIS),
          gauge(
              "synod_start_timestamp_seconds",
              "When this replica was started",
              now -> now.of.stats.startedAt() / MILLIS),
          new Metric(
              "synod_info",
              GAUGE,
              "Always 1. Its labels give the version of Synod and the level of the cluster",
              (now, to) ->
                  to.sample(
                      1,
                      "version",
                      ReplicaInfo.SYNOD_VERSION,
                      "level",
                      String.valueOf(now.replica().level()))),
          gauge(
              "synod_upgrade_unfinished",
              "1 if the cluster's level is lower than that of this version, else 0",
              now -> flag(Level.awaitsUpgrade(now.replica().level()))),
          gauge(
              "synod_leading",
              "1 if this replica leads and a quorum answers it, else 0",
              now -> flag(now.isLeading())),
          gauge(
              "synod_leader",
              "The id of the leader that this replica knows; 0 if it knows none",
              now -> now.status.leader().map(ReplicaId::number).orElse(0)),
          counter(
              "synod_elections_total",
              "Leader changes that this replica has seen, counting the first leader after its"
                  + " start",
              now -> now.replica().flightRecorder().elections()),
          gauge(
              "synod_leases",
              "1 if read leases are on, else 0",
              now -> flag(now.replica().members().leases())),
          counter(
              "synod_lease_reads_total",
              "Read requests from clients and followers that this replica has answered under a"
                  + " lease",
              now -> now.replica().leaseUse().reads()),
          gauge(
              "synod_voters",
              "Members that vote",
              now -> now.replica().members().voters().replicas().size()),
          new Metric(
              "synod_quorum_voters",
              GAUGE,
              "Voters needed for an election (label phase=1) or for a write (phase=2)",
              (now, to) -> {
                to.sample(now.status.quorums().phase1(), "phase", "1");
                to.sample(now.status.quorums().phase2(), "phase", "2");
              }),
          new Metric(
              "synod_peer_reached",
              GAUGE,
              "1 if the peer answers this replica, else 0",
              (now, to) ->
                  now.status.ring().stream()
                      .filter(peer -> !peer.id().equals(now.status.self()))
                      .forEach(
                          peer -> to.sample(flag(peer.reachable()), "peer", peer.id().toString()))),
          gauge(
              "synod_chosen_slot",
              "The last slot that this replica knows to be chosen",
              now -> now.status.chosen()),
          gauge(
              "synod_applied_slot",
              "The last slot that this replica has applied",
              now -> now.status.applied()),
          gauge(
              "synod_catching_up",
              "1 while this replica is behind and fetches slots or a snapshot, else 0",
              now -> flag(now.isCatchingUp())),
          gauge(
              "synod_diverged",
              "1 if this replica has stopped because its state differs from the majority's, else 0",
              now -> flag(!now.status.comparison().diverged().isEmpty())),
          gauge(
              "synod_differing_replicas",
              "Peers whose state differs from this replica's at the same slot",
              now -> now.status.comparison().differsFrom().size()),
          gauge(
              "synod_open_slots",
              "Slots that this replica has proposed and that are not chosen yet",
              now -> now.status.openSlots()),
          gauge("synod_keys", "Keys in the store", now -> now.status.keys()),
          new Metric(
              "synod_role_restarts_total",
              COUNTER,
              "Restarts of a role after a crash",
              (now, to) ->
                  now.status
                      .roles()
                      .forEach(role -> to.sample(role.restarts(), "role", role.name().toString()))),
          new Metric(
              "synod_command_duration_seconds",
              HISTOGRAM,
              "Latency of reads and writes, from the arrival of a command to its answer",
              (now, to) -> now.of.durations(to)),
          new Metric(
              "synod_commands_total",
              COUNTER,
              "Client commands by outcome: done, failed with an error, or refused before they ran."
                  + " kind=local counts the commands that a replica answers by itself",
              (now, to) -> now.of.outcomes(to)),
          new Metric(
              "synod_errors_total",
              COUNTER,
              "Errors by code. UNKNOWN: the command may have taken effect. BUSY: the replica could"
                  + " not serve it. OOM: out of memory. MISCONF: out of disk space",
              (now, to) ->
                  now.of.stats.errors().forEach((code, count) -> to.sample(count, "code", code))),
          new Metric(
              "synod_script_limits_total",
              COUNTER,
              "Script runs that exceeded a limit. Labels name the script and the setting to raise",
              (now, to) -> now.of.scriptLimits(to)),
          gauge(
              "synod_clients",
              "Clients that are connected",
              now -> now.of.connections.presentCount()),
          gauge(
              "synod_clients_limit",
              "Maximum number of client connections",
              now -> now.of.connections.max()),
          counter(
              "synod_clients_refused_total",
              "Clients refused at the connection limit",
              now -> now.of.stats.rejectedConnections.sum()),
          gauge(
              "synod_request_memory_bytes",
              "Memory of requests and answers in flight",
              now -> now.of.memory.used()),
          gauge(
              "synod_request_memory_limit_bytes",
              "Current memory limit for requests and answers. Above it, the client that uses the"
                  + " most memory is disconnected",
              now -> now.of.memory.size()),
          gauge(
              "synod_data_memory_bytes",
              "Memory that all keys take",
              now -> now.status.resources().memory()),
          gauge(
              "synod_data_memory_limit_bytes",
              "Memory limit for keys. Above it, the replica refuses to store more",
              now -> now.status.resources().maxMemory()),
          gauge(
              "synod_cache_memory_bytes",
              "Memory of cached keys that eviction can free",
              now -> now.replica().state().caches().bytes()),
          counter(
              "synod_evicted_keys_total",
              "Keys that were evicted from caches",
              now -> now.of.stats.evictedKeys.sum()),
          gauge(
              "synod_held_pops",
              "Blocking pops whose delivery is not confirmed yet, across all replicas",
              now -> now.replica().state().heldPops()),
          gauge(
              "synod_sessions",
              "Sessions of clients in the whole cluster",
              now -> now.replica().state().clientSessions()),
          counter(
              "synod_orphans_returned_total",
              "Popped elements that were requeued because their delivery was never" + " confirmed",
              now -> now.of.stats.orphansReturned.sum()),
          counter(
              "synod_orphans_dropped_total",
              "Popped elements that were dropped because their delivery was never" + " confirmed",
              now -> now.of.stats.orphansDropped.sum()),
          gauge(
              "synod_heap_bytes",
              "Java heap in use, garbage included",
              now -> Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()),
          gauge(
              "synod_heap_limit_bytes",
              "The size to which the Java heap may grow",
              now -> Runtime.getRuntime().maxMemory()),
          new Metric(
              "synod_disk_free_bytes",
              GAUGE,
              "Free disk space available to this replica",
              (now, to) -> now.upkeep.diskFree().ifPresent(to::sample)),
          gauge(
              "synod_disk_reserve_bytes",
              "Free disk space needed for the log and the next snapshot. Below it, the replica"
                  + " refuses to store more",
              now -> now.upkeep.diskReserve()),
          new Metric(
              "synod_disk_sync_duration_seconds",
              HISTOGRAM,
              "Duration of log syncs on this replica's disk",
              (now, to) -> {
                Durations syncs = now.replica().flightRecorder().syncs();
                to.histogram(syncs::below, SYNCS, syncs.count(), syncs.micros());
              }),
          gauge(
              "synod_disk_wait_seconds",
              "How long the present sync has lasted; 0 if there is none",
              now -> now.replica().flightRecorder().waitsForDisk() / MICROS),
          gauge(
              "synod_clock_wrong",
              "0 if this machine's wall clock agrees with a majority of the clocks within 2 s,"
                  + " else 1",
              now -> flag(!now.status.clock().equals("right"))),
          gauge(
              "synod_clock_ahead_seconds",
              "How far this wall clock is ahead of the majority (negative: behind). 0 if the clock"
                  + " is right, or if no majority agrees",
              Reading::ahead),
          gauge(
              "synod_clock_rate_wrong",
              "1 if the monotonic clocks of this replica and a peer differ in rate by more than 10"
                  + " %, else 0",
              now -> flag(!now.status.clockRate().equals("right"))),
          time(
              "synod_snapshot_timestamp_seconds",
              "When the newest snapshot was written. An idle replica makes none",
              now -> now.upkeep.snapshotAt()),
          time(
              "synod_backup_timestamp_seconds",
              "When this replica last wrote a backup; missing until the first backup after its"
                  + " start",
              now -> now.upkeep.backupAt()),
          ofBackups(
              "synod_restorable_age_seconds",
              "The age of the newest point that can be restored from `backup.directory`. +Inf if"
                  + " there is none; missing without that setting",
              (state, time) ->
                  state
                      .age(time)
                      .map(age -> age.toMillis() / 1000.0)
                      .orElse(Double.POSITIVE_INFINITY)),
          ofBackups(
              "synod_backup_failing",
              "1 while this replica cannot keep `backup.directory` current, else 0",
              (state, time) -> state.problem().isPresent() ? 1 : 0),
          time(
              "synod_certificate_expiry_timestamp_seconds",
              "When this replica's certificate or its CA certificate expires, whichever is"
                  + " earlier; missing without TLS",
              now -> now.upkeep.certificateEnds()));

  static final List<Metric> ALL =
      Stream.concat(GENERAL.stream(), FigureMetrics.all().stream()).toList();

  static Metric gauge(String name, String help, ToDoubleFunction<Reading> value) {
    return new Metric(name, GAUGE, help, (now, to) -> to.sample(value.applyAsDouble(now)));
  }

  private static Metric ofBackups(
      String name, String help, ToDoubleBiFunction<BackupState, Instant> value) {
    return new Metric(
        name,
        GAUGE,
        help,
        (now, to) ->
            now.replica()
                .backupState()
                .ifPresent(
                    state -> to.sample(value.applyAsDouble(state, now.of.clock.timeOfDay()))));
  }

  private static Metric counter(String name, String help, ToDoubleFunction<Reading> value) {
    return new Metric(name, COUNTER, help, (now, to) -> to.sample(value.applyAsDouble(now)));
  }

  private static Metric time(String name, String help, Function<Reading, Optional<Instant>> at) {
    return new Metric(
        name,
        GAUGE,
        help,
        (now, to) -> at.apply(now).ifPresent(t -> to.sample(t.getEpochSecond())));
  }

  private static double flag(boolean isSo) {
    return isSo ? 1 : 0;
  }

  // ---------------------------------------------------------------- commands

  /** Commands by who answers them: there are too many to have a histogram each. */
  private Map<String, List<CommandStats>> byKind() {
    Map<String, List<CommandStats>> kinds = new TreeMap<>();
    for (CommandSpec spec : commands.withSubcommands().values()) {
      kinds.computeIfAbsent(kind(spec.usage()), unseen -> new ArrayList<>()).add(spec.stats());
    }
    return kinds;
  }

  private static String kind(Usage usage) {
    boolean isWrite = usage.kind().isWrite() || usage.has(Trait.RUNS_QUEUED);
    return isWrite ? "write" : usage.kind() == Usage.Kind.READ ? "read" : LOCAL;
  }

  private void durations(MetricsText to) {
    Map<String, List<CommandStats>> kinds = byKind();
    kinds.remove(LOCAL);
    kinds.forEach((kind, all) ->
        to.histogram(
            exponent -> sum(all, one -> one.callsBelow(exponent)),
            COMMANDS,
            sum(all, CommandStats::calls),
            sum(all, CommandStats::micros),
            "kind",
            kind));
  }

  private void outcomes(MetricsText to) {
    byKind()
        .forEach((kind, all) -> {
          long failed = sum(all, CommandStats::failed);
          long done = sum(all, CommandStats::calls) - failed;
          to.sample(done, "kind", kind, "outcome", "done");
          to.sample(failed, "kind", kind, "outcome", "failed");
          to.sample(sum(all, CommandStats::rejected), "kind", kind, "outcome", "refused");
        });
  }

  private void scriptLimits(MetricsText to) {
    stats
        .scriptLimits
        .counts()
        .forEach(
            (met, count) -> to.sample(count, "script", met.script(), "setting", met.setting()));
  }

  private static long sum(List<CommandStats> all, ToLongFunction<CommandStats> count) {
    return all.stream().mapToLong(count).sum();
  }

  // ---------------------------------------------------------------- the text

  /** Of a file with these metrics. Replicas of several clusters may share a directory. */
  String name() {
    return "synod-" + cluster + "-" + replica.self();
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.local(
                "metrics",
                2,
                "The metrics of this replica, in the text format of Prometheus",
                call -> call.answer(new Reply.Verbatim(read())))
            .in(Category.DANGEROUS));
  }

  /** The present values of all metrics. */
  String read() {
    Reading now = new Reading(this, replica.status(), replica.upkeep(), replica.figures());
    MetricsText text =
        new MetricsText(List.of("cluster_name", cluster, "replica_id", replica.self().toString()));
    ALL.forEach(metric ->
        text.metric(
            metric.name(), metric.type(), metric.help(), to -> metric.samples().accept(now, to)));
    return text.toString();
  }
}
