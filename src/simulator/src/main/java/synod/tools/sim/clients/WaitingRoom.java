package synod.tools.sim.clients;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.HeldPops.Orphans;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.keys.SlotEvents;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.Timeline;
import synod.waiting.Waiters;
import synod.waiting.WaitingClient.Presence;
import synod.waiting.WaitingHost;

/**
 * Runs the role {@link Waiters} in one simulated process. Events and outcomes reach the role late
 * and in any order.
 *
 * <ol>
 *   <li>W1: no job stays in the local state while a worker asks for it and no attempt is under way.
 *   <li>W3: a wait gets one reply. Nothing is taken for a worker that is silent, has left, or has
 *       lost its right, and the loss of a right ends the wait.
 *   <li>W4: a delivery is reported soon, and before the next pop.
 * </ol>
 */
final class WaitingRoom implements WaitingHost, KvStateMachine.Follower {
  private static final long TICK = 20_000;
  private static final Answer NOT_SAVED =
      new SessionAnswer.Refusal(SessionAnswer.Reason.ANSWER_NOT_SAVED);

  /** Twice as long as a job is ever left to another replica, since the clock may be slow. */
  private static final int PATIENCE_TICKS = 10;

  /** Longer than {@link Workers} takes to report the loss of a right. */
  private static final int PATIENCE_OF_RIGHTS = 10;

  /**
   * A worker that was passed over is asked again at the next check, by a clock that may be slow.
   */
  private static final long PATIENCE_AFTER_SILENCE = 2 * Waiters.CHECK_MS * 1000 / TICK;

  /** Far longer than a report waits after one that has failed. */
  private static final long PATIENCE_OF_REPORTS = 1_000_000 / TICK;

  private final SimulatedReplica replica;
  private final SimulatedProcess process;
  private final Timeline timeline;
  private final int database;
  private final Waiters role = new Waiters(this);
  private final Map<Bytes, Worker> waiting = new TreeMap<>();
  private int writes;
  private int unreportedSlots;
  private long lastWriteAt;

  /** For how many ticks a delivery has been without a report; -1 if there is none. */
  private int unreportedTicks = -1;

  WaitingRoom(SimulatedReplica replica, Timeline timeline, int database) {
    this.database = database;
    this.replica = replica;
    this.process = replica.process().orElseThrow();
    this.timeline = timeline;
  }

  void start() {
    replica.state().follow(this);
    tickLater();
  }

  boolean isOpen() {
    return replica.process().filter(process::equals).isPresent();
  }

  /** Whether the role has had nothing on its way to the log for so many microseconds. */
  boolean isQuietFor(long micros) {
    return !isOpen() || (writes == 0 && timeline.now() - lastWriteAt > micros);
  }

  /** Runs a step of the role a little later, unless the process has ended by then. */
  void post(Consumer<Waiters> step) {
    process.post(
        () -> {
          role.tick(replica.clock());
          step.accept(role);
        });
  }

  // ---------------------------------------------------------------- checks

  void entered(Worker worker) {
    waiting.put(Bytes.utf8(Worker.mark(worker.id())), worker);
  }

  /** The socket of a worker has taken its reply to a pop, or has closed. */
  void sent(Worker worker, boolean isDelivered) {
    if (isDelivered && worker.reply().orElseThrow() instanceof Reply.Array) {
      unreportedTicks = Math.max(0, unreportedTicks);
    }
    role.sent(worker, isDelivered);
  }

  private void tickLater() {
    timeline.in(TICK, () -> post(ticked -> check()));
  }

  private void check() {
    waiting.values().removeIf(worker -> worker.reply().isPresent());
    for (Worker worker : waiting.values()) {
      boolean asks = worker.presence() == Presence.PRESENT && hasJob(worker);
      int ticks =
          worker.neglected(writes == 0 && unreportedSlots == 0 && (asks || worker.isDenied()));
      if (worker.isDenied()) {
        Invariant.check(ticks < PATIENCE_OF_RIGHTS, "W3: %s waits without the right", worker);
      } else {
        long patience = worker.wasSilent() ? PATIENCE_AFTER_SILENCE : PATIENCE_TICKS;
        Invariant.check(ticks < patience, "W1: a job waits while %s asks for it", worker);
      }
    }
    unreportedTicks += unreportedTicks < 0 ? 0 : 1;
    Invariant.check(unreportedTicks < PATIENCE_OF_REPORTS, "W4: %s does not report", self());
    role.endEarlierPops();
    tickLater();
  }

  private boolean hasJob(Worker worker) {
    return worker.queues().stream().anyMatch(queue -> queue.hasJob(state(), database));
  }

  /** A worker that has closed its side with its request still gets a job that is there. */
  private static void checkMayTake(Worker worker) {
    boolean reads = worker.presence() == Presence.PRESENT || worker.presence() == Presence.LEAVING;
    Invariant.check(
        reads && !worker.isDenied(), "W3: a job is taken for %s: %s", worker, worker.presence());
  }

  // ---------------------------------------------------------------- the replica

  @Override
  public void applied(SlotEvents events) {
    if (role.isUnused()) {
      return;
    }
    if (events.changes().stream().anyMatch(change -> JobQueue.isQueue(change.key()))) {
      report(waiters -> waiters.applied(events));
    } else {
      post(waiters -> waiters.applied(events));
    }
  }

  @Override
  public void skipped() {
    report(Waiters::skipped);
  }

  /** A change of a queue gives the role a new reason to leave a job to another replica. */
  private void report(Consumer<Waiters> change) {
    unreportedSlots++;
    post(
        change.andThen(
            told -> {
              unreportedSlots--;
              waiting.values().forEach(worker -> worker.neglected(false));
            }));
  }

  @Override
  public ReplicaId self() {
    return replica.self();
  }

  @Override
  public int level() {
    return replica.state().level();
  }

  @Override
  public Orphans orphans() {
    return Orphans.RETURN;
  }

  @Override
  public StoreReader state() {
    return replica.state().reader();
  }

  @Override
  public void write(Command command, Consumer<Outcome> then) {
    Worker.namedIn(command, waiting).ifPresent(WaitingRoom::checkMayTake);
    if (command instanceof Command.OfPops.Report) {
      unreportedTicks = -1;
    } else if (command instanceof Command.OfPops.Take) {
      Invariant.check(unreportedTicks < 0, "W4: a pop at %s precedes a report", self());
    }
    writes++;
    replica.write(
        command,
        outcome ->
            post(
                waiters -> {
                  writes--;
                  lastWriteAt = timeline.now();
                  then.accept(outcome);
                }));
  }

  @Override
  public void read(Consumer<Outcome> then) {
    replica.read(outcome -> post(waiters -> then.accept(outcome)));
  }

  @Override
  public void readAfterSlot(Consumer<Outcome> then) {
    replica
        .process()
        .orElseThrow()
        .withGateway(
            gateway -> gateway.readAfterSlot(outcome -> post(waiters -> then.accept(outcome))));
  }

  @Override
  public Reply replyOf(Outcome outcome) {
    return outcome instanceof Outcome.Done done && done.answer() instanceof Answer.Replied replied
        ? replied.reply()
        : failureOf(outcome);
  }

  private static Reply failureOf(Outcome outcome) {
    boolean isLost = outcome instanceof Outcome.Done done && done.answer().equals(NOT_SAVED);
    return isLost ? new Reply.Failure("ANSWERLOST") : Reply.error(outcome.toString());
  }
}
