package synod.server.monitoring;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Sha1;
import synod.commands.usage.RedisCommand;
import synod.diagnostics.ProcessHeap;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.diagnostics.Version;
import synod.replica.api.Diagnostics;
import synod.server.admin.BackupFields;
import synod.server.admin.EpochCommands;
import synod.server.admin.FigureFields;
import synod.server.admin.StatusFields;
import synod.server.call.Call;
import synod.server.call.ServerSettings;
import synod.server.call.ServerStats;
import synod.store.caches.Caches;
import synod.store.tables.SpaceDirectory;
import synod.system.OperatingSystem;
import synod.transport.EventLoop;
import synod.transport.Sockets;

/** The sections of INFO about the process, the replica and its data. */
public final class ReplicaInfo {
  public static final String SYNOD_VERSION = Version.read();

  private static final Set<String> OF_SENTINEL =
      Set.of("redis_version", "redis_mode", "run_id", "tcp_port", "uptime_in_seconds");

  private final Diagnostics replica;
  private final EventLoop loop;
  private final ServerSettings settings;
  private final ServerStats stats;
  private final ProcessUsage usage = new ProcessUsage();

  public ReplicaInfo(
      Diagnostics replica, ServerSettings settings, ServerStats stats, EventLoop loop) {
    this.loop = loop;
    this.stats = stats;
    this.settings = settings;
    this.replica = replica;
  }

  Map<String, Object> server() {
    Status status = replica.status();
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("redis_version", RedisCommand.REDIS_VERSION);
    lines.put("redis_mode", "standalone");
    lines.put("synod_version", SYNOD_VERSION);
    lines.put(
        "os", OperatingSystem.name() + " " + property("os.version") + " " + property("os.arch"));
    lines.put("arch_bits", Integer.getInteger("sun.arch.data.model", Long.SIZE));
    loop.realSockets().ifPresent(sockets -> lines.put("multiplexing_api", sockets.name()));
    // redis-py parses a value with an equals sign as a map.
    loop.realSockets()
        .flatMap(Sockets::fallback)
        .ifPresent(reason -> lines.put("multiplexing_fallback", reason.replace('=', ' ')));
    lines.put("process_id", ProcessHandle.current().pid());
    String run = settings.cluster() + " " + status.self() + " " + status.incarnation();
    lines.put("run_id", Sha1.hex(Bytes.utf8(run)).utf8());
    lines.put("tcp_port", settings.port());
    replica
        .upkeep()
        .certificateEnds()
        .ifPresent(end ->
            lines.put(
                "certificate_expires_in_seconds",
                Duration.between(loop.timeOfDay(), end).toSeconds()));
    lines.put("server_time_usec", ChronoUnit.MICROS.between(Instant.EPOCH, loop.timeOfDay()));
    lines.put("replica_id", status.self());
    lines.put("incarnation", status.incarnation());
    lines.put("uptime_in_seconds", status.uptimeMs() / 1000);
    lines.put("uptime_in_days", status.uptimeMs() / 86_400_000);
    return lines;
  }

  private static String property(String name) {
    return System.getProperty(name, "");
  }

  /** The section Server at the port that is only a sentinel, where anybody may ask. */
  public Map<String, Object> sentinelServer() {
    Map<String, Object> lines = server();
    lines.keySet().retainAll(OF_SENTINEL);
    lines.put("redis_mode", "sentinel");
    return lines;
  }

  Map<String, Object> memory(Call call) {
    Map<String, Object> lines = new LinkedHashMap<>();
    long used = replica.state().footprint();
    putSize(lines, "used_memory", used);
    usage.residentBytes().ifPresent(bytes -> putSize(lines, "used_memory_rss", bytes));
    putSize(lines, "used_memory_peak", stats.peakMemory(used));
    putSize(lines, "used_memory_heap", ProcessHeap.used());
    Status.Resources resources = replica.status().resources();
    lines.put("used_memory_dataset", resources.memory());
    usage.bytesOfMachine().ifPresent(bytes -> putSize(lines, "total_system_memory", bytes));
    putSize(lines, "used_memory_lua", replica.state().memoryOfScripts());
    putSize(lines, "maxmemory", resources.maxMemory());
    Caches caches = replica.state().caches();
    lines.put("maxmemory_policy", caches.policyOf(call.database()).text());
    lines.put("used_memory_caches", caches.bytes());
    lines.put("number_of_cached_scripts", replica.state().scripts());
    return lines;
  }

  private static void putSize(Map<String, Object> lines, String name, long bytes) {
    lines.put(name, bytes);
    lines.put(name + "_human", forHumans(bytes));
  }

  /** As in Redis: {@code 512B}, {@code 1.50K}, {@code 40.00M}. */
  static String forHumans(long bytes) {
    int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10;
    double units = (double) bytes / (1L << (10 * power));
    return power == 0
        ? bytes + "B"
        : String.format(Locale.ROOT, "%.2f%c", units, "KMGTPE".charAt(power - 1));
  }

  Map<String, Object> cpu() {
    return usage.cpu();
  }

  /**
   * The section Cluster. The cluster client of redis-py 4 refuses a server with {@code
   * cluster_enabled:0}. But with 1, programs that detect a cluster switch to database 0. A client
   * that has selected another database is no cluster client, so it gets 0.
   */
  Map<String, Object> cluster(Call call) {
    boolean mayWantCluster = call.database() == 0 && !call.client().quirks().trustsClusterInfo();
    return Map.of("cluster_enabled", settings.discovery().cluster() && mayWantCluster ? 1 : 0);
  }

  Map<String, Object> paxos() {
    Map<String, Object> lines = new LinkedHashMap<>();
    StatusFields.of(replica.status())
        .forEach((name, value) -> lines.put(name.replace('.', '_'), value));
    lines.putAll(EpochCommands.leaseFields(replica));
    lines.putAll(BackupFields.of(replica, loop.timeOfDay()));
    FigureFields.of(replica).forEach((name, value) -> lines.put(name.replace('.', '_'), value));
    return lines;
  }

  Map<String, Object> elector() {
    Status status = replica.status();
    Map<String, Object> lines = new LinkedHashMap<>();
    for (var role : status.roles()) {
      if (role.name() == RoleName.ELECTOR) {
        lines.put("elector_state", role.state());
        lines.put("elector_restarts", role.restarts());
      }
    }
    lines.put("elector_reachable", status.ring().stream().filter(Status.Peer::reachable).count());
    return lines;
  }

  Map<String, Object> keyspace() {
    Map<String, Object> lines = new LinkedHashMap<>();
    for (SpaceDirectory.Size size : replica.state().databases()) {
      lines.put(
          "db" + size.database(),
          "keys=" + size.keys() + ",expires=" + size.expiring() + ",avg_ttl=0");
    }
    return lines;
  }
}
