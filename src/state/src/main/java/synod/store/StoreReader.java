package synod.store;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.caches.CacheEntry;
import synod.store.caches.Caches;
import synod.store.held.StoredPops;
import synod.store.keys.Query;
import synod.store.keys.ScriptTrial;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Capacity;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.tables.SpaceDirectory;

/** Reads the state after the last applied slot, or after a newer one. */
public interface StoreReader {
  /** The reply to each read while the replica has given up its keys for those of a snapshot. */
  Reply LOADING = new Reply.Failure(NotDone.of(Cause.LOADING).error());

  /**
   * Runs a command that only reads. An error is a reply, too. A read that takes more than a few ms
   * gives a {@link Reply.Slow}, which goes on with a frozen state.
   *
   * @param time of the log. If the state is older, remaining times count from then, and a read that
   *     meets a key or a field that has become due since gives {@link Reply#NEEDS_SLOT}
   */
  Reply read(Query query, CallLimits limits, long time);

  default Reply read(List<Bytes> arguments, CallLimits limits, long time) {
    return read(Query.of(arguments), limits, time);
  }

  /** The same at the time of the state, for a caller that can wait for a slow read. */
  default Reply read(List<Bytes> arguments, CallLimits limits) {
    return read(Query.of(arguments), limits);
  }

  default Reply read(Query query, CallLimits limits) {
    Reply reply = read(query, limits, 0);
    return reply instanceof Reply.Slow slow ? slow.read().get() : reply;
  }

  /**
   * Whether one of these keys, or a field of it, has become due between the state and a time. Also
   * true while the replica loads a snapshot: in both cases the caller has to wait for a slot.
   */
  boolean hasDueKey(int database, List<Bytes> keys, long time);

  /** The present state, for reads at this time of the log. Empty while it is {@link #LOADING}. */
  Optional<FrozenState> freeze(long time);

  /** The trial of a write with a grant, on a copy of this state. Empty while it is loading. */
  Optional<ScriptTrial> trial(Command command);

  /** The bytes of the keys that a command names, without the elements of collections. */
  long bytesOfKeys(int database, Query query);

  /** Looks at the keys of one moment. The function keeps none of them, and changes nothing. */
  <T> T inspect(int database, Function<Database, T> look);

  /** The time of the log, in ms. */
  long time();

  /** The versions of keys of any type, 0 for a missing one. */
  List<Long> versions(int database, List<Bytes> keys);

  /** The heap memory that the state takes, in bytes. */
  long memory();

  /** The part of {@link #memory} that compiled scripts and functions take, in bytes. */
  long memoryOfScripts();

  /** The memory of the state as all replicas count it. The limit applies to this. */
  long footprint();

  /** Whether later slots will free the elements of deleted keys, or the keys of a database. */
  boolean hasGarbage();

  /** What all members have announced that they can hold. */
  Capacity capacity();

  /** The same for database 0. */
  default List<Long> versions(List<Bytes> keys) {
    return versions(0, keys);
  }

  /** The databases that have keys, in the order of their numbers. */
  List<SpaceDirectory.Size> databases();

  /** The value of a setting of the whole store; empty if none was stored. */
  Optional<Bytes> setting(Bytes name);

  /** No version or fencing token so far is greater, and no later one is lower. */
  long tokenBound();

  /** The slot that has given a key this version; empty if that is too long ago. */
  OptionalLong slotOf(long version);

  /** The registration of each replica that has reported subscribers. */
  SortedMap<ReplicaId, Long> registrations();

  /**
   * Counts the subscriptions at all replicas to the channel, and to those of these patterns that
   * match it.
   */
  long subscribers(Topic channel, Predicate<Bytes> patterns);

  /** The sessions that have sent blocking pops lately, and how many of these are still held. */
  List<StoredPops.Holding> holdings();

  /** The number of these pops. */
  default long heldPops() {
    return holdings().stream().mapToLong(StoredPops.Holding::pops).sum();
  }

  /** The number of owners in the queues of all locks. */
  long lockWaiters();

  /** The number of sessions that count towards {@code sessions.most}. It waits for no slot. */
  long clientSessions();

  /** The number of scripts that clients can call by their hash. */
  long scripts();

  Caches caches();

  /** The entry at a place in the index of the caches. */
  Optional<CacheEntry> cacheEntry(long place);

  /** The rules of all users, by name. */
  SortedMap<String, Bytes> users();
}
