package synod.tools.sim.applications;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.StoreReader;
import synod.store.events.SlotEvents.KeyChange;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * The ephemeral entries and barriers of the applications, as the first replica to apply each slot
 * has changed them.
 */
final class RecipeHistory implements Observer {
  private static final String ALL = "recipe:";
  static final String ENTRIES = ALL + "entry/";
  static final String BARRIER = ALL + "barrier";
  static final String DOUBLE_BARRIER = ALL + "double";
  static final String MEMBERS = DOUBLE_BARRIER + "/";
  static final int MEMBERS_OF_ROUND = 2;

  private static final String ROUND = MEMBERS + "round";

  private final World world;
  private final Map<String, String> values = new TreeMap<>();

  /** When each value of each entry was applied, in microseconds. */
  private final Map<String, TreeMap<Long, Long>> changeTimes = new TreeMap<>();

  /** Each set of members that have waited at the same moment. */
  private final List<Set<String>> meetings = new ArrayList<>();

  private final List<Round> rounds = new ArrayList<>();
  private final ChangeCursor cursor = new ChangeCursor(ALL);
  private int removals;

  /** The two last sets have the members that have not ceased to wait, or to exist, since then. */
  private record Round(List<String> members, Set<String> waiting, Set<String> present) {}

  RecipeHistory(World world) {
    this.world = world;
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    processStarted(at);
  }

  /** Its last process may have died while it applied a slot. */
  @Override
  public void processStarted(SimulatedReplica at) {
    cursor.catchUp(at, change -> add(change, at.state().reader()));
  }

  private void add(KeyChange change, StoreReader store) {
    String key = change.key().utf8();
    Optional<String> value = change.value().map(Bytes::utf8);
    boolean isRenewal = value.equals(value(key));
    value.ifPresentOrElse(text -> values.put(key, text), () -> values.remove(key));
    if (key.equals(BARRIER)) {
      removals += value.isEmpty() ? 1 : 0;
    } else if (key.equals(ROUND)) {
      value.filter(_ -> !isRenewal).ifPresent(this::addRound);
    } else {
      checkExpiry(change.key(), store);
      if (!isRenewal) {
        changeTimes
            .computeIfAbsent(key, _ -> new TreeMap<>())
            .put(change.version(), world.timeline().now());
      }
    }
    if (key.startsWith(MEMBERS)) {
      followMembers();
    }
  }

  /** An owner can die at any moment, so the key must always expire within its time to live. */
  private void checkExpiry(Bytes key, StoreReader store) {
    long left =
        store.inspect(0, keys -> keys.key(key).type().isEmpty() ? 0 : keys.key(key).timeToLive());
    Invariant.check(
        left >= 0 && left <= world.settings().get(Knob.TERM),
        "L13: the entry %s has a time to live of %s ms",
        key.utf8(),
        left);
  }

  Optional<String> value(String key) {
    return Optional.ofNullable(values.get(key));
  }

  List<String> keys(String prefix) {
    return values.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
  }

  boolean hasNoEntries() {
    return values.keySet().stream().allMatch(key -> key.equals(BARRIER) || key.equals(ROUND));
  }

  /** For how long the value of this version has been replaced; 0 if it is the newest. */
  long outdatedMs(String key, long version) {
    var next = changeTimes.getOrDefault(key, new TreeMap<>()).higherEntry(version);
    return next == null ? 0 : (world.timeline().now() - next.getValue()) / 1_000;
  }

  /** How often the barrier was removed. */
  int removals() {
    return removals;
  }

  // ---------------------------------------------------------------- the double barrier

  private Set<String> waiting() {
    Set<String> keys = new TreeSet<>(keys(MEMBERS));
    keys.removeIf(key -> !"waiting".equals(values.get(key)));
    return keys;
  }

  private void followMembers() {
    Set<String> waiting = waiting();
    if (meetings.isEmpty() || !meetings.getLast().equals(waiting)) {
      meetings.add(waiting);
    }
    for (Round round : rounds) {
      round.waiting().retainAll(waiting);
      round.present().retainAll(values.keySet());
    }
  }

  private void addRound(String ids) {
    List<String> members = Stream.of(ids.split(" ")).skip(1).map(id -> MEMBERS + id).toList();
    Invariant.check(
        new TreeSet<>(members).size() == MEMBERS_OF_ROUND
            && meetings.stream().anyMatch(met -> met.containsAll(members)),
        "L15: a round opens early, for %s",
        members);
    Invariant.check(
        rounds.isEmpty() || rounds.getLast().waiting().isEmpty(),
        "L15: a round is replaced before its members have seen it");
    rounds.add(new Round(members, new TreeSet<>(members), new TreeSet<>(members)));
  }

  /** Whether a round has opened for the member with this key. */
  boolean hasOpenedFor(String member) {
    return rounds.stream().anyMatch(round -> round.members().contains(member));
  }

  /** Whether all members of that round have left or expired. */
  boolean hasEndedFor(String member) {
    return rounds.stream()
        .anyMatch(round -> round.members().contains(member) && round.present().isEmpty());
  }
}
