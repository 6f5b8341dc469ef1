package synod.server.tracking;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.table.ConditionalCommands;
import synod.commands.usage.Trait;
import synod.gateway.Pipeline;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.ClientTracker;
import synod.server.call.StoreEvents;
import synod.server.tracking.TrackingOptions.Flag;
import synod.store.keys.Query;
import synod.store.log.Command;

/**
 * The keys that one client may have in its cache.
 *
 * <p>Invariant: if a reply has the value of a tracked key, the message about the next change of the
 * key is written after that reply, and before the reply of any read that shows the change.
 *
 * <ol>
 *   <li>A read tracks its keys in the step that writes its reply.
 *   <li>If it answers from an earlier position in the log, the messages about the changes since
 *       then follow its reply at once: {@link PendingReads}.
 *   <li>A write holds the messages about its keys back: {@link TrackedWrite}. If a read before it
 *       may show the change, the message is sent both at once and after the write.
 *   <li>Keys that a request does not name are tracked after its reply: {@link IndirectReads}.
 * </ol>
 */
final class Tracker implements ClientTracker {
  private final Tracking.Tables tables;
  private final StoreEvents events;
  private final Client client;

  /** The messages for the client's own connection, also with {@code REDIRECT}. */
  private final Invalidations own;

  /** The least recently read comes first. */
  private Set<Bytes> keys = new LinkedHashSet<>();

  private final PendingReads reads;
  private final Set<IndirectReads.Request> indirect = new LinkedHashSet<>();
  private final Deque<TrackedWrite> writes = new ArrayDeque<>();

  /** The last of these writes that names each key. */
  private Map<Bytes, TrackedWrite> lastWrites = new HashMap<>();

  private TrackingOptions options = new TrackingOptions(Set.of(), 0, List.of());

  /** Empty once the connection of {@code REDIRECT} has closed. */
  private Optional<Invalidations> receiver = Optional.empty();

  private long bytes;

  /** {@code CLIENT CACHING} has reversed the default for the next command. */
  private boolean hasOpted;

  private boolean isClosed;

  Tracker(Client client, Invalidations own, Tracking.Tables tables, StoreEvents events) {
    this.events = events;
    this.client = client;
    this.own = own;
    this.tables = tables;
    this.reads = new PendingReads(tables.read(), client.id());
  }

  // ---------------------------------------------------------------- options

  /** The new options have all prefixes of the old ones. */
  void configure(TrackingOptions next, Invalidations to) {
    options = next;
    receiver = Optional.of(to);
    next.prefixes().forEach(prefix -> tables.prefixes().add(prefix, client.id()));
  }

  TrackingOptions options() {
    return options;
  }

  @Override
  public String flags() {
    return "t" + (isRedirectBroken() ? "R" : "") + (options.has(Flag.BCAST) ? "B" : "");
  }

  @Override
  public long redirect() {
    return options.redirect();
  }

  boolean isRedirectBroken() {
    return receiver.isEmpty();
  }

  void breakRedirect() {
    receiver = Optional.empty();
    own.addBrokenRedirect(options.redirect());
  }

  void opt() {
    hasOpted = true;
  }

  boolean hasOpted() {
    return hasOpted;
  }

  @Override
  public boolean tracksReads() {
    if (options.has(Flag.OPTIN)) {
      return hasOpted;
    }
    return !options.has(Flag.BCAST) && !(options.has(Flag.OPTOUT) && hasOpted);
  }

  @Override
  public void start(Call call, Runnable handler) {
    if (options.has(Flag.BCAST) && call.has(Trait.LOGS_IN)) {
      Optional<String> before = client.user().map(User::name);
      call.afterAnswer(() -> loggedIn(before));
    }
    call.run(handler);
    // As in Redis, CLIENT CACHING holds for a whole transaction.
    hasOpted = hasOpted && (client.transaction().isOpen() || call.is(0, "client"));
  }

  /** The new user may not be told of all keys that the old one has cached. */
  private void loggedIn(Optional<String> before) {
    if (!client.user().map(User::name).equals(before)) {
      distrust();
    }
  }

  // ---------------------------------------------------------------- reads and writes

  @Override
  public void track(Collection<Bytes> read) {
    if (isClosed) {
      return;
    }
    for (Bytes key : read) {
      forget(key);
      keys.add(key);
      tables.keys().add(key, client.id());
      bytes += KeyIndex.memoryOf(key);
    }
    tables.enforceLimits().run();
  }

  private boolean forget(Bytes key) {
    boolean wasTracked = keys.remove(key);
    if (wasTracked) {
      tables.keys().remove(key, client.id());
      bytes -= KeyIndex.memoryOf(key);
      keys = keys.isEmpty() ? new LinkedHashSet<>() : keys;
    }
    return wasTracked;
  }

  @Override
  public void reads(Call call, Pipeline.Read read, Query query) {
    reads.add(read, tracksReads() || options.has(Flag.BCAST) ? query.keys() : List.of());
    call.afterAnswer(this::answeredRead);
    followIndirect(call, query.commands().stream().map(each -> each.arguments().all()));
  }

  private void followIndirect(Call call, Stream<List<Bytes>> commands) {
    List<List<Bytes>> readers =
        tracksReads() ? commands.filter(IndirectReads::areMadeBy).toList() : List.of();
    if (!readers.isEmpty()) {
      IndirectReads.Request request = tables.indirect().begin(readers);
      indirect.add(request);
      // The report of a read that has just run is still among the events.
      call.afterAnswer(() -> events.run(() -> answeredIndirect(request, call)));
    }
  }

  /** The repeat of a numbered script gets its first answer, and does not run. */
  private void answeredIndirect(IndirectReads.Request request, Call call) {
    if (!indirect.remove(request)) {
      return;
    }
    request.end();
    if (request.hasUnknownKeys() || (call.commandId().isPresent() && request.hasNoKeysAtAll())) {
      invalidateAll();
      return;
    }
    List<Bytes> read =
        request.keys().stream().filter(key -> client.has(rights -> rights.allowRead(key))).toList();
    track(read);
    read.stream().filter(request::mayHaveChanged).forEach(this::invalidate);
  }

  /** A message that the next write holds stays there, since {@code NOLOOP} may drop it. */
  private void answeredRead() {
    if (isClosed) {
      return;
    }
    TrackedWrite next = writes.peek();
    for (Bytes key : reads.endOldest()) {
      if (next == null || !next.equals(lastWrites.get(key)) || !next.holds(key)) {
        invalidate(key);
      }
    }
  }

  @Override
  public void writes(Call call, Command command) {
    TrackedWrite write = new TrackedWrite(call, command, reads.overtake());
    writes.add(write);
    for (Bytes key : write.keys()) {
      lastWrites.put(key, write);
      tables.written().add(key, client.id());
    }
    if (options.has(Flag.NOLOOP)) {
      tables.noLoop().computeIfAbsent(command, unseen -> new LinkedHashSet<>()).add(write);
    }
    Set<Bytes> read = tracksReads() ? write.reads() : Set.of();
    call.afterAnswer(() -> answered(write, read));
    followIndirect(call, ConditionalCommands.unfold(command.calls()).stream());
  }

  private void answered(TrackedWrite write, Set<Bytes> read) {
    if (!isClosed) {
      end(write);
      track(read);
      write.changedKeys().forEach(this::invalidate);
      if (write.haveAllChanged()) {
        invalidateAll();
      }
      tables.enforceLimits().run();
    }
  }

  private void end(TrackedWrite write) {
    writes.remove(write);
    for (Bytes key : write.keys()) {
      if (lastWrites.remove(key, write)) {
        tables.written().remove(key, client.id());
      }
    }
    lastWrites = writes.isEmpty() ? new HashMap<>() : lastWrites;
    Set<TrackedWrite> equal =
        options.has(Flag.NOLOOP) ? tables.noLoop().get(write.command()) : null;
    if (equal != null && equal.remove(write) && equal.isEmpty()) {
      tables.noLoop().remove(write.command());
    }
  }

  // ---------------------------------------------------------------- changes

  void changed(Bytes key, long version) {
    TrackedWrite last = lastWrites.get(key);
    reads.changed(key, version);
    if (last == null || last.followsReadOf(version)) {
      invalidate(key);
    }
    if (last != null) {
      last.changed(key, version);
    }
  }

  void allChanged() {
    if (writes.isEmpty() || reads.areOvertaken()) {
      invalidateAll();
    }
    outdateReplies();
  }

  @Override
  public void distrust() {
    invalidateAll();
    tables.enforceLimits().run();
    outdateReplies();
  }

  private void outdateReplies() {
    reads.allChanged();
    if (!writes.isEmpty()) {
      writes.getLast().allChanged();
    }
  }

  private void invalidate(Bytes key) {
    if (forget(key) || (options.hasPrefixOf(key) && client.has(rights -> rights.allowRead(key)))) {
      receiver.ifPresentOrElse(to -> to.add(key), this::breakRedirect);
    }
  }

  /** Also names each key: the cache of Lettuce does not understand the message for all keys. */
  private void invalidateAll() {
    receiver.ifPresentOrElse(Invalidations::addAllKeys, this::breakRedirect);
    shrinkTo(0);
  }

  // ---------------------------------------------------------------- memory

  /** The memory of the tracked keys. */
  long bytes() {
    return bytes;
  }

  /** Invalidates the keys that were read least recently. */
  void shrinkTo(long maxBytes) {
    while (bytes > maxBytes) {
      invalidate(keys.iterator().next());
    }
  }

  void close() {
    isClosed = true;
    reads.close();
    indirect.forEach(IndirectReads.Request::end);
    indirect.clear();
    List.copyOf(writes).forEach(this::end);
    List.copyOf(keys).forEach(this::forget);
    options.prefixes().forEach(prefix -> tables.prefixes().remove(prefix, client.id()));
  }
}
