package synod.tools.sim.script;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import synod.gateway.Gateway;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.learner.Learner;
import synod.paxos.proposer.ProposerSettings;
import synod.ring.ElectorSettings;
import synod.roles.RoleSettings;
import synod.store.log.Command.SessionRequest;

/**
 * How a {@link synod.tools.sim.world.World} is made: its seed, and the {@link Knob}s that differ
 * from those of a calm run. The roles get their settings from here.
 */
public final class WorldSettings {
  private static final int RETRANSMIT = 300;
  private static final int LEADER_TIMEOUT = 1_000;

  /** Longer than any suspect timeout, as that of a server is. */
  private static final int RARE_HEARTBEAT = 2_000;

  private final long seed;
  private final Map<Knob, Long> knobs = new EnumMap<>(Knob.class);

  public WorldSettings(long seed) {
    this.seed = seed;
  }

  private WorldSettings(WorldSettings other) {
    this(other.seed);
    knobs.putAll(other.knobs);
  }

  /** Reads {@code seed=7 loss=20}: what {@link #toString} writes. */
  static WorldSettings parse(List<String> words) {
    WorldSettings settings = new WorldSettings(0);
    for (String word : words) {
      int equals = word.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException(word + " is not a name, = and a number");
      }
      String name = word.substring(0, equals);
      long value = Long.parseLong(word.substring(equals + 1));
      settings =
          name.equals("seed") ? settings.withSeed(value) : settings.with(Knob.of(name), value);
    }
    return settings;
  }

  private WorldSettings withSeed(long other) {
    WorldSettings changed = new WorldSettings(other);
    changed.knobs.putAll(knobs);
    return changed;
  }

  public WorldSettings with(Knob knob, long value) {
    WorldSettings changed = new WorldSettings(this);
    if (value == knob.calm()) {
      changed.knobs.remove(knob);
    } else {
      changed.knobs.put(knob, value);
    }
    return changed;
  }

  public long seed() {
    return seed;
  }

  public long get(Knob knob) {
    return knobs.getOrDefault(knob, knob.calm());
  }

  public int number(Knob knob) {
    return Math.toIntExact(get(knob));
  }

  public boolean is(Knob knob) {
    return get(knob) != 0;
  }

  /** The knobs that differ from those of a calm run. */
  public List<Knob> changed() {
    return List.copyOf(knobs.keySet());
  }

  @Override
  public boolean equals(Object that) {
    return that instanceof WorldSettings settings
        && settings.seed == seed
        && settings.knobs.equals(knobs);
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(seed) + knobs.hashCode();
  }

  /** The first line of a {@link Script}. */
  @Override
  public String toString() {
    return knobs.entrySet().stream()
        .map(knob -> " " + knob.getKey().word() + "=" + knob.getValue())
        .collect(Collectors.joining("", "world seed=" + seed, ""));
  }

  // ---------------------------------------------------------------- settings of the roles

  public List<ReplicaId> replicas() {
    return IntStream.rangeClosed(1, number(Knob.REPLICAS)).mapToObj(ReplicaId::new).toList();
  }

  /** With the spares. */
  public List<ReplicaId> all() {
    return IntStream.rangeClosed(1, number(Knob.REPLICAS) + number(Knob.SPARES))
        .mapToObj(ReplicaId::new)
        .toList();
  }

  /** The epoch in which a replica starts if its log knows none. */
  public Epoch firstEpoch(ReplicaId self, Members members) {
    Epoch first = Epoch.of(members);
    return members.replicas().contains(self) || self.number() <= number(Knob.REPLICAS)
        ? first
        : Epoch.unknown(first.members(), members.quorums());
  }

  /** The members of the world. A script can start a replica with other members. */
  public Members members() {
    return new Members(replicas(), quorums());
  }

  public Quorums quorums() {
    return new Quorums(number(Knob.PHASE1), number(Knob.PHASE2));
  }

  /**
   * In one world of four the links report refused connections: see {@link
   * synod.tools.sim.world.SimulatedNetwork}.
   */
  public boolean hasRefusals() {
    return isOneInFour(2);
  }

  private boolean isOneInFour(int bit) {
    return (seed() >>> bit & 3) == 0;
  }

  /**
   * In one world of four an idle leader sends three keep-alives between two heartbeats. In another
   * one it tells all replicas soon that a slot is chosen, as a real one does.
   */
  private ProposerSettings.Timing timing() {
    long keepAlive = ElectorSettings.DEFAULTS.detection().keepAliveMs();
    return new ProposerSettings.Timing(
        is(Knob.LEARNERS) ? RARE_HEARTBEAT : keepAlive << (isOneInFour(0) ? 2 : 0),
        keepAlive,
        RETRANSMIT,
        LEADER_TIMEOUT,
        get(Knob.PATIENCE),
        (seed() >>> 9 & 3) == 2 ? 10 : 0,
        get(Knob.DISTANT));
  }

  public RoleSettings roles() {
    int batch = number(Knob.BATCH_BYTES);
    var retain =
        is(Knob.RETAIN)
            ? new Learner.Settings.Retain(get(Knob.RETAIN), Long.MAX_VALUE / 2)
            : Learner.Settings.Retain.ALL;
    return new RoleSettings(
        timing(),
        new ProposerSettings.Sizes(number(Knob.WINDOW), batch, 4 * batch),
        ElectorSettings.DEFAULTS,
        retain,
        is(Knob.SOLE_DOWNTIME) ? ProposerSettings.Downtime.ALWAYS : ProposerSettings.Downtime.AUTO,
        new RoleSettings.Clients(
            number(Knob.PENDING_BYTES), new Gateway.Settings.Timing(500, 1_500), sessions()));
  }

  public SessionRequest.Limits sessions() {
    return new SessionRequest.Limits(get(Knob.SESSION_TIME), number(Knob.SESSION_COUNT));
  }
}
