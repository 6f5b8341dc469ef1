package synod.server;

import static synod.fixtures.Waits.awaitUntil;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import synod.base.Level;
import synod.diagnostics.BackupState;
import synod.diagnostics.Contact;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.LogLine;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.diagnostics.Subscription;
import synod.diagnostics.TakeoverOutcome;
import synod.diagnostics.Upkeep;
import synod.gateway.ChangeOutcome;
import synod.gateway.Confirmation;
import synod.gateway.Riders;
import synod.heap.Accounts;
import synod.memory.MemoryState;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Epoch;
import synod.paxos.Event.TakeoverEnded;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.replica.api.Administration.CopyResult;
import synod.replica.api.Replica;
import synod.server.admin.MemberPlanTest;
import synod.store.Audit;
import synod.store.InterimState;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.keys.ChangeHistory;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.Outcome;
import synod.store.log.SessionId;
import synod.store.tables.StateSummary;
import synod.transport.EventLoop;

/**
 * An in-memory store with the interface of a replica. After {@link #hold} its requests wait until
 * the test releases them, in any order.
 */
public final class MemoryReplica implements Replica {
  private volatile Optional<BackupState> backupState = Optional.empty();
  private Epoch members = MemberPlanTest.epoch(1, 2, 3);

  private long session = new SessionId(new ReplicaId(2), 1).value();

  private final KvStateMachine machine = KvStateMachine.open(new MemoryState());
  private final List<LogLine> log = new ArrayList<>();
  private final Map<Long, Batch> batches = new TreeMap<>();
  private final FlightRecorder recorder =
      new FlightRecorder(
          List.of(new ReplicaId(1), new ReplicaId(2)), () -> 7_000_000, Duration.ofMillis(100));
  private final ArrayDeque<Runnable> held = new ArrayDeque<>();
  private final ArrayDeque<Runnable> next = new ArrayDeque<>();
  private final List<Consumer<Fact.Happened>> listeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<Entry>> tracers = new CopyOnWriteArrayList<>();
  private final List<ReplicaId> cut = new CopyOnWriteArrayList<>();
  private volatile boolean hearsOthers = true;
  private volatile Contact contact = Contact.IN_TOUCH;
  private final List<Runnable> cutFollowers = new CopyOnWriteArrayList<>();
  private final List<Runnable> leaderFollowers = new CopyOnWriteArrayList<>();
  private final List<KvStateMachine.Follower> followers = new CopyOnWriteArrayList<>();
  private Optional<Function<Command, Outcome>> nextWrite = Optional.empty();
  private final ArrayDeque<Boolean> losses = new ArrayDeque<>();
  private long unanswered = Long.MAX_VALUE;
  private long time = 1000;
  private volatile int level = Level.NEWEST;
  private long dayOffset;
  private boolean holds;
  private boolean rotten;
  private String acceptor = "ready";
  private Optional<ChangeOutcome> refusal = Optional.empty();
  private Optional<Outcome> outcome = Optional.empty();
  private Optional<ReplicaId> leader = Optional.of(new ReplicaId(1));

  private long clientMemory = 256 << 20;
  private final Accounts accounts = new Accounts(() -> clientMemory);
  private final Executor thread;

  /** Applies commands on the thread of the caller. */
  public MemoryReplica() {
    this.thread = Runnable::run;
  }

  /** Applies commands and calls back on the event loop, as a server needs it. */
  public MemoryReplica(EventLoop loop) {
    this.thread = loop::await;
  }

  private void inTurn(Runnable step) {
    thread.execute(
        () -> {
          synchronized (this) {
            step.run();
          }
        });
  }

  @Override
  public ReplicaId self() {
    return new ReplicaId(2);
  }

  @Override
  public void write(Command command, Riders riders, Consumer<Outcome> ofWrite) {
    inTurn(
        () -> {
          Consumer<Outcome> then = riders.before(ofWrite);
          if (nextWrite.isPresent()) {
            Outcome done = nextWrite.get().apply(command);
            nextWrite = Optional.empty();
            held.add(() -> then.accept(done));
          } else {
            settle(() -> then.accept(outcome.orElseGet(() -> carrying(riders, command))));
          }
        });
  }

  @Override
  public SessionRequest.Limits sessionLimits() {
    return new SessionRequest.Limits(60_000, 4);
  }

  @Override
  public void read(Consumer<Outcome> then) {
    inTurn(() -> settle(() -> then.accept(outcome.orElse(Confirmation.at(time - 1)))));
  }

  @Override
  public void readAfterSlot(Consumer<Outcome> then) {
    inTurn(() -> settle(() -> then.accept(outcome.orElseGet(this::confirmBySlot))));
  }

  private Outcome confirmBySlot() {
    apply(Command.Call.of("ping"));
    return Confirmation.BY_SLOT;
  }

  /** The plan leaves so many bytes to the clients from now on. */
  public void planForClients(long bytes) {
    inTurn(
        () -> {
          clientMemory = bytes;
          accounts.sweep();
        });
  }

  @Override
  public long heap() {
    return Runtime.getRuntime().maxMemory();
  }

  @Override
  public Accounts accounts() {
    return accounts;
  }

  @Override
  public Command.Room room() {
    return Command.Room.FREE;
  }

  @Override
  public Subscription followStore(KvStateMachine.Follower follower) {
    machine.follow(follower);
    followers.add(follower);
    return () -> {
      machine.unfollow(follower);
      followers.remove(follower);
    };
  }

  /** Applies a command as a snapshot brings it: the followers get no events. */
  public void skip(String... arguments) {
    inTurn(
        () -> {
          followers.forEach(machine::unfollow);
          apply(Command.Call.of(arguments));
          followers.forEach(machine::follow);
          followers.forEach(KvStateMachine.Follower::skipped);
        });
  }

  /** Applies these commands of other replicas around the next write, and holds its answer. */
  public synchronized void surroundNextWrite(UnaryOperator<Command> before, Command after) {
    nextWrite =
        Optional.of(
            command -> {
              apply(before.apply(command));
              Outcome done = apply(command);
              apply(after);
              return done;
            });
  }

  @Override
  public void measureWith(KvStateMachine.Meter meter) {
    machine.measureWith(meter);
  }

  @Override
  public ChangeHistory changes() {
    return machine.changes();
  }

  private void settle(Runnable step) {
    if (holds) {
      held.add(step);
    } else {
      run(step);
    }
  }

  /** One after the other: who follows the store may send a command while one is applied. */
  private void run(Runnable step) {
    next.add(step);
    if (next.size() == 1) {
      while (!next.isEmpty()) {
        try {
          next.element().run();
        } finally {
          next.remove();
        }
      }
    }
  }

  @Override
  public int level() {
    return level;
  }

  /** The log has an older level, as during an upgrade. Call it before the first write. */
  public void stayAt(int older) {
    level = older;
  }

  @Override
  public Map<ReplicaId, Epoch.Address> newcomers() {
    return Map.of(new ReplicaId(9), new Epoch.Address("10.0.0.9", 2551, 2561, 7001));
  }

  @Override
  public synchronized Epoch members() {
    return members;
  }

  /** All replicas answer at once, and the change is in force. */
  @Override
  public void change(Epoch wanted, Set<ReplicaId> needed, Consumer<ChangeOutcome> then) {
    inTurn(
        () -> {
          settle(
              () -> {
                members = refusal.isEmpty() ? wanted.after(machine.applied() + 1) : members;
                then.accept(refusal.orElse(new ChangeOutcome.Done(wanted.number())));
              });
        });
  }

  /** Makes no change of the members, and gives each this outcome. */
  synchronized void refuseChanges(ChangeOutcome outcome) {
    refusal = Optional.of(outcome);
  }

  /** The next write gets no answer in time, whether it reaches the log or not. */
  public synchronized void loseNextAnswer(boolean isApplied) {
    losses.add(isApplied);
  }

  /** The later commands come from the next process of this replica. */
  public synchronized void beginNextSession() {
    session++;
  }

  private Outcome carrying(Riders riders, Command command) {
    machine.observeWith(
        new InterimState.Observer() {
          @Override
          public void before(CommandId id, InterimState state) {
            riders.answer(state);
          }
        });
    Outcome done = applyOrLose(command);
    machine.observeWith(InterimState.Observer.NONE);
    return done;
  }

  private Outcome applyOrLose(Command command) {
    if (losses.isEmpty() || command instanceof SessionRequest) {
      return apply(command);
    }
    long number = machine.applied() + 1;
    unanswered = Math.min(unanswered, number);
    apply(losses.remove() ? command : new SessionRequest.GiveUp(sessionLimits()));
    return new Outcome.Unknown(session, number, "no answer in time");
  }

  private Outcome apply(Command command) {
    long slot = machine.applied() + 1;
    log.add(new LogLine(slot, time, 1, command.getClass().getSimpleName()));
    Batch batch =
        new Batch(
            level,
            time,
            time + dayOffset,
            CommandCodec.encode(new CommandId(session, slot, Math.min(slot, unanswered)), command));
    batches.put(slot, batch);
    time++;
    CommandResult result = machine.apply(slot, batch).get(0);
    if (result.wasDeferred()) {
      return apply(command);
    }
    return new Outcome.Done(AnswerCodec.decode(result.answer()), result.cost(), result.clearings());
  }

  @Override
  public synchronized long age(StateSummary state) {
    return time - state.time();
  }

  @Override
  public StoreReader state() {
    return machine;
  }

  /** Advances the time of the log. Each command adds one ms as well. */
  public void advance(long ms) {
    inTurn(
        () -> {
          time += ms;
          apply(Command.Call.of("ping"));
        });
  }

  /** Lets time pass at the leader, without a slot. */
  public synchronized void idle(long ms) {
    time += ms;
  }

  /** Sets the time of day of the next slot. The time of the log does not go back. */
  public synchronized void setTimeOfDay(long ms) {
    dayOffset = ms - time;
  }

  /** Holds all further requests. */
  public synchronized void hold() {
    holds = true;
  }

  /** Waits until so many requests are held. */
  public void awaitHeld(int count) {
    awaitUntil(() -> count + " requests, not " + held(), () -> held() >= count);
  }

  public synchronized int held() {
    return held.size();
  }

  public void releaseNewest() {
    inTurn(() -> run(held.removeLast()));
  }

  /** Answers the first of the held requests. */
  public void releaseOldest() {
    inTurn(() -> run(held.removeFirst()));
  }

  /** Answers all held requests, and stops holding further ones. */
  public void releaseAll() {
    inTurn(
        () -> {
          holds = false;
          while (!held.isEmpty()) {
            run(held.removeFirst());
          }
        });
  }

  /** Sets the outcome of all further commands and queries. */
  public synchronized void endWith(Outcome next) {
    outcome = Optional.of(next);
  }

  public synchronized void setAcceptor(String state) {
    acceptor = state;
  }

  public synchronized void lead(Optional<ReplicaId> next) {
    leader = next;
    leaderFollowers.forEach(Runnable::run);
  }

  public void hearNobody() {
    hearsOthers = false;
  }

  public void setContact(Contact next) {
    inTurn(
        () -> {
          contact = next;
          cutFollowers.forEach(Runnable::run);
        });
  }

  @Override
  public Contact contact() {
    return contact;
  }

  @Override
  public synchronized void giveUpPending() {
    held.clear();
  }

  @Override
  public Subscription followCuts(Runnable follower) {
    cutFollowers.add(follower);
    return () -> cutFollowers.remove(follower);
  }

  @Override
  public Subscription followLeader(Runnable follower) {
    leaderFollowers.add(follower);
    return () -> leaderFollowers.remove(follower);
  }

  @Override
  public synchronized Optional<ReplicaId> leader() {
    return leader;
  }

  @Override
  public synchronized Status status() {
    return new Status(
        self(),
        leader,
        new Ballot(7, new ReplicaId(1)),
        List.of(
            new Status.Role(RoleName.PROPOSER, "idle", 0),
            new Status.Role(RoleName.ACCEPTOR, acceptor, 0)),
        new Ballot(7, new ReplicaId(1)),
        log.size(),
        log.size(),
        0,
        0xdeadbeefL,
        machine.summary().keys(),
        -2,
        List.of(
            new Status.Peer(new ReplicaId(1), "127.0.0.1", 7001, hearsOthers, "up"),
            new Status.Peer(new ReplicaId(2), "127.0.0.1", 7002, false, "unreachable")),
        3,
        12345,
        log.size(),
        new Quorums(2, 1),
        List.copyOf(cut),
        "right",
        "right",
        new Status.Resources(machine.memory(), 1 << 20, "right", "", ""),
        Map.of(),
        Status.Comparison.EQUAL);
  }

  @Override
  public synchronized List<LogLine> log(long from, int count) {
    return log.stream().filter(line -> line.slot() >= from).limit(count).toList();
  }

  @Override
  public synchronized Optional<Batch> applied(long slot) {
    return Optional.ofNullable(batches.get(slot));
  }

  /** Gives the replica a backup directory in this state. */
  public void setBackupState(BackupState state) {
    backupState = Optional.of(state);
  }

  @Override
  public Optional<BackupState> backupState() {
    return backupState;
  }

  @Override
  public Upkeep upkeep() {
    return new Upkeep(
        OptionalLong.of(1 << 30),
        1 << 26,
        Optional.of(Instant.ofEpochSecond(1_000)),
        Optional.empty(),
        Optional.of(Instant.ofEpochSecond(2_000)),
        List.of());
  }

  @Override
  public FlightRecorder flightRecorder() {
    return recorder;
  }

  @Override
  public List<StateSummary> summaries(long from, int count) {
    return machine.summaries(from, count);
  }

  /** Makes audits find another digest. */
  synchronized void rot() {
    rotten = true;
  }

  @Override
  public synchronized void audit(Consumer<Audit> then) {
    Audit audit = machine.audit();
    StateSummary told = audit.recorded();
    StateSummary other =
        new StateSummary(
            told.applied(),
            told.chain(),
            told.keys(),
            ~told.digest(),
            told.time(),
            told.timeOfDay(),
            told.sessions(),
            told.level());
    then.accept(rotten ? new Audit(told, other) : audit);
  }

  @Override
  public void crash(RoleName role) {
    emit("role-crashed " + role);
  }

  @Override
  public void repair(Runnable then) {
    emit("repair");
    then.run();
  }

  @Override
  public void cut(ReplicaId peer) {
    cut.add(peer);
  }

  @Override
  public void heal(ReplicaId peer) {
    cut.remove(peer);
  }

  @Override
  public void healAll() {
    cut.clear();
  }

  @Override
  public void elect() {
    emit("token-started");
  }

  @Override
  public void lead(Consumer<TakeoverOutcome> then) {
    emit("takeover-ended");
    inTurn(() -> settle(() -> then.accept(takeover())));
  }

  private TakeoverOutcome takeover() {
    return leader().equals(Optional.of(self()))
        ? new TakeoverOutcome.Done()
        : new TakeoverOutcome.NotDone(new TakeoverEnded(TakeoverEnded.Reason.BEHIND, List.of()));
  }

  @Override
  public synchronized void snapshot(Consumer<CopyResult> then) {
    settle(
        () -> then.accept(new CopyResult.Done(new StateSummary(log.size(), 0, 7, 11, 0, 0, 0, 1))));
  }

  @Override
  public synchronized void backup(Path to, Consumer<CopyResult> then) {
    settle(
        () ->
            then.accept(
                to.endsWith("full")
                    ? new CopyResult.Refused(to + " is not empty")
                    : new CopyResult.Done(new StateSummary(log.size(), 0, 7, 11, 0, 0, 0, 1))));
  }

  @Override
  public Subscription follow(Consumer<Fact.Happened> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public Subscription trace(Consumer<Entry> listener) {
    tracers.add(listener);
    return () -> tracers.remove(listener);
  }

  void write(Entry entry) {
    tracers.forEach(each -> each.accept(entry));
  }

  int tracers() {
    return tracers.size();
  }

  private void emit(String text) {
    emit(new Fact.Happened("process", "Test", "", 0, text));
  }

  void emit(Fact.Happened event) {
    listeners.forEach(each -> each.accept(event));
  }

  int listeners() {
    return listeners.size();
  }
}
