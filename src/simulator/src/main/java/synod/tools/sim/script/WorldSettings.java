package synod.tools.sim.script;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import synod.base.Level;
import synod.config.Settings;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.store.log.Command.SessionRequest;

/**
 * How a {@link synod.tools.sim.world.World} is made: its seed, and the {@link Knob}s that differ
 * from those of a calm run.
 */
public final class WorldSettings {
  /** That of the user {@code default} in a world with {@link Knob#PASSWORD}. */
  public static final String PASSWORD = "secret";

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

  public WorldSettings withSeed(long other) {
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

  // ---------------------------------------------------------------- the replicas

  public List<ReplicaId> replicas() {
    return IntStream.rangeClosed(1, number(Knob.REPLICAS)).mapToObj(ReplicaId::new).toList();
  }

  /** With the spares. */
  public List<ReplicaId> all() {
    return IntStream.rangeClosed(1, number(Knob.REPLICAS) + number(Knob.SPARES))
        .mapToObj(ReplicaId::new)
        .toList();
  }

  /** Where a replica listens. */
  public static Epoch.Address addressOf(ReplicaId id) {
    return new Epoch.Address("10.0.0." + id, 2551, 2561, 7001);
  }

  /** The first epoch of a cluster with these members. */
  public static Epoch epochOf(Members members) {
    List<Epoch.Member> all =
        members.replicas().stream()
            .map(id -> new Epoch.Member(id, addressOf(id), 0, true, Optional.empty()))
            .toList();
    return new Epoch(0, 1, Level.FIRST, 0, all, members.quorums());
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

  boolean isOneInFour(int bit) {
    return (seed() >>> bit & 3) == 0;
  }

  /** The file with which a replica starts. That of a newcomer lists the newcomer as well. */
  public Settings configuration(ReplicaId self, Members members) {
    return new ReplicaConfiguration(this, self).with(members);
  }

  /** The bytes that may wait for one link. */
  public long maxLinkQueue() {
    return ReplicaConfiguration.maxLinkQueue();
  }

  public SessionRequest.Limits sessions() {
    return new SessionRequest.Limits(get(Knob.SESSION_TIME), number(Knob.SESSION_COUNT));
  }

  /** In bytes. */
  public long heapOf(ReplicaId replica) {
    return is(Knob.MEMORY) ? WorldLimits.memoryOf(this, replica) * 5 / 2 : get(Knob.HEAP) << 20;
  }
}
