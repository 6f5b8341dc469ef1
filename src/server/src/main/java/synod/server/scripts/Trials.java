package synod.server.scripts;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.gateway.Pipeline;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.LongScript;
import synod.server.call.StoreEvents;
import synod.server.scripts.ScriptRecord.Standing;
import synod.store.StoreReader;
import synod.store.keys.ScriptTrial;
import synod.store.log.Outcome.Cause;
import synod.store.log.ScriptGrant;
import synod.store.tables.Hash64;
import synod.transport.EventLoop;

/**
 * Runs the trials of a replica on two threads. A script that has had only a small budget gets a
 * short trial, with the steps of one command. Only if that fails does it wait for a long one. So an
 * endless script delays only other long ones.
 */
public final class Trials implements AutoCloseable {
  /** A short trial runs beside a long one, and gets this part of its memory. */
  private static final int SHORT_MEMORY_DIVISOR = 8;

  final ScriptHistory history = new ScriptHistory();
  final IntSupplier freeConnections;

  private final ReplicatedStore replica;
  private final StoreEvents events;
  private final LongScript shown;
  private final Stage shortTrials;
  private final Stage longTrials;
  private long seed;
  private boolean isClosed;

  public Trials(
      ReplicatedStore replica, StoreEvents events, LongScript shown, IntSupplier freeConnections) {
    this.freeConnections = freeConnections;
    this.shown = shown;
    this.seed = Hash64.mix(events.loop().timeOfDayMs(), replica.self().number());
    this.replica = replica;
    this.events = events;
    this.shortTrials = new Stage(events.loop().worker("short-scripts"), false);
    this.longTrials = new Stage(events.loop().worker("long-scripts"), true);
  }

  /**
   * Runs a script that only reads on the event loop, with its initial budget. During a trial, only
   * a script that is known to be short does so. Otherwise the endless scripts of a hundred
   * connections would hold up the loop for a hundred budgets.
   */
  public Reply readAtOnce(Call call, Pipeline.Read read) {
    ScriptRecord script = history.of(call);
    if (isBusy() && script.standing() != Standing.ORDINARY) {
      return Reply.NEEDS_TRIAL;
    }
    Reply reply = read.reply(state());
    if (reply instanceof Reply.NeedsTrial) {
      script.exceeded(false);
    } else if (!(reply instanceof Reply.Failure)) { // NOSCRIPT says nothing about the script
      script.ended(0);
    }
    return reply;
  }

  /** The reply of a read that has got {@link Reply#NEEDS_TRIAL} goes to {@code then}. */
  public void read(Call call, Pipeline.Read read, Consumer<Reply> then) {
    shortTrials.add(new ScriptRead(call, read, this, then));
  }

  public ScriptGrant grantOfRead() {
    return ScriptGrant.INITIAL.with(new ScriptGrant.Terms(nextSeed(), 0));
  }

  /** Positive, and different for each request. */
  long nextSeed() {
    seed = Hash64.mix(seed, 1);
    return (seed >>> Byte.SIZE) | 1;
  }

  StoreReader state() {
    return replica.state();
  }

  long stepsOfCommand() {
    return state().capacity().commands().maxSteps();
  }

  /** {@code steps}: the request is expected to need at least this many. */
  void add(ScriptRequest request, long steps) {
    (steps < stepsOfCommand() ? shortTrials : longTrials).add(request);
  }

  private boolean isBusy() {
    return shortTrials.running != null || longTrials.running != null;
  }

  /** Ends the longest trial, and those of equal requests. Returns false if none runs. */
  public boolean kill() {
    ScriptRequest victim = longTrials.running == null ? shortTrials.running : longTrials.running;
    if (victim == null) {
      return false;
    }
    victim.script.failed(events.loop().now());
    for (Stage stage : List.of(shortTrials, longTrials)) {
      stage.cancel(victim::isSameAs).forEach(request -> request.endTrial(ScriptTrial.KILLED));
      stage.runNext();
    }
    return true;
  }

  /** Clients may have left, or others may have taken the free connections. */
  public void sweep() {
    shortTrials.runNext();
    longTrials.runNext();
  }

  /** Refuses all trials, also later ones. */
  public void stop() {
    isClosed = true;
    refuse(request -> true, Cause.STOPPING);
  }

  void refuse(Predicate<ScriptRequest> isWanted, Cause cause) {
    for (Stage stage : List.of(shortTrials, longTrials)) {
      stage.cancel(isWanted).forEach(request -> request.refuse(cause));
      stage.runNext();
    }
  }

  @Override
  public void close() {
    events.loop().run(this::stop);
    shortTrials.worker.close();
    longTrials.worker.close();
  }

  /** One thread, and the scripts that wait for it. */
  private final class Stage {
    private final EventLoop.Worker worker;
    private final boolean isLong;
    private final ScriptQueue<ScriptRequest> queue = new ScriptQueue<>(freeConnections);
    private @Nullable ScriptRequest running;
    private AtomicBoolean cancellation = new AtomicBoolean();

    Stage(EventLoop.Worker worker, boolean isLong) {
      this.worker = worker;
      this.isLong = isLong;
    }

    void add(ScriptRequest request) {
      if (isClosed) {
        request.refuse(Cause.STOPPING);
      } else {
        request.call.profile().beginTrial(events.loop().now());
        queue.add(request);
        runNext();
      }
    }

    void runNext() {
      queue.dropAbandoned();
      while (running == null && !queue.isEmpty()) {
        ScriptRequest request = queue.poll().orElseThrow();
        long steps = isLong ? Long.MAX_VALUE : stepsOfCommand();
        request.beginTrial(ScriptGrant.of(steps, 0)).ifPresent(trial -> run(request, trial));
      }
    }

    private void run(ScriptRequest request, ScriptTrial trial) {
      AtomicBoolean isCancelled = new AtomicBoolean();
      running = request;
      cancellation = isCancelled;
      if (isLong) {
        shown.begin(request.call.client());
      }
      request.call.compute(
          worker,
          () -> trial.run(isLong ? 1 : SHORT_MEMORY_DIVISOR, isCancelled::get),
          result -> {
            if (!isCancelled.get()) {
              becomeIdle();
              ended(request, result);
              runNext();
            }
          });
    }

    private void becomeIdle() {
      running = null;
      if (isLong) {
        shown.end();
      }
    }

    private void ended(ScriptRequest request, ScriptTrial.Result result) {
      if (result.end() != ScriptTrial.End.FAILED) {
        request.script.ended(result.steps());
      } else if (isLong) {
        request.script.failed(events.loop().now());
      } else {
        request.script.exceeded(true);
        longTrials.add(request);
        return;
      }
      if (result.end() != ScriptTrial.End.WROTE) {
        events.scriptsCalled(OptionalLong.empty(), result.called());
      }
      request.endTrial(result);
    }

    /** Returns the requests, which the caller has to end. */
    List<ScriptRequest> cancel(Predicate<ScriptRequest> isWanted) {
      List<ScriptRequest> cancelled = new ArrayList<>(queue.removeAll(isWanted));
      if (running != null && isWanted.test(running)) {
        cancelled.add(running);
        cancellation.set(true);
        becomeIdle();
      }
      return cancelled;
    }
  }
}
