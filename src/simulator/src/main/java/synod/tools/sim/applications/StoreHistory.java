package synod.tools.sim.applications;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Database;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.events.SlotEvents.KeyChange;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/** The keys of the applications, as the first replica to apply each slot has changed them. */
final class StoreHistory implements Observer {
  private static final String ALL = "java:";
  static final String LOCKS = ALL + "lock:";
  static final String DATA = ALL + "data:";

  /** Each write increments a key of its own. */
  static final String COUNTERS = ALL + "count:";

  /** The changes under {@link #DATA}, in their order. */
  final List<Change> changes = new ArrayList<>();

  /** The keys under {@link #DATA} after each command, by its version. */
  final TreeMap<Long, Map<String, Change>> states = new TreeMap<>(Map.of(0L, Map.of()));

  private final Map<String, String> values = new TreeMap<>();
  private final Map<String, Holder> lastHolders = new TreeMap<>();
  private final Runnable onLockFreed;
  private final ChangeCursor cursor = new ChangeCursor(ALL);
  private long waiters;
  private int expiries;

  /** The value is empty if the key is gone. */
  record Change(String key, long version, Optional<String> value) {}

  private record Holder(String owner, long token) {}

  StoreHistory(Runnable onLockFreed) {
    this.onLockFreed = onLockFreed;
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    catchUp(at);
  }

  /** Its last process may have died while it applied a slot. */
  @Override
  public void processStarted(SimulatedReplica at) {
    catchUp(at);
  }

  private void catchUp(SimulatedReplica at) {
    if (cursor.catchUp(at, change -> add(change, at))) {
      waiters = at.state().reader().lockWaiters();
    }
  }

  private void add(KeyChange next, SimulatedReplica at) {
    String key = next.key().utf8();
    Optional<String> value = next.value().map(Bytes::utf8);
    value.ifPresentOrElse(text -> values.put(key, text), () -> values.remove(key));
    expiries += next.event().equals(KeyChange.EXPIRED) ? 1 : 0;
    if (key.startsWith(DATA)) {
      addData(new Change(key, next.version(), value));
    } else if (key.startsWith(COUNTERS)) {
      Invariant.check(value.equals(Optional.of("1")), "L8: the write of %s has run twice", key);
    } else if (value.isEmpty()) {
      onLockFreed.run();
    } else {
      at.state()
          .reader()
          .inspect(0, keys -> holderOf(keys.key(next.key())))
          .ifPresent(holder -> addHolder(key, holder));
    }
  }

  private void addData(Change change) {
    Map<String, Change> state = new TreeMap<>(states.lastEntry().getValue());
    state.put(change.key(), change);
    state.values().removeIf(entry -> entry.value().isEmpty());
    states.put(change.version(), state);
    changes.add(change);
  }

  private static Optional<Holder> holderOf(Database.Key key) {
    return key.string().map(owner -> new Holder(owner.utf8(), key.token()));
  }

  private void addHolder(String lock, Holder holder) {
    Holder last = Objects.requireNonNullElse(lastHolders.put(lock, holder), holder);
    Invariant.check(
        holder.equals(last) || holder.token() > last.token(), "L1: %s follows %s", holder, last);
  }

  Optional<String> value(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** The candidate that has this lock. */
  Optional<String> leader(String lock) {
    return value(lock).map(owner -> owner.substring(0, owner.indexOf('#')));
  }

  /** Whether the lock, or a permit of the semaphore, is held with this token. */
  boolean isHeld(String name, long token) {
    return lastHolders.entrySet().stream()
        .anyMatch(lock ->
            lock.getValue().token() == token
                && lock.getKey().startsWith(name)
                && values.containsKey(lock.getKey()));
  }

  List<String> heldLocks() {
    return lastHolders.keySet().stream().filter(values::containsKey).toList();
  }

  long waiters() {
    return waiters;
  }

  int expiries() {
    return expiries;
  }

  long nextVersion() {
    return cursor.nextVersion();
  }
}
