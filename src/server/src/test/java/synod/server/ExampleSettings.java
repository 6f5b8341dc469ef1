package synod.server;

import java.time.Duration;
import java.util.Optional;
import synod.commands.Databases;
import synod.commands.HeldPops.Orphans;
import synod.server.call.ServerSettings;
import synod.server.call.ServerSettings.Access;
import synod.server.call.ServerSettings.Discovery;
import synod.server.call.ServerSettings.Limits;
import synod.server.call.ServerSettings.Monitoring;

/** The settings of a server at a free port of this machine, with defaults for what is not given. */
public final class ExampleSettings {
  /** Keys of 64 bytes, values of one MiB, and 64 arguments and connections. */
  public static final Limits SMALL = limits(64, 1 << 20, 4 << 20, 16 << 20, 64, 64);

  /** Clients of other machines need no password. */
  public static final Access OPEN =
      new Access(false, Optional.empty(), Optional.empty(), Optional.empty());

  public static final ServerSettings DEFAULTS = at("127.0.0.1", 0);

  private ExampleSettings() {}

  /** The defaults, without a password. */
  public static ServerSettings at(String host, int port) {
    return new ServerSettings(
        "synod",
        host,
        port,
        new Limits(4 << 10, 16 << 20, 4 << 20, 48 << 20, 1 << 20, 1024, Duration.ZERO, 64 << 20),
        monitoring(Duration.ofMillis(100), false),
        new Access(true, Optional.empty(), Optional.empty(), Optional.empty()),
        Duration.ofMinutes(1),
        new Discovery(0, false, true, false),
        Databases.DEFAULT_COUNT,
        Orphans.RETURN);
  }

  public static ServerSettings of(Limits limits) {
    return of(limits, DEFAULTS.monitoring());
  }

  public static ServerSettings of(Limits limits, Monitoring monitoring) {
    return of(limits, monitoring, OPEN);
  }

  public static ServerSettings of(Limits limits, Monitoring monitoring, Access access) {
    return of(limits, monitoring, access, DEFAULTS.discovery(), DEFAULTS.databases());
  }

  public static ServerSettings withDiscovery(Limits limits, Access access, Discovery discovery) {
    return of(limits, DEFAULTS.monitoring(), access, discovery, DEFAULTS.databases());
  }

  public static ServerSettings withDatabases(Limits limits, int count) {
    return of(limits, DEFAULTS.monitoring(), OPEN, DEFAULTS.discovery(), count);
  }

  public static ServerSettings droppingOrphans(ServerSettings others) {
    return new ServerSettings(
        others.cluster(),
        others.host(),
        others.port(),
        others.limits(),
        others.monitoring(),
        others.access(),
        others.keepAlive(),
        others.discovery(),
        others.databases(),
        Orphans.DROP);
  }

  private static ServerSettings of(
      Limits limits, Monitoring monitoring, Access access, Discovery discovery, int databases) {
    return new ServerSettings(
        DEFAULTS.cluster(),
        DEFAULTS.host(),
        DEFAULTS.port(),
        limits,
        monitoring,
        access,
        DEFAULTS.keepAlive(),
        discovery,
        databases,
        DEFAULTS.orphans());
  }

  /** Writes no metrics. */
  public static Monitoring monitoring(Duration slow, boolean allowMonitor) {
    return new Monitoring(slow, allowMonitor, Optional.empty());
  }

  /** No request is larger than the pipeline, and a client may be idle for ever. */
  public static Limits limits(
      int key, int value, int pipeline, long memory, int elements, int connections) {
    return new Limits(key, value, pipeline, memory, elements, connections, Duration.ZERO, pipeline);
  }
}
