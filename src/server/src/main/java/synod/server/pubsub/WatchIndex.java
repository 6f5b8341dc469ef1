package synod.server.pubsub;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.server.call.Watch;
import synod.store.events.InterimDeletions;
import synod.store.events.SlotEvents.KeyChange;

/**
 * Watches, each with a value. Those that cover a change are found without a visit to the others.
 */
final class WatchIndex<V> {
  private final NavigableMap<Watch, V> watches = new TreeMap<>();

  /** The caller may change the map. */
  Map<Watch, V> all() {
    return watches;
  }

  /** Whether a watch covers some changes of this key. */
  boolean concerns(Bytes key) {
    return watches.containsKey(Watch.ofKey(key)) || hasOwners(key) || anyPrefix(key, value -> true);
  }

  void forEachCovering(KeyChange change, InterimDeletions interim, Consumer<V> visitor) {
    anyCovering(
        change,
        interim,
        value -> {
          visitor.accept(value);
          return false;
        });
  }

  /** Whether a watch that covers the change has a value that passes the test. */
  boolean anyCovering(KeyChange change, InterimDeletions interim, Predicate<V> test) {
    if (change.isOfAllKeys()) {
      return watches.values().stream().anyMatch(test);
    }
    Bytes key = change.key();
    if (passes(Watch.ofKey(key), test) || anyPrefix(key, test)) {
      return true;
    }
    if (!hasOwners(key)) {
      return false;
    }
    return change.isDeletion()
        ? !interim.contains(change) && anyOwner(key, test)
        : change.value().filter(owner -> passes(Watch.ofOwner(key, owner), test)).isPresent();
  }

  private boolean passes(Watch watch, Predicate<V> test) {
    V value = watches.get(watch);
    return value != null && test.test(value);
  }

  private boolean hasOwners(Bytes key) {
    return anyOwner(key, value -> true);
  }

  private boolean anyOwner(Bytes key, Predicate<V> test) {
    Map.Entry<Watch, V> next = watches.ceilingEntry(Watch.ofOwner(key, Bytes.EMPTY));
    while (next != null && next.getKey().key().equals(key)) {
      if (test.test(next.getValue())) {
        return true;
      }
      next = watches.higherEntry(next.getKey());
    }
    return false;
  }

  /**
   * The search relies on this: a prefix of the key is also a prefix of each name that sorts between
   * that prefix and the key.
   */
  private boolean anyPrefix(Bytes key, Predicate<V> test) {
    Map.Entry<Watch, V> next = watches.floorEntry(Watch.ofPrefix(key));
    while (next != null && next.getKey().kind() == Watch.Kind.PREFIX) {
      Bytes name = next.getKey().key();
      if (!key.startsWith(name)) {
        byte[] common = Arrays.copyOf(key.array(), Arrays.mismatch(key.array(), name.array()));
        next = watches.floorEntry(Watch.ofPrefix(Bytes.of(common)));
      } else if (test.test(next.getValue())) {
        return true;
      } else {
        next = watches.lowerEntry(next.getKey());
      }
    }
    return false;
  }
}
