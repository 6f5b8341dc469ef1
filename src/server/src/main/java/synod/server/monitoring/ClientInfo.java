package synod.server.monitoring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import synod.commands.Topic;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.server.auth.AccessLog;
import synod.server.call.Connections;
import synod.server.call.ScriptLimits;
import synod.server.call.ServerStats;
import synod.server.data.BlockedClients;
import synod.server.pubsub.PubSub;
import synod.server.tracking.Tracking;

/** The sections of INFO about the clients of this server. */
public final class ClientInfo {
  private final Connections connections;
  private final Accounts memory;
  private final ServerStats stats;
  private final AccessLog refusals;
  private final Tracking tracking;
  private final PubSub pubSub;
  private final BlockedClients blocked;

  public ClientInfo(
      Connections connections,
      Accounts memory,
      ServerStats stats,
      AccessLog refusals,
      Tracking tracking,
      PubSub pubSub,
      BlockedClients blocked) {
    this.blocked = blocked;
    this.pubSub = pubSub;
    this.connections = connections;
    this.memory = memory;
    this.stats = stats;
    this.refusals = refusals;
    this.tracking = tracking;
  }

  Map<String, Object> clients() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("connected_clients", connections.presentCount());
    lines.put("maxclients", connections.max());
    lines.put("blocked_clients", blocked.waitingClients());
    lines.put("total_blocking_keys", blocked.awaitedKeys());
    lines.put("held_pops", blocked.state().heldPops());
    lines.put("lock_waiters", blocked.state().lockWaiters());
    lines.put("sessions", blocked.state().clientSessions());
    lines.put("long_script", stats.longScript.describe());
    lines.put("tracking_clients", tracking.clients());
    lines.put("pubsub_clients", pubSub.clients());
    return lines;
  }

  /** Adds the memory of clients. */
  Map<String, Object> withMemory(Map<String, Object> lines) {
    lines.put("clients_memory", memory.used());
    lines.put("clients_maxmemory", memory.size());
    lines.put("accounts_size", memory.size());
    for (Account each : Account.values()) {
      lines.put(
          "account_" + each.label(), "used=" + memory.used(each) + ",own=" + memory.own(each));
    }
    return lines;
  }

  Map<String, Object> stats() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("total_connections_received", stats.connections);
    lines.put("rejected_connections", stats.rejectedConnections);
    lines.put("stalled_connections_closed", stats.stalledConnections);
    lines.putAll(stats.guards.fields());
    lines.put("total_commands_processed", stats.commands);
    lines.put("instantaneous_ops_per_sec", stats.commandRate.perSecond());
    lines.put("total_net_input_bytes", stats.bytesIn);
    lines.put("total_net_output_bytes", stats.bytesOut);
    lines.put("instantaneous_input_kbps", kib(stats.inputRate));
    lines.put("instantaneous_output_kbps", kib(stats.outputRate));
    lines.put("keyspace_hits", stats.hits);
    lines.put("keyspace_misses", stats.misses);
    lines.put("expired_keys", stats.expiredKeys);
    lines.put("evicted_keys", stats.evictedKeys);
    lines.put("orphans_returned", stats.orphansReturned);
    lines.put("orphans_dropped", stats.orphansDropped);
    lines.put("evicted_clients", stats.evictedClients);
    lines.put("pubsub_channels", pubSub.count(Topic.Kind.CHANNEL));
    lines.put("pubsub_patterns", pubSub.count(Topic.Kind.PATTERN));
    lines.put("pubsubshard_channels", pubSub.count(Topic.Kind.SHARD));
    lines.put("total_error_replies", stats.errors().values().stream().mapToLong(n -> n).sum());
    ScriptLimits scripts = stats.scriptLimits;
    lines.put("script_limits_met", scripts.counts().values().stream().mapToLong(n -> n).sum());
    lines.put(
        "last_script_limit",
        scripts
            .last()
            .map(met -> "script=" + met.script() + ",setting=" + met.setting())
            .orElse(""));
    lines.put("protocol_errors", stats.protocolErrors);
    lines.put("monitor_dropped", stats.monitorDropped);
    lines.put("events_dropped", stats.eventsDropped);
    lines.putAll(tracking.stats());
    List.of("auth", "cmd", "key", "channel")
        .forEach(why -> lines.put("acl_access_denied_" + why, refusals.total(why)));
    return lines;
  }

  private static String kib(ServerStats.Rate bytes) {
    return String.format(Locale.ROOT, "%.2f", bytes.perSecond() / 1024.0);
  }

  Map<String, Object> errors() {
    Map<String, Object> lines = new LinkedHashMap<>();
    // As in Redis, these characters would break the line.
    stats
        .errors()
        .forEach((code, n) -> lines.put("errorstat_" + code.replaceAll("[#:]", "_"), "count=" + n));
    return lines;
  }
}
