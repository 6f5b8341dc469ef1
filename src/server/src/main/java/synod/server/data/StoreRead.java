package synod.server.data;

import java.util.Optional;
import java.util.function.Consumer;
import synod.acl.User;
import synod.commands.Reply;
import synod.commands.script.ScriptCommands;
import synod.commands.usage.Keys;
import synod.commands.usage.Trait;
import synod.gateway.Pipeline;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.ClientTracker;
import synod.server.call.Outcomes;
import synod.server.call.ServerStats;
import synod.server.scripts.Trials;
import synod.store.keys.Query;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;
import synod.transport.Clock;

/**
 * A command or transaction that only reads the store. It runs when the client can receive the
 * reply, so that the value does not wait in memory, unless it was piggybacked on a later write: see
 * {@link Pipeline}. Either way it is counted and tracked here. A read that finds an expired key not
 * yet removed stays at the head of its connection, and runs again after a slot. A long script gets
 * its reply from a trial run.
 *
 * <p>The replica knows every acknowledged change of a user only once the read is confirmed. If
 * there has been one since the read began, its right is checked again.
 */
public final class StoreRead {
  private final Call call;
  private final Clock clock;
  private final Query query;
  private final Starter shared;
  private final Optional<ClientTracker> tracker;
  private final boolean touchesKeys;
  private final Pipeline.Read read;

  private final User admitted;
  private final long versionOfUsers;

  private StoreRead(Call call, Query query, CallLimits limits, Starter starter) {
    this.admitted = call.client().user().orElseThrow();
    this.versionOfUsers = starter.access.users().version();
    this.call = call;
    this.clock = call.connection().loop();
    this.query = query;
    this.shared = starter;
    this.tracker = call.client().tracker().filter(ClientTracker::tracksReads);
    this.touchesKeys = call.client().touchesKeys();
    Consumer<Outcome> then = Outcomes.to(call, confirmed -> new Reply.Deferred(this::reply));
    this.read = call.connection().pipeline().read(query, limits, then);
  }

  /** Begins the reads of all connections. */
  public record Starter(
      ReplicatedStore replica,
      AccessControl access,
      ServerStats stats,
      CacheReads cacheReads,
      Trials trials) {
    void begin(Call call, Query query, CallLimits limits) {
      CallLimits granted =
          call.has(Trait.RUNS_SCRIPT) ? limits.with(Optional.of(trials.grantOfRead())) : limits;
      Pipeline.Read read = new StoreRead(call, query, granted, this).read;
      call.afterAnswer(read::end);
      if (call.client().tracker().isPresent()) {
        call.client().tracker().get().reads(call, read, query);
      }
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
    if (touchesKeys) {
      shared.cacheReads.count(call, query);
    }
    long began = clock.now();
    Reply reply =
        call.has(Trait.RUNS_SCRIPT)
            ? shared.trials.readAtOnce(call, read)
            : read.reply(shared.replica.state());
    return counted(reply, clock.now() - began);
  }

  /** Runs on another thread, so it leaves the counting to the event loop. */
  private Reply readSlowly(Reply.Slow slow) {
    long began = clock.now();
    Reply reply = slow.read().get();
    long nanos = clock.now() - began;
    return new Reply.Deferred(() -> counted(reply, nanos));
  }

  /** Records the duration, hits and misses of a read, or continues one that has no result yet. */
  private Reply counted(Reply reply, long nanos) {
    if (reply instanceof Reply.NeedsTrial) {
      return new Reply.Pending(this::beginTrial);
    }
    if (isKill(reply) && shared.trials.kill()) {
      return Reply.OK;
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
      if (!call.carried().isEmpty()) {
        call.carried().forEach(part -> countKeys(part, part.reply()));
      }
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

  private void beginTrial(Consumer<Reply> then) {
    long began = clock.now();
    shared.trials.read(
        call,
        read,
        reply -> {
          long nanos = clock.now() - began;
          then.accept(new Reply.Deferred(() -> counted(reply, nanos)));
        });
  }

  /** Whether the call is SCRIPT KILL or FUNCTION KILL. A script could return the same error. */
  private boolean isKill(Reply reply) {
    return ScriptCommands.NOTHING_RUNS.equals(reply) && !call.has(Trait.RUNS_SCRIPT);
  }

  private void count(Reply value) {
    if (value instanceof Reply.Bulk) {
      shared.stats.hits.increment();
    } else if (value.equals(Reply.NIL)) {
      shared.stats.misses.increment();
    }
  }
}
