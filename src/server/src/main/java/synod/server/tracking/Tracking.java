package synod.server.tracking;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import synod.commands.CalledCommands;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.heap.ClientMemory;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Client;
import synod.server.call.Connection;
import synod.server.call.StoreEvents;
import synod.store.events.SlotEvents;
import synod.store.log.Command;
import synod.transport.Clock;

/**
 * Tells the clients of this replica when keys in their caches change. The changes come from the
 * slots that the replica applies, so it does not matter which replica took a write.
 *
 * <pre>
 *   applied slot -> Tracking -> Tracker --------------------> Invalidations -> ConnectionWriter
 *                                  +-> TrackedWrite, until its reply -^
 * </pre>
 *
 * <p>{@code CLIENT TRACKING} fails if the {@code BCAST} prefixes of all clients would need more
 * memory than {@code clients.max-memory} / 16.
 */
public final class Tracking implements StoreEvents.Listener {
  /**
   * Invalidations must precede later replies, so they cannot wait for a time slice. If one slot has
   * more copies of them, each cache gets one message for all keys instead.
   */
  private static final int MAX_COPIES = 250_000;

  /** The client with the most keys loses one in this many keys when the table is full. */
  private static final int EVICTED_PART = 16;

  private final MajorityCheck majority;
  private final StoreEvents events;
  private final Clock clock;
  private final Accounts accounts;
  private final ClientMemory memory;
  private final Map<Long, Tracker> trackers = new LinkedHashMap<>();
  private final Map<Long, Invalidations> receivers = new LinkedHashMap<>();
  private final Set<Long> redirectedTo = new LinkedHashSet<>();
  private final Tables tables =
      new Tables(
          new KeyIndex(),
          new KeyIndex(),
          new KeyIndex(),
          new KeyIndex(),
          new LinkedHashMap<>(),
          new IndirectReads(),
          this::enforceLimits);

  /**
   * The tables in which all trackers register.
   *
   * @param keys that clients have read
   * @param read keys of unanswered reads that a write has overtaken
   * @param written keys that unanswered writes name
   * @param noLoop the unanswered writes of clients with {@code NOLOOP}
   * @param enforceLimits a tracker runs it after it has added keys
   */
  record Tables(
      KeyIndex keys,
      KeyIndex prefixes,
      KeyIndex read,
      KeyIndex written,
      Map<Command, Set<TrackedWrite>> noLoop,
      IndirectReads indirect,
      Runnable enforceLimits) {}

  public Tracking(ReplicatedStore replica, Accounts accounts, StoreEvents events) {
    this.events = events;
    this.clock = events.loop();
    this.majority = new MajorityCheck(replica);
    this.accounts = accounts;
    this.memory = accounts.newClient();
  }

  // ---------------------------------------------------------------- clients

  /** Begins to track for a connection, or changes its options. */
  void start(Connection connection, TrackingOptions asked, Connection receiver) {
    Client client = connection.client();
    TrackingOptions options = asked.after(trackerOf(client).map(Tracker::options));
    long added = asked.prefixes().stream().mapToLong(KeyIndex::memoryOf).sum();
    if (added > 0 && tables.prefixes().bytes() + added > accounts.ceiling() / 16) {
      throw CommandError.of("the clients of this replica track too many prefixes");
    }
    if (trackers.isEmpty()) {
      majority.begin(clock.now());
    }
    Invalidations own = invalidationsOf(connection);
    Tracker tracker =
        trackers.computeIfAbsent(client.id(), id -> new Tracker(client, own, tables, events));
    if (!receiver.equals(connection)) {
      redirectedTo.add(receiver.client().id());
    }
    tracker.configure(options, invalidationsOf(receiver));
    client.setTracker(Optional.of(tracker));
  }

  /** Present while {@code CLIENT TRACKING} is on. */
  Optional<Tracker> trackerOf(Client client) {
    return Optional.ofNullable(trackers.get(client.id()));
  }

  private Invalidations invalidationsOf(Connection connection) {
    Invalidations queue =
        receivers.computeIfAbsent(connection.client().id(), id -> new Invalidations(connection));
    connection.client().setInvalidations(queue);
    return queue;
  }

  public void stop(Client client) {
    trackerOf(client).ifPresent(Tracker::close);
    client.setTracker(Optional.empty());
    trackers.remove(client.id());
  }

  /** The connection of the client has closed. */
  public void closed(Client client) {
    Invalidations queue = receivers.remove(client.id());
    if (queue != null) {
      stop(client);
      queue.close();
    }
    if (redirectedTo.remove(client.id())) {
      redirectingTo(client).forEach(Tracker::breakRedirect);
    }
  }

  private Stream<Tracker> redirectingTo(Client receiver) {
    return trackers.values().stream()
        .filter(tracker -> tracker.options().redirect() == receiver.id());
  }

  /**
   * The messages for a client whose connection the server is about to close. Jedis and Lettuce keep
   * using their caches when a connection has merely ended.
   */
  public Reply lastMessages(Client client) {
    trackerOf(client).ifPresent(Tracker::distrust);
    if (redirectedTo.contains(client.id())) { // their connections may end after this one
      redirectingTo(client).forEach(Tracker::distrust);
    }
    List<Reply> last = new ArrayList<>();
    Invalidations queue = receivers.get(client.id());
    while (queue != null && queue.hasNext()) {
      last.add(queue.next());
    }
    return new Reply.Sequence(last);
  }

  // ---------------------------------------------------------------- changes

  @Override
  public boolean wantsChanges() {
    return !trackers.isEmpty();
  }

  @Override
  public boolean wantsCommands() {
    return !tables.noLoop().isEmpty();
  }

  @Override
  public void ran(Command command, long version) {
    tables.noLoop().getOrDefault(command, Set.of()).forEach(write -> write.ran(version));
  }

  @Override
  public void scriptsCalled(CalledCommands called) {
    tables.indirect().ran(called);
  }

  @Override
  public void applied(SlotEvents slot) {
    if (trackers.isEmpty()) {
      return;
    }
    long copies = 0;
    for (SlotEvents.KeyChange change : slot.changes()) {
      copies += Math.max(0, changed(change) - 1);
      if (copies > MAX_COPIES) {
        tellAll(Tracker::distrust);
        return;
      }
    }
  }

  /** Returns the number of clients that are told of this key. */
  private int changed(SlotEvents.KeyChange change) {
    if (change.isOfAllKeys()) {
      tellAll(Tracker::allChanged);
      return 0;
    }
    tables.indirect().changed(change.key());
    Set<Long> clients = new LinkedHashSet<>();
    tables.keys().find(change.key(), clients);
    tables.read().find(change.key(), clients);
    tables.written().find(change.key(), clients);
    tables.prefixes().findPrefixes(change.key(), clients);
    for (long id : clients) {
      Objects.requireNonNull(trackers.get(id)).changed(change.key(), change.version());
    }
    enforceLimits();
    return clients.size();
  }

  @Override
  public void skipped() {
    tellAll(Tracker::distrust);
  }

  /** Ends all caches if this replica may have missed changes for too long. */
  public void sweep(long now) {
    if (!trackers.isEmpty() && majority.isOverdue(now)) {
      tellAll(Tracker::distrust);
    }
    enforceLimits();
  }

  private void tellAll(Consumer<Tracker> news) {
    tables.indirect().allChanged();
    trackers.values().forEach(news);
    enforceLimits();
  }

  // ---------------------------------------------------------------- memory

  /** Takes memory from the clients that have the most, so that one cannot empty other caches. */
  private void enforceLimits() {
    long ofOthers = accounts.used(Account.SUBSCRIPTIONS) - memory.held(Account.SUBSCRIPTIONS);
    long room =
        Math.max(
            accounts.own(Account.SUBSCRIPTIONS),
            accounts.capacity(Account.SUBSCRIPTIONS) - ofOthers);
    while (tables.keys().bytes() > Math.min(room, accounts.ceiling() / 4)) {
      Tracker largest =
          Collections.max(trackers.values(), Comparator.comparingLong(Tracker::bytes));
      largest.shrinkTo(largest.bytes() - largest.bytes() / EVICTED_PART);
    }
    memory.set(Account.SUBSCRIPTIONS, bytesOfTables());
  }

  private long bytesOfTables() {
    return tables.keys().bytes()
        + tables.prefixes().bytes()
        + tables.read().bytes()
        + tables.written().bytes();
  }

  public int clients() {
    return trackers.size();
  }

  /** The lines in {@code INFO stats}. */
  public Map<String, Object> stats() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("tracking_total_items", tables.keys().size());
    lines.put("tracking_total_prefixes", tables.prefixes().size());
    lines.put(
        "tracking_memory",
        bytesOfTables() + receivers.values().stream().mapToLong(Invalidations::bytes).sum());
    return lines;
  }
}
