package synod.server.pubsub;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.server.call.Watch;
import synod.server.call.Watch.Kind;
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
    return has(Kind.KEY, key)
        || has(Kind.OWNER, key)
        || anyPrefix(Kind.PREFIX, key, prefix -> has(Kind.PREFIX, prefix))
        || hasOwnersInPrefix(key);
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

  /**
   * Whether a watch that covers the change has a value that passes the test. A change whose record
   * is not known may concern each owner.
   */
  boolean anyCovering(KeyChange change, InterimDeletions interim, Predicate<V> test) {
    if (change.isOfAllKeys()) {
      return watches.values().stream().anyMatch(test);
    }
    Bytes key = change.key();
    if (passes(Watch.ofKey(key), test)
        || anyPrefix(Kind.PREFIX, key, prefix -> passes(Watch.ofPrefix(prefix), test))) {
      return true;
    }
    if (change.isSuperseded()) {
      return anyOwner(Kind.OWNER, key, test)
          || anyPrefix(
              Kind.OWNER_IN_PREFIX, key, prefix -> anyOwner(Kind.OWNER_IN_PREFIX, prefix, test));
    }
    if (change.isDeletion()) {
      return has(Kind.OWNER, key) && !interim.contains(change) && anyOwner(Kind.OWNER, key, test);
    }
    // A long value is copied only if an owner is awaited.
    return (has(Kind.OWNER, key) || hasOwnersInPrefix(key))
        && change.value().filter(owner -> anyAwaiting(key, owner, test)).isPresent();
  }

  private boolean anyAwaiting(Bytes key, Bytes owner, Predicate<V> test) {
    return passes(Watch.ofOwner(key, owner), test)
        || anyPrefix(
            Kind.OWNER_IN_PREFIX,
            key,
            prefix -> passes(Watch.ofOwnerInPrefix(prefix, owner), test));
  }

  private boolean passes(Watch watch, Predicate<V> test) {
    V value = watches.get(watch);
    return value != null && test.test(value);
  }

  /** Whether this key or prefix has a watch of the kind, for any owner. */
  private boolean has(Kind kind, Bytes key) {
    Watch first = watches.ceilingKey(new Watch(kind, key, Bytes.EMPTY));
    return first != null && first.kind() == kind && first.key().equals(key);
  }

  private boolean hasOwnersInPrefix(Bytes key) {
    return anyPrefix(Kind.OWNER_IN_PREFIX, key, prefix -> has(Kind.OWNER_IN_PREFIX, prefix));
  }

  private boolean anyOwner(Kind kind, Bytes key, Predicate<V> test) {
    for (Map.Entry<Watch, V> next : watches.tailMap(new Watch(kind, key, Bytes.EMPTY)).entrySet()) {
      if (next.getKey().kind() != kind || !next.getKey().key().equals(key)) {
        return false;
      }
      if (test.test(next.getValue())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Tests prefixes of the key, among them each one that has a watch of the kind. The search relies
   * on this: a prefix of the key is also a prefix of each name that sorts between that prefix and
   * the key.
   */
  private boolean anyPrefix(Kind kind, Bytes key, Predicate<Bytes> test) {
    Bytes prefix = key;
    while (!test.test(prefix)) {
      Watch lower = watches.lowerKey(new Watch(kind, prefix, Bytes.EMPTY));
      if (lower == null || lower.kind() != kind) {
        return false;
      }
      int common = Arrays.mismatch(key.array(), lower.key().array());
      prefix = Bytes.of(Arrays.copyOf(key.array(), common));
    }
    return true;
  }
}
