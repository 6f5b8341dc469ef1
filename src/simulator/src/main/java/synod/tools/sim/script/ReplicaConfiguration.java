package synod.tools.sim.script;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.config.BadSettings;
import synod.config.Listen;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * The settings of a simulated replica. Its times are shorter than the defaults, so that a run of a
 * few seconds meets them. The bounds for clients shrink with {@link Knob#HEAP}.
 */
final class ReplicaConfiguration {
  private static final Settings DEFAULTS = defaults();

  /** The heap for which the defaults are made, in MiB. */
  private static final long USUAL_HEAP = 256;

  private static final long KEEP_ALIVE = 100;

  /** Longer than any suspect timeout, as that of a server is. */
  private static final long RARE_HEARTBEAT = 2_000;

  /** Few enough for any limit of open files. Only an overload needs more. */
  private static final int CONNECTIONS = 250;

  private final WorldSettings world;
  private final ReplicaId self;

  ReplicaConfiguration(WorldSettings world, ReplicaId self) {
    this.world = world;
    this.self = self;
  }

  private static Settings defaults() {
    try {
      return Settings.parse(
          """
          replicas = [{ id = 1, host = localhost, artery-port = 1, link-port = 2, client-port = 3 }]
          discovery.sentinel-port-offset = 20000
          insecure = true
          """,
          Map.of());
    } catch (BadSettings e) {
      throw new IllegalStateException(e);
    }
  }

  Settings with(Members members) {
    Set<ReplicaId> ids = new TreeSet<>(members.replicas());
    boolean isNew = ids.add(self);
    boolean isShipped = world.is(Knob.SHIPPED_SETTINGS);
    return new Settings(
        DEFAULTS.cluster(),
        ids.stream().map(ReplicaConfiguration::member).toList(),
        isNew ? Quorums.majority(ids.size()) : members.quorums(),
        isShipped ? DEFAULTS.liveness() : liveness(),
        isShipped ? DEFAULTS.ring() : new Settings.Ring(ms(100), ms(150), ms(500), true),
        DEFAULTS.countsDowntime(),
        isShipped ? DEFAULTS.proposing() : proposing(),
        isShipped ? DEFAULTS.gateway() : gateway(),
        new Settings.Sessions(ms(world.get(Knob.SESSION_TIME)), world.number(Knob.SESSION_COUNT)),
        links(),
        server(),
        DEFAULTS.discovery(),
        DEFAULTS.commands(),
        DEFAULTS.supervision(),
        isShipped ? shippedLog() : log(),
        DEFAULTS.store(),
        DEFAULTS.backup(),
        DEFAULTS.security(),
        live(),
        DEFAULTS.effective(),
        List.of());
  }

  private Settings.Proposing proposing() {
    long batch = world.get(Knob.BATCH_BYTES);
    long waiting = world.is(Knob.WAITING_BYTES) ? world.get(Knob.WAITING_BYTES) : 4 * batch;
    return new Settings.Proposing(
        world.number(Knob.WINDOW), batch, waiting, ms(300), ms(world.get(Knob.PATIENCE)));
  }

  private Settings.Gateway gateway() {
    return new Settings.Gateway(
        ms(500), ms(world.get(Knob.TIMEOUT)), world.get(Knob.PENDING_BYTES));
  }

  private Settings.Log shippedLog() {
    Settings.Log usual = DEFAULTS.log();
    return world.is(Knob.RETAIN_BYTES)
        ? new Settings.Log(usual.maxSlots(), world.get(Knob.RETAIN_BYTES))
        : usual;
  }

  private Settings.Log log() {
    return new Settings.Log(
        world.is(Knob.RETAIN) ? world.number(Knob.RETAIN) : Integer.MAX_VALUE, Long.MAX_VALUE / 2);
  }

  private static Settings.Member member(ReplicaId id) {
    Epoch.Address at = WorldSettings.addressOf(id);
    var listen = new Listen(at.host(), at.host(), at.arteryPort(), at.linkPort(), at.clientPort());
    return new Settings.Member(
        id,
        at.host(),
        at.arteryPort(),
        at.linkPort(),
        at.clientPort(),
        0,
        listen,
        Epoch.Announced.at(at));
  }

  /** In one world of four an idle leader sends three keep-alives between two heartbeats. */
  private Settings.Liveness liveness() {
    long heartbeat =
        world.is(Knob.LEARNERS) ? RARE_HEARTBEAT : KEEP_ALIVE << (world.isOneInFour(0) ? 2 : 0);
    return new Settings.Liveness(
        ms(world.get(Knob.TICK)), ms(heartbeat), ms(KEEP_ALIVE), ms(500), ms(1_000));
  }

  static long maxLinkQueue() {
    return DEFAULTS.links().maxQueue();
  }

  private Settings.Links links() {
    Settings.Links usual = DEFAULTS.links();
    return world.is(Knob.MEMORY)
        ? new Settings.Links(usual.maxQueue(), usual.maxMailbox(), WorldLimits.COMMAND)
        : usual;
  }

  /** A connection must have room for one key with its value. */
  private Settings.Server server() {
    Settings.Server usual = DEFAULTS.server();
    long inFlight = scaled(usual.maxInFlight());
    return new Settings.Server(
        usual.maxKey(),
        inFlight < usual.maxInFlight() ? inFlight - usual.maxKey() : usual.maxValue(),
        usual.maxArguments(),
        inFlight,
        scaled(usual.maxMemory()),
        usual.databases(),
        usual.keepAlive(),
        usual.dropsOrphans(),
        world.is(Knob.PASSWORD)
            ? Optional.of(new Settings.Secret(WorldSettings.PASSWORD))
            : Optional.empty(),
        usual.rescue(),
        usual.metrics());
  }

  private long scaled(long bytes) {
    return bytes * Math.min(USUAL_HEAP, world.get(Knob.HEAP)) / USUAL_HEAP;
  }

  private LiveSettings live() {
    LiveSettings usual = DEFAULTS.live();
    return new LiveSettings(
        world.is(Knob.MEMORY)
            ? new LiveSettings.Memory(WorldLimits.memoryOf(world, self), false)
            : usual.maxMemory(),
        usual.commands(),
        world.is(Knob.OVERLOAD) ? usual.maxConnections() : CONNECTIONS,
        usual.idleTimeout(),
        usual.slowerThan(),
        usual.ownLatencyThreshold(),
        usual.slowlogLength(),
        true,
        usual.logLevel(),
        usual.logFormat());
  }

  private static Duration ms(long ms) {
    return Duration.ofMillis(ms);
  }
}
