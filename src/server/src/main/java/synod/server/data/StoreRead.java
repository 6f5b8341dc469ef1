package synod.server.data;

import java.util.Optional;
import java.util.function.Consumer;
import synod.acl.User;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.usage.Keys;
import synod.gateway.Pipeline;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.ClientTracker;
import synod.server.call.Outcomes;
import synod.server.call.ServerStats;
import synod.store.keys.Query;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;

/**
 * A command or transaction that only reads the store. It runs when the client can receive the
 * reply, so that the value does not wait in memory, unless it has ridden on a later write: see
 * {@link Pipeline}. Either way it is counted and tracked here. A read that meets a due key stays at
 * the head of its connection, and runs again after a slot. So does a script for which caches leave
 * too little heap: only the log can make them give way.
 *
 * <p>The replica knows every acknowledged change of a user only once the read is confirmed. If
 * there has been one since the read began, its right is checked again.
 */
public final class StoreRead {
  private final Call call;
  private final Query query;
  private final Starter shared;
  private final Optional<ClientTracker> tracker;
  private final Pipeline.Read read;
  private final CallLimits limits;
  private final User admitted;
  private final long versionOfUsers;
  private boolean hasAskedForHeap;

  private StoreRead(Call call, Query query, CallLimits limits, Starter starter) {
    this.admitted = call.client().user().orElseThrow();
    this.versionOfUsers = starter.access.users().version();
    this.call = call;
    this.query = query;
    this.limits = limits;
    this.shared = starter;
    this.tracker = call.client().tracker().filter(ClientTracker::tracksReads);
    Consumer<Outcome> then = Outcomes.to(call, confirmed -> new Reply.Deferred(this::reply));
    this.read = call.connection().pipeline().read(query, limits, then);
  }

  /** Begins the reads of all connections. */
  public record Starter(
      ReplicatedStore replica, AccessControl access, ServerStats stats, CacheReads cacheReads) {
    void begin(Call call, Query query, CallLimits limits) {
      Pipeline.Read read = new StoreRead(call, query, limits, this).read;
      call.afterAnswer(read::end);
      replica.read(read);
    }
  }

  private Reply reply() {
    if (shared.access.users().version() != versionOfUsers) {
      Optional<Reply> refusal = shared.access.refusalOfBegun(call, admitted);
      if (refusal.isPresent()) {
        return counted(refusal.get(), 0);
      }
    }
    if (tracker.isPresent()) {
      tracker.get().track(query.keys());
    }
    shared.cacheReads.count(call, query);
    long began = call.connection().loop().now();
    return counted(read.reply(shared.replica.state()), call.connection().loop().now() - began);
  }

  /** Runs on another thread, so it leaves the counting to the event loop. */
  private Reply readSlowly(Reply.Slow slow) {
    long began = call.connection().loop().now();
    Reply reply = slow.read().get();
    long nanos = call.connection().loop().now() - began;
    return new Reply.Deferred(() -> counted(reply, nanos));
  }

  /** Counts the time of a read, the keys that it has found, and those that it has not. */
  private Reply counted(Reply reply, long nanos) {
    if (needsHeapOfCaches(reply)) {
      askForHeap();
      return Reply.NEEDS_SLOT;
    }
    call.hasRead(reply, nanos);
    if (reply instanceof Reply.Slow slow) {
      return new Reply.Slow(() -> readSlowly(slow), slow.frozenBytes());
    }
    if (reply instanceof Reply.NeedsSlot) {
      call.withdrawAnswer();
      shared.replica.readAfterSlot(read.again());
    } else {
      countKeys(call, reply);
      call.carried().forEach(part -> part.reply().ifPresent(own -> countKeys(part, own)));
    }
    return reply;
  }

  private void countKeys(Call command, Reply reply) {
    if (reply instanceof Reply.Array values
        && command.spec().orElseThrow().usage().keys() == Keys.ALL) {
      values.items().forEach(this::count);
    } else {
      count(reply);
    }
  }

  private boolean needsHeapOfCaches(Reply reply) {
    return reply instanceof Reply.Failure failure
        && failure.text().startsWith(RefusalCode.SMALL_HEAP.beginning())
        && query.runsScript()
        && !hasAskedForHeap
        && shared.replica.state().caches().spareBytes() > 0;
  }

  /** The log defers the script until it fits. The caches then stay that small for a while. */
  private void askForHeap() {
    hasAskedForHeap = true;
    call.withdrawAnswer();
    Command script = new Command.Call(call.arguments(), limits);
    shared.replica.write(script, outcome -> shared.replica.readAfterSlot(read.again()));
  }

  private void count(Reply value) {
    if (value instanceof Reply.Bulk) {
      shared.stats.hits.increment();
    } else if (value.equals(Reply.NIL)) {
      shared.stats.misses.increment();
    }
  }
}
