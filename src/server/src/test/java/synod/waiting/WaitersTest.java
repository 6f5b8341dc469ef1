package synod.waiting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.HeldPops.Orphans;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.table.Wait;
import synod.gateway.Confirmation;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.server.call.Outcomes;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.events.SlotEvents;
import synod.store.held.Holder;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.OfPops;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.Outcome;
import synod.store.log.SessionId;
import synod.store.tables.LimitExceeded;
import synod.waiting.WaitingClient.Denied;
import synod.waiting.WaitingClient.Granted;
import synod.waiting.WaitingClient.Permission;

/** The role alone, step by step. */
final class WaitersTest {
  private static final Reply NO_RIGHT = new Reply.Failure("NOPERM no more");

  private final Log log = new Log();
  private final ArrayDeque<Runnable> steps = new ArrayDeque<>();
  private final ArrayDeque<Outcome> refusals = new ArrayDeque<>();
  private final List<Command> written = new ArrayList<>();
  private final Waiters role = new Waiters(new Host());
  private int looksAtState;
  private int dryRuns;
  private long now;

  @Test
  void aSilentWorkerIsPassedOverAndKeepsItsPlace() {
    Worker first = waiting("brpop", "jobs", "0");
    Worker second = waiting("brpop", "jobs", "0");
    Worker third = waiting("brpop", "jobs", "0");
    first.condition = Condition.SILENT;

    push("a");
    finishSteps();
    first.condition = Condition.PRESENT;
    role.tick(Waiters.CHECK_MS);
    push("b");
    finishSteps();

    assertEquals(job("a"), second.reply);
    assertEquals(job("b"), first.reply);
    assertEquals(Optional.empty(), third.reply);
  }

  @Test
  void aPollOfQueuesThatAreKnownToBeEmptyDoesNotLookUpEach() {
    List<String> words = new ArrayList<>(List.of("brpop"));
    IntStream.range(0, 270).forEach(queue -> words.add("queue:" + queue));
    words.addAll(List.of("jobs", "jobs", "0"));
    Worker first = waiting(words.toArray(String[]::new));
    looksAtState = 0;

    Worker second = waiting(words.toArray(String[]::new));

    assertTrue(looksAtState < 10, looksAtState + " looks");
    push("a");
    push("b");
    finishSteps();
    assertEquals(List.of(job("a"), job("b")), List.of(first.reply, second.reply));
    assertEquals(0, role.awaitedKeys());
  }

  @Test
  void aWorkerWithoutTheRightLeavesTheJobToTheNext() {
    Worker first = waiting("brpop", "jobs", "0");
    Worker second = waiting("brpop", "jobs", "0");
    first.isDenied = true;

    push("a");
    finishSteps();

    assertEquals(Optional.of(NO_RIGHT), first.reply);
    assertEquals(job("a"), second.reply);
  }

  @Test
  void aJobGoesBackIfTheRightIsLostDuringItsPop() {
    Worker worker = waiting("brpop", "jobs", "0");
    push("a");

    worker.isDenied = true;
    role.rightsChanged();
    finishSteps();
    pass(Deliveries.GATHER_MS);

    assertEquals(Optional.of(NO_RIGHT), worker.reply);
    assertEquals(Reply.texts(List.of("a")), queue());
  }

  @Test
  void aWorkerWhosePopMeetsAFullSlotGetsTheJobInTheNext() {
    Worker worker = waiting("brpop", "jobs", "0");
    refuseNextWrite(LimitExceeded.ofSlot());

    push("a");
    finishSteps();

    assertEquals(job("a"), worker.reply);
  }

  @Test
  void aJobStaysHeldUntilItsSocketHasTakenIt() {
    Worker worker = waiting("brpop", "jobs", "0");
    push("a");
    finishSteps();
    pass(Waiters.CHECK_MS);
    assertEquals(1, log.machine.heldPops());

    role.sent(worker, true);
    assertFalse(role.isSettled());
    pass(Deliveries.GATHER_MS);

    assertEquals(0, log.machine.heldPops());
    assertEquals(Reply.texts(List.of()), queue());
    assertTrue(role.isSettled());
  }

  @Test
  void aReportPrecedesTheNextPop() {
    write("lpush", "jobs", "a", "b");
    role.sent(waiting("brpop", "jobs", "0"), true);

    waiting("brpop", "jobs", "0");

    assertEquals(new OfPops.Report(List.of(1L), List.of()), written.get(1));
    assertEquals(3, written.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {Level.OLDEST_SPOKEN, Level.NEWEST})
  void aJobGoesBackIfItsSocketClosesFirst(int level) {
    log.level = level;
    push("a");
    Worker worker = waiting("brpop", "jobs", "0");

    role.sent(worker, false);
    pass(Deliveries.GATHER_MS);

    assertEquals(Reply.texts(List.of("a")), queue());
  }

  @Test
  void aReportThatIsRefusedIsSentAgain() {
    Worker worker = waiting("brpop", "jobs", "0");
    push("a");
    worker.condition = Condition.GONE;
    finishSteps();
    refusals.add(Outcome.NotDone.of(Outcome.Cause.NO_QUORUM));
    pass(Deliveries.GATHER_MS);
    assertEquals(Reply.texts(List.of()), queue());

    pass(Deliveries.RETRY_MS);

    assertEquals(Reply.texts(List.of("a")), queue());
  }

  @Test
  void aSlowSocketKeepsItsJobForLongerThanASessionTakesToLapse() {
    push("a");
    waiting("brpop", "jobs", "0");

    for (long ms = 0; ms < 3 * Holder.LAPSE_MS; ms += 500) {
      log.time += 500;
      write("ping");
      pass(500);
    }

    assertEquals(1, log.machine.heldPops());
  }

  /** The job may be an orphan by then, and have gone to another worker. */
  @Test
  void aPopWhoseAnswerComesTooLateIsRepeated() {
    push("a");
    Worker worker = arriving("brpop", "jobs", "0");
    role.tick(now = Deliveries.LATEST_REPLY_MS + 1);
    finishSteps();
    assertEquals(Optional.empty(), worker.reply);

    pass(Deliveries.GATHER_MS);
    role.skipped();
    finishSteps();

    assertEquals(job("a"), worker.reply);
    assertEquals(1, log.machine.heldPops());
  }

  @Test
  void aPopWhoseAnswerIsLostIsRepeated() {
    push("a");
    refusals.add(new Outcome.Done(new SessionAnswer.Refusal(Reason.ANSWER_NOT_SAVED)));

    Worker worker = waiting("brpop", "jobs", "0");

    assertEquals(job("a"), worker.reply);
    assertEquals(new OfPops.Report(List.of(), List.of(1L)), written.get(1));
  }

  @Test
  void aWorkerThatHasClosedItsSideGetsAJobThatIsThereAndWaitsForNone() {
    push("a");
    Worker first = arriving("brpop", "jobs", "0");
    Worker second = arriving("brpop", "jobs", "0");
    first.condition = Condition.LEAVING;
    second.condition = Condition.LEAVING;
    finishSteps();

    push("b");
    pass(Waiters.CHECK_MS);

    assertEquals(job("a"), first.reply);
    assertEquals(Optional.of(Reply.NO_ARRAY), second.reply);
  }

  /** The worker holds the token of a mutex, returns it, and asks for it again at once. */
  @Test
  void aWorkerThatAlwaysWinsLeavesASlowReplicaEverMoreTime() {
    push("token");
    waiting("brpop", "jobs", "0");
    List<Long> waits = new ArrayList<>();

    for (int round = 0; round < 7; round++) {
      missAtAnotherReplica();
      push("token");
      Worker holder = waiting("brpop", "jobs", "0");
      long began = now;
      while (holder.reply.isEmpty()) {
        pass(1);
      }
      waits.add(now - began);
    }

    assertEquals(List.of(3L, 6L, 12L, 24L, 48L, 96L, 96L), waits);
  }

  private void missAtAnotherReplica() {
    var miss = new SlotEvents.Miss(3, new DatabaseKey(0, Bytes.utf8("jobs")));
    role.applied(
        new SlotEvents(
            List.of(),
            List.of(),
            List.of(),
            List.of(miss),
            List.of(),
            false,
            List.of(),
            0,
            0,
            List.of()));
  }

  @Test
  void aNewProcessFreesWhatTheLastOneHeld() {
    push("a");
    waiting("brpop", "jobs", "0");
    Waiters next = new Waiters(new Host());
    log.session++;

    next.endEarlierPops();
    finishSteps();

    assertEquals(Reply.texts(List.of("a")), queue());
  }

  @Test
  void aTimeoutNeverComesEarlyAndThenTheRoleNeedsNoTicks() {
    Worker worker = waiting("brpop", "jobs", "1.5");

    role.tick(1500);
    assertEquals(Optional.empty(), worker.reply);
    role.tick(1501);
    assertEquals(Optional.of(Reply.NO_ARRAY), worker.reply);

    role.tick(role.nextTick());
    assertEquals(Long.MAX_VALUE, role.nextTick());
    assertTrue(role.isUnused());
  }

  @Test
  void aWorkerCostsTheSameHoweverManyGroupsWaitForItsStream() {
    List<Worker> workers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      log.apply(Command.Call.of("xgroup", "create", "s", "g" + i, "$", "mkstream"));
      workers.add(waiting("xreadgroup", "group", "g" + i, "c", "block", "0", "streams", "s", ">"));
    }

    write("xadd", "s", "1-1", "f", "v");
    finishSteps();

    workers.forEach(worker -> assertTrue(worker.reply.orElseThrow().toString().contains("1-1")));
    assertTrue(looksAtState < 20 * workers.size(), looksAtState + " looks at the state");
  }

  @ParameterizedTest
  @CsvSource({"20000, false", "10, true"})
  void onlyTheAttemptsForSmallJobsOutgrowTheFirstWindow(int bytes, boolean outgrows) {
    String job = "j".repeat(bytes);
    List<Worker> workers = workersWithAttempts(4 * AttemptWindow.FIRST_SIZE, job);

    int most = 0;
    while (!steps.isEmpty()) {
      most = Math.max(most, steps.size());
      steps.remove().run();
    }

    assertEquals(outgrows, most > AttemptWindow.FIRST_SIZE, most + " attempts at once");
    workers.forEach(worker -> assertEquals(job(job), worker.reply));
  }

  /** A full first window takes this log longer than an answer may take. */
  @Test
  void aSlowLogGivesEachWorkerItsLargeJob() {
    long msPerPop = Deliveries.LATEST_REPLY_MS / 100;
    String job = "j".repeat(20_000);
    List<Worker> workers = new ArrayList<>();
    for (int i = 0; i < 2 * AttemptWindow.FIRST_SIZE; i++) {
      push(job);
      workers.add(arriving("brpop", "jobs", "0"));
    }

    for (int step = 0; step < 3 * workers.size() && !steps.isEmpty(); step++) {
      role.tick(now += msPerPop);
      takeSteps(1);
      role.skipped();
    }

    assertEquals(0, workers.stream().filter(worker -> worker.reply.isEmpty()).count());
  }

  @ParameterizedTest
  @CsvSource({
    "lpush jobs, brpop jobs 0",
    "xadd s * f, xreadgroup group g c count 1 block 0 streams s >"
  })
  void theFirstWindowIsSmallerForVeryLargeJobs(String add, String take) {
    int fitting = 16;
    String job = "j".repeat(AttemptWindow.MAX_BYTES / fitting);
    write("xgroup", "create", "s", "g", "$", "mkstream");
    for (int i = 0; i < fitting + 4; i++) {
      write((add + " " + job).split(" "));
    }

    List<Worker> workers =
        Stream.generate(() -> arriving(take.split(" "))).limit(fitting + 4).toList();

    assertEquals(fitting, written.size());
    finishSteps();
    workers.forEach(worker -> assertTrue(worker.reply.isPresent()));
  }

  @Test
  void aRepeatedPopGoesBeforeTheQueuedPopsOfLaterWorkers() {
    refuseNextWrite(LimitExceeded.ofSlot());
    List<Worker> workers = workersWithAttempts(3 * AttemptWindow.FIRST_SIZE, "a");

    takeSteps(AttemptWindow.FIRST_SIZE + 2);

    assertEquals(job("a"), workers.get(0).reply);
  }

  @Test
  void workersThatFindTheOnlyJobReservedDoNotCopyIt() {
    push("a");
    arriving("brpop", "jobs", "0");
    steps.clear();

    waiting("brpop", "jobs", "0");
    pass(100);

    assertEquals(0, dryRuns);
  }

  @Test
  void aWrongTypeIsReportedOnceTheReservedJobIsGone() {
    write("set", "text", "t");
    push("a");
    arriving("brpop", "jobs", "0");
    Runnable attempt = steps.remove();
    Worker worker = waiting("brpop", "text", "jobs", "0");

    attempt.run();
    pass(100);

    assertEquals(Optional.of(CommandError.wrongType().reply()), worker.reply);
  }

  @Test
  void aCrowdBehindAReservedJobCostsNoMoreForBeingLarger() {
    push("a");
    arriving("brpop", "jobs", "0");
    steps.clear();

    int ofSmallCrowd = looksInASecondAfterAdding(500);
    int ofLargeCrowd = looksInASecondAfterAdding(3500);

    assertTrue(ofLargeCrowd < 2 * ofSmallCrowd, ofLargeCrowd + " looks against " + ofSmallCrowd);
  }

  private int looksInASecondAfterAdding(int workers) {
    for (int i = 0; i < workers; i++) {
      waiting("brpop", "jobs", "0");
    }
    looksAtState = 0;
    for (int ms = 0; ms < 1000; ms++) {
      pass(1);
    }
    return looksAtState;
  }

  @Test
  void aWaitThatEndsBeforeItsAttemptIsSentLeavesTheJob() {
    List<Worker> workers = workersWithAttempts(AttemptWindow.FIRST_SIZE + 1, "a");

    role.stop();

    assertEquals(Optional.of(OpenWaits.STOPPED), workers.getLast().reply);
    finishSteps();
    assertEquals(Reply.texts(List.of("a")), queue());
  }

  @Test
  void aQueuedAttemptEndsAtItsTimeoutAndLeavesTheJobToTheNextWorker() {
    Worker hasty = waiting("brpop", "other", "0.5");
    Worker patient = waiting("brpop", "other", "0");
    workersWithAttempts(AttemptWindow.FIRST_SIZE, "a");
    write("lpush", "other", "b");

    role.tick(600);

    assertEquals(Optional.of(Reply.NO_ARRAY), hasty.reply);
    finishSteps();
    assertEquals(Optional.of(Reply.texts(List.of("other", "b"))), patient.reply);
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "LEAVING", "GONE"})
  void aQueuedAttemptTakesNothingForAWorkerThatIsNoLongerThere(Condition condition) {
    Worker absent = waiting("blmove", "other", "of-absent", "left", "left", "0");
    Worker next = waiting("blmove", "other", "of-next", "left", "left", "0");
    workersWithAttempts(AttemptWindow.FIRST_SIZE, "a");
    write("lpush", "other", "b");

    absent.condition = condition;
    finishSteps();

    assertEquals(Optional.empty(), absent.reply);
    assertEquals(Optional.of(Reply.text("b")), next.reply);
  }

  @Test
  void queuedAttemptsForJobsThatAreGoneDoNotOvertakeTheLongestWait() {
    List<Worker> workers = workersWithAttempts(3 * AttemptWindow.FIRST_SIZE, "a");
    write("del", "jobs");
    takeSteps(AttemptWindow.FIRST_SIZE);

    push("b");
    finishSteps();

    assertEquals(job("b"), workers.get(0).reply);
  }

  @Test
  void attemptsThatAreRefusedDoNotWidenTheWindow() {
    Outcome busy = Outcome.NotDone.of(Outcome.Cause.NO_QUORUM);
    refusals.addAll(Collections.nCopies(AttemptWindow.FIRST_SIZE, busy));
    workersWithAttempts(4 * AttemptWindow.FIRST_SIZE, "a");

    takeSteps(AttemptWindow.FIRST_SIZE);

    assertEquals(AttemptWindow.FIRST_SIZE, steps.size());
  }

  @Test
  void attemptsThatFindNothingDoNotWidenTheWindow() {
    Outcome nothing = new Outcome.Done(new Answer.Replied(Reply.NO_ARRAY));
    refusals.addAll(Collections.nCopies(AttemptWindow.FIRST_SIZE, nothing));
    workersWithAttempts(4 * AttemptWindow.FIRST_SIZE, "a");

    takeSteps(AttemptWindow.FIRST_SIZE);

    assertEquals(AttemptWindow.FIRST_SIZE, steps.size());
  }

  @Test
  void aPopThatIsQueuedBesideAJobOutlastsItsTimeout() {
    workersWithAttempts(AttemptWindow.FIRST_SIZE, "a");
    write("lpush", "other", "b");
    Worker worker = arriving("brpop", "other", "0.001");

    pass(5000);

    assertEquals(Optional.of(Reply.texts(List.of("other", "b"))), worker.reply);
  }

  @Test
  void aWorkerGetsNoNilWhileTheOnlyJobIsPromisedToAnother() {
    push("a");
    Worker first = arriving("brpop", "jobs", "0");
    Runnable attempt = steps.remove();
    Worker second = waiting("brpop", "jobs", "0.5");
    pass(600);
    assertEquals(Optional.empty(), second.reply);

    attempt.run();
    pass(100);
    pass(600);

    assertEquals(job("a"), first.reply);
    assertEquals(Optional.of(Reply.NO_ARRAY), second.reply);
  }

  @Test
  void aQueuedPopThatFindsItsJobGoneHasOnlyItsOwnTimeout() {
    workersWithAttempts(AttemptWindow.FIRST_SIZE, "a");
    write("lpush", "other", "b");
    Worker worker = arriving("brpop", "other", "0.5");
    write("del", "other");
    finishSteps();

    pass(501);

    assertEquals(Optional.of(Reply.NO_ARRAY), worker.reply);
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "LEAVING", "GONE"})
  void aNewConsumerThatIsNoLongerThereTakesNoEntry(Condition condition) {
    write("xgroup", "create", "s", "g", "$", "mkstream");
    Worker absent = arriving("xreadgroup group g a noack block 0 streams s >".split(" "));
    absent.condition = condition;
    write("xadd", "s", "1-1", "f", "v");
    finishSteps();

    Worker next = waiting("xreadgroup", "group", "g", "b", "block", "0", "streams", "s", ">");

    assertTrue(next.reply.toString().contains("1-1"), next.reply.toString());
  }

  /** All wait, and then one command brings a job for each. */
  private List<Worker> workersWithAttempts(int count, String job) {
    List<Worker> workers =
        Stream.generate(() -> waiting("brpop", "jobs", "0")).limit(count).toList();
    List<String> push = new ArrayList<>(List.of("lpush", "jobs"));
    push.addAll(Collections.nCopies(count, job));
    write(push.toArray(String[]::new));
    return workers;
  }

  private Worker waiting(String... request) {
    Worker worker = arriving(request);
    finishSteps();
    return worker;
  }

  private Worker arriving(String... request) {
    List<Bytes> arguments = Command.Call.of(request).arguments();
    Worker worker = new Worker();
    role.begin(
        worker,
        RedisCommands.find(new Arguments(arguments))
            .flatMap(command -> Wait.of(command.usage(), arguments, 0))
            .orElseThrow());
    return worker;
  }

  /** The attempts for this job are on their way afterwards. */
  private void push(String job) {
    write("lpush", "jobs", job);
  }

  private void write(String... command) {
    log.apply(Command.Call.of(command));
    role.skipped();
  }

  private void refuseNextWrite(LimitExceeded limit) {
    refusals.add(new Outcome.Done(new Answer.Replied(new Reply.Failure(limit.getMessage()))));
  }

  /** Moves the clock, and runs the steps that follow. */
  private void pass(long ms) {
    now += ms;
    role.tick(now);
    finishSteps();
  }

  private void takeSteps(int count) {
    for (int step = 0; step < count; step++) {
      steps.remove().run();
    }
  }

  private void finishSteps() {
    while (!steps.isEmpty()) {
      steps.remove().run();
    }
  }

  private Reply queue() {
    List<Bytes> arguments = Command.Call.of("lrange", "jobs", "0", "-1").arguments();
    return log.machine.read(arguments, CallLimits.NONE);
  }

  private static Optional<Reply> job(String name) {
    return Optional.of(Reply.texts(List.of("jobs", name)));
  }

  enum Condition {
    PRESENT,
    SILENT,
    LEAVING,
    GONE
  }

  private static final class Worker implements WaitingClient {
    private Condition condition = Condition.PRESENT;
    private boolean isDenied;
    private Optional<Reply> reply = Optional.empty();

    @Override
    public long id() {
      return 1;
    }

    @Override
    public Presence presence() {
      return switch (condition) {
        case PRESENT, SILENT -> Presence.PRESENT;
        case LEAVING -> Presence.LEAVING;
        case GONE -> Presence.GONE;
      };
    }

    @Override
    public boolean isSilent() {
      return condition == Condition.SILENT;
    }

    @Override
    public Permission permission() {
      return isDenied ? new Denied(NO_RIGHT) : new Granted(CallLimits.NONE);
    }

    @Override
    public void beginsToWait() {}

    @Override
    public void hasFailed(Outcome outcome) {}

    @Override
    public void answer(Reply answer) {
      assertEquals(Optional.empty(), reply);
      reply = Optional.of(answer);
    }
  }

  /** The state, and a slot for each command. */
  private static final class Log {
    private static final ReplicaId SELF = new ReplicaId(2);

    private final KvStateMachine machine = KvStateMachine.open(new MemoryState());
    private long session = new SessionId(SELF, 1).value();
    private int level = Level.NEWEST;
    private long time = 1000;

    Outcome apply(Command command) {
      long slot = machine.applied() + 1;
      Bytes encoded = CommandCodec.encode(new CommandId(session, slot, slot), command);
      CommandResult result = machine.apply(slot, new Batch(level, ++time, time, encoded)).get(0);
      return new Outcome.Done(AnswerCodec.decode(result.answer()));
    }
  }

  private final class Host implements WaitingHost {
    @Override
    public ReplicaId self() {
      return Log.SELF;
    }

    @Override
    public Orphans orphans() {
      return Orphans.RETURN;
    }

    @Override
    public StoreReader state() {
      looksAtState++;
      InvocationHandler counting =
          (proxy, method, arguments) -> {
            dryRuns += method.getName().equals("read") ? 1 : 0;
            return method.invoke(log.machine, arguments);
          };
      Class<?>[] type = {StoreReader.class};
      return (StoreReader) Proxy.newProxyInstance(type[0].getClassLoader(), type, counting);
    }

    @Override
    public void write(Command command, Consumer<Outcome> then) {
      written.add(command);
      if (refusals.isEmpty()) {
        steps.add(() -> then.accept(log.apply(command)));
      } else {
        Outcome refused = refusals.remove();
        steps.add(() -> then.accept(refused));
      }
    }

    @Override
    public void read(Consumer<Outcome> then) {
      steps.add(() -> then.accept(Confirmation.at(log.time)));
    }

    @Override
    public void readAfterSlot(Consumer<Outcome> then) {
      write(Command.Call.of("ping"), done -> then.accept(Confirmation.BY_SLOT));
    }

    @Override
    public Reply replyOf(Outcome outcome) {
      return Outcomes.ofOutcome(outcome, answer -> Outcomes.ofAnswer(answer, reply -> reply));
    }
  }
}
